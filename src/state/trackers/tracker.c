// SPDX-License-Identifier: Apache-2.0
#include "state/trackers/tracker.h"

#include <jansson.h>
#include <string.h>

#include "base/limits/delivery.h"
#include "base/limits/outbound.h"
#include "base/limits/trackers.h"
#include "base/memory.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/origin.h"
#include "domain/pager/secret_loss.h"
#include "domain/pager/tracker.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/db/rows.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/resources/ownership.h"
#include "state/core/resources/things.h"
#include "state/outbound/filter.h"
#include "state/trackers/tickets.h"

enum { SEAL_BYTES = 64 }; // nonce, tag and the key's fingerprint

// --- settings ------------------------------------------------------------------------------------

static void check_url(struct wf_op *op, const char *field, const char *url, size_t min)
{
    if (wf_need_url(op, field, url, min) && strpbrk(url, "@?#"))
        wf_refuse_field(op, WF_WHY_BAD_URL, field, 0,
                        "%s must be the tracker's plain address, without a user, ? or #", field);
}

static void check_extra_fields(struct wf_op *op, const char *text)
{
    static const char *const reserved[] = {"project",     "issuetype", "summary",
                                           "description", "title",     "body"};
    json_error_t error;

    if (!wf_need_text(op, "extra_fields", text, 0, WF_TRACKER_FIELDS_MAX) || !*text)
        return;
    json_t *fields = json_loads(text, JSON_REJECT_DUPLICATES, &error);
    if (!fields && json_error_code(&error) == json_error_out_of_memory)
        wf_out_of_memory("a tracker's fields"); // every node must come to the same verdict
    if (!json_is_object(fields))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "extra_fields", 0,
                        "extra_fields must be a JSON object, such as "
                        "{\"components\": [{\"name\": \"Shop\"}]}");
    for (size_t i = 0; i < sizeof reserved / sizeof *reserved; i++)
        if (json_object_get(fields, reserved[i]))
            wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "extra_fields", 0,
                            "Watchfire sets the field %s itself: remove it", reserved[i]);
    json_decref(fields);
}

// The users need not exist, so that removing a user never makes a file invalid.
static void check_assignees(struct wf_op *op, const Wf__Tracker *t)
{
    if (!wf_need_names_up_to(op, "assignees", t->assignees, t->n_assignees, WF_TRACKER_USERS_MAX))
        return;
    for (size_t i = 0; wf_fits(op) && i < t->n_assignees; i++) {
        const char *entry = t->assignees[i], *account = strchr(entry, '=');
        const char *user = wf_arena_copy(op->arena, entry, strcspn(entry, "="));
        if (!account || !*user || !*++account || strchr(user, ' ') || strchr(" @", *account))
            wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "assignees", 0,
                            "\"%s\" must have the form USER=ACCOUNT, such as ada=ada-lovelace",
                            entry);
        else if (wf_tracker_account_of(t, user) != account)
            wf_refuse_field(op, WF_WHY_TWICE, "assignees", 0,
                            "assignees gives %s two accounts: remove one", user);
    }
}

static void check_jira(struct wf_op *op, const Wf__Tracker *t)
{
    if (!wf_tracker_is_project(t, t->project, strlen(t->project)))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "project", 0,
                        "give the Jira project's key in capital letters, such as OPS for OPS-12");
    if (t->type == WF__TRACKER_TYPE__JIRA_CLOUD && !strchr(t->account, '@'))
        wf_refuse_field(op, WF_WHY_REQUIRED, "account", 0,
                        "Jira Cloud needs the email address of the token's account");
    for (size_t i = 0; wf_fits(op) && i < t->n_labels; i++)
        if (strchr(t->labels[i], ' '))
            wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "labels", 0,
                            "Jira allows no spaces in labels: change \"%s\"", t->labels[i]);
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Tracker *t = (Wf__Tracker *)thing;
    const Wf__Tracker *old =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_tracker, t->name);
    int64_t every_ms;

    if (!wf_need_all_scopes(op, "an issue tracker"))
        return;
    if (!old)
        wf_subscription_need_room(op, wf_tracker_subscription(t->name), WF_TRACKERS_MAX);
    check_url(op, "url", t->url, 1);
    check_url(op, "api_url", t->api_url, 0);
    wf_need_line(op, "account", t->account, 0, WF_ACCOUNT_MAX);
    wf_need_line(op, "issue_type", t->issue_type, 0, WF_NAME_MAX);
    wf_need_names(op, "teams", t->teams, t->n_teams);
    wf_need_names(op, "labels", t->labels, t->n_labels);
    wf_need_names(op, "dropped_as", t->dropped_as, t->n_dropped_as);
    wf_need_duration(op, "every", t->every, WF_TRACKER_EVERY_S, 1, WF_TRACKER_EVERY_MAX_S,
                     &every_ms);
    check_extra_fields(op, t->extra_fields);
    check_assignees(op, t);
    if (t->type == WF__TRACKER_TYPE__UNSPECIFIED)
        wf_refuse_field(op, WF_WHY_REQUIRED, "type", 0,
                        "choose the type: jira-cloud, jira-data-center or github");
    else if (old && old->type != t->type)
        wf_refuse_field(op, WF_WHY_NOT_CHANGEABLE, "type", 0,
                        "the type cannot change: create another issue tracker");
    else if (!wf_tracker_is_github(t))
        check_jira(op, t);
    else if (!wf_tracker_is_project(t, t->project, strlen(t->project)))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "project", 0,
                        "give the repository with its owner, such as example/shop");
}

