// SPDX-License-Identifier: Apache-2.0
// Stored pages, alerts and replies as people read them: with names, their time zone, and no command.
#include <string.h>

#include "check.h"
#include "proto/time.h"
#include "domain/wording/alerts.h"
#include "domain/wording/notices.h"
#include "domain/wording/pages.h"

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
        {"node/fra-1", "Node fra-1 is down", "Self-monitoring", "Server fra-1 is down"},
        {"digest/node-1",
         "The state of node node-1 differs from that of the other nodes: check its log",
         "Self-monitoring",
         "The state of server node-1 differs from that of the other servers: check its log"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Wf__Alert m = described("Watchfire", cases[i][0], cases[i][1]);
        assert_string_equal(m.kind_label, cases[i][2]);
        assert_string_equal(m.title, cases[i][3]);
    }
    assert_non_null(
        strstr(described("Watchfire", "node/fra-1", "Node fra-1 is down").details_description,
               "may be paging by itself"));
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

static Wf__MessageFacts all_facts(void)
{
    static const char *users[] = {"ada", "bob"};
    static Google__Protobuf__Timestamp times[4];
    static const wf_unix_ms at[] = {1806134400000, 1806217200000, 1799028000000, 1799114400000};
    Wf__MessageFacts f = WF__MESSAGE_FACTS__INIT;

    for (size_t i = 0; i < 4; i++)
        wf_timestamp_init(&times[i], at[i]);
    f.user = "ada";
    f.to_users = users;
    f.n_to_users = 1;
    f.id = f.other_id = "x-1";
    f.text = "Fix: {id} <it>";
    f.detail = "detail";
    f.number = 2;
    f.starts_at = &times[0];
    f.ends_at = &times[1];
    f.other_starts_at = &times[2];
    f.other_ends_at = &times[3];
    return f;
}

static const char *from_facts(int kind, Wf__MessageFacts *facts)
{
    Wf__Page page = WF__PAGE__INIT;

    page.text = "STORED";
    page.notice_kind = (Wf__NoticeKind)kind;
    page.facts = facts;
    wf__notice__init(&notice);
    return wf_describe_notice(&to, &page, &notice);
}

static void every_kind_of_notice_is_worded_from_its_facts(void **state)
{
    const ProtobufCEnumDescriptor *kinds = &wf__notice_kind__descriptor;
    Wf__MessageFacts facts = all_facts();
    (void)state;
    facts.id = "INC-1";
    facts.from_users = facts.to_users + 1;
    facts.n_from_users = 1;
    for (unsigned i = 1; i < kinds->n_values; i++) {
        int kind = kinds->values[i].value;
        bool answer = kind >= WF__NOTICE_KIND__REQUEST_ACCEPTED &&
                      kind <= WF__NOTICE_KIND__COMMANDER_DECLARED;
        bool ending = kind == WF__NOTICE_KIND__INCIDENT_RESOLVED ||
                      kind == WF__NOTICE_KIND__INCIDENT_MERGED ||
                      kind == WF__NOTICE_KIND__TEAM_REQUEST_ACCEPTED;
        bool held =
            kind == WF__NOTICE_KIND__ALERTS_HELD || kind == WF__NOTICE_KIND__ALERTS_STOPPED ||
            (kind >= WF__NOTICE_KIND__PLACE_NEWS && kind <= WF__NOTICE_KIND__PLACE_ALERTS_STOPPED);
        facts.other_id = answer || ending || held ? "INC-2" : "x-1"; // otherwise it is a schedule
        const char *text = from_facts(kind, &facts);
        bool only_email =
            kind == WF__NOTICE_KIND__LOGIN_LINK || kind == WF__NOTICE_KIND__INVITATION;
        assert_true(*notice.label && *notice.subject && *notice.button);
        assert_true(only_email || *notice.path == '/');
        text = wf_arena_printf(&arena, "%s %s %s %s", only_email ? "" : text, notice.subject,
                               notice.heading, notice.lead);
        if (strstr(text, "STORED"))
            fail_msg("%s: %s", kinds->values[i].name, text);
        assert_plain(text);
    }
}

static void a_notice_without_facts_shows_its_stored_text(void **state)
{
    static const char reminder[] =
        "Your action is overdue: Fix it. If it is done: watchfire action done INC-1 2";
    (void)state;
    assert_string_equal(worded(WF__PAGE_KIND__REMINDER, reminder), reminder);
    assert_string_equal(notice.subject, reminder);
    assert_string_equal(notice.path, "/");
    worded(WF__PAGE_KIND__LOGIN, "Dana invited you to Watchfire\nThis link logs you in as ada.");
    assert_string_equal(notice.subject, "Dana invited you to Watchfire");
    assert_string_equal(notice.button, "Log in");
    assert_plain(worded(
        WF__PAGE_KIND__REPORT,
        "Week of 2026-12-21: 1 page, 0 after hours\n\nPAGES\n\nAll of it: watchfire report pager "
        "--manager ada\nNo more of these mails: watchfire user profile ada --no-reports"));
    assert_string_equal(notice.subject, "On-call report for the week of 2026-12-21");
}

