// SPDX-License-Identifier: Apache-2.0
// The status and actions of maintenance agree with its rules, and so does the link that extends it.
#include "service_rig.h"

#include <string.h>

#include "query/actions/maintenance_actions.h"
#include "state/accounts/deactivation_rig.h"
#include "watchfire/v1/maintenance.pb-c.h"

enum { MINUTE = 60, DAY = 86400 };

#define CLOCK "'clock':{'name':'UTC','time_zones':'2012b','starts':[0],'offsets':[0]"
#define TOLD  "'display_name':'Work','body':'Slow.'"

static const Wf__Maintenance *stored(void)
{
    Wf__GetMaintenanceRequest q = WF__GET_MAINTENANCE_REQUEST__INIT;

    q.name = "m";
    const Wf__GetMaintenanceResponse *r = query(&rig.w, &q.base);
    return r ? wf_arena_clone(&texts, &r->maintenance->base) : nullptr;
}

static void book(void)
{
    const char *what = TEXT(
        "'name':'m','manager':'%s',%s", ONE_OF("ada", "sam", "chris"),
        ONE_OF("'services':['web']", "'services':['db','mail']", "'services':['db']," TOLD, TOLD));
    int starts = (below(3) - 1) * HOUR;

    ask("ada", "delete_maintenance", "'name':'m'");
    if (below(3) > 0)
        ok("ada", "create_maintenance", "'maintenance':{%s,'starts_at':'%s','ends_at':'%s'}", what,
           in_seconds(starts), in_seconds(starts + 2L * HOUR));
    else
        ask("ada", "create_maintenance",
            "'maintenance':{%s,'time_zone':'UTC','hours':[{'starts':'02:00','ends':'14:00'%s}]%s}}"
            "," CLOCK,
            what, ONE_OF("", ",'weekdays':['WEEKDAY_SATURDAY']"),
            below(2) ? "" : TEXT(",'ends_at':'%s'", in_seconds(DAY)));
}

// Sends what the console would. Most commands are dry runs, so that the state lasts for the other actions.
static int adjust(const char *user, const Wf__Maintenance *m, const char *name, const char *dry)
{
    bool previous = strcmp(name, "correct_previous") == 0;
    wf_unix_ms starts =
        wf_timestamp_ms(previous ? m->status->previous->starts_at : m->status->starts_at);
    wf_unix_ms ends = wf_timestamp_ms(previous ? m->status->previous->ends_at : m->status->ends_at);
    const char *window =
        ends != 0 ? TEXT(",'window':'%s'", in_seconds((ends - rig.w.now) / 1000 - 1)) : "";
    int64_t corrected = (starts - rig.w.now) / 1000 + (starts > rig.w.now ? 1 : -MINUTE);
    const char *action = strcmp(name, "extend") == 0   ? "EXTEND','extend_by':'1800s'"
                         : strcmp(name, "end") == 0    ? "END'"
                         : strcmp(name, "cancel") == 0 ? "CANCEL'"
                                                       : nullptr;

    return ask(user, "adjust_maintenance", "'name':'m',%s%s,'action':'MAINTENANCE_ACTION_%s", dry,
               window, action ? action : TEXT("CORRECT','starts_at':'%s'", in_seconds(corrected)));
}

static void try_action(const char *user, const Wf__Maintenance *m, const Wf__ObjectAction *a,
                       const char *dry)
{
    const char *service = ANY_SERVICE(), *title = TEXT("T%d", below(1000000));

    if (strcmp(a->name, "edit") == 0)
        compare(user, a, service,
                ask(user, "update_maintenance",
                    "'maintenance':{'name':'m','display_name':'%s','services':['%s']},%s", title,
                    service, dry));
    else if (strcmp(a->name, "announce") == 0)
        compare(user, a, nullptr,
                ask(user, "update_maintenance",
                    "'maintenance':{'name':'m','display_name':'%s','body':'Slow.'},%s", title,
                    dry));
    else if (strcmp(a->name, "delete") == 0)
        compare(user, a, nullptr, ask(user, "delete_maintenance", "'name':'m',%s", dry));
    else
        compare(user, a, nullptr, adjust(user, m, a->name, dry));
}

static void try_new(const char *user)
{
    const Wf__ObjectActions *new = read_actions(user, "maintenance/");
    const char *service = ANY_SERVICE();

#define CREATE "'dry_run':true,'maintenance':{'name':'n','ends_at':'%s',"
    compare(
        user, new->actions[0], service,
        ask(user, "create_maintenance", CREATE "'services':['%s']}", in_seconds(HOUR), service));
    compare(user, new->actions[1], nullptr,
            ask(user, "create_maintenance", CREATE TOLD "}", in_seconds(HOUR)));
}

