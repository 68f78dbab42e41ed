// SPDX-License-Identifier: Apache-2.0
#include "query/audit/audit_log.h"

#include <string.h>

#include "base/limits.h"
#include "base/limits/api.h"
#include "base/limits/state.h"
#include "domain/wording/filter.h"
#include "domain/wording/value_text.h"
#include "proto/time.h"
#include "query/audit/before_after.h"
#include "query/audit/tables.h"
#include "state/core/db/rows.h"
#include "state/core/methods.h"
#include "state/core/queries/page.h"

// --- an entry as a row ---

static const struct wf_sheet_column columns[] = {{"time", .before = "\n"},
                                                 {"description", .before = "  "},
                                                 {"details", .before = "\n    What:    "},
                                                 {"before", .before = "\n    Before:  "},
                                                 {"after", .before = "\n    After:   "},
                                                 {"reason", .before = "\n    Reason:  "},
                                                 {"actor", .before = "\n    By:      "},
                                                 {"actor_name", .before = NULL},
                                                 {"actor_role", .before = " (", .after = ")"},
                                                 {"credential", .before = " with "},
                                                 {"target", .before = NULL},
                                                 {"method", .before = NULL},
                                                 {"result", .before = NULL},
                                                 {"event", .before = ", event ", .is_number = true},
                                                 {0}};

static const char *add_line(struct wf_arena *a, const char *lines, const char *label,
                            const char *text)
{
    return *text ? wf_arena_printf(a, "%s%s%s%s%s", lines, *lines ? "\n" : "", label,
                                   *label ? ": " : "", text)
                 : lines;
}

static const char *result_of(struct wf_arena *a, const Wf__AuditEntry *e)
{
    return e->code == 0   ? "allowed"
           : e->count > 1 ? wf_arena_printf(a, "denied %u times", e->count)
                          : "denied";
}

// Requires wf_audit_history_explain().
static void add_row(struct wf_sheet *s, const struct wf_past_change *c)
{
    struct wf_audit_history *h = s->history;
    struct wf_arena *a = &h->scratch;
    const Wf__AuditEntry *e = c->entry;
    const char *credential = wf_audit_history_credential(h, c),
               *author = wf_audit_history_author(c);
    const char *details = "", *before = "", *after = "", *method = strrchr(e->method, '/');
    const char *mark = *credential ? strrchr(e->description, '[') : NULL;
    bool lists_values = c->event && c->event->what_case == WF__EVENT__WHAT_CONFIG &&
                        c->event->config->action != WF__CONFIG_ACTION__UPDATED;

    for (size_t i = 0; i < e->n_changes; i++) {
        const Wf__ValueChange *v = e->changes[i];
        details = add_line(a, details, "", lists_values && *v->field ? "" : v->description);
        before = add_line(a, before, v->field, v->before);
        after = add_line(a, after, v->field, v->after);
    }
    WF_SHEET_ADD(s, wf_sheet_time(s, wf_timestamp_ms(e->at)),
                 mark && mark > e->description
                     ? wf_arena_copy(a, e->description, (size_t)(mark - 1 - e->description))
                     : e->description,
                 details, before, after, e->reason, author,
                 wf_audit_history_display_name(h, author, e->seq),
                 e->actor->role ? wf_enum_words(a, &wf__role__descriptor, (int)e->actor->role) : "",
                 credential, wf_text_without_secrets(a, e->target),
                 method && method > e->method ? method + 1 : e->method, result_of(a, e),
                 wf_sheet_number(s, e->seq));
}

// --- the audit log ---

// Returns the time of that entry, or of the next one if it was a refusal that has been deleted since.
static wf_unix_ms time_of(struct wf_db *db, int64_t id)
{
    return wf_db_int(db, INT64_MAX, "SELECT at FROM audit WHERE id >= ? ORDER BY id LIMIT 1", "i",
                     id);
}

