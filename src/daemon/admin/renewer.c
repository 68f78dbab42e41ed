// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/renewer.h"

#include <limits.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdatomic.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/file_write.h"
#include "base/telemetry/log.h"
#include "base/text/utf8.h"
#include "base/work/set_aside.h"
#include "daemon/admin/ask_peer.h"
#include "daemon/admin/ca_files.h"
#include "daemon/runtime/credentials.h"
#include "daemon/runtime/thread.h"
#include "cluster/pki/endpoints.h"
#include "cluster/pki/pem.h"
#include "cluster/pki/renewal.h"
#include "proto/arena.h"
#include "proto/time.h"
#include "state/members/members.h"
#include "net/tls/revoked.h"
#include "net/tls/session.h"

enum {
    DUE_DAYS = 120,    // before a certificate expires
    FIRST_RETRY_S = 3, // the delay then doubles
    RETRY_MAX_S = 600,
    PASS_EVERY_S = 60,
    EXPIRY_EVERY_S = 3600,
    REQUEST_TIMEOUT_MS = 3000,
    TICK_US = G_USEC_PER_SEC / 4,
    POLL_US = 5000,
};

struct wf_renewer {
    struct wf_renewer_options o;
    const char *dir; // has admin/; may be NULL
    struct wf_state_reader *reader;
    struct wf_port port;
    pthread_t thread;
    atomic_bool stopping;
    sem_t woken;
    struct wf_tls *_Atomic new_tls;

    struct wf_tls *tls; // what the node has loaded
    struct wf_arena arena;
    struct wf_ca_state ca;          // in the arena
    struct wf_cluster_file cluster; // only the members are set
    GBytes *seen;                   // ca.shown, packed
    uint64_t applied;
    gint64 pass_at, expiry_at; // monotonic microseconds
    unsigned retry_s;
    bool answered;
    uint64_t answer; // the index in the last answer; 0: an error
};

// One look at everything.
struct pass {
    struct wf_renewer *r;
    const struct wf_config *config;
    const struct wf_tls_options *files;
    const struct wf_ca_state *ca;
    const Wf__MemberCertificate *reported; // this node's last report
    wf_unix_ms now;
    bool checks_expiry;
    bool failed; // the pass is repeated soon
    char problem[WF_CA_PROBLEM_MAX + 1];
};

// --- asking the cluster ---

static void on_answer(struct wf_ask *ask)
{
    struct wf_renewer *r = ask->user;
    r->answered = true;
    r->answer = ask->err ? 0 : ask->index;
    wf_ask_free(ask);
}

// Returns true once this node has applied what the cluster answered. A stopping node answers at once.
static bool ask_cluster(struct wf_renewer *r, struct wf_ask *ask)
{
    r->answered = false;
    if (wf_port_ask(&r->port, ask) != WF_OK)
        return false;
    for (wf_port_send(&r->port); !r->answered; wf_port_receive(&r->port))
        g_usleep(POLL_US);
    gint64 deadline = g_get_monotonic_time() + (gint64)REQUEST_TIMEOUT_MS * 1000;
    while (r->port.board->applied < r->answer && !r->stopping && g_get_monotonic_time() < deadline)
        g_usleep(POLL_US);
    return r->answer != 0 && r->port.board->applied >= r->answer;
}

// Notes a failure for the log and the report. Returns true if rc is WF_OK.
static bool succeeded(struct pass *p, int rc, const char *what, const struct wf_err *err)
{
    if (rc == WF_OK)
        return true;
    wf_log(WF_LOG_WARN, what, "why", err->msg, NULL);
    g_autofree char *text = g_strconcat(what, ": ", err->msg, NULL);
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    if (!*p->problem)
        wf_utf8_copy(p->problem, sizeof p->problem, valid);
    p->failed = true;
    return false;
}

// --- renewing ---

// A certificate cannot outlast the CA, so renewing one that ends with the CA gains nothing.
static wf_unix_ms due_before(const struct pass *p, const struct wf_pki_pair *ca)
{
    return p->checks_expiry ? MIN(p->now + WF_PKI_DAYS(DUE_DAYS),
                                  wf_certificate_time(X509_get0_notAfter(ca->cert)))
                            : 0;
}

