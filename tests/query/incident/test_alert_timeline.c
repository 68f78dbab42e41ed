// SPDX-License-Identifier: Apache-2.0
// What an incident shows of its alerts and responder requests.
#include "state/paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/reports.h"

#define ONE "'incident_id':'INC-1'"

static const Wf__GetBriefResponse *brief(void)
{
    Wf__GetBriefRequest q = WF__GET_BRIEF_REQUEST__INIT;

    q.incident_id = INC;
    return query(&rig.w, &q.base);
}

// Returns the lines about alerts, each as "ACTOR: TEXT\n".
static const char *text_of(Wf__TimelineLine *const *lines, size_t n)
{
    static char text[4096];
    size_t used = 0;

    text[0] = '\0';
    for (size_t i = 0; i < n; i++)
        if (*lines[i]->alert_id)
            used += (size_t)snprintf(text + used, sizeof text - used, "%s: %s\n",
                                     i > 0 ? lines[i]->actor : "", lines[i]->text);
    return text;
}

static void sam_is_paged(void)
{
    contact("sam", "NTFY", "");
    contact("tia", "NTFY", "");
    contact("chris", "NTFY", "");
    ok("ada", "update_service", "'service':{'name':'web','display_name':'Web shop'}");
    steps(STEP("sam", 600) "," STEP("tia", 600));
    fire("a");
    got("0 sam NTFY ALT-1");
}

