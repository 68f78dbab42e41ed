// SPDX-License-Identifier: Apache-2.0
// The text of an event or an alert, and the part of it that a request selects.
#include <inttypes.h>
#include <string.h>

#include "state/core/events/events.h"
#include "state/core/private_texts.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/alerts/alerts.h"
#include "state/hotlines/calls.h"
#include "state/redaction/batch.h"
#include "state/redaction/redaction.h"

enum {
    FIELDS_MAX = 2048,      // an alert with all its labels
    BYTES_MAX = 256 * 1024, // a job writes its texts with every batch
    LEDGER_MAX = 1000,      // events of an alert that are searched for notes and earlier summaries
    COMMON_BYTES = 16,      // a shorter field may be an ordinary word
    REASON_MAX = 200,
};

struct target {
    struct wf_db *db;
    struct wf_arena *arena;
    int schema;
    const struct wf_principal *who;
    int64_t incident, alert;
    Wf__RedactableField **fields;
    bool *quoted; // for each field: Watchfire copies it into sentences
    size_t n, bytes;
    bool whole;    // a post-mortem's event, whose parts may exceed BYTES_MAX
    bool optional; // the fields that follow are not redacted by default
};

static void add(struct target *t, const char *path, const char *text, bool by_default, bool quoted)
{
    uint8_t hash[WF_HASH_SIZE];

    if (t->n == FIELDS_MAX || (t->bytes > BYTES_MAX && !t->whole) ||
        strcmp(text, WF_REDACTED) == 0 || !text[strspn(text, " \t\r\n")])
        return;
    Wf__RedactableField *f = WF_NEW(t->arena, Wf__RedactableField, wf__redactable_field__init);
    wf_hash_pair(text, strlen(text), "", 0, hash);
    f->path = path;
    f->text = text;
    f->checksum = (uint32_t)(hash[0] << 8 | hash[1]); // too short to confirm a guess
    f->by_default = by_default && !t->optional;
    t->bytes += strlen(text);
    t->quoted[t->n] = quoted;
    t->fields[t->n++] = f;
}

static void add_field(void *ctx, const struct wf_text_field *f)
{
    struct target *t = ctx;
    struct wf_field_row field = wf_text_properties(f, t->schema);

    // An alert's facts repeat a part of its summary, which may be another record's text.
    if (field.text > WF_TEXT_NAME && f->message->descriptor != &wf__message_facts__descriptor &&
        !(field.traits & WF_NOT_SELECTABLE))
        add(t, f->path, *f->value, field.text == WF_TEXT_PROSE, !(field.traits & WF_NOT_QUOTED));
}

static void add_message(struct target *t, ProtobufCMessage *m, const char *prefix)
{
    wf_text_walk(&(struct wf_text_walk){add_field, t, t->arena}, m, prefix);
}

// Returns what follows "ALT-7 ...: " in an alert's event, or "".
static const char *quotation_in(struct wf_arena *a, const Wf__Event *e)
{
    const char *colon = strstr(e->text, ": ");
    const char *text = colon ? colon + 2 : "";
    const char *suffix = *e->pager->no_quorum ? strstr(text, " [no quorum, ") : NULL;

    return suffix ? wf_arena_copy(a, text, (size_t)(suffix - text)) : text;
}

// Adds the note or summary that an alert's event quotes.
static void add_quotation(struct target *t, const Wf__Event *e)
{
    Wf__PagerAction action = e->pager->action;
    bool noted = action == WF__PAGER_ACTION__NOTED;
    ProtobufCMessage *note =
        noted ? wf_rows_doc(t->db, t->arena, &wf__alert_note__descriptor,
                            wf_db_query(t->db, "SELECT doc FROM alert_notes WHERE seq = ?", "i",
                                        (int64_t)e->seq))
              : NULL;
    ProtobufCMessage *change =
        action == WF__PAGER_ACTION__CHANGE && t->schema >= WF_SCHEMA_4
            ? wf_rows_doc(t->db, t->arena, &wf__service_change__descriptor,
                          wf_db_query(t->db, "SELECT doc FROM service_changes WHERE seq = ?", "i",
                                      (int64_t)e->seq))
            : NULL;

    if (note)
        add_message(t, note, wf_arena_printf(t->arena, "notes[%" PRIu64 "]", e->seq));
    else if (change)
        add_message(t, change, "change");
    else if (noted || action == WF__PAGER_ACTION__TRIGGERED ||
             action == WF__PAGER_ACTION__UPDATED || action == WF__PAGER_ACTION__CHANGE)
        add(t, wf_arena_printf(t->arena, "events[%" PRIu64 "].summary", e->seq),
            quotation_in(t->arena, e), true, true);
}

