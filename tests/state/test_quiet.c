// SPDX-License-Identifier: Apache-2.0
// An alert that a thief has opened or led astray hides nothing after the revocation. test_grants.c has his
// acknowledgements.
#include "paging_rig.h"

#include "state/machine.h"

#define OTHER   "'AgEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define THIEF   (rig.w.token = 1, "-")
#define SIGNAL  "'service':'web','signal':{'key':'%s','summary':'%s','source':'db1'}"
#define NO_ROWS "SELECT 1 FROM quiet UNION SELECT 1 FROM grants WHERE kind = 11"

static void steal(void)
{
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    ok("tia", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
}

static void revoke_at(int64_t s)
{
    until(s);
    ok("ada", "revoke_token", "'id':'tok-1'");
    until(s);
}

static void sam_snoozes(void)
{
    got("0 sam NTFY ALT-1");
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'604800s'");
}

static void plant(void)
{
    steal();
    ok(THIEF, "trigger_alert", SIGNAL, "disk", "Only a test");
    sam_snoozes();
}

static void the_next_firing_pages_once_in_its_own_words(void **state)
{
    (void)state;
    plant();
    revoke_at(100);
    until(200);
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    got("200 sam NTFY ALT-1");
    assert_string_equal(alert(1)->signal->summary, "Disk full");
    act("sam", "acknowledge", 1);
    until(300);
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    until(400);
    act("sam", "resolve", 1);
    assert_false(wf_db_int(&rig.w.s->db, 0, NO_ROWS, ""));
}

static void a_firing_that_was_only_counted_pages_with_the_revocation(void **state)
{
    (void)state;
    plant();
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    revoke_at(100);
    got("100 sam NTFY ALT-1");
    assert_string_equal(alert(1)->signal->summary, "Disk full");
}

static void its_group_waits_no_longer(void **state)
{
    (void)state;
    ok("ada", "update_service", "'service':{'name':'web','group_by':['source']}");
    plant();
    ok("ada", "trigger_alert", SIGNAL, "load", "Load high");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__SILENCED);
    revoke_at(100);
    act("sam", "resolve", 1);
    until(110);
    got("100 sam NTFY ALT-2");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
}

static void a_routing_key_is_revoked_by_deleting_it(void **state)
{
    (void)state;
    steal();
    fire("disk");
    sam_snoozes();
    ok("ada", "delete_routing_key", "'id':'key-%d'",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT id FROM routing_keys", ""));
    until(200);
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    got("200 sam NTFY ALT-1");
}

static void the_alerts_of_others_stay_quiet(void **state)
{
    (void)state;
    steal();
    fire("disk");
    sam_snoozes();
    ok(THIEF, "trigger_alert", SIGNAL, "disk", "Only a test");
    revoke_at(100);
    fire("disk");
    until(200);
}

static void what_he_has_escalated_to_its_end_begins_again(void **state)
{
    (void)state;
    steal();
    fire("disk");
    got("0 sam NTFY ALT-1");
    act(THIEF, "escalate", 1);
    assert_null(alert(1)->escalates_at);
    revoke_at(100);
    got("100 sam NTFY ALT-1");
    recorded("cannot reach");
}

static void so_does_what_he_has_reassigned_unless_somebody_has_come(void **state)
{
    (void)state;
    steal();
    contact("tia", "NTFY", AFTER(900));
    fire("disk");
    got("0 sam NTFY ALT-1");
    fire("load");
    ok(THIEF, "reassign_alert", "'alert_id':'ALT-1','targets':['tia']");
    ok(THIEF, "reassign_alert", "'alert_id':'ALT-2','targets':['tia']");
    act("tia", "acknowledge", 2);
    revoke_at(100);
    got("100 sam NTFY ALT-1");
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__ACKNOWLEDGED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_next_firing_pages_once_in_its_own_words),
        PAGING_TEST(a_firing_that_was_only_counted_pages_with_the_revocation),
        PAGING_TEST(its_group_waits_no_longer),
        PAGING_TEST(a_routing_key_is_revoked_by_deleting_it),
        PAGING_TEST(the_alerts_of_others_stay_quiet),
        PAGING_TEST(what_he_has_escalated_to_its_end_begins_again),
        PAGING_TEST(so_does_what_he_has_reassigned_unless_somebody_has_come),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
