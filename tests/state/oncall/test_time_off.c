// SPDX-License-Identifier: Apache-2.0
// Stored time off, its cover requests, and conflicts. In "ops", ricardo has the first week, chris the second and tia
// the third. Times are hours from the start of the first week.
#include "schedule_fixture.h"

#include "base/version.h"

enum { ID_SIZE = 32, WEEK = 7 * 24, TEXT_SIZE = 1024 };

static wf_unix_ms begun(void)
{
    wf_unix_ms ms = 0;
    assert_int_equal(wf_rfc3339_parse(BEGIN, &ms), 0);
    return ms;
}

static Google__Protobuf__Timestamp *hour(int n)
{
    static Google__Protobuf__Timestamp times[8];
    static unsigned next;
    Google__Protobuf__Timestamp *t = &times[next++ % 8];
    wf_timestamp_init(t, begun() + HOURS(n));
    return t;
}

// Appends "NAME FROM-UNTIL" to a list with commas.
static void append(char text[TEXT_SIZE], const char *name, const Google__Protobuf__Timestamp *from,
                   const Google__Protobuf__Timestamp *until)
{
    size_t n = strlen(text);
    snprintf(text + n, TEXT_SIZE - n, "%s%s %d-%d", n > 0 ? ", " : "", name,
             (int)((wf_timestamp_ms(from) - begun()) / HOURS(1)),
             (int)((wf_timestamp_ms(until) - begun()) / HOURS(1)));
}

// The last command's response, valid until the next call of this function.
static void *response(const struct world *w, const ProtobufCMessageDescriptor *type)
{
    static ProtobufCMessage *last;
    protobuf_c_message_free_unpacked(last, NULL);
    last = protobuf_c_message_unpack(type, NULL, w->result->response.len, w->result->response.data);
    assert_non_null(last);
    return last;
}

// Adds time off, or replaces `id` unless it is "". Writes the stored ID, or "", to id.
static int away(struct world *w, const char *who, int from, int until, char id[ID_SIZE])
{
    Wf__RequestTimeOffRequest r = WF__REQUEST_TIME_OFF_REQUEST__INIT;
    r.starts_at = hour(from);
    r.ends_at = hour(until);
    r.id = id;
    int rc = world_do(w, who, &r.base);
    if (rc != WF_OK)
        return rc;
    const Wf__RequestTimeOffResponse *a = response(w, &wf__request_time_off_response__descriptor);
    snprintf(id, ID_SIZE, "%s", a->time_off ? a->time_off->id : "");
    assert_int_equal(world_tick(w), WF_OK);
    return rc;
}
#define NEW_ID ((char[ID_SIZE]){0})

static const char *absences(struct world *w)
{
    static char text[TEXT_SIZE];
    char token[64] = "";
    text[0] = '\0';
    do {
        Wf__ListTimeOffRequest q = WF__LIST_TIME_OFF_REQUEST__INIT;
        q.starts_at = hour(0);
        q.page_size = 1;
        q.page_token = token;
        const Wf__ListTimeOffResponse *r = query(w, &q.base);
        assert_non_null(r);
        for (size_t i = 0; i < r->n_time_off; i++)
            append(text, r->time_off[i]->user, r->time_off[i]->starts_at, r->time_off[i]->ends_at);
        snprintf(token, sizeof token, "%s", r->next_page_token);
    } while (*token);
    return text;
}

static const Wf__ListCoverRequestsResponse *list_requests(struct world *w, const char *user)
{
    Wf__ListCoverRequestsRequest q = WF__LIST_COVER_REQUESTS_REQUEST__INIT;
    q.at = hour(0);
    q.user = user;
    const Wf__ListCoverRequestsResponse *r = query(w, &q.base);
    assert_non_null(r);
    return r;
}

