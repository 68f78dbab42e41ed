// SPDX-License-Identifier: Apache-2.0
#include "state/integrations/mailbox.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/delivery.h"
#include "base/limits/mailboxes.h"
#include "base/text/words.h"
#include "domain/pager/match/labels.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/secret_loss.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/streaks.h"
#include "state/core/resources/things.h"
#include "state/escalation/escalation.h"
#include "state/alerts/ledger.h"
#include "state/integrations/email_threads.h"
#include "state/integrations/mailbox_check.h"
#include "state/alert_rules/monitor_labels.h"
#include "state/alert_rules/route.h"
#include "state/services/service_names.h"
#include "state/degraded/spooled.h"
#include "state/alerts/alert_notes.h"

enum {
    SEAL_BYTES = 64, // nonce, tag and the key's fingerprint
    REPORT_MS = WF_MAILBOX_REPORT_S * 1000,
    SILENT_MS = 3 * REPORT_MS, // without a report, after which nobody is taken to poll
};

// --- rows ---

static void *column_message(struct wf_arena *a, const ProtobufCMessageDescriptor *d,
                            sqlite3_stmt *q, int column)
{
    const void *data = q ? sqlite3_column_blob(q, column) : NULL;
    void *m = data ? wf_arena_unpack(a, d, (size_t)sqlite3_column_bytes(q, column), data) : NULL;

    return m ? m : wf_arena_message(a, d);
}

static struct wf_mailbox_row load(struct wf_db *db, struct wf_arena *a, const Wf__Mailbox *m)
{
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT health, position, generation, sealed FROM mailboxes WHERE name = ?",
                    "s", m->name);
    sqlite3_stmt *found = wf_db_next(db, q) ? q : NULL;
    struct wf_mailbox_row r = {
        .mailbox = m,
        .condition = column_message(a, &wf__mailbox_condition__descriptor, found, 0),
        .cursor = column_message(a, &wf__mailbox_cursor__descriptor, found, 1),
        .generation = found ? sqlite3_column_int64(q, 2) : 0,
        .sealed.len = found ? (size_t)sqlite3_column_bytes(q, 3) : 0};

    r.sealed.data = wf_arena_copy(a, r.sealed.len ? sqlite3_column_blob(q, 3) : "", r.sealed.len);
    wf_db_done(q);
    return r;
}

static void store(struct wf_op *op, const struct wf_mailbox_row *r)
{
    struct wf_bytes health = wf_row_pack(op->arena, &r->condition->base);
    struct wf_bytes position = wf_row_pack(op->arena, &r->cursor->base);

    wf_db_run(&op->s->db, "REPLACE INTO mailboxes VALUES(?, ?, ?, ?, ?)", "sibbb", r->mailbox->name,
              r->generation, r->sealed.len ? r->sealed.data : (const uint8_t *)"", r->sealed.len,
              health.data, health.len, position.data, position.len);
}

// Requires schema 5.
static Wf__MailboxMemory *memory_of(struct wf_op *op, const struct wf_mailbox_row *r)
{
    if (!r->cursor->memory)
        r->cursor->memory = wf_arena_message(op->arena, &wf__mailbox_memory__descriptor);
    return r->cursor->memory;
}

// --- whole polls ---

// Returns until when the alert of this email waits for the rest of its poll, or 0.
static wf_unix_ms defer(struct wf_op *op, const struct wf_mailbox_row *r, bool more)
{
    wf_unix_ms until = r->cursor->memory ? r->cursor->memory->deferred_until : 0;

    if (op->spooled && !op->s->alone)
        return 0; // a merge has its own wait: see state/degraded/covers.h
    if (until > op->time && until <= op->time + WF_MAILBOX_DEFER_MS)
        return until;
    until = wf_when(op) + WF_MAILBOX_DEFER_MS;
    if (!more || until <= op->time)
        return 0;
    memory_of(op, r)->deferred_until = until;
    return until;
}

// The next tick escalates the poll's alerts, and then bundles their pages. Any other alert that is due
// in the same millisecond only gets its timer set again.
static void end_poll(struct wf_op *op, const struct wf_mailbox_row *r)
{
    Wf__MailboxMemory *memory = r->cursor->memory;

    if (!memory || memory->deferred_until <= op->time)
        return;
    wf_db_run(&op->s->db, "UPDATE due SET at = ? WHERE turn = 0 AND at = ? AND kind = ?", "iii",
              op->time, memory->deferred_until, (int64_t)WF_DUE_ALERT);
    (void)wf_due_count_rows(op);
    memory->deferred_until = 0;
}