// Begins a query for the IDs of the requested entries before `below`. Each case has its own index, because changes
// stay for ever. Nodes report refusals late, so a period is listed by time instead of by ID.
static sqlite3_stmt *select_entries(struct wf_db *db, const Wf__ListAuditEntriesRequest *req,
                                    int64_t below)
{
#define NEWEST(index, condition)                                                                   \
    wf_db_query(db,                                                                                \
                "SELECT id FROM audit " index " WHERE " condition                                  \
                " AND id < ?1 AND at >= ?2 AND at < ?3 AND (?4 = '' OR actor = ?4)"                \
                " AND (?5 = '' OR target = ?5) ORDER BY id DESC",                                  \
                "iiiss", below, starts, ends, req->actor, req->target)
    wf_unix_ms starts = req->starts_at ? wf_timestamp_ms(req->starts_at) : INT64_MIN;
    wf_unix_ms ends = req->ends_at ? wf_timestamp_ms(req->ends_at) : INT64_MAX;

    if (req->refusals_only && *req->actor)
        return NEWEST("INDEXED BY audit_refusals_of", "actor = ?4 AND code <> 0");
    if (req->refusals_only)
        return NEWEST("INDEXED BY audit_refusals", "code <> 0");
    if (*req->target)
        return NEWEST("INDEXED BY audit_targets", "target = ?5");
    if (*req->actor)
        return NEWEST("INDEXED BY audit_of", "actor = ?4");
    if (!req->starts_at && !req->ends_at)
        return NEWEST("NOT INDEXED", "1");
    wf_unix_ms newest = time_of(db, below);
    return wf_db_query(db,
                       "SELECT id FROM audit INDEXED BY audit_times WHERE at >= ?1 AND at <= ?2"
                       " AND (at < ?3 OR id < ?4) ORDER BY at DESC, id DESC",
                       "iiii", starts, newest < ends ? newest : ends - 1, newest, below);
}

// Returns the entry with its explanation, in the scratch arena.
static struct wf_past_change read_entry(struct wf_audit_history *h, int64_t id)
{
    const struct wf_principal *caller = h->reader->caller;
    struct wf_past_change c = wf_audit_history_entry(h, id);

    if (!c.entry)
        return c;
    if (c.entry->code != 0 && caller && caller->role != WF__ROLE__ADMIN) {
        c.entry->message = wf_text_without_private(&h->scratch, c.entry->message);
        c.entry->target = wf_text_without_private(&h->scratch, c.entry->target);
    }
    wf_audit_history_explain(h, &c);
    return c;
}

// Returns the entry for a response, in the reader's arena.
static Wf__AuditEntry *shown_entry(struct wf_audit_history *h, const struct wf_past_change *c)
{
    Wf__AuditEntry shown = *c->entry;

    shown.message = wf_audit_history_without_secrets(h, c, shown.message);
    shown.target = wf_text_without_secrets(&h->scratch, shown.target);
    return wf_arena_clone(h->arena, &shown.base);
}

static int list_entries(struct wf_audit_history *h, const Wf__ListAuditEntriesRequest *req,
                        struct wf_page *page, Wf__ListAuditEntriesResponse *answer,
                        struct wf_err *err)
{
    struct wf_sheet sheet = {.history = h, .columns = columns};
    int64_t *ids = wf_arena_calloc(h->arena, page->size + 1, sizeof *ids);
    size_t n = wf_rows_numbers(h->db, select_entries(h->db, req, page->below), ids, page->size + 1);
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);
    WF_SCOPED_BUF(csv, WF_RESPONSE_MAX);

    answer->entries = wf_reader_rows(h->reader, page->size);
    for (size_t i = 0; i < n && !(page->more = wf_sheet_is_full(&sheet)); i++) {
        struct wf_past_change c = read_entry(h, ids[i]);
        if (!c.entry || !wf_page_take(page, &c.entry->base, c.id))
            break;
        if (req->csv)
            add_row(&sheet, &c);
        else
            answer->entries[answer->n_entries++] = shown_entry(h, &c);
        wf_audit_history_discard(h, mark);
    }
    answer->next_page_token = wf_page_next(page, h->arena);
    if (!req->csv)
        return WF_OK;
    wf_sheet_put_csv(&sheet, !*req->page_token, &csv);
    return wf_sheet_keep(&sheet, &csv, &answer->csv, err);
}

