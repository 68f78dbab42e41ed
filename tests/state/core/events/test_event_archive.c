// SPDX-License-Identifier: Apache-2.0
// Archiving changes nothing that readers see. Redaction keeps the chain valid, and hides no other change.
#include <stdio.h>
#include <string.h>

#include "paging_rig.h"
#include "state/core/events/event_rewrite.h"
#include "state/core/events/event_store.h"
#include "state/core/events/event_verify.h"
#include "state/core/events/events.h"
#include "state/core/queries/reader.h"
#include "query/reports/report.h"

enum { DAY = 86400, ALERTS = 600 };

#define DB          (&rig.w.s->db)
#define NUMBER(sql) wf_db_int(DB, 0, sql, "")
#define LIVE(text)                                                                                 \
    NUMBER("SELECT count(*) FROM events WHERE instr(canonical, CAST('" text "' AS BLOB))")

static bool never(void *ctx)
{
    (void)ctx;
    return false;
}

static const struct wf_state_limit UNLIMITED = {never, NULL};

// ALT-1 stays open. The others are resolved, with incident notes between them.
static void write_history(void)
{
    ok("ada", "update_service", "'service':{'name':'web','shadow':true},'update_mask':'shadow'");
    contact("sam", "SMS", "");
    contact("ada", "SMS", "");
    steps(STEP("sam", 300));
    assert_int_equal(declare(&rig.w, "ricardo", "Outage"), WF_OK);
    fire("open");
    for (int i = 0; i < ALERTS; i++) {
        fire("old");
        assert_int_equal(intake("RESOLVE", "old"), WF_OK);
        if (i % 100 == 0)
            assert_int_equal(note(&rig.w, "sam", "timeline"), WF_OK);
    }
    until(9 * DAY);
    recorded(""); // the unanswered alert's failures are expected
}

static void archive_history(void)
{
    write_history();
    ok("ada", "set_event_archive", "'days':8");
    until(9 * DAY + 60);
}

static uint64_t broken_seq(void)
{
    uint64_t events, broken;
    uint8_t head[WF_HASH_SIZE];

    assert_int_equal(wf_state_verify(rig.w.r, &events, &broken, head, &rig.w.err), WF_OK);
    return broken;
}

// --- archiving ----------------------------------------------------------------------------------

static void hash_message(struct wf_hash *h, const ProtobufCMessage *m)
{
    struct wf_bytes packed = wf_arena_pack(&rig.w.r->arena, m);

    wf_hash_update(h, packed.data, packed.len);
}

static bool hash_event(void *ctx, uint64_t seq, const uint8_t *canonical, size_t len,
                       const uint8_t hash[WF_HASH_SIZE])
{
    wf_hash_u64(ctx, seq);
    wf_hash_update(ctx, canonical, len);
    wf_hash_update(ctx, hash, WF_HASH_SIZE);
    return true;
}

static void hash_pages(struct wf_hash *h, bool newest_first)
{
    Wf__ListEventsRequest list = WF__LIST_EVENTS_REQUEST__INIT;
    char token[64] = "";
    size_t n = 0;

    list.newest_first = newest_first;
    list.after_seq = 300;
    list.page_token = token;
    do {
        const Wf__ListEventsResponse *page = query(&rig.w, &list.base);
        hash_message(h, &page->base);
        n += page->n_events;
        snprintf(token, sizeof token, "%s", page->next_page_token);
    } while (token[0] != '\0');
    assert_int_equal(n, wf_state_last_seq(rig.w.s) - list.after_seq);
}

static int utc(const char *name, wf_unix_ms from, wf_unix_ms to, struct wf_zone *out,
               struct wf_err *err)
{
    (void)name, (void)from, (void)to, (void)err;
    *out = (struct wf_zone){.n = 1};
    return WF_OK;
}