static bool needs_renewal(const struct pass *p, X509 *cert)
{
    char host[WF_ADDRESS_MAX + 1], path[PATH_MAX];
    struct wf_err ignored;
    return wf_pki_is_early(cert, p->now) || wf_credentials_interim(p->config, path) ||
           (wf_cluster_host(p->config->advertise, host, &ignored) == WF_OK &&
            !wf_pki_covers(cert, host));
}

// True if the certificate is not of the issuing CA, or has a cross certificate too many or too few.
static bool is_outdated(const struct pass *p, const struct wf_pki_pair *ca, X509 *cert)
{
    STACK_OF(X509) *chain = wf_pem_load_certs(p->files->cert_file);
    bool has_chain = sk_X509_num(chain) > 1;
    sk_X509_pop_free(chain, X509_free);
    return p->ca->newest &&
           (!wf_pki_has_issued(ca->cert, cert) || has_chain != (*p->ca->chain != '\0'));
}

static void check_self(struct pass *p, const struct wf_pki_pair *ca)
{
    const char *name = p->config->node.name;
    g_autoptr(X509) cert = wf_pem_load_cert(p->files->cert_file);
    struct wf_identity id;
    struct wf_err err;
    wf_unix_ms until;
    if (!cert || wf_certificate_identity(cert, &id, NULL) != WF_OK)
        return;
    // The request stays pending until the report of the new certificate is applied.
    bool requested = p->reported->pending_days > 0 &&
                     (!*p->reported->serial || strcmp(p->reported->serial, id.serial) == 0);
    if (!requested && id.ends >= due_before(p, ca) && !needs_renewal(p, cert) &&
        !is_outdated(p, ca, cert))
        return;
    // A renewal must not undo a revocation. A date in the future may hide a revocation by name.
    if (wf_revoked_has(p->files->revoked, cert, &id) ||
        wf_state_read_shut_out_at(p->r->reader, name, id.serial, id.begins) != 0 ||
        (wf_pki_is_early(cert, p->now) && wf_revoked_has_node(p->files->revoked, name, &until)))
        return;
    int days = requested ? (int)p->reported->pending_days : WF_RENEWAL_DAYS;
    int rc = p->ca->newest || wf_pki_has_issued(ca->cert, cert)
                 ? wf_renewal_renew(p->files, ca, p->ca->chain, name, p->config->advertise, p->now,
                                    days, &err)
                 : wf_fail(&err, WF_FAILED_PRECONDITION, "it was issued by another CA");
    if (!succeeded(p, rc, "cannot renew the server's certificate", &err))
        return;
    wf_log(WF_LOG_INFO, "certificate renewed", "of", name, NULL);
    p->r->o.enrollment->reload();
}

// The handshake checks the member's name, not its host, and refuses a revoked certificate.
static bool renew_peer(const struct pass *p, const struct wf_pki_pair *ca,
                       const struct wf_cluster_member *m)
{
    Wf__InstallCertificateRequest request = WF__INSTALL_CERTIFICATE_REQUEST__INIT;
    struct wf_peer_call prepare = {.address = m->address,
                                   .node = m->name,
                                   .path = WF_RENEWAL_PREPARE_PATH,
                                   .response_type = &wf__prepare_renewal_response__descriptor,
                                   .timeout_ms = REQUEST_TIMEOUT_MS};
    struct wf_peer_call install = prepare;
    install.path = WF_RENEWAL_INSTALL_PATH;
    install.request = &request.base;
    install.response_type = &wf__install_certificate_response__descriptor;
    WF_SCOPED_BUF(renewed, WF_PEM_MAX);
    struct wf_err err;
    int rc = wf_ask_peer(p->r->tls, &prepare, &err);
    const Wf__PrepareRenewalResponse *answer = (const void *)prepare.response;
    if (rc == WF_OK)
        rc = wf_renewal_sign(ca, m->name, m->address, answer->certificate, answer->public_key,
                             p->now, WF_RENEWAL_DAYS, &renewed, &err);
    request.certificate = wf_buf_text(&renewed);
    if (rc == WF_OK)
        rc = wf_ask_peer(p->r->tls, &install, &err);
    protobuf_c_message_free_unpacked(prepare.response, NULL);
    protobuf_c_message_free_unpacked(install.response, NULL);
    if (rc == WF_OK)
        wf_log(WF_LOG_INFO, "certificate renewed", "of", m->name, NULL);
    else
        wf_log(WF_LOG_WARN, "cannot renew a certificate", "of", m->name, "why", err.msg, NULL);
    return rc == WF_OK;
}

