// SPDX-License-Identifier: Apache-2.0
// The cluster's settings: validation, permissions, secrets, the self-monitoring policy and change sets.
#include <string.h>

#include "paging_rig.h"
#include "state/core/machine.h"
#include "state/members/settings.h"
#include "thief.h"

#define SET(json)   ask("ada", "update_settings", "'settings':{%s}", json)
#define UNSET(mask) ok("ada", "update_settings", "'settings':{},'update_mask':'%s'", mask)
#define SECRET()    ok("ada", "set_s3_secret", "'sealed':'c2VhbGVk'")

static struct wf_bytes sealed;

static const Wf__ClusterSettings *now(void)
{
    const Wf__ClusterSettings *s = wf_state_settings(rig.w.r, &sealed, &rig.w.err);
    assert_non_null(s);
    return s;
}

static void invalid_values_are_refused(void **state)
{
    static const char *const bad[] = {
        "'public_url':'page.example'",
        "'public_url':'https://page.example/'",
        "'public_url':'https://user@page.example'",
        "'public_url':'https://page.example:99999'",
        "'public_url':'https://[::1'",
        "'domain':'*.example'",
        "'domain':'10.0.0.1'",
        "'domain':'a..example'",
        "'acme_directory':'file:///etc/passwd'",
        "'acme_email':'a@b.example, c@d.example'",
        "'behind_proxy':true",
        "'behind_proxy':true,'public_url':'http://page.example'",
        "'behind_proxy':true,'public_url':'https://page.example/pager'",
        "'proxy_listen':'eth0'",
        "'s3_url':'/mnt/backups'",
        "'s3_url':'s3://bucket/../other'",
        "'s3_endpoint':'file:///tmp'",
        "'s3_endpoint':'HTTP://127.0.0.1:9000'",
        "'s3_url':'s3://bucket/.'",
        "'s3_region':'a.example/'",
        "'s3_access_key_id':'a\\r\\nb'",
        "'heartbeat_url':'file:///tmp/x'",
        "'log_level':'loud'",
    };

    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        if (SET(bad[i]) != WF_INVALID_ARGUMENT)
            fail_msg("accepted: %s", bad[i]);
    assert_int_equal(now()->revision, 0);
}

static void only_an_admin_without_scopes_changes_them(void **state)
{
    (void)state;
    assert_int_equal(ask("ricardo", "update_settings", "'settings':{'log_level':'debug'}"),
                     WF_PERMISSION_DENIED);
    ok("ada", "create_token",
       "'request':{'name':'t','owner':'ada','role':'ROLE_ADMIN','scopes':['SettingsService']},"
       "'secret_hash':" KEY);
    rig.w.token = 1;
    assert_int_equal(ask("-", "update_settings", "'settings':{'log_level':'debug'}"),
                     WF_PERMISSION_DENIED);
    refused(&rig.w, "OUT_OF_SCOPE", "limited scopes");
    rig.w.token = 1;
    assert_int_equal(ask("-", "set_s3_secret", "'sealed':'eA=='"), WF_PERMISSION_DENIED);
    assert_int_equal(now()->revision, 0);
}

static void a_mask_selects_fields_and_a_revision_guards_them(void **state)
{
    (void)state;
    assert_int_equal(SET("'log_level':'debug','domain':'page.example'"), WF_OK);
    assert_int_equal(recorded("changed the cluster settings: domain, log_level"), 1);
    assert_int_equal(SET("'log_level':'debug'"), WF_INVALID_ARGUMENT);
    assert_int_equal(SET("'log_level':'warn','revision':1"), WF_ABORTED);
    UNSET("logLevel");
    assert_string_equal(now()->log_level, "");
    assert_string_equal(now()->domain, "page.example");
}

static void events_omit_the_heartbeat_url(void **state)
{
    Wf__ListEventsRequest newest = WF__LIST_EVENTS_REQUEST__INIT;

    (void)state;
    assert_int_equal(SET("'heartbeat_url':'https://h.example/ping-key'"), WF_OK);
    assert_null(memmem(rig.w.result->response.data, rig.w.result->response.len, "ping-key", 8));
    newest.newest_first = true;
    const Wf__ListEventsResponse *events = (void *)query(&rig.w, &newest.base);
    assert_true(events->events[0]->config->settings->has_heartbeat_url);
    assert_string_equal(events->events[0]->config->settings->heartbeat_url, "");
    assert_int_equal(SET("'log_level':'warn'"), WF_OK);
    assert_string_equal(now()->heartbeat_url, "https://h.example/ping-key");
}

static void the_s3_secret_stays_with_its_endpoint(void **state)
{
    (void)state;
    assert_int_equal(SET("'s3_url':'s3://bucket/a','s3_endpoint':'https://a.example'"), WF_OK);
    SECRET();
    assert_int_equal(SET("'s3_url':'s3://bucket/b'"), WF_OK);
    assert_true(now()->has_s3_secret);
    assert_memory_equal(sealed.data, "sealed", 6);
    assert_int_equal(SET("'s3_endpoint':'https://b.example'"), WF_OK);
    assert_false(now()->has_s3_secret);
    assert_int_equal(sealed.len, 0);
    SECRET();
    UNSET("s3Url");
    assert_false(now()->has_s3_secret);
}