// --- health ---

int64_t wf_mailbox_grace_ms(const Wf__Mailbox *m)
{
    return m->grace ? wf_duration_ms(m->grace) : WF_MAILBOX_GRACE_S * INT64_C(1000);
}

static const char *unreadable_key(struct wf_arena *a, const Wf__Mailbox *m)
{
    return wf_arena_printf(a, "mailbox/%s", m->name);
}

Wf__Signal wf_mailbox_unreadable_signal(struct wf_arena *a, const Wf__Mailbox *m,
                                        const char *failure)
{
    Wf__Signal s = WF__SIGNAL__INIT;

    s.key = unreadable_key(a, m);
    s.summary =
        wf_arena_printf(a, "Mailbox %s cannot be read", wf_text_or(m->display_name, m->name));
    s.details = wf_arena_printf(
        a, "Its emails page nobody until this is fixed, so check the mailbox yourself.\nCause: %s",
        failure);
    s.severity = WF__ALERT_SEVERITY__CRITICAL;
    wf_monitor_labels_set(a, &s, "mailbox", m->name, m->labels, m->n_labels);
    return s;
}

static Wf__Actor source_actor(void)
{
    Wf__Actor source = wf_the_pager;

    source.role = WF__ROLE__INGEST;
    return source;
}

static void resolve(struct wf_op *op, const char *service, const char *key)
{
    Wf__Actor source = source_actor();
    struct wf_keyed_alerts keyed;
    struct wf_alert a;

    wf_route_alerts(op, service, key, &keyed);
    for (size_t i = 0; i < keyed.n; i++)
        if (wf_alert_load(op, keyed.number[i], &a))
            wf_alert_answer(op, &a, &source, WF__ANSWER__RESOLVE, 0);
}

static void trigger(struct wf_op *op, const Wf__Mailbox *m, const Wf__Signal *s)
{
    const void *service = wf_thing_find(&op->s->db, op->arena, &wf_kind_service, m->service);
    Wf__Actor source = source_actor();

    if (service)
        wf_route_signal(op, &source, service, s);
}

static void set_failure(struct wf_op *op, Wf__MailboxCondition *c, Wf__MailboxState state,
                        const char *failure)
{
    c->state = state;
    c->failure = failure;
    if (!c->failing_since)
        c->failing_since = wf_arena_time(op->arena, op->time);
}

static void set_timer(struct wf_op *op, const struct wf_mailbox_row *r)
{
    const Wf__MailboxCondition *c = r->condition;
    wf_unix_ms at = op->time + SILENT_MS;

    if (c->failing_since)
        at = MAX(op->time, MIN(wf_timestamp_ms(c->failing_since), op->time) +
                               wf_mailbox_grace_ms(r->mailbox));
    bool watched = !r->mailbox->disabled && (c->has_secret || c->failing_since);
    wf_due_set(op, WF_DUE_MAILBOX, r->mailbox->name, watched ? at : 0);
}

bool wf_is_unfiltered_email(struct wf_op *op, const Wf__Signal *s)
{
    const Wf__Label *name =
        strncmp(s->key, "mailbox/", strlen("mailbox/")) == 0 ? wf_label_find(s, "mailbox") : NULL;

    if (!name || !wf_has_schema(op, WF_SCHEMA_4))
        return false;
    const Wf__Mailbox *m =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_mailbox, name->value);
    return !m || m->n_senders == 0 || !wf_label_find(s, "from");
}

void wf_mailbox_fall_due(struct wf_op *op, const char *name)
{
    const Wf__Mailbox *m = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_mailbox, name);

    if (!m)
        return;
    struct wf_mailbox_row r = load(&op->s->db, op->arena, m);
    if (!r.condition->failing_since) {
        set_failure(op, r.condition, WF__MAILBOX_STATE__FAILING,
                    "no server has reported a poll for 15 minutes: check the servers' logs");
        store(op, &r);
        set_timer(op, &r);
        return;
    }
    Wf__Signal s = wf_mailbox_unreadable_signal(
        op->arena, m, wf_text_or(r.condition->failure, "no poll with the new settings has ended"));
    if (wf_route_alert(op, m->service, s.key) == 0)
        trigger(op, m, &s);
    wf_due_set(op, WF_DUE_MAILBOX, name, op->time + MAX(wf_mailbox_grace_ms(m), REPORT_MS));
}

