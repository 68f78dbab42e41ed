// SPDX-License-Identifier: Apache-2.0
// web.emails checks every kind of email from a real server.
#include "delivery/notify/email/page.h"

#include <glib.h>
#include <string.h>

#include "check.h"
#include "documents/commonmark/render.h"
#include "documents/markdown/markdown.h"
#include "sample.h"
#include "style/base.h"

static struct wf_arena a;
static struct sample s;

static int begin(void **state)
{
    (void)state;
    wf_arena_init_sure(&a);
    sample_init(&s, WF__CHANNEL__EMAIL);
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_arena_free(&a);
    return 0;
}

static const char *subject(const char *text)
{
    return wf_email_subject(&a, &(struct wf_email){.subject = text});
}

static struct wf_email page(const char *link, const char *console_url)
{
    struct wf_letter l = sample_letter(&s, &a);
    l.words = wf_message_words(&a, &s.d, link);
    l.public_url = *link ? l.public_url : NULL;
    l.console_url = console_url;
    return wf_page_email(&l);
}

static void a_subject_is_one_short_line(void **state)
{
    const char *digits = wf_arena_printf(&a, "%059d", 1);
    (void)state;
    assert_string_equal(subject(" a\r\nBcc: b\u2028c "), "a Bcc: b c");
    assert_string_equal(subject(digits), digits);
    assert_string_equal(subject("Critical: the payment gateway in Frankfurt, Germany, times out"),
                        "Critical: the payment gateway in Frankfurt, Germany, times…");
    const char *wide = "";
    for (int i = 0; i < 80; i++)
        wide = wf_arena_printf(&a, "%s数", wide);
    assert_true(g_utf8_validate(subject(wide), -1, NULL));
    assert_int_equal(g_utf8_strlen(subject(wide), -1), WF_SUBJECT_CHARACTERS);
}

static void the_text_has_the_summary_only_if_the_subject_is_cut(void **state)
{
    (void)state;
    struct wf_email e = page("https://p/a/T", NULL);
    assert_string_equal(wf_email_subject(&a, &e), "Error: disk full");
    assert_string_equal(wf_email_text(&a, &e),
                        "Acknowledge: https://p/a/T\nYou confirm on the next page. No login "
                        "needed.\n\nAlert: ALT-4\n\nWhy you: step 1.\n");
    s.signal.summary = wf_arena_printf(&a, "%0100d", 1);
    e = page("https://p/a/T", NULL);
    assert_true(g_str_has_prefix(wf_email_text(&a, &e), s.signal.summary));
}

static void users_text_stays_text(void **state)
{
    (void)state;
    s.signal.summary = s.signal.source = "<img src=x> {ink} \"";
    s.signal.url = "https://x/\"><img>";
    s.signal.details = "</div><script>\nAcknowledge: https://elsewhere";
    struct wf_email e = page("https://p/a/T", NULL);
    e.sections[1] = (struct wf_email_section){"<b>", "**bold** ![i](https://x/i.png) <script>",
                                              WF_EMAIL_MARKDOWN};
    const char *html = wf_email_html(&a, &e), *text = wf_email_text(&a, &e);
    assert_true(!strstr(html, "<img") && !strstr(html, "<script") && !strstr(html, "<b>"));
    assert_non_null(strstr(html, "&lt;img src=x&gt; {ink} &quot;</h1>"));
    assert_non_null(strstr(html, "<strong>bold</strong>"));
    assert_non_null(strstr(text, "\n> Acknowledge: https://elsewhere"));
    assert_null(strstr(text, "**"));
}

static void the_colours_are_those_of_base_css(void **state)
{
    struct wf_email e = page("https://p/a/T", "https://c");
    (void)state;
    for (e.tone = WF_TONE_INFO; e.tone <= WF_TONE_GOOD; e.tone++) {
        const char *html = wf_email_html(&a, &e);
        unsigned n = 0;
        for (const char *p = html; (p = strchr(p, '#')); p++, n++)
            assert_non_null(strstr(WF_CSS_BASE, wf_arena_printf(&a, ":%.7s;", p)));
        assert_true(n > 20);
        assert_false(g_regex_match_simple("\\{(dark )?[a-z2-]+\\}|var\\(", html, 0, 0));
    }
}

static void the_button_falls_back_to_the_console_or_is_left_out(void **state)
{
    Wf__Notice notice = WF__NOTICE__INIT;
    (void)state;
    notice.button = "Open the alert";
    notice.path = "/alerts/ALT-4";
    s.d.notice = &notice;
    assert_string_equal(page("", "https://c").button.url, "https://c/alerts/ALT-4");
    s.attempt.no_quorum = "fra";
    s.attempt.repeat = true;
    struct wf_email e = page("", NULL);
    assert_null(strstr(wf_email_html(&a, &e), "href"));
    assert_true(g_str_has_prefix(wf_email_text(&a, &e),
                                 "Region fra sent this without a quorum. This may be a repeat.\n\n"
                                 "Respond in the Watchfire console."));
}

static void a_handoff_leads_to_its_incident(void **state)
{
    Wf__Notice notice = WF__NOTICE__INIT;
    (void)state;
    notice.button = "Review handoff";
    notice.path = "/i/INC-1";
    s.d.notice = &notice;
    s.alert.kind = WF__ALERT_KIND__HANDOFF;
    s.alert.kind_label = "Handoff";
    s.alert.incident_id = "INC-1";
    struct wf_email e = page("https://p/a/T", "https://c");
    assert_string_equal(e.button.url, "https://c/i/INC-1");
    assert_string_equal(e.other.url, "https://p/a/T");
    assert_true(e.tone == WF_TONE_INFO && !strstr(wf_email_html(&a, &e), "Error"));
    assert_string_equal(page("https://p/a/T", NULL).button.url, "https://p/a/T");
}

static void a_page_in_degraded_mode_leads_to_its_runbook(void **state)
{
    (void)state;
    s.d.alert = NULL;
    s.page.kind = WF__PAGE_KIND__CLUSTER;
    s.page.text = "Watchfire needs you, says fra-1: it has no quorum";
    assert_string_equal(page("", "https://c").button.url, "https://c/docs/runbooks/lost-quorum.md");
    struct wf_email e = page("", NULL);
    assert_non_null(strstr(wf_email_text(&a, &e), "Runbook: docs/runbooks/lost-quorum.md"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_subject_is_one_short_line),
        TEST(the_text_has_the_summary_only_if_the_subject_is_cut),
        TEST(users_text_stays_text),
        TEST(the_colours_are_those_of_base_css),
        TEST(the_button_falls_back_to_the_console_or_is_left_out),
        TEST(a_handoff_leads_to_its_incident),
        TEST(a_page_in_degraded_mode_leads_to_its_runbook),
    };
    wf_markdown_render_with(wf_commonmark_render);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
