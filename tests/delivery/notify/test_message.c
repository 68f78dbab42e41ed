// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/message.h"

#include <string.h>

#include "check.h"
#include "delivery/notify/chat_message.h"
#include "delivery/notify/gsm.h"
#include "delivery/notify/sms_text.h"
#include "delivery/notify/speech.h"
#include "sample.h"

static struct wf_arena a;
static struct sample s;

static int begin(void **state)
{
    (void)state;
    wf_arena_init_sure(&a);
    sample_init(&s, WF__CHANNEL__SMS);
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_arena_free(&a);
    return 0;
}

#define TITLE "disk full (ALT-4 runtime, error)"
#define SMS   "disk full\nALT-4 runtime, error"
#define LINK  "https://page.example.org/a/7-0123456789abcdef"

static struct wf_wording words(void)
{
    return wf_message_words(&a, &s.d, LINK);
}

static const char *sms(void)
{
    return wf_message_sms(&a, &s.d, LINK);
}

static void a_page_says_what_why_and_how(void **state)
{
    (void)state;
    assert_string_equal(words().title, TITLE);
    assert_string_equal(words().text, "Acknowledge: " LINK "\nWhy you: step 1");
    assert_non_null(
        strstr(wf_message_words(&a, &s.d, "").text, "Acknowledge: in the Watchfire console"));
    s.signal.summary = "a\nb\u2028c";
    s.attempt.repeat = true;
    assert_string_equal(words().title, "(may be a repeat) a b c (ALT-4 runtime, error)");
}

static void a_lost_region_may_be_paging_by_itself(void **state)
{
    (void)state;
    s.alert.kind = WF__ALERT_KIND__REGION_LOST;
    s.signal.details = "watchfire cluster status";
    assert_null(strstr(words().text, "watchfire cluster status"));
    s.alert.details_description = "It may be paging by itself.";
    assert_non_null(strstr(words().text, "It may be paging by itself."));
}

static void programs_keep_their_title_and_lines(void **state)
{
    (void)state;
    s.page.channel = WF__CHANNEL__EXEC;
    s.signal.source = "db-1";
    s.signal.details = "A script may be a carrier";
    assert_string_equal(words().title, "ALT-4 runtime, error: disk full");
    assert_string_equal(words().text,
                        "Why you: step 1\nAcknowledge: " LINK "\nRunbook: none\nSource: db-1");
    s.page.alerts = 6;
    assert_string_equal(words().title, "runtime: 6 unacknowledged. ALT-4, error: disk full");
    s.page.services = 4;
    assert_string_equal(words().title,
                        "4 services: 6 unacknowledged. ALT-4 runtime, error: disk full");
}

static void a_later_step_says_early_why_it_pages(void **state)
{
    Wf__PagedPerson person = WF__PAGED_PERSON__INIT, *people = &person;
    Wf__PageReason reason = WF__PAGE_REASON__INIT;

    (void)state;
    person.reason = &reason;
    reason.step = 2;
    s.alert.people = &people;
    s.alert.n_people = 1;
    s.page.text = "step 2";
    assert_string_equal(words().text, "Why you: step 2\nAcknowledge: " LINK);
}

static void behaviour_3_no_summary_rings_and_says_so(void **state)
{
    (void)state;
    s.signal.summary = "";
    assert_true(words().urgent);
    assert_non_null(strstr(wf_message_speech(&a, &s.d, true), "no summary"));
}

static void behaviour_4_links_and_codes_follow_the_country(void **state)
{
    (void)state;
    s.signal.runbook_url = "https://r";
    assert_string_equal(
        sms(), SMS "\n" LINK "\nReply 3a ack, 3c close, 3e escalate\nstep 1\nRunbook: https://r");
    s.d.address = "+915551230100";
    assert_string_equal(sms(), SMS "\n" LINK "\nstep 1\nRunbook: https://r");
    s.d.address = "+865551230100";
    assert_string_equal(sms(), SMS "\nstep 1");
    s.d.address = "+15551230100";
    s.provider.one_way = true;
    assert_null(strstr(sms(), "Reply"));
}

