// SPDX-License-Identifier: Apache-2.0
// The read methods. Each answer is built in the reader's arena from one snapshot, then copied with
// the default allocator for the caller.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "proto/time.h"
#include "query/actions/actions.h"
#include "query/outages/silent_sources.h"
#include "query/postmortems/follow_ups.h"
#include "state/accounts/accounts.h"
#include "state/accounts/deactivation.h"
#include "query/accounts/offboardings.h"
#include "query/audit/audit_log.h"
#include "query/audit/evidence.h"
#include "state/auth/access.h"
#include "state/auth/former_users.h"
#include "state/auth/grants.h"
#include "state/auth/oidc.h"
#include "state/auth/revoked.h"
#include "state/auth/sessions.h"
#include "state/auth/tokens.h"
#include "state/core/method_table.h"
#include "state/core/resources/display_names.h"
#include "state/core/events/events.h"
#include "state/core/queries/list_search.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/customers/affected.h"
#include "state/customers/tickets.h"
#include "query/incident/assigned_tasks.h"
#include "state/incident/incident.h"
#include "state/incident/sitrep.h"
#include "state/members/key_rotation.h"
#include "state/members/settings.h"
#include "state/members/stand_ins.h"
#include "state/oncall/calendars.h"
#include "state/oncall/holidays.h"
#include "state/oncall/shifts.h"
#include "state/oncall/time_off.h"
#include "state/oncall/user_shifts.h"
#include "state/alerts/alerts.h"
#include "state/alerts/ledger.h"
#include "state/responders/team_choice.h"
#include "state/providers/condition.h"
#include "query/notifications/contact_card.h"
#include "state/contact_methods/contacts.h"
#include "state/hotlines/calls.h"
#include "state/integrations/key_settings.h"
#include "state/integrations/routing_keys.h"
#include "state/policies/conflicts.h"
#include "state/services/lifecycle.h"
#include "state/policies/policy.h"
#include "state/policies/risks.h"
#include "state/services/runbook.h"
#include "state/alerts/alert_notes.h"
#include "query/alerts/alert_search.h"
#include "query/outages/dependency_graph.h"
#include "query/outages/outage.h"
#include "query/oncall/handoff.h"
#include "query/alerts/service_activity.h"
#include "state/services/service_changes.h"
#include "state/change_sets/import_records.h"
#include "state/postmortems/actions.h"
#include "state/drills/drill.h"
#include "state/commander/loop.h"
#include "state/postmortems/postmortem.h"
#include "state/postmortems/postmortem_history.h"
#include "state/probes/probe.h"
#include "query/probes/probe_failures.h"
#include "state/probes/silenced.h"
#include "state/redaction/redaction.h"
#include "query/incident/brief.h"
#include "query/alerts/overview.h"
#include "query/reports/go_live.h"
#include "state/retention/retention.h"
#include "query/oncall/team_timeline.h"
#include "state/scim/scim.h"
#include "query/status_page/entry_reading.h"
#include "state/status_page/status.h"
#include "state/outbound/stakeholder.h"
#include "state/backup_pager/link.h"
#include "state/status_page/subscribers.h"

static int get_incident(struct wf_state_reader *r, const char *id, Wf__Incident **inc,
                        struct wf_err *err)
{
    uint64_t number;
    int rc = wf_reader_need_incident(r, id, &number, err);

    if (rc != WF_OK)
        return rc;
    *inc = wf_incident_read(r->db, &r->arena, number, true);
    return *inc ? WF_OK : wf_db_fault(r->db, err);
}

#define ANSWER(type_, init_) type_ *answer = WF_NEW(&r->arena, type_, init_)

// --- incidents ----------------------------------------------------------------------------------

static int query_incident(struct wf_state_reader *r, const Wf__GetIncidentRequest *q,
                          ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__GetIncidentResponse, wf__get_incident_response__init);

    *out = &answer->base;
    return get_incident(r, q->incident_id, &answer->incident, err);
}

static int query_incidents(struct wf_state_reader *r, const Wf__ListIncidentsRequest *req,
                           ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__ListIncidentsResponse, wf__list_incidents_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc != WF_OK)
        return rc;
    answer->incidents = wf_reader_rows(r, page.size);
    sqlite3_stmt *q =
        req->open
            ? wf_db_query(r->db,
                          "SELECT id FROM incidents WHERE state <> 4 AND id < ?"
                          " ORDER BY id DESC LIMIT ?",
                          "ii", page.below, (int64_t)page.size + 1)
            : wf_db_query(r->db, "SELECT id FROM incidents WHERE id < ? ORDER BY id DESC LIMIT ?",
                          "ii", page.below, (int64_t)page.size + 1);
    while (wf_db_next(r->db, q)) {
        int64_t id = sqlite3_column_int64(q, 0);
        Wf__Incident *inc = wf_incident_read(r->db, &r->arena, (uint64_t)id, true);
        if (!inc || !wf_page_take(&page, &inc->base, id))
            break;
        answer->incidents[answer->n_incidents++] = inc;
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}