static void take_ownership(struct wf_op *op, const char *name)
{
    wf_grant_put(op, &(struct wf_new_grant){.kind = WF_GRANT_TRACKER,
                                            .name = name,
                                            .what = "issue tracker",
                                            .role = WF__ROLE__ADMIN});
}

static void delete_secret(struct wf_op *op, const char *name)
{
    wf_db_run(&op->s->db, "DELETE FROM tracker_secrets WHERE tracker = ?", "s", name);
}

static void forget_renaming(struct wf_op *op, const char *name)
{
    struct wf_subscription s = wf_tracker_subscription(name);
    Wf__OutboundStatus *status = wf_outbound_status(&op->s->db, op->arena, s);

    if (!*status->renamed_to)
        return;
    status->renamed_to = "";
    wf_outbound_store_status(op, s, status);
}

static bool differs(const Wf__Tracker *old, const Wf__Tracker *t, const char *field)
{
    return old && !wf_field_equal(
                      protobuf_c_message_descriptor_get_field_by_name(t->base.descriptor, field),
                      &old->base, &t->base);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Tracker *old = before, *t = after;

    if (!t) {
        wf_tickets_disconnect(op, old->name, true);
        wf_outbound_forget(op, wf_tracker_subscription(old->name));
        delete_secret(op, old->name);
        return;
    }
    if (!old || wf_loses_secrets(before, after)) {
        delete_secret(op, t->name);
        take_ownership(op, t->name);
    }
    if (old && !wf_same_origin(old->url, t->url)) // the same IDs are other tickets there
        wf_tickets_disconnect(op, t->name, false);
    if (differs(old, t, "project") || differs(old, t, "url"))
        forget_renaming(op, t->name);
    if (differs(old, t, "assignees") || differs(old, t, "allow_public"))
        wf_tickets_assign_again(op, t->name);
    if (t->disabled)
        wf_outbound_discard(op, wf_tracker_subscription(t->name), NULL); // ends its alert
    wf_tickets_retry_now(op, t->name);
}

static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__Tracker *t = (Wf__Tracker *)thing;

    t->condition = wf_outbound_status(r->db, &r->arena, wf_tracker_subscription(t->name));
    t->condition->has_secret =
        wf_db_int(r->db, 0, "SELECT 1 FROM tracker_secrets WHERE tracker = ?", "s", t->name) != 0;
    t->condition->pending = (uint32_t)wf_db_int(
        r->db, 0, "SELECT count(*) FROM tickets WHERE tracker = ? AND next_at > 0", "s", t->name);
}

const struct wf_kind wf_kind_tracker = {
    .service = &wf__tracker_service__descriptor,
    .type = &wf__tracker__descriptor,
    .names = {{.field = "teams", .kind = &wf_kind_team}},
    .check = check,
    .changed = changed,
    .complete = complete,
};

void wf_tracker_secret_set(struct wf_op *op, const Wf__SetTrackerSecretCommand *c)
{
    struct wf_db *db = &op->s->db;

    if (!wf_need_all_scopes(op, "an issue tracker's token"))
        return;
    ProtobufCMessage *t = wf_need_thing(op, &wf_kind_tracker, "name", c->name);
    if (!t || !wf_need_range(op, "sealed", c->sealed.len, 0, WF_SECRET_MAX + SEAL_BYTES))
        return;
    if (c->sealed.len > 0)
        wf_db_run(db, "REPLACE INTO tracker_secrets VALUES(?, ?)", "sb", c->name, c->sealed.data,
                  c->sealed.len);
    else
        delete_secret(op, c->name);
    // The event has a copy, so the revision stays and an open editor sees no conflict.
    wf_thing_event(op, WF__CONFIG_ACTION__UPDATED, t,
                   wf_arena_printf(op->arena, "%s %s the token of the issue tracker %s",
                                   op->display, c->sealed.len > 0 ? "set" : "removed", c->name));
    wf_tickets_retry_now(op, c->name);
    // A suspended tracker may have an attacker's URL.
    if (c->sealed.len > 0 &&
        !wf_orphaned(db, wf_subscription_id(op->arena, wf_tracker_subscription(c->name))))
        take_ownership(op, c->name);
}