static void a_reminder_says_how_to_call_the_commander(void **state)
{
    (void)state;
    s.d.page->kind = WF__PAGE_KIND__UPDATE;
    s.d.page->reminder = true;
    assert_true(strstr(words().text, LINK) && strstr(sms(), LINK) && !words().button);
    s.d.address = "+865551230100";
    assert_non_null(strstr(sms(), "Use the Watchfire console"));
}

static void a_long_sms_keeps_a_way_to_answer(void **state)
{
    (void)state;
    s.signal.summary = wf_arena_printf(&a, "%0120d", 1);
    s.signal.source = "db-1";
    assert_non_null(strstr(sms(), "0...: db-1\nALT-4 error\n" LINK "\nReply 3a to ack"));
    const char *long_link = wf_arena_printf(&a, LINK "%060d", 1);
    assert_non_null(strstr(wf_message_sms(&a, &s.d, long_link), "0...: db-1\nhttps"));
    long_link = wf_arena_printf(&a, LINK "%080d", 1);
    assert_non_null(strstr(wf_message_sms(&a, &s.d, long_link), "error\nReply 3a"));
    s.signal.summary = wf_arena_printf(&a, "{€}%0500d", 1);
    assert_non_null(strstr(wf_gsm_text(&a, sms(), WF_SMS_SEPTETS), LINK));
    s.signal.summary = wf_arena_printf(&a, "%0500d", 1);
    assert_int_equal(strlen(sms()), WF_SMS_SEPTETS);
}

static void other_characters_are_mapped(void **state)
{
    (void)state;
    assert_string_equal(wf_gsm_text(&a, "Łódź — “über” `x` 🔥", 160), "Lodz - \"über\" 'x' ?");
    assert_string_equal(wf_gsm_text(&a, "€{}", 5), "€{");
}

static void bundles_count(void **state)
{
    (void)state;
    s.page.alerts = 6;
    assert_string_equal(words().title, "disk full (6 alerts, ALT-4 runtime, error)");
    assert_string_equal(words().button, "Acknowledge all 6");
    assert_non_null(strstr(sms(), "Reply for all 6: 3a ack, 3c close"));
    assert_non_null(strstr(wf_message_speech(&a, &s.d, true), "6 to resolve all 6."));
    s.page.services = 4;
    assert_string_equal(words().title, "disk full (6 alerts, 4 services, error)");
}

static void a_call_names_a_second_place_if_the_summary_names_the_first(void **state)
{
    Wf__Signal signal = s.signal;
    Wf__Alert other = s.alert, *examples[] = {&s.alert, &other};
    Wf__AlertProblem problem = WF__ALERT_PROBLEM__INIT, *problems[] = {&problem};
    Wf__PageExtent extent = WF__PAGE_EXTENT__INIT;

    (void)state;
    s.signal.summary = "High load on web-1";
    s.signal.source = "web-1";
    signal.summary = "High load on db-1";
    signal.source = "db-1";
    other.signal = &signal;
    problem.examples = examples;
    problem.n_examples = problem.alerts = s.page.alerts = 2;
    extent.problems = problems;
    extent.n_problems = extent.problem_count = 1;
    s.d.extent = &extent;
    assert_non_null(
        strstr(wf_message_speech(&a, &s.d, true), "High load on web-1, also db-1. 2 alerts."));
}

static void self_monitoring_links_to_its_runbook(void **state)
{
    (void)state;
    s.alert.service = "";
    s.alert.signal->key = "disk/fra";
    s.alert.signal->runbook_text = "docs/runbooks/disk-full.md";
    assert_string_equal(words().title, "disk full (ALT-4 Watchfire, error)");
    assert_non_null(
        strstr(words().text, "Runbook: https://page.example.org/docs/runbooks/disk-full.md"));
    s.page.kind = WF__PAGE_KIND__CLUSTER;
    s.page.text = "Watchfire needs you, says disk-1: it has no quorum";
    assert_string_equal(words().text,
                        "Runbook: https://page.example.org/docs/runbooks/lost-quorum.md");
    assert_non_null(strstr(sms(), "/docs/runbooks/lost-quorum.md"));
}

