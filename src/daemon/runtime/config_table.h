// SPDX-License-Identifier: Apache-2.0
// Every key of the configuration, one row each. A row makes the member of a struct (daemon/runtime/config.h),
// the key's schema, check and default, its line in docs/reference/configuration.md, and its place in
// `watchfired --sample-config`:
//   X(section, type, key, NEEDED or OPTIONAL, meaning, what else is known of it)
// What else: .value is an example, or the default of an OPTIONAL text; .rule is a check of a text and
// .path makes one relative to the file (config.c); a number has .low, .high and its default .standard.
#ifndef WF_DAEMON_CONFIG_TABLE_H
#define WF_DAEMON_CONFIG_TABLE_H

#include "base/limits.h"
#include "base/limits/api.h"
#include "base/limits/elections.h"
#include "base/limits/spool.h"

// clang-format off
// ALWAYS(name, rows) is a section that has its defaults where the file leaves it out; of an APART one
// the configuration then has NULL. The keys of top stand in no section.
#define WF_CONFIG_SECTIONS(ALWAYS, APART) \
    ALWAYS(cluster, WF_CONFIG_CLUSTER, NEEDED) \
    ALWAYS(node, WF_CONFIG_NODE, NEEDED) \
    ALWAYS(tls, WF_CONFIG_TLS, NEEDED) \
    APART(bootstrap, WF_CONFIG_BOOTSTRAP, OPTIONAL) \
    APART(join, WF_CONFIG_JOIN, OPTIONAL) \
    ALWAYS(raft, WF_CONFIG_RAFT, OPTIONAL) \
    ALWAYS(front, WF_CONFIG_FRONT, OPTIONAL) \
    APART(backup, WF_CONFIG_BACKUP, OPTIONAL) \
    ALWAYS(pager, WF_CONFIG_PAGER, OPTIONAL) \
    APART(public, WF_CONFIG_PUBLIC, OPTIONAL) \
    ALWAYS(http, WF_CONFIG_HTTP, OPTIONAL) \
    ALWAYS(probes, WF_CONFIG_PROBES, OPTIONAL) \
    ALWAYS(checks, WF_CONFIG_CHECKS, OPTIONAL) \
    ALWAYS(log, WF_CONFIG_LOG, OPTIONAL)

#define WF_CONFIG_TOP(X) \
    X(top, text, listen, NEEDED, \
      "The server's port: TCP with TLS for the API, console and peers, and UDP with DTLS for gossip. `[::]:PORT` listens on all addresses, including IPv4. Avoid the hostname: Debian maps it to `127.0.1.1`, which peers cannot reach, and the server would not start during a DNS outage. Port 0 lets the kernel choose, and requires `advertise`.", \
      .rule = bad_listen, .host = true, .value = "\"[::]:7411\"") \
    X(top, text, advertise, OPTIONAL, \
      "The address at which peers and clients reach this server. Default: `listen`. Change it when the server moves.", \
      .rule = bad_address, .host = true, .value = "\"fra-1.example.org:7411\"") \
    X(top, text, data_dir, NEEDED, \
      "Created at the first start with mode 0700; rejected if other users can read it. The systemd unit can write only below `/var/lib/watchfire`.", \
      .path = true, .value = "/var/lib/watchfire") \
    X(top, text, user, OPTIONAL, \
      "The user to switch to when started as root, after binding the port. systemd does not need it; `watchfire init` sets `watchfire` so that a manual start creates files with the same owner.", \
      .value = "watchfire") \
    X(top, texts, refuse_nodes, OPTIONAL, \
      "Servers that this one neither hears nor calls, whatever the log says: names, or serial numbers of single " \
      "certificates. For a [stolen server key](runbooks/stolen-node-key.md) that cannot be revoked. Read again on SIGHUP.", \
      .rule = bad_node, .value = "[syd-1]")

#define WF_CONFIG_CLUSTER(X) \
    X(cluster, text, name, NEEDED, \
      "The cluster's name, as it appears in all certificates.", \
      .rule = bad_name, .value = "acme") \
    X(cluster, text, id, OPTIONAL, \
      "32 random hexadecimal digits that identify the cluster, the same on all members. Required to bootstrap. A joining server may omit it; if set, the server refuses to join any other cluster.", \
      .rule = bad_id, .value = "5b1f9c0d7e3a4c1c9f0f6a8be2d47c31")

#define WF_CONFIG_NODE(X) \
    X(node, text, name, NEEDED, \
      "This server's name, as in its certificate. It cannot be reused for another machine or disk.", \
      .rule = bad_name, .value = "fra-1") \
    X(node, text, region, NEEDED, \
      "The server's failure domain. Place voters in three or more regions.", \
      .rule = bad_name, .value = "fra")