// The user's pending requests, after the timers have run.
static const char *requests(struct world *w, const char *user)
{
    static char text[TEXT_SIZE];
    assert_int_equal(world_tick(w), WF_OK);
    const Wf__ListCoverRequestsResponse *r = list_requests(w, user);
    text[0] = '\0';
    for (size_t i = 0; i < r->n_requests; i++)
        if (strcmp(r->requests[i]->instead_of, user) == 0)
            append(text, r->requests[i]->schedule, r->requests[i]->starts_at,
                   r->requests[i]->ends_at);
    return text;
}

static const char *of_kind(Wf__Conflict *const *list, size_t n, Wf__ConflictKind kind)
{
    static char text[TEXT_SIZE];
    text[0] = '\0';
    for (size_t i = 0; i < n; i++)
        if (list[i]->kind == kind)
            append(text, list[i]->user, list[i]->starts_at, list[i]->ends_at);
    return text;
}

// The conflicts of the first three weeks, read one schedule at a time.
static const char *conflicts(struct world *w, const char *schedule, Wf__ConflictKind kind)
{
    static char text[TEXT_SIZE];
    char token[80] = "";
    text[0] = '\0';
    do {
        Wf__ListConflictsRequest q = WF__LIST_CONFLICTS_REQUEST__INIT;
        q.schedule = schedule;
        q.starts_at = hour(0);
        q.ends_at = hour(3 * WEEK);
        q.page_size = 1;
        q.page_token = token;
        const Wf__ListConflictsResponse *r = query(w, &q.base);
        assert_non_null(r);
        assert_int_equal(r->n_incomplete_schedules, 0);
        size_t n = strlen(text);
        snprintf(text + n, TEXT_SIZE - n, "%s", of_kind(r->conflicts, r->n_conflicts, kind));
        snprintf(token, sizeof token, "%s", r->next_page_token);
    } while (*token);
    return text;
}

// Gives "ops" another order, and returns the time off conflicts of the report.
static const char *reorder(struct world *w, const char *a, const char *b, const char *c)
{
    static struct made p;
    Wf__GetScheduleRequest get = WF__GET_SCHEDULE_REQUEST__INIT;
    Wf__UpdateScheduleRequest r = WF__UPDATE_SCHEDULE_REQUEST__INIT;
    struct ops o;
    get.name = "ops";
    fill(&o)->layer.users = (const char *[]){a, b, c};
    r.schedule = &o.m;
    r.update_mask = MASK("layers");
    w->plan = plan(&p, &o.m, ((Wf__GetScheduleResponse *)query(w, &get.base))->schedule->revision,
                   w->now - HOURS(1), w->now + DAYS(400));
    assert_int_equal(world_do(w, "sam", &r.base), WF_OK);
    const Wf__UpdateScheduleResponse *u = response(w, &wf__update_schedule_response__descriptor);
    return of_kind(u->shift_report->conflicts, u->shift_report->n_conflicts,
                   WF__CONFLICT_KIND__TIME_OFF);
}

// "backup": chris has the first week, tia the second and ricardo the third.
static void add_backup(struct world *w)
{
    struct ops o;
    fill(&o)->m.name = "backup";
    o.layer.users = (const char *[]){"chris", "tia", "ricardo"};
    assert_int_equal(create(w, "sam", &o.m), WF_OK);
}

// Each step is a schedule, or a user if it begins with "@". Returns who is their own backup in four weeks.
static const char *add_policy(struct world *w, const char *name, const char *const *targets)
{
    Wf__CreatePolicyRequest r = WF__CREATE_POLICY_REQUEST__INIT;
    Wf__Policy p = WF__POLICY__INIT;
    Wf__PolicyStep steps[4], *list[4];
    const char *names[4];
    for (; targets[p.n_steps]; p.n_steps++) {
        Wf__PolicyStep *s = list[p.n_steps] = &steps[p.n_steps];
        bool user = *targets[p.n_steps] == '@';
        wf__policy_step__init(s);
        names[p.n_steps] = targets[p.n_steps] + user;
        s->users = s->schedules = &names[p.n_steps];
        *(user ? &s->n_users : &s->n_schedules) = 1;
    }
    p.name = name;
    p.steps = list;
    r.policy = &p;
    assert_int_equal(world_do(w, "sam", &r.base), WF_OK);
    const Wf__CreatePolicyResponse *a = response(w, &wf__create_policy_response__descriptor);
    return of_kind(a->conflicts, a->n_conflicts, WF__CONFLICT_KIND__OWN_BACKUP);
}
#define STEPS(...) ((const char *[]){__VA_ARGS__, NULL})

