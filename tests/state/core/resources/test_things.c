// SPDX-License-Identifier: Apache-2.0
// What people configure, by the example of teams: what is here holds for every kind.
#include "world.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/resources.h"
#include "state/core/machine.h"

static int create(struct world *w, const char *who, Wf__Team *t)
{
    Wf__CreateTeamRequest r = WF__CREATE_TEAM_REQUEST__INIT;

    r.team = t;
    return world_do(w, who, &r.base);
}

static int make(struct world *w, const char *who, const char *name)
{
    Wf__Team t = WF__TEAM__INIT;

    t.name = name;
    return create(w, who, &t);
}

static int update(struct world *w, const char *who, Wf__Team *t, Google__Protobuf__FieldMask *mask)
{
    Wf__UpdateTeamRequest r = WF__UPDATE_TEAM_REQUEST__INIT;

    r.team = t;
    r.update_mask = mask;
    return world_do(w, who, &r.base);
}

static int drop(struct world *w, const char *who, const char *name, uint64_t revision)
{
    Wf__DeleteTeamRequest r = WF__DELETE_TEAM_REQUEST__INIT;

    r.name = name;
    r.revision = revision;
    return world_do(w, who, &r.base);
}

static Wf__Team *team(struct world *w, const char *name)
{
    Wf__GetTeamRequest r = WF__GET_TEAM_REQUEST__INIT;

    r.name = name;
    Wf__GetTeamResponse *a = query(w, &r.base);
    return a ? a->team : NULL;
}

static void a_new_member_is_logged_without_the_others(void **state)
{
    const char *members[] = {"tia", "ricardo", "chris"};
    Wf__Team t = WF__TEAM__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    t.name = "runtime";
    t.members = members;
    t.n_members = 2;
    assert_int_equal(create(&w, "sam", &t), WF_OK);
    t.n_members = 3;
    assert_int_equal(update(&w, "sam", &t, MASK("members")), WF_OK);
    const Wf__ConfigChanged *c = newest_event(&w)->config;
    assert_int_equal(c->team->n_members, 0);
    assert_int_equal(c->members_changed->n_added + c->members_changed->n_removed, 1);
    assert_string_equal(c->members_changed->added[0], "chris");
    assert_int_equal(team(&w, "runtime")->n_members, 3);
    world_close(&w);
}

static void a_team_is_made_changed_and_deleted(void **state)
{
    struct world w;
    Wf__Team t = WF__TEAM__INIT;

    (void)state;
    world_open(&w);
    t.name = "runtime";
    t.display_name = "Runtime";
    t.members = (const char *[]){"tia", "ricardo"};
    t.n_members = 2;
    t.revision = 77; // the cluster's to say
    assert_int_equal(create(&w, "sam", &t), WF_OK);
    Wf__CreateTeamResponse *a =
        wf__create_team_response__unpack(NULL, w.result->response.len, w.result->response.data);
    assert_string_equal(a->team->manager, "sam");
    assert_int_equal(a->team->revision, w.result->seq);
    assert_int_equal(wf_timestamp_ms(a->team->updated_at), w.now);
    wf__create_team_response__free_unpacked(a, NULL);
    Wf__Event *e = newest_event(&w);
    assert_string_equal(e->text, "sam made the team runtime");
    assert_int_equal(e->config->action, WF__CONFIG_ACTION__CREATED);
    assert_string_equal(e->config->team->members[1], "ricardo");

    wf__team__init(&t);
    t.name = "runtime";
    t.chat_channel = "#runtime";
    assert_int_equal(update(&w, "sam", &t, MASK("chat_channel", "members")), WF_OK);
    Wf__Team *now = team(&w, "runtime");
    assert_string_equal(now->display_name, "Runtime");
    assert_string_equal(now->chat_channel, "#runtime");
    assert_int_equal(now->n_members, 0);
    assert_int_equal(now->revision, w.result->seq);
    e = newest_event(&w);
    assert_string_equal(e->config->team->chat_channel, "#runtime");
    assert_int_equal(e->config->members_changed->n_removed, 2);
    assert_int_equal(update(&w, "sam", &t, NULL), WF_INVALID_ARGUMENT);
    refused(&w, "NOTHING_TO_CHANGE", "runtime");

    assert_int_equal(drop(&w, "sam", "runtime", 1), WF_ABORTED);
    refused(&w, "STALE_REVISION", "reload it");
    assert_int_equal(drop(&w, "sam", "runtime", 0), WF_OK);
    e = newest_event(&w);
    assert_int_equal(e->config->action, WF__CONFIG_ACTION__DELETED);
    assert_string_equal(e->config->team->chat_channel, "#runtime"); // as it was
    assert_null(team(&w, "runtime"));
    assert_string_equal(w.err.reason, "UNKNOWN_NAME");
    assert_int_equal(drop(&w, "sam", "runtime", 0), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_NAME", "no team \"runtime\"");
    world_close(&w);
}

