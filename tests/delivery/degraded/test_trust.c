// SPDX-License-Identifier: Apache-2.0
// What a spool must not believe: nodes that were ousted, another node's "committed", its own clock.
#include <inttypes.h>
#include <string.h>

#include "gasp_rig.h"
#include "base/limits/spool.h"
#include "state/core/db/rows.h"

#define MEMBER(name) "{'name':'" name "','region':'" name "','address':'" name ":1','role':3}"

static void remove_syd(int incarnation)
{
    ok(NULL, "members", "'incarnation':%d,'configuration':2,'members':[%s,%s]", incarnation,
       MEMBER("fra"), MEMBER("iad"));
}

static void revoke_syd(void)
{
    ok("ada", "revoke_certificate", "'kind':'ACTOR_KIND_NODE','name':'syd'");
}

// syd resolves ALT-1 in ada's name, and gives that to iad, which is behind.
static void forge(void)
{
    contact("ada", "NTFY", AFTER(0));
    fire("a");
    got("0 sam NTFY ALT-1");
    nodes[FRA].dead = true;
    nodes[IAD].behind = wf_state_applied(rig.w.s);
    AT(SYD);
    assert_int_equal(ask("ada", "resolve_alert", "'alert_id':'ALT-1'"), WF_OK);
    run(2);
    assert_int_equal(nodes[IAD].records, 1);
    nodes[SYD].dead = true;
}

static void is_refused(void)
{
    heal();
    run(90);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    assert_int_equal(recorded("from a node that was removed or revoked): ada's answer"), 1);
    assert_int_equal(nodes[IAD].records, 0);
    assert_non_null(strstr(next_message()->line, "ada NTFY Your answer to ALT-1"));
    got("3 ada NTFY ALT-2"); // as an owner
}

static void a_removed_node_writes_nothing_through_one_that_is_behind(void **state)
{
    (void)state;
    forge();
    remove_syd(1);
    is_refused();
}

static void nor_does_a_revoked_one(void **state)
{
    (void)state;
    forge();
    revoke_syd();
    is_refused();
}

static void nor_one_whose_serial_is_revoked(void **state)
{
    (void)state;
    forge();
    ok("ada", "revoke_certificate", "'serial':'5D'");
    is_refused();
}

// gru may have forged ada's token into syd.
static void nor_one_that_has_misled_the_giver(void **state)
{
    (void)state;
    forge();
    ok("ada", "revoke_certificate", "'kind':'ACTOR_KIND_NODE','name':'gru'");
    is_refused();
}

static void an_alert_counts_although_another_node_was_revoked(void **state)
{
    (void)state;
    nodes[SYD].dead = true;
    nodes[IAD].behind = wf_state_applied(rig.w.s);
    fire_at(FRA, "a");
    run(2);
    nodes[FRA].dead = true;
    ok("ada", "revoke_certificate", "'kind':'ACTOR_KIND_NODE','name':'gru'");
    ok("ada", "revoke_certificate", "'serial':'1234'");
    heal();
    run(90);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    while (next_message())
        continue;
}

