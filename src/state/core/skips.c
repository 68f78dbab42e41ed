// SPDX-License-Identifier: Apache-2.0
#include "state/core/skips.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "proto/fields.h"
#include "proto/validate.h"
#include "state/core/events/audit.h"
#include "state/core/due.h"
#include "state/core/hooks.h"
#include "state/core/methods.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"

enum { POSTPONE_MS = 60 * 1000, REMIND_MS = 3600 * 1000 };

// The parts of WF_MARK_SKIPPED.
#define TOLD  "told"
#define RETRY "retry"

// Work that is being traced. It lives in the command's arena.
struct wf_skip_frame {
    Wf__SkippedWork work;
    struct wf_skip_frame *outer;
};

// --- keys ---------------------------------------------------------------------------------------

// Keys are stored, so neither this function nor its arguments may change within a schema version.
static uint64_t key_of(const char *kind, struct wf_bytes content)
{
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(kind, strlen(kind) + 1, content.data, content.len, hash);
    struct wf_reader r = wf_reader_of(hash, sizeof hash);
    return wf_get_u64(&r) | 1;
}

static const char *name_of(struct wf_op *op, uint64_t key)
{
    return wf_arena_printf(op->arena, "%016" PRIx64, key);
}

static Wf__SkippedWork new_work(struct wf_op *op, const char *kind, struct wf_bytes content,
                                const char *description)
{
    Wf__SkippedWork work = WF__SKIPPED_WORK__INIT;

    work.key = key_of(kind, content);
    work.description = wf_arena_cut(op->arena, description, WF_SKIP_DESCRIPTION_MAX);
    return work;
}

static struct wf_bytes bytes_of(const char *text)
{
    return (struct wf_bytes){(const uint8_t *)text, strlen(text)};
}

// The key leaves out the item's times, which differ whenever Prometheus repeats an alert.
static Wf__SkippedWork alert_work(struct wf_op *op, const Wf__IntakeCommand *c, size_t i)
{
    struct wf_db *db = &op->s->db;
    Wf__IntakeItem item = *c->items[i];
    const char *service =
        wf_rows_text(db, op->arena,
                     wf_db_query(db, "SELECT service FROM routing_keys WHERE secret_hash = ?", "b",
                                 c->key_hash.data, c->key_hash.len));

    service = service ? service : "(unknown)";
    item.began_ms = item.ends_ms = 0;
    item.lease_seconds = 0;
    item.may_be_over = item.from_prometheus = false;
    return new_work(op, wf_arena_printf(op->arena, "alert/%s", service),
                    wf_arena_pack(op->arena, &item.base),
                    wf_arena_printf(op->arena, "an alert of service %s", service));
}

// The cluster cannot work without these. The timers of a tick and the items of a spool can be skipped.
static bool is_essential(const Wf__Command *c)
{
    return c->request_case == WF__COMMAND__REQUEST__NOT_SET ||
           wf_command_is((int)c->request_case, WF_TRAIT_ESSENTIAL);
}

// Returns a description of the command and all its repeats, and sets what they have in common. NULL if
// the nodes do not repeat it.
static const char *repeated_work(struct wf_arena *a, const Wf__Command *c, const char **subject)
{
#define ALL(type, description, ...)                                                                \
    case WF__COMMAND__REQUEST_##type:                                                              \
        *subject = wf_arena_printf(a, __VA_ARGS__);                                                \
        return wf_arena_printf(a, description "%s", *subject)
#define EVERY(type, description) ALL(type, description, "%s", "")
    if (c->request_case == WF__COMMAND__REQUEST_MAILBOX && c->mailbox->to) // an email
        return NULL;
    switch (c->request_case) {
        EVERY(PROBLEMS, "all alerts about the problems that `watchfire doctor` finds");
        EVERY(LIVENESS, "all reports of the servers' health");
        EVERY(PATHS, "all results of path tests");
        EVERY(SET_ASIDE, "all reports of crashes");
        EVERY(DISTRESS, "all pages about parked servers");
        EVERY(AUTOPILOT, "all automatic replacements of voters");
        EVERY(CA_REPORT, "all reports of the servers' certificates");
        EVERY(COMPACTED, "all reports of compactions");
        EVERY(PUBLISHED, "all reports of the status page's mirror");
        EVERY(REJECTIONS, "all counts of rejected alerts");
        EVERY(REFUSALS, "all audit entries about refused requests");
        EVERY(TOKEN_USE, "all records of when tokens were used");
        EVERY(RENEW_CLOCK, "all updates of time zone data");
        EVERY(KEY_ROTATION, "all rotations of the encryption key");
        EVERY(MAIL_REPORT, "all report emails");
        ALL(OUTCOME, "all outcomes of page ", "%" PRIu64, c->outcome->page);
        ALL(ACME, "all certificate orders for ", "%s", c->acme->hostname);
        ALL(SOUNDING, "all health checks of provider ", "%s", c->sounding->provider);
        ALL(MAILBOX, "all status reports of mailbox ", "%s", c->mailbox->name);
        ALL(REFRESH_TOKEN, "all new OAuth2 tokens of ", "%s", c->refresh_token->name);
        ALL(EXTEND_SCHEDULE, "all new shifts of schedule ", "%s", c->extend_schedule->schedule);
        ALL(VITAL_MEASURED, "all values of health metric ", "%s", c->vital_measured->name);
        ALL(SIGNAL, "all spooled alerts with the key ", "%s",
            c->signal->signal ? c->signal->signal->key : "");
        ALL(PROBE_VERDICT, "all verdicts of probe ", "%s",
            c->probe_verdict->changed ? c->probe_verdict->changed->probe : "");
    default:
        return NULL;
    }
#undef EVERY
#undef ALL
}

