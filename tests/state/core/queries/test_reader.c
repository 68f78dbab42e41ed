// SPDX-License-Identifier: Apache-2.0
// Readers on threads of their own, while the writer applies and once replaces the whole state.
#include "world.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/limits/api.h"
#include "state/core/queries/reader.h"

enum { READERS = 3, BATCHES = 150, PER_BATCH = 20 };

struct reading {
    struct wf_state_reader *r;
    atomic_bool *stop;
    uint64_t reads;
    char failure[256]; // cmocka may only fail on its own thread
};

static void note_failure(struct reading *g, const char *what, const struct wf_err *err)
{
    if (g->failure[0] == '\0')
        snprintf(g->failure, sizeof g->failure, "%s: %.200s", what, err->msg);
}

static void ask(struct reading *g, const ProtobufCMessage *request, const char *what)
{
    ProtobufCMessage *answer;
    struct wf_err err;

    if (wf_state_query(g->r, request, &answer, &err) != WF_OK)
        note_failure(g, what, &err);
}

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

static void search(struct reading *g)
{
    const struct wf_state_limit no_limit = {never, NULL};
    Wf__SearchEventsRequest q = WF__SEARCH_EVENTS_REQUEST__INIT;
    ProtobufCMessage *answer;
    struct wf_err err;
    bool complete;

    q.query = "note";
    if (wf_state_index(g->r, &no_limit, &complete, &err) != WF_OK ||
        wf_state_search(g->r, &q.base, &no_limit, &answer, &err) != WF_OK)
        note_failure(g, "search", &err);
}

static void *read_on(void *ctx)
{
    struct reading *g = ctx;
    Wf__GetBriefRequest brief = WF__GET_BRIEF_REQUEST__INIT;
    struct wf_err err = {.msg = "went back"};
    uint64_t before = 0, now;

    brief.incident_id = INC;
    do {
        if (wf_state_reader_applied(g->r, &now, &err) != WF_OK || now < before)
            note_failure(g, "applied", &err);
        before = now;
        ask(g, &brief.base, "brief");
        if (g->reads++ % 8 == 0)
            search(g);
    } while (!atomic_load(g->stop) && g->failure[0] == '\0');
    return NULL;
}

static void write_on(struct world *w)
{
    struct wf_bytes commands[PER_BATCH], results[PER_BATCH];
    Wf__AddNoteRequest r = WF__ADD_NOTE_REQUEST__INIT;
    struct wf_state_image *image;
    char path[128];
    uint8_t hash[WF_HASH_SIZE];
    uint64_t size;

    r.incident_id = INC;
    r.text = "a note";
    commands[0].data = world_pack(w, "sam", &r.base, &commands[0].len);
    for (int i = 1; i < PER_BATCH; i++)
        commands[i] = commands[0];
    snprintf(path, sizeof path, "%s/image", w->dir);
    for (int i = 0; i < BATCHES; i++) {
        assert_int_equal(world_batch(w, commands, PER_BATCH, results), WF_OK);
        if (i % 50 == 25) {
            assert_int_equal(wf_state_image_begin(w->s, &image, &w->err), WF_OK);
            assert_int_equal(wf_state_image_write(image, path, &size, hash, &w->err), WF_OK);
            wf_state_image_end(image);
            assert_int_equal(wf_state_install(w->s, path, &w->err), WF_OK);
            assert_int_equal(wf_state_checkpoint(w->dir, &w->err), WF_OK);
        }
    }
    free((void *)commands[0].data);
}

static void readers_go_along(void **state)
{
    struct world w;
    struct reading g[READERS] = {0};
    pthread_t threads[READERS];
    atomic_bool stop = false;

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    for (int i = 0; i < READERS; i++) {
        g[i].stop = &stop;
        assert_int_equal(wf_state_reader_open(&g[i].r, w.s, &w.err), WF_OK);
        assert_int_equal(pthread_create(&threads[i], NULL, read_on, &g[i]), 0);
    }
    write_on(&w);
    atomic_store(&stop, true);
    for (int i = 0; i < READERS; i++) {
        pthread_join(threads[i], NULL);
        wf_state_reader_close(g[i].r);
        if (g[i].failure[0] != '\0')
            fail_msg("%s", g[i].failure);
        assert_true(g[i].reads > 0);
    }
    assert_int_equal(incident(&w, INC)->last_seq, count_events(&w));
    world_close(&w);
}

static off_t wal_bytes(const struct world *w)
{
    char path[300];
    struct stat st;

    snprintf(path, sizeof path, "%s/state.db-wal", w->dir);
    assert_int_equal(stat(path, &st), 0);
    return st.st_size;
}

static void long_reads_give_way_to_the_wal(void **state)
{
    struct wf_state_reader *other;
    struct world w;

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "x");
    assert_int_equal(wf_state_reader_open(&other, w.s, NULL), WF_OK);
    bool begun = wf_reader_begin(other);
    assert_true(wf_db_int(other->db, 0, "SELECT count(*) FROM events", "") > 0);
    assert_int_equal(wf_state_give_way(w.r, &w.err), WF_OK);
    while (wal_bytes(&w) < WF_WAL_BYTES / 100 * 101)
        assert_int_equal(note(&w, "sam", "more"), WF_OK);
    assert_int_equal(wf_state_give_way(w.r, &w.err), WF_RESOURCE_EXHAUSTED);
    assert_int_equal(wf_reader_end(other, begun, WF_OK, &w.err), WF_OK);
    assert_int_equal(wf_state_give_way(w.r, &w.err), WF_OK);
    note(&w, "sam", "more");
    assert_true(wal_bytes(&w) <= WF_WAL_BYTES);
    wf_state_reader_close(other);
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(readers_go_along),
        cmocka_unit_test(long_reads_give_way_to_the_wal),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
