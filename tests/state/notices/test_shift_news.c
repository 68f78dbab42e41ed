// SPDX-License-Identifier: Apache-2.0
// Whoever gains or loses on-call time gets one message about it.
// In "ops", sam has hours 0 to 8, tia 8 to 16, and chris 16 to 24. They and ricardo take notices by push.
#include "accounts/deactivation_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/delivery.h"
#include "proto/time.h"
#include "query/wording/delivery_wording.h"
#include "state/core/due.h"
#include "state/core/resources/things.h"
#include "state/paging.h"

#define CASE(name)   static void name(void **state __attribute__((unused)))
#define PLAN         "'plan':{'time_zones':'2026a','revision':%d,'starts':%d,'ends':%d,'layers':[%s]"
#define LAYER(users) "'layers':[{'users':[" users "],'unit':1,'first_handover':'2012-01-01T00:18'}]"

enum { PEOPLE = 4 };
static const char *const people[PEOPLE] = {"chris", "ricardo", "sam", "tia"};

// What each of them was last sent.
static struct {
    char text[1000], heading[200], path[40], way[80];
    size_t n_facts;
} last[PEOPLE];

static const char *at(int hour)
{
    static char texts[4][WF_RFC3339_SIZE];
    static unsigned next;
    return wf_rfc3339(rig.began / 60000 * 60000 + hour * 1000LL * HOUR, texts[next++ % 4]);
}

static size_t number_of(const char *user)
{
    for (size_t i = 0; i < PEOPLE; i++)
        if (strcmp(people[i], user) == 0)
            return i;
    fail_msg("%s got a message", user);
    return 0;
}

// Takes the messages of the next seconds, and returns their recipients in the order of their names: "sam tia tia ".
static const char *told_within(int seconds)
{
    static char users[400];
    int count[PEOPLE] = {0};
    const Wf__Delivery *d;

    until((rig.w.now - rig.began) / 1000 + seconds);
    for (const struct message *m; (m = next_message());) {
        assert_int_equal(wf_state_delivery(rig.w.r, m->page, &d, NULL), WF_OK);
        d = wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){0}, rig.w.now);
        print_message("%s by %s: %s\n", d->page->user, m->way, d->page->text);
        size_t i = number_of(d->page->user);
        count[i]++;
        (void)snprintf(last[i].text, sizeof last[i].text, "%s", d->page->text);
        (void)snprintf(last[i].heading, sizeof last[i].heading, "%s", d->notice->heading);
        (void)snprintf(last[i].path, sizeof last[i].path, "%s", d->notice->path);
        (void)snprintf(last[i].way, sizeof last[i].way, "%s", m->way);
        last[i].n_facts = d->notice->n_facts;
    }
    *users = '\0';
    for (size_t i = 0; i < PEOPLE; i++)
        while (count[i]-- > 0)
            (void)snprintf(users + strlen(users), sizeof users - strlen(users), "%s ", people[i]);
    return users;
}
#define assert_told(users) assert_string_equal(told_within(5), users)

static void assert_read(const char *user, const char *passage)
{
    if (!strstr(last[number_of(user)].text, passage))
        fail_msg("no \"%s\" in \"%s\"", passage, last[number_of(user)].text);
}

static void take_notices(const char *user, const char *channel)
{
    (void)ask(user, "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
              contact(user, channel, ""));
}

static void create(const char *name, const char *fields)
{
    int first = (int)(rig.began / 60000);

    ok("ada", "create_schedule",
       "'schedule':{'name':'%s','time_zone':'UTC',%s" LAYER("'sam','tia','chris'") "}}," PLAN, name,
       fields, 0, first, first + 1440, "{'minutes':[480,480,480],'users':[1,2,3]}");
}

static void begin_with(const char *fields)
{
    for (size_t i = 0; i < PEOPLE; i++)
        take_notices(people[i], "NTFY");
    create("ops", fields);
    assert_told("chris sam tia ");
}
#define begin() begin_with("")

static void override(const char *who, const char *fields, int from, int to)
{
    ok(who, "create_override", "'override':{'schedule':'ops',%s,'starts_at':'%s','ends_at':'%s'}",
       fields, at(from), at(to));
}