// 0: no limit.
static int cover(struct world *w, const char *who, const char *id, int from, int until)
{
    Wf__AcceptShiftRequest r = WF__ACCEPT_SHIFT_REQUEST__INIT;
    r.id = id;
    r.starts_at = from ? hour(from) : NULL;
    r.ends_at = until ? hour(until) : NULL;
    return world_do(w, who, &r.base);
}

static int delete_time_off(struct world *w, const char *who, const char *id)
{
    Wf__DeleteTimeOffRequest r = WF__DELETE_TIME_OFF_REQUEST__INIT;
    r.id = id;
    return world_do(w, who, &r.base);
}

static void a_later_edit_warns_and_requests_cover(void **state)
{
    struct world w;
    (void)state;
    begin(&w);
    assert_int_equal(away(&w, "tia", 200, 300, NEW_ID), WF_OK);
    assert_string_equal(absences(&w), "tia 200-300");
    assert_string_equal(requests(&w, "tia"), "");
    assert_string_equal(reorder(&w, "ricardo", "tia", "chris"), "tia 200-300");
    assert_string_equal(requests(&w, "tia"), "ops 200-300");
    assert_string_equal(at(&w, 250), "tia");
    assert_string_equal(conflicts(&w, "", WF__CONFLICT_KIND__TIME_OFF), "tia 200-300");
    // The conflict is not new, and then the shift moves away again.
    assert_string_equal(reorder(&w, "ricardo", "tia", "sam"), "");
    assert_string_equal(requests(&w, "tia"), "ops 200-300");
    assert_string_equal(reorder(&w, "ricardo", "chris", "tia"), "");
    assert_string_equal(requests(&w, "tia"), "");
    world_close(&w);
}

static void weekly_conflicts_do_not_hide_a_distant_holiday(void **state)
{
    struct world w;
    (void)state;
    begin(&w);
    add_backup(&w);
    add_policy(&w, "web", STEPS("ops", "backup"));
    assert_int_equal(away(&w, "tia", 49 * WEEK + 10, 49 * WEEK + 20, NEW_ID), WF_OK);
    assert_string_equal(reorder(&w, "chris", "tia", "sam"), "tia 8242-8252");
    world_close(&w);
}

static void only_new_hours_are_requested(void **state)
{
    Wf__DeleteOverrideRequest cancel = WF__DELETE_OVERRIDE_REQUEST__INIT;
    char id[ID_SIZE];
    struct world w;
    (void)state;
    begin(&w);
    assert_int_equal(away(&w, "chris", 100, 200, NEW_ID), WF_OK);
    assert_string_equal(requests(&w, "chris"), "ops 168-200");
    snprintf(id, sizeof id, "%s", list_requests(&w, "chris")->requests[0]->id);
    cancel.id = id;
    assert_int_equal(world_do(&w, "chris", &cancel.base), WF_OK);
    assert_string_equal(requests(&w, "chris"), "");
    assert_int_equal(override(&w, "chris", 110, 120, "chris", "ricardo"), WF_OK);
    assert_string_equal(requests(&w, "chris"), "");
    assert_int_equal(override(&w, "sam", 160, 168, "chris", "ricardo"), WF_OK);
    assert_string_equal(requests(&w, "chris"), "ops 160-168");
    world_close(&w);
}

