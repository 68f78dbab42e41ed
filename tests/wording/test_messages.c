// SPDX-License-Identifier: Apache-2.0
// Stored pages, alerts and replies as people read them: with names, their time zone, and no command.
#include <string.h>

#include "check.h"
#include "wording/alerts.h"
#include "wording/notices.h"
#include "wording/pages.h"

#define HOUR_MS 3600000LL

static struct wf_arena arena;
static struct wf_audience to;
static Wf__Notice notice;

static const char *display_name(void *ctx, const char *user)
{
    (void)ctx;
    return strcmp(user, "ada") == 0 ? "Ada King" : NULL;
}

static const char *resource_name(void *ctx, const char *kind, const char *id)
{
    (void)ctx;
    return strcmp(id, "x-1") == 0 || strcmp(id, "key-1") == 0
               ? wf_arena_printf(&arena, "<%s>", kind)
               : NULL;
}

// Prague's summer time begins on 2027-03-28 at 01:00 UTC.
static bool lookup(const char *name, wf_unix_ms at, int64_t *offset_ms,
                   char abbreviation[WF_ZONE_ABBREVIATION_SIZE])
{
    bool lima = strcmp(name, "America/Lima") == 0;
    *offset_ms = lima ? -5 * HOUR_MS : at < 1806195600000LL ? HOUR_MS : 2 * HOUR_MS;
    memcpy(abbreviation, lima ? "-05" : "CET", sizeof "CET");
    return lima || strcmp(name, "Europe/Prague") == 0;
}

static int begin(void **state)
{
    (void)state;
    wf_arena_init_sure(&arena);
    to = (struct wf_audience){.arena = &arena,
                              .display_name = display_name,
                              .resource_name = resource_name,
                              .zone = {"America/Lima", lookup}};
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_arena_free(&arena);
    return 0;
}

static void assert_plain(const char *text)
{
    if (strstr(text, "watchfire ") || strstr(text, "x-1") || strstr(text, "con-") ||
        strstr(text, "key-") || strstr(text, "ada"))
        fail_msg("a command or an ID in \"%s\"", text);
}

static Wf__Alert described(const char *source, const char *key, const char *summary)
{
    static Wf__Signal signal = WF__SIGNAL__INIT;
    static Wf__PagedPerson person = WF__PAGED_PERSON__INIT, *people = &person;
    Wf__Alert m = WF__ALERT__INIT;

    person.user = "ada";
    signal.source = source;
    signal.key = key;
    signal.summary = summary;
    m.signal = &signal;
    m.people = &people;
    m.n_people = 1;
    m.incident_id = "INC-1";
    m.drill = *summary == '[';
    wf_describe_alert(&to, &m);
    assert_ptr_equal(signal.summary, summary);
    return m;
}

