// SPDX-License-Identifier: Apache-2.0
// The rules of private incidents. compat.private_incident searches real servers for leaks.
#include "world.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/limits/state.h"
#include "state/core/events/events.h"
#include "state/core/machine.h"
#include "state/core/private_texts.h"

static int declare_private(struct world *w, const char *title, uint8_t seed)
{
    Wf__DeclareRestrictedCommand c = WF__DECLARE_RESTRICTED_COMMAND__INIT;
    Wf__DeclareIncidentRequest r = WF__DECLARE_INCIDENT_REQUEST__INIT;
    uint8_t salt[WF_HASH_SIZE] = {seed};

    r.title = title;
    c.request = &r;
    c.visibility = WF__INCIDENT_VISIBILITY__PRIVATE;
    c.salt = (ProtobufCBinaryData){sizeof salt, salt};
    return world_do(w, "ricardo", &c.base);
}

static void setup(struct world *w)
{
    world_open(w);
    assert_int_equal(declare_private(w, "Secret", 1), WF_OK);
}

static int add(struct world *w, const char *who, const char *user)
{
    Wf__AddIncidentMembersRequest r = WF__ADD_INCIDENT_MEMBERS_REQUEST__INIT;

    r.incident_id = INC;
    r.users = &user;
    r.n_users = 1;
    return world_do(w, who, &r.base);
}

static int remove_member(struct world *w, const char *user)
{
    Wf__RemoveIncidentMemberRequest r = WF__REMOVE_INCIDENT_MEMBER_REQUEST__INIT;

    r.incident_id = INC;
    r.user = user;
    return world_do(w, "ricardo", &r.base);
}

static int disclose(struct world *w, const char *who)
{
    Wf__DiscloseIncidentRequest r = WF__DISCLOSE_INCIDENT_REQUEST__INIT;

    r.incident_id = INC;
    return world_do(w, who, &r.base);
}

static int64_t stored_texts(struct world *w)
{
    return wf_db_int(&w->s->db, 0, "SELECT count(*) FROM private_texts", "");
}

static void texts_are_validated_and_a_refusal_stores_nothing(void **state)
{
    char longer[WF_TITLE_MAX + 2] = "";
    struct world w;

    (void)state;
    world_open(&w);
    memset(longer, 'x', WF_TITLE_MAX + 1);
    assert_int_equal(declare_private(&w, longer, 1), WF_INVALID_ARGUMENT);
    refused(&w, "TOO_LONG", "title has 201 bytes");
    assert_int_equal(declare_private(&w, "two\nlines", 1), WF_INVALID_ARGUMENT);
    assert_int_equal(stored_texts(&w), 0);
    assert_int_equal(declare(&w, "sam", "Ordinary"), WF_OK);
    assert_int_equal(note(&w, "tia", "The number is not marked as private"), WF_OK);
    world_close(&w);
}

static void the_hash_depends_on_the_salt(void **state)
{
    struct world w[2];

    (void)state;
    for (uint8_t i = 0; i < 2; i++) {
        world_open(&w[i]);
        assert_int_equal(declare_private(&w[i], "Secret", i), WF_OK);
    }
    assert_string_not_equal(incident(&w[0], INC)->title_placeholder,
                            incident(&w[1], INC)->title_placeholder);
    world_close(&w[0]);
    world_close(&w[1]);
}

static void a_copied_placeholder_is_not_revealed_elsewhere(void **state)
{
    char copied[WF_PLACEHOLDER_LEN + 1];
    struct world w;

    (void)state;
    setup(&w);
    (void)snprintf(copied, sizeof copied, "%s", incident(&w, INC)->title_placeholder);
    assert_int_equal(declare(&w, "sam", copied), WF_OK);
    assert_false(
        wf_private_reveal(&w.s->db, &w.s->arena, "ricardo", 1, &incident(&w, "INC-2")->base));
    world_close(&w);
}