// Returns false if the check should be repeated soon. Members of earlier releases report nothing, so the
// expiry comes from the status.
static bool check_peer(const struct pass *p, const struct wf_pki_pair *ca,
                       const struct wf_cluster_member *m)
{
    const Wf__MemberCertificate *reported = wf_ca_member(p->ca, m->name);
    Wf__GetClusterStatusResponse *s = NULL;
    struct wf_err ignored; // self-monitoring reports members that are down
    bool due = reported && reported->needs_renewal;
    if (!due && !p->checks_expiry)
        return true;
    if (wf_ask_status(p->r->tls, m->address, REQUEST_TIMEOUT_MS, &s, &ignored) != WF_OK)
        return false;
    due |=
        s->certificate_expires_at && wf_timestamp_ms(s->certificate_expires_at) < due_before(p, ca);
    wf__get_cluster_status_response__free_unpacked(s, NULL);
    return !due || renew_peer(p, ca, m);
}

// --- files ---

// `watchfire init --ca DIR` reads this file. It also lists nodes that `init --add-node` has prepared,
// so an entry goes only when the state knows that it is no member, or a member has its address.
static int update_cluster_file(const struct wf_renewer *r, struct wf_err *err)
{
    const struct wf_config *c = r->o.config;
    g_autofree char *path = g_build_filename(c->tls.ca_dir, "cluster.yaml", NULL);
    struct wf_cluster_file both[2] = {0}, *old = &both[0], *file = &both[1];
    WF_SCOPED_BUF(before, WF_PEM_MAX);
    WF_SCOPED_BUF(text, WF_PEM_MAX);
    if (access(path, F_OK) == 0) {
        if (wf_cluster_file_load(old, path, err) != WF_OK)
            return (int)err->code;
        wf_cluster_file_write(old, &before);
    } else if (r->ca.newest && c->backup) {
        g_strlcpy(old->name, c->cluster.name, sizeof old->name);
        wf_hex(c->cluster_id, sizeof c->cluster_id, old->id);
        g_strlcpy(old->backup_key, c->backup->key, sizeof old->backup_key);
    } else {
        return WF_OK;
    }
    *file = *old;
    memcpy(file->members, r->cluster.members, sizeof file->members);
    file->n_members = r->cluster.n_members;
    for (unsigned i = 0; i < old->n_members; i++)
        if (!wf_state_knows_member(r->reader, old->members[i].name))
            (void)wf_cluster_file_add(file, &old->members[i], false, err);
    wf_cluster_file_write(file, &text);
    return text.failed || strcmp(wf_buf_text(&before), wf_buf_text(&text)) == 0
               ? WF_OK
               : wf_file_write(path, text.data, text.len, 0644, true, err);
}

static void update_member_lists(const struct wf_renewer *r)
{
    g_autofree char *path = r->dir ? g_build_filename(r->dir, "admin", "config.yaml", NULL) : NULL;
    struct wf_err err;
    if ((path && wf_endpoints_update(path, &r->cluster, &err) != WF_OK) ||
        (r->o.config->tls.ca_dir && update_cluster_file(r, &err) != WF_OK))
        wf_log(WF_LOG_WARN, "cannot update the list of endpoints", "why", err.msg, NULL);
}

// A forged command could plant a CA. A node of `watchfire init` therefore wants the old CA's signature.
static int check_cas(const struct pass *p, const struct wf_ca *issuer, struct wf_err *err)
{
    const struct wf_ca *other = issuer == p->ca->newest ? p->ca->old : p->ca->newest;
    if (!issuer)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the server's certificate is of another CA than the replicated CA. Run "
                       "`watchfire ca add`, then `watchfire ca drop`");
    if (!other || p->r->dir)
        return WF_OK;
    g_autoptr(X509) own = wf_pem_cert(issuer->shown->certificate);
    g_autoptr(X509) added = wf_pem_cert(other->shown->certificate);
    g_autoptr(X509) cross = wf_pem_cert(other->cross_certificate);
    if (added && (wf_tls_trusts(p->r->tls, added) ||
                  (wf_pki_has_issued(own, cross) &&
                   EVP_PKEY_eq(X509_get0_pubkey(cross), X509_get0_pubkey(added)) == 1)))
        return WF_OK;
    return wf_fail(
        err, WF_FAILED_PRECONDITION,
        "the old CA has not signed the new CA. Add the new CA to %s, and reload the server",
        p->files->ca_file);
}