static void step(void)
{
    static const char *const statuses[] = {"", "scheduled", "in_progress", "ended"};
    static const int pauses[] = {MINUTE, MINUTE, HOUR, HOUR, 9 * HOUR, 3 * DAY};
    const char *user = ANYBODY();

    if (below(3) == 0)
        change_owners();
    if (below(6) == 0 || !stored())
        book();
    wait_for(pauses[below(G_N_ELEMENTS(pauses))]);
    assert_int_equal(world_tick(&rig.w), WF_OK);
    try_new(user);
    const Wf__Maintenance *m = stored();
    const Wf__ObjectActions *actions = read_actions(user, "maintenance/m");
    assert_int_equal(!actions, !m);
    if (!m)
        return;
    assert_string_equal(actions->status, statuses[m->status->state]);
    for (size_t i = 0; i < actions->n_actions; i++)
        try_action(user, m, actions->actions[i], "'dry_run':true");
    try_action(user, m, actions->actions[below(actions->n_actions)], "'dry_run':false");
}

static void the_actions_agree_with_the_rules(void **)
{
    static const char *const names[] = {"schedule", "schedule target",  "announce",   "extend",
                                        "end",      "cancel",           "correct",    "delete",
                                        "edit",     "correct_previous", "edit target"};

    seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr);
    play(5, 80, step);
    saw_both(names, G_N_ELEMENTS(names));
    g_hash_table_unref(seen);
}

// --- the link ---

// Returns the page of the notice that chris gets before the end.
static unsigned notice_to_chris(const char *more)
{
    const struct message *m;

    ok("chris", "update_contact",
       "'contact':{'id':'con-%d','no_updates':false},'update_mask':'noUpdates'",
       contact("chris", "NTFY", ""));
    contact("ada", "NTFY", "");
    steps(STEP("ada", 86400));
    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m','manager':'chris','services':['web'],'ends_at':'%s'%s}",
       in_seconds(HOUR), more);
    fire("a");
    until(3000);
    while ((m = next_message()) && !strstr(m->line, "chris NTFY Maintenance ends"))
        continue;
    assert_non_null(m);
    return m->page;
}

// passage is NULL if the link can extend.
static void link_says(unsigned page, Wf__PageCredential credential, const char *passage)
{
    Wf__AnswerCommand c = WF__ANSWER_COMMAND__INIT;

    c.page = page;
    c.extend_minutes = 30;
    c.credential = credential;
    const char *refusal = wf_link_extension_refusal(rig.w.r, &c, rig.w.now);
    if (passage ? !refusal || !strstr(refusal, passage) : refusal != nullptr)
        fail_msg("the link says: %s", refusal ? refusal : "nothing");
    refusal = refusal ? TEXT("%s", refusal) : nullptr;
    int code = ask(nullptr, "answer", "'page':%u,'extend_minutes':30,'credential':%d", page,
                   (int)credential);
    assert_int_equal(code == WF_OK, !refusal);
    if (refusal)
        assert_string_equal(rig.w.result->messages[0], refusal);
}

#define PERSONAL WF__PAGE_CREDENTIAL__PERSONAL_LINK

static void a_personal_link_extends(void **)
{
    unsigned page = notice_to_chris("," TOLD);

    link_says(page, WF__PAGE_CREDENTIAL__SHARED_LINK, "shared channel");
    link_says(page, PERSONAL, nullptr);
}

static void a_link_needs_the_right_to_announce(void **)
{
    unsigned page = notice_to_chris("," TOLD);

    ok("ada", "grant_role", "'name':'chris','role':'ROLE_RESPONDER'");
    link_says(page, PERSONAL, "commander");
}

static void a_link_does_not_extend_after_the_end(void **)
{
    unsigned page = notice_to_chris("");

    until(HOUR + 1);
    link_says(page, PERSONAL, "is over");
}

static void a_held_user_s_link_does_not_extend(void **)
{
    unsigned page = notice_to_chris("");

    deactivate("sam");
    deactivate("tia");
    assert_int_equal(deactivate("chris"), STATE(HELD));
    link_says(page, PERSONAL, "deactivated");
}

static int open_rig(void **state)
{
    wf_arena_init_sure(&texts);
    wf_arena_init_sure(&arena);
    return rig_open(state);
}

static int close_rig(void **)
{
    rig_discard();
    wf_arena_free(&arena);
    wf_arena_free(&texts);
    return 0;
}

int main(void)
{
#define LINK_TEST(name) cmocka_unit_test_setup_teardown(name, open_rig, close_rig)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_actions_agree_with_the_rules),
        LINK_TEST(a_personal_link_extends),
        LINK_TEST(a_link_needs_the_right_to_announce),
        LINK_TEST(a_link_does_not_extend_after_the_end),
        LINK_TEST(a_held_user_s_link_does_not_extend),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
