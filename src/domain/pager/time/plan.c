// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/plan.h"

#include "base/assert.h"
#include "base/limits/schedules.h"

// The number of the first person of the set, from 1 on; 0: it is empty.
static uint32_t first_of(wf_people who)
{
    uint64_t low = (uint64_t)who, high = (uint64_t)(who >> 64);

    return low ? (uint32_t)__builtin_ctzll(low) + 1
               : (high ? (uint32_t)__builtin_ctzll(high) + 65 : 0);
}

size_t wf_plan_write(const struct wf_timeline *t, wf_unix_ms from, wf_unix_ms until,
                     uint32_t *minutes, uint32_t *users)
{
    const struct wf_step *s = wf_timeline_at(t, from), *end = t->steps + t->n;
    size_t n = 0;

    if (!s) { // nobody yet
        s = t->steps;
        wf_unix_ms first = s < end && s->at < until ? s->at : until;
        minutes[n] = (uint32_t)((first - from) / WF_MINUTE_MS);
        users[n++] = 0;
    }
    for (; s < end && s->at < until; s++, n++) {
        wf_unix_ms a = s->at > from ? s->at : from;
        wf_unix_ms b = s + 1 < end && s[1].at < until ? s[1].at : until;
        minutes[n] = (uint32_t)(b / WF_MINUTE_MS - a / WF_MINUTE_MS);
        users[n] = first_of(s->who);
    }
    return n;
}

void wf_plan_read(const Wf__PlannedLayer *layer, wf_unix_ms from, const uint8_t *person,
                  struct wf_timeline *t)
{
    for (size_t i = 0; i < layer->n_minutes; i++) {
        uint32_t user = layer->users[i];
        wf_timeline_set(t, from, user == 0 ? 0 : WF_PERSON(person ? person[user - 1] : user - 1));
        from += (wf_unix_ms)layer->minutes[i] * WF_MINUTE_MS;
    }
}

size_t wf_plan_handoffs_max(size_t n_layers)
{
    return n_layers > WF_LAYERS_V2_MAX ? WF_HANDOVERS_LAYERED_MAX : WF_HANDOVERS_MAX;
}

bool wf_plan_fits(const Wf__SchedulePlan *plan, size_t n_layers, Wf__Layer *const *layers)
{
    size_t all = 0;

    if (plan->n_layers != n_layers || plan->starts >= plan->ends ||
        plan->ends - plan->starts > 2 * WF_SHIFTS_DAYS * 24 * 60)
        return false;
    for (size_t i = 1; i < plan->n_skipped; i++)
        if (plan->skipped[i] <= plan->skipped[i - 1])
            return false;
    for (size_t i = 0; i < n_layers; i++) {
        const Wf__PlannedLayer *l = plan->layers[i];
        uint64_t minutes = 0;
        all += l->n_minutes;
        if (l->n_minutes != l->n_users || all > wf_plan_handoffs_max(n_layers))
            return false;
        for (size_t k = 0; k < l->n_minutes; k++) {
            minutes += l->minutes[k];
            if (l->users[k] > layers[i]->n_users)
                return false;
        }
        if (minutes != plan->ends - plan->starts)
            return false;
    }
    return true;
}