// The source resolves ALT-1 at fra. iad has missed a revocation, and brings that. If it has it from syd, fra
// may be a stranger that syd was misled into believing, and that knows only the key's hash.
// fra's name and serial have no bit of the givers in common.
static void relay_a_sources_resolve(bool through_syd)
{
    fire("a");
    got("0 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    nodes[SYD].behind = nodes[IAD].behind = wf_state_applied(rig.w.s);
    nodes[through_syd ? IAD : SYD].dead = true;
    run(1);
    AT(FRA);
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    run(3);
    nodes[FRA].dead = true;
    nodes[IAD].dead = false;
    run(6);
    assert_int_equal(nodes[IAD].records, 1);
    nodes[SYD].dead = true;
    ok("ada", "revoke_certificate", "'kind':'ACTOR_KIND_NODE','name':'gru'");
    heal();
    run(90);
}

static void a_sources_resolve_counts_if_it_was_passed_on_once(void **state)
{
    (void)state;
    relay_a_sources_resolve(false);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
}

static void but_not_if_it_was_passed_on_twice(void **state)
{
    (void)state;
    relay_a_sources_resolve(true);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    assert_int_equal(recorded("from a node that was removed or revoked"), 1);
}

static void the_firing_after_a_sources_refused_resolve_pages_once(void **state)
{
    but_not_if_it_was_passed_on_twice(state);
    fire("a");
    got("90 sam NTFY ALT-1");
    act("sam", "acknowledge", 1);
    fire("a");
    run(200);
}

// sam has acknowledged ALT-1, and answers by his link at fra. iad is behind, and gets that.
static void relay_a_persons_answer(const char *answer)
{
    contact("ada", "NTFY", AFTER(0));
    fire("a");
    unsigned page = got("0 sam NTFY ALT-1")->page;
    act("sam", "acknowledge", 1);
    nodes[SYD].dead = true;
    nodes[IAD].behind = wf_state_applied(rig.w.s);
    run(1);
    AT(FRA);
    ok(NULL, "answer", "'page':%u,'answer':'%s'", page, answer);
    run(3);
}

// Returns how often sam is paged for ALT-1.
static int pages_after_the_refusal(void)
{
    int pages = 0;
    nodes[FRA].dead = true;
    ok("ada", "revoke_certificate", "'serial':'1234'");
    heal();
    run(90);
    assert_int_equal(recorded("from a node that was removed or revoked): sam's answer"), 1);
    for (const struct message *m; (m = next_message());)
        pages += strstr(m->line, "sam NTFY ALT-1") != NULL;
    return pages;
}

static void so_does_a_spooled_one_after_a_persons(void **state)
{
    (void)state;
    relay_a_persons_answer("ANSWER_RESOLVE");
    fire_at(FRA, "a");
    run(5);
    assert_int_equal(pages_after_the_refusal(), 1);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
}

static void and_one_that_the_cluster_has_had_before_the_refusal(void **state)
{
    (void)state;
    relay_a_persons_answer("ANSWER_RESOLVE");
    fire("a");
    assert_int_equal(pages_after_the_refusal(), 1);
}

static void a_refused_resolve_alone_pages_nobody_and_leaves_nothing(void **state)
{
    (void)state;
    relay_a_persons_answer("ANSWER_RESOLVE");
    assert_int_equal(pages_after_the_refusal(), 0);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__ACKNOWLEDGED);
    assert_int_not_equal(wf_mark(&rig.w.s->db, WF_MARK_UNENDED, "ALT-1", ""), 0);
    act("sam", "resolve", 1);
    assert_int_equal(wf_mark(&rig.w.s->db, WF_MARK_UNENDED, "ALT-1", ""), 0);
}

static void a_repeat_after_another_refused_answer_pages_nobody(void **state)
{
    (void)state;
    relay_a_persons_answer("ANSWER_SNOOZE");
    fire_at(FRA, "a");
    run(5);
    assert_int_equal(pages_after_the_refusal(), 0);
}

static void what_a_node_gave_before_it_was_left_behind_counts(void **state)
{
    (void)state;
    forge();
    remove_syd(2);
    heal();
    run(90);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__RESOLVED);
    while (next_message())
        continue;
}

static void or_before_a_restore_left_it_out(void **state)
{
    (void)state;
    nodes[FRA].dead = true;
    nodes[IAD].behind = wf_state_applied(rig.w.s);
    fire_at(SYD, "a");
    run(2);
    nodes[SYD].dead = true;
    ok(NULL, "members", "'incarnation':2,'restored':true,'configuration':2,'members':[%s,%s]",
       MEMBER("fra"), MEMBER("iad"));
    heal();
    run(20);
    const struct message *m = next_message();
    assert_true(m && strstr(m->line, "sam NTFY ALT-1"));
}

static void the_maker_of_a_refused_item_can_still_bring_it(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    nodes[SYD].dead = true;
    nodes[IAD].behind = wf_state_applied(rig.w.s);
    fire_at(FRA, "a");
    run(2);
    nodes[FRA].dead = true;
    ok("ada", "revoke_certificate", "'serial':'1'"); // it has another certificate by now
    heal();
    run(10);
    assert_int_equal(recorded("A spooled command is refused"), 1);
    got("3 ada NTFY ALT-1");
    assert_null(strstr(alert(1)->signal->summary, "down"));
    nodes[FRA].dead = false;
    run(20);
    got("11 sam NTFY ALT-2");
}

static uint64_t planted_id; // of the next such item; 0: any
static wf_unix_ms planted_at;

