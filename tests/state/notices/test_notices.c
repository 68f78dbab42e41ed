// SPDX-License-Identifier: Apache-2.0
// Notices, risks and refusals are worded from what they store, and not from their sentences.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "proto/time.h"
#include "state/paging.h"
#include "query/wording/delivery_wording.h"

enum { HOUR = 3600 };

static void assert_has(const char *text, const char *passage)
{
    if (!strstr(text, passage))
        fail_msg("no \"%s\" in \"%s\"", passage, text);
}

static const char *at(int64_t s)
{
    static char texts[2][WF_RFC3339_SIZE];
    static unsigned next;
    return wf_rfc3339(rig.began + s * 1000, texts[next++ % 2]);
}

// In this test, summer time ends three hours after the start.
static bool lookup(const char *name, wf_unix_ms when, int64_t *offset_ms,
                   char abbreviation[WF_ZONE_ABBREVIATION_SIZE])
{
    *offset_ms = (when < rig.began + 3000LL * HOUR ? 2000LL : 1000LL) * HOUR;
    memcpy(abbreviation, "CET", sizeof "CET");
    return strcmp(name, "Europe/Prague") == 0;
}

// Sam is on call for a day, and Tia takes notices.
static void create_schedule(void)
{
    int first = (int)(rig.began / 60000);

    (void)ask("tia", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
              contact("tia", "NTFY", ""));
    ok("ada", "create_schedule",
       "'schedule':{'name':'ops','display_name':'Ops in Brno','time_zone':'Europe/Prague',"
       "'layers':[{'users':['sam'],'unit':1,'first_handover':'2012-01-01T00:18'}]}},"
       "'clock':{'name':'Europe/Prague','time_zones':'2026a','starts':[%d,%d],"
       "'offsets':[7200,3600]},'plan':{'time_zones':'2026a','starts':%d,'ends':%d,"
       "'layers':[{'minutes':[1440],'users':[1]}]",
       first, first + 180, first, first + 1440);
}

static void put_tia_on_call(int64_t from)
{
    ok("ada", "create_override",
       "'override':{'schedule':'ops','user':'tia','starts_at':'%s','ends_at':'%s'}", at(from),
       at(from + 4LL * HOUR));
}

static const Wf__Delivery *worded(const struct message *m)
{
    const Wf__Delivery *d;

    assert_non_null(m);
    assert_int_equal(wf_state_delivery(rig.w.r, m->page, &d, NULL), WF_OK);
    return wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){.lookup = lookup}, rig.w.now);
}

static void assert_starts_at(int64_t s)
{
    char expected[sizeof "00:00 UTC"];

    create_schedule();
    put_tia_on_call(s);
    const Wf__Delivery *d = worded(next_message());
    (void)snprintf(expected, sizeof expected, "%.5s UTC", at(s) + strlen("2012-01-01T"));
    assert_has(d->page->text, expected);
    assert_has(d->notice->heading, "Ops in Brno");
    assert_has(d->notice->facts[0]->value, expected);
}

static void a_shift_starts_in_the_first_of_two_equal_hours(void **state)
{
    (void)state;
    assert_starts_at(3 * HOUR - 1800);
}

static void a_shift_starts_in_the_second_of_two_equal_hours(void **state)
{
    (void)state;
    assert_starts_at(3 * HOUR + 1800);
}

static void a_notice_shows_the_names_at_the_time_it_is_sent(void **state)
{
    (void)state;
    create_schedule();
    put_tia_on_call(HOUR);
    const struct message *m = next_message();
    ok("ada", "update_schedule",
       "'schedule':{'name':'ops','display_name':'Night, 2012 (UTC).'},'update_mask':'displayName'");
    assert_has(worded(m)->notice->subject, "put you on call in Night, 2012 (UTC).");
}

static void a_refusal_lists_the_resources_that_it_names(void **state)
{
    (void)state;
    create_schedule();
    assert_int_equal(ask("tia", "offer_shift",
                         "'schedule':'ops','to':'chris','starts_at':'%s','ends_at':'%s'", at(HOUR),
                         at(2LL * HOUR)),
                     WF_FAILED_PRECONDITION);
    const Wf__ErrorDetail *detail = rig.w.result->detail;
    assert_string_equal(detail->reason, "NOT_ON_CALL");
    assert_int_equal(detail->n_resources, 2);
    assert_string_equal(detail->resources[0], "schedule/ops");
    assert_string_equal(detail->resources[1], "user/tia");
}

static int open_at_schema_4(void **state)
{
    int newest = world_schema;

    world_schema = 4;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static void a_notice_from_before_the_migration_is_sent_as_it_is_stored(void **state)
{
    (void)state;
    create_schedule();
    put_tia_on_call(HOUR);
    const Wf__Delivery *d = worded(next_message());
    assert_null(d->page->facts);
    assert_has(d->page->text, "created an override");
    assert_string_equal(d->page->text, d->stored_text);
    assert_string_equal(d->notice->subject, d->stored_text);
    assert_string_equal(d->notice->path, "/oncall");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(a_shift_starts_in_the_first_of_two_equal_hours),
        PAGING_TEST(a_shift_starts_in_the_second_of_two_equal_hours),
        PAGING_TEST(a_notice_shows_the_names_at_the_time_it_is_sent),
        PAGING_TEST(a_refusal_lists_the_resources_that_it_names),
        cmocka_unit_test_setup_teardown(a_notice_from_before_the_migration_is_sent_as_it_is_stored,
                                        open_at_schema_4, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
