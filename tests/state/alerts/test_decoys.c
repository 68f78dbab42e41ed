// SPDX-License-Identifier: Apache-2.0
// An alert that a thief has shaped hides nothing after the revocation.
#include "thief.h"

#include <openssl/evp.h>
#include <stdlib.h>
#include <string.h>

#include "state/core/machine.h"
#include "state/core/db/rows.h"
#include "state/paging.h"
#include "state/alert_rules/route.h"

#define SIGNAL  "'service':'web','signal':{'key':'%s','summary':'%s','source':'db1'}"
#define NO_ROWS "SELECT 1 FROM quiet UNION SELECT 1 FROM grants WHERE kind = 11"

static void delete_key(void)
{
    ok("ada", "delete_routing_key", "'id':'key-%d'",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT id FROM routing_keys", ""));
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
    assert_string_equal(alert(1)->signal->summary, "Disk full / Only a test");
    recorded("cannot reach ada");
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
    delete_key();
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

#define DEV                                                                                        \
    "'service':'web','signal':{'key':'disk','severity':1,'labels':[{'name':'env','value':'dev'}]}"

static void silence_dev(void)
{
    ok("ada", "create_silence",
       "'silence':{'name':'dev','matchers':['env=dev'],'ends_at':'2012-12-01T00:00:00Z'}");
}

static void the_next_firing_is_routed_anew(void **state)
{
    (void)state;
    steal();
    ok("ada", "create_service", "'service':{'name':'dev','stage':'STAGE_DEVELOPMENT'}");
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['env=dev'],'to_service':'dev'}");
    ok(THIEF, "trigger_alert", DEV);
    revoke_at(100);
    fire("disk");
    got("100 sam NTFY ALT-2");
    recorded("pages nobody");
}

static void the_owners_hear_of_a_firing_that_his_labels_keep_silent(void **state)
{
    (void)state;
    steal();
    contact("ada", "NTFY", AFTER(0));
    silence_dev();
    ok(THIEF, "trigger_alert", DEV);
    act(THIEF, "snooze", 1); // so no hold is to be seen
    ok("ada", "trigger_alert", "'service':'web','signal':{'key':'disk'}");
    revoke_at(100);
    got("100 ada NTFY ALT-2");
}

static void a_true_alert_that_he_has_given_other_labels_is_doubted(void **state)
{
    (void)state;
    steal();
    silence_dev();
    fire("disk");
    got("0 sam NTFY ALT-1");
    ok(THIEF, "trigger_alert", DEV);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__SILENCED);
    revoke_at(100);
    fire("disk");
    got("100 sam NTFY ALT-1");
    recorded("cannot reach");
}

static void a_lease_ends_with_its_key_and_resolves_nothing(void **state)
{
    (void)state;
    steal();
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    got("0 sam NTFY ALT-1");
    ok(NULL, "intake",
       "'key_hash':" KEY
       ",'items':[{'action':'INTAKE_ACTION_RENEW','lease_seconds':60,'signal':{'key':'disk'}}]");
    assert_int_equal(recorded("stops repeating it"), 1);
    delete_key();
    until(1000);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
}

static wf_unix_ms spooled_for;

static int spool(struct wf_bytes command)
{
    Wf__Command *c = wf__command__unpack(NULL, command.len, command.data);
    unsigned char packed[400], text[600];

    rig.elsewhere = NULL;
    c->caller->good_at = 1;
    c->caller->issued_ms = 1;
    EVP_EncodeBlock(text, packed, (int)wf__command__pack(c, packed));
    wf__command__free_unpacked(c, NULL);
    return ask(NULL, "spool", "'items':[{'id':%lld,'at_ms':%lld,'region':'fra','command':'%s'}]",
               (long long)rig.w.now % 1000000 + 20000000000, (long long)(rig.w.now - spooled_for),
               text);
}

