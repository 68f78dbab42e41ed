// SPDX-License-Identifier: Apache-2.0
#include "query/preview/offline_check.h"

#include <string.h>

#include "base/limits/schedules.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/accounts/accounts.h"
#include "state/auth/access.h"
#include "state/auth/login_email.h"
#include "state/auth/principal.h"
#include "state/auth/users.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/savepoint.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/members/settings.h"
#include "state/oncall/overrides.h"
#include "state/integrations/routing_keys.h"

int wf_offline_open(struct wf_state **out, wf_unix_ms now, struct wf_err *err)
{
    struct wf_state *s;
    int rc = wf_state_open(&s, NULL, err);

    if (rc != WF_OK)
        return rc;
    if (wf_schema_version(&s->db) < WF_SCHEMA_VERSION)
        wf_schema_raise(&s->db, WF_SCHEMA_VERSION);
    wf_db_run(&s->db, "BEGIN", "");
    wf_state_load(s);
    s->meta.time = now;
    if ((rc = wf_db_fault(&s->db, err)) == WF_OK)
        *out = s;
    else
        wf_state_close(s);
    return rc;
}

// Stores an empty resource, for rules that end as soon as it is missing.
static void assume_resource(struct wf_op *op, const struct wf_kind *k, const char *field,
                            const char *name)
{
    const ProtobufCFieldDescriptor *kind =
        protobuf_c_message_descriptor_get_field_by_name(&wf__config_changed__descriptor, field);
    ProtobufCMessage *m = wf_arena_message(op->arena, k->type);

    if (!wf_need_line(op, field, name, 1, WF_USER_NAME_MAX))
        return;
    *(const char **)wf_field_at(m, "name") = name;
    struct wf_bytes doc = wf_row_pack(op->arena, m);
    wf_db_run(&op->s->db, "INSERT INTO things VALUES(?, ?, 1, 0, '', ?)", "isb", (int64_t)kind->id,
              name, doc.data, doc.len);
}

static bool create_user(struct wf_op *op, const char *name, Wf__ActorKind kind)
{
    Wf__GrantRoleRequest r = WF__GRANT_ROLE_REQUEST__INIT;

    r.name = name;
    r.kind = kind;
    r.role = WF__ROLE__RESPONDER;
    wf_role_grant(op, &r);
    return wf_fits(op);
}

static void check_user(struct wf_op *op, Wf__User *user)
{
    Wf__UpdateUserRequest r = WF__UPDATE_USER_REQUEST__INIT;

    if (!create_user(op, user->name, user->kind))
        return;
    user->role = WF__ROLE__UNSPECIFIED;
    user->kind = WF__ACTOR_KIND__UNSPECIFIED;
    r.user = user;
    wf_user_update(op, &r);
}

static void check_contacts(struct wf_op *op, const Wf__UserContacts *c)
{
    Wf__ProposeContactsRequest r = WF__PROPOSE_CONTACTS_REQUEST__INIT;

    r.user = c->name;
    r.contacts = c->methods;
    r.n_contacts = c->n_methods;
    if (create_user(op, c->name, WF__ACTOR_KIND__USER) &&
        (!*c->login_email || wf_need_login_email(op, c->name, c->login_email)))
        wf_contacts_propose(op, &r);
}

static void check_override(struct wf_op *op, Wf__Override *o)
{
    Wf__CreateOverrideRequest r = WF__CREATE_OVERRIDE_REQUEST__INIT;

    r.override = o;
    assume_resource(op, &wf_kind_schedule, "schedule", o->schedule);
    if (wf_fits(op))
        wf_override_create(op, &r);
}

static void check_key(struct wf_op *op, const Wf__HashedKey *key)
{
    Wf__CreateRoutingKeyCommand c = WF__CREATE_ROUTING_KEY_COMMAND__INIT;

    c.service = key->service;
    c.name = key->name;
    c.secret_hash = key->sha256;
    c.type = key->type;
    c.scopes = key->scopes;
    c.n_scopes = key->n_scopes;
    assume_resource(op, &wf_kind_service, "service", key->service);
    if (wf_fits(op))
        wf_routing_key_create(op, &c);
}

