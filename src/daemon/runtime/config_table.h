// SPDX-License-Identifier: Apache-2.0
// Every key of the configuration, one row each. A row makes the member of a struct (daemon/runtime/config.h),
// the key's schema, check and default, its line in docs/configuration.md, and its place in
// `watchfired --sample-config`:
//   X(section, type, key, NEEDED or OPTIONAL, meaning, what else is known of it)
// What else: .value is an example, or the default of an OPTIONAL text; .rule is a check of a text and
// .path makes one relative to the file (config.c); a number has .low, .high and its default .standard.
#ifndef WF_DAEMON_CONFIG_TABLE_H
#define WF_DAEMON_CONFIG_TABLE_H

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
    ALWAYS(log, WF_CONFIG_LOG, OPTIONAL)

#define WF_CONFIG_TOP(X) \
    X(top, text, listen, NEEDED, \
      "The one port: API, pages and links between nodes on TCP with TLS, gossip on UDP with DTLS. `[::]:PORT` is every address of the machine, " \
      "IPv4 too. Not the machine's name: Debian has `127.0.1.1` for it in `/etc/hosts`, where no other node gets " \
      "through, and with DNS down the node would not start. Port 0 lets the kernel choose; then `advertise` is needed.", \
      .rule = bad_listen, .value = "\"[::]:7411\"") \
    X(top, text, advertise, OPTIONAL, \
      "Where the other nodes and clients reach this one. Default: `listen`. A node that moves says its new address here.", \
      .rule = bad_address, .value = "\"fra-1.example.org:7411\"") \
    X(top, text, data_dir, NEEDED, \
      "Made at the first start with mode 0700; refused when others can look into it. `/var/lib/watchfire` with the " \
      "systemd unit, which allows no other.", \
      .path = true, .value = "/var/lib/watchfire") \
    X(top, text, user, OPTIONAL, \
      "Whom to become when started as root; a port below 1024 is taken before. systemd does it by itself; " \
      "`watchfire init` writes `watchfire`, so that a start by hand leaves the same.", \
      .value = "watchfire") \
    X(top, texts, refuse_nodes, OPTIONAL, \
      "Nodes that this one neither hears nor calls, whatever the log says: names, or serial numbers of single " \
      "certificates. For a [stolen node key](runbooks/stolen-node-key.md) that cannot be revoked. Read again on SIGHUP.", \
      .rule = bad_node, .value = "[syd-1]")

#define WF_CONFIG_CLUSTER(X) \
    X(cluster, text, name, NEEDED, \
      "The cluster that certificates of nodes, users and services name.", \
      .rule = bad_name, .value = "acme") \
    X(cluster, text, id, OPTIONAL, \
      "32 random hexadecimal digits, which tell this cluster from every other, also from an earlier one of the same " \
      "name. The same on all members. Needed to bootstrap. A node that joins may leave it out and learns it; if it is " \
      "there, joining another cluster is refused.", \
      .rule = bad_id, .value = "5b1f9c0d7e3a4c1c9f0f6a8be2d47c31")

#define WF_CONFIG_NODE(X) \
    X(node, text, name, NEEDED, \
      "This node's name, as in its certificate. Never given to another machine or disk again.", \
      .rule = bad_name, .value = "fra-1") \
    X(node, text, region, NEEDED, \
      "What is lost together. Voters belong in three regions or more.", \
      .rule = bad_name, .value = "fra")

#define WF_CONFIG_TLS(X) \
    X(tls, text, ca, NEEDED, \
      "PEM. Whose certificates are believed: the cluster's CA.", \
      .path = true, .value = "ca.pem") \
    X(tls, text, cert, NEEDED, \
      "PEM. The node's, with the URI `spiffe://CLUSTER/node/NAME`; leaf first.", \
      .path = true, .value = "fra-1.pem") \
    X(tls, text, key, NEEDED, \
      "PEM. The key of that certificate.", \
      .path = true, .value = "fra-1-key.pem") \
    X(tls, text, ca_dir, OPTIONAL, \
      "The directory with `cluster.yaml` and `ca/ca.key`, on the server that holds the CA. `watchfired serve` sets it.", \
      .path = true, .value = ".")

#define WF_CONFIG_BOOTSTRAP(X) \
    X(bootstrap, members, members, NEEDED, \
      "The founders, this node among them, in the same order on all of them. Only read with `--bootstrap`, by the " \
      "first start and by `watchfired restore`.", \
      .value = "[{name: fra-1, region: fra, address: \"fra-1.example.org:7411\"}]") \
    X(bootstrap, texts, admins, NEEDED, \
      "User names that get the role ADMIN at the beginning.", \
      .rule = bad_name, .value = "[ricardo]")