static void time_off_is_accepted_whole_or_in_parts(void **state)
{
    char id[ID_SIZE] = "";
    struct world w;
    (void)state;
    begin(&w);
    add_backup(&w);
    assert_int_equal(away(&w, "chris", 100, 200, id), WF_OK);
    assert_string_equal(requests(&w, "chris"), "backup 100-168, ops 168-200");
    assert_string_equal(list_requests(&w, "tia")->requests[1]->time_off, id);
    assert_int_equal(cover(&w, "chris", id, 0, 0), WF_FAILED_PRECONDITION);
    assert_int_equal(cover(&w, "sam", id, 300, 400), WF_FAILED_PRECONDITION);
    assert_int_equal(cover(&w, "ricardo", id, 180, 190), WF_OK);
    assert_string_equal(requests(&w, "chris"), "backup 100-168, ops 168-180, ops 190-200");
    assert_int_equal(cover(&w, "tia", id, 0, 0), WF_OK);
    assert_string_equal(requests(&w, "chris"), "");
    assert_string_equal(at(&w, 179), "tia");
    assert_string_equal(at(&w, 180), "ricardo");
    assert_string_equal(at(&w, 199), "tia");
    assert_string_equal(at(&w, 200), "chris");
    assert_string_equal(conflicts(&w, "", WF__CONFLICT_KIND__TIME_OFF), "");
    world_close(&w);
}

static void periods_are_merged_edited_and_deleted(void **state)
{
    Wf__RevokeRoleRequest leave = WF__REVOKE_ROLE_REQUEST__INIT;
    char id[ID_SIZE] = "";
    struct world w;
    (void)state;
    begin(&w);
    assert_int_equal(away(&w, "chris", 170, 180, id), WF_OK);
    assert_int_equal(away(&w, "chris", 190, 200, NEW_ID), WF_OK);
    assert_int_equal(away(&w, "tia", 10, 200, NEW_ID), WF_OK);
    assert_string_equal(absences(&w), "chris 170-180, chris 190-200, tia 10-200");
    assert_int_equal(away(&w, "chris", 175, 195, NEW_ID), WF_OK);
    assert_string_equal(absences(&w), "chris 170-200, tia 10-200");
    assert_string_equal(requests(&w, "chris"), "ops 170-180, ops 180-190, ops 190-200");
    assert_int_equal(away(&w, "sam", 185, 210, id), WF_PERMISSION_DENIED);
    assert_int_equal(away(&w, "chris", 185, 210, id), WF_OK);
    assert_string_equal(requests(&w, "chris"), "ops 185-190, ops 190-200, ops 200-210");
    assert_int_equal(delete_time_off(&w, "sam", id), WF_PERMISSION_DENIED);
    assert_int_equal(delete_time_off(&w, "ada", id), WF_OK);
    assert_int_equal(delete_time_off(&w, "chris", id), WF_NOT_FOUND);
    assert_string_equal(requests(&w, "chris"), "");
    leave.name = "tia";
    assert_int_equal(world_do(&w, "ada", &leave.base), WF_OK);
    assert_string_equal(absences(&w), "");
    world_close(&w);
}

static void pending_requests_follow_an_edited_reason(void **state)
{
    Wf__RequestTimeOffRequest r = WF__REQUEST_TIME_OFF_REQUEST__INIT;
    char id[ID_SIZE] = "";
    struct world w;
    (void)state;
    begin(&w);
    r.starts_at = hour(170);
    r.ends_at = hour(180);
    r.reason = "Surgery";
    assert_int_equal(world_do(&w, "chris", &r.base), WF_OK);
    assert_string_equal(list_requests(&w, "chris")->requests[0]->reason, "Surgery");
    snprintf(id, sizeof id, "%s", list_requests(&w, "chris")->requests[0]->time_off);
    assert_int_equal(away(&w, "chris", 170, 180, id), WF_OK);
    assert_string_equal(requests(&w, "chris"), "ops 170-180");
    assert_string_equal(list_requests(&w, "chris")->requests[0]->reason, "");
    world_close(&w);
}