// Hashes the export, the event list, a notification log and a report.
static void hash_reads(uint8_t out[WF_HASH_SIZE])
{
    const struct wf_report_ask report_ask = {"ada", rig.w.now, UNLIMITED, utc};
    Wf__GetShadowReportRequest report = WF__GET_SHADOW_REPORT_REQUEST__INIT;
    Wf__ProveAlertRequest prove = WF__PROVE_ALERT_REQUEST__INIT;
    ProtobufCMessage *response;
    Google__Protobuf__Timestamp end;
    struct wf_hash h;

    wf_hash_init(&h);
    assert_int_equal(wf_state_events(rig.w.r, "", 0, UINT32_MAX, hash_event, &h, NULL), WF_OK);
    hash_pages(&h, false);
    hash_pages(&h, true);
    prove.alert_id = "ALT-200";
    hash_message(&h, query(&rig.w, &prove.base));
    wf_timestamp_init(&end, rig.began + 1000LL * DAY);
    report.ends_at = &end;
    report.days = 30;
    assert_int_equal(wf_state_report(rig.w.r, &report_ask, &report.base, &response, NULL), WF_OK);
    assert_int_equal(((Wf__GetShadowReportResponse *)response)->total->alerts, ALERTS + 1);
    hash_message(&h, response);
    wf_hash_final(&h, out);
}

static int64_t used_pages(struct wf_db *db)
{
    return wf_db_int(db, 0, "PRAGMA page_count", "") -
           wf_db_int(db, 0, "PRAGMA freelist_count", "");
}

static void archiving_saves_space_and_changes_no_read(void **state)
{
    uint8_t before[WF_HASH_SIZE], after[WF_HASH_SIZE], noted[WF_HASH_SIZE];

    (void)state;
    write_history();
    assert_int_equal(wf_archive_totals(DB).events, 0);
    assert_int_equal(ask("sam", "set_event_archive", "'days':8"), WF_PERMISSION_DENIED);
    assert_int_equal(ask("ada", "set_event_archive", "'days':7"), WF_INVALID_ARGUMENT);
    ok("ada", "set_event_archive", "'days':8");
    hash_reads(before);
    assert_true(wf_event_hash(DB, 500, noted));
    int64_t pages = used_pages(DB);

    until(9 * DAY); // one tick
    assert_in_range(wf_archive_totals(DB).events, 1, 4 * WF_BLOCK_SLOTS);
    hash_reads(after);
    assert_memory_equal(before, after, WF_HASH_SIZE);
    world_reopen(&rig.w);
    until(9 * DAY + 60);
    hash_reads(after);
    assert_memory_equal(before, after, WF_HASH_SIZE);
    assert_int_equal(broken_seq(), 0);
    assert_int_equal(wf_state_check_place(rig.w.r, 500, noted, NULL), WF_OK);
    assert_true(wf_state_has_event(rig.w.s, 500, noted));
    assert_false(wf_state_has_event(rig.w.s, 501, noted));

    struct wf_archive_size size = wf_archive_totals(DB);
    assert_true(size.events >= 2 * ALERTS && size.bytes * 5 < size.original_bytes);
    assert_int_equal(size.events + NUMBER("SELECT count(*) FROM events"),
                     wf_state_last_seq(rig.w.s));
    assert_true((pages - used_pages(DB)) * NUMBER("PRAGMA page_size") >
                size.original_bytes * 3 / 4);
}

static void an_alert_stays_live_until_its_resolve_is_old(void **state)
{
    (void)state;
    archive_history();
    int64_t open = LIVE("ALT-1");
    assert_true(open > 0 && LIVE("ALT-2") == 0);
    act("sam", "resolve", 1);
    until(16 * DAY);
    assert_true(LIVE("ALT-1") > open);
    ok("ada", "set_event_archive", "'days':0");
    ok("ada", "set_retention", "'days':8");
    until(20 * DAY);
    assert_true(!alert(1) && LIVE("ALT-1") > open);
    ok("ada", "set_event_archive", "'days':8");
    until(21 * DAY);
    assert_int_equal(LIVE("ALT-1"), 0);
    assert_int_equal(LIVE("timeline"), ALERTS / 100);
    assert_int_equal(broken_seq(), 0);
    assert_int_equal(wf_archive_totals(DB).bytes,
                     NUMBER("SELECT sum(length(data)) FROM event_archive"));
}

static void the_newest_event_stays_live(void **state)
{
    (void)state;
    archive_history();
    act("sam", "resolve", 1);
    until(20 * DAY);
    assert_int_equal(LIVE("ALT-1"), 1);
    world_reopen(&rig.w);
    assert_int_equal(broken_seq(), 0);
}

