// SPDX-License-Identifier: Apache-2.0
#include "api/doctor/path_watch.h"

#include <string.h>

#include "api/doctor/diagnosis.h"
#include "api/doctor/path_results.h"
#include "domain/pager/match/signal.h"
#include "proto/arena.h"
#include "state/members/paths.h"

enum { FAILURES_NEEDED = 3, SUMMARY_MAX = 900 };

enum sight { UNTESTED, UNCLEAR, WORKS, FAILS };

// How long a path has differed from the record in the same way.
struct streak {
    enum sight sight;
    unsigned rounds;
    uint64_t since_ms;
    wf_unix_ms since;
};

struct look {
    struct wf_path_watch *watch;
    struct wf_api *api;
    struct wf_arena *arena;
    const struct wf_node_ask *node;
    Wf__MemberReport *own;
    uint64_t now_ms;
    GHashTable *streaks; // those that continue
    Wf__PathsCommand command;
    bool hurry;
};

// A member's path stays the same when the member moves.
static uint32_t target_of(const Wf__PathTest *t)
{
    uint8_t h[WF_HASH_SIZE];
    const char *url = t->kind == WF__PATH_KIND__ADDRESS ? "" : t->url;
    wf_hash_pair(url, strlen(url), "", 0, h);
    return (uint32_t)h[0] << 24 | (uint32_t)h[1] << 16 | (uint32_t)h[2] << 8 | h[3] | 1;
}

static Wf__PathChange *add_change(struct look *l, const char *path, uint32_t target)
{
    Wf__PathChange *c = wf_arena_message(l->arena, &wf__path_change__descriptor);
    c->path = path;
    c->target = target;
    l->command.changes = wf_arena_grow(l->arena, l->command.changes, l->command.n_changes++, c);
    return c;
}

static void explain(struct look *l, Wf__PathChange *c, const Wf__PathTest *t, wf_unix_ms since)
{
    const struct wf_node_status *s = &l->node->status;
    Wf__MemberReport *reports[WF_MEMBERS_MAX];
    for (unsigned i = 0; i < s->n; i++)
        reports[i] =
            s->members[i].member.id == s->self.id
                ? l->own
                : wf_peer_reports_get(l->api->o.reports, l->arena, s->members[i].member.name, true);
    struct wf_path_cause cause =
        wf_path_cause(l->arena, &(struct wf_path_evidence){l->node, reports, since}, t);
    const char *text = wf_path_problem(l->arena, t, t->from);
    if (cause.explanation)
        text = wf_arena_printf(l->arena, "%s. %s", cause.explanation, text);
    c->cause = cause.key;
    c->summary = wf_signal_line(
        l->arena, wf_arena_printf(l->arena, "Alerts may not reach Watchfire: %s", text),
        SUMMARY_MAX);
}

static const struct streak *extend(struct look *l, const char *path, enum sight sight)
{
    const struct streak *old = g_hash_table_lookup(l->watch->streaks, path);
    struct streak *s = g_new(struct streak, 1);
    *s =
        old && old->sight == sight ? *old : (struct streak){sight, 0, l->now_ms, l->own->tested_ms};
    s->rounds++;
    g_hash_table_replace(l->streaks, g_strdup(path), s);
    return s;
}

// t is the test that decides; NULL for UNTESTED. Returns true if the path has worked before.
static bool judge(struct look *l, const char *path, enum sight sight, const Wf__PathTest *t)
{
    struct wf_path_record record;
    struct wf_err err;
    if (wf_state_path(l->api->reader, l->api->o.node, path, &record, &err) != WF_OK)
        return false;
    uint32_t target = sight == UNTESTED ? 0 : *t->url ? target_of(t) : record.target;
    if (record.target != 0 && record.target != target) {
        add_change(l, path, 0);
        return false;
    }
    bool known = record.target != 0, works = known && !record.stopped;
    l->hurry |= record.stopped || (known && sight == FAILS);
    if (sight != (works ? FAILS : WORKS))
        return known;
    const struct streak *s = extend(l, path, sight);
    if (l->now_ms - s->since_ms < wf_peer_reports_options(l->api->o.reports)->interval_ms)
        return known;
    if (sight == WORKS)
        add_change(l, path, target);
    else if (s->rounds >= FAILURES_NEEDED)
        explain(l, add_change(l, path, target), t, s->since);
    return known;
}

