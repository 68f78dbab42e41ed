// SPDX-License-Identifier: Apache-2.0
// Opens, changes and polls the tickets of action items (state/trackers/tickets.h). Only the leader does, with one request at
// a time for each tracker. The sender is not involved, so no tracker can delay a page.
//
// A poll only finds the tickets that may have changed, because lists and searches can be out of date. Each of those is then
// read by itself. A round without changes writes nothing to the log.
#include <glib.h>
#include <openssl/crypto.h>
#include <string.h>

#include "api/core/fetches.h"
#include "api/jobs/jobs.h"
#include "base/limits/trackers.h"
#include "cluster/port/settings.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/trackers/exchange.h"
#include "domain/pager/tracker.h"
#include "proto/time.h"
#include "state/core/db/schema.h"
#include "state/trackers/tracker.h"

enum {
    PAUSE_MAX_MS = 300000,
    REPEAT_FAILURE_MS = 60000, // between reports of a failure that lasts
    CHECKPOINT_MS = 3600000,
    GITHUB_OPEN_READS = 2, // tickets that a round reads although the list does not show them
    GITHUB_OTHER_READS = 1,
};

enum phase { RESTING, OPEN_TICKETS, OTHER_TICKETS, ENDING };

// An exchange with everything that it points to.
struct session {
    struct wf_arena arena;
    char token[WF_SECRET_MAX + 1];
    struct wf_tracker_view view;
    struct wf_ticket_job job;
    struct wf_tracker_exchange x;
    struct wf_known_ticket polled[WF_JIRA_BATCH];
    size_t n_polled;
    wf_unix_ms began_at;
    uint64_t announced; // the loop's time, when the creation was proposed
};

// The work on one tracker. Times without a type are the loop's.
struct lane {
    struct wf_api *api;
    char name[WF_USER_NAME_MAX + 1]; // "": unused
    bool listed;                     // in this tick
    uint8_t settings[WF_HASH_SIZE];
    struct session *session; // NULL: nothing is under way
    uint64_t paused_until, next_round, next_failure_report;
    unsigned failures; // of the whole tracker, in a row

    enum phase phase;
    int64_t open_after, other_after; // where the next batch of action items begins
    GArray *suspects;                // action items whose tickets are to be read
    wf_unix_ms round_at, polled_at;  // the beginnings of this round and of the last complete one
};

struct job {
    struct lane lanes[WF_TRACKERS_MAX];
    size_t n_lanes;
};

static void advance(struct lane *l);
static void proceed(struct lane *l);

static uint64_t loop_time(const struct lane *l)
{
    return uv_now(l->api->o.loop);
}

static bool may_work(const struct wf_api *api)
{
    struct wf_view view;

    if (!api->o.polls || api->draining || api->o.port->board->schema < WF_SCHEMA_9)
        return false;
    wf_board_view(api->o.port->board, &view);
    return view.ready && view.leading;
}

static void end_session(struct lane *l)
{
    if (!l->session)
        return;
    wf_arena_free(&l->session->arena);
    OPENSSL_cleanse(l->session->token, sizeof l->session->token);
    g_free(l->session);
    l->session = NULL;
}

static void abandon_round(struct lane *l)
{
    g_array_set_size(l->suspects, 0);
    l->phase = RESTING;
    l->next_round = 0;
}

// --- reports -------------------------------------------------------------------------------------

static bool is_accepted(struct session *s, const struct wf_ask *ask)
{
    const Wf__Result *result = ask->err ? NULL
                                        : wf_arena_unpack(&s->arena, &wf__result__descriptor,
                                                          ask->result.len, ask->result.data);

    return result && result->code == WF_OK;
}