static void only_members_add_and_admins_add_themselves(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(add(&w, "sam", "sam"), WF_PERMISSION_DENIED);
    assert_int_equal(add(&w, "ada", "sam"), WF_PERMISSION_DENIED);
    assert_int_equal(disclose(&w, "ada"), WF_PERMISSION_DENIED);
    assert_int_equal(add(&w, "ada", "ada"), WF_OK);
    assert_int_equal(newest_event(&w)->privacy->action, WF__PRIVACY_ACTION__ADMIN_JOINED);
    assert_int_equal(add(&w, "ada", "sam"), WF_OK);
    assert_int_equal(disclose(&w, "sam"), WF_PERMISSION_DENIED);
    refused(&w, "NOT_COMMANDER", "Ricardo");
    world_close(&w);
}

static void a_team_adds_its_members_until_their_accounts_end(void **state)
{
    Wf__AddIncidentMembersRequest r = WF__ADD_INCIDENT_MEMBERS_REQUEST__INIT;
    Wf__CreateTeamRequest create = WF__CREATE_TEAM_REQUEST__INIT;
    Wf__RevokeRoleRequest offboard = WF__REVOKE_ROLE_REQUEST__INIT;
    Wf__Team team = WF__TEAM__INIT;
    Wf__AddTaskRequest task = WF__ADD_TASK_REQUEST__INIT;
    struct world w;

    (void)state;
    setup(&w);
    team.name = "security";
    team.members = (const char *[]){"sam"};
    team.n_members = 1;
    create.team = &team;
    assert_int_equal(world_do(&w, "ada", &create.base), WF_OK);
    r.incident_id = INC;
    r.teams = &team.name;
    r.n_teams = 1;
    assert_int_equal(world_do(&w, "ricardo", &r.base), WF_OK);
    task.incident_id = INC;
    task.title = "Must not block the offboarding";
    task.owner = "sam";
    assert_int_equal(world_do(&w, "sam", &task.base), WF_OK);
    offboard.name = "sam";
    offboard.successor = "tia";
    assert_int_equal(world_do(&w, "ada", &offboard.base), WF_OK);
    assert_false(wf_incident_has_member(&w.s->db, 1, "sam"));
    assert_int_equal(note(&w, "tia", "x"), WF_PERMISSION_DENIED);
    offboard.name = "ricardo"; // the command goes to the successor
    assert_int_equal(world_do(&w, "ada", &offboard.base), WF_OK);
    assert_int_equal(note(&w, "tia", "x"), WF_OK);
    world_close(&w);
}

static void no_claim_or_rotation_brings_a_removed_member_back(void **state)
{
    Wf__RotateCommandRequest rotate = WF__ROTATE_COMMAND_REQUEST__INIT;
    Wf__RemoveIncidentMemberRequest leave = WF__REMOVE_INCIDENT_MEMBER_REQUEST__INIT;
    struct world w;

    (void)state;
    setup(&w);
    rotate.incident_id = leave.incident_id = INC;
    leave.user = "sam";
    rotate.users = &leave.user;
    rotate.n_users = 1;
    rotate.turn = SECONDS(60);
    assert_int_equal(world_do(&w, "ricardo", &rotate.base), WF_OK);
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "sam"), WF_OK);
    assert_int_equal(accept_role(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK);
    assert_int_equal(claim(&w, "sam", WF__INCIDENT_ROLE__COMMANDER, "", "no answer"), WF_OK);
    assert_int_equal(world_do(&w, "sam", &leave.base), WF_OK);
    world_pass(&w, 600);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(note(&w, "sam", "x"), WF_PERMISSION_DENIED);
    assert_string_equal(incident(&w, INC)->roles[1]->holder, "");
    assert_int_equal(remove_member(&w, "ricardo"), WF_FAILED_PRECONDITION);
    world_close(&w);
}

static void a_long_resolved_incident_opens_in_batches(void **state)
{
    Wf__GetPostmortemRequest postmortem = WF__GET_POSTMORTEM_REQUEST__INIT;
    struct world w;

    (void)state;
    setup(&w);
    for (int i = 0; i < 450; i++)
        assert_int_equal(note(&w, "ricardo", "Secret note"), WF_OK);
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    postmortem.incident_id = INC;
    assert_null(query(&w, &postmortem.base));
    assert_int_equal(disclose(&w, "ricardo"), WF_OK);
    assert_true(stored_texts(&w) > 0);
    for (int i = 0; i < 4; i++) {
        world_pass(&w, 1);
        assert_int_equal(world_tick(&w), WF_OK);
    }
    assert_int_equal(stored_texts(&w), 0);
    assert_int_equal(
        wf_db_int(&w.s->db, 0,
                  "SELECT count(*) FROM events WHERE instr(canonical, CAST('Secret note' AS BLOB))",
                  ""),
        450);
    assert_string_equal(
        ((Wf__GetPostmortemResponse *)query(&w, &postmortem.base))->postmortem->title, "Secret");
    world_close(&w);
}

