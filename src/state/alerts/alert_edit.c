// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/alert_edit.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/match/labels.h"
#include "domain/pager/match/signal.h"
#include "state/auth/access.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/alerts/alert_requests.h"
#include "state/alerts/alert_text.h"
#include "state/alerts/decoys.h"
#include "state/alerts/quiet.h"
#include "state/contact_methods/contacts.h"
#include "state/integrations/late.h"
#include "state/integrations/routing_keys.h"
#include "state/services/memo.h"
#include "state/alert_rules/route.h"
#include "state/services/service.h"
#include "state/alerts/alert_notes.h"
#include "state/integrations/key_access.h"

struct edit {
    const Wf__AlertEditCommand *c;
    const Wf__RoutingKey *key;
    Wf__Actor by;
    struct wf_keyed_alerts alerts;
    struct wf_chosen owner;
};

// --- checks -------------------------------------------------------------------------------------

static bool need_key(struct wf_op *op, struct edit *e)
{
    enum { EVENT_BYTES = 256 };
    struct wf_bytes hash = {e->c->key_hash.data, e->c->key_hash.len};
    struct wf_routing_key quota;
    struct wf_err why;

    int rc = wf_routing_key_find(&op->s->db, op->arena, hash, op->time, &quota, &why);
    if (rc == WF_OK) {
        wf_routing_key_charge(op, &quota,
                              EVENT_BYTES + (int64_t)wf__alert_edit_command__get_packed_size(e->c));
        rc = wf_key_load(&op->s->db, op->arena, hash, &e->key, &why);
    }
    if (rc != WF_OK || wf_key_check_scope(e->key, WF_SCOPE_ALERTS_WRITE, &why) != WF_OK) {
        wf_refuse_err(op, &why);
        return false;
    }
    e->by.name = e->key->id;
    e->by.kind = WF__ACTOR_KIND__SERVICE;
    e->by.role = WF__ROLE__INGEST;
    return true;
}

// Another service's alert looks as if it did not exist.
static bool need_alerts(struct wf_op *op, struct edit *e)
{
    const Wf__Alert *m = NULL;

    if (e->c->alert != 0)
        m = wf_alert_read(&op->s->db, op->arena, (int64_t)e->c->alert);
    else
        wf_route_alerts(op, e->key->service, e->c->alias, &e->alerts);
    if (e->alerts.n == 0 && *e->c->alias)
        m = wf_alert_last(&op->s->db, op->arena, e->key->service, e->c->alias);
    if (m && wf_key_covers_alert(e->key, WF_SCOPE_ALERTS_WRITE, m))
        e->alerts.number[e->alerts.n++] = wf_alert_number(m->id);
    return e->alerts.n > 0 ||
           wf_refuse(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT,
                     "no such alert. To change another service's alert, use its id and a key with "
                     "the scope " WF_SCOPE_ALERTS_WRITE);
}

// Opsgenie's user names are email addresses. The importer names users after the part before the @.
static bool need_owner(struct wf_op *op, struct edit *e)
{
    g_autofree char *address = g_ascii_strdown(e->c->owner, -1);
    const Wf__Contact *email = wf_contact_at(op, WF__CHANNEL__EMAIL, address);
    const char *name = wf_rows_text(
        &op->s->db, op->arena,
        wf_db_query(&op->s->db, "SELECT user FROM login_emails WHERE email = ?", "s", address));
    struct wf_user_row user;

    if (!name)
        name = email ? email->user : wf_arena_copy(op->arena, address, strcspn(address, "@"));
    if (!wf_user_find(&op->s->db, name, &user) || user.kind != WF__ACTOR_KIND__USER)
        return wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_UNKNOWN_USER,
                         "'owner' must be a user's name or email address");
    wf_choose(op->arena, &e->owner, &name, 1,
              WF_PAGE_REASON(op->arena, UNSPECIFIED, .reassigned_by = e->key->id));
    return true;
}