// --- what belongs to an incident ----------------------------------------------------------------

// Returns the next event of a page, or NULL at its end. The query returns seq and key.
static Wf__Event *next_on_page(struct wf_state_reader *r, sqlite3_stmt *q, struct wf_page *page,
                               bool without_postmortem_text)
{
    enum { OMITTED_SHARE = 16 }; // omitted text counts a little, because it was read

    if (!wf_db_next(r->db, q))
        return NULL;
    Wf__Event *e = wf_event_read(r->db, &r->arena, (uint64_t)sqlite3_column_int64(q, 0));
    if (e && without_postmortem_text)
        page->bytes += wf_postmortem_omit_text(e) / OMITTED_SHARE;
    if (e && wf_page_take(page, &e->base, sqlite3_column_int64(q, 1)))
        return e;
    wf_db_done(q);
    return NULL;
}

// Each row is looked up by itself: any number of older versions may lie between two.
static Wf__Event *next_sitrep(struct wf_state_reader *r, const Wf__ListSitrepsRequest *req,
                              uint64_t incident, struct wf_page *page)
{
    int64_t below = page->n > 0 ? page->last : page->below;
    int64_t number = below >> 32, version = req->all_versions ? below & UINT32_MAX : 0;

    if (req->number != 0 && number > req->number) {
        number = req->number;
        version = INT64_MAX;
    }
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT seq, number << 32 | version FROM sitreps WHERE incident = ? AND number >= ?"
        " AND (number, version) < (?, ?) ORDER BY number DESC, version DESC",
        "iiii", (int64_t)incident, (int64_t)req->number, number, version);
    Wf__Event *e = next_on_page(r, q, page, false);

    wf_db_done(q);
    return e;
}

static int query_sitreps(struct wf_state_reader *r, const Wf__ListSitrepsRequest *req,
                         ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__ListSitrepsResponse, wf__list_sitreps_response__init);
    struct wf_page page;
    uint64_t number;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc == WF_OK)
        rc = wf_reader_need_incident(r, req->incident_id, &number, err);
    if (rc != WF_OK)
        return rc;
    answer->sitreps = wf_reader_rows(r, page.size);
    for (Wf__Event *e; (e = next_sitrep(r, req, number, &page));)
        if (e->what_case == WF__EVENT__WHAT_SITREP)
            answer->sitreps[answer->n_sitreps++] = e->sitrep;
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}

static int query_status(struct wf_state_reader *r, const Wf__ListStatusPostsRequest *req,
                        ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__ListStatusPostsResponse, wf__list_status_posts_response__init);
    struct wf_page page;
    uint64_t number;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc == WF_OK)
        rc = wf_reader_need_incident(r, req->incident_id, &number, err);
    if (rc != WF_OK)
        return rc;
    answer->posts = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT seq, number FROM status_posts WHERE incident = ?"
                                  " AND number < ? ORDER BY number DESC LIMIT ?",
                                  "iii", (int64_t)number, page.below, (int64_t)page.size + 1);
    for (Wf__Event *e; (e = next_on_page(r, q, &page, false));)
        if (wf_status_of(e))
            answer->posts[answer->n_posts++] = wf_status_of(e);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}

static Google__Protobuf__Duration *sitrep_interval(struct wf_state_reader *r,
                                                   const Wf__Incident *inc)
{
    Google__Protobuf__Duration *interval = wf_arena_alloc(&r->arena, sizeof *interval);
    int64_t s = wf_sitrep_interval_s(r->db, &r->arena, wf_incident_number(inc->id));

    wf_duration_init(interval,
                     1000 * (s != 0 ? s : wf_first_sitrep_interval_s(r->db, &r->arena, inc)));
    return interval;
}

static int query_brief(struct wf_state_reader *r, const Wf__GetBriefRequest *req,
                       ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__GetBriefResponse, wf__get_brief_response__init);
    int rc = get_incident(r, req->incident_id, &answer->incident, err);

    if (rc != WF_OK)
        return rc;
    uint64_t number = wf_incident_number(answer->incident->id);
    answer->sitrep = wf_sitrep_read(r->db, &r->arena, number, 0);
    answer->sitrep_interval = sitrep_interval(r, answer->incident);
    answer->status = wf_status_newest(r->db, &r->arena, number);
    wf_entry_brief(r->db, &r->arena, answer);
    wf_brief_fill(r, number, answer);
    *out = &answer->base;
    return WF_OK;
}