static void pages_leave_room_for_texts_and_opening_waits_for_a_redaction(void **state)
{
    Wf__ListEventsRequest list = WF__LIST_EVENTS_REQUEST__INIT;
    Wf__RedactTextRequest redact = WF__REDACT_TEXT_REQUEST__INIT;
    char text[WF_BODY_MAX + 1];
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(add(&w, "ada", "ada"), WF_OK);
    for (int i = 0; i < 600; i++) {
        (void)snprintf(text, sizeof text, "%0*d", WF_BODY_MAX, i);
        world_pass(&w, 60);
        assert_int_equal(note(&w, "ricardo", text), WF_OK);
    }
    list.page_size = 1000;
    ProtobufCMessage *page = query(&w, &list.base);
    assert_true(wf_private_reveal(&w.s->db, &w.s->arena, "ada", 0, page));
    assert_true(protobuf_c_message_get_packed_size(page) < WF_MESSAGE_MAX);
    assert_int_equal(note(&w, "ricardo", "hunter2"), WF_OK);
    redact.seq = w.result->seq;
    assert_int_equal(world_do(&w, "ada", &redact.base), WF_OK);
    assert_int_equal(disclose(&w, "ricardo"), WF_FAILED_PRECONDITION);
    refused(&w, "REDACTION_RUNNING", "when it has finished");
    world_close(&w);
}

// Sends the request as ricardo's CLI of 0.4.0.
static int do_as_older_client(struct world *w, ProtobufCMessage *request)
{
    uint8_t older[1024];
    size_t len;
    uint8_t *packed = world_pack(w, "ricardo", request, &len);
    Wf__Command *c = wf__command__unpack(NULL, len, packed);

    c->caller->client_schema = WF_SCHEMA_5;
    assert_true(wf__command__get_packed_size(c) <= sizeof older);
    int code = world_apply(w, older, wf__command__pack(c, older));
    wf__command__free_unpacked(c, NULL);
    free(packed);
    return code;
}

static void a_client_that_cannot_read_a_text_cannot_replace_it(void **state)
{
    Wf__AmendSitrepRequest amend = WF__AMEND_SITREP_REQUEST__INIT;
    Wf__PostSitrepRequest post = WF__POST_SITREP_REQUEST__INIT;
    Wf__UpdateIncidentRequest update = WF__UPDATE_INCIDENT_REQUEST__INIT;
    Wf__Sitrep amended = WF__SITREP__INIT;
    Wf__Incident facts = WF__INCIDENT__INIT;
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(sitrep(&w, "ricardo", "The bucket was public"), WF_OK);
    amend.incident_id = post.incident_id = facts.id = INC;
    amend.sitrep = &amended;
    amended.number = 1;
    amended.impact = "500 accounts";
    assert_int_equal(do_as_older_client(&w, &amend.base), WF_FAILED_PRECONDITION);
    refused(&w, "PRIVATE_INCIDENT", "upgrade the client");
    assert_int_equal(world_do(&w, "ricardo", &amend.base), WF_OK);
    post.impact = post.being_done = post.who = "New";
    post.what_is_broken = WF_PRIVATE_TEXT; // from its editor
    assert_int_equal(do_as_older_client(&w, &post.base), WF_FAILED_PRECONDITION);
    post.what_is_broken = "New";
    assert_int_equal(do_as_older_client(&w, &post.base), WF_OK);
    update.incident = &facts;
    facts.severity = WF__SEVERITY__SEV1;
    update.update_mask = MASK("severity", "services"); // it has read an empty list
    assert_int_equal(do_as_older_client(&w, &update.base), WF_FAILED_PRECONDITION);
    update.update_mask = MASK("severity");
    assert_int_equal(do_as_older_client(&w, &update.base), WF_OK);
    world_close(&w);
}

