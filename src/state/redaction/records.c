// SPDX-License-Identifier: Apache-2.0
// Redacts one message or event.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "domain/pager/match/signal.h"
#include "state/core/events/events.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/alerts/alerts.h"
#include "state/hotlines/calls.h"
#include "state/redaction/batch.h"

enum { REMAINING_MAX = 20 };

struct edit {
    struct wf_sweep_batch *batch;
    const ProtobufCMessage *root;
    enum wf_text_class least;
    Wf__Alert *open_alert; // the message, if it is one
    bool changed;
};

bool wf_sweep_report(struct wf_sweep_batch *b, const char *place)
{
    Wf__RedactionJob *job = b->job;
    struct wf_arena *a = b->arena;

    for (size_t i = 0; i < job->n_remaining; i++)
        if (strcmp(job->remaining[i], place) == 0)
            return false;
    if (job->n_remaining == REMAINING_MAX)
        return false;
    job->remaining = wf_arena_grow(a, job->remaining, job->n_remaining, wf_arena_text(a, place));
    job->n_remaining++;
    return true;
}

// From schema 9, a merge moves alerts and tasks, so that both incidents have copies of their texts.
static bool covers_incident(struct wf_sweep_batch *b, int64_t incident)
{
    char own[32], other[32];

    if (incident == 0 || b->sweep->incident == 0)
        return false;
    if (incident == b->sweep->incident)
        return true;
    (void)snprintf(own, sizeof own, "INC-%" PRId64, b->sweep->incident);
    (void)snprintf(other, sizeof other, "INC-%" PRId64, incident);
    return (wf_mark(b->db, WF_MARK_DUPLICATES, own, other) != 0 ||
            wf_mark(b->db, WF_MARK_DUPLICATES, other, own) != 0) &&
           wf_schema_version(b->db) >= WF_SCHEMA_9;
}

// Calls for responders quote the alert or incident that they are about, and belong to no service.
bool wf_sweep_covers(struct wf_sweep_batch *b, int64_t incident, int64_t alert)
{
    const Wf__Sweep *w = b->sweep;

    if (b->job->everywhere || covers_incident(b, incident) || (alert != 0 && alert == w->alert))
        return true;
    const Wf__Alert *m = alert != 0 ? wf_alert_read(b->db, b->arena, alert) : NULL;
    if (!m)
        return false;
    b->redactor.steps += WF_SWEEP_READ + wf__alert__get_packed_size(m);
    return covers_incident(b, (int64_t)wf_incident_number(m->incident_id)) ||
           (w->alert != 0 && m->for_commander);
}

// Silences and groups treat a cut field as unknown, so a redaction cannot make them match.
static void mark_unknown(struct wf_arena *a, Wf__Signal *s, const struct wf_text_field *f)
{
    if (wf_text_field_in(f, " Label.name ")) {
        s->dropped_labels++;
    } else if (f->message->descriptor == &wf__label__descriptor) {
        ((Wf__Label *)f->message)->cut = true;
    } else if (wf_text_field_in(f, " Signal.summary Signal.source Signal.details ") &&
               !wf_signal_is_cut(s, f->name)) {
        s->cut_fields = wf_arena_grow(a, s->cut_fields, s->n_cut_fields, wf_arena_text(a, f->name));
        s->n_cut_fields++;
    }
}

static bool is_looked_up(const struct edit *edit, const struct wf_field_row *field)
{
    return edit->least == WF_TEXT_PROSE && edit->batch->schema >= WF_SCHEMA_4 &&
           field->traits & WF_LOOKUP_KEY;
}

static void edit_field(void *ctx, const struct wf_text_field *f)
{
    struct edit *edit = ctx;
    struct wf_sweep_batch *b = edit->batch;
    Wf__Alert *alert = edit->open_alert;

    if (b->sweep->n_own_names + b->sweep->n_own_addresses > 0)
        b->redactor.record = wf_erasure_record_of(b, edit->root, f);
    const char *text = wf_redactor_replace(&b->redactor, b->arena, *f->value);
    if (!text || (!b->job->everywhere && wf_text_field_in(f, " Label.name ")))
        return;
    struct wf_field_row field = wf_text_properties(f, b->schema);
    bool fixed = field.text < edit->least;
    if (fixed && !b->job->everywhere)
        return;
    bool is_key = alert && f->value == &alert->signal->key;
    if (fixed || is_key || is_looked_up(edit, &field)) {
        b->kept = true;
        wf_preview_match(b, f->name, *f->value, NULL);
        if (is_key) {
            edit->changed |= !alert->redact_key;
            alert->redact_key = true;
        }
        return;
    }
    // A provider may reject a page that has a malformed link.
    if (field.address == WF_ADDRESS_LINK)
        text = "";
    wf_preview_match(b, f->name, *f->value, text);
    *f->value = text;
    edit->changed = true;
    if (alert && f->message->descriptor != &wf__paged_person__descriptor) {
        alert->redacted = true;
        mark_unknown(b->arena, alert->signal, f);
    }
}