// The layer gets those turns, in which 1 is sam, 2 tia, 3 chris and 4 ricardo.
static void edit(const char *turns, const char *more)
{
    int first = (int)(rig.began / 60000);

    ok("ada", "update_schedule",
       "%s'update_mask':'layers','schedule':{'name':'ops'," LAYER(
           "'sam','tia','chris','ricardo'") "}}," PLAN,
       more, (int)wf_thing_revision(&rig.w.s->db, &wf_kind_schedule, "ops"), first, first + 1440,
       turns);
}

static const char *last_override(void)
{
    static char id[32];

    (void)snprintf(id, sizeof id, "ovr-%lld",
                   (long long)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM overrides", ""));
    return id;
}

CASE(a_new_schedule_tells_its_people)
{
    begin();
    assert_read("sam", "put you on call in ops from now until ");
    assert_string_equal(last[number_of("tia")].path, "/oncall/ops");
}

CASE(an_edit_tells_only_those_whose_time_changes)
{
    begin();
    edit("{'minutes':[480,480,240,240],'users':[1,2,4,3]}", "'dry_run':true,");
    assert_told("");
    edit("{'minutes':[480,480,240,240],'users':[1,2,4,3]}", "");
    assert_told("chris ricardo ");
    assert_read("chris", "took you off call in ops from ");
    assert_read("chris", " takes over).");
    assert_read("ricardo", ", instead of ");
}

CASE(a_long_difference_is_cut_after_the_first_periods)
{
    begin();
    edit("{'minutes':[480,60,60,60,60,60,60,60,60,480],'users':[1,4,2,4,2,4,2,4,2,2]}", "");
    assert_told("chris ricardo tia ");
    assert_read("tia", "changed your shifts in ops. You are no longer on call");
    assert_read("tia", " Check your shifts for 1 more change.");
    assert_int_equal(last[number_of("tia")].n_facts, 5);
    assert_read("ricardo", "gave you new shifts in ops.");
}

CASE(the_author_is_not_told)
{
    begin();
    override("ricardo", "'user':'ricardo','instead_of':'tia'", 9, 10);
    assert_told("tia ");
}

CASE(an_override_without_effect_tells_nobody)
{
    begin();
    override("ada", "'user':'ricardo','instead_of':'tia'", 17, 18);
    assert_told("");
}

CASE(a_takeover_past_the_handoff_tells_the_next_person)
{
    begin();
    ok("ricardo", "take_pager", "'ends_at':'%s'", at(9));
    assert_told("sam tia ");
    ok("ricardo", "delete_override", "'id':'%s'", last_override());
    assert_told("sam tia ");
    assert_read("tia", "put you on call");
}

CASE(the_message_stands_in_for_the_handoff_message)
{
    begin_with("'notices':true,");
    override("ada", "'user':'ricardo','instead_of':'sam'", 0, 1);
    assert_told("ricardo sam ");
    assert_read("ricardo", "put you on call in ops from now until ");
    assert_string_equal(told_within(HOUR), "ricardo sam ");
    assert_read("sam", "On call in ops now");
    ok("tia", "take_pager", "'ends_at':'%s'", at(2));
    assert_told("sam tia ");
    assert_read("tia", "On call in ops now"); // its author
    assert_read("sam", "took you off call");
}

CASE(whoever_goes_on_call_now_gets_the_open_alerts)
{
    begin_with("'notices':true,");
    steps("{'schedules':['ops'],'wait':'3600s'}");
    fire("disk");
    act("ada", "acknowledge", 1);
    (void)told_within(5);
    override("ada", "'user':'ricardo'", 0, 1);
    assert_told("ricardo ");
    assert_read("ricardo", " You take over 1 open alert.");
}

CASE(a_change_of_role_tells_whoever_gets_shifts_back)
{
    begin();
    override("ada", "'user':'ricardo','instead_of':'tia'", 9, 10);
    assert_told("ricardo tia ");
    ok("ada", "grant_role", "'name':'ricardo','role':'ROLE_VIEWER'");
    assert_told("ricardo tia ");
    assert_read("ricardo", "took you off call in ops");
    ok("ada", "grant_role", "'name':'ricardo','role':'ROLE_RESPONDER'");
    assert_told("ricardo tia ");
    ok("ada", "revoke_role", "'name':'ricardo'");
    assert_told("tia ");
    assert_read("tia", "put you on call in ops");
}

CASE(a_successor_gets_one_message_about_all_schedules)
{
    begin();
    create("db", "");
    assert_told("chris sam tia ");
    ok("ada", "revoke_role", "'name':'tia','successor':'ricardo'");
    assert_told("ricardo ");
    assert_read("ricardo", "has left. You take over their on-call duties");
    assert_read("ricardo", " in db, instead of ");
    assert_read("ricardo", " in ops, instead of ");
}

CASE(whoever_goes_on_call_in_two_schedules_gets_one_message_with_both_handoffs)
{
    begin_with("'notices':true,");
    create("db", "'notices':true,");
    steps("{'schedules':['ops','db'],'wait':'3600s'}");
    fire("disk");
    act("ada", "acknowledge", 1);
    (void)told_within(5);
    ok("ada", "revoke_role", "'name':'sam','successor':'ricardo'");
    assert_told("ricardo ");
    assert_read("ricardo", " You take over 1 open alert in db. You take over 1 open alert in ops.");
}

CASE(the_end_of_a_swap_is_part_of_the_message)
{
    begin();
    ok("tia", "offer_shift",
       "'schedule':'ops','to':'chris','starts_at':'%s','ends_at':'%s','in_return':{'starts_at':"
       "'%s','ends_at':'%s'}",
       at(8), at(16), at(16), at(24));
    assert_told("chris ");
    ok("chris", "accept_shift", "'id':'%s'", last_override());
    assert_told("tia ");
    assert_read("tia", "accepted your swap request");
    edit("{'minutes':[480,480,480],'users':[1,4,3]}", "");
    assert_told("chris ricardo tia ");
    assert_read("chris", "has ended: the rotation or another override has changed.");
    assert_read("chris", "You are no longer on call from ");
}

CASE(a_deleted_schedule_keeps_its_name_in_the_message)
{
    begin_with("'display_name':'Operations',");
    ok("ada", "delete_schedule", "'name':'ops'");
    assert_told("chris sam tia ");
    assert_read("tia", " in Operations, which was deleted.");
    assert_string_equal(last[number_of("tia")].path, "/oncall");
}

CASE(a_rename_tells_nobody)
{
    begin();
    ok("ada", "rename_schedule", "'name':'ops','new_name':'platform'");
    assert_told("");
}

static const char *push_is_refused(const char *node, const char *provider)
{
    (void)node;
    return strcmp(provider, "push") == 0 ? "REFUSED" : "SENT";
}

CASE(the_next_contact_method_is_tried_if_one_fails)
{
    begin();
    take_notices("ricardo", "SMS");
    rig.outcome = push_is_refused;
    override("ada", "'user':'ricardo'", 9, 10);
    assert_told("ricardo ricardo ");
    assert_non_null(strstr(last[number_of("ricardo")].way, "sms"));
    assert_read("ricardo", "put you on call in ops");
    recorded("");
}

CASE(the_next_contact_method_is_tried_if_one_has_no_provider)
{
    begin_with("'notices':true,");
    take_notices("tia", "SMS");
    ok("ada", "delete_provider", "'name':'push'");
    override("ada", "'user':'tia'", 2, 3);
    assert_told("tia ");
    assert_string_equal(told_within(2 * HOUR), "tia ");
    assert_read("tia", "On call in ops now");
    recorded("");
}

CASE(one_message_follows_those_that_the_hourly_limit_drops)
{
    begin();
    for (int i = 0; i < WF_NOTICES_HOURLY; i++) {
        override("ada", "'user':'ricardo'", 9, 10);
        ok("ada", "delete_override", "'id':'%s'", last_override());
        assert_told(2 * i < WF_NOTICES_HOURLY ? "ricardo ricardo " : "");
    }
    assert_string_equal(told_within(HOUR), "ricardo ");
    assert_read("ricardo", "Your shifts have changed again");
    assert_string_equal(told_within(2 * HOUR), "");
}

CASE(a_reactivated_user_is_told_of_changes_meanwhile)
{
    begin();
    deactivate("tia");
    deactivate("chris");
    edit("{'minutes':[480,480,480],'users':[1,4,3]}", "");
    assert_told("ricardo ");
    ok("ada", "reactivate_users", "'users':['tia','chris']");
    assert_told("tia ");
    assert_read("tia", "Your shifts changed while your account was deactivated. Check");
    assert_int_equal(wf_due_at(&rig.w.s->db, WF_DUE_SHIFT_NEWS, "tia"), 0);
}

CASE(the_login_address_is_the_last_resort)
{
    begin();
    int number =
        (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM contacts WHERE user = 'tia'", "");
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':"
       "'smtp://127.0.0.1:1','sender':'pager@example.com'}");
    ok("ada", "set_login_email", "'user':'tia','email':'tia@example.com'");
    ok("tia", "update_contact",
       "'contact':{'id':'con-%d','no_updates':true},'update_mask':'noUpdates'", number);
    (void)told_within(5);
    ok("ada", "grant_role", "'name':'tia','role':'ROLE_VIEWER'");
    assert_told("tia ");
    assert_non_null(strstr(last[number_of("tia")].way, "mail"));
    assert_read("tia", "took you off call in ops");
}

// Applies so many hourly rotations of sam and tia that the last gets its later days from a timer. There, the user
// with that number has one late turn.
static void apply_large_set(const char *action, int late_user)
{
    enum { SCHEDULES = 13, TURNS = 5000 };
    static char minutes[3 * TURNS + 1], users[2 * TURNS + 1];
    int first = (int)(rig.began / 60000);

    for (int s = 0; s < SCHEDULES; s++) {
        char name[] = {(char)('a' + s), '\0'};
        for (size_t i = 0; i < TURNS; i++) {
            bool late = s == SCHEDULES - 1 && i == TURNS - 10;
            memcpy(minutes + 3 * i, ",60", sizeof ",60");
            (void)snprintf(users + 2 * i, 3, ",%d", late ? late_user % 5 : 1 + (int)(i % 2));
        }
        ok("ada", "stage_changes",
           "'name':'s','staged':%d,'changes':[{'change':{'config':{'action':'CONFIG_ACTION_%s',"
           "'schedule':{'name':'%s','time_zone':'UTC','layers':[{'name':'%s','users':['sam','tia',"
           "'chris','ricardo'],'unit':1,'first_handover':'2012-01-01T00:18'}]}}},'plan':{"
           "'time_zones':'2026a','revision':%d,'starts':%d,'ends':%d,'layers':[{'minutes':[%s],"
           "'users':[%s]}]}}]",
           s, action, name, action, (int)wf_thing_revision(&rig.w.s->db, &wf_kind_schedule, name),
           first, first + 60 * TURNS, minutes + 1, users + 1);
    }
    ok("ada", "apply_changes", "'name':'s','staged':%d", SCHEDULES);
}

CASE(shifts_that_a_large_change_set_leaves_to_a_timer_are_compared_too)
{
    take_notices("chris", "NTFY");
    take_notices("ricardo", "NTFY");
    apply_large_set("CREATED", 3);
    assert_told("chris ");
    assert_read("chris", "Watchfire put you on call in m ");
    apply_large_set("UPDATED", 4);
    assert_told("chris ricardo ");
    assert_read("chris", "Watchfire took you off call in m ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_new_schedule_tells_its_people),
        PAGING_TEST(an_edit_tells_only_those_whose_time_changes),
        PAGING_TEST(a_long_difference_is_cut_after_the_first_periods),
        PAGING_TEST(the_author_is_not_told),
        PAGING_TEST(an_override_without_effect_tells_nobody),
        PAGING_TEST(a_takeover_past_the_handoff_tells_the_next_person),
        PAGING_TEST(the_message_stands_in_for_the_handoff_message),
        PAGING_TEST(whoever_goes_on_call_now_gets_the_open_alerts),
        PAGING_TEST(a_change_of_role_tells_whoever_gets_shifts_back),
        PAGING_TEST(a_successor_gets_one_message_about_all_schedules),
        PAGING_TEST(whoever_goes_on_call_in_two_schedules_gets_one_message_with_both_handoffs),
        PAGING_TEST(the_end_of_a_swap_is_part_of_the_message),
        PAGING_TEST(a_deleted_schedule_keeps_its_name_in_the_message),
        PAGING_TEST(a_rename_tells_nobody),
        PAGING_TEST(the_next_contact_method_is_tried_if_one_fails),
        PAGING_TEST(the_next_contact_method_is_tried_if_one_has_no_provider),
        PAGING_TEST(a_reactivated_user_is_told_of_changes_meanwhile),
        PAGING_TEST(the_login_address_is_the_last_resort),
        PAGING_TEST(shifts_that_a_large_change_set_leaves_to_a_timer_are_compared_too),
        PAGING_TEST(one_message_follows_those_that_the_hourly_limit_drops),
    };
    wf_arena_init_sure(&arena);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&arena);
    return failed;
}
