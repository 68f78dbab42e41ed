// SPDX-License-Identifier: Apache-2.0
// Shifts that nobody covers are followed up. The test begins on Saturday, 30 June 2012, at 03:18 UTC.
#include "paging_rig.h"

#include <glib.h>
#include <stdio.h>

// Seconds from the beginning until that hour of a day in July.
#define JULY(day, hour) ((day)*86400 + (hour)*3600 - (3 * 60 + 18) * 60)

// ada owns "ops", in which sam has every day from 09:00 to 18:00. tia and chris are in its rotation, and ricardo's
// layer has ended.
static void day_shifts(void)
{
    enum { DAYS = 50, UNTIL_NINE = 5 * 60 + 42, LENGTH = UNTIL_NINE + DAYS * 24 * 60 };
    static const char *const people[] = {"ada", "sam", "tia", "chris", "ricardo"};
    g_autoptr(GString) minutes = g_string_new(""), users = g_string_new("");
    int now = (int)(rig.w.now / 60000);

    for (size_t i = 0; i < G_N_ELEMENTS(people); i++)
        ok(people[i], "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
           contact(people[i], "NTFY", ""));
    for (int day = 0; day < DAYS; day++) {
        g_string_append(minutes, ",540,900");
        g_string_append(users, ",1,0");
    }
    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','time_zone':'UTC','layers':[{'users':['sam','tia','chris'],"
       "'unit':4,'first_handover':'2012-06-30T00:00'},{'users':['ricardo'],'unit':3,"
       "'first_handover':'2012-01-02T09:00','ends_at':'2012-05-01T09:00:00Z'}]}},'plan':{"
       "'time_zones':'a','starts':%d,'ends':%d,'layers':[{'minutes':[%d%s],'users':[0%s]},"
       "{'minutes':[%d],'users':[0]}]",
       now, now + LENGTH, UNTIL_NINE, minutes->str, users->str, LENGTH);
    skip_shift_news();
}

static void told(int seconds, const char *user, const char *text)
{
    const struct message *m = next_message();
    g_autofree char *start = g_strdup_printf("%d %s NTFY ", seconds, user);

    if (!m || !g_str_has_prefix(m->line, start) || !strstr(m->line, text))
        fail_msg("expected %s...%s, but got: %s", start, text, m ? m->line : "nothing");
}

#define WEEK "7 shifts, 09:00 to 18:00, Mon 9 to Sun 15 Jul (UTC) in ops."

// Returns the ID of sam's time off.
static const char *week_off(void)
{
    static char id[32];

    day_shifts();
    (void)snprintf(id, sizeof id, "off-%d", (int)wf_state_last_seq(rig.w.s) + 1);
    ok("sam", "request_time_off",
       "'starts_at':'2012-07-09T00:00:00Z','ends_at':'2012-07-16T00:00:00Z'");
    told(0, "ada", "sam asks someone to cover " WEEK);
    told(0, "tia", WEEK);
    told(0, "chris", WEEK);
    return id;
}

static void uncovered_time_off_is_chased_in_working_hours(void **state)
{
    (void)state;
    ok("chris", "decline_shift", "'id':'%s'", week_off());
    told(0, "sam", "Chris Stolt declined");
    until(JULY(9, 9));
    told(JULY(6, 10), "sam", "Nobody has agreed to cover you for " WEEK);
    told(JULY(6, 10), "ada", "Nobody has agreed to cover sam for " WEEK);
    told(JULY(6, 10), "tia", "sam still needs cover for " WEEK);
    assert_null(next_message());
    until(JULY(11, 12));
    told(JULY(9, 10), "tia", "4 shifts");
    told(JULY(11, 10), "sam", "4 shifts, 09:00 to 18:00, Thu 12 to Sun 15 Jul");
    told(JULY(11, 10), "ada", "4 shifts");
}

static void the_last_refusal_is_reported_at_once(void **state)
{
    (void)state;
    const char *id = week_off();
    ok("tia", "request_time_off",
       "'starts_at':'2012-07-01T00:00:00Z','ends_at':'2012-07-20T00:00:00Z'");
    ok("chris", "decline_shift", "'id':'%s'", id);
    told(0, "sam", "Chris Stolt declined");
    told(0, "sam", "Everybody who was asked has declined to cover you for " WEEK);
    told(0, "ada", "Everybody who was asked has declined to cover sam");
    ok("ada", "decline_shift", "'id':'%s'", id); // the owner's own answer does not repeat that
    told(0, "sam", " declined your ");
    until(JULY(9, 9)); // tia is away, and is not reminded
    told(JULY(6, 10), "sam", "Nobody has agreed");
    told(JULY(6, 10), "ada", "Nobody has agreed");
}

static void covered_time_off_is_left_alone(void **state)
{
    (void)state;
    ok("tia", "accept_shift", "'id':'%s'", week_off());
    told(0, "sam", "tia accepted");
    until(JULY(17, 0));
}

static void a_request_at_short_notice_is_chased_before_its_shift(void **state)
{
    (void)state;
    day_shifts();
    ok("sam", "offer_shift",
       "'schedule':'ops','to':'tia','starts_at':'2012-07-01T00:00:00Z',"
       "'ends_at':'2012-07-02T00:00:00Z'");
    told(0, "tia", "sam asks you to cover a shift");
    until(JULY(3, 0));
    told(JULY(1, 8), "sam", "Nobody has agreed to cover you for a shift");
    told(JULY(1, 8), "ada", "sam stays on call");
    told(JULY(1, 8), "tia", "still needs cover");
}

static void reminders_call_a_swap_a_swap(void **state)
{
    (void)state;
    day_shifts();
    ok("ada", "create_override",
       "'override':{'schedule':'ops','user':'tia','starts_at':'2012-07-05T09:00:00Z',"
       "'ends_at':'2012-07-05T18:00:00Z'}");
    ok("sam", "offer_shift",
       "'schedule':'ops','to':'tia','starts_at':'2012-07-01T00:00:00Z',"
       "'ends_at':'2012-07-02T00:00:00Z','in_return':{'starts_at':'2012-07-05T09:00:00Z',"
       "'ends_at':'2012-07-05T18:00:00Z'}");
    until(JULY(1, 0));
    while (next_message())
        continue;
    until(JULY(1, 9));
    told(JULY(1, 8), "sam", "Nobody has agreed to swap with you for a shift");
    told(JULY(1, 8), "tia", "sam still asks you to swap a shift");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(uncovered_time_off_is_chased_in_working_hours),
        PAGING_TEST(the_last_refusal_is_reported_at_once),
        PAGING_TEST(covered_time_off_is_left_alone),
        PAGING_TEST(a_request_at_short_notice_is_chased_before_its_shift),
        PAGING_TEST(reminders_call_a_swap_a_swap),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