// Answers with everything except the caller, whom the front adds.
static int query_overview(struct wf_state_reader *r, const Wf__GetOverviewRequest *req,
                          ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__GetOverviewResponse, wf__get_overview_response__init);

    (void)req;
    (void)err;
    wf_overview_fill(r->db, &r->arena, answer);
    *out = &answer->base;
    return WF_OK;
}

// --- the log ------------------------------------------------------------------------------------

// Fills a page of events. It continues after the last event of the previous page, which is in the
// token.
static void list_events(struct wf_state_reader *r, const Wf__ListEventsRequest *req,
                        uint64_t incident, struct wf_page *page, Wf__Event **out)
{
    int64_t limit = (int64_t)page->size + 1, after = (int64_t)req->after_seq;
    int64_t before = req->before_seq - 1 < INT64_MAX ? (int64_t)req->before_seq : INT64_MAX;

    if (page->below != INT64_MAX && req->newest_first)
        before = page->below < before ? page->below : before;
    else if (page->below != INT64_MAX)
        after = page->below > after ? page->below : after;
    if (incident == 0) {
        wf_events_page(r->db, &r->arena, after, before, req->newest_first, page, out);
        return;
    }
    sqlite3_stmt *q =
        req->newest_first
            ? wf_db_query(r->db,
                          "SELECT seq, seq FROM events WHERE incident = ? AND seq > ? AND seq < ?"
                          " ORDER BY seq DESC LIMIT ?",
                          "iiii", (int64_t)incident, after, before, limit)
            : wf_db_query(r->db,
                          "SELECT seq, seq FROM events WHERE incident = ? AND seq > ? AND seq < ?"
                          " ORDER BY seq LIMIT ?",
                          "iiii", (int64_t)incident, after, before, limit);
    for (Wf__Event *e; (e = next_on_page(r, q, page, req->without_postmortem_text));)
        *out++ = e;
}

static int query_events(struct wf_state_reader *r, const Wf__ListEventsRequest *req,
                        ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__ListEventsResponse, wf__list_events_response__init);
    struct wf_page page;
    uint64_t incident = 0;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc == WF_OK && req->after_seq > INT64_MAX)
        rc = wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                            "after_seq: greater than any event's");
    if (rc == WF_OK && req->incident_id[0] != '\0')
        rc = wf_reader_need_incident(r, req->incident_id, &incident, err);
    // A node that is behind may not have this event yet.
    if (rc == WF_OK && !(req->read && req->read->stale))
        rc = wf_state_check_place(r, req->after_seq, NULL, err);
    if (rc != WF_OK)
        return rc;
    answer->events = wf_reader_rows(r, page.size);
    list_events(r, req, incident, &page, answer->events);
    answer->n_events = page.n;
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}

// --- access -------------------------------------------------------------------------------------

static int query_tokens(struct wf_state_reader *r, const Wf__ListTokensRequest *req,
                        ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__ListTokensResponse, wf__list_tokens_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc != WF_OK)
        return rc;
    answer->tokens = wf_reader_rows(r, page.size);
    sqlite3_stmt *q =
        req->owner[0] != '\0'
            ? wf_db_query(r->db,
                          "SELECT " WF_TOKEN_COLUMNS
                          " WHERE t.owner = ? AND t.id < ? AND t.method = 0"
                          " ORDER BY t.id DESC LIMIT ?",
                          "sii", req->owner, page.below, (int64_t)page.size + 1)
            : wf_db_query(r->db,
                          "SELECT " WF_TOKEN_COLUMNS
                          " WHERE t.id < ? AND t.method = 0 ORDER BY t.id DESC LIMIT ?",
                          "ii", page.below, (int64_t)page.size + 1);
    while (wf_db_next(r->db, q)) {
        Wf__Token *t = wf_token_row(&r->arena, q);
        if (!wf_page_take(&page, &t->base, sqlite3_column_int64(q, 0)))
            break;
        answer->tokens[answer->n_tokens++] = t;
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}

static int query_command_role(struct wf_state_reader *r, const Wf__GetCommandRoleRequest *req,
                              ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__GetCommandRoleResponse, wf__get_command_role_response__init);

    (void)req;
    (void)err;
    answer->role = wf_command_role(r->db);
    *out = &answer->base;
    return WF_OK;
}

static int query_user(struct wf_state_reader *r, const Wf__GetUserRequest *req,
                      ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__GetUserResponse, wf__get_user_response__init);

    answer->user = wf_user_read(r->db, &r->arena, req->name);
    *out = &answer->base;
    if (answer->user)
        wf_user_complete(r->db, &r->arena, answer->user);
    if (answer->user || r->db->broken)
        return WF_OK;
    return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "there is no user \"%s\"",
                          wf_arena_cut(&r->arena, req->name, WF_USER_NAME_MAX));
}

