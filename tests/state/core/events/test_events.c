// SPDX-License-Identifier: Apache-2.0
// The chain, and that it shows what was done to it behind the state's back.
#include "world.h"

#include <sqlite3.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "state/apply.h"
#include "state/core/db/savepoint.h"
#include "state/core/machine.h"
#include "state/incident/notes.h"
#include "cluster/vfs/vfs.h"

static void sql(const struct world *w, const char *text)
{
    char path[128], *message = NULL;
    sqlite3 *db;

    snprintf(path, sizeof path, "%s/state.db", w->dir);
    assert_int_equal(sqlite3_open_v2(path, &db, SQLITE_OPEN_READWRITE, wf_sums_vfs()), SQLITE_OK);
    if (sqlite3_exec(db, text, NULL, NULL, &message) != SQLITE_OK)
        fail_msg("%s: %s", text, message);
    sqlite3_close(db);
}

static uint64_t broken(struct world *w, uint64_t *events)
{
    uint64_t seq;
    uint8_t head[WF_HASH_SIZE];

    assert_int_equal(wf_state_verify(w->r, events, &seq, head, &w->err), WF_OK);
    return seq;
}

struct chain {
    uint8_t head[WF_HASH_SIZE];
    uint64_t seq;
};

static bool next_link(void *ctx, uint64_t seq, const uint8_t *canonical, size_t len,
                      const uint8_t hash[WF_HASH_SIZE])
{
    struct chain *c = ctx;
    Wf__Event *e = wf__event__unpack(NULL, len, canonical);
    uint8_t *again = malloc(len);

    assert_int_equal(seq, c->seq + 1);
    assert_non_null(e);
    assert_int_equal(e->seq, seq);
    assert_int_equal(wf__event__pack(e, again), len);
    assert_memory_equal(again, canonical, len);
    wf_hash_pair(c->head, WF_HASH_SIZE, canonical, len, c->head);
    assert_memory_equal(c->head, hash, WF_HASH_SIZE);
    c->seq = seq;
    wf__event__free_unpacked(e, NULL);
    free(again);
    return true;
}

static void anybody_can_follow_the_chain(void **state)
{
    struct world w;
    struct chain c = {{0}, 0};
    uint8_t head[WF_HASH_SIZE];
    uint64_t events, seq;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    for (int i = 0; i < 20; i++)
        note(&w, "sam", "x");
    assert_int_equal(wf_state_events(w.r, "", 0, 1000, next_link, &c, &w.err), WF_OK);
    assert_int_equal(c.seq, count_events(&w));
    assert_int_equal(wf_state_verify(w.r, &events, &seq, head, &w.err), WF_OK);
    assert_int_equal(seq, 0);
    assert_int_equal(events, c.seq);
    assert_memory_equal(head, c.head, WF_HASH_SIZE);
    Wf__Event *e = newest_event(&w);
    assert_memory_equal(e->hash.data, head, WF_HASH_SIZE);
    world_close(&w);
}

static bool count_two(void *ctx, uint64_t seq, const uint8_t *canonical, size_t len,
                      const uint8_t hash[WF_HASH_SIZE])
{
    (void)seq, (void)canonical, (void)len, (void)hash;
    return ++*(int *)ctx < 2;
}

static void events_are_filtered_and_stopped(void **state)
{
    struct world w;
    int n = 0;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    declare(&w, "ricardo", "y");
    assert_int_equal(wf_state_events(w.r, "", 0, 100, count_two, &n, &w.err), WF_OK);
    assert_int_equal(n, 2);
    n = -100;
    assert_int_equal(wf_state_events(w.r, "INC-2", 0, 100, count_two, &n, &w.err), WF_OK);
    assert_int_equal(n, -98);
    n = -100;
    assert_int_equal(wf_state_events(w.r, "INC-9", 0, 100, count_two, &n, &w.err), WF_OK);
    assert_int_equal(n, -100);
    Wf__ListEventsRequest r = WF__LIST_EVENTS_REQUEST__INIT;
    r.incident_id = "INC-1";
    r.page_size = 1;
    Wf__ListEventsResponse *a = query(&w, &r.base);
    assert_int_equal(a->n_events, 1);
    assert_string_not_equal(a->next_page_token, "");
    char token[32];
    snprintf(token, sizeof token, "%s", a->next_page_token);
    r.page_token = token;
    a = query(&w, &r.base);
    assert_int_equal(a->n_events, 1);
    assert_string_equal(a->next_page_token, "");
    r.page_token = "";
    r.page_size = 0;
    r.before_seq = strtoull(token, NULL, 10);
    a = query(&w, &r.base); // before its first: none
    assert_int_equal(a->n_events, 0);
    r.before_seq++;
    r.newest_first = true;
    a = query(&w, &r.base);
    assert_int_equal(a->n_events, 1);
    r.after_seq = r.before_seq - 1;
    a = query(&w, &r.base);
    assert_int_equal(a->n_events, 0);
    world_close(&w);
}

