// SPDX-License-Identifier: Apache-2.0
#include "base/work/crash_table.h"

#include <stdlib.h>
#include <string.h>

enum {
    CRASHES_TO_SET_ASIDE = 2,    // one may be the machine's fault
    UNCLEAN_EXITS_TO_REPORT = 4, // an operator may have meant a few
};

static const struct wf_work unknown = {.kind = WF_WORK_UNKNOWN};

const char *wf_crash_cause_name(enum wf_crash_cause cause)
{
    static const char *const names[WF_CAUSES] = {"crash", "hang", "out of memory", "killed",
                                                 "out of file descriptors"};
    return names[cause];
}

static bool same_group(const struct wf_work *a, const struct wf_work *b)
{
    return a->kind == b->kind && strcmp(a->name, b->name) == 0;
}

static struct wf_crash_row *find(struct wf_crash_table *t, const struct wf_work *work)
{
    for (struct wf_crash_row *r = t->rows; r < t->rows + t->n; r++)
        if (same_group(&r->work, work) && strcmp(r->work.subject, work->subject) == 0)
            return r;
    return NULL;
}

static void remove_row(struct wf_crash_table *t, unsigned i)
{
    t->n--;
    memmove(&t->rows[i], &t->rows[i + 1], (t->n - i) * sizeof *t->rows);
}

// Counts a crash, and at least so many in all. A full table loses its oldest row.
static void add_crash(struct wf_crash_table *t, const struct wf_work *work, unsigned at_least,
                      enum wf_crash_cause cause, wf_unix_ms now)
{
    struct wf_crash_row *r = find(t, work);
    unsigned crashes = r && r->crashes >= at_least ? r->crashes + 1 : at_least;
    bool off = work->kind != WF_WORK_UNKNOWN && crashes >= CRASHES_TO_SET_ASIDE;
    if (!r && t->n == WF_CRASH_ROWS)
        remove_row(t, 0);
    if (!r)
        r = &t->rows[t->n++];
    *r = (struct wf_crash_row){.work = *work,
                               .cause = cause,
                               .state = off ? WF_CRASH_SET_ASIDE : WF_CRASH_COUNTED,
                               .crashes = crashes,
                               .since = now};
}

void wf_crash_table_count(struct wf_crash_table *t, const struct wf_work *work,
                          enum wf_crash_cause cause, wf_unix_ms now)
{
    // The crash may have come before the retry after a change was saved.
    const struct wf_work group = wf_work_of(work->kind, work->name, WF_WORK_ALL, work->version);
    wf_crash_table_note_version(t, work, now);
    wf_crash_table_note_version(t, &group, now);
    if (wf_crash_table_blocks(t, work)) // setting it aside has not helped
        work = &unknown;
    struct wf_work all = wf_work_of(work->kind, work->name, WF_WORK_ALL, 0);
    unsigned subjects = 0, limit = wf_work_traits_of(work->kind)->subjects;
    add_crash(t, work, 1, cause, now);
    for (const struct wf_crash_row *r = t->rows; r < t->rows + t->n; r++)
        subjects += same_group(&r->work, work);
    if (work->kind == WF_WORK_PROVIDER) // its subjects share one version
        all.version = work->version;
    bool of_all = strcmp(work->subject, WF_WORK_ALL) == 0;
    if (limit > 0 && !wf_crash_table_blocks(t, &all) &&
        (subjects >= limit || (!of_all && find(t, &all))))
        add_crash(t, &all, CRASHES_TO_SET_ASIDE, cause, now);
}

static bool covers(const struct wf_work *set_aside, const struct wf_work *work)
{
    return same_group(set_aside, work) && (strcmp(set_aside->subject, work->subject) == 0 ||
                                           strcmp(set_aside->subject, WF_WORK_ALL) == 0);
}

bool wf_crash_table_blocks(const struct wf_crash_table *t, const struct wf_work *work)
{
    for (const struct wf_crash_row *r = t->rows; r < t->rows + t->n; r++)
        if (r->state == WF_CRASH_SET_ASIDE && covers(&r->work, work))
            return true;
    return false;
}

