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
    return (struct times){inc->start_corrected ? wf_incident_start(inc) : 0,
                          inc->end_corrected ? wf_incident_end_time(inc) : 0};
}

void wf_times_give_bulletin(const Wf__Incident *inc, Wf__Bulletin *b, bool is_first)
{
    const struct times t = corrected_times(inc);

    b->incident_start_ms = t.start;
    if (b->level == 0)
        b->incident_end_ms = is_first && t.start != 0 ? wf_incident_end_time(inc) : t.end;
}

void wf_times_drop_repeated(const Wf__Incident *inc, Wf__StatusPost *post)
{
    const struct times t = corrected_times(inc);
    Wf__OutageTimes *given = post->outage;

    if (given && t.start != 0 && t.end != 0 && wf_timestamp_ms(given->started_at) == t.start &&
        wf_timestamp_ms(given->ended_at) == t.end)
        post->outage = NULL;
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

struct duplicates {
    const Wf__Incident *all[DUPLICATES_MAX];
    size_t n;
};

static struct duplicates duplicates_of(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    struct duplicates found = {};
    int64_t all[DUPLICATES_MAX];
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ?",
                                           "is", (int64_t)WF_MARK_DUPLICATES, inc->id),
                               all, DUPLICATES_MAX);

    for (size_t i = 0; i < n; i++) {
        const Wf__Incident *other = wf_incident_read(db, op->arena, (uint64_t)all[i], false);
        if (other && *other->duplicate_of &&
            wf_incident_leads_to(db, op->arena, (uint64_t)all[i], wf_incident_number(inc->id)))
            found.all[found.n++] = other;
    }
    return found;
}

// Returns 0 unless a duplicate began before the incident was declared.
static wf_unix_ms earliest_start(const Wf__Incident *inc, const struct duplicates *d)
{
    wf_unix_ms declared = wf_timestamp_ms(inc->declared_at), first = declared;

    for (size_t i = 0; i < d->n; i++)
        first = MIN(first, wf_incident_start(d->all[i]));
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
                             struct times own, wf_unix_ms earlier)
{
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
        // A reopening that was never posted has left the entry as it was, so an earlier end is also this entry's.
        after_the_end =
            after_the_end && (is_after_the_end(inc, shown) ||
                              (shown->level == 0 && t.end != 0 && t.end < shown->at_ms));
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

// Returns when the outage's first post was made, and when its last post ended it.
static struct times times_of_posts(const struct wf_story *s)
{
    struct times t = {};

    for (size_t i = 0; i < s->n; i++)
        if (s->posts[i]->level != 0)
            t.start = s->posts[i]->at_ms;
        else if (t.start == 0)
            t.end = s->posts[i]->at_ms;
    return t;
}

// Returns the earliest end that the outage has from the incident, also from before a reopening; or 0.
static wf_unix_ms first_end(const Wf__Incident *inc, const struct wf_story *s, wf_unix_ms last)
{
    for (size_t i = s->n; i-- > 0;)
        if (s->posts[i]->incident_end_ms != 0 && !is_after_the_end(inc, s->posts[i]))
            return s->posts[i]->incident_end_ms;
    return last;
}

// t has the corrected times. The other one is added only if the outage would otherwise end before it begins.
static void give_to_outage(struct wf_op *op, const Wf__Incident *inc, const struct wf_story *s,
                           struct times t)
{
    const struct times own = own_times(inc, s), posted = times_of_posts(s);
    wf_unix_ms end = first_end(inc, s, t.end);

    if (t.end == 0 && t.start != 0 &&
        (posted.start == 0 || (posted.end != 0 && t.start >= posted.end)))
        t.end = wf_incident_end_time(inc);
    else if (t.start == 0 && end != 0 && end <= posted.start && wf_incident_start(inc) < end)
        t.start = wf_incident_start(inc);
    if (own.end != 0 && t.start >= own.end)
        t.start = 0;
    if (t.end <= own.start)
        t.end = 0;
    if (store_in_bulletins(op, inc, s, t))
        note_correction(op, s);
}

static struct wf_story outage_of(struct wf_op *op, const Wf__Incident *inc)
{
    const Wf__Bulletin *last = wf_story_newest(&op->s->db, op->arena, inc->id);

    return last ? wf_story_whole(&op->s->db, op->arena, last->story, NULL) : (struct wf_story){};
}

// A duplicate's entry ends with the merge, unless the incident that was kept had ended before.
static struct times times_for_outage(const Wf__Incident *inc, const Wf__Incident *kept)
{
    struct times t = corrected_times(inc);

    if (t.end == 0 && kept != inc && kept->end_corrected &&
        wf_incident_end_time(kept) < wf_timestamp_ms(inc->resolved_at))
        t.end = wf_incident_end_time(kept);
    return t;
}

void wf_times_share(struct wf_op *op, Wf__Incident *inc)
{
    if (!wf_has_schema(op, WF_SCHEMA_10) || op->s->alone)
        return;
    const struct wf_story s = outage_of(op, inc);
    const struct duplicates d = duplicates_of(op, inc);
    take_from_outage(op, inc, &s, own_times(inc, &s), earliest_start(inc, &d));
    give_to_outage(op, inc, &s,
                   times_for_outage(inc, wf_incident_survivor(&op->s->db, op->arena, inc)));
    for (size_t i = 0; i < d.n; i++) {
        const struct wf_story merged = outage_of(op, d.all[i]);
        give_to_outage(op, d.all[i], &merged, times_for_outage(d.all[i], inc));
    }
    wf_incident_index_times(op, inc);
}
