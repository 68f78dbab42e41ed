// SPDX-License-Identifier: Apache-2.0
#include "query/search/search.h"

#include <pthread.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/assert.h"
#include "base/buf.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/limits/state.h"
#include "cluster/vfs/vfs.h"
#include "state/core/compaction_marks.h"
#include "state/core/events/events.h"
#include "state/core/mcp_scopes.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "query/search/excerpt.h"
#include "query/search/search_prune.h"
#include "query/search/search_words.h"
#include "query/search/tokenizer.h"
#include "watchfire/internal/v1/command.pb-c.h"
#include "watchfire/v1/log.pb-c.h"

enum {
    SEARCH_VERSION = 5,
    PROGRESS_OPS = 100, // of SQLite's machine between two looks at the limit: some microseconds
};

// Creates empty tables, within a transaction. Dropping them is faster than letting FTS5 delete the
// words of a long record one by one.
static void begin_anew(struct wf_db *db)
{
    wf_db_exec(db, "DROP TABLE IF EXISTS words");
    wf_db_exec(db, "DROP TABLE IF EXISTS replaceable");
    wf_db_exec(db, "DROP TABLE IF EXISTS covered");
    wf_db_exec(db, "DROP TABLE IF EXISTS pruned");
    wf_db_exec(db, "DROP TABLE IF EXISTS gaps");
    // The index has the events up to covered.seq, except those in a gap.
    wf_db_exec(db, "CREATE TABLE gaps(last INTEGER PRIMARY KEY, first INTEGER NOT NULL) STRICT");
    wf_db_exec(db, "CREATE TABLE covered(id INTEGER PRIMARY KEY CHECK(id = 1),"
                   " seq INTEGER NOT NULL, hash BLOB NOT NULL) STRICT");
    wf_db_exec(db, "INSERT INTO covered VALUES(1, 0, x'')");
    wf_search_words_create(db);
}

static void make_tables(struct wf_db *db)
{
    char set_version[40];

    snprintf(set_version, sizeof set_version, "PRAGMA user_version = %d", SEARCH_VERSION);
    wf_db_exec(db, "BEGIN IMMEDIATE"); // another reader may have created them meanwhile
    if (wf_db_int(db, 0, "PRAGMA user_version", "") != SEARCH_VERSION) {
        begin_anew(db);
        wf_db_exec(db, set_version);
    }
    wf_db_exec(db, "COMMIT");
}

static void remove_files(const char *dir)
{
    static const char *const parts[] = {"", "-wal", "-shm"};
    char path[4096];

    for (int i = 0; i < 3; i++) { // the index is rebuilt from the events
        snprintf(path, sizeof path, "%s/search.db%s", dir, parts[i]);
        unlink(path);
    }
}

static int connect_to(struct wf_search *x, const char *path, struct wf_err *err)
{
    const char *vfs = wf_plain_vfs(); // several connections commit and checkpoint
    int rc =
        vfs ? wf_db_open_vfs(&x->db, path, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, vfs, err)
            : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory opening %s", path);

    if (rc != WF_OK)
        return rc;
    if (wf_tokenizer_register(x->db.conn) == SQLITE_OK)
        return WF_OK;
    wf_db_close(&x->db);
    return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory opening %s", path);
}

// Another version's file is deleted, because emptying it would return no space.
static int open_file(struct wf_search *x, const char *dir, const char *path, struct wf_err *err)
{
    // Of two that give a new file its journal at once, SQLite refuses one without waiting.
    static pthread_mutex_t one_at_a_time = PTHREAD_MUTEX_INITIALIZER;

    pthread_mutex_lock(&one_at_a_time);
    int rc = connect_to(x, path, err);
    int64_t version = rc == WF_OK && dir ? wf_db_int(&x->db, 0, "PRAGMA user_version", "") : 0;
    if (version != 0 && version != SEARCH_VERSION) {
        wf_db_close(&x->db);
        remove_files(dir);
        rc = connect_to(x, path, err);
    }
    if (rc == WF_OK)
        wf_db_exec(&x->db, "PRAGMA journal_mode = WAL");
    pthread_mutex_unlock(&one_at_a_time);
    if (rc != WF_OK)
        return rc;
    wf_db_exec(&x->db, "PRAGMA synchronous = NORMAL");
    make_tables(&x->db);
    rc = wf_db_fault(&x->db, err);
    if (rc != WF_OK)
        wf_db_close(&x->db);
    x->open = rc == WF_OK;
    return rc;
}

