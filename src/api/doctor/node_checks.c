// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of the cluster and of the answering node.
#include <math.h>
#include <string.h>

#include "api/doctor/diagnosis.h"
#include "api/services/cluster_warnings.h"
#include "api/services/public_url.h"

enum { EXPIRY_WARNING_MS = 14 * 24 * 3600 * 1000 };

#define RUNBOOK(name) "see docs/runbooks/" name ".md"
#define ADVICE(kind, check, critical, fix)                                                         \
    [WF_WARNING_##kind] = {WF__DOCTOR_CHECK__##check, critical, fix}

// Kinds without a row have a more detailed check below.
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
    ADVICE(DISK_LOW, QUORUM, false, "`watchfire cluster status` names it; " RUNBOOK("disk-full")),
    ADVICE(CLOCK, QUORUM, false, "`watchfire cluster status` names it; " RUNBOOK("clock-skew")),
    ADVICE(ENCRYPTION_KEY, PROVIDERS, true,
           "give all nodes the same pager.key, or run `watchfire provider secret NAME`"),
    ADVICE(LAST_VOTER, QUORUM, false, "bring the missing voters back before you restart any node"),
    ADVICE(REGIONS, REGIONS, false,
           "add a node with `watchfire cluster invite NAME@REGION=HOST:PORT`"),
    ADVICE(ADDRESS, QUORUM, false, "run `watchfire cluster set-address NAME HOST:PORT`"),
    ADVICE(BACKUPS, BACKUPS, false,
           "point backup.folder or backup.program at working storage on another machine; see "
           "docs/operate/backups.md"),
    ADVICE(ACME, CERTIFICATES, false, "see docs/start/public-hostname.md"),
    ADVICE(COMPACTION, QUORUM, false,
           "start the node if it is down; otherwise wait, or check its log"),
    ADVICE(MEMBERSHIP_CHANGE, QUORUM, false, "wait, and follow it with `watchfire cluster status`"),
};

static void check_quorum(struct wf_diagnosis *d, const struct wf_node_status *s)
{
    unsigned in_touch, voters = wf_count_voters(s, &in_touch);
    bool quorum = in_touch > voters / 2;
    if (!quorum || s->leader_id == 0)
        wf_doctor_add(
            d, WF__DOCTOR_CHECK__QUORUM, quorum ? "NO_LEADER" : "NO_QUORUM", true, "",
            WF_DOCTOR_TEXT(
                d, "there is no %s (%u of %u voters reachable), so pages are sent in degraded mode",
                quorum ? "leader" : "quorum", in_touch, voters),
            "keep the remaining nodes running, and start or reconnect the others; " RUNBOOK(
                "lost-quorum"));
    for (const struct wf_member_status *m = s->members; m < s->members + s->n; m++)
        if (!m->connected && m->member.id != s->self.id && m->member.role != WF_SPARE)
            wf_doctor_add(
                d, WF__DOCTOR_CHECK__QUORUM, "NODE_UNREACHABLE", false,
                WF_DOCTOR_TEXT(d, "node %s", m->member.name),
                WF_DOCTOR_TEXT(d, "%s cannot reach it at %s", d->api->o.node, m->member.address),
                "start the node or repair the network; " RUNBOOK("node-down"));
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
    check_expiry(
        d, node, "CERTIFICATE_EXPIRING", "certificate or CA", o->expires(),
        "run `watchfire cluster renew` where the CA is kept; " RUNBOOK("certificate-expiry"));
    if (public > 0)
        check_expiry(d, node, "PUBLIC_CERTIFICATE_EXPIRING", "public certificate",
                     (wf_unix_ms)(public * 1000), "renew it; " RUNBOOK("certificate-expiry"));
}

static void check_public_url(struct wf_diagnosis *d, const char *node)
{
    const char *text = wf_public_url_problem(d->api->o.public_url, d->api->o.pager_key != NULL);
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
            "set pager.heartbeat_url to the ping URL of an outside monitor");
    else if (failing > 0)
        wf_doctor_add(d, WF__DOCTOR_CHECK__HEARTBEAT, "OUTSIDE_HEARTBEAT_FAILING", false, node,
                      "its last outside heartbeat failed",
                      "check pager.heartbeat_url; the node's log has the error");
}

void wf_doctor_check_node(struct wf_diagnosis *d, const struct wf_node_ask *answer)
{
    const char *node = WF_DOCTOR_TEXT(d, "node %s", d->api->o.node);
    struct wf_cluster_warnings w;
    check_quorum(d, &answer->status);
    wf_cluster_warnings(d->api, answer, &w);
    for (unsigned i = 0; i < w.n; i++) {
        enum wf_warning_kind kind = w.kind[i];
        if (advice[kind].fix)
            wf_doctor_add(d, advice[kind].check, w.code[i], advice[kind].critical, "", w.text[i],
                          advice[kind].fix);
    }
    check_certificates(d, node);
    check_public_url(d, node);
    check_heartbeat(d, node);
}
