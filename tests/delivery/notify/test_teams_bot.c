// SPDX-License-Identifier: Apache-2.0
// The Teams bot's requests, and what their responses mean. No request is sent.
#include <jansson.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "base/arena.h"
#include "check.h"
#include "delivery/notify/provider.h"
#include "delivery/notify/provider_internal.h"
#include "delivery/notify/roster.h"
#include "delivery/notify/teams/connector.h"
#include "delivery/notify/teams/members.h"
#include "sample.h"

#define CONVERSATIONS "https://smba.trafficmanager.net/teams/v3/conversations"
#define CHANNEL       "19:ops@thread.tacv2"
#define IN_URL        "/19%3Aops%40thread.tacv2"

static struct wf_arena a;

static void assert_has(const char *text, const char *part)
{
    if (!text || !strstr(text, part))
        fail_msg("%s is not in %s", part, text ? text : "NULL");
}

// Turns single quotes into double quotes.
static struct wf_dispatch_end response(int status, const char *body)
{
    char *s = wf_arena_text(&a, body);
    for (char *p = s; (p = strchr(p, '\''));)
        *p = '"';
    return (struct wf_dispatch_end){
        .left = true, .status = status, .body = {(const uint8_t *)s, strlen(s)}};
}

static void init(struct sample *s)
{
    sample_init(s, WF__CHANNEL__TEAMS_BOT);
    s->provider.url = "";
}

static struct wf_dispatch request_of(struct sample *s)
{
    const struct wf_letter l = sample_letter(s, &a);
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    wf_carrier_teams_bot.send(&l, &e, &f);
    assert_int_equal(f.outcome, WF__OUTCOME__UNSPECIFIED);
    return e;
}