// Opens or creates the index in dir (NULL: in memory). Does nothing if it is open.
static int search_open(struct wf_search *x, const char *dir, struct wf_err *err)
{
    char path[4096];

    if (x->open)
        return WF_OK;
    snprintf(path, sizeof path, dir ? "%s/search.db" : ":memory:", dir);
    int rc = open_file(x, dir, path, err);
    if (rc != WF_DATA_LOSS || !dir)
        return rc;
    remove_files(dir);
    return open_file(x, dir, path, err);
}

void wf_search_close(struct wf_search *x)
{
    if (x->open)
        wf_db_close(&x->db);
    x->open = false;
}

// Closes the index after a failure. Deletes a damaged file, so that the next search creates it
// again.
static void search_recover(struct wf_search *x, const char *dir)
{
    bool damaged = x->open && x->db.broken && x->db.fault.code == WF_DATA_LOSS;

    wf_search_close(x);
    if (damaged && dir)
        remove_files(dir);
}

// --- filling it ----------------------------------------------------------------------------------

struct covered {
    int64_t seq;
    uint8_t hash[WF_HASH_SIZE];
};

static struct covered covered(struct wf_db *db)
{
    struct covered c = {0, {0}};
    sqlite3_stmt *q = wf_db_query(db, "SELECT seq, hash FROM covered", "");

    if (wf_db_next(db, q)) {
        c.seq = sqlite3_column_int64(q, 0);
        wf_db_blob(q, 1, c.hash, WF_HASH_SIZE);
    }
    wf_db_done(q);
    return c;
}

// A redacted event keeps its hash. The hash in the index is therefore combined with the latest
// redaction, so that each redaction causes a rebuild. A second call undoes the first.
static void toggle_redaction(struct wf_db *events, struct covered *c)
{
    uint64_t index = wf_compaction_requested(events);

    for (size_t i = 0; i < sizeof index; i++)
        c->hash[i] ^= (uint8_t)(index >> 8 * i);
}

// True if the index was made from this chain: the last event in the index exists with the same
// hash.
static bool same_chain(struct wf_db *events, const struct covered *c)
{
    bool same = c->seq == 0;
    sqlite3_stmt *q = wf_db_query(events, "SELECT hash FROM events WHERE seq = ?", "i", c->seq);

    if (wf_db_next(events, q))
        same = sqlite3_column_bytes(q, 0) == WF_HASH_SIZE &&
               memcmp(sqlite3_column_blob(q, 0), c->hash, WF_HASH_SIZE) == 0;
    wf_db_done(q);
    return same;
}

// The pinned events are stored with their placeholders.
static void index_disclosed(struct wf_db *db, struct wf_db *events, struct wf_arena *a,
                            const Wf__Event *opening, struct wf_buf *text)
{
    for (size_t i = 0; i < opening->n_pins; i++) {
        const Wf__Event *e = wf_event_read(events, a, opening->pins[i]->seq);
        if (!e)
            continue;
        wf_search_words_replace(
            db, e,
            wf_db_int(events, 0, "SELECT incident FROM events WHERE seq = ?", "i", (int64_t)e->seq),
            text);
    }
}

static void take_in(struct wf_db *db, struct wf_db *events, sqlite3_stmt *q, struct wf_arena *a,
                    struct wf_buf *text)
{
    wf_arena_reset(a);
    const Wf__Event *e = wf_arena_unpack(
        a, &wf__event__descriptor, (size_t)sqlite3_column_bytes(q, 2), sqlite3_column_blob(q, 2));