#define WF_CONFIG_TLS(X) \
    X(tls, text, ca, NEEDED, \
      "The cluster's CA certificate, in PEM.", \
      .path = true, .value = "ca.pem") \
    X(tls, text, cert, NEEDED, \
      "The server's certificate, in PEM, leaf first, with the URI `spiffe://CLUSTER/node/NAME`.", \
      .path = true, .value = "fra-1.pem") \
    X(tls, text, key, NEEDED, \
      "PEM. The key of that certificate.", \
      .path = true, .value = "fra-1-key.pem") \
    X(tls, text, ca_dir, OPTIONAL, \
      "The directory with `cluster.yaml` and `ca/ca.key`, on a server that has the CA key as a file. `watchfired serve` sets it on the first server. If the key is replicated, the server writes both files.", \
      .path = true, .value = ".") \
    X(tls, text, ca_storage, OPTIONAL, \
      "`cluster` replicates the key in `tls.ca_dir`, and `server` keeps it there. It counts only until the cluster has stored a choice; then use `watchfire ca`. `watchfired serve` sets it on the first server.", \
      .rule = bad_ca_storage, .value = "cluster")

#define WF_CONFIG_BOOTSTRAP(X) \
    X(bootstrap, members, members, NEEDED, \
      "The initial members, this server among them, in the same order on all of them. Only read with `--bootstrap`, by the first start and by `watchfired restore`.", \
      .value = "[{name: fra-1, region: fra, address: \"fra-1.example.org:7411\"}]") \
    X(bootstrap, texts, admins, NEEDED, \
      "The initial admins.", \
      .rule = bad_name, .value = "[ricardo]")

#define WF_CONFIG_JOIN(X) \
    X(join, texts, endpoints, NEEDED, \
      "Members to contact, as `host:port`. A running server also searches these addresses and `bootstrap.members` for members that have moved. Listing an address does not make it a member.", \
      .rule = bad_address, .host = true, .value = "[\"iad-1.example.org:7411\"]")

#define WF_CONFIG_RAFT(X) \
    X(raft, number, election_timeout_ms, OPTIONAL, \
      "How long a leader may be silent; a follower then waits up to as long again before it starts an election. With the default, followers notice an unreachable machine sooner, from the measured round trips. Any other value turns that off. Use the same value on all servers.", \
      .low = 50, .high = 600000, .standard = WF_ELECTION_TIMEOUT_MS) \
    X(raft, number, heartbeat_ms, OPTIONAL, \
      "At most half of the election time-out.", \
      .low = 1, .high = 300000, .standard = WF_HEARTBEAT_MS)

#define WF_CONFIG_FRONT(X) \
    X(front, number, threads, OPTIONAL, \
      "Threads that speak TLS and HTTP with clients. One is enough for tens of thousands of calls a second.", \
      .low = 1, .high = 64, .standard = 1) \
    X(front, number, memory_mib, OPTIONAL, \
      "Above this resident memory, or three quarters of what the machine or container has, the server repeatedly closes half the connections of the busiest addresses.", \
      .low = 32, .high = 1000000, .standard = WF_MEMORY_MIB) \
    X(front, number, connections_per_address, OPTIONAL, \
      "Connections that one address (IPv6: one /48) may have at each API worker. The default is a quarter of all, and there are never more than are left for other addresses.", \
      .low = 1, .high = 1000000, .standard = WF_CONNECTIONS_PER_ADDRESS) \
    X(front, text, proxies, OPTIONAL, \
      "Networks of [load balancers](operate/public-hostname.md#load-balancer) that name their clients by the PROXY protocol, or of " \
      "[reverse proxies](reference/serve.md#behind-a-proxy) that set `X-Forwarded-For`, with commas. Otherwise all their clients share the limits of one address.", \
      .rule = bad_networks, .value = "\"10.0.1.5, 10.0.2.0/28\"")