static bool has_poller(struct wf_db *db, const Wf__MailboxCondition *c, wf_unix_ms now)
{
    return c->state == WF__MAILBOX_STATE__HEALTHY && !wf_liveness_is_down(db, c->node) &&
           wf_timestamp_ms(c->polled_at) > now - SILENT_MS;
}

static void take_result(struct wf_op *op, struct wf_mailbox_row *r, const char *failure, bool more)
{
    Wf__MailboxCondition *c = r->condition;
    const char *node = op->cmd->caller->name;

    if (*failure && has_poller(&op->s->db, c, op->time) && strcmp(c->node, node) != 0)
        return; // another node can read it
    if (*failure) {
        set_failure(op, c, WF__MAILBOX_STATE__FAILING,
                    wf_signal_line(op->arena, failure, WF_MAILBOX_TEXT_MAX));
    } else {
        c->state = WF__MAILBOX_STATE__HEALTHY;
        c->failure = "";
        c->failing_since = NULL;
        c->polled_at = wf_arena_time(op->arena, op->time);
        c->node = node;
        resolve(op, r->mailbox->service, unreadable_key(op->arena, r->mailbox));
    }
    if (!more)
        end_poll(op, r);
    store(op, r);
    set_timer(op, r);
}

// --- emails ---

static bool continues(const Wf__MailboxCursor *at, const Wf__MailboxCommand *c)
{
    return c->from_validity == at->validity && c->from_uid <= at->uid &&
           (c->to->validity != at->validity || c->to->uid > at->uid);
}

// Another node has brought the same email. This node's pages and their acknowledgements belong to that alert.
static void name_duplicate(struct wf_op *op, const Wf__Mailbox *m, const char *key)
{
    int64_t alert = wf_route_alert(op, m->service, key);
    const Wf__Alert *last = alert ? NULL : wf_alert_last(&op->s->db, op->arena, m->service, key);

    wf_spooled_names(op, last ? wf_alert_number(last->id) : alert);
}

// An open alert keeps its key, even if release 0.3.0 or other settings have chosen it.
static const char *key_of(struct wf_op *op, const Wf__Mailbox *m, const Wf__MailboxCommand *c)
{
    if (!*c->sender_key)
        return c->signal->key;
    if (wf_route_alert(op, m->service, c->sender_key))
        return c->sender_key;
    if (!c->per_sender)
        return c->signal->key;
    const Wf__Alert *shared =
        wf_alert_read(&op->s->db, op->arena, wf_route_alert(op, m->service, c->signal->key));
    bool same_sender = shared && strcmp(wf_label_of("", shared->signal, "from"),
                                        wf_label_of("", c->signal, "from")) == 0;
    return same_sender ? c->signal->key : c->sender_key;
}

static void take_recovery(struct wf_op *op, const struct wf_mailbox_row *r,
                          const Wf__MailboxCommand *c)
{
    const Wf__MailboxMemory *memory = r->cursor->memory;

    for (size_t i = 0; i <= (memory ? memory->n_former_services : 0); i++) {
        const char *service =
            i == 0 ? r->mailbox->service
                   : wf_service_current_name(&op->s->db, op->arena, memory->former_services[i - 1]);
        resolve(op, service, c->signal->key);
        if (*c->sender_key)
            resolve(op, service, c->sender_key);
    }
}

// False if the email is no reply.
static bool take_reply(struct wf_op *op, Wf__MailboxMemory *memory, const Wf__MailboxCommand *c)
{
    const Wf__EmailIdentity *original = wf_email_replied_to(op, memory, c);
    struct wf_alert a;

    if (!original)
        return false;
    if (wf_alert_load(op, original->alert, &a)) {
        const Wf__Signal *s = wf_signal_fit(op->arena, c->signal);
        wf_alert_note_store(op, &a, &wf_the_pager, s->source,
                            wf_arena_printf(op->arena, "%s\n\n%s", s->summary, s->details));
    }
    Wf__EmailIdentity reply = *original; // a reply to this reply belongs to the same alert
    reply.message_id = c->email->message_id;
    wf_email_remember(op, memory, reply);
    return true;
}

