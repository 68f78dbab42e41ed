// SPDX-License-Identifier: Apache-2.0
// A change of an incident is refused if the same thing has changed since its read_seq, and only then.
#include "paging_rig.h"

#include <stdio.h>
#include <string.h>

#include "state/core/machine.h"

#define ONE "'incident_id':'INC-1'"

// The JSON has one %d for a value that differs each time, and ends inside the request.
struct write {
    const char *command, *json;
};

static const struct write writes[] = {
    {"update_incident", "'incident':{'id':'INC-1','title':'Title %d'}"},
    {"update_impact", ONE ",'impact':{'support_tickets':%d}"},
    {"update_vendor_ticket", ONE ",'ticket':{'vendor':'Acme','ticket':'1','state':'s%d'}"},
    {"update_vendor_ticket", ONE ",'ticket':{'vendor':'Acme','ticket':'2','state':'s%d'}"},
    {"add_link", ONE ",'url':'https://a.example','title':'%d'"},
    {"add_link", ONE ",'url':'https://b.example','title':'%d'"},
    {"amend_sitrep", ONE ",'sitrep':{'number':1,'impact':'%d'}"},
    {"amend_sitrep", ONE ",'sitrep':{'number':2,'impact':'%d'}"},
    {"edit_status_post", ONE ",'number':1,'body':'Text %d.'"},
    {"edit_status_post", ONE ",'number':2,'body':'Text %d.'"},
    {"update_action", ONE ",'action':{'number':1,'title':'%d'}"},
    {"update_action", ONE ",'action':{'number':2,'title':'%d'}"},
    {"record_outreach", ONE ",'customer':'c1','note':'%d'"},
    {"record_outreach", ONE ",'customer':'c2','note':'%d'"},
};
enum { N_WRITES = sizeof writes / sizeof *writes };

static const struct write next_sitrep = {
    "post_sitrep", ONE ",'what_is_broken':'%d','impact':'x','being_done':'x','who':'x'"};
static const struct write next_post = {"post_status", ONE ",'kind':3,'body':'Text %d.'"};

static uint64_t newest_seq(void)
{
    return rig.w.s->meta.last_seq;
}

static int send_write(const struct write *write, uint64_t read_seq)
{
    static int value = 1;
    bool wrapped = strstr(write->command, "post_status") || strstr(write->command, "edit_status");
    const char *mark = strstr(write->json, "%d");

    return ask("ricardo", write->command, "%s%.*s%d%s,'read_seq':%llu%s",
               wrapped ? "'request':{" : "", (int)(mark - write->json), write->json, value++,
               mark + 2, (unsigned long long)read_seq, wrapped ? "}" : "");
}

static void begin(void)
{
    char due[WF_RFC3339_SIZE];

    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    for (int i = 1; i <= 2; i++)
        ok("ricardo", "add_action", ONE ",'action':{'title':'x','owner':'sam','due_at':'%s'}",
           wf_rfc3339(rig.w.now + 86400000, due));
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__INVESTIGATING), WF_OK);
    for (int i = 1; i <= 2; i++) {
        ok("ada", "create_customer", "'customer':{'name':'c%d'}", i);
        ok("sam", "add_task", ONE ",'title':'x'");
        ok("sam", "add_vendor_ticket", ONE ",'ticket':{'vendor':'Acme','ticket':'%d','state':'x'}",
           i);
        assert_int_equal(send_write(&next_sitrep, 0), WF_OK);
        assert_int_equal(send_write(&next_post, 0), WF_OK);
    }
}