static void the_token_goes_only_to_microsoft_or_the_configured_server(void **state)
{
    static const struct {
        const char *configured, *url;
        bool allowed;
    } rows[] = {
        {"", "https://smba.trafficmanager.net/emea/tenant/", true},
        {"", "https://SMBA.trafficmanager.net:443/teams", true},
        {"", "https://smba.infra.gcc.teams.microsoft.com/teams", true},
        {"", "http://smba.trafficmanager.net/teams/", false},
        {"", "https://smba.trafficmanager.net:8443/", false},
        {"", "https://other.trafficmanager.net/teams/", false},
        {"", "https://smba.trafficmanager.net.example.org/", false},
        {"", "https://smba.trafficmanager.net@example.org/", false},
        {"", "https://smba.trafficmanager.net\\@example.org/", false},
        {"", "https://example.org/https://smba.trafficmanager.net/", false},
        {"", "https://smba.trafficmanager.net/a?b", false},
        {"", "https://smba.trafficmanager.net/a\r\nb", false},
        {"", "", false},
        {"http://127.0.0.1:1/bot", "http://127.0.0.1:1/teams/", true},
        {"http://127.0.0.1:1/bot", "http://127.0.0.1:2/teams/", false},
        {"http://127.0.0.1:1/bot", "https://smba.trafficmanager.net/teams/", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sample s;
        struct wf_dispatch e = {0};
        struct wf_fate f = {0};
        init(&s);
        s.provider.url = rows[i].configured;
        const struct wf_letter l = sample_letter(&s, &a);
        wf_teams_post(&l, (struct wf_teams_target){.service_url = rows[i].url, .member = "29:a"},
                      json_object(), &e, &f);
        if (wf_teams_may_call(&s.provider, rows[i].url) != rows[i].allowed ||
            !f.outcome != rows[i].allowed || !e.url == rows[i].allowed)
            fail_msg("row %zu", i);
    }
}

static void a_stored_address_is_used_only_if_it_is_allowed(void **state)
{
    struct sample s;
    (void)state;
    init(&s);
    s.d.service_url = "https://smba.trafficmanager.net/emea/";
    assert_string_equal(request_of(&s).url,
                        "https://smba.trafficmanager.net/emea/v3/conversations");
    s.d.service_url = "https://example.org/";
    assert_string_equal(request_of(&s).url, CONVERSATIONS);
    s.provider.url = "http://127.0.0.1:1/";
    assert_string_equal(request_of(&s).url, "http://127.0.0.1:1/teams/v3/conversations");
    assert_string_equal(request_of(&s).token_url, "http://127.0.0.1:1/tenant/oauth2/v2.0/token");
    s.provider.url = "https://smba.infra.gcc.teams.microsoft.com/teams";
    assert_has(request_of(&s).url, "gcc.teams.microsoft.com/teams/v3/conversations");
    assert_has(request_of(&s).token_url, "https://login.microsoftonline.com/tenant/");
}

static void a_page_opens_a_direct_conversation(void **state)
{
    struct sample s;
    Wf__PageEdit edit = WF__PAGE_EDIT__INIT;
    (void)state;
    init(&s);
    struct wf_dispatch e = request_of(&s);
    assert_string_equal(e.token_form,
                        "grant_type=client_credentials&client_id=client&client_secret=secret"
                        "&scope=https%3A%2F%2Fapi%2Ebotframework%2Ecom%2F%2Edefault");
    assert_has(e.conversation, "\"members\":[{\"id\":\"29:ada\"}]");
    assert_has(e.conversation, "\"tenant\":{\"id\":\"tenant\"}");
    assert_string_equal(e.conversation_path, "/activities");
    assert_has(e.body, "\"notification\":{\"alert\":true}");

    edit.message = "1:a/b";
    s.d.edit = &edit;
    e = request_of(&s);
    assert_string_equal(e.method, "PUT");
    assert_string_equal(e.conversation_path, "/activities/1%3Aa%2Fb");
    assert_null(strstr(e.body, "notification"));
}

static void posts_edits_and_replies_find_their_thread(void **state)
{
    static const struct {
        const char *address, *message;
        bool card;
        Wf__ChatAction action;
        const char *method, *path;
    } rows[] = {
        {CHANNEL, "", true, 0, NULL, IN_URL "/activities"},
        {CHANNEL, "7", true, 0, "PUT", IN_URL "%3Bmessageid%3D7/activities/7"},
        {CHANNEL, "7", false, 0, NULL, IN_URL "%3Bmessageid%3D7/activities"},
        {CHANNEL ";messageid=5", "7", true, 0, "PUT", IN_URL "%3Bmessageid%3D5/activities/7"},
        {CHANNEL ";messageid=5", "7", false, 0, NULL, IN_URL "%3Bmessageid%3D5/activities"},
        {CHANNEL, "", false, WF__CHAT_ACTION__CREATE_CHANNEL, NULL, ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct sample s;
        Wf__ChatPost post = WF__CHAT_POST__INIT;
        init(&s);
        s.page.kind = WF__PAGE_KIND__CHAT;
        s.page.post = &post;
        s.d.address = rows[i].address;
        post.message = rows[i].message;
        post.card = rows[i].card;
        post.action = rows[i].action;
        const struct wf_dispatch e = request_of(&s);
        assert_string_equal(e.url, wf_arena_printf(&a, CONVERSATIONS "%s", rows[i].path));
        assert_true(!e.conversation && !e.method == !rows[i].method);
        assert_true(!strstr(e.body, "\"channel\":{\"id\":\"" CHANNEL "\"}") == !rows[i].action);
    }
}

static void an_unknown_channel_is_not_the_providers_fault(void **state)
{
    struct sample s;
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    (void)state;
    init(&s);
    s.d.address = "Operations/Alerts";
    const struct wf_letter l = sample_letter(&s, &a);
    wf_carrier_teams_bot.send(&l, &e, &f);
    assert_true(f.outcome == WF__OUTCOME__REFUSED && f.recipient_specific && !e.url);
    assert_has(f.detail, "add it to the team");
}

static void responses_are_judged(void **state)
{
    static const struct {
        const char *body, *detail, *message;
        int status;
        Wf__Outcome outcome;
        bool recipient_specific;
    } rows[] = {
        {"{'id':'1:a'}", "", "1:a", 201, WF__OUTCOME__SENT, false},
        {"{'id':'" CHANNEL ";messageid=5'}", "", CHANNEL ";messageid=5", 201, WF__OUTCOME__SENT,
         false},
        {"", "", "", 202, WF__OUTCOME__SENT, false},
        {"<html>", "format", "", 200, WF__OUTCOME__UNKNOWN, false},
        {"{'errorCode':209,'message':'{\\'subCode\\':\\'MessageWritesBlocked\\'}'}", "has blocked",
         "", 403, WF__OUTCOME__REFUSED, true},
        {"{'error':{'code':'BotNotInConversationRoster'}}", "not in this team", "", 403,
         WF__OUTCOME__REFUSED, true},
        {"{'error':{'code':'BotDisabledByAdmin'}}", "admin", "", 403, WF__OUTCOME__REFUSED, false},
        {"Forbidden", "403", "", 403, WF__OUTCOME__REFUSED, false},
        {"{'error':{'code':'ConversationNotFound'}}", "does not exist", "", 404,
         WF__OUTCOME__REFUSED, true},
        {"{'error':{'code':'token SECRET'}}", "400", "", 400, WF__OUTCOME__REFUSED, false},
        {"{'error':{'code':'PreconditionFailed'}}", "412", "", 412, WF__OUTCOME__BUSY, false},
        {"", "429", "", 429, WF__OUTCOME__BUSY, false},
        {"", "502", "", 502, WF__OUTCOME__UNKNOWN, false},
        {"", "504", "", 504, WF__OUTCOME__UNKNOWN, false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        struct wf_dispatch_end end = response(rows[i].status, rows[i].body);
        struct wf_fate f = {0};
        end.retry_after_seconds = rows[i].status > 404 ? 7 : 0;
        wf_carrier_judge(&wf_carrier_teams_bot, &end, &f);
        if (f.outcome != rows[i].outcome || !strstr(f.detail, rows[i].detail) ||
            strcmp(f.message, rows[i].message) != 0 || strstr(f.detail, "SECRET") ||
            f.recipient_specific != rows[i].recipient_specific ||
            f.retry_after_seconds != end.retry_after_seconds)
            fail_msg("row %zu: outcome %d, %s", i, (int)f.outcome, f.detail);
    }
}

static void a_rate_limit_holds_for_all_servers(void **state)
{
    const struct wf_dispatch_end end = response(429, "");
    struct wf_fate f = {0};
    (void)state;
    wf_carrier_judge(&wf_carrier_teams_bot, &end, &f);
    assert_true(!f.node_specific && f.retry_after_seconds > 0);
}

static void a_conversation_that_did_not_open_has_no_repeat(void **state)
{
    struct wf_dispatch_end end = response(502, "");
    struct wf_fate f = {0};
    (void)state;
    end.left = false;
    wf_carrier_judge(&wf_carrier_teams_bot, &end, &f);
    assert_int_equal(f.outcome, WF__OUTCOME__BUSY);
}

static void the_health_check_says_which_value_is_wrong(void **state)
{
    static const struct {
        const char *body, *detail;
        int status;
        Wf__Outcome outcome;
    } rows[] = {
        {"{'access_token':'t'}", "", 200, WF__OUTCOME__SENT},
        {"{}", "format", 200, WF__OUTCOME__UNKNOWN},
        {"{'error_description':'AADSTS7000215: x'}", "its value", 401, WF__OUTCOME__REFUSED},
        {"{'error_description':'AADSTS7000222: x'}", "has expired", 401, WF__OUTCOME__REFUSED},
        {"{'error_description':'AADSTS700016: x'}", "client ID", 400, WF__OUTCOME__REFUSED},
        {"{'error_description':'AADSTS90002: x'}", "tenant ID", 400, WF__OUTCOME__REFUSED},
    };
    struct sample s;
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    (void)state;
    init(&s);
    const struct wf_letter l = sample_letter(&s, &a);
    wf_provider_sound(&l, &e, &f);
    assert_string_equal(e.url, "https://login.microsoftonline.com/tenant/oauth2/v2.0/token");
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        const struct wf_dispatch_end end = response(rows[i].status, rows[i].body);
        f = (struct wf_fate){0};
        wf_provider_sounded(&wf_carrier_teams_bot, false, &end, &f);
        if (f.outcome != rows[i].outcome || !strstr(f.detail, rows[i].detail))
            fail_msg("row %zu: outcome %d, %s", i, (int)f.outcome, f.detail);
    }
}

static void only_the_tenants_own_people_have_an_address(void **state)
{
    static const char *const rows[][2] = {
        {"'userRole':'user','tenantId':'TENANT','email':'a@x','userPrincipalName':'b@x'", "a@x"},
        {"'userRole':'user','tenantId':'tenant','email':null,'userPrincipalName':'b@x'", "b@x"},
        {"'userRole':'guest','tenantId':'tenant','email':'a@x'", ""},
        {"'userRole':'anonymous','tenantId':'tenant','email':'a@x'", ""},
        {"'userRole':'user','tenantId':'tenant','email':'a@x','userPrincipalName':'a#ext#@y'", ""},
        {"'userRole':'user','tenantId':'other','email':'a@x'", ""},
        {"'userRole':'user','email':'a@x'", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        const Wf__ChatMember *m = wf_teams_member_read(
            &a, response(200, wf_arena_printf(&a, "{'id':'29:a',%s}", rows[i][0])).body, "tenant");
        assert_string_equal(m->email, rows[i][1]);
        assert_int_equal(!m->full, !*rows[i][1]);
    }
    assert_null(wf_teams_member_read(&a, response(200, "{'id':'28:bot'}").body, "tenant"));
}

// Checks the end of the next request's URL, and returns what the roster says about the response.
static const char *step(struct sample *s, struct wf_chat_roster *r, const char *path, int status,
                        const char *body)
{
    const struct wf_letter l = sample_letter(s, &a);
    const struct wf_dispatch_end end = response(status, body);
    struct wf_dispatch e;
    assert_false(wf_teams_roster.is_complete(r));
    assert_true(wf_teams_roster.request(&l, r, &e));
    assert_string_equal(strstr(e.url, "/v3/"), path);
    return wf_teams_roster.read(&a, r, &end);
}

static void the_roster_has_each_teams_channels_and_members(void **state)
{
    static const char gone[] = "{'error':{'code':'BotNotInConversationRoster'}}";
    Wf__ChatPlace one = WF__CHAT_PLACE__INIT, two = WF__CHAT_PLACE__INIT;
    struct sample s;
    (void)state;
    init(&s);
    one.id = "one";
    two.id = "two";
    struct wf_chat_roster r = {.provider = &s.provider,
                               .teams = (Wf__ChatPlace *[]){&one, &two},
                               .n_teams = 2,
                               .service_url = ""};
    assert_null(step(&s, &r, "/v3/teams/one", 200, "{'id':'one','name':'Ops'}"));
    assert_null(step(&s, &r, "/v3/teams/one/conversations", 200,
                     "{'conversations':[{'id':'one','name':null},{'id':'c','name':'Alerts'}]}"));
    assert_null(step(&s, &r, "/v3/conversations/one/pagedmembers?pageSize=500", 200,
                     "{'continuationToken':'a&b','members':[{'id':'29:a'}]}"));
    assert_null(step(&s, &r,
                     "/v3/conversations/one/pagedmembers?pageSize=500&continuationToken=a%26b", 200,
                     "{'continuationToken':null,'members':[{'id':'29:b'}]}"));
    assert_int_equal(r.n_members, 2);
    assert_string_equal(r.places[0]->places[0]->name, "Ops");
    assert_string_equal(r.places[1]->listed_team, "one");
    assert_string_equal(r.places[1]->places[1]->name, "Alerts");

    assert_non_null(step(&s, &r, "/v3/teams/two", 403, gone));
    r.is_retry = true;
    assert_non_null(step(&s, &r, "/v3/teams/two", 403, "{'error':{'code':'BotDisabledByAdmin'}}"));
    assert_non_null(step(&s, &r, "/v3/teams/two", 404, "<html>"));
    assert_non_null(step(&s, &r, "/v3/teams/two", 200, "<html>"));
    assert_int_equal(r.n_places, 2);
    assert_null(step(&s, &r, "/v3/teams/two", 403, gone));
    assert_true(wf_teams_roster.is_complete(&r) && r.places[2]->places[0]->removed);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_token_goes_only_to_microsoft_or_the_configured_server),
        cmocka_unit_test(a_stored_address_is_used_only_if_it_is_allowed),
        cmocka_unit_test(a_page_opens_a_direct_conversation),
        cmocka_unit_test(posts_edits_and_replies_find_their_thread),
        cmocka_unit_test(an_unknown_channel_is_not_the_providers_fault),
        cmocka_unit_test(responses_are_judged),
        cmocka_unit_test(a_rate_limit_holds_for_all_servers),
        cmocka_unit_test(a_conversation_that_did_not_open_has_no_repeat),
        cmocka_unit_test(the_health_check_says_which_value_is_wrong),
        cmocka_unit_test(only_the_tenants_own_people_have_an_address),
        cmocka_unit_test(the_roster_has_each_teams_channels_and_members),
    };
    wf_arena_init_sure(&a);
    int failed = cmocka_run_group_tests(tests, NULL, NULL);
    wf_arena_free(&a);
    return failed;
}
