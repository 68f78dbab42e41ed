// SPDX-License-Identifier: Apache-2.0
// The verdicts of probes, and their alerts.
#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/match/signal.h"
#include "state/auth/grants.h"
#include "state/core/events/events.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/core/skips.h"
#include "state/alerts/decoys.h"
#include "state/alerts/ledger.h"
#include "state/probes/secret_headers.h"
#include "state/self_monitoring/owners.h"
#include "state/alert_rules/monitor_labels.h"
#include "state/alert_rules/route.h"
#include "state/probes/monitor_alert.h"
#include "state/probes/probe.h"

// --- what a condition means ---------------------------------------------------------------------

static unsigned count(const Wf__ProbeCondition *c, Wf__Vote vote)
{
    unsigned n = 0;

    for (size_t i = 0; i < c->n_votes; i++)
        n += c->votes[i]->vote == vote;
    return n;
}

// "fra (refused), syd (timeout)"
static const char *voters(struct wf_arena *a, const Wf__ProbeCondition *c, Wf__Vote vote, bool why)
{
    const char *text = "";

    for (size_t i = 0; i < c->n_votes; i++) {
        const Wf__ProbeVote *v = c->votes[i];
        if (v->vote == vote)
            text = wf_arena_printf(a, "%s%s%s%s", text, *text ? ", " : "", v->region,
                                   why && *v->error ? wf_arena_printf(a, " (%s)", v->error) : "");
    }
    return text;
}

static bool lacks_credentials(const Wf__ProbeCondition *c)
{
    for (size_t i = 0; i < c->n_votes; i++)
        if (strcmp(c->votes[i]->error, "no-credentials") == 0)
            return c->verdict == WF__PROBE_VERDICT__UNKNOWN;
    return false;
}

const char *wf_probe_why_not_running(const Wf__ProbeCondition *c)
{
    if (c->verdict != WF__PROBE_VERDICT__UNKNOWN || count(c, WF__VOTE__SILENT) < c->n_votes)
        return NULL;
    if (lacks_credentials(c))
        return "its credentials are missing, or cannot be decrypted";
    for (size_t i = 0; i < c->n_votes; i++)
        if (strcmp(c->votes[i]->error, "invalid") == 0)
            return "its URL or options are invalid";
    return "no server can start its checks";
}

static const char *summary_of(struct wf_arena *a, const Wf__ProbeCondition *c)
{
    unsigned failing = count(c, WF__VOTE__FAILS), expiring = count(c, WF__VOTE__EXPIRING);
    unsigned eligible = failing + expiring + count(c, WF__VOTE__PASSES);
    const char *fails = voters(a, c, WF__VOTE__FAILS, true);

    switch (c->verdict) {
    case WF__PROBE_VERDICT__UP:
        return expiring ? wf_arena_printf(a, "up, and its certificate ends soon: %s",
                                          voters(a, c, WF__VOTE__EXPIRING, true))
                        : "up";
    case WF__PROBE_VERDICT__FLAPPING:
        return c->crashing ? "flapping: it keeps going down" : "flapping: it fails again and again";
    case WF__PROBE_VERDICT__UNKNOWN:
        if (eligible == 0 && lacks_credentials(c))
            return "not checked: its credentials are missing";
        return wf_arena_printf(a, "%s: only %u of %zu regions can tell%s%s",
                               c->feared_down ? "feared down" : "unknown", eligible, c->n_votes,
                               failing ? ", and it fails from " : "", fails);
    default:
        return wf_arena_printf(a, "%s from %u of %u regions: %s",
                               c->verdict == WF__PROBE_VERDICT__DOWN ? "down" : "partial: fails",
                               failing, (unsigned)c->n_votes, fails);
    }
}

static Wf__ProbeAction or_ticket(Wf__ProbeAction given)
{
    return given ? given : WF__PROBE_ACTION__TICKET;
}