static void close_dropped_connections(const struct pass *p, X509 *own)
{
    g_autoptr(X509) dropped = wf_pem_cert(p->ca->retired);
    if (dropped && !wf_pki_has_issued(dropped, own))
        wf_revoked_drop_ca(p->files->revoked, dropped);
}

// Returns false if the replicated CA cannot be used.
static bool follow_cas(struct pass *p)
{
    X509 *own = wf_tls_certificate(p->r->tls);
    const char *dir = p->r->dir;
    g_autofree char *admin = dir ? g_build_filename(dir, "admin", "ca.pem", NULL) : NULL;
    bool changed = false;
    struct wf_err err;
    int rc = check_cas(p, wf_authority_issuer(p->ca, own), &err);
    if (rc == WF_OK)
        rc = wf_ca_files_bundle(p->files->ca_file, p->ca, &changed, &err);
    if (changed)
        p->r->o.enrollment->reload();
    if (!succeeded(p, rc, "cannot update the trusted CAs", &err))
        return false;
    close_dropped_connections(p, own);
    if (admin && access(admin, F_OK) == 0)
        rc = wf_ca_files_bundle(admin, p->ca, &changed, &err);
    if (rc == WF_OK && dir)
        rc = wf_ca_files_retired(dir, p->ca, &err);
    (void)succeeded(p, rc, "cannot update the trusted CAs", &err);
    return true;
}

static void check_admin(struct pass *p, const struct wf_pki_pair *ca)
{
    const struct wf_ca_server server = {p->r->dir, p->config->cluster.name, p->config->advertise,
                                        p->r->reader, p->now};
    const char *ca_dir = p->config->tls.ca_dir;
    struct wf_err err;
    int rc = WF_OK;
    if (p->ca->newest && ca_dir)
        (void)succeeded(p, wf_ca_files_export(ca_dir, p->ca, ca, &err),
                        "cannot write the CA to tls.ca_dir", &err);
    if (p->ca->newest && p->r->o.serve_dir && *p->ca->admin)
        rc = wf_ca_files_create_admin(&server, p->ca, ca, p->ca->admin, &err);
    if (rc == WF_OK && server.dir)
        rc = wf_ca_files_renew_admin(&server, p->ca, ca, due_before(p, ca), &err);
    (void)succeeded(p, rc, "cannot renew the admin's certificate", &err);
}

// --- reporting ---

static void note_trust(const struct pass *p, const struct wf_ca *ca, Wf__MemberCertificate *m)
{
    for (size_t i = 0; i < p->ca->shown.n_cas; i++) {
        const Wf__ClusterCa *each = p->ca->shown.cas[i];
        g_autoptr(X509) cert = wf_pem_cert(each->certificate);
        if (!cert || !wf_tls_trusts(p->r->tls, cert))
            continue;
        m->newest_trusted = MAX(m->newest_trusted, each->id);
        m->oldest_trusted = each->id;
    }
    m->issuer = ca ? ca->shown->id : 0;
}

static bool differs(struct wf_arena *a, const Wf__MemberCertificate *now,
                    const Wf__MemberCertificate *reported)
{
    Wf__MemberCertificate stored = *reported;
    stored.waiting = false;
    stored.pending_days = 0;
    struct wf_bytes x = wf_arena_pack(a, &now->base), y = wf_arena_pack(a, &stored.base);
    return x.len != y.len || memcmp(x.data, y.data, x.len) != 0;
}

static Wf__CaStorage configured_storage(const struct wf_config *c)
{
    if (!c->tls.ca_storage)
        return WF__CA_STORAGE__UNSPECIFIED;
    return strcmp(c->tls.ca_storage, "cluster") == 0 ? WF__CA_STORAGE__CLUSTER
                                                     : WF__CA_STORAGE__SERVER;
}