#define WF_CONFIG_JOIN(X) \
    X(join, texts, endpoints, NEEDED, \
      "Members to ask, `host:port`. A node that has data looks there, too, and at the addresses in `bootstrap.members`, " \
      "for members that it cannot reach: so all find each other again after a move. What they say makes nobody a member.", \
      .rule = bad_address, .value = "[\"iad-1.example.org:7411\"]")

#define WF_CONFIG_RAFT(X) \
    X(raft, number, election_timeout_ms, OPTIONAL, \
      "How long a leader may be silent; a follower then waits up to as long again before it stands. Six times the " \
      "longest round trip between regions is a good value (500 for 80 ms): who stands too early is refused by those " \
      "who still hear the leader, so it costs nothing, and one packet in ten may be lost. Alike on all nodes.", \
      .low = 50, .high = 600000, .standard = 1000) \
    X(raft, number, heartbeat_ms, OPTIONAL, \
      "At most half of the election time-out. The longest round trip is a good value.", \
      .low = 1, .high = 300000, .standard = 100)

#define WF_CONFIG_FRONT(X) \
    X(front, number, threads, OPTIONAL, \
      "Threads that speak TLS and HTTP with clients. One is enough for tens of thousands of calls a second.", \
      .low = 1, .high = 64, .standard = 1) \
    X(front, number, memory_mib, OPTIONAL, \
      "Above this resident memory, or three quarters of what the machine or container has, the addresses with most " \
      "connections lose half of them, again and again.", \
      .low = 32, .high = 1000000, .standard = WF_MEMORY_MIB) \
    X(front, number, connections_per_address, OPTIONAL, \
      "Connections that one address (IPv6: one /48) may have at each front thread. The default is a quarter of all, and " \
      "there are never more than are left for other addresses.", \
      .low = 1, .high = 1000000, .standard = WF_CONNECTIONS_PER_ADDRESS) \
    X(front, text, proxies, OPTIONAL, \
      "Networks of [load balancers](operate/public-hostname.md) that name their clients by the PROXY protocol, with " \
      "commas. Without that all clients of a balancer share the limits of one address.", \
      .rule = bad_networks, .value = "\"10.0.1.5, 10.0.2.0/28\"")

#define WF_CONFIG_BACKUP(X) \
    X(backup, text, key, NEEDED, \
      "The public key that `watchfire init` has written. Without the section the node makes no backups (docs/backups.md).", \
      .rule = bad_public_key, .value = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj") \
    X(backup, text, folder, OPTIONAL, \
      "Where they go. Default: `backups` in the data directory, whose disk they are lost with.", \
      .path = true, .value = "/mnt/backups") \
    X(backup, text, program, OPTIONAL, \
      "In place of a folder: what the shell runs for each file, which is on its standard input.", \
      .value = "\"rclone rcat store:watchfire/$WATCHFIRE_BACKUP\"") \
    X(backup, number, every_minutes, OPTIONAL, \
      "How often the state is stored; the log is every ten seconds.", \
      .low = 1, .high = WF_BACKUP_MINUTES_MAX, .standard = 60) \
    X(backup, number, keep, OPTIONAL, \
      "So many states stay in the folder. The default is two days: Friday night's mistake is seen on Sunday.", \
      .low = 1, .high = 1000000, .standard = 48)

