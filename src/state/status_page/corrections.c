// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/corrections.h"

#include "domain/pager/outage_times.h"
#include "proto/time.h"
#include "state/core/refuse.h"
#include "state/incident/times.h"
#include "state/status_page/post_edit.h"
#include "state/status_page/shown.h"
#include "state/status_page/site.h"
#include "state/status_page/stories.h"

#define START_FIELD "outage.started_at"
#define END_FIELD   "outage.ended_at"

// A request's times, and the entry that they are for.
struct correction {
    wf_unix_ms start, end; // 0: unchanged
    struct wf_story shown;
    struct wf_outage_period *periods;
    size_t n_periods;
    size_t period; // whose end it is
};

static const char *one_time_text(struct wf_arena *a, const char *name,
                                 const Google__Protobuf__Timestamp *now,
                                 const Google__Protobuf__Timestamp *before)
{
    const char *text =
        wf_arena_printf(a, "%s %s", name, wf_incident_time_text(a, wf_timestamp_ms(now)));

    return before ? wf_arena_printf(a, "%s (was %s)", text,
                                    wf_incident_time_text(a, wf_timestamp_ms(before)))
                  : text;
}

const char *wf_correction_text(struct wf_arena *a, const Wf__OutageTimes *times,
                               const Wf__OutageTimes *previous)
{
    const char *start = "", *end = "";

    if (times->started_at)
        start =
            one_time_text(a, "start", times->started_at, previous ? previous->started_at : NULL);
    if (times->ended_at)
        end = one_time_text(a, "end", times->ended_at, previous ? previous->ended_at : NULL);
    return wf_arena_printf(a, "%s%s%s", start, *start && *end ? ", " : "", end);
}

// --- checks -------------------------------------------------------------------------------------

static bool need_order(struct wf_op *op, const char *field, wf_unix_ms start, wf_unix_ms end)
{
    if (start == 0 || end == 0 || start < end)
        return true;
    return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0,
                           "the outage would end at %s, which is not after its start at %s: "
                           "check both times",
                           wf_incident_time_text(op->arena, end),
                           wf_incident_time_text(op->arena, start));
}

// The checks that need no entry.
static bool need_possible(struct wf_op *op, const Wf__Incident *inc, const Wf__OutageTimes *times)
{
    return wf_need_incident_time(op, inc, START_FIELD, "the outage's start", times->started_at) &&
           wf_need_incident_time(op, inc, END_FIELD, "the outage's end", times->ended_at) &&
           need_order(op, END_FIELD, wf_timestamp_ms(times->started_at),
                      wf_timestamp_ms(times->ended_at));
}

static bool need_fit(struct wf_op *op, const Wf__Incident *inc, const struct correction *c)
{
    if (c->n_periods == 0)
        return (c->start != 0 && c->end != 0) ||
               wf_refuse_field(op, WF_WHY_REQUIRED, c->start != 0 ? END_FIELD : START_FIELD, 0,
                               "the status page has no outage of %s yet: give both its start and "
                               "its end",
                               inc->id);
    const struct wf_outage_period *own = &c->periods[c->period];
    bool first = c->period == 0;
    if (c->end != 0 && !own->closing)
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_RESOLVED, END_FIELD, 0,
                            "the status page still shows %s as ongoing: give the end in the post "
                            "that says it is resolved",
                            inc->id);
    if (c->period + 1 < c->n_periods && c->end > own[1].from)
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, END_FIELD, 0,
                               "the outage was posted again at %s: choose an earlier end, or edit "
                               "a later post",
                               wf_incident_time_text(op->arena, own[1].from));
    return need_order(op, START_FIELD, c->start,
                      first && c->end != 0 ? c->end : c->periods[0].to) &&
           need_order(op, END_FIELD, first && c->start != 0 ? c->start : own->from, c->end);
}

// outage is the one that the entry would add to the history (wf_story.unposted), or NULL.
static bool need_component(struct wf_op *op, const Wf__Bulletin *outage)
{
    const Wf__Site *site = wf_site_read(&op->s->db, op->arena);

    if (!outage || outage->n_groups > 0 || !site || site->n_groups == 0)
        return true;
    return wf_refuse_field(op, WF_WHY_REQUIRED, "component_groups", 0,
                           "the outage names no component of the status page, so it would count "
                           "for no uptime: choose the affected components, such as \"%s\"",
                           site->groups[0]);
}