// syd shares a SpoolCommand with fra, or any other command as an item.
static int syd_shares(struct wf_bytes command)
{
    Wf__Command *c = wf__command__unpack(NULL, command.len, command.data);
    Wf__SpoolCommand part = WF__SPOOL_COMMAND__INIT;
    Wf__SpoolItem item = WF__SPOOL_ITEM__INIT, *items = &item;
    item.id = planted_id ? planted_id : 20000000002;
    item.at_ms = planted_at ? planted_at : rig.w.now;
    item.region = "fra";
    item.good_at = UINT64_MAX;
    item.command = (ProtobufCBinaryData){command.len, (uint8_t *)(uintptr_t)command.data};
    part.items = c->request_case == WF__COMMAND__REQUEST_SPOOL ? c->spool->items : &items;
    part.n_items = 1;
    assert_int_equal(carry(&nodes[SYD], &nodes[FRA], &part), WF_GASP_KEPT);
    wf__command__free_unpacked(c, NULL);
    return WF_OK;
}

// The thief says that fra has sent a page, and that it has arrived.
static void forge_delivery(const char *attempts)
{
    nodes[IAD].dead = nodes[SYD].dead = true;
    nodes[FRA].behind = wf_state_applied(rig.w.s);
    fire_at(FRA, "a");
    run(12);
    Wf__SpoolItem *fired =
        wf__spool_item__unpack(NULL, nodes[FRA].disk[0].len, nodes[FRA].disk[0].data);
    rig.elsewhere = syd_shares;
    ask(NULL, "spool",
        "'items':[{'id':20000000001,'at_ms':%" PRId64 ",'region':'fra','good_at':1,'page':{"
        "'made_ms':%" PRId64 ",'alerts':[%" PRIu64
        "],'page':{'key':'k','alerts':1,'kind':1,'contact':%d,'user':'sam',"
        "'alert':%" PRIu64 ",'alias':30000000000,'attempts':[%s]}}}]",
        rig.w.now, rig.w.now, fired->id,
        (int)wf_db_int(&rig.w.s->db, 0, "SELECT id FROM contacts WHERE user = 'sam'", ""),
        fired->id, attempts);
    rig.elsewhere = syd_shares;
    ask(NULL, "outcome", "'page':30000000000,'attempt':1,'outcome':'OUTCOME_DELIVERED'");
    wf__spool_item__free_unpacked(fired, NULL);
}

static void a_forged_delivery_does_not_become_the_word_of_its_node(void **state)
{
    (void)state;
    forge_delivery("{'provider':'push','node':'fra'}");
    run(14);
    revoke_syd();
    heal();
    run(30);
    assert_int_equal(recorded("from a node that was removed or revoked"), 1);
    const struct message *m = next_message();
    assert_true(m && strstr(m->line, "sam NTFY ALT-1"));
}

// The name is stored without the space. The receipt that is overdue would be the node's own change.
static void nor_does_one_with_a_space_before_its_name(void **state)
{
    char attempts[300];
    (void)state;
    snprintf(attempts, sizeof attempts,
             "{'provider':'push','node':' fra','outcome':2},"
             "{'provider':'push','node':' fra','outcome':1,'receipt':'r','ends_ms':%" PRId64 "}",
             rig.w.now + 14000);
    forge_delivery(attempts);
    run(40);
    gasped(33, FRA, "sam");
}

// The thief gives fra a resolve of "a" with that id and time. Only fra, which is behind, runs.
static void plant(uint64_t id, wf_unix_ms at)
{
    nodes[IAD].dead = nodes[SYD].dead = true;
    nodes[FRA].behind = wf_state_applied(rig.w.s);
    planted_id = id;
    planted_at = at;
    rig.elsewhere = syd_shares;
    intake("RESOLVE", "a");
    planted_id = planted_at = 0;
}

static void a_planted_time_does_not_make_an_old_resolve_the_newest(void **state)
{
    (void)state;
    plant(0, rig.w.now + 86400000);
    AT(FRA);
    intake("RESOLVE", "a");
    nodes[FRA].dead = true;
    revoke_syd();
    nodes[IAD].dead = false;
    heal();
    run(20);
    fire("a");
    nodes[FRA].dead = false;
    run(40);
    assert_int_equal(recorded("from a node that was removed or revoked"), 1);
    assert_int_equal(alert(1)->state, WF__ALERT_STATE__TRIGGERED);
    while (next_message())
        continue;
}

