// SPDX-License-Identifier: Apache-2.0
#include "state/status_page/incident_times.h"

#include <sys/param.h>

#include "domain/pager/outage_times.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/incident/duplicates.h"
#include "state/incident/incident.h"
#include "state/incident/times.h"
#include "state/status_page/post_edit.h"
#include "state/status_page/shown.h"
#include "state/status_page/stories.h"

enum { DUPLICATES_MAX = 100 };

struct times {
    wf_unix_ms start, end; // 0: none
};

static struct times corrected_times(const Wf__Incident *inc)
{
    return wf_incident_is_corrected(inc)
               ? (struct times){wf_incident_start(inc), wf_incident_end_time(inc)}
               : (struct times){};
}

void wf_times_give_bulletin(const Wf__Incident *inc, Wf__Bulletin *b)
{
    const struct times t = corrected_times(inc);

    b->incident_start_ms = t.start;
    b->incident_end_ms = b->level == 0 ? t.end : 0;
}

// True if the bulletin follows the outage that the incident's last resolution has ended. Ask for the newest first.
static bool is_after_the_end(const Wf__Incident *inc, const Wf__Bulletin *b)
{
    return inc->resolved_at && b->level == 0 && b->at_ms >= wf_timestamp_ms(inc->reopened_at);
}

// Returns the times that somebody has given the outage itself.
static struct times own_times(const Wf__Incident *inc, const struct wf_story *s)
{
    struct times own = {};

    for (size_t i = 0; i < s->n && own.start == 0; i++)
        own.start = s->posts[i]->outage_start_ms;
    for (size_t i = 0; i < s->n && own.end == 0 && is_after_the_end(inc, s->posts[i]); i++)
        own.end = s->posts[i]->outage_end_ms;
    return own;
}

// Returns 0 unless a duplicate began before the incident was declared.
static wf_unix_ms start_of_duplicates(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    wf_unix_ms declared = wf_timestamp_ms(inc->declared_at), first = declared;
    int64_t all[DUPLICATES_MAX];
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ?",
                                           "is", (int64_t)WF_MARK_DUPLICATES, inc->id),
                               all, DUPLICATES_MAX);

    for (size_t i = 0; i < n; i++) {
        const Wf__Incident *other = wf_incident_read(db, op->arena, (uint64_t)all[i], false);
        if (other && *other->duplicate_of &&
            wf_incident_leads_to(db, op->arena, (uint64_t)all[i], wf_incident_number(inc->id)))
            first = MIN(first, wf_incident_start(other));
    }
    return first < declared ? first : 0;
}

// Sets the times that nobody has corrected on the incident. False if it then ends before it begins.
static bool take(struct wf_op *op, Wf__Incident *inc, struct times t)
{
    if (!inc->start_corrected)
        inc->started_at = t.start != 0 ? wf_arena_time(op->arena, t.start) : NULL;
    if (!inc->end_corrected)
        inc->ended_at = t.end != 0 ? wf_arena_time(op->arena, t.end) : NULL;
    return !inc->resolved_at || wf_incident_start(inc) < wf_incident_end_time(inc);
}

// An outage may lie wholly before the declaration or after the resolution. Its other time is then taken too.
static void take_from_outage(struct wf_op *op, Wf__Incident *inc, const struct wf_story *s,
                             struct times own)
{
    wf_unix_ms earlier = start_of_duplicates(op, inc);

    if (take(op, inc, (struct times){own.start != 0 ? own.start : earlier, own.end}))
        return;
    if ((own.start == 0 && own.end == 0) ||
        !take(op, inc, (struct times){wf_story_began(s), wf_story_ended(s)}))
        take(op, inc, (struct times){earlier, 0});
}

// False if no bulletin changes.
static bool store_in_bulletins(struct wf_op *op, const Wf__Incident *inc, const struct wf_story *s,
                               struct times t)
{
    bool changed = false, after_the_end = true;

    for (size_t i = 0; i < s->n; i++) {
        const Wf__Bulletin *shown = s->posts[i];
        after_the_end = after_the_end && is_after_the_end(inc, shown);
        wf_unix_ms end = after_the_end ? t.end : shown->incident_end_ms;
        if (shown->kind == WF__BULLETIN_KIND__POST_MORTEM ||
            (shown->incident_start_ms == t.start && shown->incident_end_ms == end))
            continue;
        Wf__Bulletin *b = wf_bulletin_read(&op->s->db, op->arena, (int64_t)shown->number);
        if (!b)
            break;
        b->incident_start_ms = t.start;
        b->incident_end_ms = end;
        wf_bulletin_store(op, b);
        changed = true;
    }
    return changed;
}

// Customers are told that the times were corrected only if they see other times now.
static void note_correction(struct wf_op *op, const struct wf_story *before)
{
    uint64_t story = before->posts[0]->story;
    const struct wf_story now = wf_story_whole(&op->s->db, op->arena, story, NULL);
    size_t i = 0;

    while (i + 1 < now.n && now.posts[i]->kind == WF__BULLETIN_KIND__POST_MORTEM)
        i++;
    Wf__Bulletin *b =
        now.n > 0 ? wf_bulletin_read(&op->s->db, op->arena, (int64_t)now.posts[i]->number) : NULL;
    if (b && (wf_story_began(&now) != wf_story_began(before) ||
              wf_story_ended(&now) != wf_story_ended(before))) {
        b->corrected_ms = op->time;
        wf_bulletin_store(op, b);
    }
    wf_story_mark_revised(op, (int64_t)story, wf_story_began(before));
    wf_story_refresh(op, story);
}

static void give_to_outage(struct wf_op *op, const Wf__Incident *inc, const struct wf_story *s,
                           struct times own)
{
    struct times t = corrected_times(inc);

    if (own.end != 0 && t.start >= own.end)
        t.start = 0;
    if (t.end <= own.start)
        t.end = 0;
    if (store_in_bulletins(op, inc, s, t))
        note_correction(op, s);
}

void wf_times_share(struct wf_op *op, Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_10) || op->s->alone)
        return;
    const Wf__Bulletin *last = wf_story_newest(db, op->arena, inc->id);
    const struct wf_story s =
        last ? wf_story_whole(db, op->arena, last->story, NULL) : (struct wf_story){};
    const struct times own = own_times(inc, &s);
    take_from_outage(op, inc, &s, own);
    give_to_outage(op, inc, &s, own);
    wf_incident_index_times(op, inc);
}