static Wf__User *removed_user_row(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q)
{
    Wf__User *u = WF_NEW(a, Wf__User, wf__user__init);

    u->name = wf_arena_text(a, wf_db_text(q, 0));
    u->display_name = wf_arena_text(a, wf_db_text(q, 1));
    u->removal = wf_former_user_removal(db, a, u->name);
    return u;
}

// Lists users by name. The page token is the last name of the previous page.
static int query_users(struct wf_state_reader *r, const Wf__ListUsersRequest *req,
                       ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__ListUsersResponse, wf__list_users_response__init);
    struct wf_page page;
    struct wf_list_search search;
    const char *last = "";
    int rc = wf_page_begin(&page, req->page_size, "", err);

    if (rc != WF_OK || (rc = wf_list_search_begin(&search, &r->arena, &req->base, err)) != WF_OK)
        return rc;
    answer->users = wf_reader_rows(r, page.size);
    *out = &answer->base;
    if (req->removed && wf_schema_version(r->db) < WF_SCHEMA_4)
        return WF_OK;
    sqlite3_stmt *q =
        req->removed
            ? wf_db_query(
                  r->db,
                  "SELECT name, display_name FROM removed_users r WHERE name > ? AND NOT EXISTS"
                  " (SELECT 1 FROM users WHERE name = r.name) ORDER BY name",
                  "s", req->page_token)
            : wf_db_query(r->db,
                          "SELECT " WF_USER_COLUMNS
                          " WHERE name > ?1 AND (?2 = 0 OR kind = ?2) ORDER BY name LIMIT ?3",
                          "sii", req->page_token, (int64_t)req->kind,
                          (int64_t)WF_LIST_SEARCH_ROWS + 1);
    while (wf_db_next(r->db, q) && !(page.more = wf_list_search_exhausted(&search))) {
        Wf__User *u =
            req->removed ? removed_user_row(r->db, &r->arena, q) : wf_user_row(&r->arena, q);
        if (wf_list_search_matches(&search, &u->base)) {
            wf_user_complete(r->db, &r->arena, u);
            if (!wf_page_take(&page, &u->base, 0))
                break;
            answer->users[answer->n_users++] = u;
        }
        last = u->name;
    }
    wf_db_done(q);
    answer->next_page_token = page.more ? last : "";
    return WF_OK;
}

static int query_revoked(struct wf_state_reader *r, const Wf__ListRevokedCertificatesRequest *req,
                         ProtobufCMessage **out, struct wf_err *err)
{
    ANSWER(Wf__ListRevokedCertificatesResponse, wf__list_revoked_certificates_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc != WF_OK)
        return rc;
    answer->certificates = wf_reader_rows(r, page.size);
    sqlite3_stmt *q =
        wf_db_query(r->db, "SELECT " WF_REVOKED_COLUMNS " WHERE id < ? ORDER BY id DESC LIMIT ?",
                    "ii", page.below, (int64_t)page.size + 1);
    while (wf_db_next(r->db, q)) {
        Wf__RevokedCertificate *c = wf_revoked_row(&r->arena, q);
        if (!wf_page_take(&page, &c->base, sqlite3_column_int64(q, 0)))
            break;
        answer->certificates[answer->n_certificates++] = c;
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}

// --- dispatch -----------------------------------------------------------------------------------

#define GENERIC(r, typed, out, err)  query_resource(r, request, out, err)
#define NO_QUERY(r, typed, out, err) no_query(request, err)
#define NO_READ(...)
#define READ(service, method, least, traits, in_api, query)                                        \
    if (strcmp(name, #method "Request") == 0)                                                      \
        return query(r, (const Wf__##method##Request *)request, out, err);

static int query_resource(struct wf_state_reader *r, const ProtobufCMessage *request,
                          ProtobufCMessage **out, struct wf_err *err)
{
    int rc = wf_things_query(r, request, out, err);

    if (rc == WF_OK && (*out)->descriptor == &wf__get_heartbeat_response__descriptor)
        wf_heartbeat_fill_source(r, ((Wf__GetHeartbeatResponse *)*out)->heartbeat);
    return rc;
}

static int no_query(const ProtobufCMessage *request, struct wf_err *err)
{
    return wf_fail(err, WF_UNIMPLEMENTED, "%s is no read of the state",
                   request->descriptor->short_name);
}

static int answer_request(struct wf_state_reader *r, const ProtobufCMessage *request,
                          ProtobufCMessage **out, struct wf_err *err)
{
    const char *name = request->descriptor->short_name;

    WF_METHODS(NO_READ, NO_READ, READ, READ, NO_READ, NO_READ)
    return no_query(request, err);
}

int wf_state_query(struct wf_state_reader *r, const ProtobufCMessage *request,
                   ProtobufCMessage **response, struct wf_err *err)
{
    WF_ASSERT(request && response);
    bool begun = wf_reader_begin(r);
    int rc = answer_request(r, request, response, err);
    return wf_reader_end(r, begun, rc, err);
}