static void a_call_by_hand_asks_who_comes(void **state)
{
    (void)state;
    s.alert.service = "";
    s.alert.kind = WF__ALERT_KIND__RESPONDER_REQUEST;
    s.alert.incident_id = "INC-2";
    assert_string_equal(words().title, "Please join INC-2: disk full");
    assert_string_equal(words().button, "Accept");
    assert_non_null(strstr(sms(), "3a accept, 3e decline"));
}

static void a_handoff_says_what_it_is_and_pages(void **state)
{
    (void)state;
    s.alert.service = "";
    s.alert.kind = WF__ALERT_KIND__HANDOFF;
    s.alert.kind_label = "Handoff";
    s.alert.title = "Dana asks Ada to take command of INC-2";
    assert_string_equal(sms(), "Handoff: Dana asks Ada to take command of INC-2\n" LINK
                               "\nReply 3a to ack\nstep 1");
    assert_true(words().urgent && !strstr(words().text, "Runbook"));
    assert_non_null(strstr(wf_message_speech(&a, &s.d, true), "then open the incident"));
}

static void an_offer_is_accepted_on_its_link(void **state)
{
    Wf__MessageFacts facts = WF__MESSAGE_FACTS__INIT;

    (void)state;
    facts.user = "dana";
    facts.detail = "Scribe";
    s.alert.service = "";
    s.alert.kind = WF__ALERT_KIND__HANDOFF;
    s.alert.worded_from = &facts;
    s.alert.kind_label = "Role offer";
    s.alert.title = "Dana asks Ada to take the Scribe role in INC-2";
    assert_non_null(strstr(sms(), "\nReply 3a to stop paging"));
    assert_non_null(strstr(words().text, "Accept or decline: " LINK));
    s.page.channel = WF__CHANNEL__EXEC; // scripts pass this text to SMS gateways
    assert_non_null(strstr(words().text, "Accept or decline: " LINK));
}

static void requests_offers_and_reminders_show_no_number(void **state)
{
    static const Wf__AlertKind kinds[] = {WF__ALERT_KIND__RESPONDER_REQUEST,
                                          WF__ALERT_KIND__COMMANDER_REQUEST,
                                          WF__ALERT_KIND__HANDOFF,
                                          WF__ALERT_KIND__TAKEOVER,
                                          WF__ALERT_KIND__COMMANDER_ASSIGNED,
                                          WF__ALERT_KIND__SITREP_DUE,
                                          WF__ALERT_KIND__UPDATE_OVERDUE,
                                          WF__ALERT_KIND__OUTAGE_RETURNED,
                                          WF__ALERT_KIND__COMMAND_CHANGE,
                                          WF__ALERT_KIND__HOLD_ENDING,
                                          WF__ALERT_KIND__MAINTENANCE_CAUSE};
    static const Wf__Channel channels[] = {WF__CHANNEL__NTFY, WF__CHANNEL__SLACK,
                                           WF__CHANNEL__EXEC};

    (void)state;
    s.alert.service = "";
    s.alert.incident_id = "INC-2";
    s.alert.kind_label = "Label";
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
        for (size_t k = 0; k < sizeof channels / sizeof *channels; k++) {
            s.alert.kind = kinds[i];
            s.page.channel = channels[k];
            const struct wf_wording w = words();
            assert_null(strstr(w.title, "ALT-"));
            assert_null(strstr(w.text, "ALT-"));
            assert_null(strstr(wf_message_push_title(&a, &s.d, &w.facts).context, "ALT-"));
            assert_null(strstr(sms(), "ALT-"));
            assert_non_null(strstr(sms(), "Reply 3a"));
        }
}