// draft is a bulletin that is not stored yet, or NULL.
static struct correction read_correction(struct wf_op *op, const Wf__OutageTimes *times,
                                         uint64_t story, const Wf__Bulletin *draft)
{
    struct correction c = {.start = wf_timestamp_ms(times->started_at),
                           .end = wf_timestamp_ms(times->ended_at),
                           .shown = wf_story_whole(&op->s->db, op->arena, story, draft)};
    struct wf_outage_period *periods;

    c.n_periods = wf_story_periods(op->arena, &c.shown, &periods);
    c.periods = periods;
    c.period = c.n_periods > 0 ? c.n_periods - 1 : 0;
    return c;
}

// Returns what the page has shown until now, or NULL if the correction changes none of that.
static Wf__OutageTimes *replaced_times(struct wf_op *op, const struct correction *c,
                                       const Wf__Bulletin *draft)
{
    if (c->n_periods == 0 || (draft && c->periods[0].opened_by == draft->number))
        return NULL;
    const struct wf_outage_period *own = &c->periods[c->period];
    if ((c->start == 0 || c->start == c->periods[0].from) && (c->end == 0 || c->end == own->to))
        return NULL;
    Wf__OutageTimes *before = WF_NEW(op->arena, Wf__OutageTimes, wf__outage_times__init);
    before->started_at = wf_arena_time(op->arena, c->periods[0].from);
    if (own->closing && !(draft && own->closing->number == draft->number))
        before->ended_at = wf_arena_time(op->arena, own->to);
    return before;
}

// The entry may move to another month of the history, so the mirror's page of its old month is overwritten.
static void revise_old_month(struct wf_op *op, uint64_t story, const struct correction *c)
{
    if (story != 0 && c->start != 0 && c->shown.n > 0)
        wf_story_mark_revised(op, (int64_t)story, wf_story_began(&c->shown));
}

// --- posts --------------------------------------------------------------------------------------

static const Wf__Bulletin *draft_of(struct wf_op *op, const Wf__Incident *inc,
                                    const Wf__StatusPost *post)
{
    Wf__Bulletin *draft = wf_story_draft(&op->s->db, op->arena, inc, post);

    draft->number = UINT64_MAX;
    draft->at_ms = op->time;
    return draft;
}

// A post with states replaces the components of an outage that was added afterwards.
static bool post_keeps_component(struct wf_op *op, const Wf__Incident *inc,
                                 const Wf__StatusPost *post)
{
    if (!wf_has_schema(op, WF_SCHEMA_9) || inc->drill || !inc->resolved_at || op->spooled ||
        (!post->outage && !post->states && !inc->start_corrected))
        return true;
    const Wf__Bulletin *draft = draft_of(op, inc, post);
    return need_component(op, wf_story_whole(&op->s->db, op->arena, draft->story, draft).unposted);
}

bool wf_correction_check_post(struct wf_op *op, const Wf__Incident *inc, Wf__StatusPost *post)
{
    if (!post->outage)
        return post_keeps_component(op, inc, post);
    if (op->spooled) // not NO_QUORUM, after which clients retry and show a message of their own
        return wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, "outage", 0,
            "without a quorum, a post cannot set the outage's start or end: post it "
            "without them, and edit it when the quorum is back");
    if (!need_possible(op, inc, post->outage))
        return false;
    if (inc->drill)
        return true;
    Wf__StatusPost plain = *post;
    plain.outage = NULL;
    const Wf__Bulletin *draft = draft_of(op, inc, &plain);
    const struct correction c = read_correction(op, post->outage, draft->story, draft);
    if (!need_fit(op, inc, &c) || !post_keeps_component(op, inc, post))
        return false;
    post->previous_outage = replaced_times(op, &c, draft);
    revise_old_month(op, draft->story, &c);
    return true;
}

// --- edits --------------------------------------------------------------------------------------

// Returns the number of the bulletin that gets the end.
static uint64_t end_holder(const struct correction *c, const Wf__Bulletin *edited)
{
    return edited->level == 0 || c->n_periods == 0 ? edited->number
                                                   : c->periods[c->period].closing->number;
}