static void a_planted_id_swallows_no_alert(void **state)
{
    (void)state;
    fire_at(FRA, "b");
    Wf__SpoolItem *seen =
        wf__spool_item__unpack(NULL, nodes[FRA].disk[0].len, nodes[FRA].disk[0].data);
    plant(seen->id + 1, rig.w.now);
    wf__spool_item__free_unpacked(seen, NULL);
    fire_at(FRA, "a");
    revoke_syd();
    heal();
    run(20);
    assert_int_equal(recorded("from a node that was removed or revoked"), 1);
    assert_non_null(alert(2));
    assert_string_equal(alert(2)->signal->key, "a");
    while (next_message())
        continue;
}

// The page has the thief's text.
static void a_page_that_a_thief_has_shaped_covers_no_alert(void **state)
{
    (void)state;
    nodes[IAD].dead = nodes[SYD].dead = true;
    nodes[FRA].behind = wf_state_applied(rig.w.s);
    rig.elsewhere = syd_shares;
    fire("a");
    fire_at(FRA, "a");
    run(40);
    gasped(33, FRA, "sam");
    contact("ada", "NTFY", AFTER(0));
    revoke_syd();
    heal();
    run(60);
    assert_int_equal(recorded("A spooled command is refused"), 1);
    int pages = 0;
    for (const struct message *m; (m = next_message());)
        pages += strstr(m->line, "sam NTFY") != NULL;
    assert_int_equal(pages, 1);
}

// fra gets what iad, which is behind, has taken from syd.
static void what_an_ousted_node_has_given_leaves_room(void **state)
{
    static const char junk[] =
        "'key_hash':'%04d','items':[{'action':1,'signal':{'details':'%7000d'}}]";
    (void)state;
    nodes[FRA].behind = wf_state_applied(rig.w.s);
    revoke_syd();
    planted_id = 20000000000;
    for (int i = 0; i < 400; i++, planted_id++) {
        rig.elsewhere = syd_shares;
        ask(NULL, "intake", junk, i, 0);
    }
    planted_id = 0;
    assert_in_range(nodes[FRA].records, 1, WF_SPOOL_OUSTED_BYTES / 7000 + 1);
}

static void a_planted_request_id_swallows_no_call(void **state)
{
    static const char call[] = "'targets':['sam'],'why':'come'";
    (void)state;
    nodes[IAD].dead = nodes[SYD].dead = true;
    rig.request_id = "deploy-4711";
    rig.elsewhere = syd_shares;
    ask("ada", "call_people", call);
    rig.request_id = "deploy-4711";
    AT(FRA);
    ok("ada", "call_people", call);
    assert_int_equal(nodes[FRA].records, 2);
}

static void a_planted_id_silences_no_refusal(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    fire("a");
    got("0 sam NTFY ALT-1");
    fire_at(FRA, "b");
    Wf__SpoolItem *seen =
        wf__spool_item__unpack(NULL, nodes[FRA].disk[0].len, nodes[FRA].disk[0].data);
    plant(seen->id + 1, rig.w.now - 5000);
    wf__spool_item__free_unpacked(seen, NULL);
    AT(FRA);
    ok("sam", "acknowledge_alert", "'alert_id':'ALT-1'");
    revoke_syd();
    heal();
    run(20);
    assert_int_equal(recorded("A spooled command is refused"), 2);
    while (next_message())
        continue;
}

static int repeat_at(int (*to)(struct wf_bytes))
{
    asked = &nodes[FRA];
    rig.elsewhere = to;
    return ask(NULL, "intake",
               "'key_hash':" KEY ",'items':[{'action':1,'lease_seconds':60,'signal':{'key':'a'}}]");
}

static void another_nodes_word_makes_no_alert_a_repeat(void **state)
{
    (void)state;
    nodes[IAD].dead = nodes[SYD].dead = true;
    repeat_at(syd_shares);
    assert_int_equal(repeat_at(take), WF_OK);
    assert_int_equal(repeat_at(take), WF_OK);
    assert_int_equal(nodes[FRA].records, 2);
}

static void but_its_resolve_ends_the_repeats(void **state)
{
    (void)state;
    nodes[IAD].dead = nodes[SYD].dead = true;
    assert_int_equal(repeat_at(take), WF_OK);
    rig.elsewhere = syd_shares;
    intake("RESOLVE", "a");
    assert_int_equal(repeat_at(take), WF_OK);
    assert_int_equal(nodes[FRA].records, 3);
}