// Each retry of an update is another page. So a recipient's outcomes and timeouts are one piece of work,
// and its queue waits while that is skipped. The key is 0 for other pages.
static Wf__SkippedWork update_work(struct wf_op *op, int64_t page)
{
    struct wf_db *db = &op->s->db;
    const Wf__Page *p =
        wf_has_schema(op, WF_SCHEMA_6)
            ? wf_rows_doc(db, op->arena, &wf__page__descriptor,
                          wf_db_query(db, "SELECT doc FROM pages WHERE id = ?", "i", page))
            : NULL;

    if (p && p->news)
        return new_work(op, "updates", bytes_of(""), "all updates to status page subscribers");
    if (!p || !p->outbound)
        return (Wf__SkippedWork)WF__SKIPPED_WORK__INIT;
    const char *name = wf_rows_text(
        db, op->arena,
        wf_db_query(db, "SELECT name FROM outbound WHERE id = ?", "i", p->outbound->id));
    return new_work(op, "updates", bytes_of(name_of(op, p->outbound->recipient)),
                    wf_arena_printf(op->arena, "all updates to %s", name ? name : "a recipient"));
}

// Returns the wider work if there is one, unless an order from before schema 6 skips the exact work.
static Wf__SkippedWork widen(struct wf_op *op, Wf__SkippedWork exact, Wf__SkippedWork wider)
{
    return wider.key == 0 || wf_mark(&op->s->db, WF_MARK_SKIPPED, name_of(op, exact.key), TOLD) != 0
               ? exact
               : wider;
}

static Wf__SkippedWork command_work(struct wf_op *op, const Wf__Command *c)
{
    if (is_essential(c))
        return (Wf__SkippedWork)WF__SKIPPED_WORK__INIT;
    if (c->request_case == WF__COMMAND__REQUEST_INTAKE && c->intake->n_items == 1)
        return alert_work(op, c->intake, 0);
    const char *method = op->s->hooks->method_of(c), *slash = strrchr(method, '/');
    ProtobufCMessage *request = wf_arena_clone(op->arena, (const void *)c->add_note); // any member

    if (*wf_field_text(request, "request_id"))
        *(const char **)wf_field_at(request, "request_id") = "";
    Wf__SkippedWork work =
        new_work(op, method, wf_arena_pack(op->arena, request),
                 wf_arena_printf(op->arena, "one %s request", slash ? slash + 1 : method));
    if (c->request_case == WF__COMMAND__REQUEST_MAILBOX && c->mailbox->signal)
        work.description =
            wf_arena_printf(op->arena, "an email in mailbox %s",
                            wf_arena_cut(op->arena, c->mailbox->name, WF_USER_NAME_MAX));
    const char *subject = "";
    const char *repeated =
        wf_has_schema(op, WF_SCHEMA_6) ? repeated_work(op->arena, c, &subject) : NULL;
    if (repeated)
        work = widen(op, work, new_work(op, method, bytes_of(subject), repeated));
    if (c->request_case == WF__COMMAND__REQUEST_OUTCOME)
        work = widen(op, work, update_work(op, (int64_t)c->outcome->page));
    // A retry may differ in what the API worker has added, such as a new token's hash.
    if (c->fingerprint.len > 0)
        work.retry_key = key_of(RETRY, (struct wf_bytes){c->fingerprint.data, c->fingerprint.len});
    return work;
}

