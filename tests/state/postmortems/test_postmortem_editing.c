// SPDX-License-Identifier: Apache-2.0
// A post-mortem's history, published text and long parts, and the draft of its timeline.
#include "paging_rig.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "base/limits/state.h"
#include "proto/time.h"

#define ONE               "'incident_id':'INC-1'"
#define WRITE(who, parts) ok(who, "update_postmortem", "'postmortem':{" ONE "," parts "}")
#define PUBLIC_PARTS      "'apology':'Sorry.','public_what_happened':'A.','public_remedy':'B.'"

static void resolve(void)
{
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
}

static void resolved(void)
{
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    resolve();
}

static const Wf__Postmortem *published(Wf__PostmortemVersion version)
{
    Wf__GetPostmortemRequest q = WF__GET_POSTMORTEM_REQUEST__INIT;

    q.incident_id = INC;
    q.published = version;
    const Wf__GetPostmortemResponse *r = query(&rig.w, &q.base);
    return r ? r->postmortem : NULL;
}

static const Wf__Postmortem *current(void)
{
    return published(WF__POSTMORTEM_VERSION__UNSPECIFIED);
}

static unsigned last_seq(void)
{
    return (unsigned)newest_event(&rig.w)->seq;
}

// --- history ------------------------------------------------------------------------------------

static const Wf__PostmortemHistoryEntry *entry(const char *id, unsigned seq)
{
    Wf__GetPostmortemHistoryEntryRequest q = WF__GET_POSTMORTEM_HISTORY_ENTRY_REQUEST__INIT;

    q.incident_id = id;
    q.seq = seq;
    const Wf__GetPostmortemHistoryEntryResponse *r = query(&rig.w, &q.base);
    return r ? r->entry : NULL;
}

static void the_history_has_each_save_and_publication(void **state)
{
    Wf__ListPostmortemHistoryRequest q = WF__LIST_POSTMORTEM_HISTORY_REQUEST__INIT;

    (void)state;
    resolved();
    WRITE("sam", "'what_happened':'Příliš'");
    unsigned first = last_seq();
    WRITE("tia", "'what_happened':'Second','remedy':'Disks'");
    WRITE("ricardo", "'owner':'sam'");
    ok("sam", "publish_postmortem", ONE);
    q.incident_id = INC;
    q.page_size = 2;
    const Wf__ListPostmortemHistoryResponse *r = query(&rig.w, &q.base);
    assert_int_equal(r->n_entries, 2);
    assert_int_equal(r->entries[0]->change, WF__POSTMORTEM_CHANGE__PUBLISHED);
    assert_string_equal(r->entries[1]->author, "tia");
    assert_string_equal(r->entries[1]->parts[1]->field, "remedy");
    assert_string_equal(r->entries[1]->parts[1]->text, "");
    g_autofree char *token = g_strdup(r->next_page_token);
    q.page_token = token;
    r = query(&rig.w, &q.base);
    assert_true(r->n_entries == 1 && !*r->next_page_token);
    assert_int_equal(r->entries[0]->parts[0]->characters, 6);
    assert_string_equal(entry(INC, first)->parts[0]->text, "Příliš");
    assert_null(entry(INC, first - 1));
    assert_int_equal(declare(&rig.w, "ricardo", "Another"), WF_OK);
    assert_null(entry("INC-2", first));
}

static void a_redaction_reaches_the_history_and_the_published_text(void **state)
{
    (void)state;
    resolved();
    WRITE("sam", "'what_happened':'The password was hunter22.','remedy':'Rotate.'");
    unsigned saved = last_seq();
    ok("ricardo", "publish_postmortem", ONE);
    WRITE("sam", "'what_happened':'A password leaked.'");
    ok("ada", "redact_text", "'seq':%u", saved);
    until(5);
    assert_null(strstr(entry(INC, saved)->parts[0]->text, "hunter22"));
    assert_null(strstr(published(WF__POSTMORTEM_VERSION__INTERNAL)->what_happened, "hunter22"));
}