static bool need_applicable(struct wf_op *op, const struct edit *e, const char *id)
{
    const Wf__AlertEditCommand *c = e->c;
    struct wf_alert a;

    if (c->edit == WF__ALERT_EDIT__NOTE)
        return wf_need_alert(op, id, &a) && wf_need_note_room(op, &a);
    if (c->edit == WF__ALERT_EDIT__RESOLVE)
        return wf_need_unchanged(op, id, true);
    if (!wf_need_live_alert(op, id, &a))
        return false;
    if (c->edit == WF__ALERT_EDIT__ASSIGN)
        return wf_need_somebody(op, &e->owner, a.m->urgency);
    if (c->edit == WF__ALERT_EDIT__SNOOZE &&
        (c->until_ms <= op->time || c->until_ms > op->time + WF_ACK_MAX_S * INT64_C(1000)))
        return wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                         "'endTime' must be within the next %d days", WF_ACK_MAX_S / 86400);
    return wf_need_unchanged(op, id, false);
}

// --- changes ------------------------------------------------------------------------------------

static void add_tag(struct wf_arena *a, Wf__Signal *s, const char *tag)
{
    Wf__Label *l = s->labels[s->n_labels++] = WF_NEW(a, Wf__Label, wf__label__init);

    l->name = "tags";
    l->value = tag;
}

// Appends the tags that are not in except. Either label may be NULL.
static void copy_tags(struct wf_arena *a, Wf__Signal *s, const Wf__Label *tags,
                      const Wf__Label *except)
{
    if (!tags)
        return;
    for (size_t i = wf_tags_start(tags); i <= tags->n_more_values; i++)
        if (!except || !wf_label_has(except, wf_label_value(tags, i)))
            add_tag(a, s, wf_label_value(tags, i));
}

static void store_signal(struct wf_op *op, const struct edit *e, struct wf_alert *a,
                         const Wf__Signal *s, const char *what)
{
    a->m->signal = wf_alert_fit(op, s);
    wf_decoy_shaped(op, a, &e->by); // a silence may match now
    wf_alert_say(op, a, &e->by, WF__PAGER_ACTION__UPDATED,
                 wf_arena_printf(op->arena, "%s changed the %s of %s", e->key->id, what, a->m->id));
    wf_alert_go_on(op, a);
}

static void edit_labels(struct wf_op *op, const struct edit *e, struct wf_alert *a)
{
    const Wf__Signal *old = a->m->signal, *given = wf_alert_fit(op, e->c->signal);
    const Wf__Label *old_tags = wf_label_find(old, "tags"), *tags = wf_label_find(given, "tags");
    Wf__Signal s = *old;

    s.labels = wf_arena_calloc(op->arena, 2 * (size_t)WF_LABELS_MAX, sizeof(void *));
    s.n_labels = 0;
    for (size_t i = 0; i < old->n_labels; i++)
        if (!wf_label_find(given, old->labels[i]->name))
            s.labels[s.n_labels++] = old->labels[i];
    if (e->c->edit == WF__ALERT_EDIT__SET_LABELS) {
        for (size_t i = 0; i < given->n_labels; i++)
            s.labels[s.n_labels++] = given->labels[i];
    } else if (e->c->edit == WF__ALERT_EDIT__ADD_TAGS && tags) {
        copy_tags(op->arena, &s, old_tags, NULL);
        copy_tags(op->arena, &s, tags, old_tags);
    } else if (e->c->edit == WF__ALERT_EDIT__REMOVE_TAGS && tags) {
        copy_tags(op->arena, &s, old_tags, tags);
    }
    if (!wf_labels_equal(wf_alert_fit(op, &s), old))
        store_signal(op, e, a, &s, "labels");
}

