// SPDX-License-Identifier: Apache-2.0
#include "query/audit/evidence.h"

#include <inttypes.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/api.h"
#include "base/text/words.h"
#include "proto/time.h"
#include "query/audit/tables.h"
#include "state/core/db/rows.h"
#include "state/core/events/event_store.h"
#include "state/core/queries/read_time.h"

// --- the summary ---

// Returns the last event before that time, or 0. Times never decrease along the log.
static uint64_t last_event_before(struct wf_db *db, uint64_t newest, wf_unix_ms time)
{
    uint64_t low = 0, high = newest;

    while (low < high) {
        uint64_t middle = high - (high - low) / 2;
        if (wf_event_time(db, middle) < time)
            low = middle;
        else
            high = middle - 1;
    }
    return low;
}

static void add_event(struct wf_sheet *s, const char *which, const char *hash_label, uint64_t seq)
{
    uint8_t hash[WF_HASH_SIZE];
    char hex[2 * WF_HASH_SIZE + 1];

    if (!wf_event_hash(s->history->db, seq, hash))
        return;
    WF_SHEET_ADD(s, which, wf_arena_printf(&s->history->scratch, "event %" PRIu64, seq));
    WF_SHEET_ADD(s, hash_label, wf_hex(hash, sizeof hash, hex));
}

static void fill_summary(struct wf_sheet *s)
{
    struct wf_audit_history *h = s->history;
    uint64_t newest = (uint64_t)wf_db_int(h->db, 0, "SELECT last_seq FROM meta", "");
    const char *cluster =
        wf_rows_text(h->db, &h->scratch, wf_db_query(h->db, "SELECT cluster_name FROM meta", ""));

    WF_SHEET_ADD(s, "Cluster", cluster ? cluster : "");
    WF_SHEET_ADD(s, "Period from", wf_sheet_time(s, s->starts));
    WF_SHEET_ADD(s, "Period until", wf_sheet_time(s, s->ends));
    WF_SHEET_ADD(s, "Exported at", wf_sheet_time(s, wf_reader_now(h->reader)));
    if (h->reader->caller)
        WF_SHEET_ADD(s, "Exported by", h->reader->caller->name);
    if (newest > 0)
        WF_SHEET_ADD(s, "Event log since", wf_sheet_time(s, wf_event_time(h->db, 1)));
    add_event(s, "End of the period in the log", "Log hash at the end of the period",
              last_event_before(h->db, newest, s->ends));
    add_event(s, "End of the log", "Log hash at the export", newest);
    WF_SHEET_ADD(s, "Verification",
                 "Each hash covers all earlier events (SHA-256). \"watchfire log verify\" checks "
                 "the chain, and \"watchfire log export\" writes each event with its hash.");
    WF_SHEET_ADD(
        s, "Left out",
        "Secrets, contact details, the texts of private incidents, notes and post-mortems, "
        "and whatever was redacted or erased. Logins and denied requests are in the audit "
        "log.");
}

static const struct wf_sheet_column summary_columns[] = {
    {"item", .before = "", .after = ": "}, {"value", .before = ""}, {0}};

static const struct wf_evidence_source summary = {
    "summary", "Audit evidence",
    "The period, and the hashes of the event log from which this evidence was computed.",
    summary_columns, fill_summary};

// --- the request ---

static const struct wf_evidence_source *const sources[] = {&summary,
                                                           &wf_evidence_roles,
                                                           &wf_evidence_teams,
                                                           &wf_evidence_tokens,
                                                           &wf_evidence_changes,
                                                           &wf_evidence_incidents,
                                                           &wf_evidence_incident_roles,
                                                           &wf_evidence_follow_ups,
                                                           NULL};

// The first character of a page token. The table's position follows it.
enum { NO_ROWS_YET = '0', HAS_ROWS = '1' };

// Returns NULL after filling err.
static const struct wf_evidence_source *find_source(struct wf_arena *a, const char *name,
                                                    struct wf_err *err)
{
    const char *names = "";

    for (size_t i = 0; sources[i]; i++) {
        if (strcmp(sources[i]->name, wf_text_or(name, summary.name)) == 0)
            return sources[i];
        names = wf_arena_printf(a, "%s%s%s", names, i > 0 ? ", " : "", sources[i]->name);
    }
    wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_UNKNOWN_NAME,
                   "the evidence has no table \"%s\": choose one of %s",
                   wf_arena_cut(a, name, WF_USER_NAME_MAX), names);
    return NULL;
}

