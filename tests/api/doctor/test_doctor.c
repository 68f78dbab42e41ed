// SPDX-License-Identifier: Apache-2.0
#include <stdio.h>
#include <string.h>

#include "api/core/context.h"
#include "api/doctor/diagnosis.h"
#include "check.h"
#include "outside.h"
#include "domain/pager/finding_groups.h"
#include "cluster/port/settings.h"

#define DIAGNOSE "DoctorService/Diagnose"
#define FINDING(check, severity)                                                                   \
    "\"check\":\"DOCTOR_CHECK_" check "\",\"severity\":\"DOCTOR_SEVERITY_" severity "\""
#define ABOUT(subject) ",\"subject\":\"" subject "\""

enum { DAY_MS = 24 * 3600 * 1000 };

static struct wf_node_status status;
static wf_unix_ms certificate_end;

static wf_unix_ms expires(void)
{
    return certificate_end;
}

static int set_up(void **state)
{
    static const char *const regions[] = {"fra", "iad", "syd"};
    outside_make(state);
    struct world *w = *state;
    status = (struct wf_node_status){.n = 3, .serving = true, .leader_id = 1};
    for (unsigned i = 0; i < 3; i++) {
        struct wf_member *m = &status.members[i].member;
        *m = (struct wf_member){.id = i + 1, .role = WF_VOTER};
        snprintf(m->name, sizeof m->name, "%s-1", regions[i]);
        snprintf(m->region, sizeof m->region, "%s", regions[i]);
        status.members[i].connected = true;
    }
    status.self = status.members[0].member;
    w->status = &status;
    certificate_end = wf_clock_unix_ms() + 100LL * DAY_MS;
    w->api->o.expires = expires;
    return 0;
}

static const char *diagnose(struct world *w)
{
    return outside_call(w, DIAGNOSE, "{}");
}

// Returns the response without the list of what was not checked.
static const char *findings(struct world *w)
{
    static char text[16384];
    snprintf(text, sizeof text, "%s", diagnose(w));
    char *rest = strstr(text, "\"notChecked\"");
    assert_non_null(rest);
    *rest = '\0';
    return text;
}

static void a_provider_and_a_contact_clear_the_critical_findings(void **state)
{
    const char *text = diagnose(*state);
    assert_has(text, FINDING("PROVIDERS", "CRITICAL"));
    assert_has(text, FINDING("PEOPLE", "CRITICAL") ABOUT("policy p"));
    assert_has(text, "--user ricardo");
    outside_page(*state, "CHANNEL_SMS");
    text = diagnose(*state);
    assert_null(strstr(text, "CRITICAL"));
    assert_has(text, FINDING("PEOPLE", "WARNING")); // one provider
    assert_has(text, FINDING("BACKUPS", "WARNING"));
}

static void a_stale_read_works_without_a_quorum(void **state)
{
    struct world *w = *state;
    assert_null(strstr(diagnose(w), "QUORUM"));
    status.members[1].connected = false;
    assert_has(diagnose(w), FINDING("QUORUM", "WARNING") ABOUT("node iad-1"));
    assert_null(strstr(diagnose(w), FINDING("QUORUM", "CRITICAL")));
    status.members[2].connected = false;
    const char *text = outside_call(w, DIAGNOSE, "{'read':{'stale':true}}");
    assert_has(text, FINDING("QUORUM", "CRITICAL"));
    assert_has(text, "\"stale\":true");
}

static void two_regions_are_a_warning(void **state)
{
    assert_null(strstr(diagnose(*state), "REGIONS"));
    memcpy(status.members[2].member.region, "iad", 4);
    assert_has(diagnose(*state), FINDING("REGIONS", "WARNING"));
}

static void a_certificate_is_critical_on_its_last_day(void **state)
{
    struct world *w = *state;
    struct wf_certificate_metrics metrics;
    wf_certificate_metrics_init(&metrics, w->metrics, NULL);
    assert_null(strstr(findings(w), "CERTIFICATES"));
    certificate_end = wf_clock_unix_ms() + 5LL * DAY_MS;
    assert_has(diagnose(w), FINDING("CERTIFICATES", "WARNING"));
    certificate_end = wf_clock_unix_ms() + DAY_MS / 2;
    assert_has(diagnose(w), FINDING("CERTIFICATES", "CRITICAL"));
    wf_metric_set(metrics.public_expires_at, 1e9);
    assert_has(diagnose(w), "public certificate expired at 2001");
}

static void a_loopback_url_is_a_warning(void **state)
{
    struct world *w = *state;
    assert_null(strstr(findings(w), "PUBLIC_URL"));
    wf_settings_publish(&(struct wf_settings){.public_url = "http://localhost:8411"});
    assert_has(diagnose(w), FINDING("PUBLIC_URL", "WARNING"));
    assert_has(outside_call(w, "ClusterService/GetClusterStatus", "{}"), "a phone cannot open");
}

static void the_heartbeat_must_exist_and_succeed(void **state)
{
    struct world *w = *state;
    struct wf_pulse_metrics metrics;
    assert_has(diagnose(w), "no external heartbeat");
    wf_pulse_metrics_init(&metrics, w->metrics, NULL);
    assert_null(strstr(findings(w), "HEARTBEAT"));
    wf_metric_set(metrics.failing, 1);
    assert_has(diagnose(w), "heartbeat failed");
}

