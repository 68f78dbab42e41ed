// SPDX-License-Identifier: Apache-2.0
#include "state/cluster/cluster.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/auth/revoked.h"
#include "state/auth/tokens.h"
#include "state/core/allowance.h"
#include "state/core/events/audit.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/customers/open_entry.h"
#include "state/customers/promise.h"
#include "state/incident/activity.h"
#include "state/incident/incident.h"
#include "state/incident/times.h"
#include "state/integrations/key_settings.h"
#include "state/oncall/shifts.h"
#include "state/outbound/opt_in.h"
#include "state/outbound/rounds.h"
#include "state/oncall/swaps.h"
#include "state/probes/secret_headers.h"
#include "state/responders/incident_merge.h"
#include "state/chat/messages/chat_groups.h"
#include "state/alerts/alerts.h"
#include "state/contact_methods/contacts.h"
#include "state/integrations/episodes.h"
#include "state/outages/cause_tables.h"
#include "state/alert_rules/holds.h"
#include "state/outages/places_seen.h"
#include "state/maintenance/service_maintenance.h"
#include "state/postmortems/actions.h"
#include "state/probes/vital.h"
#include "state/cluster/requests.h"

static void check_admins(struct wf_op *op, const Wf__GenesisCommand *c)
{
    bool admin = false;

    if (c->n_users > WF_LIST_MAX)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "users", WF_LIST_MAX, "%zu users, at most %d",
                        c->n_users, WF_LIST_MAX);
    for (size_t i = 0; i < c->n_users && wf_fits(op); i++) {
        const Wf__User *u = c->users[i];
        wf_need_user_name(op, "users.name", u->name);
        wf_need_display_name(op, "users.display_name", u->name, u->display_name);
        if ((u->kind != WF__ACTOR_KIND__USER && u->kind != WF__ACTOR_KIND__SERVICE) ||
            u->role == WF__ROLE__UNSPECIFIED)
            wf_refuse_field(op, WF_WHY_REQUIRED, "users", 0, "%s has no kind or no role", u->name);
        admin = admin || (u->kind == WF__ACTOR_KIND__USER && u->role == WF__ROLE__ADMIN);
    }
    if (!admin)
        wf_refuse_field(op, WF_WHY_REQUIRED, "users", 0,
                        "a cluster begins with at least one admin");
}

// The state has that schema from here on; false: this program does not know it, and the node stops.
static bool raise_schema(struct wf_op *op, uint32_t schema)
{
    struct wf_state *s = op->s;

    if (schema > (uint32_t)s->knows) {
        s->db.broken = true;
        wf_fail_reason(&s->db.fault, WF_FAILED_PRECONDITION, WF_WHY_SCHEMA_NEWER,
                       "the cluster uses schema version %u, but this version supports only %d: "
                       "install a newer watchfired",
                       schema, s->knows);
        return false;
    }
    bool had_promises = wf_has_schema(op, WF_SCHEMA_4);
    bool had_rounds = wf_has_schema(op, WF_SCHEMA_5);
    bool had_entry_reminders = wf_has_schema(op, WF_SCHEMA_8);
    bool had_causes = wf_has_schema(op, WF_SCHEMA_9);
    bool had_places = wf_has_schema(op, WF_SCHEMA_10);
    wf_schema_raise(&s->db, (int)schema);
    s->schema = (int)schema;
    if (!had_promises && wf_has_schema(op, WF_SCHEMA_4))
        wf_promises_migrated(op);
    if (!had_rounds && wf_has_schema(op, WF_SCHEMA_5))
        wf_outbound_migrated(op);
    if (!had_entry_reminders && wf_has_schema(op, WF_SCHEMA_8))
        wf_open_entries_migrated(op);
    if (!had_causes && wf_has_schema(op, WF_SCHEMA_9)) {
        wf_causes_migrated(op);
        wf_chat_groups_migrated(op);
    }
    if (had_causes && !had_places && wf_has_schema(op, WF_SCHEMA_10))
        wf_causes_get_places(op);
    if (!had_places && wf_has_schema(op, WF_SCHEMA_10))
        wf_places_migrated(op);
    return true;
}