static void check_settings(struct wf_op *op, Wf__ClusterSettings *settings)
{
    Wf__UpdateSettingsRequest r = WF__UPDATE_SETTINGS_REQUEST__INIT;

    settings->self_monitoring_policy = "";
    r.settings = settings;
    r.update_mask = wf_settings_differences(op, settings);
    if (r.update_mask->n_paths > 0)
        wf_settings_update(op, &r);
}

static void run_rules(struct wf_op *op, ProtobufCMessage *m)
{
    const struct wf_kind *kind = wf_kind_of_type(op->s, m->descriptor);

    if (kind) {
        // The team can come from the cluster: from the stored owner, or from a route's service.
        if (wf_field_flag(m, "team_holidays"))
            *(const char **)wf_field_at(m, "owner_team") = "any";
        wf_need_line(op, "display_name", wf_field_text(m, "display_name"), 0, WF_NAME_MAX);
        kind->check(op, m);
    } else if (m->descriptor == &wf__user__descriptor) {
        check_user(op, (Wf__User *)m);
    } else if (m->descriptor == &wf__user_contacts__descriptor) {
        check_contacts(op, (Wf__UserContacts *)m);
    } else if (m->descriptor == &wf__override__descriptor) {
        check_override(op, (Wf__Override *)m);
    } else if (m->descriptor == &wf__hashed_key__descriptor) {
        check_key(op, (Wf__HashedKey *)m);
    } else if (m->descriptor == &wf__cluster_settings__descriptor) {
        check_settings(op, (Wf__ClusterSettings *)m);
    }
}

// True if the cause is that the state has no other resources, time zones, servers or planned shifts.
static bool depends_on_cluster(const ProtobufCMessage *m, const Wf__Violation *v)
{
    bool modem = m->descriptor == &wf__provider__descriptor &&
                 ((const Wf__Provider *)m)->vendor == WF__VENDOR__GAMMU;

    if (wf_reason_is(v->reason, WF_WHY_OUT_OF_RANGE))
        return (modem && strcmp(v->field, "nodes") == 0) ||
               (strcmp(v->field, "override.ends_at") == 0 && v->limit == WF_SHIFTS_DAYS);
    return wf_reason_is(v->reason, WF_WHY_UNKNOWN_NAME) ||
           wf_reason_is(v->reason, WF_WHY_UNKNOWN_USER) ||
           wf_reason_is(v->reason, WF_WHY_UNKNOWN_TIME_ZONE);
}

void wf_offline_check(struct wf_state *s, const ProtobufCMessage *resource,
                      void (*report)(void *ctx, const char *field, const char *message), void *ctx)
{
    static const struct wf_principal admin = {
        .name = "(offline)", .kind = WF__ACTOR_KIND__USER, .role = WF__ROLE__ADMIN};
    const void *end = wf_field_message(resource, "ends_at");
    Wf__Caller caller = WF__CALLER__INIT;
    Wf__Command command = WF__COMMAND__INIT;
    struct wf_op op = {.s = s,
                       .arena = &s->arena,
                       .time = s->meta.time,
                       .cmd = &command,
                       .self = WF__ACTOR__INIT,
                       .actor = &op.self,
                       .within = "",
                       .result = WF__RESULT__INIT,
                       .detail = WF__ERROR_DETAIL__INIT};

    if (end && wf_timestamp_ms(end) <= op.time) // apply does not create it
        return;
    command.caller = &caller;
    wf_arena_reset(op.arena);
    wf_act_as(&op, &admin);
    struct wf_meta before = wf_apply_try(&op);
    run_rules(&op, wf_arena_clone(op.arena, resource));
    for (size_t i = 0; i < op.detail.n_violations; i++)
        if (!depends_on_cluster(resource, op.detail.violations[i]))
            report(ctx, op.detail.violations[i]->field, op.result.messages[i]);
    wf_apply_take_back(&op, &before);
}
