// SPDX-License-Identifier: Apache-2.0
// A command that is refused after it has written changes nothing.
#include "paging_rig.h"

#include <glib.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "late_refusal.h"
#include "state/apply.h"
#include "state/core/db/marks.h"
#include "state/core/due.h"
#include "state/core/events/audit.h"
#include "state/core/refuse.h"

#define CASE(name) static void name([[maybe_unused]] void **state)
#define TEAM(name)                                                                                 \
    "{'change':{'config':{'action':'CONFIG_ACTION_CREATED','team':{'name':'" name "'}}}}"

static unsigned rules_run;

static void write_row(struct wf_op *op)
{
    wf_mark_set(&op->s->db, WF_MARK_LISTED, "sam", "", 1);
}

static void write_everything(struct wf_op *op)
{
    write_row(op);
    wf_cluster_event(op, WF__CLUSTER_ACTION__WORK_UNSKIPPED, "", "", "This must be taken back");
    wf_due_set(op, WF_DUE_STAGED, "sam", op->time + 1);
    op->s->meta.incidents++;
    op->s->may_have.drills = op->s->chat = true;
    op->s->pages++;
}

static void write_and_refuse(struct wf_op *op)
{
    rules_run++;
    write_everything(op);
    refuse_late(op);
}

static void write_if_refused(struct wf_op *op)
{
    if (!wf_fits(op))
        write_everything(op);
}

static void write_row_if_refused(struct wf_op *op)
{
    if (!wf_fits(op))
        write_row(op);
}

static void assert_changes(char **before, const char *tables)
{
    g_autofree char *changes = state_changes(rig.w.s, before);

    assert_string_equal(changes, tables);
}

// check_late_refusal() does the same with the real writes of each rule.
CASE(every_command_is_taken_back)
{
    const ProtobufCMessageDescriptor *d = &wf__command__descriptor;
    g_auto(GStrv) before = state_contents(rig.w.s);
    wf_unix_ms due = wf_state_next_due(rig.w.s);

    rig.w.s->after_rule = write_and_refuse;
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++) {
        const char *method = wf_method_of(&(Wf__Command){.request_case = f->id});
        if (!*method)
            continue;
        rules_run = 0;
        assert_int_not_equal(ask(g_str_has_prefix(method, "node/") ? nullptr : "ada", f->name, " "),
                             WF_OK);
        g_autofree char *changes = state_changes(rig.w.s, before);
        if (rig.w.result->code == WF_PERMISSION_DENIED ||
            rig.w.result->code == WF_UNAUTHENTICATED) {
            assert_string_equal(changes, "audit meta ");
            g_strfreev(before);
            before = state_contents(rig.w.s);
        } else if (*changes) {
            fail_msg("a refused %s has changed: %s", f->name, changes);
        }
        if (rules_run == 0)
            fail_msg("%s did not reach its rule: %s", f->name, rig.w.result->messages[0]);
        assert_int_equal(rig.w.result->seq, 0);
        assert_int_equal(wf_state_next_due(rig.w.s), due);
    }
    rig.w.s->after_rule = nullptr;
}

// Applies three notes as one entry. The second is refused.
static void apply_notes(struct world *w, void (*after_rule)(struct wf_op *op))
{
    static const char *const texts[] = {"first", "", "third"};
    struct wf_bytes commands[3], results[3];

    world_open(w);
    assert_int_equal(declare(w, "ricardo", "Down"), WF_OK);
    for (size_t i = 0; i < 3; i++) {
        Wf__AddNoteRequest r = WF__ADD_NOTE_REQUEST__INIT;
        r.incident_id = INC;
        r.text = texts[i];
        w->request_id = *texts[i] ? texts[i] : nullptr;
        commands[i].data = world_pack(w, "sam", &r.base, &commands[i].len);
    }
    world_pass(w, 3 * 3600); // such a step writes before the first command
    w->s->after_rule = after_rule;
    uint64_t events = count_events(w);
    assert_int_equal(world_batch(w, commands, 3, results), WF_OK);
    assert_int_equal(count_events(w), events + 2);
    for (size_t i = 0; i < 3; i++)
        free((void *)commands[i].data);
}

CASE(the_other_commands_of_the_entry_count_once)
{
    struct world early, late;

    apply_notes(&early, nullptr);
    apply_notes(&late, write_if_refused);
    g_auto(GStrv) expected = state_contents(early.s);
    g_autofree char *changes = state_changes(late.s, expected);
    assert_string_equal(changes, "");
    assert_memory_equal(early.s->meta.digest, late.s->meta.digest, WF_HASH_SIZE);
    world_close(&early);
    world_close(&late);
}

static int count_savepoints([[maybe_unused]] unsigned type, void *count,
                            [[maybe_unused]] void *statement, void *sql)
{
    *(unsigned *)count += g_str_has_prefix(sql, "SAVEPOINT");
    return 0;
}

