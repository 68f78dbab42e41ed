// SPDX-License-Identifier: Apache-2.0
// links: wf_tests_state -Wl,--wrap=sqlite3_prepare_v3
// The bytes as Commands into a state in memory, and nothing crashes. If they add events, they are
// applied a second time: both times come to the same, and the chain holds.
// A command is a little-endian length of two bytes and that many bytes; the last
// may be shorter.
//
// The state is opened once. Each run is a transaction around those of its entries, which are savepoints
// here, and is rolled back.
#include <string.h>

#include "../state/generate.h"
#include "base/assert.h"
#include "state/core/machine.h"
#include "state/state.h"
#include "watchfire/internal/v1/command.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

// A check of the chain reads the whole record, which takes longer than a run.
enum { VERIFY_EVERY = 16 };

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t max, unsigned seed);
__attribute__((weak)) size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t max);

int __real_sqlite3_prepare_v3(sqlite3 *db, const char *sql, int n, unsigned flags,
                              sqlite3_stmt **out, const char **tail);
int __wrap_sqlite3_prepare_v3(sqlite3 *db, const char *sql, int n, unsigned flags,
                              sqlite3_stmt **out, const char **tail);

int __wrap_sqlite3_prepare_v3(sqlite3 *db, const char *sql, int n, unsigned flags,
                              sqlite3_stmt **out, const char **tail)
{
    static const char *const inner[][2] = {{"BEGIN IMMEDIATE", "SAVEPOINT entry"},
                                           {"COMMIT", "RELEASE entry"},
                                           {"ROLLBACK", "ROLLBACK TO entry"}};
    for (unsigned i = 0; i < 3; i++)
        if (strcmp(sql, inner[i][0]) == 0)
            sql = inner[i][1];
    return __real_sqlite3_prepare_v3(db, sql, n, flags, out, tail);
}

static void apply(struct wf_state *s, const uint8_t *data, size_t len, wf_unix_ms now)
{
    struct wf_bytes c = {data, len}, r;
    struct wf_err err;
    int rc = wf_state_apply(
        s,
        &(struct wf_state_batch){
            .index = wf_state_applied(s) + 1, .term = 1, .time = now, .commands = &c, .n = 1},
        &r, &err);

    WF_ASSERT(rc == WF_OK || wf_reason_is(err.reason, WF_WHY_COMMAND_NEWER) ||
              wf_reason_is(err.reason, WF_WHY_SCHEMA_NEWER));
    if (rc != WF_OK)
        return;
    Wf__Result *result = wf__result__unpack(NULL, r.len, r.data);
    WF_ASSERT(result && result->code < WF_CODE_MAX_);
    WF_ASSERT(result->code == 0 || result->detail);
    wf__result__free_unpacked(result, NULL);
}

// Opens a state in which some people have begun some incidents.
static struct wf_state *begin(void)
{
    struct wf_state *s;
    struct wf_err err;
    struct generator g;
    struct generated batch;

    WF_ASSERT(wf_state_open(&s, NULL, &err) == WF_OK);
    generate_begin(&g, 1);
    for (int i = 0; i < 50; i++) {
        generate_batch(&g, &batch);
        for (unsigned k = 0; k < batch.n; k++)
            apply(s, batch.commands[k].data, batch.commands[k].len, 1 + i);
    }
    generate_end(&g);
    return s;
}

static void run(struct wf_state *s, const uint8_t *data, size_t size)
{
    wf_unix_ms now = 1000;

    while (size > 2) {
        size_t len = (size_t)data[0] | (size_t)data[1] << 8;
        data += 2;
        size -= 2;
        len = len < size ? len : size;
        apply(s, data, len, now);
        struct wf_bytes tick = wf_state_tick(s);
        now += 200 * 1000;
        if (wf_state_next_due(s) <= now)
            apply(s, tick.data, tick.len, now);
        data += len;
        size -= len;
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct wf_state *s;
    static struct wf_state_reader *r;
    struct wf_err err;
    uint8_t digest[2][WF_HASH_SIZE], head[WF_HASH_SIZE];
    uint64_t events, broken;

    if (!s) {
        s = begin();
        WF_ASSERT(wf_state_reader_open(&r, s, &err) == WF_OK);
    }
    const uint64_t before = wf_state_last_seq(s);
    for (int i = 0; i < 2; i++) {
        wf_db_run(&s->db, "SAVEPOINT run", "");
        run(s, data, size);
        wf_state_digest(s, digest[i]);
        bool wrote = wf_state_last_seq(s) != before;
        if (i == 1 && digest[1][0] % VERIFY_EVERY == 0) {
            WF_ASSERT(wf_state_verify(r, &events, &broken, head, &err) == WF_OK);
            WF_ASSERT(broken == 0 && events == wf_state_last_seq(s));
        }
        wf_db_run(&s->db, "ROLLBACK TO run", "");
        wf_db_run(&s->db, "RELEASE run", "");
        wf_state_load(s);
        if (i == 0 && !wrote)
            return 0;
    }
    WF_ASSERT(memcmp(digest[0], digest[1], WF_HASH_SIZE) == 0);
    return 0;
}

// Every other change adds commands such as people send, which chance alone hardly makes.
size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t max, unsigned seed)
{
    struct generator g;
    struct generated batch;

    if (seed % 2 == 0)
        return LLVMFuzzerMutate(data, size, max);
    generate_begin(&g, seed);
    g.made = 1; // no genesis
    generate_batch(&g, &batch);
    for (unsigned i = 0; i < batch.n && size + 2 + batch.commands[i].len <= max; i++) {
        size_t len = batch.commands[i].len;
        data[size] = (uint8_t)len;
        data[size + 1] = (uint8_t)(len >> 8);
        memcpy(data + size + 2, batch.commands[i].data, len);
        size += 2 + len;
    }
    generate_end(&g);
    return size;
}
