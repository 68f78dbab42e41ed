// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/provider.h"

#include <stdlib.h>
#include <string.h>

#include "check.h"
#include "delivery/notify/twilio.h"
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
        ROW(SLACK, 200, "{\"ok\":false,\"error\":\"rate_limited\"}", BUSY),
        ROW(SLACK, 200, "{\"ok\":false,\"error\":\"name_taken\"}", BUSY),
        ROW(SLACK, 200, "{\"ok\":false,\"error\":\"already_in_channel\"}", SENT),
        ROW(PUSHOVER, 200,
            "{\"status\":1,\"receipt\":\"r\",\"info\":\"no active devices to send to\"}", REFUSED),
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
            true, NULL, rows[i].status,
            .body = {(const uint8_t *)rows[i].body, strlen(rows[i].body)}};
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
    assert_true(!compose() && strstr(e.body, "Silenced by: sil-3"));
    s.alert.merged_into = "ALT-2";
    assert_true(!compose() && strstr(e.body, "Merged into: ALT-2"));
}

static const char *slack_card(const char *secret)
{
    static Wf__ChatPost post = WF__CHAT_POST__INIT;
    struct wf_fate f = {0};
    sample_init(&s, WF__CHANNEL__SLACK);
    post.card = true;
    s.page.kind = WF__PAGE_KIND__CHAT;
    s.page.post = &post;
    struct wf_letter l = sample_letter(&s, &a);
    l.secret = secret;
    e = (struct wf_dispatch){0};
    wf_carrier_of(WF__CHANNEL__SLACK)->send(&l, &e, &f);
    return e.body;
}

static void slack_has_buttons_only_if_their_clicks_can_be_trusted(void **state)
{
    (void)state;
    assert_non_null(strstr(slack_card("xoxb-1 xapp-1"), "\"action_id\":\"ack\""));
    assert_non_null(strstr(slack_card("xoxb-1 signing"), "\"action_id\":\"ack\""));
    assert_null(strstr(slack_card("xoxb-1"), "\"ack\""));
}

static struct wf_fate judge(Wf__Channel channel, int status, const char *text)
{
    struct wf_dispatch_end answer = {.status = status,
                                     .body = {(const uint8_t *)text, strlen(text)}};
    struct wf_fate f = {0};
    wf_carrier_judge(wf_carrier_of(channel), &answer, &f);
    return f;
}

static struct wf_fate receipt(Wf__Channel channel, const char *text)
{
    struct wf_dispatch_end answer = {.status = 200, .body = {(const uint8_t *)text, strlen(text)}};
    struct wf_fate f = {0};
    wf_carrier_of(channel)->polled(&answer, &f);
    return f;
}

static void failures_say_whose_they_are(void **state)
{
    (void)state;
    assert_true(judge(WF__CHANNEL__NTFY, 429, "").node_specific);
    assert_true(judge(WF__CHANNEL__EMAIL, 550, "550 5.7.1 Relay").node_specific);
    assert_false(judge(WF__CHANNEL__EMAIL, 535, "535 5.7.8 No").node_specific);
    assert_true(judge(WF__CHANNEL__EMAIL, 550, "550 5.1.1 Who?").recipient_specific);
    assert_true(judge(WF__CHANNEL__EMAIL, 550, "550 No Such User Here").recipient_specific);
    assert_true(
        judge(WF__CHANNEL__EMAIL, 550, "550 5.4.1 Recipient address rejected").recipient_specific);
    assert_false(
        judge(WF__CHANNEL__EMAIL, 550, "550 5.1.1 Sender address rejected").recipient_specific);
    assert_false(
        judge(WF__CHANNEL__EMAIL, 554, "554 5.2.2 mailbox full; STOREDRV.Submission.Exception")
            .recipient_specific);
    assert_true(judge(WF__CHANNEL__SMS, 400, "{\"code\":21610}").recipient_specific);
    assert_false(judge(WF__CHANNEL__SMS, 401, "{\"code\":20003}").recipient_specific);
    assert_int_equal(judge(WF__CHANNEL__PUSHOVER, 500, "").retry_after_seconds, 5);
    struct wf_fate f = judge(WF__CHANNEL__SLACK, 200, "{\"ok\":false,\"error\":\"token_expired\"}");
    assert_string_equal(f.detail, "the provider says token_expired");
    assert_true(receipt(WF__CHANNEL__VOICE, "{\"status\":\"no-answer\"}").recipient_specific);
    assert_true(receipt(WF__CHANNEL__PUSHOVER, "{\"expired\":1}").rang);
}