static void watchfires_own_alerts_say_what_they_are(void **state)
{
    static const char *const cases[][4] = {
        {"", "Dana offers you IC. To take it: watchfire ic accept INC-1", "Handoff",
         "Dana asks Ada King to take command of INC-1"},
        {"", "[DRILL] Dana offers you Ops (db). To take it: watchfire role accept INC-1 'ops/db'",
         "Handoff", "[DRILL] Dana asks Ada King to take the Ops (db) role in INC-1"},
        {"", "Dana claims Comms. To keep it: watchfire role refuse INC-1 comms", "Takeover",
         "Dana is taking over the Communications role in INC-1 from Ada King"},
        {"", "Nobody of the rotation takes over. Find somebody: watchfire ic offer INC-1 NAME",
         "Handoff", "Nobody has accepted the handoff of INC-1: choose the next commander"},
        {"", "A sitrep is due: watchfire sitrep post INC-1", "Sitrep due",
         "A sitrep is due for INC-1"},
        {"", "You are its commander. Down", "New incident",
         "Ada King is the commander of INC-1: Down"},
        {"region/fra", "Region fra is lost: fra-1 is down", "Region lost",
         "Watchfire has lost the region fra: fra-1 is down"},
        {"node/fra-1", "Node fra-1 is down", "Self-monitoring", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Wf__Alert m = described("Watchfire", cases[i][0], cases[i][1]);
        assert_string_equal(m.kind_label, cases[i][2]);
        assert_string_equal(m.title, cases[i][3]);
    }
    Wf__Alert typed = described("Dana", "", cases[0][1]);
    assert_true(typed.kind == WF__ALERT_KIND__RESPONDER_REQUEST && !*typed.title);
}

static void self_monitoring_has_no_command_and_no_id(void **state)
{
    static const char *const summaries[] = {
        "ALT-1 of x-1 is urgent and reaches nobody. See watchfire alert show ALT-1, and watchfire "
        "oncall check",
        "Service x-1 is full: beyond 9 open alerts it refuses new ones. Resolve some: see "
        "watchfire alert list --open",
        "Integration key key-1 of service x-1 has exceeded its daily quota",
        "Routing key key-1 has sent too much today, and its alerts page nobody. Give the senders a "
        "new one: watchfire key create x-1",
        "A sender still uses the integration key key-1 (prom) of the deleted service api. Its "
        "alerts are rejected",
        "An update for webhook x-1 could not be delivered (HTTP 500)",
        "An update for stakeholder x-1 could not be delivered (SMTP 550)",
        "Email to status page subscribers fails (provider x-1)",
        "Spooled alerts are refused (TOO_MANY), and page nobody: see watchfire log show",
        "Spooled alerts are refused (TOO_MANY), and page nobody: see watchfire log show. The "
        "first: Disk",
        "Watchfire refuses writes, as too few voters have room on their disks: see watchfire "
        "cluster status",
        "The certificate of node a ends soon, and senders then cannot reach it: watchfire init "
        "--ca DIR --renew a",
    };
    (void)state;
    for (size_t i = 0; i < sizeof summaries / sizeof *summaries; i++) {
        const char *title = described("Watchfire", "any", summaries[i]).title;
        assert_true(*title);
        assert_plain(title);
    }
}

static const char *worded(Wf__PageKind kind, const char *stored)
{
    Wf__Page page = WF__PAGE__INIT;

    page.kind = kind;
    page.text = stored;
    page.schedule = "ops";
    wf__notice__init(&notice);
    return wf_describe_notice(&to, &page, &notice);
}

static void notices_have_no_command_and_no_id(void **state)
{
    static const struct {
        Wf__PageKind kind;
        const char *stored, *subject, *path;
    } cases[] = {
        {WF__PAGE_KIND__CODE,
         "Your code is 123456. Enter it: watchfire contact verify con-7 123456",
         "Your Watchfire verification code is 123456", "/me"},
        {WF__PAGE_KIND__SYNTHETIC, "This tests the provider x-1. There is nothing to do.",
         "Provider test from Watchfire", "/providers"},
        {WF__PAGE_KIND__ON_CALL, "ada has left. You take over their on-call duties.",
         "You take over from Ada King", "/oncall"},
        {WF__PAGE_KIND__REMINDER, "ada has left. Your roles in INC-1 are now: IC.",
         "You take over from Ada King in INC-1", "/i/INC-1"},
        {WF__PAGE_KIND__REMINDER, "ada assigned you the post-mortem of INC-1: Down",
         "Please write the post-mortem of INC-1", "/i/INC-1/review"},
        {WF__PAGE_KIND__REMINDER,
         "The post-mortem of INC-1 is yours, and not published: Down. See watchfire postmortem "
         "show INC-1",
         "The post-mortem of INC-1 is due", "/i/INC-1/review"},
        {WF__PAGE_KIND__REMINDER,
         "Your action is overdue: Fix it. If it is done: watchfire action done INC-1 2",
         "Overdue action item: Fix it", "/i/INC-1/review"},
        {WF__PAGE_KIND__REMINDER,
         "ada's tap on ALT-2 does NOT count: it rests on a revoked access. Use the console, and "
         "see watchfire grant list",
         "Your response did not count", "/alerts"},
        {WF__PAGE_KIND__REMINDER,
         "A contact of yours cannot answer pages: it was added with an access that is revoked. "
         "Answer in the console, and see watchfire grant list",
         "One of your contact methods is suspended", "/me"},
        {WF__PAGE_KIND__REMINDER,
         "Contacts or providers were set up with an access that is revoked. They get pages, and "
         "take no answers: see watchfire grant list",
         "Contact methods or providers are suspended", "/"},
        {WF__PAGE_KIND__REPORT,
         "Week of 2026-12-21: 1 page, 0 after hours\n\nPAGES\n\nAll of it: watchfire report pager "
         "--manager ada\nNo more of these mails: watchfire user profile ada --no-reports",
         "On-call report for the week of 2026-12-21", "/reports"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_plain(worded(cases[i].kind, cases[i].stored));
        assert_plain(
            wf_arena_printf(&arena, "%s %s %s", notice.heading, notice.lead, notice.table));
        assert_string_equal(notice.subject, cases[i].subject);
        assert_string_equal(notice.path, cases[i].path);
    }
}

static void an_update_rewords_its_sentence_and_the_summary(void **state)
{
    (void)state;
    assert_string_equal(
        worded(WF__PAGE_KIND__UPDATE,
               "2 alerts were acknowledged or resolved. Its source resolved ALT-1: db: down"),
        "2 alerts were acknowledged or resolved. The integration resolved ALT-1: db: down");
    assert_string_equal(worded(WF__PAGE_KIND__UPDATE,
                               "Dana resolved ALT-1: A sitrep is due: watchfire sitrep post INC-1"),
                        "Dana resolved ALT-1: A sitrep is due for INC-1");
}

static void times_are_in_the_readers_zone(void **state)
{
    static const char swap[] =
        "Dana asks you to swap a shift in Ops, 24/7, 2027-03-27 09:00 to 2027-03-28 09:00 "
        "(Europe/Prague). In return, they take 2027-01-04 03:00 to 2027-01-05 03:00. Accept or "
        "decline under On-call in the console. Reason: back 2027-04-01 09:00";
    (void)state;
    assert_string_equal(
        worded(WF__PAGE_KIND__ON_CALL, swap),
        "Dana asks you to swap a shift in Ops, 24/7, Sat 27 Mar, 03:00 UTC-05 to Sun 28 Mar, 02:00 "
        "UTC-05. In return, they take Sun 3 Jan, 21:00 UTC-05 to Mon 4 Jan, 21:00 UTC-05. Accept "
        "or decline under On-call in the console. Reason: back 2027-04-01 09:00");
    assert_string_equal(notice.subject, "Can you swap with Dana, 27 to 28 Mar?");
    assert_string_equal(notice.facts[0]->value, "Ops, 24/7");
    assert_string_equal(notice.path, "/oncall/ops");
    assert_string_equal(worded(WF__PAGE_KIND__ON_CALL,
                               "Dana changed your shifts in Ops, starting 2027-01-04 09:00 (UTC)."),
                        "Dana changed your shifts in Ops, starting Mon 4 Jan, 04:00 UTC-05.");
    assert_string_equal(
        worded(WF__PAGE_KIND__REMINDER,
               "ada assigned you action item 2 of INC-1, due 2027-01-15T03:59:59.000Z: Fix"),
        "Ada King assigned you an action item of INC-1, due 14 Jan: Fix");
    const char *unknown = "Dana changed your shifts in Ops, starting 2027-01-04 09:00 (Mars/Base).";
    assert_string_equal(worded(WF__PAGE_KIND__ON_CALL, unknown), unknown);
}

static void replies_have_no_command_and_no_id(void **state)
{
    static const char *const replies[] = {
        "this page cannot be answered any more: use a newer one, or watchfire alert",
        "this contact cannot answer: it was added with an access that is revoked. If it is yours: "
        "watchfire grant adopt con-7",
        "x-1 was set up with an access that is revoked: answer in the console, or with watchfire "
        "alert. For an admin: watchfire grant list",
        "Nothing was done: replies rest on a revoked access. Use the console, and see watchfire "
        "grant list",
        "Nothing was done: no responder has your account in this chat as a contact. See watchfire "
        "contact add",
        "nobody has your account as a verified contact that is on: watchfire contact add slack U1",
        "nobody was paged: they have no contact method for urgent pages (watchfire contact list)",
        "there is no alert \"ALT-9\": see watchfire alert list",
        "Bob has role VIEWER, but this needs RESPONDER: an admin grants it with watchfire user set",
        "ALT-1 is already resolved by key-1",
    };
    (void)state;
    for (size_t i = 0; i < sizeof replies / sizeof *replies; i++)
        assert_plain(wf_describe_reply(&to, replies[i]));
    assert_string_equal(
        wf_describe_chat_reply(&to, "ALT-1 x-1, acknowledged by ada: Disk\nOn call in x-1: ada, "
                                    "bob\nMore are open: watchfire alert list --open"),
        "ALT-1 <service>, acknowledged by Ada King: Disk\nOn call in <schedule>: Ada King, "
        "bob\nMore are open: see the console.");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(watchfires_own_alerts_say_what_they_are),
        TEST(self_monitoring_has_no_command_and_no_id),
        TEST(notices_have_no_command_and_no_id),
        TEST(an_update_rewords_its_sentence_and_the_summary),
        TEST(times_are_in_the_readers_zone),
        TEST(replies_have_no_command_and_no_id),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
