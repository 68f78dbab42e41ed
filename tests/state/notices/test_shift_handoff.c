// SPDX-License-Identifier: Apache-2.0
// Reminders before a shift, handoff notes, the handoff message, and the team timeline.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "proto/time.h"
#include "query/wording/delivery_wording.h"
#include "state/paging.h"

enum { HOUR = 3600, DAY = 24 * HOUR };

static void assert_has(const char *text, const char *passage)
{
    if (!strstr(text, passage))
        fail_msg("no \"%s\" in \"%s\"", passage, text);
}

static const char *at(int64_t s)
{
    static char texts[4][WF_RFC3339_SIZE];
    static unsigned next;
    return wf_rfc3339(rig.began + s * 1000, texts[next++ % 4]);
}

// Creates a schedule with four turns of so many minutes: 1 is sam, 2 tia, 3 chris, 0 nobody.
static void schedule(const char *name, const char *more, int minutes, const char *turns)
{
    int first = (int)(rig.began / 60000);

    ok("ada", "create_schedule",
       "'schedule':{'name':'%s','time_zone':'UTC','layers':[{'users':['sam','tia','chris'],"
       "'unit':1,'first_handover':'2012-01-01T00:18'}]%s}},'plan':{'time_zones':'2026a',"
       "'starts':%d,'ends':%d,'layers':[{'minutes':[%d,%d,%d,%d],'users':[%s]}]",
       name, more, first, first + 4 * minutes, minutes, minutes, minutes, minutes, turns);
    skip_shift_news();
}

static void takes_updates(const char *user, const char *channel)
{
    int number = contact(user, channel, "");
    (void)ask(user, "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
              number);
}

static int remind(const char *user, const char *times)
{
    return ask(user, "update_user",
               "'user':{'name':'%s','shift_reminders':[%s]},'update_mask':'shiftReminders'", user,
               times);
}

static const struct message *got_reminder(int64_t s, const char *user, int64_t starts)
{
    char line[200], when[64];
    time_t start = rig.began / 1000 + starts;
    assert_true(strftime(when, sizeof when, "%a %d %b, %H:%M UTC", gmtime(&start)) > 0);
    snprintf(line, sizeof line, "%lld %s NTFY Your shift in ops starts %s", (long long)s, user,
             when);
    const struct message *m = next_message();
    assert_non_null(m);
    assert_has(m->line, line);
    return m;
}

// The message as its recipient reads it, with times in UTC.
static const Wf__Delivery *worded(const struct message *m)
{
    const Wf__Delivery *d;

    assert_int_equal(wf_state_delivery(rig.w.r, m->page, &d, NULL), WF_OK);
    return wf_state_word_delivery(rig.w.r, d, (struct wf_time_zone){0}, rig.w.now);
}

static const Wf__Handoff *handoff(void)
{
    Wf__GetHandoffRequest q = WF__GET_HANDOFF_REQUEST__INIT;
    Google__Protobuf__Timestamp now;

    wf_timestamp_init(&now, rig.w.now);
    q.schedule = "ops";
    q.at = &now;
    const Wf__GetHandoffResponse *r = query(&rig.w, &q.base);
    assert_non_null(r);
    return r->handoff;
}

static int leave_note(const char *user, const char *text)
{
    return ask(user, "set_handoff_note", "'schedule':'ops','text':'%s'", text);
}

// --- reminders ----------------------------------------------------------------------------------

static void each_person_is_reminded_once_at_their_own_times(void **state)
{
    (void)state;
    takes_updates("sam", "NTFY");
    takes_updates("tia", "NTFY");
    schedule("ops", "", 60, "1,2,1,3");
    assert_int_equal(remind("tia", "'1800s','300s'"), WF_OK);
    assert_int_equal(remind("sam", "'600s'"), WF_OK);
    until(1800);
    const Wf__Delivery *d = worded(got_reminder(1800, "tia", HOUR));
    assert_has(d->page->text, " UTC and ends ");
    assert_string_equal(d->notice->path, "/oncall/ops");
    // A change in the same millisecond does not repeat it.
    ok("ada", "update_schedule", "'schedule':{'name':'ops','manager':'sam'}");
    until(4 * HOUR);
    got_reminder(3300, "tia", HOUR);
    got_reminder(6600, "sam", 2 * HOUR);
}

static void reminders_follow_overrides_and_settings(void **state)
{
    (void)state;
    takes_updates("tia", "NTFY");
    assert_int_equal(remind("tia", "'1800s'"), WF_OK); // before she has a schedule
    schedule("ops", "", 60, "1,2,1,2");
    ok("ada", "create_override",
       "'override':{'schedule':'ops','user':'chris','instead_of':'tia','starts_at':'%s',"
       "'ends_at':'%s'}",
       at(HOUR), at(HOUR + 1200));
    assert_has(next_message()->line, "took you off call");
    until(2 * HOUR);
    got_reminder(3000, "tia", HOUR + 1200);
    // Its time has passed, so a new setting sends nothing, and the old setting is gone.
    assert_int_equal(remind("tia", "'7200s'"), WF_OK);
    until(4 * HOUR);
}