static void a_revoked_certificate_plants_none_through_a_spool(void **state)
{
    (void)state;
    steal();
    silence_dev();
    ok("ada", "revoke_certificate", "'serial':'a1'");
    rig.elsewhere = spool;
    rig.w.serial = "a1";
    ok("tia", "trigger_alert", DEV);
    until(10);
    rig.elsewhere = spool;
    rig.w.serial = "b2";
    ok("tia", "trigger_alert", SIGNAL, "disk", "Disk full");
    until(20);
    got("10 sam NTFY ALT-2"); // the owners have the first in its place
    assert_int_equal(recorded("A spooled command is refused"), 1);
    recorded("cannot reach");
}

static void the_owners_hear_of_a_firing_that_has_missed_its_route(void **state)
{
    (void)state;
    steal();
    steps(STEP("tia", 86400));
    contact("ada", "NTFY", AFTER(0));
    ok("ada", "create_service", "'service':{'name':'dev'}");
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['env=dev'],'to_service':'dev'}");
    ok(THIEF, "trigger_alert", "'service':'web','signal':{'key':'disk','severity':1}");
    ok("ada", "trigger_alert", DEV);
    revoke_at(100);
    got("30 ada NTFY ALT-2"); // tia has no contact
    got("100 ada NTFY ALT-3");
    recorded("cannot reach");
}

static void a_decoy_in_a_group_is_told_of_and_not_resolved_with_it(void **state)
{
    (void)state;
    steal();
    contact("ada", "NTFY", AFTER(0));
    ok("ada", "update_service", "'service':{'name':'web','group_by':['source']}");
    ok("ada", "trigger_alert", SIGNAL, "load", "Harmless");
    sam_snoozes();
    ok(THIEF, "trigger_alert", SIGNAL, "disk", "Only a test");
    fire("disk");
    revoke_at(100);
    got("100 ada NTFY ALT-3");
    act("sam", "resolve", 1);
    until(110);
    got("100 sam NTFY ALT-2");
}

static void no_decoy_hides_an_alert_of_the_cluster(void **state)
{
    (void)state;
    steal();
    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'p'}");
    ok("ada", "create_silence",
       "'silence':{'name':'dev','service':'watchfire','matchers':['env=dev'],"
       "'ends_at':'2012-12-01T00:00:00Z'}");
    for (int i = 0; i < 2; i++)
        ok(THIEF, "trigger_alert",
           "'service':'watchfire','signal':{'key':'access/doubted','summary':'%d',"
           "'severity':1,'labels':[{'name':'env','value':'dev'}]}",
           i);
    revoke_at(100);
    got("100 sam NTFY ALT-2");
}

static void the_owners_hear_of_a_second_revocation(void **state)
{
    the_owners_hear_of_a_firing_that_his_labels_keep_silent(state);
    act("ada", "acknowledge", 2);
    fire("load");
    got("100 sam NTFY ALT-3");
    ok("ada", "trigger_alert", SIGNAL, "load", "Load high");
    until(200);
    delete_key();
    until(210);
    got("200 sam NTFY ALT-3");
    got("200 ada NTFY ALT-4");
}

static void steal_from_the_manager(void)
{
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    ok("ada", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
}

static void see_that_it_leads_until_the_revocation(void)
{
    until(50);
    assert_non_null(next_message());
    ok("ada", "trigger_alert", "'service':'web','signal':{'severity':%d}",
       (int)alert(1)->signal->severity);
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__SILENCED);
    revoke_at(100);
    got("100 sam NTFY ALT-2");
}

static void the_alert_of_his_key_leads_nobody(void **state)
{
    (void)state;
    steal_from_the_manager();
    delete_key();
    ok(THIEF, "create_routing_key", "'service':'web','secret_hash':" KEY);
    fire("decoy");
    see_that_it_leads_until_the_revocation();
}

static void nor_does_that_of_his_heartbeat(void **state)
{
    (void)state;
    steal_from_the_manager();
    ok(THIEF, "create_heartbeat",
       "'heartbeat':{'name':'x','service':'web','every':'1s','grace':'1s'}");
    see_that_it_leads_until_the_revocation();
}