Wf__ProbeAction wf_probe_action(const Wf__Probe *p, const Wf__ProbeCondition *c)
{
    Wf__ProbeAction down = p->on_down ? p->on_down : WF__PROBE_ACTION__PAGE;
    // Nodes report crashing since schema 9.
    bool pages_for_crashes = c->crashing && !p->on_flapping && down == WF__PROBE_ACTION__PAGE;
    Wf__ProbeAction flapping = pages_for_crashes ? down : or_ticket(p->on_flapping);
    Wf__ProbeAction action = c->verdict == WF__PROBE_VERDICT__DOWN       ? down
                             : c->verdict == WF__PROBE_VERDICT__PARTIAL  ? or_ticket(p->on_partial)
                             : c->verdict == WF__PROBE_VERDICT__UNKNOWN  ? or_ticket(p->on_unknown)
                             : c->verdict == WF__PROBE_VERDICT__FLAPPING ? flapping
                                                                         : WF__PROBE_ACTION__NOTE;

    if (p->service[0] == '\0')
        return WF__PROBE_ACTION__NOTE;
    if (c->feared_down && down > action)
        return down;
    bool needs_repair = count(c, WF__VOTE__EXPIRING) || (p->authenticated && lacks_credentials(c));
    return action == WF__PROBE_ACTION__NOTE && needs_repair ? WF__PROBE_ACTION__TICKET : action;
}

bool wf_probe_is_sure(Wf__ProbeVerdict v)
{
    return v == WF__PROBE_VERDICT__UP || v == WF__PROBE_VERDICT__PARTIAL ||
           v == WF__PROBE_VERDICT__DOWN;
}

static const char *key_of(struct wf_arena *a, const Wf__Probe *p)
{
    return wf_arena_printf(a, "probe/%s", p->name);
}

Wf__Signal *wf_probe_signal(struct wf_arena *a, const Wf__Probe *p, const Wf__ProbeCondition *c)
{
    Wf__Signal s = WF__SIGNAL__INIT;

    s.key = key_of(a, p);
    s.summary = wf_arena_printf(a, "%s is %s", *p->display_name ? p->display_name : p->name,
                                summary_of(a, c));
    s.ticket = wf_probe_action(p, c) != WF__PROBE_ACTION__PAGE;
    s.severity = s.ticket ? WF__ALERT_SEVERITY__WARNING : WF__ALERT_SEVERITY__CRITICAL;
    s.source = wf_probe_url(a, p->url).host;
    s.details = wf_arena_printf(a, "The votes now: watchfire probe show %s", p->name);
    s.url = p->url;
    wf_monitor_labels_set(a, &s, "probe", p->name, p->labels, p->n_labels);
    return wf_signal_fit_v2(a, &s);
}

// --- changes ------------------------------------------------------------------------------------

Wf__ProbeCondition *wf_probe_condition(struct wf_db *db, struct wf_arena *a, const char *name)
{
    return wf_rows_doc(db, a, &wf__probe_condition__descriptor,
                       wf_db_query(db, "SELECT doc FROM probes WHERE name = ?", "s", name));
}

static void store(struct wf_op *op, const Wf__Probe *p, const Wf__ProbeCondition *c)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &c->base);

    wf_db_run(&op->s->db,
              "INSERT INTO probes VALUES(?, ?, ?) ON CONFLICT DO UPDATE SET doc = excluded.doc",
              "sib", p->name, (int64_t)p->revision, doc.data, doc.len);
}

static int64_t alert_of(struct wf_db *db, struct wf_arena *a, const Wf__Probe *p)
{
    return wf_route_open(db, p->service, key_of(a, p));
}

void wf_probe_changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Probe *old = before, *p = after;
    Wf__ProbeCondition c = WF__PROBE_CONDITION__INIT;
    bool ends = old && (!p || p->paused || strcmp(old->service, p->service) != 0);

    wf_grant_source(op, WF_GRANT_PROBE, (p ? p : old)->name, p ? p->service : NULL);
    wf_probe_credentials_changed(op, old, p);
    wf_probe_headers_changed(op, old, p);
    if (ends)
        wf_monitor_alert_end(
            op, old->service, key_of(op->arena, old),
            wf_arena_printf(op->arena, "%s has paused, moved or deleted its probe", op->display));
    else if (old)
        wf_decoy_source_changed(op, alert_of(&op->s->db, op->arena, old));
    if (old && !ends)
        wf_monitor_relabel(op, alert_of(&op->s->db, op->arena, p), "probe", p->name, p->labels,
                           p->n_labels);
    if (!p) {
        wf_db_run(&op->s->db, "DELETE FROM probes WHERE name = ?", "s", old->name);
    } else if (!old || ends || old->paused || strcmp(old->url, p->url) != 0) {
        c.verdict = p->paused ? WF__PROBE_VERDICT__PAUSED : WF__PROBE_VERDICT__WAITING;
        c.summary = p->paused ? "paused" : "waiting for its first verdict";
        c.since = wf_arena_time(op->arena, op->time);
        store(op, p, &c);
    }
}