// The resolve may have gone to a node whose spool this one does not get.
static void a_small_spool_takes_a_repeat_each_minute(void **state)
{
    (void)state;
    nodes[IAD].dead = nodes[SYD].dead = true;
    assert_int_equal(repeat_at(take), WF_OK);
    wf_gasp_set_time(nodes[FRA].g, rig.w.now + 60000);
    assert_int_equal(repeat_at(take), WF_OK);
    assert_int_equal(nodes[FRA].records, 2);
}

static void other_nodes_noise_leaves_room_for_their_quiet_senders(void **state)
{
    static const char noise[] =
        "'key_hash':'%04d','items':[{'action':1,'signal':{'details':'%*d'}}]";
    (void)state;
    planted_id = 20000000000;
    for (int size = 30000; size > 0; size /= 20)
        for (int i = 0; i < 400; i++, planted_id++) {
            rig.elsewhere = syd_shares;
            ask(NULL, "intake", noise, i % 8, size, 0);
        }
    size_t before = nodes[FRA].records;
    rig.elsewhere = syd_shares;
    fire("a");
    planted_id = 0;
    assert_int_equal(nodes[FRA].records, before + 1);
}

static void other_nodes_items_leave_room_for_the_own(void **state)
{
    static uint8_t junk[30000];
    Wf__SpoolCommand part = WF__SPOOL_COMMAND__INIT;
    Wf__SpoolItem item = WF__SPOOL_ITEM__INIT, *items = &item;
    (void)state;
    item.at_ms = rig.w.now;
    item.region = "syd";
    item.command = (ProtobufCBinaryData){sizeof junk, junk};
    part.items = &items;
    part.n_items = 1;
    for (item.id = 20000000000; item.id < 20000000000 + WF_SPOOL_BYTES / sizeof junk; item.id++)
        carry(&nodes[SYD], &nodes[FRA], &part);
    AT(FRA);
    assert_int_equal(intake("TRIGGER", "a"), WF_OK);
}

static void lend_to_a_thief(void)
{
    nodes[IAD].dead = nodes[SYD].swallows = true;
    fire_at(FRA, "a");
    run(5);
    assert_false(wf_gasp_holds(nodes[FRA].g));
}

static void comes_with_the_heal(int at)
{
    nodes[SYD].dead = true;
    heal();
    run(at + 8);
    const struct message *m = next_message();
    assert_true(m && strstr(m->line, "sam NTFY ALT-1"));
    assert_int_equal(nodes[FRA].records, 0);
}

static void an_alert_that_a_thief_has_swallowed_is_not_lost(void **state)
{
    (void)state;
    lend_to_a_thief();
    run(90);
    comes_with_the_heal(90);
}

static void also_not_by_a_restart(void **state)
{
    (void)state;
    lend_to_a_thief();
    end(FRA);
    start(FRA);
    comes_with_the_heal(5);
}

static void a_restart_pages_nothing_that_was_handed_over_long_ago(void **state)
{
    (void)state;
    steps(STEP("sam", 3600));
    lend_to_a_thief();
    run(70);
    nodes[SYD].dead = true;
    end(FRA);
    start(FRA);
    run(130);
    comes_with_the_heal(130);
}

static void what_is_lent_for_long_leaves_room(void **state)
{
    (void)state;
    nodes[IAD].dead = nodes[SYD].swallows = true;
    for (int i = 1; i <= WF_SPOOL_BYTES / 30000; i++) {
        AT(FRA);
        ok(NULL, "intake",
           "'key_hash':" KEY ",'items':[{'action':1,'signal':{'details':'%30000d'}}]", 0);
        run(2 * i);
    }
    assert_in_range(nodes[FRA].records * 30000, WF_SPOOL_LENT_BYTES, 4 * WF_SPOOL_LENT_BYTES);
}

static void a_node_that_has_only_its_slow_clock_loses_no_alert(void **state)
{
    (void)state;
    nodes[SYD].dead = true;
    fire("a");
    got("0 sam NTFY ALT-1");
    heal();
    run(70);
    intake("RESOLVE", "a");
    fire_at(SYD, "a"); // it is still second 0 there
    nodes[SYD].dead = false;
    run(90);
    got("71 sam NTFY ALT-2");
}

// syd stands still from second 10 to 70, and so does its clock. Meanwhile "a" is resolved.
static void suspend_syd(void)
{
    fire("a");
    got("0 sam NTFY ALT-1");
    heal();
    run(10);
    nodes[SYD].dead = true;
    run(70);
    intake("RESOLVE", "a");
    fire_at(SYD, "a");
}

