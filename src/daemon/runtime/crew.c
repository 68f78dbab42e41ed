// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/crew.h"

#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "daemon/runtime/watchdog.h"

int wf_crew_start(struct wf_crew *c, uv_async_t *word, struct wf_metrics *metrics,
                  struct wf_err *err)
{
    int rc = 0;
    for (unsigned i = 0; i < c->n && rc == 0; i++)
        rc = wf_thread_start(c->threads[i], word);
    if (rc != 0)
        return wf_fail_errno(err, rc, "cannot start its threads");
    c->watchdog = wf_watchdog_start(c->threads, c->n, WF_LOOP_STUCK_MS, metrics);
    return c->watchdog ? WF_OK
                       : wf_fail(err, WF_RESOURCE_EXHAUSTED,
                                 "cannot start its threads: out of memory, or of threads");
}

void wf_crew_set_tls(struct wf_crew *c, struct wf_tls *tls)
{
    for (unsigned i = 0; i < c->n; i++)
        if (c->threads[i]->work->set_tls)
            wf_thread_set_tls(c->threads[i], tls);
}

static bool is_given_up(const struct wf_thread *t)
{
    return t->work->dispensable && t->stuck;
}

// Asks the threads from..to for a step, and returns true if all are done with it.
static bool reach(struct wf_crew *c, unsigned from, unsigned to, enum wf_ending step)
{
    bool all = true;
    for (unsigned i = from; i < to; i++)
        all &= wf_thread_reach(c->threads[i], step) || is_given_up(c->threads[i]);
    return all;
}

// Leadership goes to another node first. Then the others complete what clients wait for, while the
// first thread still answers them. It answers what is left, and stops.
bool wf_crew_leave(struct wf_crew *c)
{
    return reach(c, 0, c->n, WF_STEP_YIELD) && reach(c, 1, c->n, WF_STEP_DRAIN) &&
           reach(c, 0, 1, WF_STEP_DRAIN);
}

static bool join(const struct wf_thread *t)
{
    if (!t->work->dispensable)
        return pthread_join(t->id, NULL) == 0;
    while (pthread_tryjoin_np(t->id, NULL) != 0) {
        if (is_given_up(t))
            return false;
        uv_sleep(1);
    }
    return true;
}

bool wf_crew_join(struct wf_crew *c)
{
    bool all = true;
    reach(c, 1, c->n, WF_STEP_CLOSE);
    for (unsigned i = 1; i < c->n; i++)
        all &= join(c->threads[i]);
    wf_watchdog_stop(c->watchdog);
    reach(c, 0, 1, WF_STEP_CLOSE);
    pthread_join(c->threads[0]->id, NULL);
    return all;
}