static void who_may_change_a_team(void **state)
{
    struct world w;
    Wf__Team t = WF__TEAM__INIT;

    (void)state;
    world_open(&w);
    assert_int_equal(make(&w, "vic", "web"), WF_PERMISSION_DENIED);
    t.name = "web";
    t.manager = "tia";
    assert_int_equal(create(&w, "sam", &t), WF_OK);
    t.chat_channel = "#web";
    assert_int_equal(update(&w, "sam", &t, NULL), WF_PERMISSION_DENIED);
    refused(&w, "NOT_MANAGER", "tia owns team web");
    assert_string_equal(w.result->detail->holder, "tia");
    assert_int_equal(update(&w, "tia", &t, NULL), WF_OK);
    t.manager = "";
    assert_int_equal(update(&w, "ada", &t, MASK("manager")), WF_OK);
    assert_string_equal(newest_event(&w)->text, "Ada (admin) changed the team web");
    assert_int_equal(drop(&w, "tia", "web", 0), WF_PERMISSION_DENIED);
    refused(&w, "NOT_MANAGER", "nobody owns");
    // A program answers for nothing.
    assert_int_equal(make(&w, "bot", "batch"), WF_OK);
    assert_string_equal(team(&w, "batch")->manager, "");
    world_close(&w);
}

static void everything_wrong_with_a_team_is_told_at_once(void **state)
{
    struct world w;
    Wf__Team t = WF__TEAM__INIT;

    (void)state;
    world_open(&w);
    t.name = "Run Time";
    t.display_name = "a\nb";
    t.members = (const char *[]){"tia", "tia"};
    t.n_members = 2;
    assert_int_equal(create(&w, "sam", &t), WF_INVALID_ARGUMENT);
    blamed(&w, 0, "team.name", 0);
    blamed(&w, 1, "team.display_name", 0);
    blamed(&w, 2, "team.members[1]", 0);
    t.name = "runtime";
    t.display_name = "";
    t.manager = "bot";
    t.members = (const char *[]){"tia", "nobody"};
    assert_int_equal(create(&w, "sam", &t), WF_INVALID_ARGUMENT);
    blamed(&w, 0, "team.manager", 0);
    refused(&w, "NOT_A_PERSON", "bot is a service account");
    blamed(&w, 1, "team.members", 0);
    assert_int_equal(create(&w, "sam", NULL), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "team");
    assert_int_equal(make(&w, "sam", "runtime"), WF_OK);
    assert_int_equal(make(&w, "tia", "runtime"), WF_ALREADY_EXISTS);
    refused(&w, "NAME_EXISTS", "team runtime already");
    t.manager = "";
    assert_int_equal(update(&w, "sam", &t, MASK("name")), WF_INVALID_ARGUMENT);
    refused(&w, "NOT_CHANGEABLE", "display_name, manager, members, chat_channel");
    world_close(&w);
}

// Who leaves is in no way of a change, and the record says what they leave behind.
static void who_has_left_is_named(void **state)
{
    struct world w;
    Wf__Team t = WF__TEAM__INIT;
    char name[8];

    (void)state;
    world_open(&w);
    for (int i = 0; i < 5; i++) {
        snprintf(name, sizeof name, "t%d", i);
        assert_int_equal(make(&w, "sam", name), WF_OK);
    }
    t.name = "t1";
    t.members = (const char *[]){"tia"};
    t.n_members = 1;
    assert_int_equal(update(&w, "sam", &t, NULL), WF_OK);
    t.name = "t2";
    t.manager = "tia";
    assert_int_equal(update(&w, "sam", &t, NULL), WF_OK); // sam is not in it any more
    Wf__RevokeRoleRequest r = WF__REVOKE_ROLE_REQUEST__INIT;
    r.name = "tia";
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    assert_string_equal(
        newest_event(&w)->text,
        "Ada removed tia and revoked their tokens; still named by team t1, team t2");
    r.name = "sam";
    assert_int_equal(drop(&w, "sam", "t0", 0), WF_OK);
    assert_int_equal(make(&w, "sam", "t5"), WF_OK);
    assert_int_equal(make(&w, "sam", "t6"), WF_OK);
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    assert_string_equal(newest_event(&w)->text, "Ada removed sam and revoked their tokens; still "
                                                "named by team t1, team t3, team t4 and 2 more");
    wf__team__init(&t);
    t.name = "t1";
    t.chat_channel = "#t1";
    assert_int_equal(update(&w, "ada", &t, NULL), WF_OK);
    assert_string_equal(team(&w, "t1")->members[0], "tia");
    world_close(&w);
}