static void a_refusal_quotes_no_placeholder(void **state)
{
    Wf__UpdateIncidentRequest update = WF__UPDATE_INCIDENT_REQUEST__INIT;
    Wf__Incident facts = WF__INCIDENT__INIT;
    struct world w;

    (void)state;
    setup(&w);
    update.incident = &facts;
    facts.id = INC;
    facts.services = (const char *[]){"payroll", "payroll"};
    facts.n_services = 2;
    assert_int_equal(world_do(&w, "ricardo", &update.base), WF_INVALID_ARGUMENT);
    refused(&w, "TWICE", "names the same item twice");
    world_close(&w);
}

static void the_postmortem_of_an_opened_incident_ends_with_its_resolution(void **state)
{
    Wf__GetPostmortemRequest get = WF__GET_POSTMORTEM_REQUEST__INIT;
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    assert_int_equal(disclose(&w, "ricardo"), WF_OK);
    get.incident_id = INC;
    const Wf__Postmortem *p = ((Wf__GetPostmortemResponse *)query(&w, &get.base))->postmortem;
    assert_int_equal(p->n_timeline_seqs, 2);
    assert_int_equal(wf_event_read(&w.s->db, &w.s->arena, p->timeline_seqs[1])->what_case,
                     WF__EVENT__WHAT_STATE_CHANGED);
    world_close(&w);
}

static void an_unfinished_upgrade_refuses_the_declaration(void **state)
{
    struct world w;

    (void)state;
    world_schema = WF_SCHEMA_5;
    world_open(&w);
    world_schema = WF_SCHEMA_VERSION;
    assert_int_equal(declare_private(&w, "Secret", 1), WF_FAILED_PRECONDITION);
    refused(&w, "UPGRADE_PENDING", "finish the upgrade");
    world_close(&w);
}

static void a_spooled_page_with_a_bad_text_and_a_lost_incident_is_refused(void **state)
{
    Wf__CallPeopleRequest call = WF__CALL_PEOPLE_REQUEST__INIT;
    Wf__PrivatePage page = WF__PRIVATE_PAGE__INIT;
    Wf__SpoolItem item = WF__SPOOL_ITEM__INIT, *items = &item;
    Wf__SpoolCommand spool = WF__SPOOL_COMMAND__INIT;
    struct world w;

    (void)state;
    setup(&w);
    int64_t texts = stored_texts(&w);
    call.incident_id = INC;
    call.targets = (const char *[]){"user:sam"};
    call.n_targets = 1;
    call.why = "two\nlines";
    page.text = "secret";
    page.declared_ms = w.now - 1000; // another incident had this number
    item.id = WF_PROVISIONAL + 1;
    item.at_ms = w.now;
    item.region = "syd";
    item.person = "ricardo";
    item.good_at = UINT64_MAX;
    item.issued_ms = INT64_MAX;
    item.private_page = &page;
    item.command.data = world_pack(&w, "ricardo", &call.base, &item.command.len);
    spool.items = &items;
    spool.n_items = 1;
    assert_int_equal(world_node(&w, &spool.base), WF_OK);
    assert_int_equal(stored_texts(&w), texts);
    assert_false(wf_incident_has_member(&w.s->db, 1, "sam"));
    free(item.command.data);
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(texts_are_validated_and_a_refusal_stores_nothing),
        cmocka_unit_test(the_hash_depends_on_the_salt),
        cmocka_unit_test(a_copied_placeholder_is_not_revealed_elsewhere),
        cmocka_unit_test(only_members_add_and_admins_add_themselves),
        cmocka_unit_test(a_team_adds_its_members_until_their_accounts_end),
        cmocka_unit_test(no_claim_or_rotation_brings_a_removed_member_back),
        cmocka_unit_test(a_long_resolved_incident_opens_in_batches),
        cmocka_unit_test(pages_leave_room_for_texts_and_opening_waits_for_a_redaction),
        cmocka_unit_test(a_client_that_cannot_read_a_text_cannot_replace_it),
        cmocka_unit_test(a_refusal_quotes_no_placeholder),
        cmocka_unit_test(the_postmortem_of_an_opened_incident_ends_with_its_resolution),
        cmocka_unit_test(an_unfinished_upgrade_refuses_the_declaration),
        cmocka_unit_test(a_spooled_page_with_a_bad_text_and_a_lost_incident_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