// The user name replaces a display name only in the user's own records: others may mean a namesake.
static void find_user(void *ctx, const struct wf_text_field *f)
{
    struct wf_sweep_batch *b = ctx;

    if (strcmp(*f->value, b->sweep->user) == 0)
        b->redactor.name = b->sweep->user;
}

bool wf_sweep_message(struct wf_sweep_batch *b, ProtobufCMessage *m, enum wf_text_class least)
{
    struct edit edit = {.batch = b, .root = m, .least = least};
    Wf__Alert *alert = m->descriptor == &wf__alert__descriptor ? (Wf__Alert *)m : NULL;
    const char *summary = alert && alert->worded_from ? alert->signal->summary : NULL;

    if (alert && alert->state != WF__ALERT_STATE__RESOLVED)
        edit.open_alert = alert;
    if (*b->sweep->user) {
        edit.changed = wf_erasure_clear(b, m);
        wf_text_walk(&(struct wf_text_walk){.visit = find_user, .ctx = b}, m, "");
    }
    wf_text_walk(&(struct wf_text_walk){.visit = edit_field, .ctx = &edit}, m, "");
    if (summary && summary != alert->signal->summary) // the facts would bring its text back
        alert->worded_from = NULL;
    b->redactor.name = WF_REDACTED;
    b->redactor.record = WF_RECORD_OTHER;
    return edit.changed;
}

// The alert's details quote the whole transcript, and the recording says the same.
bool wf_sweep_call(struct wf_sweep_batch *b, Wf__HotlineCall *call, bool changed)
{
    const Wf__Sweep *w = b->sweep;
    bool of_target = w->alert != 0 && w->alert == wf_alert_number(call->alert_id);

    for (size_t i = 0; of_target && *call->transcript && i < w->n_texts; i++) {
        const char *quote = strstr(w->texts[i]->text, WF_TRANSCRIPT_HEADING);
        if (!quote || strcmp(quote + strlen(WF_TRANSCRIPT_HEADING), call->transcript) != 0)
            continue;
        wf_preview_match(b, "transcript", call->transcript, WF_REDACTED);
        call->transcript = WF_REDACTED;
        changed = true;
    }
    if (call->state != WF__HOTLINE_CALL_STATE__VOICEMAIL || wf_hotline_call_is_redacted(call) ||
        !(changed || (of_target && w->seq == 0)))
        return changed;
    if (*call->recording_url && !wf_is_redacted(call->recording_url))
        wf_preview_match(b, "recording_url", call->recording_url, "");
    call->recording_url = "";
    call->recording_id = WF_REDACTED;
    return true;
}

static bool covers_event(struct wf_sweep_batch *b, const Wf__Event *e)
{
    int64_t alert = e->what_case == WF__EVENT__WHAT_PAGER ? wf_alert_number(e->pager->alert_id) : 0;

    return e->seq == b->sweep->seq ||
           wf_sweep_covers(b, (int64_t)wf_incident_number(e->incident_id), alert);
}

void wf_sweep_event(struct wf_sweep_batch *b, uint64_t seq)
{
    struct wf_arena *a = b->arena;
    struct wf_arena_mark mark = wf_arena_here(a);
    Wf__Event *e = wf_event_read_with(&b->archive, a, seq);

    b->redactor.steps += WF_SWEEP_READ;
    b->kept = false;
    bool changed = e && e->what_case != WF__EVENT__WHAT_REDACTION_JOB &&
                   wf_sweep_message(b, &e->base, WF_TEXT_SETTING) && covers_event(b, e);
    const char *place = changed || b->kept ? wf_arena_printf(a, "event %" PRIu64, seq) : "";
    if (b->preview) {
        wf_preview_end_row(b, *place ? place : NULL);
        if (!*place)
            wf_arena_back(a, mark);
        return;
    }
    bool reported = b->kept && wf_sweep_report(b, place);
    if (changed) {
        e->disclosed = false;
        wf_event_rewrite_add(&b->rewrite, e);
        b->redactor.steps += WF_SWEEP_WRITE;
        b->job->events++;
    } else if (!reported) {
        wf_arena_back(a, mark);
    }
}