static void a_stall_sends_one_reminder_unless_the_shift_has_started(void **state)
{
    (void)state;
    takes_updates("tia", "NTFY");
    schedule("ops", "", 60, "1,2,1,2");
    assert_int_equal(remind("tia", "'1800s','900s'"), WF_OK);
    until(10);
    stall_until(3000);
    got_reminder(3000, "tia", HOUR);
    stall_until(3 * HOUR + 60);
    ok("ada", "delete_schedule", "'name':'ops'");
    skip_shift_news();
    until(2 * DAY);
}

static void a_shift_that_is_weeks_away_gets_its_reminder(void **state)
{
    (void)state;
    takes_updates("tia", "NTFY");
    schedule("ops", "", 20 * 24 * 60, "1,2,1,1");
    assert_int_equal(remind("tia", "'604800s'"), WF_OK);
    until(21 * DAY);
    got_reminder(13 * DAY, "tia", 20 * DAY);
}

static void bad_reminders_are_refused(void **state)
{
    static const char *const cases[][2] = {
        {"'30s'", "must be 1m to 7d"},
        {"'604860s'", "shift_reminders[0]"},
        {"'90s'", "whole minutes"},
        {"'60s','60s'", "shift_reminders[1] repeats"},
        {"'60s','120s','180s','240s','300s','360s'", "at most 5"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(remind("tia", cases[i][0]), WF_INVALID_ARGUMENT);
        assert_has(rig.w.result->messages[0], cases[i][1]);
    }
}

// --- the handoff --------------------------------------------------------------------------------

static void open_alerts_and_silences(void)
{
    steps("{'schedules':['ops'],'wait':'86400s'}");
    ok("ada", "create_policy", "'policy':{'name':'other'}");
    ok("ada", "create_service", "'service':{'name':'wiki','policy':'other'}");
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Disk'}");
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Queue'}");
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Gone'}");
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'36000s'");
    ok("sam", "snooze_alert", "'alert_id':'ALT-2','duration':'7200s'");
    act("sam", "resolve", 3);
    until(HOUR - 60);
    ok("ada", "trigger_alert", "'service':'web','signal':{'summary':'Cards'}");
    act("sam", "acknowledge", 4);
    ok("ada", "trigger_alert", "'service':'wiki','signal':{'summary':'Elsewhere'}");
    ok("ada", "create_silence",
       "'silence':{'name':'now','service':'web','matchers':['env=test'],'ends_at':'%s'}", at(DAY));
    ok("ada", "create_silence",
       "'silence':{'name':'later','service':'web','starts_at':'%s','ends_at':'%s'}", at(DAY),
       at(2 * DAY));
    ok("ada", "create_silence", "'silence':{'name':'wiki','service':'wiki','ends_at':'%s'}",
       at(DAY));
}

static void the_handoff_message_has_alerts_silences_and_the_note(void **state)
{
    (void)state;
    contact("sam", "VOICE", AFTER(86000)); // reachable, but not paged within this test
    schedule("ops", ",'notices':true", 60, "1,2,3,1");
    takes_updates("tia", "NTFY");
    open_alerts_and_silences();
    assert_int_equal(leave_note("sam", "Failover pending.\\nAsk Ada."), WF_OK);
    assert_int_equal(handoff()->n_outgoing_notes, 1);
    until(HOUR);
    const Wf__Delivery *d = worded(got("3600 tia NTFY On call in ops now: tia. No longer: sam"));
    const Wf__Notice *n = d->notice;
    assert_has(d->page->text, ", until ");
    assert_has(d->page->text, ". 1 open alert, 2 snoozed alerts, 1 active silence");
    assert_int_equal(n->n_sections, 4);
    assert_has(n->sections[0]->name, "Note from ");
    assert_string_equal(n->sections[0]->value, "Failover pending.\nAsk Ada.");
    assert_has(n->sections[1]->value, "ALT-4 web: Cards (acknowledged by ");
    assert_true(strncmp(n->sections[2]->value, "ALT-2 web: Queue", 16) == 0); // pages again first
    assert_has(n->sections[2]->value, "\nALT-1 web: Disk (by ");
    assert_has(n->sections[3]->value, "web: env=test, until ");
    act("tia", "resolve", 1);
    assert_false(alert(1)->snoozed);
    assert_int_equal(handoff()->snoozed_count, 1);
    (void)recorded("pages nobody");
    recorded("ada (admin of the cluster): no contact"); // for the alert about missing steps
}

static void a_title_that_is_cut_in_a_password_shows_none_of_it(void **state)
{
    (void)state;
    contact("sam", "VOICE", AFTER(86000));
    schedule("ops", ",'notices':true", 60, "1,2,3,1");
    takes_updates("tia", "NTFY");
    steps("{'schedules':['ops'],'wait':'86400s'}");
    ok("ada", "trigger_alert",
       "'service':'web','signal':{'summary':'%055d postgres://app:quince-pear-42@db.example.org'}",
       0);
    ok("sam", "snooze_alert", "'alert_id':'ALT-1','duration':'86400s'");
    until(HOUR);
    const Wf__Notice *n =
        worded(got("3600 tia NTFY On call in ops now: tia. No longer: sam"))->notice;
    assert_int_equal(n->n_sections, 1);
    assert_has(n->sections[0]->value, "postgres://[hidden]");
    assert_null(strstr(n->sections[0]->value, "qui"));
}

static void an_sms_begins_with_the_shift_and_has_the_note(void **state)
{
    (void)state;
    schedule("ops", ",'notices':true", 60, "1,2,3,1");
    takes_updates("tia", "SMS");
    assert_int_equal(leave_note("sam", "Ask Ada"), WF_OK);
    until(HOUR);
    const char *text = worded(next_message())->page->text;
    assert_has(text, "You are on call for ops until ");
    assert_has(text, ": Ask Ada");
}

static void a_note_skips_a_gap_arrives_once_and_lasts_one_shift(void **state)
{
    (void)state;
    takes_updates("tia", "NTFY");
    takes_updates("chris", "NTFY");
    schedule("ops", "", 60, "1,0,2,3"); // without handoff messages
    assert_int_equal(leave_note("tia", "Too early"), WF_FAILED_PRECONDITION);
    assert_int_equal(leave_note("sam", "First"), WF_OK);
    until(HOUR + 60);
    assert_int_equal(leave_note("sam", "Second"), WF_OK);
    until(2 * HOUR + 60);
    const Wf__Delivery *d = worded(got("7200 tia NTFY sam left you a note in ops: Second"));
    assert_string_equal(d->notice->sections[0]->value, "Second");
    assert_string_equal(handoff()->notes[0]->text, "Second");
    assert_string_equal(handoff()->previous[0], "sam");
    ok("ada", "update_schedule", "'schedule':{'name':'ops','manager':'sam'}");
    until(2 * HOUR + 120);
    assert_int_equal(leave_note("sam", "Late"), WF_OK);
    until(3 * HOUR + 60);
    got("7320 tia NTFY sam left you a note in ops: Late");
    assert_int_equal(handoff()->n_notes + handoff()->n_outgoing_notes, 0);
    assert_int_equal(leave_note("sam", "Too late"), WF_FAILED_PRECONDITION);
    assert_int_equal(recorded("wrote a handoff note"), 3);
    assert_int_equal(recorded("Second"), 0);
}

static void a_note_goes_to_whoever_really_takes_over(void **state)
{
    (void)state;
    takes_updates("chris", "NTFY");
    schedule("ops", "", 60, "1,2,1,2");
    assert_int_equal(leave_note("sam", "Hello"), WF_OK);
    until(60);
    ok("chris", "take_pager", "'schedule':'ops'");
    until(120);
    got("60 chris NTFY sam left you a note in ops: Hello");
    assert_int_equal(leave_note("chris", "Never mind"), WF_OK);
    assert_int_equal(leave_note("chris", ""), WF_OK);
    assert_int_equal(handoff()->n_outgoing_notes, 0);
}

static void a_note_is_deleted_with_its_schedule(void **state)
{
    (void)state;
    schedule("ops", "", 60, "1,2,1,2");
    assert_int_equal(leave_note("sam", "Hello"), WF_OK);
    ok("ada", "delete_schedule", "'name':'ops'");
    assert_int_equal(leave_note("sam", "Hello"), WF_NOT_FOUND);
    schedule("ops", "", 60, "1,2,1,2");
    assert_int_equal(handoff()->n_outgoing_notes, 0);
}

// --- the timeline -------------------------------------------------------------------------------

static const Wf__GetTeamTimelineResponse *timeline(Wf__GetTeamTimelineRequest q, int from, int to)
{
    Google__Protobuf__Timestamp starts, ends;

    wf_timestamp_init(&starts, rig.began + from * 1000LL);
    wf_timestamp_init(&ends, rig.began + to * 1000LL);
    q.starts_at = &starts;
    q.ends_at = &ends;
    return query(&rig.w, &q.base);
}

static void a_team_has_its_schedules_in_the_order_of_their_steps(void **state)
{
    Wf__GetTeamTimelineRequest q = WF__GET_TEAM_TIMELINE_REQUEST__INIT;
    (void)state;
    ok("ada", "create_team", "'team':{'name':'t'}");
    ok("ada", "update_service", "'service':{'name':'web','team':'t'}");
    schedule("a-owned", ",'owner_team':'t'", 60, "1,2,1,2");
    schedule("backup", "", 60, "2,1,2,1");
    schedule("foreign", "", 60, "3,3,3,3");
    schedule("ops", "", 60, "1,2,1,2");
    steps("{'schedules':['ops'],'wait':'120s'},{'schedules':['backup']}");
    q.teams = (const char *[]){"t"};
    q.n_teams = 1;
    const Wf__GetTeamTimelineResponse *r = timeline(q, 0, DAY);
    assert_int_equal(r->n_lanes, 3);
    assert_string_equal(r->lanes[0]->schedule, "ops");
    assert_string_equal(r->lanes[1]->schedule, "backup");
    assert_int_equal(r->lanes[1]->paged_after->seconds, 120);
    assert_int_equal(r->lanes[2]->step, 0);
    q.page_size = 2;
    r = timeline(q, 0, DAY);
    assert_int_equal(r->n_lanes, 2);
    char token[64];
    snprintf(token, sizeof token, "%s", r->next_page_token);
    q.page_token = token;
    r = timeline(q, 0, DAY);
    assert_int_equal(r->n_lanes, 1);
    assert_string_equal(r->lanes[0]->schedule, "ops");
    assert_string_equal(r->next_page_token, "");
    assert_null(timeline(q, 0, 93 * DAY));
    assert_null(timeline(q, DAY, 0));
}

static void both_halves_of_a_swap_are_marked(void **state)
{
    Wf__GetTeamTimelineRequest q = WF__GET_TEAM_TIMELINE_REQUEST__INIT;
    (void)state;
    schedule("ops", "", 60, "1,2,3,1");
    ok("tia", "offer_shift",
       "'schedule':'ops','to':'chris','starts_at':'%s','ends_at':'%s','in_return':{"
       "'starts_at':'%s','ends_at':'%s'}",
       at(HOUR), at(2 * HOUR), at(2 * HOUR), at(3 * HOUR));
    assert_int_equal(timeline(q, 0, DAY)->lanes[0]->shifts[1]->origin, WF__SHIFT_ORIGIN__ROTATION);
    Wf__GetShiftsRequest all = WF__GET_SHIFTS_REQUEST__INIT;
    Google__Protobuf__Timestamp end;
    wf_timestamp_init(&end, rig.began + DAY * 1000LL);
    all.schedule = "ops";
    all.ends_at = &end;
    const Wf__GetShiftsResponse *found = query(&rig.w, &all.base);
    ok("chris", "accept_shift", "'id':'%s'", found->overrides[0]->id);
    ok("ada", "create_override",
       "'override':{'schedule':'ops','instead_of':'sam','starts_at':'%s','ends_at':'%s'}",
       at(3 * HOUR), at(4 * HOUR));
    const Wf__ScheduleLane *lane = timeline(q, 0, DAY)->lanes[0];
    assert_int_equal(lane->shifts[0]->origin, WF__SHIFT_ORIGIN__ROTATION);
    assert_int_equal(lane->shifts[1]->origin, WF__SHIFT_ORIGIN__SWAP);
    assert_string_equal(lane->shifts[1]->instead_of, "tia");
    assert_int_equal(lane->shifts[3]->origin, WF__SHIFT_ORIGIN__OVERRIDE);
    // Also when the first half lies outside the period.
    assert_int_equal(timeline(q, 2 * HOUR + 60, DAY)->lanes[0]->shifts[0]->origin,
                     WF__SHIFT_ORIGIN__SWAP);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(each_person_is_reminded_once_at_their_own_times),
        PAGING_TEST(reminders_follow_overrides_and_settings),
        PAGING_TEST(a_stall_sends_one_reminder_unless_the_shift_has_started),
        PAGING_TEST(a_shift_that_is_weeks_away_gets_its_reminder),
        PAGING_TEST(bad_reminders_are_refused),
        PAGING_TEST(the_handoff_message_has_alerts_silences_and_the_note),
        PAGING_TEST(a_title_that_is_cut_in_a_password_shows_none_of_it),
        PAGING_TEST(an_sms_begins_with_the_shift_and_has_the_note),
        PAGING_TEST(a_note_skips_a_gap_arrives_once_and_lasts_one_shift),
        PAGING_TEST(a_note_goes_to_whoever_really_takes_over),
        PAGING_TEST(a_note_is_deleted_with_its_schedule),
        PAGING_TEST(a_team_has_its_schedules_in_the_order_of_their_steps),
        PAGING_TEST(both_halves_of_a_swap_are_marked),
    };
    if (argc > 1)
        cmocka_set_test_filter(argv[1]);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