static void flip(const struct world *w, const char *column, unsigned seq, int at)
{
    char path[128];
    sqlite3 *db;
    sqlite3_blob *blob;
    uint8_t byte;

    snprintf(path, sizeof path, "%s/state.db", w->dir);
    assert_int_equal(sqlite3_open_v2(path, &db, SQLITE_OPEN_READWRITE, wf_sums_vfs()), SQLITE_OK);
    assert_int_equal(sqlite3_blob_open(db, "main", "events", column, seq, 1, &blob), SQLITE_OK);
    assert_int_equal(sqlite3_blob_read(blob, &byte, 1, at), SQLITE_OK);
    byte ^= 0x20;
    assert_int_equal(sqlite3_blob_write(blob, &byte, 1, at), SQLITE_OK);
    sqlite3_blob_close(blob);
    sqlite3_close(db);
}

// Every byte of every column of one event, one at a time.
static void a_flipped_byte_anywhere_is_found(void **state)
{
    static const struct {
        const char *column;
        int bytes;
    } numbers[] = {{"incident", 1}, {"at", 6}, {"kind", 1}};
    struct world w;
    char text[256];
    uint64_t events;

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    note(&w, "sam", "hello");
    unsigned seq = (unsigned)count_events(&w) - 1;
    Wf__ListEventsRequest r = WF__LIST_EVENTS_REQUEST__INIT;
    r.after_seq = seq - 1;
    r.page_size = 1;
    Wf__ListEventsResponse *a = query(&w, &r.base);
    size_t len = wf__event__get_packed_size(a->events[0]) - WF_HASH_SIZE - 3;
    assert_int_equal(broken(&w, &events), 0);
    for (size_t i = 0; i < 3; i++)
        for (int k = 0; k < numbers[i].bytes; k++) {
            snprintf(text, sizeof text, "UPDATE events SET %s = %s + (1 << %d) WHERE seq = %u",
                     numbers[i].column, numbers[i].column, 8 * k, seq);
            sql(&w, text);
            assert_int_equal(broken(&w, &events), seq);
            snprintf(text, sizeof text, "UPDATE events SET %s = %s - (1 << %d) WHERE seq = %u",
                     numbers[i].column, numbers[i].column, 8 * k, seq);
            sql(&w, text);
        }
    for (size_t i = 0; i < len + WF_HASH_SIZE; i++)
        for (int again = 0; again < 2; again++) { // flipped, and back
            flip(&w, i < len ? "canonical" : "hash", seq, (int)(i < len ? i : i - len));
            assert_int_equal(broken(&w, &events), again == 0 ? seq : 0);
        }
    world_close(&w);
}

