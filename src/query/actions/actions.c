// SPDX-License-Identifier: Apache-2.0
#include "query/actions/actions.h"

#include <string.h>

#include "query/actions/trial.h"
#include "state/core/methods.h"
#include "state/core/queries/reader.h"

enum { OBJECTS_MAX = 200, OBJECTS_WITH_TARGETS_MAX = 10, ACTIONS_MAX = 32 };
// For each action. A storm can have a hundred times as many alerts to merge into.
enum { CANDIDATES_MAX = 2000 };
// Degraded mode's copy is read on the loop.
enum { CANDIDATES_OF_COPY_MAX = 100 };

static const struct kind {
    const char *prefix;
    bool (*try)(struct wf_trial *t, const char *id);
    const char *read; // a token's scopes must allow this method
} kinds[] = {
    {"alert/", wf_try_alert, "/watchfire.v1.AlertService/GetAlert"},
    {"incident/", wf_try_incident, "/watchfire.v1.IncidentService/GetIncident"},
    {"maintenance/", wf_try_maintenance, "/watchfire.v1.MaintenanceService/GetMaintenance"},
    {"override/", wf_try_override, "/watchfire.v1.ScheduleService/GetShifts"},
    {"schedule/", wf_try_schedule, "/watchfire.v1.ScheduleService/GetSchedule"},
    {"service/", wf_try_service, "/watchfire.v1.ServiceService/GetService"},
    {"server/", wf_try_server, "/watchfire.v1.ClusterService/GetClusterStatus"},
};

static const struct kind *kind_of(const char *object)
{
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        if (strncmp(object, kinds[i].prefix, strlen(kinds[i].prefix)) == 0)
            return &kinds[i];
    return NULL;
}

static Wf__ObjectActions *try_object(struct wf_trial *t, const char *object)
{
    const struct kind *kind = kind_of(object);

    t->out = WF_NEW(t->op.arena, Wf__ObjectActions, wf__object_actions__init);
    t->out->object = object;
    t->op.incident = NULL;
    t->op.private_incident = 0;
    return kind && kind->try(t, object + strlen(kind->prefix)) ? t->out : NULL;
}

static int check_request(const Wf__GetAllowedActionsRequest *q, struct wf_err *err)
{
    int max = q->with_targets ? OBJECTS_WITH_TARGETS_MAX : OBJECTS_MAX;

    if (q->n_objects > (size_t)max)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY,
                              "objects has %zu entries: ask for at most %d at once", q->n_objects,
                              max);
    if (q->n_actions > ACTIONS_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY,
                              "actions has %zu entries: name at most %d, or none for all",
                              q->n_actions, ACTIONS_MAX);
    for (size_t i = 0; i < q->n_objects; i++)
        if (!kind_of(q->objects[i]))
            return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_NAME,
                                  "objects[%zu] is not KIND/ID: the kinds are alert, incident, "
                                  "maintenance, override, schedule, service and server",
                                  i);
    return WF_OK;
}

// An object's status is part of the object, and targets name resources of every kind.
static int check_scopes(const Wf__GetAllowedActionsRequest *q, const struct wf_principal *who,
                        struct wf_err *err)
{
    int rc = WF_OK;

    if (who->n_scopes == 0)
        return WF_OK;
    if (q->with_targets)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_OUT_OF_SCOPE,
                              "with_targets needs a token without scopes");
    for (size_t i = 0; rc == WF_OK && i < q->n_objects; i++)
        rc = wf_check_call(who, kind_of(q->objects[i])->read, WF__ROLE__VIEWER, err);
    return rc;
}

int wf_query_allowed_actions(struct wf_state_reader *r, const Wf__GetAllowedActionsRequest *q,
                             ProtobufCMessage **out, struct wf_err *err)
{
    static const struct wf_principal nobody = {0};
    Wf__GetAllowedActionsResponse *answer =
        WF_NEW(&r->arena, Wf__GetAllowedActionsResponse, wf__get_allowed_actions_response__init);
    struct wf_trial t;
    int rc = check_request(q, err);

    if (rc == WF_OK && r->caller)
        rc = check_scopes(q, r->caller, err);
    if (rc != WF_OK)
        return rc;
    answer->objects = wf_reader_rows(r, q->n_objects);
    wf_trial_open(&t, r, r->caller ? r->caller : &nobody);
    t.with_targets = q->with_targets;
    t.only = q->actions;
    t.n_only = q->n_actions;
    t.candidates_max = r->state->alone ? CANDIDATES_OF_COPY_MAX : CANDIDATES_MAX;
    for (size_t i = 0; i < q->n_objects; i++)
        if ((answer->objects[answer->n_objects] = try_object(&t, q->objects[i])))
            answer->n_objects++;
    wf_trial_close(&t);
    // The copy for degraded mode lacks resolved alerts. The caller then asks the real state.
    if (r->state->alone && answer->n_objects == 0)
        return wf_fail(err, WF_NOT_FOUND, "this server's copy has none of these objects");
    *out = &answer->base;
    return WF_OK;
}

const Wf__ObjectActions *wf_allowed_actions(struct wf_state_reader *r,
                                            const struct wf_principal *who, const char *object,
                                            bool with_targets)
{
    struct wf_trial t;

    wf_trial_open(&t, r, who);
    t.with_targets = with_targets;
    const Wf__ObjectActions *actions = try_object(&t, object);
    wf_trial_close(&t);
    return actions;
}

const Wf__ObjectAction *wf_allowed_targets(struct wf_state_reader *r,
                                           const struct wf_principal *who, const char *object,
                                           const char *action)
{
    struct wf_trial t;

    wf_trial_open(&t, r, who);
    t.with_targets = true;
    t.only = &action;
    t.n_only = 1;
    t.lists_untried = true;
    t.candidates_max = CANDIDATES_MAX;
    const Wf__ObjectActions *actions = try_object(&t, object);
    wf_trial_close(&t);
    return wf_action_possible(actions, action);
}

const Wf__ObjectAction *wf_action_possible(const Wf__ObjectActions *actions, const char *name)
{
    for (size_t i = 0; actions && i < actions->n_actions; i++)
        if (strcmp(actions->actions[i]->name, name) == 0 && !*actions->actions[i]->refusal_reason)
            return actions->actions[i];
    return NULL;
}