int wf_query_audit_log(struct wf_state_reader *r, const Wf__ListAuditEntriesRequest *request,
                       ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListAuditEntriesResponse *answer =
        WF_NEW(&r->arena, Wf__ListAuditEntriesResponse, wf__list_audit_entries_response__init);
    struct wf_audit_history h;
    struct wf_page page;
    int rc = wf_page_begin(&page, request->page_size, request->page_token, err);

    if (rc != WF_OK || (rc = wf_audit_history_open(&h, r, err)) != WF_OK)
        return rc;
    if (!h.indexed && (request->starts_at || request->ends_at || *request->target))
        rc = wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_UPGRADE_PENDING,
                            "filtering the audit log by date or target is new: finish the upgrade "
                            "first");
    else if (request->starts_at && request->ends_at &&
             wf_timestamp_ms(request->ends_at) <= wf_timestamp_ms(request->starts_at))
        rc = wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                            "the period must end after it starts");
    else
        rc = list_entries(&h, request, &page, answer, err);
    wf_audit_history_close(&h);
    *out = &answer->base;
    return rc;
}

// --- the changes in the evidence ---

// Logins, logouts and the health of servers are in the audit log, but nobody has changed anything.
static bool is_routine(const struct wf_past_change *c)
{
    const char *method = c->entry->method;

    return strcmp(method, "node/liveness") == 0 ||
           strcmp(method, WF_METHOD_PATH(Session, LogOut)) == 0 ||
           (wf_access_in(c->event, WF__ACCESS_OBJECT__SESSION) &&
            c->event->access->action == WF__ACCESS_ACTION__CREATED &&
            strncmp(method, "node/", strlen("node/")) == 0);
}

// Returns the change after that one in the period, or 0. A change set gives many changes the same time.
static int64_t next_change(const struct wf_sheet *s, int64_t id)
{
    struct wf_db *db = s->history->db;
    wf_unix_ms at = id != 0 ? time_of(db, id) : s->starts;
    int64_t next = wf_db_int(db, 0,
                             "SELECT id FROM audit INDEXED BY audit_times WHERE at = ?1 AND id > ?2"
                             " AND at >= ?3 AND at < ?4 AND code = 0 ORDER BY id LIMIT 1",
                             "iiii", at, id, s->starts, s->ends);

    return next != 0
               ? next
               : wf_db_int(db, 0,
                           "SELECT id FROM audit INDEXED BY audit_times WHERE at > ? AND at < ?"
                           " AND code = 0 ORDER BY at, id LIMIT 1",
                           "ii", at, s->ends);
}

static void fill_changes(struct wf_sheet *s)
{
    struct wf_audit_history *h = s->history;
    struct wf_arena_mark mark = wf_arena_here(&h->scratch);

    for (int64_t id = wf_sheet_position(s); (id = next_change(s, id)) != 0;) {
        struct wf_past_change c = wf_audit_history_entry(h, id);
        if (c.entry && !is_routine(&c)) {
            wf_audit_history_explain(h, &c);
            add_row(s, &c);
        }
        wf_audit_history_discard(h, mark);
        if (wf_sheet_is_full(s)) {
            wf_sheet_continue_after(s, id);
            return;
        }
    }
}

const struct wf_evidence_source wf_evidence_changes = {
    "changes", "Changes",
    "Every change of access, configuration or the cluster in the period, oldest first. A reason is "
    "what the caller stated.",
    columns, fill_changes};
