// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/past.h"

#include <string.h>

#include "state/oncall/schedule.h"

void wf_past_keep_shifts(struct wf_op *op, const char *schedule, wf_unix_ms ended_by)
{
    if (!wf_has_schema(op, WF_SCHEMA_4))
        return;
    wf_db_run(&op->s->db,
              "REPLACE INTO past_shifts SELECT min(?3, coalesce((SELECT min(starts_at) FROM shifts"
              " WHERE schedule = ?1 AND starts_at > s.starts_at), ?3)) AS ends_at,"
              " schedule, starts_at, doc FROM shifts s"
              " WHERE schedule = ?1 AND starts_at < ?2 AND ends_at <= ?2 ORDER BY starts_at",
              "sii", schedule, ended_by, op->time);
}

// Returns where the user's zone begins, or NULL.
static const char *find_user(const char *zones, const char *user)
{
    size_t len = strlen(user);

    for (const char *p = zones; (p = strchr(p, ' ')); p++)
        if (strncmp(p + 1, user, len) == 0 && p[1 + len] == '=')
            return p + 2 + len;
    return NULL;
}

const char *wf_past_zones_of(struct wf_arena *a, const Wf__Schedule *s)
{
    const char *zones = s->time_zone;
    Wf__Layer **layers;
    size_t n = wf_schedule_layers(a, s, &layers);

    for (size_t i = 0; i < n; i++)
        for (size_t u = 0; *layers[i]->time_zone && u < layers[i]->n_users; u++)
            if (*layers[i]->users[u] && !find_user(zones, layers[i]->users[u]))
                zones = wf_arena_printf(a, "%s %s=%s", zones, layers[i]->users[u],
                                        layers[i]->time_zone);
    return zones;
}

const char *wf_past_zone_for(struct wf_arena *a, const char *zones, const char *user)
{
    const char *own = find_user(zones, user), *zone = own ? own : zones;

    return wf_arena_copy(a, zone, strcspn(zone, " "));
}

void wf_past_keep_schedule(struct wf_op *op, const Wf__Schedule *old, const Wf__Schedule *s)
{
    if (!old || !wf_has_schema(op, WF_SCHEMA_4))
        return;
    const char *zones = wf_past_zones_of(op->arena, old);
    if (s && strcmp(old->owner_team, s->owner_team) == 0 &&
        strcmp(zones, wf_past_zones_of(op->arena, s)) == 0)
        return;
    wf_db_run(&op->s->db,
              "INSERT INTO past_settings VALUES(?, ?, ?, ?, ?, ?)"
              " ON CONFLICT DO UPDATE SET display_name = excluded.display_name",
              "isisss", (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, old->name, op->time, zones,
              old->owner_team, s ? "" : old->display_name);
}