static int load_event(struct target *t, uint64_t seq, struct wf_err *err)
{
    Wf__Event *e = seq <= INT64_MAX ? wf_event_read(t->db, t->arena, seq) : NULL;

    if (!e)
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_EVENT,
                              "there is no event %" PRIu64 ": see watchfire log search", seq);
    if (e->what_case == WF__EVENT__WHAT_REDACTION_JOB)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_NOT_CHANGEABLE,
                              "event %" PRIu64 " records a redaction, and cannot be redacted", seq);
    t->incident = (int64_t)wf_incident_number(e->incident_id);
    int rc = wf_check_incident_member(t->db, (uint64_t)t->incident, t->who, err);
    if (rc != WF_OK)
        return rc;
    wf_private_reveal(t->db, t->arena, wf_member_name(t->who), 0, &e->base);
    t->whole = e->what_case == WF__EVENT__WHAT_POSTMORTEM;
    add_message(t, &e->base, "");
    if (e->what_case == WF__EVENT__WHAT_PAGER) {
        t->alert = wf_alert_number(e->pager->alert_id);
        const Wf__Alert *m = wf_alert_read(t->db, t->arena, t->alert);
        if (m && t->incident == 0)
            t->incident = (int64_t)wf_incident_number(m->incident_id);
        add_quotation(t, e);
    }
    add(t, "text", e->text, false, true); // it says who did what
    return WF_OK;
}

static int load_alert(struct target *t, const char *id, struct wf_err *err)
{
    Wf__Alert *m = wf_alert_read(t->db, t->arena, wf_alert_number(id));
    int64_t seqs[LEDGER_MAX];

    if (!m)
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT,
                              "there is no alert \"%s\": see watchfire alert list",
                              wf_arena_cut(t->arena, id, WF_USER_NAME_MAX));
    t->alert = wf_alert_number(m->id);
    t->incident = (int64_t)wf_incident_number(m->incident_id);
    add_message(t, &m->base, "");
    Wf__HotlineCall *call =
        t->schema >= WF_SCHEMA_5 ? wf_hotline_call_of(t->db, t->arena, m) : NULL;
    if (call)
        add_message(t, &call->base, "call");
    sqlite3_stmt *q =
        wf_db_query(t->db, "SELECT seq FROM ledger WHERE subject = ? ORDER BY seq", "i", t->alert);
    for (size_t i = 0, n = wf_rows_numbers(t->db, q, seqs, LEDGER_MAX); i < n; i++) {
        const Wf__Event *e = wf_event_read(t->db, t->arena, (uint64_t)seqs[i]);
        if (!e || e->what_case != WF__EVENT__WHAT_PAGER)
            continue;
        t->optional = e->pager->action == WF__PAGER_ACTION__NOTED;
        if (t->optional || strcmp(quotation_in(t->arena, e), m->signal->summary) != 0)
            add_quotation(t, e);
    }
    return WF_OK;
}

static int load(struct target *t, uint64_t seq, const char *alert_id, struct wf_err *err)
{
    t->fields = wf_arena_calloc(t->arena, FIELDS_MAX, sizeof(Wf__RedactableField *));
    t->quoted = wf_arena_calloc(t->arena, FIELDS_MAX, sizeof *t->quoted);
    if ((seq != 0) == (*alert_id != '\0'))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "give either seq or alert_id");
    return seq != 0 ? load_event(t, seq, err) : load_alert(t, alert_id, err);
}

int wf_query_redactable_text(struct wf_state_reader *r, const Wf__GetRedactableTextRequest *q,
                             ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetRedactableTextResponse *answer =
        WF_NEW(&r->arena, Wf__GetRedactableTextResponse, wf__get_redactable_text_response__init);
    struct target t = {
        .db = r->db, .who = r->caller, .arena = &r->arena, .schema = wf_schema_version(r->db)};
    int rc = load(&t, q->seq, q->alert_id, err);

    answer->fields = t.fields;
    answer->n_fields = t.n;
    *out = &answer->base;
    return rc;
}

// Adds bytes [start, end) of a field, without surrounding white space, and returns their number.
static size_t take(const struct target *t, size_t field, size_t start, size_t end, bool is_search,
                   Wf__Sweep *sweep)
{
    const char *s = t->fields[field]->text;
    Wf__SweepText *text = WF_NEW(t->arena, Wf__SweepText, wf__sweep_text__init);

    while (start < end && strchr(" \t\r\n", s[start]))
        start++;
    while (start < end && strchr(" \t\r\n", s[end - 1]))
        end--;
    text->text = wf_arena_copy(t->arena, s + start, end - start);
    text->before.len = start < WF_REDACT_CONTEXT ? start : WF_REDACT_CONTEXT;
    text->before.data = wf_arena_copy(t->arena, s + start - text->before.len, text->before.len);
    text->word = !is_search && end - start < COMMON_BYTES;
    text->exact = text->word && !t->quoted[field] && start == 0 && !s[end];
    sweep->texts[sweep->n_texts++] = text;
    return end - start;
}