static void announce(struct wf_op *op, Wf__ProbeChanged *changed, const char *sentence)
{
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_PROBE, "%s", sentence);

    e->probe = changed;
    wf_event_append(op, 0, e);
}

static void judge_region(struct wf_op *op, const char *region, bool impaired)
{
    Wf__ProbeChanged *changed = WF_NEW(op->arena, Wf__ProbeChanged, wf__probe_changed__init);

    if (!wf_need_line(op, "region", region, 1, WF_NODE_NAME_MAX) ||
        wf_mark(&op->s->db, WF_MARK_IMPAIRED, region, "") == impaired)
        return;
    const char *key = wf_arena_printf(op->arena, "vantage/%s", region);
    const char *sentence = wf_arena_printf(
        op->arena, "Region %s is %s", region,
        impaired ? "vantage-impaired: it fails its canaries or most targets, and abstains"
                 : "vantage-impaired no longer");
    changed->region = region;
    changed->vantage_impaired = impaired;
    wf_mark_set(&op->s->db, WF_MARK_IMPAIRED, region, "", impaired);
    announce(op, changed, sentence);
    if (impaired)
        wf_owners_alert(op, key, false, sentence);
    else
        wf_owners_resolve(op, key, sentence);
}

static bool fits(struct wf_op *op, const Wf__ProbeCondition *c)
{
    wf_need_range(op, "verdict", (uint64_t)c->verdict, WF__PROBE_VERDICT__UP,
                  WF__PROBE_VERDICT__FLAPPING);
    wf_need_range(op, "votes", c->n_votes, 0, WF_MEMBERS_MAX);
    for (size_t i = 0; i < c->n_votes && wf_fits(op); i++) {
        wf_need_line(op, "region", c->votes[i]->region, 0, WF_NODE_NAME_MAX);
        wf_need_line(op, "node", c->votes[i]->node, 0, WF_NODE_NAME_MAX);
        wf_need_line(op, "error", c->votes[i]->error, 0, WF_NODE_NAME_MAX);
    }
    return wf_fits(op);
}

static bool is_news(struct wf_arena *a, const Wf__ProbeCondition *old, const Wf__ProbeCondition *c)
{
    return old->verdict != c->verdict || old->feared_down != c->feared_down ||
           (c->crashing && !old->crashing) ||
           !count(old, WF__VOTE__EXPIRING) != !count(c, WF__VOTE__EXPIRING) ||
           (c->verdict == WF__PROBE_VERDICT__PARTIAL &&
            strcmp(voters(a, old, WF__VOTE__FAILS, false), voters(a, c, WF__VOTE__FAILS, false)) !=
                0);
}

void wf_probe_verdict(struct wf_op *op, const Wf__ProbeVerdictCommand *command)
{
    const Wf__ProbeChanged *given = command->changed;

    if (!wf_need_message(op, "changed", given))
        return;
    if (!given->condition) {
        judge_region(op, given->region, given->vantage_impaired);
        return;
    }
    const Wf__Probe *p = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_probe, given->probe);
    const Wf__ProbeCondition *old = wf_probe_condition(&op->s->db, op->arena, given->probe);
    if (!fits(op, given->condition) || !p || !old || p->paused || p->revision != command->revision)
        return;
    Wf__ProbeChanged *changed = WF_NEW(op->arena, Wf__ProbeChanged, wf__probe_changed__init);
    Wf__ProbeCondition *c = changed->condition = wf_arena_clone(op->arena, &given->condition->base);
    changed->probe = p->name;
    c->summary = summary_of(op->arena, c);
    c->since = c->verdict == old->verdict ? old->since : wf_arena_time(op->arena, op->time);
    c->alert_id = "";
    store(op, p, c);
    if (is_news(op->arena, old, c))
        announce(op, changed, wf_arena_printf(op->arena, "Probe %s is %s", p->name, c->summary));
    Wf__Signal *signal = wf_probe_signal(op->arena, p, c);
    struct wf_monitor_finding finding = {
        .service = p->service,
        .signal = signal,
        .wanted = wf_probe_action(p, c),
        .may_lower = wf_probe_is_sure(c->verdict),
        .late = given->condition->since != NULL, // the leader sets it after a lost quorum
    };
    const char *why = wf_has_schema(op, WF_SCHEMA_5) && !lacks_credentials(c)
                          ? wf_probe_why_not_running(c)
                          : NULL;
    if (why)
        signal->summary = wf_arena_printf(op->arena, "%s, because %s", signal->summary, why);
    wf_monitor_alert_follow(op, &finding);
}

