// SPDX-License-Identifier: Apache-2.0
// The actions of a service agree with its rules, and its status with what a new alert does.
#include "service_rig.h"

#include <string.h>

#include "watchfire/v1/service.pb-c.h"

enum { HOUR = 3600 };

#define ANY_STAGE() ONE_OF("prototype", "development", "production", "deprecated", "sunset")

static const char *stage_name(const char *word)
{
    g_autofree char *upper = g_ascii_strup(word, -1);

    return TEXT("STAGE_%s", upper);
}

static void change_something(void)
{
    const char *service = ANY_SERVICE();

    switch (below(5)) {
    case 0:
        change_owners();
        break;
    case 1:
        ask("ada", "set_check", "'name':'%s','point':'%s','owner':'%s',%s", service,
            ONE_OF("tls", "bye"), ONE_OF("sam", "tia", "chris"),
            ONE_OF("'evidence':'Done'", "'reopen':true"));
        break;
    case 2:
        ask("ada", "advance_service", "'name':'%s','stage':'%s'", service, stage_name(ANY_STAGE()));
        break;
    case 3:
        ask("ada", "update_service",
            "'service':{'name':'web','depends_on':[%s]},'update_mask':'dependsOn'",
            ONE_OF("", "'db'"));
        break;
    default:
        ask("ada", "update_service", "'service':{'name':'%s','maintenance_ends_at':'%s'}", service,
            in_seconds(HOUR));
    }
}

#define IS(action) (strcmp(a->name, action) == 0)

// Sends the action's command. *target is set if the action has targets.
static int take(const char *user, const char *name, const Wf__ObjectAction *a, const char **target)
{
    if (IS("edit"))
        return ask(user, "update_service", "'service':{'name':'%s','display_name':'T%d'}", name,
                   below(1000000));
    if (IS("test_alert"))
        return ask(user, "trigger_alert", "'service':'%s','signal':{'summary':'Test'}", name);
    if (IS("schedule_maintenance"))
        return ask(user, "create_maintenance",
                   "'dry_run':true,'maintenance':{'name':'n','services':['%s'],'ends_at':'%s'}",
                   name, in_seconds(HOUR));
    if (IS("resume"))
        return ask(user, "update_service",
                   "'service':{'name':'%s'},'update_mask':'maintenanceStartsAt,maintenanceEndsAt',"
                   "'keep_booked_maintenance':true",
                   name);
    if (IS("advance"))
        return ask(user, "advance_service", "'name':'%s'", name);
    if (IS("change_stage"))
        return ask(user, "advance_service", "'name':'%s','stage':'%s'", name,
                   stage_name(*target = ANY_STAGE()));
    if (IS("set_check"))
        return ask(user, "set_check", "'name':'%s','point':'%s','evidence':'E%d'", name,
                   *target = ONE_OF("tls", "bye"), below(1000000));
    if (IS("delete"))
        return ask(user, "delete_service", "'name':'%s','dry_run':true", name);
    assert_string_equal(a->name, "rename");
    int code = ask(user, "rename_service", "'name':'%s','new_name':'%s-2'", name, name);
    if (code == WF_OK)
        ok("ada", "rename_service", "'name':'%s-2','new_name':'%s'", name, name);
    return code;
}

static void step(void)
{
    const char *user = ANYBODY(), *name = ANY_SERVICE(), *target = nullptr;

    if (rig.w.now == rig.began) {
        ok("ada", "create_checklist",
           "'checklist':{'name':'production','points':[{'name':'tls','text':'TLS'}]}");
        ok("ada", "create_checklist",
           "'checklist':{'name':'sunset','points':[{'name':'bye','text':'Users know'}]}");
    }
    wait_for(1);
    change_something();
    const Wf__ObjectActions *actions = read_actions(user, TEXT("service/%s", name));
    const Wf__ObjectAction *a = actions->actions[below(actions->n_actions)];
    int code = take(user, name, a, &target);
    compare(user, a, target, code);
}

static void the_actions_agree_with_the_rules(void **)
{
    static const char *const names[] = {"edit",
                                        "rename",
                                        "delete",
                                        "test_alert",
                                        "change_stage target",
                                        "resume",
                                        "change_stage",
                                        "advance",
                                        "set_check",
                                        "schedule_maintenance",
                                        "set_check target"};

    seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr);
    play(8, 200, step);
    saw_both(names, G_N_ELEMENTS(names));
    g_hash_table_unref(seen);
}

// --- the status ---

// Only "paging" sends sam an urgent page for a new alert.
static void status_is(const char *status)
{
    bool paged = false;

    assert_string_equal(read_actions("vic", "service/web")->status, status);
    ok("ada", "trigger_alert",
       "'service':'web','signal':{'summary':'Down','severity':'ALERT_SEVERITY_CRITICAL'}");
    int number =
        (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM open_alerts WHERE owner = 'web'", "");
    wait_for(1);
    for (const struct message *m; (m = next_message());)
        paged |= strstr(m->line, TEXT("sam VOICE ALT-%d", number)) != nullptr;
    assert_int_equal(paged, strcmp(status, "paging") == 0);
    act("ada", "resolve", number);
    wait_for(HOUR / 4);
}

#define SET(field, mask)                                                                           \
    ok("ada", "update_service", "'service':{'name':'web'," field "},'update_mask':'" mask "'")

static void the_status_says_whether_it_pages(void **state)
{
    rig_open(state);
    wf_arena_init_sure(&texts);
    contact("sam", "VOICE", AFTER(0));
    status_is("no_steps");
    steps(STEP("sam", 86400));
    status_is("paging");
    SET("'stage':'STAGE_SUNSET'", "stage");
    status_is("paging");
    SET("'never_urgent':true", "neverUrgent");
    status_is("low_urgency");
    SET("'never_urgent':false", "neverUrgent");
    ok("ada", "create_silence", "'silence':{'name':'s','service':'web','ends_at':'%s'}",
       in_seconds(600));
    status_is("silenced");
    ok("ada", "update_service", "'service':{'name':'web','maintenance_ends_at':'%s'}",
       in_seconds(600));
    status_is("maintenance");
    SET("'shadow':true", "shadow");
    status_is("shadow");
    SET("'policy':''", "shadow,policy");
    status_is("no_policy");
    assert_null(read_actions("vic", "service/none"));
    rig_discard();
    wf_arena_free(&texts);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_actions_agree_with_the_rules),
        cmocka_unit_test(the_status_says_whether_it_pages),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
