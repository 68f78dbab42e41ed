// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/shift_journal.h"

#include <string.h>
#include <sys/param.h>

#include "base/assert.h"
#include "state/core/actors.h"
#include "state/core/db/rows.h"

// A row of the table shifts. They stay packed, because a change set can rewrite thousands of schedules.
struct wf_packed_shifts {
    wf_unix_ms starts_at;
    struct wf_bytes doc;
    struct wf_packed_shifts *next;
};

// Returns the row that has the current time, and the later rows.
static struct wf_packed_shifts *read_rows(struct wf_op *op, struct wf_arena *a,
                                          const char *schedule)
{
    struct wf_db *db = &op->s->db;
    struct wf_packed_shifts *first = NULL, **last = &first;
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT doc, starts_at FROM shifts WHERE schedule = ?1 AND starts_at >="
        " coalesce((SELECT max(starts_at) FROM shifts WHERE schedule = ?1 AND starts_at <= ?2), 0)"
        " ORDER BY starts_at",
        "si", schedule, op->time);

    for (; wf_db_next(db, q); last = &(*last)->next) {
        const void *doc = sqlite3_column_blob(q, 0);
        size_t len = (size_t)sqlite3_column_bytes(q, 0);
        *last = wf_arena_calloc(a, 1, sizeof **last);
        (*last)->starts_at = sqlite3_column_int64(q, 1);
        (*last)->doc = (struct wf_bytes){wf_arena_copy(a, doc ? doc : "", len), len};
    }
    return first;
}

static Wf__ShiftRow *unpack(struct wf_op *op, struct wf_arena *a, const struct wf_packed_shifts *p)
{
    return wf_shift_row_unpack(&op->s->db, a, p->doc);
}

// --- recording ----------------------------------------------------------------------------------

// The identity provider may use a person's token, but that person does not see what it does.
static void set_author(struct wf_op *op, struct wf_shift_journal *j)
{
    bool person = wf_is(op, op->actor->name) && op->cmd->request_case != WF__COMMAND__REQUEST_SCIM;
    Wf__MessageFacts by = WF__MESSAGE_FACTS__INIT;

    if (op->actor->kind == WF__ACTOR_KIND__NODE)
        by.user_label = "Watchfire";
    else
        wf_facts_set_caller(op, &by);
    j->by.user = wf_arena_text(j->arena, by.user);
    j->by.user_label = wf_arena_text(j->arena, by.user_label);
    j->author = person ? wf_arena_text(j->arena, op->actor->name) : "";
}

struct wf_shift_journal *wf_shift_journal_open(struct wf_op *op)
{
    struct wf_shift_journal *j = op->journal;

    if (!j || !wf_has_schema(op, WF_SCHEMA_10) || op->s->alone)
        return NULL;
    if (!j->arena) {
        wf_arena_init_sure(j->arena = g_new(struct wf_arena, 1));
        j->by_name = g_hash_table_new(g_str_hash, g_str_equal);
        set_author(op, j);
    }
    return j;
}

void wf_shift_journal_clear(struct wf_shift_journal *j)
{
    if (!j->arena)
        return;
    g_hash_table_destroy(j->by_name);
    wf_arena_free(j->arena);
    g_free(j->arena);
    *j = (struct wf_shift_journal){0};
}

static struct wf_journal_entry *find(const struct wf_shift_journal *j, const char *schedule)
{
    return j && j->arena ? g_hash_table_lookup(j->by_name, schedule) : NULL;
}

const struct wf_journal_entry *wf_shift_journal_find(const struct wf_op *op, const char *schedule)
{
    return find(op->journal, schedule);
}

static void put_under(struct wf_shift_journal *j, struct wf_journal_entry *e, const char *name)
{
    char *copy = wf_arena_text(j->arena, name);

    e->name = copy;
    g_hash_table_insert(j->by_name, copy, e);
}

void wf_shift_journal_note(struct wf_op *op, const char *schedule)
{
    struct wf_shift_journal *j = wf_shift_journal_open(op);

    if (!j || find(j, schedule))
        return;
    struct wf_journal_entry *e = wf_arena_calloc(j->arena, 1, sizeof *e);
    e->rows = read_rows(op, j->arena, schedule);
    put_under(j, e, schedule);
    j->entries = wf_arena_grow(j->arena, j->entries, j->n_entries++, e);
}

void wf_shift_journal_note_deleted(struct wf_op *op, const Wf__Schedule *s)
{
    wf_shift_journal_note(op, s->name);
    struct wf_journal_entry *e = find(op->journal, s->name);

    if (e)
        e->title = wf_arena_text(op->journal->arena, *s->display_name ? s->display_name : s->name);
}

void wf_shift_journal_rename(struct wf_op *op, const char *from, const char *to)
{
    struct wf_shift_journal *j = op->journal;
    struct wf_journal_entry *e = find(j, from), *deleted = find(j, to);

    if (deleted) {
        deleted->replaced = true;
        g_hash_table_remove(j->by_name, to);
    }
    if (e) {
        g_hash_table_remove(j->by_name, from);
        put_under(j, e, to);
    }
}

// --- shifts that are stored in two steps --------------------------------------------------------