static bool is_boundary(const char *s, uint64_t at)
{
    return at <= strlen(s) && ((uint8_t)s[at] & 0xc0) != 0x80;
}

static bool take_selection(struct wf_op *op, const struct target *t, const Wf__TextSelection *s,
                           bool everywhere, Wf__Sweep *sweep)
{
    size_t i = 0;

    while (i < t->n && strcmp(t->fields[i]->path, s->path) != 0)
        i++;
    if (i == t->n || t->fields[i]->checksum != s->checksum)
        return wf_refuse(op, WF_ABORTED, WF_WHY_STALE_REVISION,
                         "a selected field has changed or does not exist: read the text again");
    const char *text = t->fields[i]->text;
    uint64_t end = s->length > 0 ? (uint64_t)s->offset + s->length : strlen(text);
    if (!is_boundary(text, s->offset) || !is_boundary(text, end))
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "selections", 0,
                               "a selection must cover whole characters within its field");
    bool is_search = everywhere || s->offset > 0 || text[end];
    return take(t, i, s->offset, end, is_search, sweep) >= WF_REDACT_MIN || !is_search ||
           wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "selections", WF_REDACT_MIN,
                           "the text is too short to search for: select at least %d bytes",
                           WF_REDACT_MIN);
}

static Wf__Sweep *plan(struct wf_op *op, const struct target *t, const Wf__RedactTextRequest *r)
{
    Wf__Sweep *sweep = WF_NEW(op->arena, Wf__Sweep, wf__sweep__init);
    size_t bytes = 0;

    sweep->seq = r->seq;
    sweep->incident = t->incident;
    sweep->alert = t->alert;
    sweep->texts = wf_arena_calloc(op->arena, FIELDS_MAX, sizeof(Wf__SweepText *));
    for (size_t i = 0; i < r->n_selections; i++)
        if (!take_selection(op, t, r->selections[i], r->everywhere, sweep) ||
            !wf_need_range(op, "selections", bytes += strlen(sweep->texts[i]->text), 0,
                           2 * (uint64_t)BYTES_MAX))
            return NULL;
    for (size_t i = 0; r->n_selections == 0 && i < t->n; i++)
        if (t->fields[i]->by_default)
            take(t, i, 0, strlen(t->fields[i]->text), false, sweep);
    if (sweep->n_texts > 0)
        return sweep;
    wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_NOTHING_TO_CHANGE,
              "no text written by a user or a source is left here: select the text to redact");
    return NULL;
}

bool wf_redaction_plan(struct wf_op *op, struct wf_sweep_batch *b, const Wf__RedactTextRequest *r)
{
    struct target t = {.db = b->db, .who = b->who, .arena = b->arena, .schema = b->schema};
    struct wf_err why;

    wf_need_line(op, "reason", r->reason, 0, REASON_MAX);
    wf_need_range(op, "selections", r->n_selections, r->everywhere ? 1 : 0,
                  r->everywhere ? WF_REDACT_TEXTS : FIELDS_MAX);
    if (!wf_fits(op) || (b->op && !wf_need_no_redaction(op)))
        return false;
    if (load(&t, r->seq, r->alert_id, &why) != WF_OK)
        return wf_refuse_err(op, &why);
    b->sweep = plan(op, &t, r);
    if (!b->sweep)
        return false;
    b->sweep->phase = WF_SWEEP_TABLES;
    b->job = WF_NEW(b->arena, Wf__RedactionJob, wf__redaction_job__init);
    b->job->target = r->seq != 0 ? wf_arena_printf(b->arena, "event %" PRIu64, r->seq)
                                 : wf_alert_id(b->arena, t.alert);
    b->job->reason = r->reason;
    b->job->everywhere = r->everywhere;
    return true;
}

void wf_redact_text(struct wf_op *op, const Wf__RedactTextRequest *r)
{
    struct wf_sweep_batch b = wf_sweep_batch_of(op);

    if (!wf_redaction_plan(op, &b, r))
        return;
    wf_redaction_start(&b);
    WF_ANSWER(op, Wf__RedactTextResponse, wf__redact_text_response__init)->job = b.job;
}