static const Wf__SearchEventsResponse *search(const char *words)
{
    Wf__SearchEventsRequest request = WF__SEARCH_EVENTS_REQUEST__INIT;
    ProtobufCMessage *response;
    bool complete;

    request.query = words;
    assert_int_equal(wf_state_index(rig.w.r, &UNLIMITED, &complete, &rig.w.err), WF_OK);
    assert_true(complete);
    assert_int_equal(wf_state_search(rig.w.r, &request.base, &UNLIMITED, &response, &rig.w.err),
                     WF_OK);
    return (const void *)response;
}

static void archived_events_leave_the_search_index(void **state)
{
    (void)state;
    write_history();
    assert_true(search("ALT-200")->n_hits > 0);
    int64_t pages = used_pages(&rig.w.r->search.db);
    ok("ada", "set_event_archive", "'days':8");
    until(10 * DAY);
    assert_int_equal(search("ALT-200")->n_hits, 0);
    assert_int_equal(search("ALT-200")->archived_events, wf_archive_totals(DB).events);
    assert_int_equal(search("timeline")->n_hits, ALERTS / 100);
    assert_in_range(used_pages(&rig.w.r->search.db), 1, pages - 1);
}

// --- redaction ----------------------------------------------------------------------------------

// Replaces the text of n events, and returns the pinning event.
static uint64_t redact(uint64_t first, size_t n, const char *text)
{
    static const Wf__Command command = WF__COMMAND__INIT;
    static const Wf__Actor actor = WF__ACTOR__INIT;
    Wf__NoteAdded reason = WF__NOTE_ADDED__INIT;
    struct wf_state *s = rig.w.s;
    struct wf_op op = {
        .s = s, .arena = &s->arena, .time = rig.w.now, .cmd = &command, .actor = &actor};
    struct wf_event_rewrite rewrite = {0};

    wf_db_exec(DB, "BEGIN");
    while (n-- > 0) {
        Wf__Event *e = wf_event_read(DB, op.arena, first + n);
        e->text = text;
        wf_event_rewrite_add(&rewrite, e);
    }
    Wf__Event *pinning = wf_event_new(&op, WF__EVENT__WHAT_NOTE, "redacted");
    pinning->note = &reason;
    uint64_t seq = wf_event_rewrite_commit(&op, &rewrite, 0, pinning);
    wf_meta_save(DB, &s->meta);
    wf_db_run(DB, "COMMIT", "");
    assert_false(DB->broken);
    return seq;
}

static Wf__Event *event(uint64_t seq)
{
    return wf_event_read(DB, &rig.w.s->arena, seq);
}

// Stores a live event without a pin.
static void overwrite(const Wf__Event *e)
{
    Wf__Event canonical = *e;

    canonical.hash.len = 0;
    struct wf_bytes bytes = wf_arena_pack(&rig.w.s->arena, &canonical.base);
    wf_db_run(DB, "UPDATE events SET canonical = ?, hash = ? WHERE seq = ?", "bbi", bytes.data,
              bytes.len, e->hash.data, e->hash.len, (int64_t)e->seq);
}

static uint64_t broken_seq_with(const Wf__Event *changed)
{
    const Wf__Event *stored = event(changed->seq);

    overwrite(changed);
    uint64_t seq = broken_seq();
    overwrite(stored);
    assert_int_equal(broken_seq(), 0);
    return seq;
}

static void redactions_verify_and_keep_earlier_heads(void **state)
{
    struct wf_event_chain chain = {0};
    uint64_t last = wf_state_last_seq(rig.w.s);
    uint8_t head[WF_HASH_SIZE];

    (void)state;
    wf_state_head(rig.w.s, head);
    uint64_t first_pin = redact(1, last, "once");
    uint64_t second_pin = redact(last, 2, "twice"); // includes the first pinning event
    assert_int_equal(wf_state_verify_chain(rig.w.r, &chain, NULL), WF_OK);
    assert_int_equal(chain.broken_seq, 0);
    assert_int_equal(chain.n_gaps, last + 1);
    assert_int_equal(chain.n_redactions, 2);
    assert_int_equal(chain.redactions[1].seq, second_pin);
    assert_int_equal(chain.redactions[1].events[1], first_pin);
    wf_event_chain_free(&chain);
    assert_string_equal(event(last)->text, "twice");
    assert_true(wf_state_has_event(rig.w.s, last, head));
}