// Reports what the node has loaded, not what its files say: only that is safe to build on.
static void report(struct pass *p)
{
    struct wf_renewer *r = p->r;
    const struct wf_config *config = p->config;
    X509 *own = wf_tls_certificate(r->tls);
    Wf__MemberCertificate m = WF__MEMBER_CERTIFICATE__INIT;
    Wf__CaReportCommand c = WF__CA_REPORT_COMMAND__INIT;
    struct wf_command command;
    struct wf_err err;
    WF_SCOPED_PAIR(held);
    m.node = config->node.name;
    m.serial = wf_tls_identity(r->tls)->serial;
    m.expires_at = wf_arena_time(&r->arena, wf_tls_identity(r->tls)->ends);
    m.holds_key = wf_authority_load(NULL, NULL, config->tls.ca_dir, &held, &err) == WF_OK;
    m.needs_renewal = needs_renewal(p, own);
    m.problem = p->problem;
    note_trust(p, wf_authority_issuer(p->ca, own), &m);
    c.certificate = &m;
    c.storage = p->ca->shown.storage ? p->ca->shown.storage : configured_storage(config);
    if (c.storage == WF__CA_STORAGE__CLUSTER && !p->ca->newest && m.holds_key) {
        c.share = wf_authority_record(&r->arena, &held, r->o.key, &err);
        c.admin = config->bootstrap && config->bootstrap->admins_count > 0
                      ? config->bootstrap->admins[0]
                      : "";
        (void)succeeded(p, c.share ? WF_OK : WF_INTERNAL, "cannot replicate the CA key", &err);
    }
    if (!c.share && !p->ca->can_advance && c.storage == p->ca->shown.storage &&
        !differs(&r->arena, &m, p->reported))
        return;
    wf_command_by_node(&command, m.node, "", WF__COMMAND__REQUEST_CA_REPORT, &c);
    p->failed |= !ask_cluster(r, wf_ask_command(&command, on_answer, r));
}

// --- the thread ---

// Returns false if the node has no such key, which is no failure.
static bool load_ca(struct pass *p, const struct wf_ca *which, struct wf_pki_pair *out)
{
    struct wf_err err;
    int rc = wf_authority_load(which, p->r->o.key, p->config->tls.ca_dir, out, &err);
    return rc != WF_NOT_FOUND && succeeded(p, rc, "cannot use the CA key", &err);
}

// The admin's certificate comes first, so that no rotation can end without it.
static void run_pass(struct pass *p)
{
    struct wf_renewer *r = p->r;
    WF_SCOPED_PAIR(for_users);
    WF_SCOPED_PAIR(for_nodes);
    bool usable = !p->ca->newest || follow_cas(p);
    if (usable && load_ca(p, p->ca->for_users, &for_users))
        check_admin(p, &for_users);
    if (usable && load_ca(p, p->ca->for_nodes, &for_nodes))
        check_self(p, &for_nodes);
    update_member_lists(r);
    report(p);
    for (unsigned i = 0; !p->ca->newest && for_nodes.key && i < r->cluster.n_members; i++)
        if (!r->stopping && strcmp(r->cluster.members[i].name, p->config->node.name) != 0)
            p->failed |= !check_peer(p, &for_nodes, &r->cluster.members[i]);
}

// Reads the state, and makes a pass due if the CAs, the reports or the members have changed.
static bool read_state(struct wf_renewer *r)
{
    struct wf_cluster_file listed = {0}, *members = &listed;
    uint64_t applied = r->port.board->applied;
    struct wf_err ignored; // a damaged state stops the node elsewhere
    wf_arena_reset(&r->arena);
    if (wf_state_ca(r->reader, &r->arena, &r->ca, &ignored) != WF_OK ||
        wf_peers_read(r->reader, members, &ignored) != WF_OK)
        return false;
    struct wf_bytes packed = wf_arena_pack(&r->arena, &r->ca.shown.base);
    g_autoptr(GBytes) before = r->seen;
    r->seen = g_bytes_new(packed.data, packed.len);
    if (!before || !g_bytes_equal(before, r->seen) ||
        memcmp(members->members, r->cluster.members, sizeof members->members) != 0)
        r->pass_at = 0;
    r->cluster = *members;
    r->applied = applied;
    return true;
}

static bool is_ready(const struct wf_renewer *r)
{
    struct wf_view view;
    wf_board_view(r->port.board, &view);
    return view.ready && !r->port.board->time_unknown;
}

// A node of `watchfire init` has nothing to do, unless the CA key is replicated.
static bool makes_passes(const struct wf_renewer *r)
{
    return r->dir || r->ca.newest;
}