static void nor_that_of_his_probe(void **state)
{
    (void)state;
    steal_from_the_manager();
    ok(THIEF, "create_probe", "'probe':{'name':'x','url':'https://x/','service':'web'}");
    ok(NULL, "probe_verdict",
       "'revision':%d,'changed':{'probe':'x','condition':{'verdict':'PROBE_VERDICT_DOWN'}}",
       (int)wf_db_int(&rig.w.s->db, 0, "SELECT made FROM probes", ""));
    see_that_it_leads_until_the_revocation();
}

static void also_not_when_the_heartbeat_is_set_right(void **state)
{
    nor_does_that_of_his_heartbeat(state);
    act("sam", "resolve", 2);
    ok("ada", "update_heartbeat", "'heartbeat':{'name':'x','every':'86400s'}");
    act("sam", "acknowledge", 1);
    until(200);
    ok("ada", "trigger_alert", "'service':'web','signal':{'severity':1}");
    got("200 sam NTFY ALT-3");
}

static void a_probe_with_another_target_pages_anew(void **state)
{
    nor_that_of_his_probe(state);
    act("sam", "resolve", 2);
    act("sam", "acknowledge", 1);
    until(200);
    int revision = (int)wf_state_last_seq(rig.w.s) + 1;
    ok("ada", "update_probe", "'probe':{'name':'x','url':'https://shop/'}");
    ok(NULL, "probe_verdict",
       "'revision':%d,'changed':{'probe':'x','condition':{'verdict':'PROBE_VERDICT_DOWN'}}",
       revision);
    got("200 sam NTFY ALT-1");
}

static void heartbeat(const char *command, int every)
{
    ok("ada", command, "'heartbeat':{'name':'x','service':'web','every':'%ds'}", every);
}

static void a_doubt_from_a_change_does_not_stand_for_a_revocation(void **state)
{
    (void)state;
    steal();
    heartbeat("create_heartbeat", 9000);
    ok(NULL,
       "intake", // critical like the heartbeat's own alert, which would otherwise end the snooze
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_TRIGGER','signal':{"
       "'key':'heartbeat/x','summary':'down','severity':'ALERT_SEVERITY_CRITICAL'}}]");
    sam_snoozes();
    assert_int_equal(intake("PING_FAILED", "x"), WF_OK);
    heartbeat("update_heartbeat", 8000);
    until(100);
    delete_key();
    until(200);
    got("100 sam NTFY ALT-1");
    assert_int_equal(recorded("cannot reach ada"), 1);
}

static void true_words_that_he_replaces_in_a_doubt_come_back(void **state)
{
    (void)state;
    steal();
    heartbeat("create_heartbeat", 9000);
    assert_int_equal(intake("PING_FAILED", "x"), WF_OK);
    heartbeat("update_heartbeat", 8000);
    ok(THIEF, "trigger_alert", SIGNAL, "heartbeat/x", "Only a test");
    sam_snoozes();
    revoke_at(100);
    got("100 sam NTFY ALT-1");
    assert_string_equal(alert(1)->signal->summary, "Heartbeat x reports a failure / Only a test");
    assert_int_equal(recorded("cannot reach ada"), 1);
}

// Prometheus says that the disk is full, since that time.
static void prometheus(int action, wf_unix_ms began)
{
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':%d,'lease_seconds':240,'began_ms':%lld,"
       "'signal':{'key':'disk','summary':'Disk full','source':'db1'}}]",
       action, (long long)began);
}

static void prometheus_through_a_front(void)
{
    Wf__IntakeItem item = WF__INTAKE_ITEM__INIT, *items = &item;
    Wf__Signal s = WF__SIGNAL__INIT;
    uint8_t hash[WF_HASH_SIZE];
    size_t n = 1;

    memset(hash, 1, sizeof hash);
    s.key = "disk";
    item.signal = &s;
    item.action = WF__INTAKE_ACTION__TRIGGER;
    item.lease_seconds = 240;
    assert_int_equal(wf_state_news(rig.w.r, hash, rig.w.now, &items, &n, NULL), WF_OK);
    if (n > 0)
        prometheus(item.action, 0);
}