static void suppressed_services_are_warnings(void **state)
{
    struct world *w = *state;
    char end[WF_RFC3339_SIZE];
    wf_rfc3339(wf_clock_unix_ms() + DAY_MS, end);
    assert_null(strstr(diagnose(w), "SERVICES"));
    outside_call(w, "ServiceService/CreateService",
                 "{'service':{'name':'db','policy':'p','shadow':true,'maintenanceEndsAt':'%s'}}",
                 end);
    outside_call(w, "SilenceService/CreateSilence",
                 "{'silence':{'name':'all','service':'runtime','endsAt':'%s'}}", end);
    const char *text = diagnose(w);
    assert_has(text, "watchfire service live db");
    assert_has(text, "watchfire service resume db");
    assert_has(text, FINDING("SERVICES", "WARNING") ABOUT("silence all"));
}

static void a_long_list_continues_on_the_next_page(void **state)
{
    struct world *w = *state;
    char token[200];
    int code;
    for (int i = 0; i < 1010; i++)
        outside_call(w, "ServiceService/CreateService", "{'service':{'name':'s%04d'}}", i);
    world_value(diagnose(w), "nextPageToken", token, sizeof token);
    const char *text = outside_call(w, DIAGNOSE, "{'pageToken':'%s'}", token);
    assert_has(text, FINDING("SERVICES", "CRITICAL") ABOUT("service s1009"));
    assert_has(text, "policy p");
    assert_null(strstr(text, "s0000"));
    assert_null(strstr(text, "HEARTBEAT"));
    world_text(w, DIAGNOSE, NULL, "{\"pageToken\":\"other\"}", &code);
    assert_int_equal(code, 400);
}

static void an_unreachable_server_is_one_group_and_is_not_checked(void **state)
{
    outside_page(*state, "CHANNEL_SMS");
    status.members[1].connected = false;
    const char *text = diagnose(*state);
    assert_has(text, "\"effects\":[\"losing one more voter would lose the quorum\"]");
    assert_has(text, "`watchfire cluster replace iad-1 NEW --dir DIR`");
    assert_has(text, "\"subject\":\"node iad-1\",\"reason\":\"it is unreachable\"");
}

static void owners_who_cannot_be_paged_are_critical(void **state)
{
    assert_has(diagnose(*state), FINDING("OWNERS", "CRITICAL"));
    outside_page(*state, "CHANNEL_SMS");
    assert_null(strstr(diagnose(*state), "OWNERS"));
}

static void different_versions_name_their_member(void **state)
{
    for (unsigned i = 0; i < 3; i++)
        snprintf(status.members[i].version, sizeof status.members[i].version, "0.%d.0",
                 3 - (i == 1));
    const char *text = diagnose(*state);
    assert_has(text, FINDING("SETTINGS", "WARNING") ABOUT("node iad-1"));
    assert_has(text, "0.3.0 on fra-1, syd-1; 0.2.0 on iad-1");
}

static void people_who_depend_on_one_provider_are_one_group(void **state)
{
    static const char *const users[] = {"ada", "bob", "ada", "eve"};
    Wf__DoctorFinding all[4], *list[4];
    Wf__DiagnoseResponse r = WF__DIAGNOSE_RESPONSE__INIT;
    struct wf_arena a;
    (void)state;
    for (; r.n_findings < 4; r.n_findings++) {
        Wf__DoctorFinding *f = list[r.n_findings] = &all[r.n_findings];
        wf__doctor_finding__init(f);
        f->user = f->problem = users[r.n_findings];
        f->severity = WF__DOCTOR_SEVERITY__WARNING;
        f->cause = WF_CAUSE_ONE_PROVIDER "twilio";
    }
    all[3].cause = "";
    all[3].severity = WF__DOCTOR_SEVERITY__CRITICAL;
    r.findings = list;
    wf_arena_init_sure(&a);
    wf_group_findings(&a, &r);
    assert_int_equal(r.n_groups, 2);
    assert_string_equal(r.groups[0]->summary, "eve");
    assert_string_equal(r.groups[1]->summary, "2 people depend on one provider, twilio");
    wf_arena_free(&a);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, outside_end)

static void a_large_company_needs_no_quadratic_memory(void **state)
{
    enum { MANY = 6000, BYTES_EACH = 2000 };
    struct world *w = *state;
    struct wf_diagnosis d = {
        .api = w->api, .reader = w->api->reader, .response = WF__DIAGNOSE_RESPONSE__INIT};
    wf_arena_init_sure(&d.arena);
    for (int i = 0; i < MANY; i++) {
        const char *subject = WF_DOCTOR_TEXT(&d, "user u%d", i);
        wf_doctor_works(&d, subject);
        wf_doctor_add(&d, WF_PROBLEM_NO_CONTACT_METHOD, subject, "cannot be paged", "add one");
    }
    assert_int_equal(d.response.n_findings, MANY);
    assert_string_equal(d.response.findings[0]->subject, "user u0");
    assert_string_equal(d.response.findings[MANY - 1]->subject, "user u5999");
    assert_in_range(d.arena.total, 1, MANY * BYTES_EACH);
    wf_arena_free(&d.arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_provider_and_a_contact_clear_the_critical_findings),
        TEST(a_stale_read_works_without_a_quorum),
        TEST(an_unreachable_server_is_one_group_and_is_not_checked),
        TEST(owners_who_cannot_be_paged_are_critical),
        TEST(different_versions_name_their_member),
        TEST(people_who_depend_on_one_provider_are_one_group),
        TEST(two_regions_are_a_warning),
        TEST(a_certificate_is_critical_on_its_last_day),
        TEST(a_loopback_url_is_a_warning),
        TEST(the_heartbeat_must_exist_and_succeed),
        TEST(suppressed_services_are_warnings),
        TEST(a_long_list_continues_on_the_next_page),
        TEST(a_large_company_needs_no_quadratic_memory),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
