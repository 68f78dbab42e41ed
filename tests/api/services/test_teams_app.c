// SPDX-License-Identifier: Apache-2.0
// The setup checks of a Microsoft Teams bot, and its app package. web.teams_bot unpacks the package.
#include "check.h"

#include <string.h>

#include "api/services/teams_app/checks.h"
#include "api/services/teams_app/package.h"
#include "base/arena.h"
#include "base/buf.h"
#include "watchfire/v1/provider.pb-c.h"
#include "world_call.h"

#define URL    "https://page.example.org"
#define CLIENT "c11e4700-0000-4000-8000-000000000b07"

static struct wf_arena arena;
static Wf__Provider provider;
static Wf__ProviderCondition condition;
static Wf__Sounding fra, syd;
static Wf__GetProviderResponse bot;

// A bot whose setup is complete.
static int begin(void **state)
{
    static Google__Protobuf__Timestamp reached = GOOGLE__PROTOBUF__TIMESTAMP__INIT;
    static const char *teams[] = {"A", "B", "C", "D", "E", "F", "G"};
    static Wf__Sounding *soundings[] = {&fra, &syd};
    (void)state;
    wf_arena_init_sure(&arena);
    wf__provider__init(&provider);
    wf__provider_condition__init(&condition);
    wf__sounding__init(&fra);
    wf__get_provider_response__init(&bot);
    provider.name = "teams";
    provider.chat_channel = "A/Alerts";
    condition.reached_at = &reached;
    condition.installed_teams = teams;
    condition.n_installed_teams = 7;
    condition.matched_users = 2;
    fra.state = WF__SOUNDING_STATE__GOOD;
    syd = fra;
    syd.node = "syd-1";
    bot.provider = &provider;
    bot.condition = &condition;
    bot.soundings = soundings;
    bot.n_soundings = 2;
    return 0;
}

static int end(void **state)
{
    (void)state;
    wf_arena_free(&arena);
    return 0;
}

// Returns a line "ID: SUMMARY" for each failed check.
static const char *missing(const char *public_url)
{
    Wf__GetProviderSetupResponse r = WF__GET_PROVIDER_SETUP_RESPONSE__INIT;
    const char *text = "";
    wf_teams_check_setup(&arena, &bot, public_url, &r);
    for (size_t i = 0; i < r.n_checks; i++)
        if (!r.checks[i]->passed)
            text = wf_arena_printf(&arena, "%s%s%s: %s", text, *text ? "\n" : "", r.checks[i]->id,
                                   r.checks[i]->summary);
    return text;
}

static void a_complete_setup_lacks_nothing(void **state)
{
    Wf__GetProviderSetupResponse r = WF__GET_PROVIDER_SETUP_RESPONSE__INIT;
    (void)state;
    assert_string_equal(missing(URL), "");
    assert_null(wf_teams_missing_step(&arena, &provider, &condition, URL));
    wf_teams_check_setup(&arena, &bot, URL, &r);
    assert_string_equal(r.messaging_endpoint, URL "/chat/teams/teams");
    assert_string_equal(r.checks[3]->detail, "A, B, C, D, E and 2 more");
}

static void microsoft_needs_a_public_https_address(void **state)
{
    static const char *const urls[] = {"http://page.example.org", "https://page.corp.internal",
                                       "https://10.0.0.1", "http://127.0.0.1:8411"};
    (void)state;
    assert_string_equal(missing(NULL), "public_hostname: There is no public hostname");
    for (size_t i = 0; i < sizeof urls / sizeof *urls; i++)
        assert_has(missing(urls[i]), "public_hostname: Microsoft cannot call");
    provider.url = "http://127.0.0.1:3978";
    assert_string_equal(missing("http://127.0.0.1:8411"), "");
}

static void the_credentials_follow_the_health_checks(void **state)
{
    (void)state;
    syd.state = WF__SOUNDING_STATE__UNKNOWN;
    assert_string_equal(missing(URL), "");
    syd.state = WF__SOUNDING_STATE__FAILING;
    assert_string_equal(missing(URL), "credentials: Server syd-1 cannot log in at Microsoft");
    fra.state = WF__SOUNDING_STATE__FAILING; // as after the first check of a wrong secret
    assert_string_equal(missing(URL), "credentials: Microsoft has not accepted the credentials");
    fra.state = syd.state = WF__SOUNDING_STATE__REFUSED;
    assert_string_equal(missing(URL), "credentials: Microsoft has not accepted the credentials");
    bot.n_soundings = 0;
    assert_string_equal(missing(URL), "credentials: The credentials are not checked yet");
    provider.unprobed = true;
    condition.succeeded_at = condition.reached_at;
    assert_string_equal(missing(URL), "");
    provider.disabled = true;
    assert_string_equal(missing(URL), "credentials: The provider is disabled");
    bot.no_secret = true;
    assert_string_equal(missing(URL), "credentials: No client secret is stored");
}

static void the_doctor_accepts_no_channel_but_not_an_unknown_one(void **state)
{
    const char *unknown = "A/Alrets";
    (void)state;
    provider.chat_channel = "";
    assert_has(missing(URL), "channels: No channel is chosen");
    assert_null(wf_teams_missing_step(&arena, &provider, &condition, URL));
    condition.unknown_channels = &unknown;
    condition.n_unknown_channels = 1;
    assert_has(wf_teams_missing_step(&arena, &provider, &condition, URL)->summary, unknown);
}

static bool contains(const struct wf_buf *b, const char *text)
{
    return memmem(b->data, b->len, text, strlen(text)) != NULL;
}

static void the_package_has_the_commands_of_the_table(void **state)
{
    WF_SCOPED_BUF(package, WF_TEAMS_PACKAGE_MAX);
    WF_SCOPED_BUF(small, 1000);
    (void)state;
    assert_true(wf_teams_package(&package, CLIENT, NULL));
    assert_true(contains(&package, "\"botId\": \"" CLIENT "\""));
    assert_true(contains(&package, "Acknowledge an alert: ack [ALT-42]"));
    assert_true(contains(&package, "\"version\": \"1."));
    assert_false(wf_teams_package(&small, CLIENT, URL));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_complete_setup_lacks_nothing),
        TEST(microsoft_needs_a_public_https_address),
        TEST(the_credentials_follow_the_health_checks),
        TEST(the_doctor_accepts_no_channel_but_not_an_unknown_one),
        TEST(the_package_has_the_commands_of_the_table),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