static void text_that_is_replaced_without_a_revision_is_reported_to_its_author(void **state)
{
    (void)state;
    ok("ada", "create_provider", "'provider':{'name':'slack','channel':'CHANNEL_SLACK'}");
    ok("sam", "update_contact", "'contact':{'id':'con-%d'},'update_mask':'noUpdates'",
       contact("sam", "SLACK", ""));
    resolved();
    WRITE("sam", "'remedy':'One'");
    WRITE("sam", "'remedy':'Two\\n\\nThree'");
    WRITE("tia", "'remedy':'Two\\n\\nAdded\\n\\nThree'");
    WRITE("sam", "'remedy':'Four'");
    ok("tia", "update_postmortem", "'postmortem':{" ONE ",'remedy':'Five','revision':%u}",
       (unsigned)current()->revision);
    WRITE("sam", "'remedy':'Six'");
    until(1);
    assert_null(next_message());
    WRITE("tia", "'remedy':'Seven'");
    until(2);
    const struct message *m = next_message();
    assert_non_null(m);
    assert_non_null(strstr(m->line, "sam SLACK"));
    assert_non_null(strstr(m->line, "replaced your text"));
}

// --- the published text -------------------------------------------------------------------------

static void the_published_text_is_read_while_the_draft_changes(void **state)
{
    (void)state;
    resolved();
    WRITE("sam", "'what_happened':'A disk.','remedy':'Two disks.'," PUBLIC_PARTS);
    assert_null(published(WF__POSTMORTEM_VERSION__INTERNAL));
    assert_null(published(WF__POSTMORTEM_VERSION__PUBLIC));
    ok("ricardo", "publish_postmortem", ONE ",'on_status_site':true");
    WRITE("tia", "'remedy':'Nothing.','public_remedy':'C.'");
    ok("tia", "update_postmortem", "'postmortem':{" ONE "},'update_mask':'timelineSeqs'");
    assert_true(current()->edited && current()->public_edited);
    const Wf__Postmortem *p = published(WF__POSTMORTEM_VERSION__INTERNAL);
    assert_string_equal(p->remedy, "Two disks.");
    assert_true(p->n_timeline == 2 && !p->edited);
    p = published(WF__POSTMORTEM_VERSION__PUBLIC);
    assert_string_equal(p->apology, "Sorry.");
    assert_string_equal(p->public_remedy, "B.");
    ok("ricardo", "publish_postmortem", ONE ",'withdraw':true");
    assert_null(published(WF__POSTMORTEM_VERSION__PUBLIC));
}

static void restoring_the_published_text_leaves_nothing_to_publish(void **state)
{
    (void)state;
    resolved();
    WRITE("sam", "'what_happened':'A disk.','remedy':'Two disks.'," PUBLIC_PARTS);
    ok("ricardo", "publish_postmortem", ONE ",'on_status_site':true");
    WRITE("tia", "'remedy':'Nothing.','public_remedy':'C.'");
    WRITE("tia", "'remedy':'Two disks.'");
    assert_true(!current()->edited && current()->public_edited);
    WRITE("tia", "'public_remedy':'B.'");
    assert_false(current()->public_edited);
}

static void an_older_release_has_its_history_and_published_text(void **state)
{
    (void)state;
    resolved();
    WRITE("sam", "'apology':'Sorry.','what_happened':'A disk.','remedy':'Two disks.'");
    unsigned saved = last_seq();
    ok("ricardo", "publish_postmortem", ONE ",'on_status_site':true");
    WRITE("sam", "'remedy':'Blame Bob.'");
    ok(NULL, "migrate", "'schema':9");
    assert_int_equal(entry(INC, saved)->n_parts, 3);
    assert_string_equal(published(WF__POSTMORTEM_VERSION__INTERNAL)->remedy, "Two disks.");
    assert_string_equal(published(WF__POSTMORTEM_VERSION__PUBLIC)->public_remedy, "Two disks.");
    assert_non_null(published(WF__POSTMORTEM_VERSION__PUBLIC)->public_published_at);
}

// --- long parts ---------------------------------------------------------------------------------