// False after a refusal.
static bool take_signal(struct wf_op *op, const struct wf_mailbox_row *r,
                        const Wf__MailboxCommand *c)
{
    const Wf__Mailbox *m = r->mailbox;
    Wf__Signal s = *c->signal;

    if (c->email && take_reply(op, memory_of(op, r), c))
        return true;
    s.key = key_of(op, m, c);
    int64_t alert = wf_route_alert(op, m->service, s.key);
    if (c->resolve) {
        take_recovery(op, r, c);
    } else {
        if (!wf_need_alert_room(op, m->service, !alert))
            return false;
        op->defer_until = defer(op, r, c->more);
        trigger(op, m, &s);
        op->defer_until = 0;
        alert = wf_route_alert(op, m->service, s.key);
    }
    if (c->email) {
        Wf__EmailIdentity email = *c->email;
        email.alert = alert;
        wf_email_remember(op, memory_of(op, r), email);
    }
    return true;
}

static void take_email(struct wf_op *op, struct wf_mailbox_row *r, const Wf__MailboxCommand *c)
{
    const Wf__Mailbox *m = r->mailbox;

    if (c->signal && !take_signal(op, r, c))
        return;
    if (!c->more)
        end_poll(op, r);
    if (c->signal) {
        r->condition->received++;
        r->condition->received_at = wf_arena_time(op->arena, wf_when(op));
        wf_streak_forget(op, WF_STREAK_MAILBOX, m->name);
    } else if (c->ignored && r->condition->received > 0) {
        wf_streak_add(op, WF_STREAK_MAILBOX, m->name, 1);
    }
    r->condition->ignored += c->ignored != 0;
    c->to->memory = r->cursor->memory;
    r->cursor = c->to;
    store(op, r);
}

void wf_mailbox_polled(struct wf_op *op, const Wf__MailboxCommand *c)
{
    const Wf__Mailbox *m = (void *)wf_need_thing(op, &wf_kind_mailbox, "name", c->name);

    if (!m || (c->signal && !wf_need_text(op, "key", c->signal->key, 1, WF_ALERT_KEY_MAX)) ||
        !wf_need_text(op, "sender_key", c->sender_key, 0, WF_ALERT_KEY_MAX))
        return;
    struct wf_mailbox_row r = load(&op->s->db, op->arena, m);
    bool current = c->generation == r.generation;
    if (current && !c->to)
        take_result(op, &r, c->failure, c->more);
    else if (current && continues(r.cursor, c))
        take_email(op, &r, c);
    else if (op->spooled && c->signal && !c->resolve)
        name_duplicate(op, m, key_of(op, m, c));
}

// --- settings ---

// The login or the folder has changed, so polls that are under way no longer count.
static void begin_generation(struct wf_op *op, struct wf_mailbox_row *r)
{
    Wf__MailboxCondition *c = r->condition;

    r->generation = MAX(r->generation + 1, op->time);
    c->has_secret = r->sealed.len > 0;
    c->state = c->has_secret ? WF__MAILBOX_STATE__CONNECTING : WF__MAILBOX_STATE__NO_SECRET;
    c->failure = "";
    if (r->mailbox->disabled) {
        c->state = WF__MAILBOX_STATE__DISABLED;
        c->failing_since = NULL;
    } else if (!c->has_secret && (c->polled_at || c->failing_since)) {
        set_failure(op, c, c->state, "the password or OAuth2 secret was deleted: set it again");
    }
    store(op, r);
}

// Adapts the secret and the cursor to new settings. True if the login or the folder has changed.
static bool reconfigure(struct wf_op *op, struct wf_mailbox_row *r, const Wf__Mailbox *old)
{
    const Wf__Mailbox *m = r->mailbox;
    bool other_folder =
        strcmp(old->account, m->account) != 0 || strcmp(old->folder, m->folder) != 0;
    bool restarts = other_folder || old->disabled != m->disabled || strcmp(old->url, m->url) != 0;
    bool loses_secret = wf_loses_secrets(&old->base, &m->base);

    if (loses_secret)
        r->sealed.len = 0;
    if (restarts)
        r->cursor->validity = r->cursor->uid = 0;
    if (old->disabled)
        r->cursor->newest = op->time / 1000;
    else if (other_folder)
        r->cursor->newest = MAX(r->cursor->newest, wf_timestamp_ms(r->condition->polled_at) / 1000);
    return restarts || loses_secret || strcmp(old->oauth_client_id, m->oauth_client_id) != 0 ||
           strcmp(old->oauth_scope, m->oauth_scope) != 0;
}