static void teams_are_listed_by_name(void **state)
{
    Wf__ListTeamsRequest r = WF__LIST_TEAMS_REQUEST__INIT;
    struct world w;
    char token[64];

    (void)state;
    world_open(&w);
    assert_int_equal(((Wf__ListTeamsResponse *)query(&w, &r.base))->n_teams, 0);
    make(&w, "sam", "web");
    make(&w, "sam", "db");
    make(&w, "sam", "runtime");
    r.page_size = 2;
    Wf__ListTeamsResponse *a = query(&w, &r.base);
    assert_int_equal(a->n_teams, 2);
    assert_string_equal(a->teams[0]->name, "db");
    assert_string_equal(a->teams[1]->name, "runtime");
    strcpy(token, a->next_page_token);
    r.page_token = token;
    a = query(&w, &r.base);
    assert_int_equal(a->n_teams, 1);
    assert_string_equal(a->teams[0]->name, "web");
    assert_string_equal(a->next_page_token, "");
    world_close(&w);
}

static void nobody_makes_all_there_can_be(void **state)
{
    struct world w;
    char name[16];
    int n = 0;

    (void)state;
    world_open(&w);
    for (; n < WF_TEAMS_MAX / WF_THINGS_SHARES; n++) {
        snprintf(name, sizeof name, "t%d", n);
        assert_int_equal(make(&w, "sam", name), WF_OK);
    }
    assert_int_equal(make(&w, "sam", "more"), WF_RESOURCE_EXHAUSTED);
    refused(&w, "TOO_MANY", "per-user limit of 1000");
    for (; n < WF_TEAMS_MAX; n++) {
        snprintf(name, sizeof name, "t%d", n);
        assert_int_equal(make(&w, "ada", name), WF_OK);
    }
    assert_int_equal(make(&w, "ada", "more"), WF_RESOURCE_EXHAUSTED);
    refused(&w, "TOO_MANY", "the limit of 5000");
    world_close(&w);
}

static void a_dry_run_makes_no_team(void **state)
{
    Wf__CreateTeamRequest r = WF__CREATE_TEAM_REQUEST__INIT;
    Wf__Team t = WF__TEAM__INIT;
    struct world w;

    (void)state;
    world_open(&w);
    uint64_t events = count_events(&w);
    t.name = "runtime";
    r.team = &t;
    r.dry_run = true;
    assert_int_equal(world_do(&w, "sam", &r.base), WF_OK);
    assert_true(w.result->response.len > 0);
    assert_int_equal(count_events(&w), events);
    assert_null(team(&w, "runtime"));
    world_close(&w);
}

// Nodes of the previous release refuse such a mask, so all nodes must.
static void a_mask_names_new_fields_only_after_the_migration(void **state)
{
    const char *paths[] = {"rank", "language"};
    Google__Protobuf__FieldMask mask = GOOGLE__PROTOBUF__FIELD_MASK__INIT;
    Wf__CreateProviderRequest made = WF__CREATE_PROVIDER_REQUEST__INIT;
    Wf__UpdateProviderRequest change = WF__UPDATE_PROVIDER_REQUEST__INIT;
    Wf__Provider p = WF__PROVIDER__INIT;
    struct world w;

    (void)state;
    p.name = "push";
    p.channel = WF__CHANNEL__NTFY;
    mask.paths = paths;
    mask.n_paths = 2;
    made.provider = change.provider = &p;
    change.update_mask = &mask;
    for (int schema = 2; schema <= WF_SCHEMA_VERSION; schema++) {
        world_schema = schema;
        world_open(&w);
        assert_int_equal(world_do(&w, "ada", &made.base), WF_OK);
        p.rank++;
        assert_int_equal(world_do(&w, "ada", &change.base),
                         schema == 2 ? WF_INVALID_ARGUMENT : WF_OK);
        if (schema == 2)
            refused(&w, "UNKNOWN_FIELD", "language");
        world_close(&w);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_member_is_logged_without_the_others),
        cmocka_unit_test(a_team_is_made_changed_and_deleted),
        cmocka_unit_test(who_may_change_a_team),
        cmocka_unit_test(everything_wrong_with_a_team_is_told_at_once),
        cmocka_unit_test(who_has_left_is_named),
        cmocka_unit_test(teams_are_listed_by_name),
        cmocka_unit_test(nobody_makes_all_there_can_be),
        cmocka_unit_test(a_dry_run_makes_no_team),
        cmocka_unit_test(a_mask_names_new_fields_only_after_the_migration),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