// --- choosing ------------------------------------------------------------------------------------

const Wf__Tracker *wf_tracker_after(struct wf_db *db, struct wf_arena *a, const char *after)
{
    const char *name = wf_thing_after(db, a, &wf_kind_tracker, after);

    return name ? (void *)wf_thing_find(db, a, &wf_kind_tracker, name) : NULL;
}

static bool has_member(struct wf_db *db, const Wf__Tracker *t, const char *user)
{
    for (size_t i = 0; i < t->n_teams; i++)
        if (wf_team_has(db, t->teams[i], user))
            return true;
    return false;
}

const char *wf_incident_team(struct wf_op *op, const Wf__Incident *inc)
{
    const char *team = "";

    for (size_t i = 0; i < inc->n_services; i++) {
        const Wf__Service *s =
            (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_service, inc->services[i]);
        const char *of = !s ? "" : *s->team ? s->team : s->owner_team;
        if (*of && *team && strcmp(of, team) != 0)
            return "";
        team = *of ? of : team;
    }
    return team;
}

const Wf__Tracker *wf_tracker_for(struct wf_op *op, const Wf__Incident *inc, const Wf__Action *x)
{
    struct wf_db *db = &op->s->db;
    const char *team = *x->team ? x->team : wf_incident_team(op, inc);
    bool is_teams_work = *x->team || (*team && wf_team_has(db, team, x->owner));
    const Wf__Tracker *for_all = NULL, *of_owner = NULL, *t;
    size_t n_of_owner = 0;

    for (const char *name = ""; (t = wf_tracker_after(db, op->arena, name)); name = t->name) {
        if (is_teams_work && wf_list_contains(t->teams, t->n_teams, team))
            return t;
        if (t->n_teams == 0 && !for_all)
            for_all = t;
        if (!*x->team && has_member(db, t, x->owner)) {
            of_owner = t;
            n_of_owner++;
        }
    }
    return n_of_owner == 1 ? of_owner : for_all;
}

// --- status --------------------------------------------------------------------------------------

void wf_tracker_test(struct wf_op *op, const Wf__TestTrackerRequest *r)
{
    struct wf_subscription s = wf_tracker_subscription(r->name);

    if (!wf_need_thing(op, &wf_kind_tracker, "name", r->name) || !wf_outbound_begin_test(op, s))
        return;
    Wf__OutboundStatus *status = wf_outbound_status(&op->s->db, op->arena, s);
    status->pending_tests = 1;
    wf_outbound_store_status(op, s, status);
    wf_tickets_retry_now(op, r->name); // the admin may have repaired something in the tracker
}

// status->failure keeps the time of the first failure in a row.
static void note_failure(struct wf_op *op, struct wf_subscription s, Wf__OutboundStatus *status,
                         bool refused)
{
    Wf__OutboundResult *r = wf_arena_clone(op->arena, &status->last->base);

    if (status->failure)
        r->at = status->failure->at;
    status->failure = r;
    if (refused || wf_timestamp_ms(r->at) <= op->time - WF_OUTBOUND_ALERT_MS)
        wf_outbound_raise_alert(op, s, r->detail);
}

void wf_tracker_note_result(struct wf_op *op, const Wf__TrackerReportCommand *c,
                            const char *incident_id)
{
    struct wf_subscription s = wf_tracker_subscription(c->tracker);
    Wf__OutboundStatus *status = wf_outbound_status(&op->s->db, op->arena, s);
    Wf__OutboundResult *r = WF_NEW(op->arena, Wf__OutboundResult, wf__outbound_result__init);

    r->at = wf_arena_time(op->arena, op->time);
    r->ok = c->outcome != WF__TRACKER_OUTCOME__FAILED && !c->refused;
    r->detail = wf_signal_line(op->arena, c->detail, WF_TRACKER_DETAIL_MAX);
    r->incident_id = incident_id;
    status->last = r;
    if (c->outcome == WF__TRACKER_OUTCOME__POLLED)
        status->polled_at = wf_arena_time(op->arena, c->polled_at_ms);
    if (c->outcome == WF__TRACKER_OUTCOME__POLLED ||
        (c->outcome == WF__TRACKER_OUTCOME__TESTED && r->ok))
        status->renamed_to = wf_signal_line(op->arena, c->renamed_to, WF_TICKET_KEY_MAX);
    if (c->outcome == WF__TRACKER_OUTCOME__TESTED) {
        status->last_test = r;
        status->pending_tests = 0;
    } else if (!r->ok) {
        note_failure(op, s, status, c->refused);
    } else if (status->failure && !wf_tickets_are_failing(&op->s->db, c->tracker)) {
        wf_outbound_clear_failure(op, s, status, NULL);
    }
    wf_outbound_store_status(op, s, status);
}