static void a_command_sees_the_events_of_its_own_entry(void **state)
{
    enum { N = 30, CORRECTS = 11 };
    static char large[WF_BODY_MAX];
    struct wf_bytes commands[N], results[N];
    struct world w;
    uint64_t events;

    (void)state;
    memset(large, 'x', sizeof large - 1);
    world_open(&w);
    declare(&w, "ricardo", "x");
    uint64_t before = count_events(&w);
    for (unsigned i = 0; i < N; i++) {
        Wf__AddNoteRequest add = WF__ADD_NOTE_REQUEST__INIT;
        Wf__CorrectEventRequest correct = WF__CORRECT_EVENT_REQUEST__INIT;

        add.incident_id = correct.incident_id = "INC-1";
        add.text = correct.text = i >= 22 && i < 27 ? large : "x";
        correct.seq = before + i; // the note just before
        commands[i].data =
            world_pack(&w, "sam", i == CORRECTS ? &correct.base : &add.base, &commands[i].len);
    }
    // An entry that fails at its end leaves none of its events behind.
    struct wf_state_batch other = {.index = wf_state_applied(w.s) + 1,
                                   .term = 1,
                                   .time = w.now,
                                   .commands = commands,
                                   .n = N,
                                   .digest = (uint8_t[WF_HASH_SIZE]){0}};
    assert_int_equal(wf_state_apply(w.s, &other, results, &w.err), WF_DATA_LOSS);
    assert_int_equal(count_events(&w), before);
    assert_int_equal(world_batch(&w, commands, N, results), WF_OK);
    assert_int_equal(broken(&w, &events), 0);
    assert_int_equal(events, before + N);
    for (unsigned i = 0; i < N; i++)
        free((void *)commands[i].data);
    world_close(&w);
}

static void what_is_taken_back_takes_only_its_own_events(void **state)
{
    static const Wf__Command command = WF__COMMAND__INIT;
    Wf__Actor actor = WF__ACTOR__INIT;
    struct world w;
    uint64_t events;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "x");
    uint64_t before = count_events(&w);
    struct wf_op op = {
        .s = w.s, .arena = &w.s->arena, .time = w.now, .cmd = &command, .actor = &actor};
    wf_db_run(&w.s->db, "BEGIN", "");
    int64_t rows = wf_db_changed(&w.s->db);
    wf_note_append(&op, 1, "stays");
    assert_int_equal(wf_db_changed(&w.s->db), rows + 1);
    struct wf_meta meta = wf_apply_try(&op);
    wf_note_append(&op, 1, "goes");
    wf_apply_take_back(&op, &meta);
    wf_note_append(&op, 1, "stays, too");
    wf_meta_save(&w.s->db, &w.s->meta);
    wf_db_run(&w.s->db, "COMMIT", "");
    assert_int_equal(broken(&w, &events), 0);
    assert_int_equal(events, before + 2);
    world_close(&w);
}

static void missing_events_are_found(void **state)
{
    struct world w;
    uint64_t events;
    char text[96];

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    note(&w, "sam", "hello");
    unsigned last = (unsigned)count_events(&w);
    snprintf(text, sizeof text, "DELETE FROM events WHERE seq = %u", last);
    sql(&w, text);
    assert_int_equal(broken(&w, &events), last);
    assert_int_equal(events, last - 1);
    sql(&w, "DELETE FROM events WHERE seq = 1");
    assert_int_equal(broken(&w, &events), 1);
    wf__result__free_unpacked(w.result, NULL);
    wf_state_reader_close(w.r);
    wf_state_close(w.s);
    assert_int_equal(wf_state_open(&w.s, w.dir, &w.err), WF_DATA_LOSS);
    assert_non_null(strstr(w.err.msg, "newest event"));
    sql(&w, "DROP TABLE resolves");
    assert_int_equal(wf_state_open(&w.s, w.dir, &w.err), WF_FAILED_PRECONDITION);
    assert_string_equal(w.err.reason, "OTHER_TABLES");
    sql(&w, "PRAGMA user_version = 99");
    assert_int_equal(wf_state_open(&w.s, w.dir, &w.err), WF_FAILED_PRECONDITION);
    assert_string_equal(w.err.reason, "SCHEMA_NEWER");
    char command[96];
    snprintf(command, sizeof command, "head -c 9000 /dev/zero > %s/state.db", w.dir);
    assert_int_equal(system(command), 0);
    assert_int_equal(wf_state_open(&w.s, w.dir, &w.err), WF_DATA_LOSS);
    snprintf(command, sizeof command, "rm -rf '%s'", w.dir);
    assert_int_equal(system(command), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(anybody_can_follow_the_chain),
        cmocka_unit_test(events_are_filtered_and_stopped),
        cmocka_unit_test(a_flipped_byte_anywhere_is_found),
        cmocka_unit_test(a_command_sees_the_events_of_its_own_entry),
        cmocka_unit_test(what_is_taken_back_takes_only_its_own_events),
        cmocka_unit_test(missing_events_are_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