    if (!e)
        return; // damaged; a check of the log reports this
    if (e->what_case == WF__EVENT__WHAT_PRIVACY)
        index_disclosed(db, events, a, e, text);
    wf_search_words_add(db, e, sqlite3_column_int64(q, 1),
                        text); // index_disclosed() may have added it
}

// Returns the last event of this record in the index; 0 if there is none or the index was made from
// another record. Call before anything else is read in a transaction on events, which might
// otherwise not see the newest event in the index.
static uint64_t search_covers(struct wf_search *x, struct wf_db *events)
{
    struct covered c = covered(&x->db);

    toggle_redaction(events, &c);
    return same_chain(events, &c) ? (uint64_t)c.seq : 0;
}

// Returns the last event up to which the index lacks none.
static uint64_t gapless_until(struct wf_search *x, uint64_t covers)
{
    return covers == 0 ? 0
                       : (uint64_t)wf_db_int(&x->db, (int64_t)covers,
                                             "SELECT first - 1 FROM gaps ORDER BY last", "");
}

static void add_gap(struct wf_db *db, int64_t first, int64_t last)
{
    if (first <= last)
        wf_db_run(db, "INSERT INTO gaps VALUES(?, ?)", "ii", last, first);
}

// Moves c to the newest event. Those in between become a gap.
static void extend(struct wf_db *db, struct wf_db *events, struct covered *c)
{
    sqlite3_stmt *q =
        wf_db_query(events, "SELECT seq, hash FROM events ORDER BY seq DESC LIMIT 1", "");

    if (wf_db_next(events, q)) {
        add_gap(db, c->seq + 1, sqlite3_column_int64(q, 0));
        c->seq = sqlite3_column_int64(q, 0);
        wf_db_blob(q, 1, c->hash, WF_HASH_SIZE);
    }
    wf_db_done(q);
}

// Indexes the newest events that are missing. Within a step they go oldest first, because FTS5 writes a new segment
// whenever the rowid falls. True if no more are left.
static bool fill_newest_gap(struct wf_db *db, struct wf_db *events, struct wf_arena *a,
                            const struct wf_state_limit *limit)
{
    int64_t last = wf_db_int(db, 0, "SELECT max(last) FROM gaps", "");
    int64_t first = wf_db_int(db, 1, "SELECT first FROM gaps WHERE last = ?", "i", last);
    int64_t from = wf_db_int(events, first,
                             "SELECT seq FROM events WHERE seq BETWEEN ? AND ?"
                             " ORDER BY seq DESC LIMIT 1 OFFSET ?",
                             "iii", first, last, (int64_t)WF_SEARCH_STEP - 1);

    WF_SCOPED_BUF(text, WF_MESSAGE_MAX);
    wf_db_run(db, "DELETE FROM gaps WHERE last = ?", "i", last);
    add_gap(db, first, from - 1);
    sqlite3_stmt *q = wf_db_query(
        events,
        "SELECT seq, incident, canonical FROM events WHERE seq BETWEEN ? AND ? ORDER BY seq", "ii",
        from, last);
    for (int n = 0; wf_db_next(events, q); n++) {
        if (n > 0 && limit->over(limit->ctx)) {
            add_gap(db, sqlite3_column_int64(q, 0), last);
            break;
        }
        take_in(db, events, q, a, &text);
    }
    wf_db_done(q);
    return !wf_db_int(db, 0, "SELECT 1 FROM gaps", "");
}