static void the_brief_and_the_postmortem_have_notes_requests_and_responses(void **state)
{
    static const char expected[] = ": ALT-1 triggered on Web shop: down\n"
                                   "sam: ALT-1 acknowledged\n"
                                   "sam: Note on ALT-1: Rolled **back**\n"
                                   "sam: Added Chris Stolt and tia as responders: Join us\n"
                                   "chris: Accepted the responder request\n"
                                   "tia: Declined the responder request\n";
    Wf__GetPostmortemRequest q = WF__GET_POSTMORTEM_REQUEST__INIT;

    (void)state;
    sam_is_paged();
    act("sam", "acknowledge", 1);
    ok("sam", "add_alert_note", "'alert_id':'ALT-1','text':'Rolled **back**'");
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    ok("sam", "call_people", ONE ",'targets':['chris','tia'],'why':'Join us'");
    act("chris", "acknowledge", 2);
    act("tia", "escalate", 2);
    assert_int_equal(offer(&rig.w, "sam", WF__INCIDENT_ROLE__COMMANDER, "", "chris"), WF_OK);
    until(100); // the offer pages chris, and has a line of its own
    const Wf__GetBriefResponse *b = brief();
    assert_string_equal(text_of(b->alert_timeline, b->n_alert_timeline), expected);
    assert_string_equal(b->alert_timeline[2]->note, "Rolled **back**");
    assert_true(b->alert_timeline[3]->responder_request);
    assert_int_equal(change(&rig.w, "sam", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    ok("sam", "update_postmortem", "'postmortem':{" ONE ",'remedy':'More disks'}");
    q.incident_id = INC;
    q.with_alerts = true;
    const Wf__Postmortem *p = ((Wf__GetPostmortemResponse *)query(&rig.w, &q.base))->postmortem;
    assert_string_equal(text_of(p->timeline, p->n_timeline),
                        ": ALT-1 triggered on Web shop: down\n"
                        "sam: ALT-1 acknowledged\n"
                        "sam: Note on ALT-1: Rolled **back**\n"
                        "sam: Added Chris Stolt and tia as responders: Join us\n"
                        "tia: Declined the responder request\n");
    for (size_t i = 1; i < p->n_timeline; i++)
        assert_true(p->timeline[i - 1]->seq < p->timeline[i]->seq);
    while (next_message())
        continue;
}

static void only_the_newest_notes_are_shown_and_none_that_is_redacted(void **state)
{
    (void)state;
    sam_is_paged();
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    ok("sam", "trigger_alert", "'service':'web'," ONE);
    act("sam", "acknowledge", 2);
    for (int i = 0; i <= WF_TIMELINE_NOTES_MAX; i++)
        ok("sam", "add_alert_note", "'alert_id':'ALT-%d','text':'note %d.'", 1 + i % 2, i);
    ok("sam", "add_alert_note", "'alert_id':'ALT-1','text':'the password is hunter2'");
    ok("ada", "redact_text", "'seq':%d", (int)rig.w.result->seq);
    until(100);
    const Wf__GetBriefResponse *b = brief();
    assert_int_equal(b->n_alert_timeline, 4 + WF_TIMELINE_NOTES_MAX);
    assert_string_equal(b->alert_timeline[4]->note, "note 2.");
    const Wf__TimelineLine *last = b->alert_timeline[b->n_alert_timeline - 1];
    assert_null(strstr(last->text, "hunter2"));
    assert_string_equal(last->note, "");
    while (next_message())
        continue;
}

static void a_responder_is_notified_only_when_a_message_has_left(void **state)
{
    (void)state;
    contact("tia", "SMS", AFTER(60));
    assert_int_equal(declare(&rig.w, "sam", "Down"), WF_OK);
    ok("sam", "call_people", ONE ",'targets':['tia'],'why':'Join us'");
    assert_int_equal(brief()->n_called, 1);
    assert_int_equal(brief()->n_notified, 0);
    until(100);
    got("60 tia SMS ALT-1");
    const Wf__GetBriefResponse *b = brief();
    assert_int_equal(b->n_notified, 1);
    assert_int_equal(b->notified[0]->n_channels, 1);
    assert_int_equal(b->notified[0]->channels[0], WF__CHANNEL__SMS);
    assert_int_equal(wf_timestamp_ms(b->notified[0]->notified_at), rig.began + 60000);
}

static void escalated_to_tia(void)
{
    sam_is_paged();
    act("sam", "escalate", 1);
    until(100);
    got("0 tia NTFY ALT-1");
}

static void declaring_keeps_the_person_escalated_to(void **state)
{
    (void)state;
    escalated_to_tia();
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    until(200);
    got("100 tia NTFY ALT-2");
    assert_string_equal(alert(1)->acknowledged_by, "sam");
    assert_string_equal(alert(2)->signal->summary, "Join INC-1: down");
    assert_int_equal(brief()->n_called, 1);
    assert_string_equal(brief()->called[0]->user, "tia");
}

static void the_person_escalated_to_adds_nobody_by_declaring(void **state)
{
    (void)state;
    escalated_to_tia();
    ok("tia", "declare_incident", "'alert_id':'ALT-1'");
    assert_int_equal(brief()->n_called, 0);
}

static const char *postmortem_lines(void)
{
    Wf__GetPostmortemRequest q = WF__GET_POSTMORTEM_REQUEST__INIT;

    q.incident_id = INC;
    q.with_alerts = true;
    const Wf__Postmortem *p = ((Wf__GetPostmortemResponse *)query(&rig.w, &q.base))->postmortem;
    return text_of(p->timeline, p->n_timeline);
}

static void the_timeline_says_when_each_alert_recovered_or_was_resolved(void **state)
{
    (void)state;
    sam_is_paged();
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    ok("sam", "trigger_alert", "'service':'web'," ONE);
    until(30);
    assert_int_equal(intake("RESOLVE", "a"), WF_OK);
    act("sam", "resolve", 2);
    const Wf__GetBriefResponse *b = brief();
    const Wf__TimelineLine *recovery = b->alert_timeline[b->n_alert_timeline - 2];
    assert_string_equal(recovery->text, "ALT-1 recovered");
    assert_int_equal(recovery->alert_action, WF__PAGER_ACTION__RESOLVED);
    assert_int_equal(recovery->at->seconds, rig.began / 1000 + 30);
    assert_int_equal(change(&rig.w, "sam", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    assert_non_null(strstr(postmortem_lines(), ": ALT-1 recovered\nsam: ALT-2 resolved\n"));
    while (next_message())
        continue;
}

static void an_opened_incident_says_why_each_person_was_paged(void **state)
{
    (void)state;
    sam_is_paged();
    ok("sam", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
    ok("sam", "call_people", ONE ",'targets':['chris'],'why':'Rotate the keys'");
    ok("sam", "call_people", ONE ",'targets':['tia'],'why':'Call the lawyers'");
    ok("sam", "trigger_alert", "'service':'web','signal':{'summary':'Block the IP'}," ONE);
    const Wf__GetBriefResponse *b = brief();
    assert_null(strstr(text_of(b->alert_timeline, b->n_alert_timeline), "Rotate"));
    assert_int_equal(change(&rig.w, "sam", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    ok("sam", "disclose_incident", ONE);
    assert_string_equal(postmortem_lines(),
                        "sam: Added Chris Stolt as a responder: Rotate the keys\n"
                        "sam: Added tia as a responder: Call the lawyers\n"
                        "sam: ALT-4 triggered on Web shop: Block the IP\n");
    while (next_message())
        continue;
}

static int open_at_schema_3(void **state)
{
    int newest = world_schema;

    world_schema = 3;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

static void before_the_migration_declaring_adds_nobody(void **state)
{
    (void)state;
    escalated_to_tia();
    ok("sam", "declare_incident", "'alert_id':'ALT-1'");
    assert_int_equal(brief()->n_called, 0);
    assert_int_equal(brief()->n_alert_timeline, 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_brief_and_the_postmortem_have_notes_requests_and_responses),
        PAGING_TEST(only_the_newest_notes_are_shown_and_none_that_is_redacted),
        PAGING_TEST(a_responder_is_notified_only_when_a_message_has_left),
        PAGING_TEST(the_timeline_says_when_each_alert_recovered_or_was_resolved),
        PAGING_TEST(an_opened_incident_says_why_each_person_was_paged),
        PAGING_TEST(declaring_keeps_the_person_escalated_to),
        PAGING_TEST(the_person_escalated_to_adds_nobody_by_declaring),
        cmocka_unit_test_setup_teardown(before_the_migration_declaring_adds_nobody,
                                        open_at_schema_3, rig_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