static int write_long(size_t offset, char letter, size_t bytes)
{
    Wf__UpdatePostmortemRequest r = WF__UPDATE_POSTMORTEM_REQUEST__INIT;
    Wf__Postmortem p = WF__POSTMORTEM__INIT;
    g_autofree char *text = g_strnfill(bytes, letter);

    p.incident_id = INC;
    G_STRUCT_MEMBER(const char *, &p, offset) = text;
    r.postmortem = &p;
    return world_do(&rig.w, "sam", &r.base);
}
#define WRITE_LONG(field, letter, bytes) write_long(offsetof(Wf__Postmortem, field), letter, bytes)

static void the_longest_text_is_published_and_redacted(void **state)
{
    (void)state;
    resolved();
    WRITE_LONG(remedy, 'b', WF_POSTMORTEM_PART_MAX + 1);
    refused(&rig.w, "TOO_LONG", "remedy");
    WRITE("sam", PUBLIC_PARTS);
    assert_int_equal(WRITE_LONG(what_happened, 'a', WF_POSTMORTEM_PART_MAX), WF_OK);
    assert_int_equal(WRITE_LONG(remedy, 'b', WF_POSTMORTEM_PART_MAX), WF_OK);
    WRITE_LONG(public_remedy, 'c', WF_POSTMORTEM_PART_MAX);
    refused(&rig.w, "TOO_LONG", "together");
    assert_int_equal(WRITE_LONG(public_remedy, 'c', WF_POSTMORTEM_PART_MAX - strlen("Sorry.A.")),
                     WF_OK);
    ok("ricardo", "publish_postmortem", ONE ",'on_status_site':true");
    unsigned seq = last_seq();
    assert_int_equal(strlen(published(WF__POSTMORTEM_VERSION__INTERNAL)->remedy),
                     WF_POSTMORTEM_PART_MAX);
    ok("ada", "redact_text", "'seq':%u", seq);
    until(60);
    const Wf__PostmortemHistoryEntry *e = entry(INC, seq);
    for (size_t i = 0; i < e->n_parts; i++)
        assert_true(strlen(e->parts[i]->text) < 20);
}

static void before_schema_9_a_part_is_short(void **state)
{
    (void)state;
    resolved();
    WRITE_LONG(remedy, 'b', WF_BODY_MAX + 1);
    refused(&rig.w, "TOO_LONG", "8192");
}

// --- the timeline -------------------------------------------------------------------------------

static bool is_picked(unsigned seq)
{
    const Wf__Postmortem *p = current();

    for (size_t i = 0; i < p->n_timeline_seqs; i++)
        if (p->timeline_seqs[i] == seq)
            return true;
    return false;
}

static int note_at(int64_t seconds)
{
    char time[WF_RFC3339_SIZE];

    return ask("sam", "add_note", ONE ",'text':'The deploy','happened_at':'%s'",
               wf_rfc3339(rig.began + seconds * 1000, time));
}

