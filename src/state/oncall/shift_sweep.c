// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/shift_sweep.h"

#include <string.h>
#include <sys/param.h>

void wf_shift_sweep_begin(struct wf_shift_sweep *s, const struct wf_coverage *before,
                          const struct wf_coverage *after, wf_unix_ms from)
{
    *s = (struct wf_shift_sweep){.sides = {{.c = before}, {.c = after}},
                                 .until = from,
                                 .end = MIN(before->ends, after->ends)};
    for (unsigned i = 0; i < before->n_names; i++)
        for (unsigned k = 0; k < after->n_names; k++)
            if (strcmp(before->names[i], after->names[k]) == 0) {
                s->sides[0].there[i] |= WF_PERSON(k);
                s->sides[1].there[k] |= WF_PERSON(i);
            }
}

// Sets s->who, and lowers *until to the next handoff.
static void seek(struct wf_sweep_side *s, wf_unix_ms at, wf_unix_ms *until)
{
    const struct wf_timeline *t = &s->c->shifts;
    const struct wf_step *step = wf_timeline_at(t, at);
    size_t next = step ? (size_t)(step - t->steps) + 1 : 0;

    s->who = step ? step->who : 0;
    if (next < t->n)
        *until = MIN(*until, t->steps[next].at);
}

static wf_people only_here(const struct wf_sweep_side *s, const struct wf_sweep_side *other)
{
    wf_people only = 0, rest = s->who;

    for (unsigned i = 0; rest; i++, rest >>= 1)
        if (rest & 1 && !(s->there[i] & other->who))
            only |= WF_PERSON(i);
    return only;
}

bool wf_shift_sweep_next(struct wf_shift_sweep *s)
{
    struct wf_sweep_side *before = &s->sides[0], *after = &s->sides[1];

    while (s->until < s->end) {
        s->at = s->until;
        s->until = s->end;
        seek(before, s->at, &s->until);
        seek(after, s->at, &s->until);
        before->only = only_here(before, after);
        after->only = only_here(after, before);
        if (before->only || after->only)
            return true;
    }
    return false;
}

size_t wf_coverage_names(struct wf_arena *a, const struct wf_coverage *c, wf_people who,
                         const char ***out)
{
    size_t n = 0;

    *out = wf_arena_calloc(a, c->n_names + 1, sizeof **out);
    for (unsigned i = 0; i < c->n_names; i++)
        if (who & WF_PERSON(i))
            (*out)[n++] = c->names[i];
    return n;
}
