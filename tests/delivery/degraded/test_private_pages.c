// SPDX-License-Identifier: Apache-2.0
// Pages for a private incident without a quorum. api.company adds real restores, and searches all receivers.
#include <string.h>

#include "gasp_rig.h"
#include "state/core/db/rows.h"
#include "state/core/private_texts.h"

#define DB     (&rig.w.s->db)
#define MEMBER "'incident_id':'INC-1','users':['sam']"
#define LEAVER "'incident_id':'INC-1','user':'sam'"

static void declare_private(void)
{
    ok("ricardo", "declare_restricted",
       "'visibility':2,'salt':" KEY ",'request':{'title':'Payroll'}");
}

static void page_without_quorum(void)
{
    for (int i = 0; i < NODES; i++) {
        nodes[i].cut = true;
        nodes[i].survivors = 1;
    }
    run(10);
    AT(SYD);
    ok("ricardo", "call_people",
       "'incident_id':'INC-1','targets':['sam'],'why':'secret','url':'https://secret.example'");
    AT(SYD);
    ok("ricardo", "trigger_alert",
       "'incident_id':'INC-1','service':'web','signal':{'summary':'secret','details':'secret'}");
}

static void merge(void)
{
    heal();
    run(28);
    for (; n_seen < n_sent; n_seen++)
        assert_null(strstr(sent[n_seen].text, "secret"));
    for (const struct message *m; (m = next_message());)
        assert_null(strstr(m->line, "secret"));
}

static int64_t private_notes(void)
{
    return wf_db_int(DB, 0, "SELECT count(*) FROM private_texts WHERE instr(text, 'secret')", "");
}

static int64_t public_events(void)
{
    return wf_db_int(
        DB, 0, "SELECT count(*) FROM events WHERE instr(canonical, CAST('secret' AS BLOB))", "");
}

static void the_message_is_spooled_apart_and_reaches_the_members(void **state)
{
    unsigned pages = 0;

    (void)state;
    declare_private();
    page_without_quorum();
    for (size_t i = 0; i < nodes[SYD].records; i++) {
        Wf__SpoolItem *item =
            wf__spool_item__unpack(NULL, nodes[SYD].disk[i].len, nodes[SYD].disk[i].data);
        pages += item->private_page != NULL;
        assert_true(item->command.len == 0 ||
                    !memmem(item->command.data, item->command.len, "secret", strlen("secret")));
        wf__spool_item__free_unpacked(item, NULL);
    }
    assert_int_equal(pages, 2);
    end(SYD);
    start(SYD);
    merge();
    assert_int_equal(private_notes(), 2);
    assert_int_equal(public_events(), 0);
    assert_true(wf_incident_has_member(DB, 1, "sam"));
}

static void a_late_page_undoes_no_removal(void **state)
{
    (void)state;
    declare_private();
    page_without_quorum();
    ok("ricardo", "add_incident_members", MEMBER);
    ok("ricardo", "remove_incident_member", LEAVER);
    merge();
    assert_int_equal(private_notes(), 2);
    assert_false(wf_incident_has_member(DB, 1, "sam"));
}

static void a_page_after_a_known_removal_adds_the_person_again(void **state)
{
    (void)state;
    declare_private();
    ok("ricardo", "add_incident_members", MEMBER);
    ok("ricardo", "remove_incident_member", LEAVER);
    page_without_quorum();
    merge();
    assert_true(wf_incident_has_member(DB, 1, "sam"));
}

static void an_incident_that_was_opened_meanwhile_gets_the_message(void **state)
{
    (void)state;
    declare_private();
    page_without_quorum();
    ok("ricardo", "disclose_incident", "'incident_id':'INC-1'");
    merge();
    assert_int_equal(public_events(), 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(the_message_is_spooled_apart_and_reaches_the_members),
        CASE(a_late_page_undoes_no_removal),
        CASE(a_page_after_a_known_removal_adds_the_person_again),
        CASE(an_incident_that_was_opened_meanwhile_gets_the_message),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