static void a_renewal_that_was_under_way_leaves_the_doubt(void **state)
{
    (void)state;
    steal();
    silence_dev();
    ok(THIEF, "trigger_alert", DEV);
    prometheus(WF__INTAKE_ACTION__RENEW, rig.w.now);
    revoke_at(100);
    prometheus(WF__INTAKE_ACTION__RENEW, rig.w.now);
    prometheus_through_a_front();
    got("100 sam NTFY ALT-1");
}

static void the_next_firing_joins_no_group_of_the_decoys_time(void **state)
{
    (void)state;
    steal();
    ok("ada", "update_service", "'service':{'name':'web','group_by':['source']}");
    ok("ada", "trigger_alert", SIGNAL, "load", "Harmless");
    sam_snoozes();
    ok(THIEF, "trigger_alert", SIGNAL, "disk", "Only a test");
    revoke_at(100);
    until(5000);
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    got("5000 sam NTFY ALT-2");
}

static void route_dev(void)
{
    ok("ada", "create_service", "'service':{'name':'dev','policy':'p'}");
    ok("ada", "create_route",
       "'route':{'name':'r','service':'web','matchers':['env=dev'],'to_service':'dev'}");
}

static void the_owners_hear_of_a_true_alert_that_he_has_routed_away(void **state)
{
    (void)state;
    steal();
    contact("ada", "NTFY", AFTER(0));
    silence_dev();
    route_dev();
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    got("0 sam NTFY ALT-1");
    ok(THIEF, "trigger_alert", DEV);
    until(99);
    while (next_message())
        continue;
    revoke_at(100);
    got("100 ada NTFY ALT-3");
    assert_non_null(strstr(alert(2)->signal->summary, "Disk full"));
}

static void what_was_merged_into_it_pages_again(void **state)
{
    (void)state;
    plant();
    until(100);
    fire("load");
    got("100 sam NTFY ALT-2");
    ok("sam", "merge_alert", "'alert_id':'ALT-2','into':'ALT-1'");
    revoke_at(200);
    got("200 sam NTFY ALT-2");
}

static void the_owners_hear_of_a_service_that_he_has_filled(void **state)
{
    (void)state;
    steal();
    contact("ada", "NTFY", AFTER(0));
    silence_dev();
    wf_mark_set(&rig.w.s->db, WF_MARK_OPEN, "web", "", WF_ALERTS_OPEN_MAX - WF_INTAKE_MAX);
    ok(THIEF, "trigger_alert", DEV);
    until(1);
    got("0 ada NTFY ALT-2");
    act("ada", "resolve", 2);
    until(100);
    got("60 ada NTFY ALT-3");
    act("ada", "resolve", 1);
    until(130);
    assert_int_equal(alert(3)->state, WF__ALERT_STATE__RESOLVED);
}

static void group_behind(bool by_key)
{
    ok("ada", "update_service", "'service':{'name':'web','group_by':['service']}");
    steal();
    if (by_key)
        fire("disk");
    else
        ok(THIEF, "trigger_alert", SIGNAL, "disk", "Only a test");
    sam_snoozes();
    ok("ada", "trigger_alert", SIGNAL, "load", "Load high");
    until(100);
}

// No tick comes between the revocation and this.
static void resolve_the_first_at_once(void)
{
    act("sam", "resolve", 1);
    until(300);
    while (next_message())
        continue;
    assert_non_null(alert(2));
    assert_int_equal(alert(2)->state, WF__ALERT_STATE__TRIGGERED);
}

static void its_group_outlives_a_resolve_right_after_the_revocation(void **state)
{
    (void)state;
    group_behind(false);
    ok("ada", "revoke_token", "'id':'tok-1'");
    resolve_the_first_at_once();
}

static void or_right_after_the_deletion_of_its_key(void **state)
{
    (void)state;
    group_behind(true);
    delete_key();
    resolve_the_first_at_once();
}