// Adds events in one transaction on the index and one on the events, so that both are of the same
// record. True if the index is complete.
static bool step(struct wf_search *x, struct wf_db *events, struct wf_arena *a,
                 const struct wf_state_limit *limit)
{
    wf_db_run(events, "BEGIN", "");
    wf_db_exec(&x->db, "BEGIN IMMEDIATE");
    struct covered c = covered(&x->db); // another reader may have added events
    toggle_redaction(events, &c);
    if (!same_chain(events, &c)) {
        begin_anew(&x->db);
        c = (struct covered){0, {0}};
    }
    extend(&x->db, events, &c);
    bool complete = fill_newest_gap(&x->db, events, a, limit);
    toggle_redaction(events, &c);
    wf_db_run(&x->db, "UPDATE covered SET seq = ?, hash = ?", "ib", c.seq, c.hash,
              (size_t)WF_HASH_SIZE);
    wf_db_exec(&x->db, "COMMIT");
    wf_db_run(events, "COMMIT", "");
    if (x->db.broken && !sqlite3_get_autocommit(x->db.conn))
        sqlite3_exec(x->db.conn, "ROLLBACK", NULL, NULL, NULL);
    if (events->broken && !sqlite3_get_autocommit(events->conn))
        sqlite3_exec(events->conn, "ROLLBACK", NULL, NULL, NULL);
    return complete && !events->broken;
}

// Adds new events to the index, newest first, in transactions of at most WF_SEARCH_STEP events, until all are
// added (*complete) or the limit is over. Each call adds some. No transaction may be open on
// events.
static int search_fill(struct wf_search *x, struct wf_db *events, struct wf_arena *a,
                       const struct wf_state_limit *limit, bool *complete, struct wf_err *err)
{
    int64_t last = wf_db_int(events, 0, "SELECT max(seq) FROM events", "");

    WF_ASSERT(x->open);
    *complete = (int64_t)gapless_until(x, search_covers(x, events)) >= last;
    while (!*complete && !x->db.broken && !events->broken) {
        *complete = step(x, events, a, limit);
        if (limit->over(limit->ctx))
            break;
    }
    *complete = *complete && wf_search_prune(&x->db, events, limit);
    return wf_db_fault(&x->db, err);
}

// --- searching ----------------------------------------------------------------------------------

static bool is_space(char c)
{
    return c == ' ' || (c >= '\t' && c <= '\r');
}

// Puts a term in quotes, so that FTS5 does not read anything in it as an operator.
static char *put_term(char *out, const char *s, size_t n, bool beginning)
{
    *out++ = '"';
    for (size_t i = 0; i < n; i++)
        if (s[i] != '"')
            *out++ = s[i];
    *out++ = '"';
    if (beginning)
        *out++ = '*';
    *out++ = ' ';
    return out;
}

// Converts a person's query to an FTS5 expression: words, "phrases", prefixes*. All must occur, in
// the given incident or (0) in any. NULL if the query has no words. In the arena.
static const char *search_expression(struct wf_arena *a, const char *query, uint64_t incident,
                                     unsigned *prefixes)
{
    static const char before[] = "text : (";
    char *text = wf_arena_alloc(a, sizeof before + 4 * strlen(query) + 8), *out = text;
    const char *p = query;

    out += sprintf(out, "%s", before);
    while (*p != '\0') {
        bool phrase = *p == '"';
        const char *start = phrase ? p + 1 : p, *end = start;
        while (*end != '\0' && (phrase ? *end != '"' : !is_space(*end) && *end != '"'))
            end++;
        size_t n = (size_t)(end - start);
        bool beginning = !phrase && n > 1 && start[n - 1] == '*';
        *prefixes += beginning;
        if (n > 0)
            out = put_term(out, start, n - beginning, beginning);
        p = phrase && *end == '"' ? end + 1 : end;
        while (is_space(*p))
            p++;
    }
    *out = '\0';
    if (out == text + sizeof before - 1)
        return NULL;
    return incident == 0 ? wf_arena_printf(a, "%s)", text)
                         : wf_arena_printf(a, "%s) AND incident : %" PRIu64, text, incident);
}

static int is_over(void *ctx)
{
    const struct wf_state_limit *limit = ctx;

    return limit->over(limit->ctx);
}

