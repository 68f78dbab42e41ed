// SPDX-License-Identifier: Apache-2.0
#include "api/services/schedule_follow.h"

#include <string.h>

#include "domain/pager/time/follow.h"
#include "proto/arena.h"
#include "query/oncall/zone_use.h"

static bool has_path(const Google__Protobuf__FieldMask *mask, const char *path)
{
    for (size_t i = 0; mask && i < mask->n_paths; i++)
        if (strcmp(mask->paths[i], path) == 0)
            return true;
    return false;
}

// False if the mask had the path already.
static bool add_path(struct wf_arena *a, Google__Protobuf__FieldMask *mask, const char *path)
{
    if (has_path(mask, path))
        return false;
    const char **paths = wf_arena_calloc(a, mask->n_paths + 1, sizeof *paths);
    memcpy(paths, mask->paths, mask->n_paths * sizeof *paths);
    paths[mask->n_paths++] = path;
    mask->paths = paths;
    return true;
}

// Returns 0 if the primary is missing or follows another, which the state machine will report.
static int32_t matching_turns(struct wf_state_reader *reader, const Wf__Schedule *s, wf_unix_ms now)
{
    struct wf_planned_schedule own;
    struct wf_planned_schedule primary;

    own.plan = wf_state_stored_plan(reader, s->name, &own.schedule);
    primary.plan = wf_state_stored_plan(reader, s->follows, &primary.schedule);
    return own.plan && primary.plan && !*primary.schedule->follows
               ? wf_follow_matching_turns(own, primary, now)
               : 0;
}

void wf_complete_follow_request(struct wf_state_reader *reader, struct wf_arena *a,
                                const Wf__Schedule *before, wf_unix_ms now,
                                Wf__UpdateScheduleRequest *q)
{
    static const Wf__FollowedRules none = WF__FOLLOWED_RULES__INIT;
    Wf__Schedule *s = q->schedule;

    if (!has_path(q->update_mask, "follows") || (!*s->follows && !before->followed))
        return;
    if (add_path(a, q->update_mask, "layers")) {
        const Wf__FollowedRules *kept =
            *s->follows ? &none : wf_arena_clone(a, &before->followed->base);
        s->layers = kept->layers;
        s->n_layers = kept->n_layers;
        if (add_path(a, q->update_mask, "temporary"))
            s->temporary = kept->temporary;
    }
    if (*s->follows && q->match_turns) {
        add_path(a, q->update_mask, "turns_ahead");
        s->turns_ahead = matching_turns(reader, s, now);
    } else if (!*s->follows && add_path(a, q->update_mask, "turns_ahead")) {
        s->turns_ahead = 0;
    }
}