// The lane continues with the next tick, which also leaves the second between writes that GitHub asks for.
static void on_reported(struct wf_ask *ask)
{
    struct lane *l = ask->user;
    struct session *s = l->session;
    bool create = s && s->x.report.outcome == WF__TRACKER_OUTCOME__CREATING && is_accepted(s, ask);

    l->api->jobs--;
    wf_ask_free(ask);
    if (!create) {
        end_session(l);
        return;
    }
    s->job.row.version++; // by the announcement
    wf_tracker_begin_creation(&s->x);
    uv_update_time(l->api->o.loop);
    if (loop_time(l) > s->announced + WF_TICKET_CLAIM_MS) {
        wf_tracker_give_up(&s->x, false, "the cluster was too slow to record the request");
        s->x.report.not_created = true;
    }
    proceed(l);
}

static void report(struct lane *l, bool about_ticket)
{
    struct session *s = l->session;
    Wf__TrackerReportCommand *r = &s->x.report;
    struct wf_command c;

    r->tracker = l->name;
    r->revision = s->view.tracker->revision;
    r->action = about_ticket ? s->job.row.action : 0;
    r->version = about_ticket ? s->job.row.version : 0;
    wf_command_by_node(&c, l->api->o.node, "", WF__COMMAND__REQUEST_TRACKER_REPORT, r);
    if (wf_port_ask(l->api->o.port, wf_ask_command(&c, on_reported, l)) == WF_OK)
        l->api->jobs++;
    else
        end_session(l);
}

static void go_on_without_report(struct lane *l)
{
    end_session(l);
    if (may_work(l->api))
        advance(l);
}

// --- results -------------------------------------------------------------------------------------

static void take_failure(struct lane *l)
{
    enum { DOUBLINGS_MAX = 10 };
    const struct wf_tracker_exchange *x = &l->session->x;
    bool had_work = x->job && x->job->row.next_at != 0;

    if (x->tracker_fails) {
        uint64_t pause = (uint64_t)WF_TRACKER_PAUSE_MS << MIN(l->failures, DOUBLINGS_MAX);
        l->failures++;
        l->paused_until = MAX(l->paused_until, loop_time(l) + MIN(pause, PAUSE_MAX_MS));
        abandon_round(l);
    }
    const Wf__OutboundResult *known = l->session->view.status->failure;
    if (!had_work && known && strcmp(known->detail, x->report.detail) == 0 &&
        loop_time(l) < l->next_failure_report) {
        end_session(l);
        return;
    }
    l->next_failure_report = loop_time(l) + REPEAT_FAILURE_MS;
    report(l, had_work);
}

static bool may_create(const struct session *s)
{
    const struct wf_ticket_row *row = &s->job.row;

    return row->stage == WF_TICKET_TO_CREATE && s->job.action->state == WF__ACTION_STATE__OPEN &&
           (row->attempted_at == 0 || s->began_at >= row->attempted_at + WF_TICKET_SETTLE_MS);
}

static void take_ticket(struct lane *l)
{
    struct session *s = l->session;
    Wf__TrackerReportCommand *r = &s->x.report;
    bool found = r->outcome == WF__TRACKER_OUTCOME__TICKET;
    const char *snapshot = found ? wf_ticket_snapshot(&s->arena, r->state, r->key, r->status) : "";

    if (!found && may_create(s)) {
        r->outcome = WF__TRACKER_OUTCOME__CREATING;
        s->announced = loop_time(l);
    }
    if (s->job.row.next_at == 0 && strcmp(snapshot, s->job.row.snapshot) == 0)
        go_on_without_report(l);
    else
        report(l, true);
}

static bool is_unchanged(const struct session *s, const struct wf_known_ticket *known)
{
    for (size_t i = 0; i < s->x.n_seen; i++)
        if (strcmp(s->x.seen[i]->remote, known->remote) == 0)
            return strcmp(s->x.seen[i]->snapshot, known->snapshot) == 0;
    return false;
}