#define WF_CONFIG_BACKUP(X) \
    X(backup, text, key, NEEDED, \
      "The public backup key, until `watchfire settings backup-key` sets a key for the whole cluster. Without this section the server takes no backups (docs/operate/backups.md).", \
      .rule = bad_public_key, .value = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj") \
    X(backup, text, folder, OPTIONAL, \
      "The backup folder. Default: `backups` in the data directory, where a disk failure loses them too.", \
      .path = true, .value = "/mnt/backups") \
    X(backup, text, program, OPTIONAL, \
      "Instead of a folder: a shell command that receives each file on standard input.", \
      .value = "\"rclone rcat store:watchfire/$WATCHFIRE_BACKUP\"") \
    X(backup, text, recovery_key, OPTIONAL, \
      "Makes the server store a [recovery bundle](reference/backups.md#recovery-bundle), so that the backup key alone restores the cluster. Secret. `watchfired serve` sets it for a new cluster, and `watchfired recovery-key` prints it. `watchfire settings backup-key` overrides it.", \
      .rule = bad_recovery_key, .value = "5d41c0a7-9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08") \
    X(backup, text, s3_url, OPTIONAL, \
      "Also uploads the folder's backups to this [S3 bucket](operate/backups.md) and prefix. A server with `program` ignores it. The `s3_` keys are read again on SIGHUP.", \
      .rule = wf_s3_url_problem, .value = "\"s3://acme-backups/watchfire\"") \
    X(backup, text, s3_endpoint, OPTIONAL, \
      "The URL of an S3-compatible server. Default: `AWS_ENDPOINT_URL`, or else AWS.", \
      .rule = wf_s3_endpoint_problem, .host = true, .value = "\"https://s3.example.org\"") \
    X(backup, text, s3_region, OPTIONAL, \
      "The bucket's region. Default: `AWS_REGION`, or else `us-east-1`.", \
      .rule = wf_s3_region_problem, .value = "eu-central-1") \
    X(backup, text, s3_access_key_id, OPTIONAL, \
      "The access key for the bucket. Default: `AWS_ACCESS_KEY_ID`.", .value = "ACCESS_KEY_ID") \
    X(backup, text, s3_secret_access_key, OPTIONAL, \
      "The secret of that access key. Default: `AWS_SECRET_ACCESS_KEY`.", .value = "SECRET_ACCESS_KEY") \
    X(backup, number, every_minutes, OPTIONAL, \
      "Interval between backups. If it is set, each is a full backup. The log is backed up every ten seconds.", \
      .low = 1, .high = WF_BACKUP_MINUTES_MAX, .standard = 60) \
    X(backup, number, keep, OPTIONAL, \
      "A fixed number of full backups to keep. Applies only if `keep` or `every_minutes` is set and `keep_days` is not.", \
      .low = 1, .high = 1000000, .standard = 48) \
    X(backup, number, keep_days, OPTIONAL, \
      "How far back daily backups reach. Newer backups are thinned by age.", \
      .low = 1, .high = 3650, .standard = 2) \
    X(backup, text, compression, OPTIONAL, \
      "`zstd`, or `none` for scripts that expect an uncompressed database after decryption.", \
      .rule = bad_compression, .value = "zstd")

#define WF_CONFIG_PAGER(X) \
    X(pager, text, key_file, OPTIONAL, \
      "The encryption key, which `watchfire init` has made; the same on all servers. Without it the server sends nothing through a provider that has a secret, and its pages have no links (docs/operate/encryption-key.md).", \
      .path = true, .value = "pager.key") \
    X(pager, text, public_url, OPTIONAL, \
      "Where phones and providers reach the cluster. Links in pages begin with it, so keep it short. Without it pages have no links, and only calls over SIP take key presses.", \
      .rule = bad_public_url, .host = true, .value = "\"https://page.example.org\"") \
    X(pager, number, last_gasp_seconds, OPTIONAL, \
      "How long the cluster may stall before the server enters [degraded mode](operate/degraded-mode.md). If unset, a confirmed loss of the quorum starts it within seconds. Use the same value on all servers.", \
      .low = 3, .high = 300, .standard = WF_GASP_MS / 1000) \
    X(pager, texts, public_addresses, OPTIONAL, \
      "Alternative `host:port` addresses of the other servers, for when the network between members fails. A server without a quorum transfers its spool there. They add to the [second addresses](start/adding-regions.md#second-addresses) that the cluster shares.", \
      .rule = bad_address, .host = true, .value = "[\"iad-1.example.com:443\"]") \
    X(pager, text, heartbeat_url, OPTIONAL, \
      "The server asks for this address while the cluster works, so that [somebody outside](operate/monitoring.md#external-heartbeat) " \
      "notices when it does not. `{region}` and `{node}` stand for its own.", \
      .rule = bad_web_url, .host = true, .value = "\"https://hc-ping.com/PING_KEY/watchfire-{region}\"") \
    X(pager, number, heartbeat_seconds, OPTIONAL, \
      "Interval between these heartbeats.", .low = 1, .high = 3600, .standard = 60) \
    X(pager, number, provider_probe_seconds, OPTIONAL, \
      "Between two [probes of a provider](guides/providers.md#health-checks) by this server.", \
      .low = 1, .high = 600, .standard = 60) \
    X(pager, text, programs, OPTIONAL, \
      "The folder of the programs that `exec` providers may run. Without it the server runs none.", \
      .path = true, .value = "/etc/watchfire/programs") \
    X(pager, text, provider_ca, OPTIONAL, \
      "PEM. CAs to trust for providers, in addition to those of the system.", \
      .path = true, .value = "company-ca.pem")