// --- reading ------------------------------------------------------------------------------------

static bool parked;

void wf_probes_note_parked(void)
{
    parked = true;
}

// Returns why no new verdict can replace the stored verdict, or NULL.
static const char *why_frozen(struct wf_db *db, const Wf__Probe *p)
{
    int64_t off = wf_db_int(db, 0, "SELECT count(*) FROM marks WHERE kind = ? AND part = ?", "is",
                            (int64_t)WF_MARK_ASIDE, "job/" WF_PROBE_SCHEDULER);

    if (off > 0 && 2 * off >= wf_db_int(db, 0, "SELECT count(*) FROM members", ""))
        return "unknown: probes are set aside after crashes";
    if (wf_skips_has_verdicts(db, p->name))
        return "unknown: its verdicts are skipped after crashes";
    return parked ? "unknown: this server is parked, and runs no probes" : NULL;
}

void wf_probe_complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__Probe *p = (Wf__Probe *)thing;
    int64_t alert = alert_of(r->db, &r->arena, p);

    p->condition = wf_probe_condition(r->db, &r->arena, p->name);
    bool up = p->condition && p->condition->verdict == WF__PROBE_VERDICT__UP;
    const char *frozen = up ? why_frozen(r->db, p) : NULL;
    if (frozen) {
        p->condition->verdict = WF__PROBE_VERDICT__UNKNOWN;
        p->condition->summary = frozen;
    }
    if (p->condition && alert != 0)
        p->condition->alert_id = wf_alert_id(&r->arena, alert);
    const Wf__SetProbeCredentialsCommand *credentials = wf_probe_credentials(r->db, &r->arena, p);
    if (p->condition && credentials)
        p->condition->credentials = credentials->description;
}

static const char **impaired_regions(struct wf_state_reader *r, size_t *n)
{
    const char **regions = wf_reader_rows(r, WF_MEMBERS_MAX);
    sqlite3_stmt *q =
        wf_db_query(r->db, "SELECT name FROM marks WHERE kind = ? ORDER BY name LIMIT ?", "ii",
                    (int64_t)WF_MARK_IMPAIRED, (int64_t)WF_MEMBERS_MAX);

    for (*n = 0; wf_db_next(r->db, q);)
        regions[(*n)++] = wf_arena_text(&r->arena, wf_db_text(q, 0));
    return regions;
}

int wf_query_probe(struct wf_state_reader *r, const Wf__GetProbeRequest *q, ProtobufCMessage **out,
                   struct wf_err *err)
{
    ProtobufCMessage *heartbeat;
    struct wf_err none;
    int rc = wf_things_query(r, &q->base, out, err);

    if (rc != WF_NOT_FOUND ||
        wf_thing_get(r, &wf_kind_heartbeat, q->name, &heartbeat, &none) != WF_OK)
        return rc;
    ((Wf__GetProbeResponse *)*out)->heartbeat = (Wf__Heartbeat *)heartbeat;
    return WF_OK;
}

int wf_query_probes(struct wf_state_reader *r, const Wf__ListProbesRequest *q,
                    ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListHeartbeatsRequest all = WF__LIST_HEARTBEATS_REQUEST__INIT;
    ProtobufCMessage *found = NULL;

    all.page_size = WF_PAGE_SIZE_MAX;
    all.page_token = q->page_token;
    all.search = q->search;
    all.teams = q->teams;
    all.n_teams = q->n_teams;
    int rc = wf_things_query(r, &all.base, &found, err);
    if (rc != WF_OK || (rc = wf_things_query(r, &q->base, out, err)) != WF_OK)
        return rc;
    const Wf__ListHeartbeatsResponse *beats = (void *)found;
    Wf__ListProbesResponse *answer = (void *)*out;
    const char *end = beats->next_page_token;
    if (*end && (!*answer->next_page_token || strcmp(end, answer->next_page_token) < 0)) {
        answer->next_page_token = end; // the heartbeats fill the page first
        while (answer->n_probes > 0 && strcmp(answer->probes[answer->n_probes - 1]->name, end) > 0)
            answer->n_probes--;
    }
    answer->heartbeats = beats->heartbeats;
    for (size_t i = 0; i < beats->n_heartbeats; i++)
        answer->n_heartbeats += !*answer->next_page_token ||
                                strcmp(beats->heartbeats[i]->name, answer->next_page_token) <= 0;
    answer->impaired_regions = impaired_regions(r, &answer->n_impaired_regions);
    return WF_OK;
}

