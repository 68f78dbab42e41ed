// SPDX-License-Identifier: Apache-2.0
// A mock of the identity provider. The test's main() initializes and frees the arena.
#ifndef WF_TESTS_DEACTIVATION_RIG_H
#define WF_TESTS_DEACTIVATION_RIG_H

#include <string.h>

#include "paging_rig.h"
#include "state/accounts/deactivation.h"
#include "state/core/due.h"
#include "state/core/hooks.h"

#define DB          (&rig.w.s->db)
#define STATE(name) WF__DEPARTURE_STATE__##name

enum { HOUR = 3600 };

static struct wf_arena arena;
static Wf__DepartureState outcome;

static inline void provider_acts(struct wf_op *op, const char *id)
{
    if (*id == '-')
        outcome = wf_user_deactivate(op, id + 1, WF__DEACTIVATION_SOURCE__PROVIDER);
    else
        wf_user_reactivate(op, id + 1);
}

// Runs the rule in a tick, through a timer that these tests do not otherwise need.
static inline void provide(char sign, const char *user)
{
    const struct wf_hooks *real = rig.w.s->hooks;
    struct wf_hooks hooks = *real;
    size_t size = (size_t)real->n_timers * sizeof *real->timers;
    void (**timers)(struct wf_op *, const char *) =
        memcpy(wf_arena_alloc(&arena, size), real->timers, size);

    timers[WF_DUE_CUE] = provider_acts;
    hooks.timers = timers;
    rig.w.s->hooks = &hooks;
    wf_db_run(DB, WF_DUE_INSERT "VALUES(?, ?, ?)", "isi", (int64_t)WF_DUE_CUE,
              wf_arena_printf(&arena, "%c%s", sign, user), rig.w.now);
    rig.w.s->due = rig.w.now;
    until((rig.w.now - rig.began) / 1000);
    rig.w.s->hooks = real;
}

static inline Wf__DepartureState deactivate(const char *user)
{
    provide('-', user);
    return outcome;
}

#define reactivate(user) provide('+', user)

static inline Wf__DepartureState state_of(const char *name)
{
    Wf__GetUserRequest q = WF__GET_USER_REQUEST__INIT;

    q.name = name;
    const Wf__GetUserResponse *r = query(&rig.w, &q.base);
    return !r                      ? STATE(OFFBOARDED)
           : r->user->deactivation ? r->user->deactivation->state
                                   : STATE(UNSPECIFIED);
}

#endif
