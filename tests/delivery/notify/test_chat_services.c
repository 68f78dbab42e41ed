// SPDX-License-Identifier: Apache-2.0
// The drivers of Teams, Telegram, Discord, Google Chat, Matrix and Telnyx.
#include <string.h>

#include "check.h"
#include "delivery/notify/error_text.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/telnyx.h"
#include "sample.h"

static struct wf_arena a;

// Turns single quotes into double quotes.
static struct wf_bytes json_bytes(const char *text)
{
    char *s = wf_arena_text(&a, text);
    for (char *p = s; (p = strchr(p, '\''));)
        *p = '"';
    return (struct wf_bytes){(const uint8_t *)s, strlen(s)};
}

static void answers_are_judged_by_their_bodies(void **state)
{
    static const struct {
        const struct wf_carrier *driver;
        const char *body, *detail;
        int status;
        Wf__Outcome outcome;
        unsigned retry_after;
    } rows[] = {
        {&wf_carrier_teams, "", "", 202, WF__OUTCOME__SENT, 0},
        {&wf_carrier_teams, "1", "", 200, WF__OUTCOME__SENT, 0},
        {&wf_carrier_teams, "Microsoft Teams endpoint returned HTTP error 429", "rate limit", 200,
         WF__OUTCOME__BUSY, 0},
        {&wf_carrier_teams, "<html>", "", 200, WF__OUTCOME__UNKNOWN, 0},
        {&wf_carrier_teams, "{'error':{'code':'WorkflowTriggerIsNotEnabled','message':'SECRET'}}",
         "NotEnabled", 400, WF__OUTCOME__REFUSED, 0},
        {&wf_carrier_telegram, "{'ok':false,'error_code':429,'parameters':{'retry_after':7}}", "",
         200, WF__OUTCOME__BUSY, 7},
        {&wf_carrier_telegram, "{'ok':false,'error_code':403,'description':'SECRET'}", "/start",
         403, WF__OUTCOME__REFUSED, 0},
        {&wf_carrier_telegram, "{'ok':false,'parameters':{'migrate_to_chat_id':-1005}}",
         "new chat ID", 400, WF__OUTCOME__REFUSED, 0},
        {&wf_carrier_telegram, "{'ok':false,'description':'Bad Request: message is not modified'}",
         "", 400, WF__OUTCOME__SENT, 0},
        {&wf_carrier_telegram, "{}", "", 200, WF__OUTCOME__UNKNOWN, 0},
        {&wf_carrier_discord, "", "", 204, WF__OUTCOME__UNKNOWN, 0},
        {&wf_carrier_discord, "{'retry_after':1.2}", "", 429, WF__OUTCOME__BUSY, 2},
        {&wf_carrier_discord, "{'retry_after':1e300}", "", 429, WF__OUTCOME__BUSY,
         WF_RETRY_AFTER_MAX_S},
        {&wf_carrier_discord, "{'code':10015,'message':'SECRET'}", "10015", 404,
         WF__OUTCOME__REFUSED, 0},
        {&wf_carrier_google_chat, "{'error':{'status':'RESOURCE_EXHAUSTED'}}", "EXHAUSTED", 429,
         WF__OUTCOME__BUSY, 1},
        {&wf_carrier_google_chat, "{'error':{'status':'token=SECRET'}}", "", 200,
         WF__OUTCOME__UNKNOWN, 0},
        {&wf_carrier_matrix, "{'errcode':'M_LIMIT_EXCEEDED','retry_after_ms':2500}", "", 429,
         WF__OUTCOME__BUSY, 3},
        {&wf_carrier_matrix, "{'errcode':'M_FORBIDDEN'}", "joined", 403, WF__OUTCOME__REFUSED, 0},
        {&wf_carrier_matrix, "{}", "", 200, WF__OUTCOME__UNKNOWN, 0},
        {&wf_carrier_telnyx_sms,
         "{'data':{'id':'1','to':[{'status':'sending_failed'}],'errors':[{'code':'40001'}]}}",
         "40001", 200, WF__OUTCOME__REFUSED, 0},
        {&wf_carrier_telnyx_sms, "{'errors':[{'code':'10011','detail':'SECRET'}]}", "10011", 429,
         WF__OUTCOME__BUSY, 0},
        {&wf_carrier_telnyx_sms, "{}", "", 200, WF__OUTCOME__UNKNOWN, 0},
        {&wf_carrier_telnyx_voice, "{'status':'queued'}", "", 200, WF__OUTCOME__SENT, 0},
        {&wf_carrier_telnyx_voice, "{'sid':'v3:a','status':'failed'}", "", 200,
         WF__OUTCOME__REFUSED, 0},
        {&wf_carrier_telnyx_voice, "{}", "", 200, WF__OUTCOME__UNKNOWN, 0},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct wf_dispatch_end end = {.status = rows[i].status, .body = json_bytes(rows[i].body)};
        struct wf_fate f = {0};
        wf_carrier_judge(rows[i].driver, &end, &f);
        if (f.outcome != rows[i].outcome || f.retry_after_seconds != rows[i].retry_after ||
            !strstr(f.detail, rows[i].detail) || strstr(f.detail, "SECRET"))
            fail_msg("row %zu: outcome %d, %s", i, (int)f.outcome, f.detail);
    }
}

