// SPDX-License-Identifier: Apache-2.0
// The replicated ACME record and its alerts.
#include <string.h>

#include "paging_rig.h"
#include "state/members/acme.h"

#define HOST "page.example.org"

// The certificate is valid for the test's first 1200 seconds.
static void store(int revision, int attempts, const char *node)
{
    ok(NULL, "acme",
       "'hostname':'" HOST "','issuer':'https://ca 1','revision':%d,'attempts':%d,'node':'%s',"
       "'chain':'PEM','failure':'%s','notBeforeMs':%lld,'notAfterMs':%lld,'nextAttemptMs':%lld",
       revision, attempts, node, attempts ? "connection refused" : "", (long long)rig.began,
       (long long)rig.began + 1200000, (long long)rig.w.now);
}

static void the_first_writer_of_a_revision_wins(void **state)
{
    (void)state;
    store(1, 0, "fra");
    store(1, 0, "iad");
    store(3, 0, "syd");
    assert_string_equal(wf_state_acme(rig.w.r, HOST, "https://ca 1")->node, "fra");
    store(2, 0, "iad");
    assert_string_equal(wf_state_acme(rig.w.r, HOST, "https://ca 1")->node, "iad");
    assert_int_equal(wf_state_acme(rig.w.r, HOST, "https://ca 2")->revision, 0);
}

static void users_cannot_write_the_record(void **state)
{
    (void)state;
    assert_int_equal(ask("ada", "acme", "'hostname':'" HOST "','revision':1"),
                     WF_PERMISSION_DENIED);
}

static void the_warning_lasts_while_orders_are_retried(void **state)
{
    (void)state;
    store(1, 1, "fra");
    assert_non_null(strstr(wf_state_acme_problem(rig.w.r, HOST, rig.w.now), "connection refused"));
    assert_null(wf_state_acme_problem(rig.w.r, "page.example", rig.w.now));
    assert_null(wf_state_acme_problem(rig.w.r, HOST, rig.w.now + 3600000));
    store(2, 0, "fra");
    assert_null(wf_state_acme_problem(rig.w.r, HOST, rig.w.now));
}

static void the_warning_has_the_whole_link_of_a_long_error(void **state)
{
    (void)state;
    ok(NULL, "acme",
       "'hostname':'" HOST "','revision':1,'attempts':1,'nextAttemptMs':%lld,"
       "'failure':'paused: https://ca.example/unpause?jwt=%0600dZ'",
       (long long)rig.w.now, 0);
    assert_non_null(strstr(wf_state_acme_problem(rig.w.r, HOST, rig.w.now), "00Z)"));
}

static void failures_alert_the_owners_and_page_them_near_expiry(void **state)
{
    (void)state;
    contact("ada", "SMS", AFTER(0));
    store(1, 2, "fra");
    assert_int_equal(recorded("ALT-1"), 0);
    store(2, 3, "fra");
    assert_non_null(strstr(alert(1)->signal->summary, "was not renewed (connection refused)"));
    until(1110);
    got("nothing");
    store(3, 4, "fra");
    until(1120);
    got("1110 ada SMS ALT-2");
    store(4, 0, "fra");
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__RESOLVED);
    while (next_message())
        continue;
}

static void store_status_page(int revision, int attempts, const char *chain)
{
    ok(NULL, "acme",
       "'hostname':'status.example.net','statusPage':true,'revision':%d,'attempts':%d,'chain':'%s',"
       "'notBeforeMs':%lld,'notAfterMs':%lld",
       revision, attempts, chain, (long long)rig.began + 1, (long long)rig.began + 1200000);
}

static void the_status_page_has_its_own_alerts_once_it_has_a_certificate(void **state)
{
    (void)state;
    store_status_page(1, 3, "");
    assert_int_equal(recorded("ALT-1"), 0);
    store(1, 3, "fra");
    store_status_page(2, 0, "PEM");
    assert_int_not_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    store_status_page(3, 3, "PEM");
    assert_non_null(strstr(alert(2)->signal->summary, "status.example.net"));
    assert_string_equal(wf_state_acme_valid(rig.w.r, NULL, rig.w.now)->hostname, HOST);
    assert_null(wf_state_acme_valid(rig.w.r, HOST, rig.began + 1200000));
    assert_true(recorded("no contact for low urgency") > 0);
    store_status_page(4, 0, "PEM");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__RESOLVED);
    while (next_message())
        continue;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_first_writer_of_a_revision_wins),
        PAGING_TEST(users_cannot_write_the_record),
        PAGING_TEST(the_warning_lasts_while_orders_are_retried),
        PAGING_TEST(the_warning_has_the_whole_link_of_a_long_error),
        PAGING_TEST(the_status_page_has_its_own_alerts_once_it_has_a_certificate),
        PAGING_TEST(failures_alert_the_owners_and_page_them_near_expiry),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