static void limits_refuse_no_request_that_a_release_accepts(void **state)
{
    char id[ID_SIZE] = "";
    struct world w;
    (void)state;
    begin(&w);
    for (int i = 0; i < WF_TIME_OFF_MAX; i++)
        assert_int_equal(away(&w, "chris", 400 + 2 * i, 401 + 2 * i, NEW_ID), WF_OK);
    assert_int_equal(away(&w, "chris", 170, 180, id), WF_OK);
    assert_string_equal(id, "");
    assert_non_null(strstr(requests(&w, "chris"), "ops 170-180"));
    assert_int_equal(away(&w, "bot", 170, 180, id), WF_OK);
    assert_string_equal(id, "");
    world_close(&w);
}

static void a_full_schedule_still_takes_the_edit(void **state)
{
    struct world w;
    (void)state;
    begin(&w);
    for (int i = 0; i < WF_OVERRIDES_MAX / 2; i++)
        assert_int_equal(override(&w, "sam", 1000 + i, 1001 + i, "sam", ""), WF_OK);
    assert_int_equal(away(&w, "tia", 200, 300, NEW_ID), WF_OK);
    assert_string_equal(reorder(&w, "ricardo", "tia", "chris"), "tia 200-300");
    assert_string_equal(requests(&w, "tia"), "");
    assert_string_equal(conflicts(&w, "", WF__CONFLICT_KIND__TIME_OFF), "tia 200-300");
    world_close(&w);
}

static void schema_3_only_requests_cover(void **state)
{
    char id[ID_SIZE] = "";
    struct world w;
    (void)state;
    world_schema = WF_SCHEMA_3;
    begin(&w);
    world_schema = WF_SCHEMA_VERSION;
    assert_int_equal(away(&w, "chris", 170, 180, id), WF_OK);
    assert_string_equal(id, "");
    assert_int_equal(away(&w, "chris", 170, 190, id), WF_OK);
    assert_non_null(strstr(requests(&w, "chris"), "ops 170-190"));
    assert_string_equal(absences(&w), "");
    assert_string_equal(reorder(&w, "ricardo", "tia", "chris"), "");
    assert_string_equal(add_policy(&w, "web", STEPS("ops", "@tia")), "");
    assert_string_equal(conflicts(&w, "", WF__CONFLICT_KIND__OWN_BACKUP), "tia 168-336");
    world_close(&w);
}

static void which_steps_make_somebody_their_own_backup(void **state)
{
    struct world w;
    (void)state;
    begin(&w);
    add_backup(&w);
    assert_string_equal(add_policy(&w, "a", STEPS("ops", "backup")), "");
    assert_string_equal(add_policy(&w, "b", STEPS("ops", "ops", "@sam", "@chris")), "");
    assert_int_equal(override(&w, "sam", 10, 20, "chris", "ricardo"), WF_OK);
    const Wf__ShiftReport *r =
        ((Wf__CreateOverrideResponse *)response(&w, &wf__create_override_response__descriptor))
            ->shift_report;
    assert_string_equal(of_kind(r->conflicts, r->n_conflicts, WF__CONFLICT_KIND__OWN_BACKUP),
                        "chris 10-20");
    assert_string_equal(add_policy(&w, "c", STEPS("ops", "@sam", "backup")), "chris 10-20");
    for (const char *const *schedule = STEPS("", "ops", "backup"); *schedule; schedule++)
        assert_string_equal(conflicts(&w, *schedule, WF__CONFLICT_KIND__OWN_BACKUP), "chris 10-20");
    assert_string_equal(add_policy(&w, "d", STEPS("ops", "@tia")), "tia 336-504");
    // With somebody else beside him, the second step reaches a new person.
    assert_string_equal(add_policy(&w, "e", STEPS("backup", "ops")), "chris 10-20");
    assert_int_equal(override(&w, "sam", 15, 20, "sam", ""), WF_OK);
    assert_string_equal(add_policy(&w, "f", STEPS("backup", "ops")), "chris 10-15");
    world_close(&w);
}

