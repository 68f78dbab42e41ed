// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of the cluster, and those that each node makes of itself.
#include <glib.h>
#include <math.h>
#include <string.h>

#include "api/doctor/crash_checks.h"
#include "api/doctor/diagnosis.h"
#include "api/services/cluster_warnings.h"
#include "api/services/public_url.h"
#include "markdown/renderer.h"
#include "port/settings.h"

enum { EXPIRY_WARNING_MS = 14 * 24 * 3600 * 1000 };

#define RUNBOOK(name) "see docs/runbooks/" name ".md"
#define ADVICE(kind, check, critical, fix)                                                         \
    [WF_WARNING_##kind] = {WF__DOCTOR_CHECK__##check, critical, fix}

// Kinds without a row have a more detailed check, below or in member_checks.c.
static const struct {
    Wf__DoctorCheck check;
    bool critical;
    const char *fix;
} advice[WF_WARNING_KINDS] = {
    ADVICE(STALLED, QUORUM, true, RUNBOOK("damaged-disk")),
    ADVICE(SPLIT_BRAIN, QUORUM, true, RUNBOOK("split-brain")),
    ADVICE(MEMBER, QUORUM, true, "run `watchfire cluster status`, and " RUNBOOK("README")),
    ADVICE(ONE_WAY, QUORUM, false, "let the other servers connect to it; " RUNBOOK("network")),
    ADVICE(ROLLED_BACK, QUORUM, false,
           "find out who restored its disk, and replace the server; " RUNBOOK("damaged-disk")),
    ADVICE(OLD_CA, CERTIFICATES, false, "finish the CA change; see docs/operate/certificates.md"),
    ADVICE(DISKS_FULL, QUORUM, true, RUNBOOK("disk-full")),
    ADVICE(ENCRYPTION_KEY, PROVIDERS, true,
           "give all nodes the same pager.key, or run `watchfire provider secret NAME`"),
    ADVICE(LAST_VOTER, QUORUM, false, "bring the missing voters back before you restart any node"),
    ADVICE(REGIONS, REGIONS, false,
           "add a node with `watchfire cluster invite NAME@REGION=HOST:PORT`"),
    ADVICE(ADDRESS, QUORUM, false, "run `watchfire cluster set-address NAME HOST:PORT`"),
    ADVICE(ACME, CERTIFICATES, false, "see docs/operate/public-hostname.md"),
    ADVICE(COMPACTION, QUORUM, false,
           "start the node if it is down; otherwise wait, or check its log"),
    ADVICE(MEMBERSHIP_CHANGE, QUORUM, false, "wait, and follow it with `watchfire cluster status`"),
};

const char *wf_doctor_down_cause(struct wf_diagnosis *d, const struct wf_node_status *s,
                                 const char *member)
{
    unsigned in_touch, voters = wf_count_voters(s, &in_touch);
    return in_touch > voters / 2 ? WF_DOCTOR_TEXT(d, "down/%s", member) : "no-quorum";
}

static bool is_unreachable(const struct wf_node_status *s, const struct wf_member_status *m)
{
    return !m->connected && m->member.id != s->self.id && m->member.role != WF_SPARE;
}

static const char *replacement_fix(struct wf_diagnosis *d, const struct wf_member *m)
{
    const char *replace =
        wf_doctor_is_serve(d)
            ? WF_DOCTOR_TEXT(d,
                             "`watchfire cluster invite NAME@%s=HOST:PORT`, start the new server "
                             "with `watchfired serve --join TOKEN`, and run `watchfire cluster "
                             "remove %s`",
                             m->region, m->name)
            : WF_DOCTOR_TEXT(d, "`watchfire cluster replace %s NEW --dir DIR`", m->name);
    return WF_DOCTOR_TEXT(
        d, "start the node or repair the network; if it is lost, run %s; " RUNBOOK("node-down"),
        replace);
}

static void check_quorum(struct wf_diagnosis *d, const struct wf_node_status *s)
{
    unsigned in_touch, voters = wf_count_voters(s, &in_touch);
    bool quorum = in_touch > voters / 2;
    if (!quorum || s->leader_id == 0) {
        Wf__DoctorFinding *f = wf_doctor_add(
            d, WF__DOCTOR_CHECK__QUORUM, quorum ? "NO_LEADER" : "NO_QUORUM", true, "",
            WF_DOCTOR_TEXT(
                d, "there is no %s (%u of %u voters reachable), so pages are sent in degraded mode",
                quorum ? "leader" : "quorum", in_touch, voters),
            "keep the remaining nodes running, and start or reconnect the others; " RUNBOOK(
                "lost-quorum"));
        f->cause = "no-quorum";
    }
    for (const struct wf_member_status *m = s->members; m < s->members + s->n; m++) {
        if (!is_unreachable(s, m))
            continue;
        Wf__DoctorFinding *f = wf_doctor_add(
            d, WF__DOCTOR_CHECK__QUORUM, "NODE_UNREACHABLE", false,
            WF_DOCTOR_TEXT(d, "node %s", m->member.name),
            WF_DOCTOR_TEXT(d, "%s cannot reach it at %s", d->api->o.node, m->member.address),
            replacement_fix(d, &m->member));
        f->cause = wf_doctor_down_cause(d, s, m->member.name);
    }
}

// Returns the member with whose name a warning begins, or NULL.
static const char *member_named(const struct wf_node_status *s, const char *text)
{
    for (const struct wf_member_status *m = s->members; m < s->members + s->n; m++)
        if (g_str_has_prefix(text, m->member.name) && text[strlen(m->member.name)] == ' ')
            return m->member.name;
    return NULL;
}

// Adds the warnings that are about this node (own), or the others.
static void add_warnings(struct wf_diagnosis *d, const struct wf_node_ask *answer, bool own)
{
    const struct wf_node_status *s = &answer->status;
    struct wf_cluster_warnings w;
    wf_cluster_warnings(d->api, answer, &w);
    for (unsigned i = 0; i < w.n; i++) {
        enum wf_warning_kind kind = w.kind[i];
        const char *text = w.text[i], *node = NULL;
        if (kind == WF_WARNING_MEMBER || kind == WF_WARNING_ENCRYPTION_KEY)
            node = member_named(s, text);
        if (g_str_has_prefix(text, "this node")) {
            const char *rest = text + strlen("this node");
            text = WF_DOCTOR_TEXT(d, "it%s", rest + (*rest == '\''));
            node = d->api->o.node;
        }
        if (!advice[kind].fix || (g_strcmp0(node, d->api->o.node) == 0) != own)
            continue;
        Wf__DoctorFinding *f =
            wf_doctor_add(d, advice[kind].check, w.code[i], advice[kind].critical,
                          node ? WF_DOCTOR_TEXT(d, "node %s", node) : "", text, advice[kind].fix);
        for (unsigned k = 0; kind == WF_WARNING_LAST_VOTER && k < s->n; k++)
            if (is_unreachable(s, &s->members[k]) && s->members[k].member.role == WF_VOTER)
                f->cause = wf_doctor_down_cause(d, s, s->members[k].member.name);
    }
}

static void check_backups(struct wf_diagnosis *d, const char *node)
{
    const struct wf_backup_ages *b = d->api->o.backups;
    if (!b) {
        wf_doctor_add(d, WF__DOCTOR_CHECK__BACKUPS, "BACKUPS_UNSAFE", false, node,
                      "it makes no backups",
                      "add a \"backup\" section to its configuration; see docs/operate/backups.md");
        return;
    }
    wf_unix_ms log = b->log;
    pthread_mutex_t *lock = (pthread_mutex_t *)&b->lock;
    pthread_mutex_lock(lock);
    const char *bucket_error = wf_arena_text(&d->arena, b->bucket_error);
    pthread_mutex_unlock(lock);
    if (*bucket_error)
        wf_doctor_add(d, WF__DOCTOR_CHECK__BACKUPS, "BACKUPS_UNSAFE", false, node,
                      WF_DOCTOR_TEXT(d, "its backups are failing: %s", bucket_error),
                      "check the S3 server, and the values in `watchfire settings`; " RUNBOOK(
                          "backup-failure"));
    else if (b->migration_fails || b->migration_lost)
        wf_doctor_add(d, WF__DOCTOR_CHECK__BACKUPS, "BACKUPS_UNSAFE", false, node,
                      "its backup from before the schema migration is missing",
                      "the node's log has the error; " RUNBOOK("backup-failure"));
    else if (b->state_fails || b->log_fails ||
             wf_clock_unix_ms() - (log ? log : b->since) > WF_BACKUP_LATE_MS)
        wf_doctor_add(d, WF__DOCTOR_CHECK__BACKUPS, "BACKUPS_UNSAFE", false, node,
                      "its backups are failing",
                      "the node's log has the error; " RUNBOOK("backup-failure"));
    else if (!log && !b->state)
        wf_doctor_skip(d, WF__DOCTOR_CHECK__BACKUPS, node, "it has written no backup yet");
    else if (b->bucket_unchecked)
        wf_doctor_skip(d, WF__DOCTOR_CHECK__BACKUPS, node,
                       "its credentials may not list the bucket; allow s3:ListBucket");
    if (b->own_disk && !b->bucket)
        wf_doctor_add(d, WF__DOCTOR_CHECK__BACKUPS, "BACKUPS_UNSAFE", false, node,
                      "its backups are on its own disk, and would be lost with it",
                      "run `watchfire settings set --s3-url s3://BUCKET/PREFIX`; see "
                      "docs/operate/backups.md");
    else if (b->bundle_fails)
        wf_doctor_add(d, WF__DOCTOR_CHECK__BACKUPS, "BACKUPS_UNSAFE", false, node,
                      "it cannot store the recovery bundle, which a restore on a new machine needs",
                      "the node's log has the error; " RUNBOOK("backup-failure"));
    else if (b->bucket && !b->bundles)
        wf_doctor_add(d, WF__DOCTOR_CHECK__BACKUPS, "BACKUPS_UNSAFE", false, node,
                      "its bucket lacks the encryption key and the CA certificate, which a restore "
                      "needs",
                      "run `watchfired recovery-key`, and set backup.recovery_key");
}

static void check_expiry(struct wf_diagnosis *d, const char *node, const char *code,
                         const char *what, wf_unix_ms expires, const char *fix)
{
    char when[WF_RFC3339_SIZE];
    if (expires - d->now < EXPIRY_WARNING_MS)
        wf_doctor_add(
            d, WF__DOCTOR_CHECK__CERTIFICATES, code, expires - d->now < WF_DOCTOR_HORIZON_MS, node,
            WF_DOCTOR_TEXT(d, "its %s %s at %s", what, expires < d->now ? "expired" : "expires",
                           wf_rfc3339(expires, when)),
            fix);
}

static void check_certificates(struct wf_diagnosis *d, const char *node)
{
    const struct wf_api_options *o = &d->api->o;
    double public = wf_gauge_value(o->metrics, "watchfire_public_certificate_expires_at_seconds");
    check_expiry(d, node, "CERTIFICATE_EXPIRING", "certificate or CA", o->expires(),
                 "run `watchfire cluster renew`; " RUNBOOK("certificate-expiry"));
    if (public > 0)
        check_expiry(d, node, "PUBLIC_CERTIFICATE_EXPIRING", "public certificate",
                     (wf_unix_ms)(public * 1000), "renew it; " RUNBOOK("certificate-expiry"));
}

static void check_public_url(struct wf_diagnosis *d, const char *node)
{
    const char *text =
        wf_public_url_problem(wf_settings_now()->public_url, d->api->o.pager_key != NULL);
    if (!text)
        return;
    size_t n = strcspn(text, ":"); // "problem: fix"
    wf_doctor_add(d, WF__DOCTOR_CHECK__PUBLIC_URL, "PUBLIC_URL_UNUSABLE", false, node,
                  wf_arena_cut(&d->arena, text, n), text + n + strspn(text + n, ": "));
}

static void check_heartbeat(struct wf_diagnosis *d, const char *node)
{
    double failing = wf_gauge_value(d->api->o.metrics, "watchfire_outside_heartbeat_failing");
    if (isnan(failing))
        wf_doctor_add(
            d, WF__DOCTOR_CHECK__HEARTBEAT, "NO_OUTSIDE_HEARTBEAT", false, node,
            "it sends no outside heartbeat, so nobody is told if all of Watchfire is down",
            "run `watchfire settings set --heartbeat-url URL` with an outside monitor's ping URL");
    else if (failing > 0)
        wf_doctor_add(d, WF__DOCTOR_CHECK__HEARTBEAT, "OUTSIDE_HEARTBEAT_FAILING", false, node,
                      "its last outside heartbeat failed",
                      "check pager.heartbeat_url; the node's log has the error");
}

static void check_parser(struct wf_diagnosis *d, const char *node)
{
    struct wf_parser_health health = wf_parser_health();
    if (health.failure)
        wf_doctor_add(
            d, WF__DOCTOR_CHECK__SETTINGS, "PARSER_FAILING", false, node,
            WF_DOCTOR_TEXT(d,
                           "its parser process does not work (%s), so it shows Markdown as "
                           "typed, refuses imports, and opens an alert for every email",
                           health.failure),
            "install the same version of watchfire beside watchfired; see "
            "docs/reference/parser.md");
    else if (health.unconfined)
        wf_doctor_add(
            d, WF__DOCTOR_CHECK__SETTINGS, "PARSER_UNCONFINED", false, node,
            "its parser process is not sandboxed, because the system refuses seccomp filters",
            "run the node without an emulator, on a kernel with seccomp; see "
            "docs/reference/parser.md");
}

void wf_doctor_check_self(struct wf_diagnosis *d, const struct wf_node_ask *answer)
{
    const char *node = WF_DOCTOR_TEXT(d, "node %s", d->api->o.node);
    add_warnings(d, answer, true);
    wf_doctor_check_crashes(d, node);
    check_backups(d, node);
    check_certificates(d, node);
    wf_doctor_check_ca(d);
    check_public_url(d, node);
    wf_doctor_check_addresses(d);
    check_heartbeat(d, node);
    check_parser(d, node);
}

void wf_doctor_check_node(struct wf_diagnosis *d, const struct wf_node_ask *answer)
{
    wf_doctor_load_reports(d, answer);
    check_quorum(d, &answer->status);
    add_warnings(d, answer, false);
    wf_doctor_check_self(d, answer);
    wf_doctor_check_members(d, answer);
    wf_doctor_check_paths(d, &answer->status);
}