// A ticket that is known to be missing has no snapshot, and needs no request of its own while it stays away.
static void take_poll(struct lane *l)
{
    struct session *s = l->session;

    for (size_t i = 0; i < s->n_polled; i++)
        if (*s->polled[i].snapshot && !is_unchanged(s, &s->polled[i]))
            g_array_append_val(l->suspects, s->polled[i].action);
    for (size_t i = 0; i < s->x.n_seen; i++) {
        const struct wf_seen_ticket *seen = s->x.seen[i];
        for (int64_t action = 0;
             (action = wf_state_changed_ticket(l->api->reader, l->name, seen->remote,
                                               seen->snapshot, action));)
            g_array_append_val(l->suspects, action);
    }
    if (l->api->o.port->board->schema >= WF_SCHEMA_10 &&
        strcmp(s->x.report.renamed_to, s->view.status->renamed_to) != 0) {
        s->x.report.polled_at_ms = s->x.since; // the round is not over yet
        report(l, false);
    } else {
        go_on_without_report(l);
    }
}

static void take_test(struct lane *l)
{
    struct session *s = l->session;
    Wf__TrackerReportCommand *r = &s->x.report;

    if (!r->refused && s->view.tracker->disabled)
        r->detail = wf_arena_printf(&s->arena, "once the tracker is enabled, %s", r->detail);
    report(l, false);
}

static void take_result(struct lane *l)
{
    const struct wf_tracker_exchange *x = &l->session->x;

    if (x->retry_after_seconds > 0)
        l->paused_until = loop_time(l) + x->retry_after_seconds * UINT64_C(1000);
    else if (x->testing && !x->report.refused)
        l->paused_until = 0;
    if (x->report.outcome == WF__TRACKER_OUTCOME__FAILED) {
        take_failure(l);
    } else if (x->testing) {
        take_test(l);
    } else if (x->job) {
        l->failures = 0;
        take_ticket(l);
    } else {
        take_poll(l);
    }
}

// --- requests ------------------------------------------------------------------------------------

static void on_answer(void *ctx, const struct wf_dispatch_end *end)
{
    struct lane *l = ctx;

    if (!l->session) // the worker is stopping
        return;
    wf_tracker_take_answer(&l->session->x, end);
    proceed(l);
}

// NOLINTNEXTLINE(misc-no-recursion): only a failure returns at once, and that pauses the lane
static void proceed(struct lane *l)
{
    struct wf_tracker_exchange *x = &l->session->x;
    struct wf_dispatch request;

    if (wf_tracker_next_request(x, &request)) {
        struct wf_courier *courier = wf_api_courier(l->api);
        if (courier && wf_courier_send(courier, &request, WF_TRACKER_REQUEST_MS, on_answer, l))
            return;
        wf_tracker_give_up(x, false, "the server is out of memory");
    }
    take_result(l);
}

// Starts the exchange that has been prepared, unless the token cannot be used.
static void start(struct lane *l)
{
    struct session *s = l->session;
    const char *label = wf_arena_printf(&s->arena, WF_TRACKER_SEAL, l->name);
    struct wf_err err;

    if (s->view.sealed.len == 0)
        wf_tracker_give_up(&s->x, true, "the issue tracker has no API token: set one");
    else if (wf_pager_key_unseal(l->api->o.pager_key, label, s->view.sealed, s->token, &err) !=
             WF_OK)
        wf_tracker_give_up(&s->x, true,
                           "the server cannot decrypt the API token: check its encryption key, or "
                           "set the token again");
    proceed(l);
}

// --- choosing the next work ----------------------------------------------------------------------

// Takes the next tickets in turn. Returns how many there are.
static size_t next_batch(struct lane *l, bool open, size_t max)
{
    struct session *s = l->session;
    int64_t *after = open ? &l->open_after : &l->other_after;
    size_t n =
        wf_state_polled_tickets(l->api->reader, &s->arena, l->name, open, *after, s->polled, max);

    if (n == 0 && *after != 0 && (!open || wf_tracker_is_github(s->view.tracker)))
        n = wf_state_polled_tickets(l->api->reader, &s->arena, l->name, open, 0, s->polled, max);
    *after = n < max ? 0 : s->polled[n - 1].action;
    return n;
}