static void hand_over(const char *from, const char *to)
{
    assert_int_equal(offer(&rig.w, from, WF__INCIDENT_ROLE__COMMANDER, "", to), WF_OK);
    assert_int_equal(accept_role(&rig.w, to, WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
}

// Has 7 events that belong in the timeline.
static void eventful_incident(void)
{
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','title':'All down'}");
    ok("ricardo", "update_incident", "'incident':{'id':'INC-1','severity':'SEVERITY_SEV1'}");
    assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__CONFIRMED), WF_OK);
    assert_int_equal(note(&rig.w, "sam", "Looking"), WF_OK);
    assert_int_equal(sitrep(&rig.w, "ricardo", "Bad"), WF_OK);
    assert_int_equal(offer(&rig.w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "sam"), WF_OK);
    assert_int_equal(accept_role(&rig.w, "sam", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK);
    hand_over("ricardo", "chris");
    hand_over("chris", "ricardo");
    resolve();
}

static void the_draft_has_severity_state_command_and_sitreps(void **state)
{
    static const char *const expected[] = {"declared",    "SEV1",          "Confirmed", "itrep",
                                           "IC -> Chris", "IC -> Ricardo", "Resolved"};

    (void)state;
    eventful_incident();
    const Wf__Postmortem *p = current();
    assert_int_equal(p->n_timeline, G_N_ELEMENTS(expected));
    for (size_t i = 1; i < p->n_timeline; i++)
        if (!strstr(p->timeline[i]->text, expected[i]))
            fail_msg("\"%s\" lacks \"%s\"", p->timeline[i]->text, expected[i]);
}

static void before_schema_9_the_draft_has_two_events(void **state)
{
    (void)state;
    eventful_incident();
    assert_int_equal(current()->n_timeline, 2);
}

static void a_reopening_is_added_and_removed_events_stay_removed(void **state)
{
    (void)state;
    eventful_incident();
    ok("sam", "update_postmortem", "'postmortem':{" ONE ",'timeline_seqs':[%u]}",
       (unsigned)current()->timeline_seqs[0]);
    for (unsigned round = 1; round <= 2; round++) {
        assert_int_equal(change(&rig.w, "ricardo", WF__INCIDENT_STATE__INVESTIGATING), WF_OK);
        unsigned reopening = last_seq();
        assert_int_equal(sitrep(&rig.w, "ricardo", "Back"), WF_OK);
        resolve();
        assert_true(is_picked(reopening));
        assert_int_equal(current()->n_timeline, 1 + 3 * round);
    }
}

static void a_full_timeline_keeps_the_resolution(void **state)
{
    (void)state;
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    for (int i = 0; i < WF_PICKED_MAX; i++)
        assert_int_equal(note_at(-60), WF_OK);
    resolve();
    const Wf__Postmortem *p = current();
    assert_int_equal(p->n_timeline, WF_PICKED_MAX);
    assert_non_null(strstr(p->timeline[WF_PICKED_MAX - 1]->text, "Resolved"));
}

static void a_note_has_the_time_of_what_it_describes(void **state)
{
    (void)state;
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    note_at(3600);
    refused(&rig.w, "OUT_OF_RANGE", "in the future");
    assert_int_equal(note_at(-1800), WF_OK);
    resolve();
    assert_int_equal(wf_timestamp_ms(current()->timeline[1]->at), rig.began - 1800 * 1000);
    unsigned revision = (unsigned)current()->revision;
    assert_int_equal(note_at(-60), WF_OK);
    assert_true(is_picked(last_seq()));
    ask("sam", "update_postmortem", "'postmortem':{" ONE ",'revision':%u,'timeline_seqs':[%u]}",
        revision, (unsigned)current()->timeline_seqs[0]);
    refused(&rig.w, "STALE_REVISION", "");
}

static int open_at_schema_8(void **state)
{
    int newest = world_schema;

    world_schema = 8;
    int rc = rig_open(state);
    world_schema = newest;
    return rc;
}

int main(void)
{
#define AT_SCHEMA_8(name) cmocka_unit_test_setup_teardown(name, open_at_schema_8, rig_close)
    const struct CMUnitTest tests[] = {
        PAGING_TEST(the_history_has_each_save_and_publication),
        PAGING_TEST(a_redaction_reaches_the_history_and_the_published_text),
        PAGING_TEST(text_that_is_replaced_without_a_revision_is_reported_to_its_author),
        PAGING_TEST(the_published_text_is_read_while_the_draft_changes),
        PAGING_TEST(restoring_the_published_text_leaves_nothing_to_publish),
        AT_SCHEMA_8(an_older_release_has_its_history_and_published_text),
        PAGING_TEST(the_longest_text_is_published_and_redacted),
        AT_SCHEMA_8(before_schema_9_a_part_is_short),
        PAGING_TEST(the_draft_has_severity_state_command_and_sitreps),
        AT_SCHEMA_8(before_schema_9_the_draft_has_two_events),
        PAGING_TEST(a_reopening_is_added_and_removed_events_stay_removed),
        PAGING_TEST(a_full_timeline_keeps_the_resolution),
        PAGING_TEST(a_note_has_the_time_of_what_it_describes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