static void a_redaction_hides_no_other_change(void **state)
{
    (void)state;
    const Wf__Event *original = event(5);
    redact(5, 1, "once");
    const Wf__Event *once = event(5);
    uint64_t pin = redact(5, 1, "twice");
    assert_int_equal(broken_seq_with(original), 5);
    assert_int_equal(broken_seq_with(once), 5);

    Wf__Event *e = event(5);
    e->text = "other remains";
    assert_int_equal(broken_seq_with(e), 5);

    e = event(7); // a gap without a pin
    for (e->redacted_by = 1; e->redacted_by <= pin + 1; e->redacted_by++)
        assert_int_equal(broken_seq_with(e), 7);

    e = event(4); // a change before the gap, with a matching hash
    e->text = "changed";
    e->hash.len = 0;
    struct wf_bytes bytes = wf_arena_pack(&rig.w.s->arena, &e->base);
    wf_hash_pair(event(3)->hash.data, WF_HASH_SIZE, bytes.data, bytes.len, e->hash.data);
    e->hash.len = WF_HASH_SIZE;
    assert_int_equal(broken_seq_with(e), 5);

    e = event(pin);
    e->n_pins = 0;
    assert_int_equal(broken_seq_with(e), pin);
}

static void redaction_reaches_the_archive(void **state)
{
    static char long_text[WF_BLOCK_EVENT_MAX + 1];

    (void)state;
    write_history();
    redact(100, 3, "before archiving");
    ok("ada", "set_event_archive", "'days':8");
    until(10 * DAY);
    int64_t archived = wf_archive_totals(DB).events;
    redact(400, WF_EVENT_REWRITE_MAX, "in two blocks");
    assert_int_equal(recorded("before archiving"), 3);
    assert_int_equal(recorded("in two blocks"), WF_EVENT_REWRITE_MAX);
    assert_int_equal(wf_archive_totals(DB).events, archived);

    memset(long_text, 'x', WF_BLOCK_EVENT_MAX);
    redact(101, 1, long_text);
    until(12 * DAY);
    assert_string_equal(event(101)->text, long_text);
    assert_int_equal(wf_archive_totals(DB).events, archived - 1);
    assert_int_equal(broken_seq(), 0);
}

static void changes_to_the_archive_are_detected(void **state)
{
    uint8_t head[WF_HASH_SIZE];
    uint64_t events, broken;

    (void)state;
    archive_history();
    struct wf_archive_cursor archive = {.db = DB};
    struct wf_event_slot slot = *wf_archive_get(&archive, 700);
    Wf__Event *e = event(700);
    e->text = "changed";
    e->hash.len = 0;
    slot.canonical = wf_arena_pack(&rig.w.s->arena, &e->base);
    wf_archive_put(&archive, 700, &slot);
    wf_archive_close(&archive);
    assert_int_equal(broken_seq(), 700);
    wf_db_exec(DB, "UPDATE event_archive SET data = substr(data, 1, 100) WHERE id = 1");
    assert_int_equal(wf_state_verify(rig.w.r, &events, &broken, head, &rig.w.err), WF_DATA_LOSS);
    wf_db_exec(DB, "DELETE FROM event_archive WHERE id = 1");
    assert_int_equal(broken_seq(), WF_BLOCK_SLOTS);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(archiving_saves_space_and_changes_no_read),
        PAGING_TEST(an_alert_stays_live_until_its_resolve_is_old),
        PAGING_TEST(the_newest_event_stays_live),
        PAGING_TEST(archived_events_leave_the_search_index),
        PAGING_TEST(redactions_verify_and_keep_earlier_heads),
        PAGING_TEST(a_redaction_hides_no_other_change),
        PAGING_TEST(redaction_reaches_the_archive),
        PAGING_TEST(changes_to_the_archive_are_detected),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
