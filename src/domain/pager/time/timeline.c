// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/timeline.h"

#include <stdlib.h>
#include <string.h>

#include "base/assert.h"

void wf_timeline_free(struct wf_timeline *t)
{
    free(t->steps);
    *t = (struct wf_timeline){0};
}

// Room for one more step.
static bool grow(struct wf_timeline *t)
{
    if (t->failed || t->n < t->cap)
        return !t->failed;
    size_t cap = t->cap ? 2 * t->cap : 64;
    struct wf_step *steps = realloc(t->steps, cap * sizeof *steps);
    t->failed = !steps;
    if (steps) {
        t->steps = steps;
        t->cap = cap;
    }
    return !t->failed;
}

void wf_timeline_set(struct wf_timeline *t, wf_unix_ms at, wf_people who)
{
    WF_ASSERT(t->n == 0 || at >= t->steps[t->n - 1].at);
    if (t->n > 0 && t->steps[t->n - 1].at == at)
        t->n--;
    if ((t->n == 0 || t->steps[t->n - 1].who != who) && grow(t))
        t->steps[t->n++] = (struct wf_step){at, who};
}

const struct wf_step *wf_timeline_at(const struct wf_timeline *t, wf_unix_ms at)
{
    size_t low = 0, high = t->n; // the steps before low are not after that time

    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (t->steps[middle].at <= at)
            low = middle + 1;
        else
            high = middle;
    }
    return low > 0 ? &t->steps[low - 1] : NULL;
}

static wf_people stack(wf_people below, wf_people above, enum wf_stacking how)
{
    switch (how) {
    case WF_REPLACES:
        return above ? above : below;
    case WF_JOINS:
        return below | above;
    case WF_WITHIN:
        return above ? below : 0;
    }
    WF_UNREACHABLE();
}

void wf_timeline_stack(struct wf_timeline *out, const struct wf_timeline *below,
                       const struct wf_timeline *above, enum wf_stacking how)
{
    size_t i = 0, j = 0;

    WF_ASSERT(out->n == 0 && out != below && out != above);
    out->failed |= below->failed || above->failed;
    while (i < below->n || j < above->n) {
        bool lower = j == above->n || (i < below->n && below->steps[i].at <= above->steps[j].at);
        wf_unix_ms at = lower ? below->steps[i++].at : above->steps[j++].at;
        wf_timeline_set(
            out, at,
            stack(i > 0 ? below->steps[i - 1].who : 0, j > 0 ? above->steps[j - 1].who : 0, how));
    }
}

// The first step that is not before that time, which becomes one of its own.
static size_t cut(struct wf_timeline *t, wf_unix_ms at)
{
    const struct wf_step *before = wf_timeline_at(t, at);
    size_t i = before ? (size_t)(before - t->steps) + 1 : 0;

    if (before && before->at == at)
        return i - 1;
    if (!grow(t))
        return t->n;
    memmove(t->steps + i + 1, t->steps + i, (t->n++ - i) * sizeof *t->steps);
    t->steps[i] = (struct wf_step){at, i > 0 ? t->steps[i - 1].who : 0};
    return i;
}

void wf_timeline_override(struct wf_timeline *t, wf_unix_ms from, wf_unix_ms until, wf_people goes,
                          wf_people comes)
{
    WF_ASSERT(from < until);
    size_t first = cut(t, from), end = cut(t, until);

    for (size_t i = first; i < end && !t->failed; i++)
        if (!goes || t->steps[i].who & goes)
            t->steps[i].who = (t->steps[i].who & ~goes) | comes;
}

void wf_timeline_keep(struct wf_timeline *t, wf_people who)
{
    for (size_t i = 0; i < t->n; i++)
        t->steps[i].who &= who;
}

bool wf_timeline_gap(const struct wf_timeline *t, wf_unix_ms end, wf_unix_ms *from,
                     wf_unix_ms *until)
{
    const struct wf_step *step = wf_timeline_at(t, *from);
    size_t i = step ? (size_t)(step - t->steps) : 0;

    if (step) // else nobody is on call until the first one
        while (i < t->n && t->steps[i].who)
            i++;
    if (step && i < t->n && t->steps[i].at > *from)
        *from = t->steps[i].at;
    if ((step && i == t->n) || *from >= end)
        return false;
    while (i < t->n && !t->steps[i].who)
        i++;
    *until = i < t->n && t->steps[i].at < end ? t->steps[i].at : end;
    return true;
}