static bool is_any_down(const struct look *l)
{
    for (unsigned i = 0; i < l->node->status.n; i++)
        if (wf_member_is_down(l->node, l->node->status.members[i].member.name))
            return true;
    return false;
}

static enum sight sight_of(const struct look *l, const Wf__PathTest *t)
{
    if (!t || t->outcome == WF__PATH_OUTCOME__DISABLED)
        return UNTESTED;
    if (t->outcome == WF__PATH_OUTCOME__OK)
        return WORKS;
    return wf_path_failed(t) && !wf_member_is_down(l->node, t->server) ? FAILS : UNCLEAR;
}

static void judge_member(struct look *l, const char *name, Wf__PathKind kind, const char *prefix)
{
    Wf__PathTest *t = NULL;
    for (size_t i = 0; i < l->own->n_tests; i++)
        if (l->own->tests[i]->kind == kind && strcmp(l->own->tests[i]->server, name) == 0)
            t = l->own->tests[i];
    bool known = judge(l, wf_arena_printf(l->arena, "%s/%s", prefix, name), sight_of(l, t), t);
    if (t)
        t->worked_before = known;
}

// True if every address of the URL fails because its member was shut down.
static bool is_url_shut_down(const struct look *l)
{
    for (size_t i = 0; i < l->own->n_tests; i++) {
        const Wf__PathTest *t = l->own->tests[i];
        if (t->kind == WF__PATH_KIND__URL && t->outcome != WF__PATH_OUTCOME__DISABLED &&
            !(wf_path_failed(t) && (wf_member_conditions(l->node, t->server) & WF_NODE_SHUT_DOWN)))
            return false;
    }
    return true;
}

static void judge_url(struct look *l)
{
    const Wf__PathTest *first[FAILS + 1] = {0};
    for (size_t i = l->own->n_tests; i-- > 0;)
        if (l->own->tests[i]->kind == WF__PATH_KIND__URL)
            first[sight_of(l, l->own->tests[i])] = l->own->tests[i];
    enum sight rest = first[UNCLEAR] ? UNCLEAR : first[WORKS] ? WORKS : UNTESTED;
    enum sight all = first[FAILS] ? FAILS : rest;
    enum sight any = first[WORKS] ? WORKS : all;
    // A member that was shut down has no alert yet, but senders that have no other address cannot wait.
    bool cut_off = any == UNCLEAR && is_url_shut_down(l);
    bool any_known = judge(l, "url", cut_off ? FAILS : any, first[any]);
    // While other addresses work, one whose member is not known may be that of a member that is down.
    bool excused = all == FAILS && any == WORKS && !*first[FAILS]->server && is_any_down(l);
    bool all_known = judge(l, "addresses", excused ? UNCLEAR : all, first[all]);
    for (size_t i = 0; i < l->own->n_tests; i++)
        if (l->own->tests[i]->kind == WF__PATH_KIND__URL)
            l->own->tests[i]->worked_before = all_known || (any_known && any != WORKS);
}

static GHashTable *new_streaks(void)
{
    return g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
}

static void propose(struct look *l)
{
    struct wf_view view;
    wf_board_view(l->api->o.port->board, &view);
    if (l->command.n_changes == 0 || !view.ready)
        return;
    l->command.node = l->api->o.node;
    wf_doctor_propose(l->api, WF__COMMAND__REQUEST_PATHS, &l->command);
}

bool wf_path_watch_look(struct wf_path_watch *w, struct wf_api *api, struct wf_arena *a,
                        const struct wf_node_ask *node, Wf__MemberReport *own, uint64_t now_ms)
{
    const struct wf_node_status *status = &node->status;
    struct look l = {w, api, a, node, own, now_ms, new_streaks(), WF__PATHS_COMMAND__INIT, false};
    if (!w->streaks)
        w->streaks = new_streaks();
    for (unsigned i = 0; i < status->n; i++) {
        judge_member(&l, status->members[i].member.name, WF__PATH_KIND__ADDRESS, "address");
        judge_member(&l, status->members[i].member.name, WF__PATH_KIND__PUBLIC, "public");
    }
    judge_url(&l);
    g_hash_table_unref(w->streaks);
    w->streaks = l.streaks;
    propose(&l);
    return l.hurry;
}

void wf_path_watch_free(struct wf_path_watch *w)
{
    g_clear_pointer(&w->streaks, g_hash_table_unref);
}