static void insert_row(struct wf_op *op, const char *schedule, wf_unix_ms starts_at,
                       struct wf_bytes doc)
{
    wf_db_run(&op->s->db, "INSERT INTO shifts VALUES(?, ?, ?)", "sib", schedule, starts_at,
              doc.data, doc.len);
}

// Stores what a row has from that time on.
static void insert_end_of(struct wf_op *op, const char *schedule, const struct wf_packed_shifts *p,
                          wf_unix_ms from)
{
    Wf__ShiftRow *row = unpack(op, op->arena, p);
    wf_unix_ms at = p->starts_at;

    for (; row && row->n_lasts > 0; row->lasts++, row->on_call++, row->n_on_call = --row->n_lasts) {
        at += (wf_unix_ms)row->lasts[0];
        if (at <= from)
            continue;
        row->lasts[0] = (uint64_t)(at - from);
        insert_row(op, schedule, from, wf_row_pack(op->arena, &row->base));
        return;
    }
}

void wf_shift_journal_keep_rest(struct wf_op *op, const char *schedule, wf_unix_ms from,
                                wf_unix_ms until)
{
    const struct wf_journal_entry *e = find(op->journal, schedule);

    if (!e)
        return;
    for (const struct wf_packed_shifts *p = e->rows; p; p = p->next)
        if (p->starts_at >= from)
            insert_row(op, schedule, p->starts_at, p->doc);
        else if (!p->next || p->next->starts_at > from)
            insert_end_of(op, schedule, p, from);
    if (e->rows)
        return;
    Wf__ShiftRow gap = WF__SHIFT_ROW__INIT;
    gap.crews = (Wf__Crew *[]){WF_NEW(op->arena, Wf__Crew, wf__crew__init)};
    gap.on_call = (uint32_t[]){0};
    gap.lasts = (uint64_t[]){(uint64_t)(until - from)};
    gap.n_crews = gap.n_on_call = gap.n_lasts = 1;
    insert_row(op, schedule, from, wf_row_pack(op->arena, &gap.base));
}

// --- reading ------------------------------------------------------------------------------------

// Numbers the crew's users in c. False if c has no room for them.
static bool number_crew(struct wf_coverage *c, const Wf__Crew *crew, wf_people *who)
{
    for (size_t u = 0; u < crew->n_users; u++) {
        unsigned i = 0;
        while (i < c->n_names && strcmp(c->names[i], crew->users[u]) != 0)
            i++;
        if (i == WF_PEOPLE_MAX)
            return false;
        if (i == c->n_names)
            c->names[c->n_names++] = crew->users[u];
        *who |= WF_PERSON(i);
    }
    return true;
}

// Appends a row's shifts, and moves c->ends to their end. False if the comparison must stop there.
static bool add_row(struct wf_arena *a, struct wf_coverage *c, struct wf_timeline *t,
                    const Wf__ShiftRow *row, wf_unix_ms now)
{
    wf_people *crews = wf_arena_calloc(a, row->n_crews + 1, sizeof *crews);

    for (size_t i = 0; i < row->n_on_call; i++) {
        wf_unix_ms end = c->ends + (wf_unix_ms)row->lasts[i];
        uint32_t k = row->on_call[i];
        if (end > now && !crews[k] && !number_crew(c, row->crews[k], &crews[k]))
            return false;
        if (end > now)
            wf_timeline_set(t, MAX(c->ends, now), crews[k]);
        c->ends = end;
    }
    return true;
}

static struct wf_coverage *coverage_of(struct wf_op *op, struct wf_arena *a,
                                       const struct wf_packed_shifts *rows)
{
    struct wf_coverage *c = wf_arena_calloc(a, 1, sizeof *c);
    struct wf_timeline t = {0};

    c->exists = rows != NULL;
    c->ends = INT64_MAX;
    c->names = wf_arena_calloc(a, WF_PEOPLE_MAX, sizeof *c->names);
    for (const struct wf_packed_shifts *p = rows; p; p = p->next) {
        const Wf__ShiftRow *row = unpack(op, a, p);
        c->ends = p->starts_at;
        if (!row || !add_row(a, c, &t, row, op->time))
            break;
    }
    WF_ASSERT(!t.failed); // out of memory: a state that cannot apply must stop
    c->shifts.steps = wf_arena_calloc(a, t.n + 1, sizeof *t.steps);
    for (; c->shifts.n < t.n; c->shifts.n++)
        c->shifts.steps[c->shifts.n] = t.steps[c->shifts.n];
    if (t.n > 0) // if the cluster's time was set back, the first shift has begun all the same
        c->shifts.steps[0].at = op->time;
    wf_timeline_free(&t);
    return c;
}

struct wf_coverage *wf_shifts_before(struct wf_op *op, struct wf_arena *a,
                                     const struct wf_journal_entry *e)
{
    return coverage_of(op, a, e->rows);
}

struct wf_coverage *wf_shifts_after(struct wf_op *op, struct wf_arena *a,
                                    const struct wf_journal_entry *e)
{
    return coverage_of(op, a, e->replaced ? NULL : read_rows(op, a, e->name));
}
