// SPDX-License-Identifier: Apache-2.0
#include "notify/provider.h"

#include <string.h>

#include "check.h"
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

static struct wf_dispatch e;

static Wf__Outcome compose(void)
{
    struct wf_letter l = sample_letter(&s, &a);
    struct wf_fate f = {0};
    e = (struct wf_dispatch){0};
    l.secret = "token\r\nHost: other";
    wf_carrier_of(s.page.channel)->send(&l, &e, &f);
    return f.outcome;
}

static const char *body(Wf__Channel channel, const char *summary)
{
    sample_init(&s, channel);
    s.signal.summary = summary;
    assert_int_equal(compose(), 0);
    return e.body;
}

static void texts_stay_texts(void **state)
{
    (void)state;
    assert_non_null(strstr(body(WF__CHANNEL__SLACK, "<!here>"), "&lt;!here&gt;"));
    assert_null(strchr(e.headers[0], '\n'));
    assert_null(strstr(body(WF__CHANNEL__MATTERMOST, "@all <!all> [a](b)"), "@all"));
    assert_true(!strstr(e.body, "<!") && !strstr(e.body, "[a]"));
    assert_null(strstr(body(WF__CHANNEL__SMS, "&To=1"), "&To=1"));
    assert_null(strstr(body(WF__CHANNEL__VOICE, "<Dial>"), "%3CDial"));
    assert_null(strstr(body(WF__CHANNEL__EMAIL, "a\r\nBcc: b"), "\nBcc"));
    assert_null(strstr(body(WF__CHANNEL__EMAIL, "=?utf-8?q?=0A?="), "=0A"));
}

static void names_stay_names(void **state)
{
    (void)state;
    sample_init(&s, WF__CHANNEL__EMAIL);
    s.d.address = "a@b>\r\nRCPT TO:<c@d";
    assert_int_equal(compose(), WF__OUTCOME__REFUSED);
    sample_init(&s, WF__CHANNEL__EXEC);
    assert_int_equal(compose(), 0);
    s.provider.program = "x/../../bin/sh";
    assert_int_equal(compose(), WF__OUTCOME__REFUSED);
    sample_init(&s, WF__CHANNEL__EXEC);
    s.d.address = "--config=x";
    assert_int_equal(compose(), WF__OUTCOME__REFUSED);
}

#define ROW(channel, status, body, outcome)                                                        \
    {                                                                                              \
        WF__CHANNEL__##channel, status, body, WF__OUTCOME__##outcome                               \
    }

static void answers_are_judged_and_not_quoted(void **state)
{
    (void)state;
    static const struct {
        Wf__Channel channel;
        int status;
        const char *body;
        Wf__Outcome outcome;
    } rows[] = {
        ROW(WEBHOOK, 204, "", SENT),
        ROW(WEBHOOK, 302, "", REFUSED),
        ROW(WEBHOOK, 429, "ada", BUSY),
        ROW(WEBHOOK, 504, "", UNKNOWN),
        ROW(SLACK, 200, "ok", SENT),
        ROW(SLACK, 200, "{\"ok\":true}", SENT),
        ROW(SLACK, 200, "{\"ok\":false,\"error\":\"ada\"}", REFUSED),
        ROW(MATTERMOST, 200, "<html>", UNKNOWN),
        ROW(NTFY, 200, "<html>", UNKNOWN),
        ROW(PUSHOVER, 200, "{\"status\":0}", UNKNOWN),
        ROW(SMS, 201, "{\"sid\":\"SM1\"}", SENT),
        ROW(SMS, 201, "{\"sid\":\"../ada\"}", UNKNOWN),
        ROW(SMS, 400, "{\"code\":21211,\"message\":\"ada\"}", REFUSED),
        ROW(EMAIL, 451, "", BUSY),
        ROW(EMAIL, 550, "", REFUSED),
        ROW(EXEC, 75, "", BUSY),
        ROW(EXEC, 1, "", REFUSED),
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct wf_dispatch_end answer = {
            true, NULL, rows[i].status, {(const uint8_t *)rows[i].body, strlen(rows[i].body)}};
        struct wf_fate f = {0};
        wf_carrier_judge(wf_carrier_of(rows[i].channel), &answer, &f);
        assert_int_equal(f.outcome, rows[i].outcome);
        assert_true(!strstr(f.detail, "ada") && !strstr(f.receipt, "ada"));
    }
}

static void an_incidents_mails_are_one_thread(void **state)
{
    Google__Protobuf__Timestamp at = GOOGLE__PROTOBUF__TIMESTAMP__INIT;
    (void)state;
    sample_init(&s, WF__CHANNEL__EMAIL);
    s.alert.triggered_at = &at;
    s.alert.incident_id = "INC-7";
    assert_int_equal(compose(), 0);
    assert_non_null(strstr(e.body, "References: <INC-7@example.org> <ALT-4.0@example.org>"));
}

static void a_card_says_why_its_alert_pages_no_more(void **state)
{
    static Wf__ChatPost post = WF__CHAT_POST__INIT;
    static Wf__Hold hold = WF__HOLD__INIT;
    (void)state;
    sample_init(&s, WF__CHANNEL__SLACK);
    post.card = true;
    hold.cause = "sil-3";
    s.page.kind = WF__PAGE_KIND__CHAT;
    s.page.post = &post;
    s.alert.hold = &hold;
    assert_true(!compose() && strstr(e.body, "Held back by: sil-3"));
    s.alert.merged_into = "ALT-2";
    assert_true(!compose() && strstr(e.body, "Merged into: ALT-2"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_card_says_why_its_alert_pages_no_more, begin, end),
        cmocka_unit_test_setup_teardown(an_incidents_mails_are_one_thread, begin, end),
        cmocka_unit_test_setup_teardown(texts_stay_texts, begin, end),
        cmocka_unit_test_setup_teardown(names_stay_names, begin, end),
        cmocka_unit_test_setup_teardown(answers_are_judged_and_not_quoted, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