// The list has the repository's changes, but no issue that was deleted or has moved away. So a round also reads a few.
static void prepare_github_round(struct lane *l)
{
    struct session *s = l->session;
    const Google__Protobuf__Timestamp *stored = s->view.status->polled_at;
    wf_unix_ms since =
        MAX(l->polled_at, wf_timestamp_ms(stored ? stored : s->view.tracker->updated_at));

    for (int open = 0; open < 2; open++) {
        size_t n = next_batch(l, open, open ? GITHUB_OPEN_READS : GITHUB_OTHER_READS);
        for (size_t i = 0; i < n; i++)
            g_array_append_val(l->suspects, s->polled[i].action);
    }
    l->phase = ENDING;
    wf_github_begin_poll(&s->x, MIN(since, s->began_at));
}

// A round reads all tickets of open action items, and one batch of the others. False if it has read them.
static bool prepare_jira_batch(struct lane *l)
{
    struct session *s = l->session;

    while (l->phase != ENDING) {
        bool open = l->phase == OPEN_TICKETS;
        s->n_polled = next_batch(l, open, WF_JIRA_BATCH);
        if (!open || l->open_after == 0)
            l->phase = open ? OTHER_TICKETS : ENDING;
        if (s->n_polled > 0) {
            wf_jira_begin_poll(&s->x, s->polled, s->n_polled);
            return true;
        }
    }
    return false;
}

// Reports the round only if the status is out of date.
static void end_round(struct lane *l)
{
    struct session *s = l->session;
    const Wf__OutboundStatus *status = s->view.status;
    const Wf__Tracker *t = s->view.tracker;

    l->phase = RESTING;
    l->failures = 0;
    l->polled_at = l->round_at;
    l->next_round = loop_time(l) + (t->every ? (uint64_t)wf_duration_ms(t->every)
                                             : WF_TRACKER_EVERY_S * UINT64_C(1000));
    if (status->polled_at && wf_timestamp_ms(status->polled_at) > l->round_at - CHECKPOINT_MS &&
        (!status->failure || s->view.tickets_fail)) {
        end_session(l);
        return;
    }
    wf__tracker_report_command__init(&s->x.report);
    s->x.report.outcome = WF__TRACKER_OUTCOME__POLLED;
    s->x.report.polled_at_ms = l->round_at;
    s->x.report.renamed_to = status->renamed_to;
    report(l, false);
}

static bool prepare_ticket(struct lane *l, int64_t action)
{
    struct session *s = l->session;

    if (!wf_state_ticket_job(l->api->reader, &s->arena, action, &s->job) ||
        strcmp(s->job.row.tracker, l->name) != 0)
        return false;
    s->x.job = &s->job;
    wf_tracker_begin_ticket(&s->x);
    return true;
}

static bool prepare_suspect(struct lane *l)
{
    while (l->suspects->len > 0) {
        int64_t action = g_array_index(l->suspects, int64_t, l->suspects->len - 1);
        g_array_set_size(l->suspects, l->suspects->len - 1);
        if (prepare_ticket(l, action))
            return true;
    }
    return false;
}

// False if there is no request to send.
static bool prepare(struct lane *l)
{
    struct session *s = l->session;
    const struct wf_tracker_view *v = &s->view;

    if ((v->due_action != 0 && prepare_ticket(l, v->due_action)) || prepare_suspect(l))
        return true;
    if (l->phase == RESTING && (v->has_tickets || v->status->failure) &&
        loop_time(l) >= l->next_round) {
        l->phase = OPEN_TICKETS;
        l->round_at = s->began_at;
    }
    if (l->phase == RESTING || l->phase == ENDING)
        return false;
    if (!wf_tracker_is_github(v->tracker))
        return prepare_jira_batch(l);
    prepare_github_round(l);
    return true;
}

// A changed setting or token may be the repair, so it ends the pause.
static void follow_settings(struct lane *l, const struct wf_tracker_view *v)
{
    uint8_t settings[WF_HASH_SIZE];

    wf_hash_pair(&v->tracker->revision, sizeof v->tracker->revision, v->sealed.data, v->sealed.len,
                 settings);
    if (memcmp(settings, l->settings, sizeof settings) == 0)
        return;
    memcpy(l->settings, settings, sizeof settings);
    l->paused_until = 0;
    l->failures = 0;
    abandon_round(l);
}