// Begins a query for (seq, snippet) of events before a seq, newest first. Read the rows with
// wf_db_next(). If the limit is over, the query ends early, and search_ended() returns true.
static sqlite3_stmt *search_find(struct wf_search *x, struct wf_excerpt_source *source,
                                 const char *expression, int64_t before, unsigned max,
                                 const struct wf_state_limit *limit)
{
    sqlite3_progress_handler(x->db.conn, PROGRESS_OPS, is_over, (void *)limit);
    sqlite3_stmt *q = wf_db_query(&x->db,
                                  "SELECT rowid, excerpt(words, ?4)"
                                  " FROM words WHERE words MATCH ?1 AND rowid < ?2"
                                  " ORDER BY rowid DESC LIMIT ?3",
                                  "siii", expression, before, (int64_t)max, (int64_t)0);
    if (q)
        (void)sqlite3_bind_pointer(q, 4, source, WF_EXCERPT_SOURCE, NULL);
    return q;
}

// Call after the last row. True if the limit has ended the query.
static bool search_ended(struct wf_search *x)
{
    bool ended = x->db.broken && x->db.fault.code == WF_CANCELLED;

    sqlite3_progress_handler(x->db.conn, 0, NULL, NULL);
    if (ended)
        wf_db_clear(&x->db);
    return ended;
}

// --- what a search answers ----------------------------------------------------------------------

static int need_expression(struct wf_state_reader *r, const Wf__SearchEventsRequest *q,
                           const char **expression, struct wf_err *err)
{
    uint64_t incident = 0;
    unsigned prefixes = 0;
    int rc = WF_OK;

    if (strlen(q->query) > WF_SEARCH_QUERY_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "query: %zu bytes, at most %d", strlen(q->query),
                              WF_SEARCH_QUERY_MAX);
    if (q->incident_id[0] != '\0')
        rc = wf_reader_need_incident(r, q->incident_id, &incident, err);
    if (rc != WF_OK)
        return rc;
    *expression = search_expression(&r->arena, q->query, incident, &prefixes);
    if (prefixes > WF_SEARCH_PREFIXES_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "query: %u words end with *, at most %d may", prefixes,
                              WF_SEARCH_PREFIXES_MAX);
    return *expression ? WF_OK
                       : wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                                        "query: no word to look for");
}

// Reads each hit's event once, for its excerpt and for the answer.
struct hit_source {
    struct wf_excerpt_source base;
    struct wf_state_reader *reader;
    struct wf_buf *text;
    struct wf_arena_mark mark; // before the event
    Wf__Event *event;
};

static const char *read_hit(struct wf_excerpt_source *base, int64_t seq)
{
    struct hit_source *s = (struct hit_source *)base;

    s->mark = wf_arena_here(&s->reader->arena);
    s->event = wf_event_read(s->reader->db, &s->reader->arena, (uint64_t)seq);
    return s->event ? wf_search_text(s->event, s->text) : "";
}

static void find(struct wf_state_reader *r, const struct wf_principal *who, const char *expression,
                 struct wf_page *page, const struct wf_state_limit *limit,
                 Wf__SearchEventsResponse *answer)
{
    answer->hits = wf_reader_rows(r, page->size);
    // Unreadable hits must not end a page, or its token would reveal that they match.
    unsigned max = wf_reads_part_of_log(who) ? UINT_MAX : page->size + 1;
    WF_SCOPED_BUF(text, WF_MESSAGE_MAX);
    struct hit_source source = {.base = {read_hit}, .reader = r, .text = &text};
    sqlite3_stmt *q = search_find(&r->search, &source.base, expression, page->below, max, limit);
    while (wf_db_next(&r->search.db, q)) {
        if (source.event && !wf_may_read_event(who, source.event)) {
            wf_arena_back(&r->arena, source.mark);
            continue;
        }
        Wf__SearchHit *hit = WF_NEW(&r->arena, Wf__SearchHit, wf__search_hit__init);
        int64_t seq = sqlite3_column_int64(q, 0);
        hit->event = source.event;
        hit->snippet = wf_arena_text(&r->arena, wf_db_text(q, 1));
        if (!hit->event || !wf_page_take(page, &hit->base, seq)) {
            wf_db_done(q);
            break;
        }
        answer->hits[answer->n_hits++] = hit;
    }
    if (search_ended(&r->search)) {
        answer->incomplete = true;
        page->more = page->n > 0; // whoever wants the rest goes on after the last one found
    }
    answer->next_page_token = wf_page_next(page, &r->arena);
}

