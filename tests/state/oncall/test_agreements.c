// SPDX-License-Identifier: Apache-2.0
// Swaps and cover requests stay whole, and whoever depends on them is told when they end.
// In "ops", sam has hours 0 to 8, tia 8 to 16, and chris 16 to 24. Only tia takes notices.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "proto/time.h"
#include "state/paging.h"
#include "query/wording/delivery_wording.h"

static const int64_t HOUR = 3600;

static wf_unix_ms ms_at(int hour)
{
    return rig.began / 60000 * 60000 + hour * HOUR * 1000;
}

static const char *at(int hour)
{
    static char texts[4][WF_RFC3339_SIZE];
    static unsigned next;
    return wf_rfc3339(ms_at(hour), texts[next++ % 4]);
}

static void begin(void)
{
    int first = (int)(rig.began / 60000);

    (void)ask("tia", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
              contact("tia", "NTFY", ""));
    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','time_zone':'UTC','layers':[{'users':['sam','tia','chris'],"
       "'unit':1,'first_handover':'2012-01-01T00:18'}]}},'plan':{'time_zones':'2026a',"
       "'starts':%d,'ends':%d,'layers':[{'minutes':[480,480,480],'users':[1,2,3]}]",
       first, first + 1440);
    skip_shift_news();
}

// Returns the nth override or request, or NULL.
static const Wf__Override *entry(size_t n)
{
    Wf__GetShiftsRequest q = WF__GET_SHIFTS_REQUEST__INIT;
    Google__Protobuf__Timestamp starts, ends;

    wf_timestamp_init(&starts, ms_at(0));
    wf_timestamp_init(&ends, ms_at(24));
    q.schedule = "ops";
    q.starts_at = &starts;
    q.ends_at = &ends;
    const Wf__GetShiftsResponse *r = query(&rig.w, &q.base);
    assert_non_null(r);
    return n < r->n_overrides ? r->overrides[n] : NULL;
}

static void told(const char *passage)
{
    const Wf__Delivery *d;

    until((rig.w.now - rig.began) / 1000 + 120);
    const struct message *m = next_message();
    assert_non_null(m);
    assert_int_equal(wf_state_delivery(rig.w.r, m->page, &d, NULL), WF_OK);
    const char *text =
        wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){0}, rig.w.now)->page->text;
    print_message("%s\n", text);
    assert_non_null(strstr(text, passage));
}

static void offer_swap(const char *partner, int from)
{
    begin();
    ok("tia", "offer_shift",
       "'schedule':'ops','to':'%s','starts_at':'%s','ends_at':'%s','in_return':{'starts_at':'%s','"
       "ends_at':'%s'}",
       partner, at(8), at(16), at(from), at(from + 8));
}

static void swap(const char *partner, int from)
{
    offer_swap(partner, from);
    ok(partner, "accept_shift", "'id':'%s'", entry(0)->id);
    told("accepted your swap");
}

static void cancel_half(size_t n)
{
    swap("chris", 16);
    ok("chris", "delete_override", "'id':'%s'", entry(n)->id);
    assert_null(entry(0));
    told("is on call again from");
}

static void cancelling_the_first_half_undoes_both(void **state)
{
    (void)state;
    cancel_half(0);
}

static void cancelling_the_second_half_undoes_both(void **state)
{
    (void)state;
    cancel_half(1);
}

static void a_half_that_has_ended_stays(void **state)
{
    (void)state;
    swap("sam", 0);
    until(9 * HOUR);
    ok("sam", "delete_override", "'id':'%s'", entry(0)->id);
    assert_string_equal(entry(0)->user, "tia");
    told("The other shift of the swap has ended");
}

static void a_swap_request_closes_when_its_return_has_ended(void **state)
{
    (void)state;
    offer_swap("sam", 0);
    until(7 * HOUR);
    told("Nobody has agreed");
    assert_non_null(entry(0));
    until(8 * HOUR);
    told("in return has ended or moved");
    assert_null(entry(0));
}

static void a_swap_request_closes_when_a_part_of_its_return_is_given_away(void **state)
{
    (void)state;
    offer_swap("chris", 16);
    ok("ada", "create_override",
       "'override':{'schedule':'ops','user':'sam','instead_of':'chris','starts_at':'%s','ends_at':'"
       "%s'}",
       at(18), at(20));
    told("in return has ended or moved");
    assert_null(entry(1));
}

static void a_request_closes_when_its_recipient_becomes_a_viewer(void **state)
{
    (void)state;
    begin();
    ok("tia", "offer_shift", "'schedule':'ops','to':'ricardo','starts_at':'%s','ends_at':'%s'",
       at(8), at(16));
    ok("ada", "grant_role", "'name':'ricardo','role':'ROLE_VIEWER'");
    told("can no longer be on call. The shift is still yours.");
    assert_null(entry(0));
}

static void remove_recipient_of_time_off(const char *more)
{
    begin();
    ok("tia", "request_time_off", "'to':'ricardo','starts_at':'%s','ends_at':'%s'", at(8), at(16));
    ok("ada", "revoke_role", "'name':'ricardo'%s", more);
    told("Everyone in the schedule was asked instead");
    ok("sam", "accept_shift", "'id':'%s'", entry(0)->id);
    told("accepted your cover");
    assert_null(entry(1));
}

static void time_off_asks_everyone_when_its_recipient_is_removed(void **state)
{
    (void)state;
    remove_recipient_of_time_off("");
}

static void time_off_asks_everyone_when_its_recipient_is_offboarded(void **state)
{
    (void)state;
    remove_recipient_of_time_off(",'successor':'chris'");
}

static void deleting_the_schedule_tells_the_asker(void **state)
{
    (void)state;
    offer_swap("chris", 16);
    ok("ada", "delete_schedule", "'name':'ops'");
    told("You are no longer on call in that period");
    told("in ops, which was deleted");
}

static int open_at_schema_4(void **state)
{
    int newest = world_schema;

    world_schema = 4;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static void schema_4_cancels_one_half(void **state)
{
    (void)state;
    swap("chris", 16);
    ok("tia", "delete_override", "'id':'%s'", entry(0)->id);
    assert_string_equal(entry(0)->user, "tia");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(cancelling_the_first_half_undoes_both),
        PAGING_TEST(cancelling_the_second_half_undoes_both),
        PAGING_TEST(a_half_that_has_ended_stays),
        PAGING_TEST(a_swap_request_closes_when_its_return_has_ended),
        PAGING_TEST(a_swap_request_closes_when_a_part_of_its_return_is_given_away),
        PAGING_TEST(a_request_closes_when_its_recipient_becomes_a_viewer),
        PAGING_TEST(time_off_asks_everyone_when_its_recipient_is_removed),
        PAGING_TEST(time_off_asks_everyone_when_its_recipient_is_offboarded),
        PAGING_TEST(deleting_the_schedule_tells_the_asker),
        cmocka_unit_test_setup_teardown(schema_4_cancels_one_half, open_at_schema_4, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