static void the_policy_is_that_of_the_owners_service(void **state)
{
    Wf__GetServiceRequest get = WF__GET_SERVICE_REQUEST__INIT;

    (void)state;
    assert_int_equal(SET("'self_monitoring_policy':'nope','log_level':'warn'"), WF_NOT_FOUND);
    assert_int_equal(SET("'self_monitoring_policy':'p'"), WF_INVALID_ARGUMENT);
    assert_int_equal(now()->revision, 0);
    steps(STEP("sam", 60));
    assert_int_equal(SET("'self_monitoring_policy':'p'"), WF_OK);
    get.name = "watchfire";
    assert_string_equal(((Wf__GetServiceResponse *)query(&rig.w, &get.base))->service->policy, "p");
    ok("ada", "update_service", "'service':{'name':'watchfire','shadow':true}");
    assert_string_equal(now()->self_monitoring_policy, "");
    assert_int_equal(SET("'self_monitoring_policy':'p'"), WF_OK);
    assert_string_equal(now()->self_monitoring_policy, "p");
    UNSET("selfMonitoringPolicy");
    assert_string_equal(((Wf__GetServiceResponse *)query(&rig.w, &get.base))->service->policy, "");
}

static void a_change_set_clears_omitted_fields_but_not_the_heartbeat(void **state)
{
    (void)state;
    assert_int_equal(SET("'log_level':'warn','heartbeat_url':'https://h.example'"), WF_OK);
    ok("ada", "stage_changes",
       "'name':'c','changes':[{'change':{'config':{'action':2,'settings':{'domain':'a.example'}}}}"
       "]");
    ok("ada", "apply_changes", "'name':'c','staged':1");
    assert_string_equal(now()->domain, "a.example");
    assert_string_equal(now()->log_level, "");
    assert_string_equal(now()->heartbeat_url, "https://h.example");
}

static void a_node_cannot_replace_the_settings(void **state)
{
    (void)state;
    assert_int_equal(SET("'log_level':'warn'"), WF_OK);
    assert_int_equal(ask(NULL, "seed_settings", "'settings':{'public_url':'https://a.example'}"),
                     WF_ALREADY_EXISTS);
    assert_string_equal(now()->public_url, "");
}

static const char *suspended(void)
{
    static char ids[512];
    Wf__ListGrantsRequest q = WF__LIST_GRANTS_REQUEST__INIT;
    const Wf__ListGrantsResponse *list = query(&rig.w, &q.base);
    size_t n = 0;

    *ids = '\0';
    for (size_t i = 0; i < list->n_grants; i++)
        n += (size_t)snprintf(ids + n, sizeof ids - n, "%s ", list->grants[i]->id);
    return ids;
}

static void a_revocation_lists_the_settings_until_they_are_confirmed_or_replaced(void **state)
{
    (void)state;
    assert_int_equal(SET("'heartbeat_url':'https://beat.example','log_level':'warn'"), WF_OK);
    ok("ada", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
    ok(THIEF, "update_settings",
       "'settings':{'public_url':'https://b.example','s3_url':'s3://other/x'},"
       "'update_mask':'publicUrl,s3Url,heartbeatUrl'");
    ok(THIEF, "set_s3_secret", "'sealed':'c2VhbGVk'");
    assert_int_equal(SET("'log_level':'debug','public_url':'https://b.example'"), WF_OK);
    ok("ada", "revoke_token", "'id':'tok-1'");
    assert_string_equal(
        suspended(), "setting/heartbeat_url setting/public_url setting/s3_url setting/s3_secret ");
    assert_string_equal(now()->s3_url, "s3://other/x"); // backups go on
    assert_true(sealed.len > 0);

    assert_int_equal(ask("tia", "adopt_grants", "'ids':['setting/s3_url']"), WF_PERMISSION_DENIED);
    ok("ada", "adopt_grants", "'ids':['setting/s3_url','setting/heartbeat_url']");
    SECRET();
    assert_string_equal(suspended(), "setting/public_url ");
    UNSET("publicUrl");
    assert_string_equal(suspended(), "");
}

static int64_t unused_links(void)
{
    return wf_db_int(&rig.w.s->db, 0,
                     "SELECT count(*) FROM tokens WHERE opened_ends <> 0 AND NOT revoked", "");
}

static void correcting_the_url_of_another_credential_revokes_unused_links(void **state)
{
    (void)state;
    ok("ada", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
    ok(THIEF, "update_settings", "'settings':{'public_url':'https://a.example'}");
    ok("ada", "invite_user",
       "'secret_hash':'AwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwMDAwM=','request':{'name':'sam'}");
    // The token still answers for the setting, so its revocation would end the link.
    ok(THIEF, "update_settings", "'settings':{'public_url':'https://b.example'}");
    assert_int_equal(SET("'log_level':'debug'"), WF_OK);
    assert_int_equal(unused_links(), 1);
    UNSET("publicUrl");
    assert_int_equal(unused_links(), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(invalid_values_are_refused),
        PAGING_TEST(only_an_admin_without_scopes_changes_them),
        PAGING_TEST(a_mask_selects_fields_and_a_revision_guards_them),
        PAGING_TEST(events_omit_the_heartbeat_url),
        PAGING_TEST(the_s3_secret_stays_with_its_endpoint),
        PAGING_TEST(the_policy_is_that_of_the_owners_service),
        PAGING_TEST(a_change_set_clears_omitted_fields_but_not_the_heartbeat),
        PAGING_TEST(a_revocation_lists_the_settings_until_they_are_confirmed_or_replaced),
        PAGING_TEST(correcting_the_url_of_another_credential_revokes_unused_links),
        PAGING_TEST(a_node_cannot_replace_the_settings),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
