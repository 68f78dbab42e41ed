// SPDX-License-Identifier: Apache-2.0
// People who have a shift and cannot be paged. The test begins on Saturday, 30 June 2012, at 03:18 UTC.
#include "paging_rig.h"

#include <glib.h>
#include <string.h>

#include "query/reports/report.h"

// Seconds from the beginning until that hour of a day in July.
#define JULY(day, hour) ((day)*86400 + (hour)*3600 - (3 * 60 + 18) * 60)

// ada owns "ops", in which tia and sam take weekly turns. sam, who has no contact method, begins on 9 July at 09:00.
static void rotation(void)
{
    enum { WEEK = 7 * 24 * 60, FIRST = JULY(9, 9) / 60, WEEKS = 9 };
    g_autoptr(GString) minutes = g_string_new(""), users = g_string_new("");
    int now = (int)(rig.w.now / 60000);

    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m','sender':'a@b'}");
    contact("tia", "SMS", "");
    for (int week = 0; week < WEEKS; week++) {
        g_string_append_printf(minutes, ",%d", WEEK);
        g_string_append(users, week % 2 ? ",1" : ",2");
    }
    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','time_zone':'UTC','layers':[{'users':['tia','sam'],'unit':3,"
       "'first_handover':'2012-07-02T09:00'}]}},'plan':{'time_zones':'a','starts':%d,'ends':%d,"
       "'layers':[{'minutes':[%d%s],'users':[1%s]}]",
       now, now + FIRST + WEEKS * WEEK, FIRST, minutes->str, users->str);
}

static void login_email(const char *user)
{
    ok("ada", "set_login_email", "'user':'%s','email':'%s@example.org'", user, user);
}

static void emailed(int seconds, const char *user, const char *text)
{
    const struct message *m = next_message();
    g_autofree char *start = g_strdup_printf("%d %s EMAIL ", seconds, user);

    if (!m || !g_str_has_prefix(m->line, start) || !strstr(m->line, text))
        fail_msg("expected %s...%s, but got: %s", start, text, m ? m->line : "nothing");
}

static void the_person_and_the_owner_are_warned_once_for_each_shift(void **state)
{
    (void)state;
    rotation();
    login_email("ada");
    login_email("sam");
    until(JULY(18, 12));
    emailed(JULY(5, 10), "sam",
            "You cannot be paged for your shift in ops, starting Mon 9 Jul, 09:00 UTC. You have no "
            "verified contact method");
    emailed(JULY(5, 10), "ada", "for urgent pages. They were warned too.");
    assert_null(next_message());
    until(JULY(20, 12));
    emailed(JULY(19, 10), "sam", "starting Mon 23 Jul");
    emailed(JULY(19, 10), "ada", "sam cannot be paged for their shift");
    contact("sam", "SMS", "");
    until(JULY(40, 12));
}

static void a_warning_never_rings_and_waits_for_an_address(void **state)
{
    (void)state;
    rotation();
    contact("ada", "SMS", "");
    until(JULY(5, 12));
    assert_null(next_message());
    login_email("ada");
    until(JULY(6, 12));
    emailed(JULY(6, 10), "ada", "Watchfire has no way to warn them.");
    login_email("sam");
    until(JULY(12, 12));
    emailed(JULY(7, 10), "sam", "You cannot be paged");
}

static void a_schedule_in_shadow_mode_warns_nobody(void **state)
{
    (void)state;
    rotation();
    login_email("ada");
    login_email("sam");
    steps("{'schedules':['ops'],'wait':'300s'}");
    ok("ada", "update_service", "'service':{'name':'web','shadow':true},'update_mask':'shadow'");
    until(JULY(12, 12));
    assert_null(next_message());
}

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

static int utc(const char *name, wf_unix_ms from, wf_unix_ms to, struct wf_zone *out,
               struct wf_err *err)
{
    (void)name, (void)from, (void)to, (void)err;
    *out = (struct wf_zone){.n = 1};
    return WF_OK;
}

static const Wf__MailReportCommand *report_due(void)
{
    const struct wf_report_ask ask = {.now = rig.w.now, .limit = {never, NULL}, .zone = utc};
    Wf__MailReportCommand *c;

    assert_int_equal(wf_state_report_due(rig.w.r, &ask, &c, NULL), WF_OK);
    return c;
}

static void mondays_email_names_them_and_goes_to_the_login_address(void **state)
{
    (void)state;
    rotation();
    login_email("ada");
    assert_null(report_due()); // that week ended before she had the address
    until(JULY(2, 8));
    const Wf__MailReportCommand *c = report_due();
    assert_non_null(c);
    assert_non_null(
        strstr(c->text, "Who cannot be paged:\n\nsam is on call in ops from 2012-07-09"));
    ok(NULL, "mail_report", "'user':'ada','name':'%s','text':'Week'", c->name);
    emailed(JULY(2, 8), "ada", "Week");
    assert_null(report_due());

    contact("sam", "SMS", "");
    until(JULY(9, 8));
    assert_int_equal(report_due()->notice->n_items, 0);
    ok("ada", "update_user", "'user':{'name':'ada','no_reports':true},'update_mask':'noReports'");
    assert_null(report_due());
}

static void the_first_check_is_in_the_schedules_zone(void **state)
{
    enum { MINUTES = 3 * 24 * 60 };
    int now = (int)(rig.w.now / 60000);

    (void)state;
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://m','sender':'a@b'}");
    login_email("sam");
    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','time_zone':'Europe/Berlin','layers':[{'users':['sam'],'unit':3,"
       "'first_handover':'2012-06-25T09:00'}]}},'clock':{'name':'Europe/Berlin','time_zones':'a',"
       "'starts':[0],'offsets':[7200]},'plan':{'time_zones':'a','starts':%d,'ends':%d,"
       "'layers':[{'minutes':[%d],'users':[1]}]",
       now, now + 20 * MINUTES, 20 * MINUTES);
    until(JULY(0, 9));
    emailed(JULY(0, 8), "sam", "You cannot be paged");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_person_and_the_owner_are_warned_once_for_each_shift),
        PAGING_TEST(a_warning_never_rings_and_waits_for_an_address),
        PAGING_TEST(a_schedule_in_shadow_mode_warns_nobody),
        PAGING_TEST(mondays_email_names_them_and_goes_to_the_login_address),
        PAGING_TEST(the_first_check_is_in_the_schedules_zone),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