static void nor_does_one_that_was_suspended(void **state)
{
    (void)state;
    suspend_syd();
    nodes[SYD].dead = false;
    run(90);
    got("71 sam NTFY ALT-2");
}

static void also_if_it_hands_over_before_it_knows_the_time(void **state)
{
    (void)state;
    suspend_syd();
    wf_gasp_beat(nodes[SYD].g, &(struct wf_gasp_moment){.now = rig.began + 11000});
    nodes[SYD].ways[FRA].well = true;
    carry(&nodes[SYD], &nodes[FRA], wf_gasp_offer(nodes[SYD].g, &nodes[SYD].ways[FRA]));
    ok(NULL, "tick", " "); // the rig sends after its own commands
    got("70 sam NTFY ALT-2");
}

static void one_senders_noise_keeps_no_answer_from_other_nodes(void **state)
{
    static const char noise[] =
        "'key_hash':'0000','items':[{'action':1,'signal':{'details':'%30000d'}}]";
    (void)state;
    fire("a");
    got("0 sam NTFY ALT-1");
    nodes[SYD].dead = true;
    for (int node = FRA; node <= IAD; node++)
        while (AT(node), ask(NULL, "intake", noise, 0) == WF_OK)
            continue;
    AT(FRA);
    ok("sam", "acknowledge_alert", "'alert_id':'ALT-1'");
    run(150);
}

static void the_owners_hear_of_each_refusal_in_a_later_minute(void **state)
{
    (void)state;
    contact("ada", "NTFY", AFTER(0));
    heal();
    for (int i = 1; i <= 2; i++) {
        AT(SYD);
        intake("PING_FAILED", "job");
        run(100 * i);
        assert_non_null(next_message());
        act("ada", "acknowledge", i);
    }
    assert_int_equal(recorded("refused: node/intake"), 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_removed_node_writes_nothing_through_one_that_is_behind),
        CASE(nor_does_a_revoked_one),
        CASE(nor_one_whose_serial_is_revoked),
        CASE(nor_one_that_has_misled_the_giver),
        CASE(an_alert_counts_although_another_node_was_revoked),
        CASE(a_sources_resolve_counts_if_it_was_passed_on_once),
        CASE(but_not_if_it_was_passed_on_twice),
        CASE(the_firing_after_a_sources_refused_resolve_pages_once),
        CASE(so_does_a_spooled_one_after_a_persons),
        CASE(and_one_that_the_cluster_has_had_before_the_refusal),
        CASE(a_refused_resolve_alone_pages_nobody_and_leaves_nothing),
        CASE(a_repeat_after_another_refused_answer_pages_nobody),
        CASE(what_a_node_gave_before_it_was_left_behind_counts),
        CASE(or_before_a_restore_left_it_out),
        CASE(the_maker_of_a_refused_item_can_still_bring_it),
        CASE(a_forged_delivery_does_not_become_the_word_of_its_node),
        CASE(nor_does_one_with_a_space_before_its_name),
        CASE(a_planted_time_does_not_make_an_old_resolve_the_newest),
        CASE(a_planted_id_swallows_no_alert),
        CASE(a_page_that_a_thief_has_shaped_covers_no_alert),
        CASE(what_an_ousted_node_has_given_leaves_room),
        CASE(a_planted_request_id_swallows_no_call),
        CASE(a_planted_id_silences_no_refusal),
        CASE(another_nodes_word_makes_no_alert_a_repeat),
        CASE(but_its_resolve_ends_the_repeats),
        CASE(a_small_spool_takes_a_repeat_each_minute),
        CASE(other_nodes_noise_leaves_room_for_their_quiet_senders),
        CASE(other_nodes_items_leave_room_for_the_own),
        CASE(an_alert_that_a_thief_has_swallowed_is_not_lost),
        CASE(also_not_by_a_restart),
        CASE(a_restart_pages_nothing_that_was_handed_over_long_ago),
        CASE(what_is_lent_for_long_leaves_room),
        CASE(a_node_that_has_only_its_slow_clock_loses_no_alert),
        CASE(nor_does_one_that_was_suspended),
        CASE(also_if_it_hands_over_before_it_knows_the_time),
        CASE(one_senders_noise_keeps_no_answer_from_other_nodes),
        CASE(the_owners_hear_of_each_refusal_in_a_later_minute),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