bool wf_crash_table_suspects(struct wf_crash_table *t, const struct wf_work *work)
{
    const struct wf_work all = wf_work_of(work->kind, work->name, WF_WORK_ALL, 0);
    const struct wf_crash_row *r = find(t, work);
    return r && r->work.version == work->version && !find(t, &all);
}

// The count stays, so one more crash sets the work aside again.
static bool retry(struct wf_crash_row *r, wf_unix_ms now)
{
    if (r->state != WF_CRASH_SET_ASIDE)
        return false;
    r->state = WF_CRASH_ON_TRIAL;
    r->since = now;
    return true;
}

// A clock that was set back must not keep work off for longer.
static int64_t age_of(const struct wf_crash_row *r, wf_unix_ms now)
{
    return llabs(now - r->since);
}

static bool group_was_set_aside(struct wf_crash_table *t, const struct wf_work *work)
{
    const struct wf_work all = wf_work_of(work->kind, work->name, WF_WORK_ALL, 0);
    const struct wf_crash_row *r = find(t, &all);
    return r && r->crashes >= CRASHES_TO_SET_ASIDE;
}

const struct wf_crash_row *wf_crash_table_unreported(struct wf_crash_table *t, wf_unix_ms now,
                                                     int64_t patience_ms)
{
    enum { HANG_FACTOR = 5 }; // the work may first hang each other server, until that aborts
    const struct wf_crash_row *latest = NULL;
    for (const struct wf_crash_row *r = t->rows; r < t->rows + t->n; r++) {
        int64_t wait_ms = r->cause == WF_CAUSE_HANG ? HANG_FACTOR * patience_ms : patience_ms;
        bool due =
            strcmp(r->work.name, WF_UNCLEAN_EXIT) == 0
                ? r->crashes >= UNCLEAN_EXITS_TO_REPORT
                : r->crashes == 1 && age_of(r, now) >= wait_ms && !group_was_set_aside(t, &r->work);
        if ((due || same_group(&r->work, &unknown)) && (!latest || r->since > latest->since))
            latest = r;
    }
    return latest;
}

// Each failed retry adds a minute's wait, so that frequent changes cause no crash loop.
bool wf_crash_table_note_version(struct wf_crash_table *t, const struct wf_work *work,
                                 wf_unix_ms now)
{
    struct wf_crash_row *r = find(t, work);
    return r && work->version != 0 && r->work.version != 0 && r->work.version != work->version &&
           age_of(r, now) >= ((int64_t)r->crashes - CRASHES_TO_SET_ASIDE) * WF_RETRY_TRIAL_MS &&
           retry(r, now);
}

bool wf_crash_table_age(struct wf_crash_table *t, wf_unix_ms now, int64_t delay_ms)
{
    bool changed = false;
    for (unsigned i = t->n; i-- > 0;) {
        struct wf_crash_row *r = &t->rows[i];
        if (r->state == WF_CRASH_SET_ASIDE && age_of(r, now) >= WF_SET_ASIDE_MS + delay_ms)
            retry(r, now);
        else if (r->state == WF_CRASH_ON_TRIAL && age_of(r, now) >= WF_RETRY_TRIAL_MS)
            r->state = WF_CRASH_COUNTED;
        else if (r->state == WF_CRASH_COUNTED && age_of(r, now) >= WF_SET_ASIDE_MS)
            remove_row(t, i);
        else
            continue;
        changed = true;
    }
    return changed;
}

bool wf_crash_table_retry_all(struct wf_crash_table *t, wf_unix_ms now)
{
    bool changed = false;
    for (unsigned i = t->n; i-- > 0;) {
        bool forget = t->rows[i].crashes == 1 || t->rows[i].work.kind == WF_WORK_UNKNOWN;
        changed |= forget || retry(&t->rows[i], now);
        if (forget)
            remove_row(t, i);
    }
    return changed;
}