// Newer bulletins lose their times, which would overrule the edit's.
static void store_times(struct wf_op *op, const struct correction *c, const Wf__Bulletin *edited,
                        bool replaces)
{
    uint64_t holder = c->end != 0 ? end_holder(c, edited) : UINT64_MAX;
    uint64_t reopened =
        c->period + 1 < c->n_periods ? c->periods[c->period + 1].opened_by : UINT64_MAX;

    for (size_t i = 0; i < c->shown.n && c->shown.posts[i]->number >= edited->number; i++) {
        Wf__Bulletin *b =
            wf_bulletin_read(&op->s->db, op->arena, (int64_t)c->shown.posts[i]->number);
        if (!b)
            return;
        bool gets_start = c->start != 0 && b->number == edited->number;
        if (c->start != 0)
            b->outage_start_ms = gets_start ? c->start : 0;
        if (b->number >= holder && b->number < reopened)
            b->outage_end_ms = b->number == holder ? c->end : 0;
        if (replaces && (gets_start || b->number == holder))
            b->corrected_ms = op->time;
        wf_bulletin_store(op, b);
    }
}

static bool correct_entry(struct wf_op *op, const Wf__Incident *inc, Wf__StatusPost *post,
                          const Wf__OutageTimes *times)
{
    const Wf__Bulletin *edited = wf_bulletin_of_post(op, inc, post);

    if (!edited || edited->components_only)
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_UNKNOWN_POST,
                         "status post %u of %s is not on the status page: correct the times by "
                         "editing another post",
                         post->number, inc->id);
    struct correction c = read_correction(op, times, edited->story, NULL);
    while (c.period > 0 && c.periods[c.period].opened_by > edited->number)
        c.period--;
    if (c.n_periods > 0 && c.periods[0].opened_by > edited->number)
        return wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_UNKNOWN_POST,
                         "status post %u of %s is older than the outage's first post: correct the "
                         "times by editing a later post",
                         post->number, inc->id);
    if (!need_fit(op, inc, &c))
        return false;
    post->previous_outage = replaced_times(op, &c, NULL);
    revise_old_month(op, edited->story, &c);
    store_times(op, &c, edited, post->previous_outage != NULL);
    return true;
}

bool wf_correction_keeps_component(struct wf_op *op, const Wf__Incident *inc,
                                   const Wf__StatusPost *post,
                                   const Wf__EditStatusPostRequest *edit)
{
    const Wf__OutageTimes *times = wf_outage_given(edit->outage);
    bool regroups = edit->n_component_groups > 0 || edit->states;
    const Wf__Bulletin *edited = wf_bulletin_of_post(op, inc, post);

    if (!wf_has_schema(op, WF_SCHEMA_9) || !edited || (!times && !regroups))
        return true;
    const struct wf_story shown = wf_story_whole(&op->s->db, op->arena, edited->story, NULL);
    Wf__Bulletin **posts = (Wf__Bulletin **)wf_arena_calloc(op->arena, shown.n + 1, sizeof(void *));
    for (size_t i = 0; i < shown.n; i++) {
        Wf__Bulletin *b = posts[i] = wf_arena_alloc(op->arena, sizeof *b);
        *b = *shown.posts[i];
        if (b->number != edited->number)
            continue;
        if (times && times->started_at)
            b->outage_start_ms = wf_timestamp_ms(times->started_at);
        if (!regroups)
            continue;
        b->states = edit->states ? edit->states : b->states;
        b->groups = edit->component_groups;
        b->n_groups = edit->n_component_groups;
        wf_site_own_groups(wf_site_read(&op->s->db, op->arena), op->arena, b);
    }
    return need_component(op, wf_outage_apply_times(op->arena, posts, shown.n));
}

bool wf_correction_edit(struct wf_op *op, const Wf__Incident *inc, Wf__StatusPost *post,
                        const Wf__OutageTimes *times)
{
    if (!need_possible(op, inc, times) || (!inc->drill && !correct_entry(op, inc, post, times)))
        return false;
    if (!post->outage)
        post->outage = WF_NEW(op->arena, Wf__OutageTimes, wf__outage_times__init);
    if (times->started_at)
        post->outage->started_at = times->started_at;
    if (times->ended_at)
        post->outage->ended_at = times->ended_at;
    return true;
}