static void requests_and_candidates_show_conflicts_in_advance(void **state)
{
    Wf__OfferShiftRequest swap = WF__OFFER_SHIFT_REQUEST__INIT;
    Wf__TimeSpan back = WF__TIME_SPAN__INIT;
    Wf__ListCoverCandidatesRequest q = WF__LIST_COVER_CANDIDATES_REQUEST__INIT;
    struct world w;
    (void)state;
    begin(&w);
    add_backup(&w);
    add_policy(&w, "web", STEPS("ops", "backup"));
    assert_int_equal(away(&w, "ricardo", 200, 210, NEW_ID), WF_OK);
    swap.schedule = q.schedule = "ops";
    swap.to = "chris";
    swap.starts_at = hour(10);
    swap.ends_at = hour(20);
    back.starts_at = hour(205);
    back.ends_at = hour(215);
    swap.in_return = &back;
    assert_int_equal(world_do(&w, "ricardo", &swap.base), WF_OK);
    const Wf__OfferShiftResponse *o = response(&w, &wf__offer_shift_response__descriptor);
    assert_string_equal(of_kind(o->conflicts, o->n_conflicts, WF__CONFLICT_KIND__OWN_BACKUP),
                        "chris 10-20");
    assert_string_equal(of_kind(o->conflicts, o->n_conflicts, WF__CONFLICT_KIND__TIME_OFF),
                        "ricardo 205-210");
    const Wf__ListCoverRequestsResponse *l = list_requests(&w, "chris");
    assert_string_equal(of_kind(l->conflicts, l->n_conflicts, WF__CONFLICT_KIND__OWN_BACKUP),
                        "chris 10-20");
    q.starts_at = hour(10);
    q.ends_at = hour(20);
    q.instead_of = "ricardo";
    const Wf__ListCoverCandidatesResponse *c = query(&w, &q.base);
    assert_non_null(c);
    assert_int_equal(c->n_candidates, 2);
    assert_string_equal(c->candidates[0]->user, "chris");
    assert_int_equal(c->candidates[0]->conflicts[0]->kind, WF__CONFLICT_KIND__OWN_BACKUP);
    assert_string_equal(c->candidates[0]->on_call_in[0], "backup");
    assert_int_equal(c->candidates[1]->n_on_call_in, 0);
    world_close(&w);
}

static void a_shift_without_a_contact_method_is_a_gap(void **state)
{
    Wf__GetOnCallRequest q = WF__GET_ON_CALL_REQUEST__INIT;
    struct world w;
    (void)state;
    begin(&w);
    assert_string_equal(conflicts(&w, "ops", WF__CONFLICT_KIND__UNREACHABLE),
                        "ricardo 0-168, chris 168-336, tia 336-504");
    q.at = hour(0);
    q.ahead_for = "sam";
    const Wf__OnCall *on = ((Wf__GetOnCallResponse *)query(&w, &q.base))->on_call[0];
    assert_int_equal(on->n_gaps, 0);
    assert_int_equal(on->n_paging_gaps, 2);
    assert_string_equal(on->paging_gaps[1]->users[0], "chris");
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_later_edit_warns_and_requests_cover),
        cmocka_unit_test(weekly_conflicts_do_not_hide_a_distant_holiday),
        cmocka_unit_test(only_new_hours_are_requested),
        cmocka_unit_test(time_off_is_accepted_whole_or_in_parts),
        cmocka_unit_test(periods_are_merged_edited_and_deleted),
        cmocka_unit_test(pending_requests_follow_an_edited_reason),
        cmocka_unit_test(limits_refuse_no_request_that_a_release_accepts),
        cmocka_unit_test(a_full_schedule_still_takes_the_edit),
        cmocka_unit_test(schema_3_only_requests_cover),
        cmocka_unit_test(which_steps_make_somebody_their_own_backup),
        cmocka_unit_test(requests_and_candidates_show_conflicts_in_advance),
        cmocka_unit_test(a_shift_without_a_contact_method_is_a_gap),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