static void so_does_the_word_to_the_owners(void **state)
{
    (void)state;
    plant();
    contact("ada", "NTFY", AFTER(0));
    ok("ada", "revoke_token", "'id':'tok-1'");
    ok("ada", "trigger_alert", SIGNAL, "disk", "Disk full");
    resolve_the_first_at_once();
}

static void the_owners_hear_of_a_key_whose_day_he_has_used_up(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    intake("RESOLVE", "none");
    wf_db_run(&rig.w.s->db, "UPDATE routing_keys SET written = ?", "i",
              (int64_t)WF_KEY_DAY_BYTES - 1);
    intake("RESOLVE", "none");
    until(1);
    got("0 ada NTFY ALT-1");
    delete_key();
    until(70);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void see_that_a_firing_from_before_the_resolve_pages(const char *summary)
{
    until(200);
    act("sam", "resolve", 1);
    until(300);
    rig.elsewhere = spool;
    spooled_for = 150000;
    ok(NULL, "intake",
       "'key_hash':" KEY
       ",'items':[{'action':1,'signal':{'key':'disk','summary':'%s','source':'db1'}}]",
       summary);
    spooled_for = 0;
    until(400);
    assert_non_null(alert(2));
    assert_non_null(next_message());
}

static void its_resolve_ends_no_firing_that_a_spool_brings(void **state)
{
    (void)state;
    plant();
    revoke_at(100);
    see_that_a_firing_from_before_the_resolve_pages("Only a test");
}

static void before_the_revocation_it_ends_none_in_other_words(void **state)
{
    (void)state;
    plant();
    see_that_a_firing_from_before_the_resolve_pages("Disk full");
}

// --- any decoy ----------------------------------------------------------------------------------

static unsigned dice;

static int roll(int n)
{
    return rand_r(&dice) % n;
}

static int disk_alert(void)
{
    return (int)wf_route_open(&rig.w.s->db, "web", "disk");
}

static void delete_his_key(void)
{
    ask("ada", "delete_routing_key", "'id':'key-%d'",
        (int)wf_db_int(&rig.w.s->db, 0, "SELECT id FROM routing_keys ORDER BY id LIMIT 1, 1", ""));
}

// The cluster may refuse the move.
static void move_at_random(void)
{
    static const char *const actions[] = {"TRIGGER", "TRIGGER", "RENEW", "ACKNOWLEDGE"};
    int r[8];
    char signal[200];

    for (int i = 0; i < 8; i++)
        r[i] = roll(12);
    snprintf(signal, sizeof signal,
             "'signal':{'key':'disk','summary':'Test','source':'db1','severity':%d,'ticket':%s,"
             "'labels':[{'name':'env','value':'%s'}]}",
             1 + r[1] % 4, r[2] < 3 ? "true" : "false", r[3] < 6 ? "dev" : "prod");
    if (r[0] < 2)
        ask(THIEF, "trigger_alert", "'service':'web',%s", signal);
    else if (r[0] < 7)
        ask(NULL, "intake",
            "'key_hash':" OTHER ",'items':[{'action':'INTAKE_ACTION_%s','lease_seconds':%d,"
            "'began_ms':%lld,'may_be_over':%s,%s}]",
            actions[r[4] % 4], r[5] % 3 * 20000, (long long)rig.w.now + r[6] * 5000,
            r[7] < 2 ? "true" : "false", signal);
    else if (r[0] < 9)
        ask(r[1] < 6 ? "sam" : THIEF, "snooze_alert", "'alert_id':'ALT-%d','duration':'604800s'",
            disk_alert());
    else if (r[0] < 10)
        ask(THIEF, "escalate_alert", "'alert_id':'ALT-%d'", disk_alert());
    else if (r[0] < 11)
        delete_his_key();
    else
        ask(THIEF, "revoke_token", "'id':'tok-1'");
    ask("ada", "create_routing_key", "'service':'web','secret_hash':" OTHER);
}

static bool pages_after_random_moves(void)
{
    steal();
    silence_dev();
    if (roll(2))
        route_dev();
    if (roll(2))
        ok("ada", "update_service", "'service':{'name':'web','group_by':['source']}");
    ok("ada", "trigger_alert", SIGNAL, "load", "Harmless");
    sam_snoozes();
    for (int s = 1, moves = 2 + roll(12); s <= moves; s++) {
        move_at_random();
        if (roll(2))
            until(s);
    }
    ask("ada", "revoke_token", "'id':'tok-1'");
    delete_his_key();
    until(5000);
    while (next_message())
        continue;
    if (roll(2))
        prometheus(WF__INTAKE_ACTION__RENEW, rig.w.now);
    prometheus_through_a_front();
    until(5100);

    const Wf__Alert *m = alert(disk_alert());
    bool paged = false;
    char line[64];
    snprintf(line, sizeof line, " sam NTFY %s", m->id);
    for (const struct message *sent; (sent = next_message());)
        paged = paged || strstr(sent->line, line);
    return paged && strcmp(m->signal->summary, "Disk full") == 0 && strcmp(m->service, "web") == 0;
}

static void the_next_firing_pages_whatever_he_has_done(void **state)
{
    for (unsigned seed = 1; seed <= 150; seed++) {
        dice = seed;
        if (!pages_after_random_moves())
            fail_msg("seed %u: the true firing has paged nobody", seed);
        recorded("");
        rig_close(state);
        rig_open(state);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_next_firing_pages_once_in_its_own_words),
        PAGING_TEST(a_firing_that_was_only_counted_pages_with_the_revocation),
        PAGING_TEST(its_group_waits_no_longer),
        PAGING_TEST(a_routing_key_is_revoked_by_deleting_it),
        PAGING_TEST(the_alerts_of_others_stay_quiet),
        PAGING_TEST(the_next_firing_is_routed_anew),
        PAGING_TEST(the_owners_hear_of_a_firing_that_his_labels_keep_silent),
        PAGING_TEST(a_true_alert_that_he_has_given_other_labels_is_doubted),
        PAGING_TEST(a_lease_ends_with_its_key_and_resolves_nothing),
        PAGING_TEST(a_revoked_certificate_plants_none_through_a_spool),
        PAGING_TEST(the_owners_hear_of_a_firing_that_has_missed_its_route),
        PAGING_TEST(a_decoy_in_a_group_is_told_of_and_not_resolved_with_it),
        PAGING_TEST(no_decoy_hides_an_alert_of_the_cluster),
        PAGING_TEST(the_owners_hear_of_a_second_revocation),
        PAGING_TEST(the_alert_of_his_key_leads_nobody),
        PAGING_TEST(nor_does_that_of_his_heartbeat),
        PAGING_TEST(nor_that_of_his_probe),
        PAGING_TEST(also_not_when_the_heartbeat_is_set_right),
        PAGING_TEST(a_probe_with_another_target_pages_anew),
        PAGING_TEST(a_doubt_from_a_change_does_not_stand_for_a_revocation),
        PAGING_TEST(true_words_that_he_replaces_in_a_doubt_come_back),
        PAGING_TEST(a_renewal_that_was_under_way_leaves_the_doubt),
        PAGING_TEST(the_next_firing_joins_no_group_of_the_decoys_time),
        PAGING_TEST(the_owners_hear_of_a_true_alert_that_he_has_routed_away),
        PAGING_TEST(what_was_merged_into_it_pages_again),
        PAGING_TEST(the_owners_hear_of_a_service_that_he_has_filled),
        PAGING_TEST(its_group_outlives_a_resolve_right_after_the_revocation),
        PAGING_TEST(or_right_after_the_deletion_of_its_key),
        PAGING_TEST(so_does_the_word_to_the_owners),
        PAGING_TEST(the_owners_hear_of_a_key_whose_day_he_has_used_up),
        PAGING_TEST(its_resolve_ends_no_firing_that_a_spool_brings),
        PAGING_TEST(before_the_revocation_it_ends_none_in_other_words),
        PAGING_TEST(the_next_firing_pages_whatever_he_has_done),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
