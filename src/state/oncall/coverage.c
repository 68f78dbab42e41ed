// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/coverage.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "proto/time.h"

enum { CHUNK = 256, SHIFT_WORK = 4 }; // shifts read at once; the work of reading one

// Outlives the chunks, whose memory is given back to the arena.
struct reading {
    struct wf_timeline shifts;
    char names[WF_PEOPLE_MAX][WF_USER_NAME_MAX + 1];
    unsigned n_names;
    size_t work;
};

static wf_people number_crew(struct reading *r, const Wf__Shift *s)
{
    wf_people who = 0;

    for (size_t u = 0; u < s->n_users; u++) {
        unsigned i = 0;
        while (i < r->n_names && strcmp(r->names[i], s->users[u]) != 0)
            i++;
        r->work += 1 + i / 8;
        if (i == WF_PEOPLE_MAX) // only past shifts can name so many
            continue;
        if (i == r->n_names)
            snprintf(r->names[r->n_names++], sizeof *r->names, "%s", s->users[u]);
        who |= WF_PERSON(i);
    }
    return who;
}

const struct wf_coverage *wf_coverage_read(struct wf_db *db, struct wf_arena *a,
                                           const char *schedule, struct wf_period period,
                                           size_t max_work)
{
    struct wf_shifts_asked q = {.from = period.from, .until = period.until, .max = CHUNK};
    struct wf_coverage *c = wf_arena_calloc(a, 1, sizeof *c);
    struct reading r = {.n_names = 0};

    for (size_t n = CHUNK; n == CHUNK && q.from < q.until && r.work <= max_work;) {
        struct wf_arena_mark mark = wf_arena_here(a);
        Wf__Shift **list;
        n = wf_shifts_find(db, a, schedule, &q, &list);
        for (size_t i = 0; i < n; i++) {
            wf_timeline_set(&r.shifts, wf_timestamp_ms(list[i]->starts_at),
                            number_crew(&r, list[i]));
            q.from = wf_timestamp_ms(list[i]->ends_at);
        }
        r.work += SHIFT_WORK * n;
        wf_arena_back(a, mark);
    }
    WF_ASSERT(!r.shifts.failed); // out of memory: a state that cannot apply must stop
    c->exists = r.shifts.n > 0;
    c->ends = q.from;
    c->work = r.work;
    c->shifts.steps = wf_arena_calloc(a, r.shifts.n + 1, sizeof *c->shifts.steps);
    for (; c->shifts.n < r.shifts.n; c->shifts.n++)
        c->shifts.steps[c->shifts.n] = r.shifts.steps[c->shifts.n];
    c->names = wf_arena_calloc(a, r.n_names + 1, sizeof *c->names);
    for (; c->n_names < r.n_names; c->n_names++)
        c->names[c->n_names] = wf_arena_text(a, r.names[c->n_names]);
    wf_timeline_free(&r.shifts);
    return c;
}

const struct wf_coverage *wf_coverage_with(struct wf_arena *a, const struct wf_coverage *c,
                                           struct wf_period period, const char *goes,
                                           const char *comes)
{
    struct wf_coverage *with = wf_arena_calloc(a, 1, sizeof *with);
    wf_people going = wf_coverage_person(c, goes), coming = wf_coverage_person(c, comes);
    wf_unix_ms end = MIN(period.until, c->ends);

    with->exists = c->exists;
    with->ends = end;
    with->names = wf_arena_calloc(a, c->n_names + 1, sizeof *with->names);
    for (; with->n_names < c->n_names; with->n_names++)
        with->names[with->n_names] = c->names[with->n_names];
    if (!coming && with->n_names < WF_PEOPLE_MAX) {
        coming = WF_PERSON(with->n_names);
        with->names[with->n_names++] = comes;
    }
    for (wf_unix_ms at = period.from, until = end; at < end; at = until, until = end) {
        wf_coverage_at(c, at, &until);
        with->work++;
    }
    with->shifts.steps = wf_arena_calloc(a, with->work + 1, sizeof *with->shifts.steps);
    for (wf_unix_ms at = period.from, until = end; at < end; at = until, until = end) {
        wf_people who = wf_coverage_at(c, at, &until);
        if (!*goes || who & going)
            who = (who & ~going) | coming;
        with->shifts.steps[with->shifts.n++] = (struct wf_step){.at = at, .who = who};
    }
    return with;
}

wf_people wf_coverage_at(const struct wf_coverage *c, wf_unix_ms at, wf_unix_ms *until)
{
    if (at >= c->ends)
        return 0;
    const struct wf_step *step = wf_timeline_at(&c->shifts, at);
    size_t next = step ? (size_t)(step - c->shifts.steps) + 1 : 0;

    *until = MIN(*until, c->ends);
    if (next < c->shifts.n)
        *until = MIN(*until, c->shifts.steps[next].at);
    return step ? step->who : 0;
}

wf_people wf_coverage_person(const struct wf_coverage *c, const char *user)
{
    wf_people who = 0;

    for (unsigned i = 0; *user && i < c->n_names; i++)
        if (strcmp(c->names[i], user) == 0)
            who |= WF_PERSON(i);
    return who;
}

bool wf_coverage_next(const struct wf_coverage *c, wf_people who, struct wf_period within,
                      struct wf_period *out)
{
    bool found = false;

    for (wf_unix_ms at = within.from, until = within.until; who && at < within.until;
         at = until, until = within.until) {
        if (wf_coverage_at(c, at, &until) & who) {
            *out = (struct wf_period){found ? out->from : at, until};
            found = true;
        } else if (found) {
            break;
        }
    }
    return found;
}