#define WF_CONFIG_PUBLIC(X) \
    X(public, text, name, OPTIONAL, \
      "The host name that [phones and monitoring systems use](operate/public-hostname.md). Who asks for it at " \
      "`listen` gets the public certificate, so it must be no name by which the command line or servers come. Default: the cluster's domain.", \
      .host = true, .value = "page.example.org") \
    X(public, text, cert, OPTIONAL, \
      "PEM. A public CA's certificate for that name, leaf first. Read again on SIGHUP.", \
      .path = true, .value = "public.pem") \
    X(public, text, key, OPTIONAL, \
      "PEM. The key of that certificate.", \
      .path = true, .value = "public-key.pem") \
    X(public, text, acme_directory, OPTIONAL, \
      "Instead of `cert` and `key`: the ACME directory from which the cluster [obtains the certificate](operate/public-hostname.md). " \
      "Setting it accepts the CA's terms of service.", \
      .rule = bad_web_url, .host = true, .value = "\"https://acme.example.org/directory\"") \
    X(public, text, acme_email, OPTIONAL, "The contact address of the ACME account.", .host = true, .value = "ops@example.org") \
    X(public, text, acme_ca, OPTIONAL, "PEM. The CA of a private ACME server's own HTTPS certificate.", .path = true, .value = "company-ca.pem") \
    X(public, number, acme_retry_seconds, OPTIONAL, \
      "The wait after a failed order. It doubles up to five times. The default fits the rate limits of Let's Encrypt.", \
      .low = 1, .high = 3600, .standard = 120) \
    X(public, text, listen, OPTIONAL, \
      "A second port, which serves [integrations and links](guides/integrations.md), `/healthz`, `/readyz` and [the status page](guides/status-page.md).", \
      .rule = bad_address, .host = true, .value = "\"[::]:8443\"") \
    X(public, text, console, OPTIONAL, \
      "`on`: `public.listen` also serves [the console, login and the API](operate/public-hostname.md#routes). `off`: it does not.", \
      .rule = bad_switch, .value = "\"on\"")

#define WF_CONFIG_HTTP(X) \
    X(http, text, listen, OPTIONAL, \
      "Serves the console, API, integrations and status page over [plain HTTP](reference/serve.md#plain-http). " \
      "Must be a loopback address unless `proxy_url` is set.", \
      .rule = bad_address, .host = true, .value = "\"127.0.0.1:8411\"") \
    X(http, text, proxy_url, OPTIONAL, \
      "The HTTPS URL of a TLS-terminating proxy or ingress that forwards to `http.listen`. The proxy must preserve the " \
      "`Host` header.", \
      .rule = bad_proxy_url, .host = true, .value = "\"https://page.example.org\"")

#define WF_CONFIG_PROBES(X) \
    X(probes, text, ca, OPTIONAL, \
      "PEM. CAs to trust for the targets of probes, in addition to those of the system.", \
      .path = true, .value = "company-ca.pem") \
    X(probes, text, allow, OPTIONAL, \
      "Networks that probes may reach although they are closed (docs/guides/probe-checks.md), with commas.", \
      .rule = bad_networks, .value = "\"127.0.0.1, ::1\"") \
    X(probes, text, deny, OPTIONAL, \
      "Networks that probes may not reach. Every responder can create probes.", \
      .rule = bad_networks, .value = "\"10.9.0.0/16\"")

#define WF_CONFIG_CHECKS(X) \
    X(checks, number, interval_seconds, OPTIONAL, \
      "Interval between the [test alerts](operate/doctor.md#path-tests) that this server sends to the other servers. A path must fail for this long before it pages.", \
      .low = 1, .high = 3600, .standard = 60) \
    X(checks, text, public, OPTIONAL, \
      "Whether this server tests the public hostname and URL: `on`, `off`, or `auto`, which skips loopback and reserved names such as `example.org` and `.test`.", \
      .rule = bad_auto_switch, .value = "auto") \
    X(checks, text, ca, OPTIONAL, \
      "PEM. CAs to trust for the public hostname, in addition to those of the system, `pager.provider_ca`, `probes.ca` and `public.acme_ca`.", \
      .path = true, .value = "company-ca.pem")

#define WF_CONFIG_LOG(X) \
    X(log, level, level, OPTIONAL, \
      "`debug`, `info`, `warn` or `error`.", .value = "info") \
    X(log, format, format, OPTIONAL, \
      "`logfmt` or `json`. The log goes to stderr.", .value = "logfmt")
// clang-format on

#endif