#define WF_CONFIG_PAGER(X) \
    X(pager, text, key_file, OPTIONAL, \
      "The pager's key, which `watchfire init` has made; the same on all nodes. Without it the node sends nothing " \
      "through a provider that has a secret, and its pages have no links (docs/operate/encryption-key.md).", \
      .path = true, .value = "pager.key") \
    X(pager, text, public_url, OPTIONAL, \
      "Where phones and providers reach the cluster. Links in pages begin with it, so keep it short. Without it pages " \
      "have no links, and calls take no keys.", \
      .rule = bad_public_url, .value = "\"https://page.example.org\"") \
    X(pager, number, last_gasp_seconds, OPTIONAL, \
      "How late what is due may be until the node [pages by itself](operate/degraded-mode.md). Alike on all nodes.", \
      .low = 3, .high = 300, .standard = WF_GASP_MS / 1000) \
    X(pager, texts, public_addresses, OPTIONAL, \
      "Where `listen` of the other nodes is reached if the network between the members fails, `host:port`. A node " \
      "without a quorum hands its spool over there.", \
      .rule = bad_address, .value = "[\"iad-1.example.com:443\"]") \
    X(pager, text, heartbeat_url, OPTIONAL, \
      "The node asks for this address while the cluster works, so that [somebody outside](operate/monitoring.md#external-heartbeat) " \
      "notices when it does not. `{region}` and `{node}` stand for its own.", \
      .rule = bad_web_url, .value = "\"https://hc-ping.com/PING_KEY/watchfire-{region}\"") \
    X(pager, number, heartbeat_seconds, OPTIONAL, \
      "Between two of these heartbeats.", .low = 1, .high = 3600, .standard = 60) \
    X(pager, number, provider_probe_seconds, OPTIONAL, \
      "Between two [probes of a provider](guides/providers.md#health-checks) by this node.", \
      .low = 1, .high = 600, .standard = 60) \
    X(pager, text, programs, OPTIONAL, \
      "The folder of the programs that `exec` providers may run. Without it the node runs none.", \
      .path = true, .value = "/etc/watchfire/programs") \
    X(pager, text, provider_ca, OPTIONAL, \
      "PEM. CAs to trust for providers, in addition to those of the system.", \
      .path = true, .value = "company-ca.pem")

#define WF_CONFIG_PUBLIC(X) \
    X(public, text, name, NEEDED, \
      "The host name that [phones and monitoring systems use](operate/public-hostname.md). Who asks for it at " \
      "`listen` gets the public certificate, so it must be no name by which the command line or nodes come.", \
      .value = "page.example.org") \
    X(public, text, cert, OPTIONAL, \
      "PEM. A public CA's certificate for that name, leaf first. Read again on SIGHUP.", \
      .path = true, .value = "public.pem") \
    X(public, text, key, OPTIONAL, \
      "PEM. The key of that certificate.", \
      .path = true, .value = "public-key.pem") \
    X(public, text, acme_directory, OPTIONAL, \
      "Instead of `cert` and `key`: the ACME directory from which the cluster [obtains the certificate](start/public-hostname.md). " \
      "Setting it accepts the CA's terms of service.", \
      .rule = bad_web_url, .value = "\"https://acme.example.org/directory\"") \
    X(public, text, acme_email, OPTIONAL, "The contact address of the ACME account.", .value = "ops@example.org") \
    X(public, text, acme_ca, OPTIONAL, "PEM. The CA of a private ACME server's own HTTPS certificate.", .path = true, .value = "company-ca.pem") \
    X(public, number, acme_retry_seconds, OPTIONAL, \
      "The wait after a failed order. It doubles up to five times. The default fits the rate limits of Let's Encrypt.", \
      .low = 1, .high = 3600, .standard = 120) \
    X(public, text, listen, OPTIONAL, \
      "A second port, which serves only [what outsiders use](guides/integrations.md), `/readyz` and [the status site](guides/status-page.md).", \
      .rule = bad_address, .value = "\"[::]:8443\"")

#define WF_CONFIG_HTTP(X) \
    X(http, text, listen, OPTIONAL, \
      "Serves the console, API, integrations and status page over [plain HTTP](start/getting-started.md#plain-http). " \
      "Must be a loopback address unless `proxy_url` is set.", \
      .rule = bad_address, .value = "\"127.0.0.1:8411\"") \
    X(http, text, proxy_url, OPTIONAL, \
      "The HTTPS URL of a TLS-terminating proxy or ingress that forwards to `http.listen`. The proxy must preserve the " \
      "`Host` header.", \
      .rule = bad_proxy_url, .value = "\"https://page.example.org\"")

#define WF_CONFIG_PROBES(X) \
    X(probes, text, ca, OPTIONAL, \
      "PEM. CAs to trust for the targets of probes, in addition to those of the system.", \
      .path = true, .value = "company-ca.pem") \
    X(probes, text, allow, OPTIONAL, \
      "Networks that probes may reach although they are closed (docs/guides/probe-checks.md), with commas.", \
      .rule = bad_networks, .value = "\"127.0.0.1, ::1\"") \
    X(probes, text, deny, OPTIONAL, \
      "Networks that probes may not reach. Every responder can make probes.", \
      .rule = bad_networks, .value = "\"10.9.0.0/16\"")

#define WF_CONFIG_LOG(X) \
    X(log, level, level, OPTIONAL, \
      "`debug`, `info`, `warn` or `error`.", .value = "info") \
    X(log, format, format, OPTIONAL, \
      "`logfmt` or `json`. The log goes to stderr.", .value = "logfmt")
// clang-format on

#endif