static void tick(struct wf_renewer *r)
{
    static const Wf__MemberCertificate unreported = WF__MEMBER_CERTIFICATE__INIT;
    struct wf_tls *loaded = atomic_exchange(&r->new_tls, NULL);
    if (loaded) {
        wf_tls_unref(r->tls);
        r->tls = loaded;
        r->pass_at = 0;
    }
    if (!is_ready(r) || (r->port.board->applied != r->applied && !read_state(r)))
        return;
    gint64 now = g_get_monotonic_time();
    if (now < r->pass_at || !makes_passes(r) ||
        !wf_cluster_file_find(&r->cluster, r->o.config->node.name) ||
        !ask_cluster(r, wf_ask_read(on_answer, r)) || !read_state(r) || !is_ready(r))
        return;
    const Wf__MemberCertificate *reported = wf_ca_member(&r->ca, r->o.config->node.name);
    struct pass p = {.r = r,
                     .config = r->o.config,
                     .files = &r->o.enrollment->files,
                     .ca = &r->ca,
                     .reported = reported ? reported : &unreported,
                     .now = wf_board_time(r->port.board),
                     .checks_expiry = now >= r->expiry_at};
    run_pass(&p);
    if (p.checks_expiry && !p.failed)
        r->expiry_at = now + (gint64)EXPIRY_EVERY_S * G_USEC_PER_SEC;
    r->pass_at = now + (gint64)(p.failed ? r->retry_s : PASS_EVERY_S) * G_USEC_PER_SEC;
    r->retry_s = p.failed ? MIN(2 * r->retry_s, RETRY_MAX_S) : FIRST_RETRY_S;
}

// Sleeps for a tick. If nothing has changed by then, it waits for a change or the next pass.
static void await_work(struct wf_renewer *r)
{
    gint64 left_ms = (r->pass_at - g_get_monotonic_time()) / 1000 + 1;
    struct timespec until =
        wf_deadline(CLOCK_MONOTONIC, makes_passes(r) ? MAX(left_ms, 0) : PASS_EVERY_S * 1000);
    bool has_read = is_ready(r) && r->port.board->applied == r->applied;
    g_usleep(TICK_US);
    if (has_read)
        (void)sem_clockwait(&r->woken, CLOCK_MONOTONIC, &until);
    while (sem_trywait(&r->woken) == 0)
        continue; // one tick serves all wake-ups
}

static void *run(void *arg)
{
    static const struct wf_work job = {.kind = WF_WORK_JOB, .name = "certificate-renewal"};
    for (struct wf_renewer *r = arg; !r->stopping; await_work(r)) {
        WF_WORKING_WITHIN(&job, WF_HANG_NEVER); // an expiring certificate opens an alert
        if (!wf_is_set_aside(&job))
            tick(r);
    }
    return NULL;
}

static void wake(void *renewer)
{
    (void)sem_post(&((struct wf_renewer *)renewer)->woken);
}

int wf_renewer_open(struct wf_renewer **out, const struct wf_renewer_options *options,
                    struct wf_err *err)
{
    struct wf_renewer *r = *out = g_new0(struct wf_renewer, 1);
    r->o = *options;
    r->dir = options->serve_dir ? options->serve_dir : options->config->tls.ca_dir;
    r->retry_s = FIRST_RETRY_S;
    sem_init(&r->woken, 0, 0);
    wf_arena_init_sure(&r->arena);
    if (wf_port_open(&r->port, options->hub, wake, r) != WF_OK)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    return wf_state_reader_open(&r->reader, options->state, err);
}

int wf_renewer_start(struct wf_renewer *r, struct wf_tls *tls, struct wf_err *err)
{
    wf_renewer_set_tls(r, tls);
    int failure = pthread_create(&r->thread, NULL, run, r);
    return failure == 0
               ? WF_OK
               : wf_fail_errno(err, failure, "cannot start the certificate renewal thread");
}

void wf_renewer_set_tls(struct wf_renewer *r, struct wf_tls *tls)
{
    wf_tls_unref(atomic_exchange(&r->new_tls, wf_tls_ref(tls)));
    wake(r);
}

void wf_renewer_stop(struct wf_renewer *r)
{
    r->stopping = true;
    wake(r);
    pthread_join(r->thread, NULL);
}

void wf_renewer_free(struct wf_renewer *r)
{
    wf_state_reader_close(r->reader);
    wf_port_close(&r->port);
    wf_tls_unref(r->tls);
    wf_tls_unref(r->new_tls);
    g_bytes_unref(r->seen);
    wf_arena_free(&r->arena);
    sem_destroy(&r->woken);
    g_free(r);
}