// A higher severity acts like a repeat with that severity: it may be routed again, and page.
// A lower severity does not stop an escalation.
static void edit_severity(struct wf_op *op, const struct edit *e, struct wf_alert *a)
{
    const Wf__Service *home = wf_memo_service(op, e->key->service);
    Wf__Signal s = wf_signal_current(a->m);

    s.severity = e->c->signal->severity;
    if (s.severity == a->m->signal->severity)
        return;
    if (s.severity > a->m->signal->severity)
        store_signal(op, e, a, &s, "severity");
    else if (home && wf_route_alert(op, home->name, s.key) == a->number)
        wf_route_signal(op, &e->by, home, &s);
    else
        wf_alert_signal_to(op, &e->by, a->service, &s, a->number);
}

static void assign(struct wf_op *op, const struct edit *e, struct wf_alert *a)
{
    const Wf__Actor *node = op->actor;

    op->actor = &e->by;
    wf_alert_give(op, a, &e->owner);
    op->actor = node;
    wf_quiet_put(op, a, &e->by, e->key->id);
}

static void apply(struct wf_op *op, const struct edit *e, struct wf_alert *a)
{
    static const Wf__Answer answers[] = {[WF__ALERT_EDIT__ACKNOWLEDGE] = WF__ANSWER__ACKNOWLEDGE,
                                         [WF__ALERT_EDIT__RESOLVE] = WF__ANSWER__RESOLVE,
                                         [WF__ALERT_EDIT__SNOOZE] = WF__ANSWER__SNOOZE,
                                         [WF__ALERT_EDIT__ESCALATE] = WF__ANSWER__ESCALATE};
    const Wf__AlertEditCommand *c = e->c;

    wf_alert_note_store(op, a, &e->by, c->user, c->note);
    if (c->edit == WF__ALERT_EDIT__NOTE || a->m->state == WF__ALERT_STATE__RESOLVED)
        return;
    if (c->edit == WF__ALERT_EDIT__SNOOZE)
        a->m->key_snooze_ends_at = wf_arena_time(op->arena, c->until_ms);
    switch (c->edit) {
    case WF__ALERT_EDIT__ACKNOWLEDGE:
    case WF__ALERT_EDIT__RESOLVE:
    case WF__ALERT_EDIT__SNOOZE:
    case WF__ALERT_EDIT__ESCALATE:
        if (wf_alert_answer(op, a, &e->by, answers[c->edit], MAX(c->until_ms, op->time) - op->time))
            wf_quiet_put(op, a, &e->by, e->key->id);
        break;
    case WF__ALERT_EDIT__UNACKNOWLEDGE:
        wf_alert_withdraw_ack(op, a, e->key->id);
        break;
    case WF__ALERT_EDIT__ASSIGN:
        assign(op, e, a);
        break;
    case WF__ALERT_EDIT__SEVERITY:
        edit_severity(op, e, a);
        break;
    case WF__ALERT_EDIT__TEXT:
        wf_alert_text_edit(op, a, &e->by, c->signal);
        break;
    default:
        edit_labels(op, e, a);
    }
}

void wf_alert_edit(struct wf_op *op, const Wf__AlertEditCommand *c)
{
    struct edit e = {.c = c, .by = WF__ACTOR__INIT};
    struct wf_alert a;

    if (!need_key(op, &e) || !wf_need_in_time(op) ||
        !wf_need_range(op, "edit", c->edit, WF__ALERT_EDIT__NOTE, WF__ALERT_EDIT__REMOVE_LABELS) ||
        !wf_need_message(op, "signal", c->signal) || !need_alerts(op, &e) ||
        (c->edit == WF__ALERT_EDIT__ASSIGN && !need_owner(op, &e)))
        return;
    for (size_t i = 0; i < e.alerts.n; i++)
        if (!need_applicable(op, &e, wf_alert_id(op->arena, e.alerts.number[i])))
            return;
    for (size_t i = 0; i < e.alerts.n; i++)
        if (wf_alert_load(op, e.alerts.number[i], &a))
            apply(op, &e, &a);
}