static const char *describe_timer(struct wf_arena *a, int kind, const char *id)
{
    switch (kind) {
    case WF_DUE_ALERT:
        return wf_arena_printf(a, "the escalation of ALT-%s", id);
    case WF_DUE_CONTACT:
        return wf_arena_printf(a, "all pages to contact method con-%s", id);
    case WF_DUE_PAGE:
        return wf_arena_printf(a, "the retries of page %s", id);
    case WF_DUE_HEARTBEAT:
        return wf_arena_printf(a, "the deadline of heartbeat %s", id);
    default:
        return wf_arena_printf(a, "a timer (type %d, ID \"%s\")", kind, id);
    }
}

// --- entering and leaving -----------------------------------------------------------------------

static const char *alert_key(struct wf_op *op, const char *name)
{
    return wf_arena_printf(op->arena, "skipped/%s", name);
}

static int64_t mark_of(struct wf_op *op, uint64_t key, const char *part)
{
    return key == 0 ? 0 : wf_mark(&op->s->db, WF_MARK_SKIPPED, name_of(op, key), part);
}

static bool is_idle(const struct wf_op *op)
{
    return !op->s->may_have.skips && !op->s->trace;
}

// Buffered events are written first, so that a crash in writing them is blamed on their own work.
// After a failed statement, the blame stays where it is.
static void trace(struct wf_state *s, struct wf_skip_frame *frame)
{
    wf_db_write_held(&s->db);
    s->traced = frame;
    if (!s->db.broken)
        s->trace(frame && frame->work.key != 0 ? &frame->work : NULL);
}

static bool enter_quietly(struct wf_op *op, const Wf__SkippedWork *work)
{
    struct wf_skip_frame frame = {*work, op->s->traced};

    if (mark_of(op, work->key, TOLD) != 0 || mark_of(op, work->retry_key, RETRY) != 0)
        return false;
    if (op->s->trace)
        trace(op->s, memcpy(wf_arena_alloc(op->arena, sizeof frame), &frame, sizeof frame));
    return true;
}

void wf_skips_leave(struct wf_op *op)
{
    if (op->s->trace)
        trace(op->s, op->s->traced->outer);
}

// This alert can be skipped too, because the bug may affect every alert.
static void alert_operators(struct wf_op *op, const Wf__SkippedWork *work)
{
    Wf__SkippedWork own = new_work(op, TOLD, bytes_of(""), "the alerts about skipped work");
    const Wf__SpoolItem *spooled = op->spooled;
    const char *name = name_of(op, work->key);

    wf_mark_set(&op->s->db, WF_MARK_SKIPPED, name, TOLD, op->time);
    if (op->s->alone || !enter_quietly(op, &own))
        return;
    op->spooled = NULL;
    op->s->hooks->owners_raise(
        op, alert_key(op, name), true,
        wf_arena_printf(op->arena,
                        "Watchfire is skipping %s, which crashed the nodes. Check whether "
                        "somebody must be paged by hand",
                        work->description),
        NULL);
    op->spooled = spooled;
    wf_skips_leave(op);
}

static bool enter(struct wf_op *op, Wf__SkippedWork work)
{
    if (enter_quietly(op, &work))
        return true;
    wf_unix_ms told = mark_of(op, work.key, TOLD);
    if (told != 0 && llabs(op->time - told) >= REMIND_MS)
        alert_operators(op, &work);
    return false;
}

bool wf_skips_enter_command(struct wf_op *op)
{
    return is_idle(op) || enter(op, command_work(op, op->cmd)) ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_SKIPPED,
                     "this request has crashed the cluster, so an admin has blocked it: wait for "
                     "a fixed version of Watchfire");
}

bool wf_skips_enter_alert(struct wf_op *op, const Wf__IntakeCommand *c, size_t item)
{
    return is_idle(op) || enter(op, alert_work(op, c, item));
}