static int answer_search(struct wf_state_reader *r, const struct wf_principal *who,
                         const Wf__SearchEventsRequest *q, const struct wf_state_limit *limit,
                         ProtobufCMessage **out, struct wf_err *err)
{
    Wf__SearchEventsResponse *answer =
        WF_NEW(&r->arena, Wf__SearchEventsResponse, wf__search_events_response__init);
    struct wf_page page;
    const char *expression = NULL;

    uint64_t covers = search_covers(&r->search, r->db);
    answer->indexed_seq = gapless_until(&r->search, covers);
    answer->archived_events = (uint64_t)wf_archive_totals(r->db).events;
    answer->incomplete =
        (int64_t)answer->indexed_seq < wf_db_int(r->db, 0, "SELECT max(seq) FROM events", "");
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);
    if (rc == WF_OK)
        rc = need_expression(r, q, &expression, err);
    if (rc == WF_OK && covers > 0)
        find(r, who, expression, &page, limit, answer);
    *out = &answer->base;
    return rc;
}

int wf_state_index(struct wf_state_reader *r, const struct wf_state_limit *limit, bool *complete,
                   struct wf_err *err)
{
    *complete = false;
    int rc = search_open(&r->search, r->dir, err);
    if (rc == WF_OK)
        rc = search_fill(&r->search, r->db, &r->arena, limit, complete, err);
    rc = wf_reader_finish(r, rc, err);
    if (r->search.open && r->search.db.broken)
        search_recover(&r->search, r->dir);
    return rc;
}

int wf_state_search(struct wf_state_reader *r, const ProtobufCMessage *request,
                    const struct wf_state_limit *limit, ProtobufCMessage **response,
                    struct wf_err *err)
{
    return wf_state_search_for(r, NULL, request, limit, response, err);
}

int wf_state_search_for(struct wf_state_reader *r, const struct wf_principal *who,
                        const ProtobufCMessage *request, const struct wf_state_limit *limit,
                        ProtobufCMessage **response, struct wf_err *err)
{
    WF_ASSERT(request->descriptor == &wf__search_events_request__descriptor);
    int rc = search_open(&r->search, r->dir, err);
    if (rc != WF_OK)
        return rc;
    wf_db_exec(&r->search.db, "BEGIN");
    bool begun = wf_reader_begin(r);
    rc = answer_search(r, who, (const Wf__SearchEventsRequest *)request, limit, response, err);
    wf_db_exec(&r->search.db, "COMMIT");
    if (r->search.db.broken)
        rc = wf_db_fault(&r->search.db, err);
    rc = wf_reader_end(r, begun, rc, err);
    if (r->search.db.broken)
        search_recover(&r->search, r->dir);
    return rc;
}

int wf_search_compact(const char *dir, struct wf_db *events, struct wf_err *err)
{
    enum { KEPT_PAGES = 4096 }; // a larger index is rebuilt, rather than copied in memory
    struct wf_search x = {.open = false};
    char path[4096];

    snprintf(path, sizeof path, "%s/search.db", dir);
    if (access(path, F_OK) != 0)
        return WF_OK;
    int rc = search_open(&x, dir, err);
    if (rc != WF_OK)
        return rc;
    wf_db_exec(&x.db, "PRAGMA secure_delete = OFF; PRAGMA temp_store = MEMORY; BEGIN IMMEDIATE");
    if (search_covers(&x, events) == 0 || wf_db_int(&x.db, 0, "PRAGMA page_count", "") > KEPT_PAGES)
        begin_anew(&x.db);
    wf_db_exec(&x.db, "COMMIT; VACUUM");
    bool busy = wf_db_int(&x.db, 0, "PRAGMA wal_checkpoint(TRUNCATE)", "") != 0;
    rc = busy ? wf_fail(err, WF_UNAVAILABLE, "search.db is in use") : wf_db_fault(&x.db, err);
    search_recover(&x, dir);
    return rc;
}