// They begin to suppress their groups. Other alerts stay as they are.
static void review_alerts_at_primary_pagers(struct wf_op *op)
{
    static const char next[] = "SELECT id FROM open_alerts CROSS JOIN primary_links ON alert = id"
                               " WHERE id > ? ORDER BY id";

    for (int64_t alert = 0; (alert = wf_db_int(&op->s->db, 0, next, "i", alert)) != 0;)
        wf_due_by(op, WF_DUE_ALERT, wf_due_id(op, alert), op->time);
}

void wf_cluster_migrate(struct wf_op *op, const Wf__MigrateCommand *c)
{
    bool upgrades = op->s->schema < WF_SCHEMA_4;
    bool from_4 = op->s->schema == WF_SCHEMA_4;
    bool before_8 = op->s->schema < WF_SCHEMA_8;
    bool watched_pushes = wf_has_schema(op, WF_SCHEMA_9);
    bool before_10 = !wf_has_schema(op, WF_SCHEMA_10);
    char schema[16];

    snprintf(schema, sizeof schema, "%u", c->schema);
    if (c->schema <= (uint32_t)op->s->schema)
        wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_SCHEMA_REACHED, "the state has schema version %d",
                  op->s->schema);
    else if (raise_schema(op, c->schema))
        wf_cluster_event(
            op, WF__CLUSTER_ACTION__MIGRATED, "", schema,
            wf_arena_printf(op->arena, "The state went on to schema version %s", schema));
    if (upgrades && wf_has_schema(op, WF_SCHEMA_4))
        wf_mark_set(&op->s->db, WF_MARK_UPGRADED, "", "", op->time);
    // Release 0.3.0 did not do this, and a migration to its schema must have its results.
    if (upgrades && wf_has_schema(op, WF_SCHEMA_5))
        wf_opt_in_require_of_all(op);
    if (from_4 && wf_has_schema(op, WF_SCHEMA_5)) {
        wf_mark_set(&op->s->db, WF_MARK_UPGRADED, "5", "", op->time); // for query/reports/tally.c
        review_alerts_at_primary_pagers(op);
    }
    if (before_8 && wf_has_schema(op, WF_SCHEMA_8)) // for state/status_page/site_reading.c
        wf_mark_set(&op->s->db, WF_MARK_UPGRADED, "8", "", op->time);
    if (!watched_pushes && wf_has_schema(op, WF_SCHEMA_9))
        wf_vitals_migrated(op);
    if (!watched_pushes && wf_has_schema(op, WF_SCHEMA_9))
        wf_service_maintenance_migrated(op);
    if (!watched_pushes && wf_has_schema(op, WF_SCHEMA_9))
        wf_old_merges_look(op);
    if (!watched_pushes && wf_has_schema(op, WF_SCHEMA_9))
        wf_swaps_migrated(op);
    if (!watched_pushes && wf_has_schema(op, WF_SCHEMA_9))
        wf_actions_migrated(op);
    if (before_10 && wf_has_schema(op, WF_SCHEMA_10)) {
        wf_routing_keys_migrated(op);
        wf_probe_headers_migrated(op);
        wf_actions_become_tasks(op);
        wf_incident_times_migrated(op);
    }
}