static void an_alert_with_facts_keeps_its_kind_whatever_its_summary_says(void **state)
{
    static const struct {
        Wf__AlertKind kind;
        const char *key, *title;
    } cases[] = {
        {WF__ALERT_KIND__RESPONDER_REQUEST, "", ""},
        {WF__ALERT_KIND__TAKEOVER, "",
         "Ada King is taking over the detail role in x-1 from Ada King"},
        {WF__ALERT_KIND__REGION_LOST, "region/x-1",
         "Watchfire has lost the region x-1: detail are down"},
        {WF__ALERT_KIND__SELF_MONITORING, "spent/x-1",
         "The integration <integration> of service <service> has exceeded its daily quota, so its "
         "alerts page nobody. Create a new key"},
    };
    Wf__MessageFacts facts = all_facts();
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Wf__Alert m = described("Watchfire", cases[i].key,
                                "Dana offers you IC. To take it: watchfire ic accept INC-1");
        m.kind = cases[i].kind;
        m.worded_from = &facts;
        wf_describe_alert(&to, &m);
        assert_int_equal(m.kind, cases[i].kind);
        assert_string_equal(m.title, cases[i].title);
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
    assert_string_equal(worded(WF__PAGE_KIND__UPDATE, "Ng: SRE is coming for ALT-1: db: down"),
                        "Ng: SRE accepted ALT-1: db: down");
}

static void times_are_in_the_readers_zone(void **state)
{
    Wf__MessageFacts facts = all_facts();
    (void)state;
    facts.other_id = "";
    facts.number = 0;
    assert_string_equal(
        from_facts(WF__NOTICE_KIND__COVER_REQUESTED, &facts),
        "Ada King asks you to swap a shift in <schedule>, Sat 27 Mar, 03:00 UTC-05 to Sun 28 Mar, "
        "02:00 "
        "UTC-05. In return, they take Sun 3 Jan, 21:00 UTC-05 to Mon 4 Jan, 21:00 UTC-05. Accept "
        "or decline under On-call in the console. Reason: Fix: {id} <it>");
    assert_string_equal(notice.subject, "Can you swap with Ada King, 27 to 28 Mar?");
    assert_string_equal(notice.facts[0]->value, "<schedule>");
    assert_string_equal(notice.path, "/oncall/x-1");
    assert_string_equal(
        from_facts(WF__NOTICE_KIND__SHIFTS_CHANGED, &facts),
        "Ada King changed your shifts in <schedule>, starting Sat 27 Mar, 03:00 UTC-05.");
    Wf__MessageFacts action = facts;
    action.detail = "29 Mar";
    assert_string_equal(from_facts(WF__NOTICE_KIND__ACTION_ASSIGNED, &action),
                        "Ada King assigned you an action item of x-1, due 29 Mar: Fix: {id} <it>");
    action.detail = "";
    assert_string_equal(from_facts(WF__NOTICE_KIND__ACTION_ASSIGNED, &action),
                        "Ada King assigned you an action item of x-1, due 28 Mar: Fix: {id} <it>");
    facts.n_to_users = 2;
    assert_string_equal(from_facts(WF__NOTICE_KIND__SHIFT_CHANGE, &facts),
                        "On call in <schedule> now: Ada King, bob");
    facts.drill = true;
    assert_string_equal(from_facts(WF__NOTICE_KIND__ACTION_OVERDUE, &facts),
                        "[DRILL] Your action item of x-1 is overdue: Fix: {id} <it>");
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
        wf_describe_reply(&to, "several incidents are open: name one behind the verb, like INC-42"),
        "several incidents are open: put an ID like INC-42 after the first word");
    assert_string_equal(
        wf_describe_reply(&to,
                          "Cy Lee has the role VIEWER; this needs RESPONDER: ask an admin for it"),
        "Cy Lee has the access level viewer, but this needs responder. Ask an admin for it");
    assert_string_equal(wf_describe_chat_reply(&to, "ALT-2 calls to INC-2: db: it is gone"),
                        "Responders are paged for INC-2: db: it is gone");
    assert_string_equal(
        wf_describe_chat_reply(&to, "ALT-1 x-1, acknowledged by ada: Disk\nOn call in x-1: ada, "
                                    "bob\nMore are open: watchfire alert list --open"),
        "ALT-1 <service>, acknowledged by Ada King: Disk\nOn call in <schedule>: Ada King, "
        "bob\nMore are open: see the console.");
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

static void scripts_get_the_current_wording(void **state)
{
    (void)state;
    to.medium = WF_MEDIUM_PERSON;
    assert_string_equal(wf_describe_reason(&to, "ada calls, by name"), "requested by Ada King");
    to.medium = WF_MEDIUM_PROGRAM;
    assert_string_equal(described("Watchfire", "node/a", "Node a is down").title,
                        "Server a is down");
    to.medium = WF_MEDIUM_API;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(watchfires_own_alerts_say_what_they_are),
        TEST(scripts_get_the_current_wording),
        TEST(self_monitoring_has_no_command_and_no_id),
        TEST(every_kind_of_notice_is_worded_from_its_facts),
        TEST(a_notice_without_facts_shows_its_stored_text),
        TEST(an_alert_with_facts_keeps_its_kind_whatever_its_summary_says),
        TEST(an_update_rewords_its_sentence_and_the_summary),
        TEST(times_are_in_the_readers_zone),
        TEST(replies_have_no_command_and_no_id),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