static int by_revision(const void *a, const void *b)
{
    const struct wf_probe_name *x = a, *y = b;

    return (x->revision > y->revision) - (x->revision < y->revision);
}

// Lists the newest: the older ones were seen before.
static void revoked_nodes(struct wf_state_reader *r, struct wf_probe_overview *out)
{
    sqlite3_stmt *q = wf_db_query(
        r->db, "SELECT name, max(at) FROM revoked WHERE kind = ? GROUP BY name ORDER BY 2 DESC",
        "i", (int64_t)WF__ACTOR_KIND__NODE);

    out->revoked = wf_arena_alloc(&r->arena, WF_MEMBERS_MAX * sizeof *out->revoked);
    while (out->n_revoked < WF_MEMBERS_MAX && wf_db_next(r->db, q))
        out->revoked[out->n_revoked++] = (struct wf_revoked_node){
            wf_arena_text(&r->arena, wf_db_text(q, 0)), sqlite3_column_int64(q, 1)};
    wf_db_done(q);
}

int wf_state_probe_overview(struct wf_state_reader *r, struct wf_probe_overview *out,
                            struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    sqlite3_stmt *q =
        wf_db_query(r->db, "SELECT count(*), max(revision) FROM things WHERE kind = ?", "i",
                    (int64_t)WF__CONFIG_CHANGED__THING_PROBE);

    *out = (struct wf_probe_overview){0};
    while (wf_db_next(r->db, q)) {
        out->count = (uint64_t)sqlite3_column_int64(q, 0);
        out->newest = (uint64_t)sqlite3_column_int64(q, 1);
    }
    out->impaired = impaired_regions(r, &out->n_impaired);
    if (out->count > 0)
        revoked_nodes(r, out);
    return wf_reader_end(r, begun, WF_OK, err);
}

int wf_state_probe_names(struct wf_state_reader *r, struct wf_arena *a, struct wf_probe_name **out,
                         size_t *n, struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    int64_t kind = WF__CONFIG_CHANGED__THING_PROBE;
    int64_t count = wf_db_int(r->db, 0, "SELECT count(*) FROM things WHERE kind = ?", "i", kind);
    sqlite3_stmt *q = wf_db_query(r->db, "SELECT name, revision FROM things WHERE kind = ? LIMIT ?",
                                  "ii", kind, count);

    *out = wf_arena_calloc(a, (size_t)count + 1, sizeof **out);
    for (*n = 0; wf_db_next(r->db, q); ++*n)
        (*out)[*n] = (struct wf_probe_name){wf_arena_text(a, wf_db_text(q, 0)),
                                            (uint64_t)sqlite3_column_int64(q, 1)};
    qsort(*out, *n, sizeof **out, by_revision);
    return wf_reader_end(r, begun, WF_OK, err);
}

int wf_state_probe(struct wf_state_reader *r, const char *name, struct wf_probe_record *out,
                   struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    Wf__Probe *p = (void *)wf_thing_find(r->db, &r->arena, &wf_kind_probe, name);
    if (p)
        wf_probe_headers_load(r->db, &r->arena, p);
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT p.doc, made, made_by FROM probes p CROSS JOIN things t"
                                  " ON kind = ? AND t.name = p.name WHERE p.name = ?",
                                  "is", (int64_t)WF__CONFIG_CHANGED__THING_PROBE, name);

    *out = (struct wf_probe_record){0};
    while (wf_db_next(r->db, q)) {
        const Wf__ProbeCondition *c =
            wf_row_doc(r->db, &r->arena, &wf__probe_condition__descriptor, q);
        if (c && p && !p->paused)
            *out = (struct wf_probe_record){
                p,
                c,
                (uint64_t)sqlite3_column_int64(q, 1),
                wf_monitor_alert_action(r->db, &r->arena, p->service, key_of(&r->arena, p)),
                wf_arena_text(&r->arena, wf_db_text(q, 2)),
                wf_probe_credentials(r->db, &r->arena, p)};
    }
    return wf_reader_end(r, begun, WF_OK, err);
}

int wf_state_probe_made(struct wf_state_reader *r, const char *name, uint64_t *made,
                        struct wf_err *err)
{
    *made = (uint64_t)wf_db_int(r->db, 0, "SELECT made FROM probes WHERE name = ?", "s", name);
    return wf_reader_finish(r, WF_OK, err);
}