// NOLINTNEXTLINE(misc-no-recursion): see proceed()
static void advance(struct lane *l)
{
    struct session *s = l->session = g_new0(struct session, 1);
    const char *console_url = wf_settings_now()->console_url;
    const struct wf_tracker_view *v = &s->view;

    wf_arena_init_sure(&s->arena);
    s->began_at = wf_board_time(l->api->o.port->board);
    if (!wf_state_tracker(l->api->reader, &s->arena, l->name, s->began_at, &s->view) ||
        v->status->suspended) {
        end_session(l);
        return;
    }
    s->x = (struct wf_tracker_exchange){
        .arena = &s->arena,
        .tracker = v->tracker,
        .token = s->token,
        .renamed_to = v->status->renamed_to,
        .console_url = console_url ? wf_arena_text(&s->arena, console_url) : NULL};
    bool works = !v->tracker->disabled && loop_time(l) >= l->paused_until;
    if (v->status->pending_tests > 0)
        wf_tracker_begin_test(&s->x);
    if (s->x.testing || (works && prepare(l)))
        start(l);
    else if (works && l->phase == ENDING)
        end_round(l);
    else
        end_session(l);
}

// --- lanes ---------------------------------------------------------------------------------------

// Returns NULL while all lanes are in use, some of them by trackers that were deleted.
static struct lane *lane_of(struct wf_api *api, struct job *job, const char *name)
{
    struct lane *unused = NULL;

    for (struct lane *l = job->lanes; l < job->lanes + job->n_lanes; l++)
        if (strcmp(l->name, name) == 0)
            return l;
        else if (!*l->name)
            unused = l;
    if (!unused && job->n_lanes < WF_TRACKERS_MAX)
        unused = &job->lanes[job->n_lanes++];
    if (unused) {
        *unused = (struct lane){.api = api, .suspects = g_array_new(false, false, sizeof(int64_t))};
        g_strlcpy(unused->name, name, sizeof unused->name);
    }
    return unused;
}

static void close_lane(struct lane *l)
{
    end_session(l);
    if (*l->name)
        g_array_free(l->suspects, true);
    *l->name = '\0';
}

static bool has_work(const struct lane *l, const struct wf_tracker_view *v)
{
    bool polls = (v->has_tickets || v->status->failure) && loop_time(l) >= l->next_round;

    return v->status->pending_tests > 0 ||
           (!v->tracker->disabled && loop_time(l) >= l->paused_until &&
            (v->due_action != 0 || l->phase != RESTING || polls));
}

static void tick_lanes(struct wf_api *api, struct job *job)
{
    wf_unix_ms now = wf_board_time(api->o.port->board);
    struct wf_tracker_view v;
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    for (const char *name = ""; wf_state_next_tracker(api->reader, &arena, name, now, &v);) {
        name = v.tracker->name;
        struct lane *l = lane_of(api, job, name);
        if (!l)
            continue;
        l->listed = true;
        if (l->session)
            continue;
        follow_settings(l, &v);
        if (has_work(l, &v))
            advance(l);
    }
    wf_arena_free(&arena);
}

static void tick(struct wf_api *api, void *state)
{
    struct job *job = state;

    if (may_work(api))
        tick_lanes(api, job);
    for (struct lane *l = job->lanes; l < job->lanes + job->n_lanes; l++) {
        if (!l->listed && !l->session)
            close_lane(l);
        l->listed = false;
    }
}

static void stop(struct wf_api *api, void *state)
{
    struct job *job = state;

    (void)api;
    for (struct lane *l = job->lanes; l < job->lanes + job->n_lanes; l++)
        close_lane(l);
}

const struct wf_api_job wf_trackers_job = {.work = {.kind = WF_WORK_JOB, .name = "issue-trackers"},
                                           .size = sizeof(struct job),
                                           .tick = tick,
                                           .stop = stop};