static void a_voice_names_keys_that_work_and_spells_codes(void **state)
{
    (void)state;
    assert_non_null(strstr(wf_message_speech(&a, &s.d, true), "4 to acknowledge"));
    assert_null(strstr(wf_message_speech(&a, &s.d, false), "ress"));
    s.page.kind = WF__PAGE_KIND__CODE;
    s.page.text = "Code 123456 for con-7";
    assert_non_null(strstr(wf_message_speech(&a, &s.d, false), "Code 1, 2, 3, 4, 5, 6."));
    assert_string_equal(words().link, "");
}

static void other_scripts_are_sent_as_ucs2(void **state)
{
    static const char *const texts[] = {"База недоступна", "数据库宕机", "قاعدة البيانات",
                                        "Lỗi ổ",           "41 °C",      "a ≠ b"};
    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        s.signal.summary = texts[i];
        assert_true(strstr(sms(), texts[i]) && strstr(sms(), LINK) && strstr(sms(), "Reply 3a"));
    }
    s.signal.summary = wf_arena_printf(&a, "🔥%0500d", 1);
    assert_in_range(strlen(sms()), WF_SMS_UCS2_UNITS,
                    WF_SMS_UCS2_UNITS + 2); // four bytes are two units
    assert_non_null(strstr(sms(), "0...\nALT-4 error\n" LINK));
}

static void a_labelled_announcement_keeps_its_mention(void **state)
{
    Wf__ChatPost post = WF__CHAT_POST__INIT;

    (void)state;
    s.d.alert = NULL;
    s.page.kind = WF__PAGE_KIND__CHAT;
    s.page.post = &post;
    s.page.text = "@all: IC - Ada";
    s.attempt.repeat = true;
    struct wf_letter l = sample_letter(&s, &a);
    assert_true(wf_chat_is_announcement(&l));
    assert_string_equal(wf_chat_title(&l), "(may be a repeat) IC - Ada");
    s.page.text = "Ada wrote @all: hello";
    l = sample_letter(&s, &a);
    assert_false(wf_chat_is_announcement(&l));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_page_says_what_why_and_how, begin, end),
        cmocka_unit_test_setup_teardown(programs_keep_their_title_and_lines, begin, end),
        cmocka_unit_test_setup_teardown(a_lost_region_may_be_paging_by_itself, begin, end),
        cmocka_unit_test_setup_teardown(a_later_step_says_early_why_it_pages, begin, end),
        cmocka_unit_test_setup_teardown(a_reminder_says_how_to_call_the_commander, begin, end),
        cmocka_unit_test_setup_teardown(behaviour_3_no_summary_rings_and_says_so, begin, end),
        cmocka_unit_test_setup_teardown(behaviour_4_links_and_codes_follow_the_country, begin, end),
        cmocka_unit_test_setup_teardown(a_long_sms_keeps_a_way_to_answer, begin, end),
        cmocka_unit_test_setup_teardown(other_characters_are_mapped, begin, end),
        cmocka_unit_test_setup_teardown(bundles_count, begin, end),
        cmocka_unit_test_setup_teardown(a_call_names_a_second_place_if_the_summary_names_the_first,
                                        begin, end),
        cmocka_unit_test_setup_teardown(a_labelled_announcement_keeps_its_mention, begin, end),
        cmocka_unit_test_setup_teardown(a_call_by_hand_asks_who_comes, begin, end),
        cmocka_unit_test_setup_teardown(a_handoff_says_what_it_is_and_pages, begin, end),
        cmocka_unit_test_setup_teardown(an_offer_is_accepted_on_its_link, begin, end),
        cmocka_unit_test_setup_teardown(requests_offers_and_reminders_show_no_number, begin, end),
        cmocka_unit_test_setup_teardown(self_monitoring_links_to_its_runbook, begin, end),
        cmocka_unit_test_setup_teardown(a_voice_names_keys_that_work_and_spells_codes, begin, end),
        cmocka_unit_test_setup_teardown(other_scripts_are_sent_as_ucs2, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