static void only_a_change_of_the_same_thing_is_a_conflict(void **state)
{
    (void)state;
    begin();
    uint64_t read_seq = newest_seq();
    assert_int_equal(note(&rig.w, "sam", "Still looking"), WF_OK);
    for (int i = 0; i < N_WRITES; i++)
        assert_int_equal(send_write(&writes[i], read_seq), WF_OK);
    for (int i = 0; i < N_WRITES; i++) {
        assert_int_equal(send_write(&writes[i], read_seq), WF_ABORTED);
        refused(&rig.w, "STALE_REVISION", "Ricardo has changed");
        assert_int_equal(send_write(&writes[i], newest_seq()), WF_OK);
        assert_int_equal(send_write(&writes[i], 0), WF_OK);
    }
    assert_int_equal(send_write(&writes[0], newest_seq() + 1), WF_ABORTED);
    refused(&rig.w, "STALE_REVISION", "as after a restore");
}

static void tasks_conflict_by_their_number(void **state)
{
    (void)state;
    begin(); // its action items are the tasks 1 and 2
    unsigned long long read_seq = newest_seq();
    ok("sam", "update_task", ONE ",'task':{'number':3,'owner':'sam'},'read_seq':%llu", read_seq);
    ok("tia", "update_task", ONE ",'task':{'number':4,'owner':'tia'},'read_seq':%llu", read_seq);
    ask("tia", "update_task", ONE ",'task':{'number':3,'owner':'tia'},'read_seq':%llu", read_seq);
    refused(&rig.w, "STALE_REVISION", "sam has changed this task of INC-1");
}

static void a_post_needs_the_newest_post(void **state)
{
    const struct write heading = {"edit_status_post", ONE ",'number':1,'title':'Title %d'"};

    (void)state;
    begin();
    uint64_t read_seq = newest_seq();
    assert_int_equal(send_write(&next_sitrep, read_seq), WF_OK);
    assert_int_equal(send_write(&next_post, read_seq), WF_OK);
    assert_int_equal(send_write(&next_sitrep, read_seq), WF_ABORTED);
    assert_int_equal(send_write(&next_post, read_seq), WF_ABORTED);
    assert_int_equal(send_write(&heading, read_seq), WF_ABORTED);
    assert_int_equal(send_write(&heading, newest_seq()), WF_OK);
    assert_int_equal(ask("ricardo", "withdraw_status_post", ONE ",'number':1,'read_seq':%llu",
                         (unsigned long long)read_seq),
                     WF_ABORTED);
    ok("ricardo", "withdraw_status_post", ONE ",'number':2,'read_seq':%llu",
       (unsigned long long)read_seq);
}

static void a_merge_changes_the_components(void **state)
{
    (void)state;
    begin();
    ok("ricardo", "declare_incident", "'title':'Too','component_groups':['Pay']");
    uint64_t read_seq = newest_seq();
    ok("ricardo", "merge_incident", "'incident_id':'INC-2','into':'INC-1'");
    assert_int_equal(send_write(&writes[0], read_seq), WF_ABORTED);
    assert_int_equal(send_write(&next_post, read_seq), WF_ABORTED);
    assert_int_equal(send_write(&writes[1], read_seq), WF_OK);
    assert_int_equal(send_write(&writes[0], newest_seq()), WF_OK);
}

static void a_private_incident_is_checked_for_its_members(void **state)
{
    (void)state;
    ok("ricardo", "declare_restricted", "'request':{'title':'Leak'},'visibility':%d,'salt':" KEY,
       WF__INCIDENT_VISIBILITY__PRIVATE);
    unsigned long long read_seq = newest_seq();
    assert_int_equal(send_write(&writes[4], read_seq), WF_OK);
    assert_int_equal(send_write(&writes[5], read_seq), WF_OK);
    assert_int_equal(send_write(&writes[4], read_seq), WF_ABORTED);
    // Otherwise the refusal would confirm a guessed URL.
    ask("sam", "add_link", ONE ",'url':'https://a.example','read_seq':%llu", read_seq);
    refused(&rig.w, "NOT_INCIDENT_MEMBER", "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(only_a_change_of_the_same_thing_is_a_conflict),
        PAGING_TEST(tasks_conflict_by_their_number),
        PAGING_TEST(a_post_needs_the_newest_post),
        PAGING_TEST(a_merge_changes_the_components),
        PAGING_TEST(a_private_incident_is_checked_for_its_members),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
