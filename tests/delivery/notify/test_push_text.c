// SPDX-License-Identifier: Apache-2.0
// The titles and buttons of push notifications, and the texts that programs keep.
#include <glib.h>
#include <string.h>

#include "check.h"
#include "delivery/notify/provider_internal.h"
#include "sample.h"

enum { TITLE_MAX = 250 };

static struct wf_arena a;
static struct sample s;
static struct wf_letter l;

static int begin(void **state)
{
    (void)state;
    wf_arena_init_sure(&a);
    sample_init(&s, WF__CHANNEL__NTFY);
    s.page.channel = WF__CHANNEL__NTFY;
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_arena_free(&a);
    return 0;
}

static const char *title(void)
{
    l = sample_letter(&s, &a);
    l.console_url = "https://console";
    wf_message_add_console_link(&a, &l.words, &s.d, l.console_url);
    return wf_letter_title(&l, TITLE_MAX);
}

static void the_problem_comes_first(void **state)
{
    (void)state;
    assert_string_equal(title(), "disk full (ALT-4 runtime, error)");
    s.attempt.no_quorum = "sin";
    s.attempt.repeat = true;
    assert_string_equal(
        title(), "disk full (ALT-4 runtime, error) [no quorum, region sin] (may be a repeat)");
    s.page.channel = WF__CHANNEL__WEBHOOK;
    title();
    assert_string_equal(
        wf_letter_for_program(&l).title,
        "[no quorum, region sin] ALT-4 runtime, error: disk full (may be a repeat)");
    s.page.channel = WF__CHANNEL__NTFY;
    s.page.alerts = 6;
    assert_true(g_str_has_prefix(title(), "disk full (6 alerts"));
    s.signal.summary = wf_arena_printf(&a, "%0999d", 0);
    assert_int_equal(strlen(title()), TITLE_MAX);
    assert_true(strstr(title(), "ALT-4") && strstr(title(), "[no quorum, region sin]"));
}

static void a_request_does_not_look_like_an_alert(void **state)
{
    (void)state;
    s.alert.kind = WF__ALERT_KIND__RESPONDER_REQUEST;
    s.alert.incident_id = "INC-2";
    assert_string_equal(title(), "Please join INC-2: disk full");
}

static void a_long_notice_moves_to_the_body(void **state)
{
    Wf__Notice notice = WF__NOTICE__INIT;

    (void)state;
    notice.subject = "Can you cover for Dana, 14 Jan?";
    notice.button = "Review request";
    notice.path = "/oncall";
    s.d.notice = &notice;
    s.page.kind = WF__PAGE_KIND__ON_CALL;
    s.page.text =
        "Dana asks you to cover Platform from Thu 14 Jan, 09:00 CET to Fri 15 Jan, 09:00 CET.";
    assert_string_equal(title(), notice.subject);
    assert_true(g_str_has_prefix(wf_letter_body(&l, 0, 1024), s.page.text));
}

static void a_handoff_leads_to_its_incident(void **state)
{
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};

    (void)state;
    s.alert.kind = WF__ALERT_KIND__HANDOFF;
    s.alert.incident_id = "INC-2";
    title();
    wf_carrier_for(&s.provider)->send(&l, &e, &f);
    assert_non_null(strstr(
        e.body,
        "[{\"action\":\"view\",\"label\":\"Review handoff\",\"url\":\"https://console/i/INC-2\"}"));
    assert_true(strstr(e.body, "Stop paging") && !strstr(e.body, "Acknowledge"));
    s.page.channel = WF__CHANNEL__EXEC;
    title();
    assert_non_null(strstr(wf_letter_for_program(&l).text, "\nAcknowledge: https://p/a/T"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_problem_comes_first, begin, end),
        cmocka_unit_test_setup_teardown(a_request_does_not_look_like_an_alert, begin, end),
        cmocka_unit_test_setup_teardown(a_long_notice_moves_to_the_body, begin, end),
        cmocka_unit_test_setup_teardown(a_handoff_leads_to_its_incident, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