static const char *text_for(Wf__Channel channel, const char *member, const char *summary)
{
    struct sample s;
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    sample_init(&s, channel);
    s.signal.summary = summary;
    struct wf_letter l = sample_letter(&s, &a);
    l.secret = channel == WF__CHANNEL__TELEGRAM ? "1:a" : "https://provider/hook";
    wf_carrier_of(channel)->send(&l, &e, &f);
    assert_int_equal(f.outcome, WF__OUTCOME__UNSPECIFIED);
    json_t *j = json_loads(e.body, 0, NULL);
    const char *text = member ? wf_arena_text(&a, wf_provider_text(j, member)) : e.body;
    json_decref(j);
    return text;
}

static void alert_text_cannot_mention_or_format(void **state)
{
    static const struct {
        Wf__Channel channel;
        const char *member, *summary, *shown;
    } rows[] = {
        {WF__CHANNEL__DISCORD, "content", "@here <@1> [a](b) ||c|| _d_ e_f",
         "@\u200bhere \\<@\u200b1> \\[a\\](b) \\|\\|c\\|\\| \\_d\\_ e_f"},
        {WF__CHANNEL__DISCORD, "content", "https://h/a_b?q=*@c *", "https://h/a_b?q=%2A%40c \\*"},
        {WF__CHANNEL__MATTERMOST, "text", "__name__ ~~a~~ e_f <b>",
         "\\_\\_name\\_\\_ \\~\\~a\\~\\~ e_f ‹b>"},
        {WF__CHANNEL__GOOGLE_CHAT, "text", "<users/all> *a* e_f", "‹users/all> ∗a∗ e_f"},
        {WF__CHANNEL__TELEGRAM, "text", "@ada *a*", "@\u200bada *a*"},
        {WF__CHANNEL__MATRIX, "body", "@room", "@\u200broom"},
        {WF__CHANNEL__TEAMS, NULL, "<at>{{DATE", "<\u200bat>{\u200b{\u200bDATE"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        const char *text = text_for(rows[i].channel, rows[i].member, rows[i].summary);
        if (!strstr(text, rows[i].shown))
            fail_msg("row %zu: %s", i, text);
    }
}

static void a_long_summary_leaves_room_for_the_link(void **state)
{
    char summary[1025] = "";
    (void)state;
    memset(summary, '@', sizeof summary - 1);
    const char *text = text_for(WF__CHANNEL__DISCORD, "content", summary);
    assert_true(strlen(text) <= 2000 && strstr(text, "https://p/a/T"));
}

static void an_error_text_has_no_part_of_the_secret(void **state)
{
    (void)state;
    assert_string_equal(
        wf_provider_error_text(&a, json_bytes("{'error':{'message':'bad sig opensesame='}}"),
                               "https://h/run?sig=opensesame%3D"),
        "bad sig **********=");
    assert_string_equal(wf_provider_error_text(&a, json_bytes("<html>"), ""), "");
    assert_string_equal(
        wf_provider_error_text(
            &a, json_bytes("{'error':'invalid_client','error_description':'bad opensesame'}"),
            "opensesame"),
        "bad **********");
}

static void telnyx_gets_the_messaging_profile(void **state)
{
    struct sample s;
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    (void)state;
    sample_init(&s, WF__CHANNEL__SMS);
    struct wf_letter l = sample_letter(&s, &a);
    wf_carrier_telnyx_sms.send(&l, &e, &f);
    assert_null(strstr(e.body, "messaging_profile_id"));
    s.provider.messaging_profile_id = "4001-af";
    wf_carrier_telnyx_sms.send(&l, &e, &f);
    assert_non_null(strstr(e.body, "\"messaging_profile_id\":\"4001-af\""));
}

static void only_what_lifts_a_stop_at_telnyx_opts_in(void **state)
{
    static const char *const rows[][3] = {
        {"YES", "", ""},         {"start!", "", ""},        {" Unstop ", "", " Unstop "},
        {"YES", "START", "YES"}, {"oui", "START", "START"}, {"ack 4", "", "ack 4"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        Wf__ReplyCommand reply = WF__REPLY_COMMAND__INIT;
        const char *event =
            wf_arena_printf(&a,
                            "{'data':{'event_type':'message.received','payload':{'text':'%s',"
                            "'autoresponse_type':'%s','from':{'phone_number':'+1'}}}}",
                            rows[i][0], rows[i][1]);
        assert_true(wf_telnyx_reply(&a, json_bytes(event), &reply));
        assert_string_equal(reply.text, rows[i][2]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(answers_are_judged_by_their_bodies),
        cmocka_unit_test(alert_text_cannot_mention_or_format),
        cmocka_unit_test(a_long_summary_leaves_room_for_the_link),
        cmocka_unit_test(an_error_text_has_no_part_of_the_secret),
        cmocka_unit_test(telnyx_gets_the_messaging_profile),
        cmocka_unit_test(only_what_lifts_a_stop_at_telnyx_opts_in),
    };
    wf_arena_init_sure(&a);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&a);
    return failed;
}