CASE(only_a_refusal_after_a_write_costs_savepoints)
{
    unsigned savepoints = 0;

    sqlite3_trace_v2(rig.w.s->db.conn, SQLITE_TRACE_STMT, count_savepoints, &savepoints);
    assert_int_equal(declare(&rig.w, "ricardo", "Down"), WF_OK);
    assert_int_equal(note(&rig.w, "sam", ""), WF_INVALID_ARGUMENT);
    assert_int_equal(ask(nullptr, "intake", "'key_hash':" KEY ",'items':[{}]"),
                     WF_INVALID_ARGUMENT);
    assert_int_equal(savepoints, 0);
    rig.w.s->after_rule = write_if_refused;
    assert_int_equal(note(&rig.w, "sam", ""), WF_INVALID_ARGUMENT);
    assert_int_equal(savepoints, 1);
    sqlite3_trace_v2(rig.w.s->db.conn, 0, nullptr, nullptr);
}

static void refuse_spooled(struct wf_op *op)
{
    if (op->spooled && op->spooled->id == WF_PROVISIONAL + 1)
        write_and_refuse(op);
}

// Returns a packed command that triggers an alert, in base64.
static char *packed_trigger(const char *key)
{
    Wf__TriggerAlertRequest r = WF__TRIGGER_ALERT_REQUEST__INIT;
    Wf__Signal signal = WF__SIGNAL__INIT;
    size_t len;

    signal.key = signal.summary = key;
    r.service = "web";
    r.signal = &signal;
    g_autofree uint8_t *packed = world_pack(&rig.w, "ada", &r.base, &len);
    return g_base64_encode(packed, len);
}

CASE(a_refused_spooled_command_leaves_the_other_items)
{
    rig_open_in_memory();
    g_autofree char *first = packed_trigger("first");
    g_autofree char *second = packed_trigger("second");
    contact("sam", "NTFY", "");
    steps(STEP("sam", 600));
    rig.w.s->after_rule = refuse_spooled;
    ok(nullptr, "spool",
       "'items':[{'id':10000000000,'at_ms':%" PRId64 ",'region':'fra','command':'%s'},"
       "{'id':10000000001,'at_ms':%" PRId64 ",'region':'fra','command':'%s'}]",
       rig.w.now, first, rig.w.now, second);
    assert_string_equal(alert(1)->signal->key, "first");
    assert_true(g_str_has_prefix(alert(2)->signal->key, "spool/refused/"));
    assert_int_equal(recorded("A spooled command is refused"), 1);
    assert_int_equal(recorded("This must be taken back"), 0);
    rig_discard();
}

// Team b comes first, and is refused until the set's second round.
static void refuse_first_part(struct wf_op *op)
{
    if (op->cmd->request_case == WF__COMMAND__REQUEST_CREATE_TEAM &&
        strcmp(op->cmd->create_team->team->name, "b") == 0 &&
        !wf_db_int(&op->s->db, 0, "SELECT 1 FROM things WHERE name = 'a'", ""))
        write_and_refuse(op);
}

CASE(a_refused_part_of_a_change_set_can_be_tried_again)
{
    ok("ada", "stage_changes", "'name':'x','changes':[" TEAM("b") "," TEAM("a") "]");
    uint64_t events = count_events(&rig.w);
    rules_run = 0;
    rig.w.s->after_rule = refuse_first_part;
    ok("ada", "apply_changes", "'name':'x','staged':2");
    assert_int_not_equal(rules_run, 0);
    assert_int_equal(count_events(&rig.w), events + 2);
    assert_int_equal(wf_mark(&rig.w.s->db, WF_MARK_LISTED, "sam", ""), 0);
}

static void open_at_schema_9(void)
{
    int newest = world_schema;

    world_schema = WF_SCHEMA_9;
    rig_open_in_memory();
    world_schema = newest;
}

CASE(a_released_schema_keeps_the_rows_that_its_release_kept)
{
    open_at_schema_9();
    g_auto(GStrv) before = state_contents(rig.w.s);
    rig.w.s->after_rule = write_row_if_refused;
    assert_int_not_equal(ask("ada", "invite_user", " "), WF_OK);
    assert_changes(before, "");
    assert_int_not_equal(note(&rig.w, "sam", ""), WF_OK);
    assert_changes(before, "marks ");
    rig_discard();
}

CASE(a_released_schema_refuses_where_its_release_aborted)
{
    open_at_schema_9();
    g_auto(GStrv) before = state_contents(rig.w.s);
    rig.w.s->after_rule = write_if_refused;
    assert_int_not_equal(note(&rig.w, "sam", ""), WF_OK);
    assert_changes(before, "");
    rig_discard();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(every_command_is_taken_back),
        cmocka_unit_test(the_other_commands_of_the_entry_count_once),
        PAGING_TEST(only_a_refusal_after_a_write_costs_savepoints),
        cmocka_unit_test(a_refused_spooled_command_leaves_the_other_items),
        PAGING_TEST(a_refused_part_of_a_change_set_can_be_tried_again),
        cmocka_unit_test(a_released_schema_keeps_the_rows_that_its_release_kept),
        cmocka_unit_test(a_released_schema_refuses_where_its_release_aborted),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