static void remember_service(struct wf_op *op, const struct wf_mailbox_row *r, const char *former)
{
    Wf__MailboxMemory *memory = memory_of(op, r);
    const char **kept = wf_arena_calloc(op->arena, WF_MAILBOX_FORMER_SERVICES, sizeof *kept);
    size_t n = 0;

    kept[n++] = former;
    for (size_t i = 0; i < memory->n_former_services && n < WF_MAILBOX_FORMER_SERVICES; i++)
        if (strcmp(memory->former_services[i], former) != 0)
            kept[n++] = memory->former_services[i];
    memory->former_services = kept;
    memory->n_former_services = n;
    store(op, r);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Mailbox *old = before, *m = after;

    wf_grant_source(op, WF_GRANT_MAILBOX, (m ? m : old)->name, m ? m->service : NULL);
    wf_streak_forget(op, WF_STREAK_MAILBOX, (m ? m : old)->name);
    if (old && (!m || m->disabled || strcmp(old->service, m->service) != 0))
        resolve(op, old->service, unreadable_key(op->arena, old));
    if (!m) {
        wf_due_set(op, WF_DUE_MAILBOX, old->name, 0);
        wf_db_run(&op->s->db, "DELETE FROM mailboxes WHERE name = ?", "s", old->name);
        return;
    }
    struct wf_mailbox_row r = load(&op->s->db, op->arena, m);
    if (!old)
        r.cursor->newest = op->time / 1000;
    else if (strcmp(old->service, m->service) != 0 && wf_has_schema(op, WF_SCHEMA_5))
        remember_service(op, &r, old->service);
    if (!old || reconfigure(op, &r, old))
        begin_generation(op, &r);
    set_timer(op, &r);
}

static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__Mailbox *m = (Wf__Mailbox *)thing;

    m->condition = load(r->db, &r->arena, m).condition;
}

const struct wf_kind wf_kind_mailbox = {
    .service = &wf__mailbox_service__descriptor,
    .type = &wf__mailbox__descriptor,
    .names = {{.field = "service", .kind = &wf_kind_service}},
    .check = wf_mailbox_check,
    .changed = changed,
    .complete = complete,
};

void wf_mailbox_secret_set(struct wf_op *op, const Wf__SetMailboxSecretCommand *c)
{
    if (!wf_need_all_scopes(op, "a mailbox's secret"))
        return;
    Wf__Mailbox *m = (void *)wf_need_thing(op, &wf_kind_mailbox, "name", c->name);
    if (!m || !wf_need_range(op, "sealed", c->sealed.len, 0, WF_SECRET_MAX + SEAL_BYTES))
        return;
    struct wf_mailbox_row r = load(&op->s->db, op->arena, m);
    r.sealed = (struct wf_bytes){c->sealed.data, c->sealed.len};
    begin_generation(op, &r);
    set_timer(op, &r);
    // The event has a copy, so the revision stays and an open editor sees no conflict.
    wf_thing_event(op, WF__CONFIG_ACTION__UPDATED, &m->base,
                   wf_arena_printf(op->arena, "%s %s the secret of mailbox %s", op->display,
                                   c->sealed.len > 0 ? "set" : "removed", c->name));
}

bool wf_state_next_mailbox(struct wf_state_reader *r, const char *after, wf_unix_ms now,
                           struct wf_polled_mailbox *out)
{
    bool begun = wf_reader_begin(r);
    const char *name = wf_thing_after(r->db, &r->arena, &wf_kind_mailbox, after);
    const Wf__Mailbox *m =
        name ? (void *)wf_thing_find(r->db, &r->arena, &wf_kind_mailbox, name) : NULL;
    struct wf_err err;

    if (m) {
        out->row = load(r->db, &r->arena, m);
        out->has_poller = has_poller(r->db, out->row.condition, now);
        out->alerting = wf_route_open(r->db, m->service, unreadable_key(&r->arena, m)) != 0;
    }
    return wf_reader_end(r, begun, WF_OK, &err) == WF_OK && m;
}