static void errors_name_their_cause(void **state)
{
    static const struct {
        const char *reply, *cause;
        bool recipient, retried;
    } cases[] = {
        {"550 5.7.30 Basic authentication is not supported", "OAuth2", false, false},
        {"535 5.7.139 Unsuccessful, basic authentication is disabled", "OAuth2", false, false},
        {"535 5.7.139 SmtpClientAuthentication is disabled", "SMTP AUTH", false, false},
        {"535 5.7.139 The user credentials were incorrect", "secret", false, false},
        {"534-5.7.9 Application-specific password required", "app password", false, false},
        {"452-4.2.2 The recipient's inbox is out of storage space", "is full", true, true},
        {"452 Mailbox over quota", "is full", true, true},
        {"552 Mailbox is full", "is full", true, false},
        {"450 4.1.1 User unknown", "unknown", true, true},
        {"452 4.3.1 Insufficient system storage", "452", false, true},
        {"550 5.4.5 Daily user sending limit exceeded", "sending limit", false, true},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct wf_fate f = judge(WF__CHANNEL__EMAIL, atoi(cases[i].reply), cases[i].reply);
        if (!strstr(f.detail, cases[i].cause) || f.recipient_specific != cases[i].recipient ||
            (f.outcome == WF__OUTCOME__BUSY) != cases[i].retried)
            fail_msg("%s: %s", cases[i].reply, f.detail);
    }
    struct wf_fate f = judge(WF__CHANNEL__SMS, 400, "{\"code\":21610}");
    assert_non_null(strstr(f.detail, "replied STOP"));
    f = receipt(WF__CHANNEL__SMS, "{\"status\":\"failed\",\"error_code\":21610}");
    assert_non_null(strstr(f.detail, "text START to the sender)"));

    static const uint8_t stop[] = "{\"errors\":[{\"code\":\"40300\"}]}";
    s.provider.channel = WF__CHANNEL__SMS;
    s.provider.vendor = WF__VENDOR__TELNYX;
    f = (struct wf_fate){0};
    wf_carrier_judge(wf_carrier_for(&s.provider),
                     &(struct wf_dispatch_end){.status = 400, .body = {stop, sizeof stop - 1}}, &f);
    assert_true(f.recipient_specific && strstr(f.detail, "replied STOP"));
}

static void voicemail_is_no_delivery(void **state)
{
    (void)state;
    assert_non_null(strstr(body(WF__CHANNEL__VOICE, "disk full"), "MachineDetection=Enable"));
    assert_false(receipt(WF__CHANNEL__VOICE, "{\"status\":\"in-progress\"}").outcome);
    struct wf_fate f =
        receipt(WF__CHANNEL__VOICE, "{\"status\":\"completed\",\"answered_by\":\"machine_start\"}");
    assert_true(f.outcome == WF__OUTCOME__REFUSED && f.recipient_specific);
    s.page.kind = WF__PAGE_KIND__SYNTHETIC;
    assert_true(!compose() && !strstr(e.body, "MachineDetection"));
}

static void calls_have_a_language(void **state)
{
    (void)state;
    s.signal.summary = "latency 900 μs";
    assert_non_null(strstr(wf_twilio_say(&a, &s.d, true), "\"en-US\">This is Watchfire. Error"));
    s.signal.summary = "応答がありません";
    assert_non_null(strstr(wf_twilio_say(&a, &s.d, true), "\"ja-JP\">Watchfire. Error"));
    s.provider.language = "de-DE";
    s.provider.voice = "Polly.Vicki";
    const char *xml = wf_twilio_say(&a, &s.d, true);
    assert_non_null(strstr(xml, "language=\"de-DE\" voice=\"Polly.Vicki\""));
    assert_non_null(strstr(strstr(xml, "en-US"), "Press 4"));
}

static void twilio_takes_an_api_key(void **state)
{
    (void)state;
    s.provider.api_key = "SK1";
    assert_int_equal(compose(), 0);
    assert_true(strstr(e.url, "/Accounts/AC1/") && strstr(e.body, "ValidityPeriod=600"));
    assert_string_equal(e.user, "SK1");
    assert_string_equal(e.password, "token");
    assert_string_equal(wf_twilio_auth_token(&s.provider, "key auth"), "auth");
    assert_string_equal(wf_twilio_auth_token(&s.provider, "key"), "");
}

static void mattermost_links_survive(void **state)
{
    (void)state;
    assert_non_null(
        strstr(body(WF__CHANNEL__MATTERMOST, "https://l/?s=@time&q[]=* @all http://@all"),
               "https://l/?s=%40time&q%5B%5D=%2A "));
    assert_null(strstr(e.body, "@all"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_card_says_why_its_alert_pages_no_more, begin, end),
        cmocka_unit_test_setup_teardown(slack_has_buttons_only_if_their_clicks_can_be_trusted,
                                        begin, end),
        cmocka_unit_test_setup_teardown(an_incidents_mails_are_one_thread, begin, end),
        cmocka_unit_test_setup_teardown(texts_stay_texts, begin, end),
        cmocka_unit_test_setup_teardown(names_stay_names, begin, end),
        cmocka_unit_test_setup_teardown(answers_are_judged_and_not_quoted, begin, end),
        cmocka_unit_test_setup_teardown(failures_say_whose_they_are, begin, end),
        cmocka_unit_test_setup_teardown(errors_name_their_cause, begin, end),
        cmocka_unit_test_setup_teardown(voicemail_is_no_delivery, begin, end),
        cmocka_unit_test_setup_teardown(calls_have_a_language, begin, end),
        cmocka_unit_test_setup_teardown(twilio_takes_an_api_key, begin, end),
        cmocka_unit_test_setup_teardown(mattermost_links_survive, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