bool wf_skips_enter_spooled(struct wf_op *op, const Wf__SpoolItem *item)
{
    const ProtobufCMessageDescriptor *d = &wf__command__descriptor;
    const ProtobufCBinaryData *b = &item->command;
    struct wf_err why;

    if (is_idle(op))
        return true;
    if (!item->page && item->n_positions == 0 &&
        wf_proto_check(d, b->data, b->len, WF_COMMAND_MAX, &why) == WF_OK)
        return enter(op, command_work(op, wf_arena_unpack(op->arena, d, b->len, b->data)));
    return enter(op, new_work(op, "spooled", bytes_of(name_of(op, item->id)),
                              "the record of a page that was sent in degraded mode"));
}

bool wf_skips_enter_timer(struct wf_op *op, int kind, const char *id)
{
    if (is_idle(op))
        return true;
    Wf__SkippedWork work = new_work(op, wf_arena_printf(op->arena, "timer/%d", kind), bytes_of(id),
                                    describe_timer(op->arena, kind, id));
    if (kind == WF_DUE_PAGE)
        work = widen(op, work, update_work(op, strtoll(id, NULL, 10)));
    if (enter(op, work))
        return true;
    wf_due_set(op, (enum wf_due)kind, id, op->time + POSTPONE_MS);
    return false;
}

// --- the commands -------------------------------------------------------------------------------

void wf_skips_add(struct wf_op *op, const Wf__SkipOrder *order)
{
    struct wf_db *db = &op->s->db;

    op->s->may_have.skips = true;
    op->self.name = order->admin;
    op->self.kind = WF__ACTOR_KIND__USER;
    op->self.role = WF__ROLE__ADMIN;
    for (size_t i = 0; i < order->n_work; i++) {
        const Wf__SkippedWork *work = order->work[i];

        wf_mark_set(db, WF_MARK_SKIPPED, name_of(op, work->key), TOLD, op->time);
        if (work->retry_key != 0)
            wf_mark_set(db, WF_MARK_SKIPPED, name_of(op, work->retry_key), RETRY, 1);
        wf_cluster_event(op, WF__CLUSTER_ACTION__WORK_SKIPPED, "",
                         wf_arena_printf(op->arena, "%" PRIu64, order->index),
                         wf_arena_printf(op->arena,
                                         "%s skipped %s, which crashed the nodes at log entry "
                                         "%" PRIu64,
                                         order->admin, work->description, order->index));
    }
    for (size_t i = 0; i < order->n_work; i++)
        alert_operators(op, order->work[i]);
    op->self.kind = WF__ACTOR_KIND__NODE; // no quota applies
}

static const char *first_skipped(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    return wf_rows_text(db, op->arena,
                        wf_db_query(db, "SELECT name FROM marks WHERE kind = ? ORDER BY name", "i",
                                    (int64_t)WF_MARK_SKIPPED));
}

void wf_skips_clear(struct wf_op *op, const Wf__UnskipWorkRequest *request)
{
    struct wf_db *db = &op->s->db;
    uint32_t count = 0;

    (void)request;
    if (op->who->n_scopes > 0) {
        wf_refuse(op, WF_PERMISSION_DENIED, WF_WHY_OUT_OF_SCOPE,
                  "skipped work can crash every node: use a certificate, or an admin's token "
                  "that has no scopes");
        return;
    }
    for (const char *name; (name = first_skipped(op));) {
        count += wf_mark(db, WF_MARK_SKIPPED, name, TOLD) != 0;
        wf_marks_drop(db, WF_MARK_SKIPPED, name);
        op->s->hooks->owners_resolve(op, alert_key(op, name), "the work is no longer skipped");
    }
    if (count > 0)
        wf_cluster_event(op, WF__CLUSTER_ACTION__WORK_UNSKIPPED, "", "",
                         wf_arena_printf(op->arena, "%s unblocked all skipped work", op->display));
    WF_ANSWER(op, Wf__UnskipWorkResponse, wf__unskip_work_response__init)->count = count;
    wf_skips_load(op->s);
}

bool wf_skips_has_verdicts(struct wf_db *db, const char *probe)
{
    char name[2 * sizeof(uint64_t) + 1];

    snprintf(name, sizeof name, "%016" PRIx64, key_of("node/probe_verdict", bytes_of(probe)));
    return wf_mark(db, WF_MARK_SKIPPED, name, TOLD) != 0;
}

void wf_skips_load(struct wf_state *s)
{
    s->may_have.skips = wf_db_int(&s->db, 0, "SELECT 1 FROM marks WHERE kind = ? LIMIT 1", "i",
                                  (int64_t)WF_MARK_SKIPPED) != 0;
}