void wf_cluster_genesis(struct wf_op *op, const Wf__GenesisCommand *c)
{
    struct wf_meta *m = &op->s->meta;

    if (m->genesis) {
        wf_refuse(op, WF_ALREADY_EXISTS, WF_WHY_CLUSTER_EXISTS, "the cluster %s exists already",
                  m->cluster_name);
        return;
    }
    if (c->cluster_id.len != sizeof m->cluster_id) {
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "cluster_id", sizeof m->cluster_id,
                        "cluster_id has %zu bytes, must have %zu", c->cluster_id.len,
                        sizeof m->cluster_id);
        return;
    }
    wf_need_user_name(op, "cluster_name", c->cluster_name);
    check_admins(op, c);
    if (!wf_fits(op))
        return;
    if (c->schema > (uint32_t)op->s->schema && !raise_schema(op, c->schema))
        return;
    m->genesis = true;
    memcpy(m->cluster_id, c->cluster_id.data, sizeof m->cluster_id);
    strcpy(m->cluster_name, c->cluster_name);
    wf_cluster_event(op, WF__CLUSTER_ACTION__CREATED, op->actor->name, c->cluster_name,
                     wf_arena_printf(op->arena, "The cluster %s was created", c->cluster_name));
    for (size_t i = 0; i < c->n_users; i++)
        wf_user_put(op, c->users[i]);
}

void wf_cluster_backup(struct wf_op *op, const Wf__TakeBackupCommand *c)
{
    if (wf_need_user_name(op, "node", c->node))
        wf_cluster_event(op, WF__CLUSTER_ACTION__BACKED_UP, c->node, "",
                         wf_arena_printf(op->arena, "%s took a backup of everything from node %s",
                                         op->display, c->node));
}

// A time to come keeps what was left of it; one that had passed is past now, too.
static void set_back(struct wf_op *op, Google__Protobuf__Timestamp **t, wf_unix_ms before)
{
    wf_unix_ms at = *t ? wf_timestamp_ms(*t) : 0;

    if (at > op->time)
        *t = wf_arena_time(op->arena, at > before ? op->time + (at - before) : op->time);
}

void wf_cluster_set_back(struct wf_op *op, wf_unix_ms before)
{
    struct wf_db *db = &op->s->db;
    int64_t number = 0, by = before - op->time;
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    Wf__Incident *inc;

    wf_due_set_back(op, before);
    wf_activity_set_back(op, by);
    while ((number = wf_db_int(db, 0,
                               "SELECT id FROM incidents WHERE state <> 4 AND id > ?"
                               " ORDER BY id LIMIT 1",
                               "i", number)) != 0 &&
           (inc = wf_incident_read(db, op->arena, (uint64_t)number, false))) {
        set_back(op, &inc->next_sitrep_due_at, before);
        if (inc->rotation)
            set_back(op, &inc->rotation->next_at, before);
        for (size_t i = 0; i < inc->n_roles; i++) {
            if (inc->roles[i]->offer)
                set_back(op, &inc->roles[i]->offer->expires_at, before);
            if (inc->roles[i]->claim)
                set_back(op, &inc->roles[i]->claim->valid_at, before);
        }
        wf_incident_store(op, inc);
        wf_arena_back(op->arena, mark);
        if (op->s->on_busy) // there may be any number
            op->s->on_busy(op->s->busy_ctx);
    }
    wf_tokens_set_back(op, by);
    wf_allowance_set_back(op, by);
    wf_db_run(db, "UPDATE requests SET at = at - ? WHERE at > ?", "ii", by, op->time);
    wf_requests_load(op->s);
    wf_revoked_set_back(op, before);
    wf_grants_set_back(op);
    wf_shifts_set_back(op);
    wf_vitals_set_back(op, by);
    wf_holds_set_back(op, before);
    wf_contacts_set_back(op);
    wf_alerts_set_back(op, by);
    wf_episodes_set_back(op);
    op->s->access++;
    wf_cluster_event(op, WF__CLUSTER_ACTION__CLOCK_SET_BACK, "",
                     wf_arena_printf(op->arena, "%" PRId64, by),
                     wf_arena_printf(op->arena,
                                     "The cluster's time was set back by %" PRId64
                                     " s: it had been ahead, or most clocks are behind now",
                                     by / 1000));
}

void wf_cluster_tick(struct wf_op *op, const Wf__TickCommand *c)
{
    (void)c;
    wf_due_settle(op);
    wf_requests_expire(op->s, op->time);
}