static int begin_sheet(struct wf_sheet *s, const Wf__GetEvidenceRequest *request,
                       struct wf_err *err)
{
    const char *token = request->page_token;
    wf_unix_ms next_ms = wf_reader_now(s->history->reader) + 1; // includes the newest event

    s->starts = wf_timestamp_ms(request->starts_at);
    s->ends = request->ends_at ? wf_timestamp_ms(request->ends_at) : next_ms;
    s->position = *token ? token + 1 : "";
    s->next = "";
    if (!s->history->indexed)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_UPGRADE_PENDING,
                              "the evidence is new: finish the upgrade first");
    if (!request->starts_at)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "starts_at is missing: give the start of the period");
    if (s->starts >= next_ms)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "the period starts in the future: choose an earlier start");
    if (s->ends <= s->starts)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "the period must end after it starts");
    if (*token && ((*token != NO_ROWS_YET && *token != HAS_ROWS) || !*s->position))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_PAGE_TOKEN,
                              "page_token: not a token from an earlier response");
    s->ends = s->ends < next_ms ? s->ends : next_ms;
    return WF_OK;
}

static void list_tables(struct wf_arena *a, Wf__GetEvidenceResponse *answer)
{
    for (size_t i = 0; sources[i]; i++) {
        Wf__EvidenceTable *t = WF_NEW(a, Wf__EvidenceTable, wf__evidence_table__init);
        t->name = sources[i]->name;
        t->title = sources[i]->title;
        t->description = sources[i]->description;
        answer->tables = wf_arena_grow(a, answer->tables, answer->n_tables++, t);
    }
}

static int answer_page(struct wf_sheet *s, const struct wf_evidence_source *source,
                       const Wf__GetEvidenceRequest *request, Wf__GetEvidenceResponse *answer,
                       struct wf_err *err)
{
    struct wf_arena *a = s->history->arena;
    bool first = !*request->page_token,
         has_rows = s->n_rows > 0 || *request->page_token == HAS_ROWS;
    WF_SCOPED_BUF(text, WF_RESPONSE_MAX);

    answer->ends_at = wf_arena_time(a, s->ends);
    if (*s->next)
        answer->next_page_token =
            wf_arena_printf(a, "%c%s", has_rows ? HAS_ROWS : NO_ROWS_YET, s->next);
    for (size_t i = 0; s->columns[i].name; i++)
        answer->columns = wf_arena_grow(a, answer->columns, answer->n_columns++,
                                        wf_arena_text(a, s->columns[i].name));
    if (source == &summary)
        list_tables(a, answer);
    if (request->format == WF__EVIDENCE_FORMAT__CSV) {
        wf_sheet_put_csv(s, first, &text);
    } else if (request->format == WF__EVIDENCE_FORMAT__TEXT) {
        if (first)
            wf_buf_printf(&text, "%s %s\n\n%s\n%s", source == &summary ? "#" : "\n##",
                          source->title, source->description,
                          strchr(s->columns->before, '\n') ? "" : "\n");
        wf_sheet_put_text(s, &text);
        if (!has_rows && !*s->next)
            wf_buf_printf(&text, "%sNone.\n", s->columns->before);
    } else {
        answer->rows = s->rows;
        answer->n_rows = s->n_rows;
    }
    return wf_sheet_keep(s, &text, &answer->text, err);
}

int wf_query_evidence(struct wf_state_reader *r, const Wf__GetEvidenceRequest *request,
                      ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetEvidenceResponse *answer =
        WF_NEW(&r->arena, Wf__GetEvidenceResponse, wf__get_evidence_response__init);
    const struct wf_evidence_source *source = find_source(&r->arena, request->table, err);
    struct wf_audit_history h;
    int rc = source ? wf_audit_history_open(&h, r, err) : WF_INVALID_ARGUMENT;

    if (rc != WF_OK)
        return rc;
    struct wf_sheet sheet = {.history = &h, .columns = source->columns};
    rc = begin_sheet(&sheet, request, err);
    if (rc == WF_OK) {
        source->fill(&sheet);
        rc = answer_page(&sheet, source, request, answer, err);
    }
    wf_audit_history_close(&h);
    *out = &answer->base;
    return rc;
}
