// SPDX-License-Identifier: Apache-2.0
#include "state/backup_pager/pager.h"

#include <string.h>

#include "domain/pager/primary_url.h"
#include "domain/pager/secret_loss.h"
#include "proto/time.h"
#include "state/auth/grants.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/streaks.h"
#include "state/core/resources/things.h"
#include "state/outbound/filter.h"
#include "state/self_monitoring/owners.h"
#include "state/escalation/primary_step.h"
#include "state/services/memo.h"

enum { SEAL_BYTES = 64 }; // nonce, tag and the key's fingerprint

const char *wf_primary_vendor(const Wf__PrimaryPager *p)
{
    return p->type == WF__PRIMARY_PAGER_TYPE__OPSGENIE ? WF_OPSGENIE : WF_PAGERDUTY;
}

bool wf_primary_is_suspended(struct wf_op *op, const Wf__PrimaryPager *p)
{
    return wf_orphaned(&op->s->db, wf_grant_id(op->arena, WF_GRANT_PRIMARY_PAGER, p->name));
}

struct pagers {
    size_t n;
    const Wf__PrimaryPager *all[WF_PRIMARY_PAGERS_MAX];
};

static const void *read_pagers(struct wf_db *db, struct wf_arena *a, const char *name)
{
    struct pagers *list = wf_arena_calloc(a, 1, sizeof *list);

    while (list->n < WF_PRIMARY_PAGERS_MAX &&
           (name = wf_thing_after(db, a, &wf_kind_primary_pager, name))) {
        list->all[list->n] = (void *)wf_thing_find(db, a, &wf_kind_primary_pager, name);
        list->n += list->all[list->n] != NULL;
    }
    return list;
}

bool wf_primary_any(struct wf_op *op)
{
    return wf_has_schema(op, WF_SCHEMA_4) &&
           ((const struct pagers *)wf_memo_value(op, read_pagers))->n > 0;
}

const Wf__PrimaryPager *wf_primary_find(struct wf_op *op, const char *name)
{
    const struct pagers *list = wf_memo_value(op, read_pagers);

    for (size_t i = 0; i < list->n; i++)
        if (!list->all[i]->disabled && strcmp(list->all[i]->name, name) == 0)
            return list->all[i];
    return NULL;
}

const Wf__PrimaryPager *wf_primary_of(struct wf_op *op, const char *service)
{
    const char *name = wf_thing_named_by(op, &wf_kind_service, service, &wf_kind_primary_pager, "");

    return name ? wf_primary_find(op, name) : NULL;
}

// --- secrets -------------------------------------------------------------------------------------

struct wf_bytes wf_primary_secret(struct wf_db *db, struct wf_arena *a, const char *name,
                                  const char *slot)
{
    struct wf_bytes sealed = {0};
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT sealed FROM primary_secrets WHERE pager = ? AND slot = ?", "ss", name, slot);

    while (wf_db_next(db, q)) {
        sealed.len = (size_t)sqlite3_column_bytes(q, 0);
        sealed.data = wf_arena_copy(a, sqlite3_column_blob(q, 0), sealed.len);
    }
    return sealed;
}

struct wf_bytes wf_primary_key(struct wf_db *db, struct wf_arena *a, const char *name,
                               const char *service)
{
    struct wf_bytes own = wf_primary_secret(db, a, name, service);

    return own.len > 0 ? own : wf_primary_secret(db, a, name, WF_PRIMARY_SLOT_DEFAULT);
}

int wf_primary_webhook_secret(struct wf_state_reader *r, const char *name,
                              Wf__PrimaryPagerType *type, struct wf_bytes *sealed,
                              struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    ProtobufCMessage *p;
    int rc = wf_thing_get(r, &wf_kind_primary_pager, name, &p, err);

    if (rc == WF_OK) {
        *type = ((Wf__PrimaryPager *)p)->type;
        *sealed = wf_primary_secret(r->db, &r->arena, name, WF_PRIMARY_SLOT_WEBHOOK);
    }
    return wf_reader_end(r, begun, rc, err);
}

bool wf_primary_is_in_setup(struct wf_state_reader *r, const char *name)
{
    bool connected =
        wf_thing_revision(r->db, &wf_kind_primary_pager, name) != 0
            ? wf_mark(r->db, WF_MARK_PRIMARY, name, "webhook")
            : wf_db_int(r->db, 0, "SELECT 1 FROM marks WHERE kind = ? AND part = 'webhook'", "i",
                        (int64_t)WF_MARK_PRIMARY);

    return wf_reader_finish(r, WF_OK, NULL) != WF_OK || !connected;
}

static void take_ownership(struct wf_op *op, const char *name)
{
    wf_grant_put(op, &(struct wf_new_grant){.kind = WF_GRANT_PRIMARY_PAGER,
                                            .name = name,
                                            .what = "primary pager",
                                            .role = WF__ROLE__ADMIN});
}

static void delete_secret(struct wf_db *db, const char *name, const char *slot)
{
    wf_db_run(db, "DELETE FROM primary_secrets WHERE pager = ? AND slot = ?", "ss", name, slot);
}

void wf_primary_secret_set(struct wf_op *op, const Wf__SetPrimaryPagerSecretCommand *c)
{
    struct wf_db *db = &op->s->db;

    if (!wf_need_all_scopes(op, "a primary pager's secret"))
        return;
    Wf__PrimaryPager *p = (void *)wf_need_thing(op, &wf_kind_primary_pager, "name", c->name);
    if (!p || !wf_need_range(op, "sealed", c->sealed.len, 0, WF_SECRET_MAX + SEAL_BYTES))
        return;
    if (*c->service && !wf_list_contains(p->services, p->n_services, c->service)) {
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "service", 0,
                        "\"%s\" is not a service of primary pager %s: add it to its services first",
                        wf_arena_cut(op->arena, c->service, WF_USER_NAME_MAX), c->name);
        return;
    }
    const char *slot = c->key ? WF_PRIMARY_SLOT_DEFAULT : WF_PRIMARY_SLOT_WEBHOOK;
    const char *what = c->key ? "default integration key" : "webhook secret";
    if (*c->service) {
        slot = c->service;
        what = wf_arena_printf(op->arena, "integration key for %s", c->service);
    }
    delete_secret(db, c->name, slot);
    if (c->sealed.len > 0)
        wf_db_run(db, "INSERT INTO primary_secrets VALUES(?, ?, ?)", "ssb", c->name, slot,
                  c->sealed.data, c->sealed.len);
    if (!*slot)
        wf_mark_set(db, WF_MARK_PRIMARY, c->name, "webhook", 0);
    wf_thing_event(op, WF__CONFIG_ACTION__UPDATED, &p->base,
                   wf_arena_printf(op->arena, "%s %s the %s of primary pager %s", op->display,
                                   c->sealed.len > 0 ? "set" : "removed", what, c->name));
    wf_outbound_retry_now(op, wf_primary_subscription(c->name));
    // A suspended primary pager may still have an attacker's URL or other secrets.
    if (c->sealed.len > 0 && !wf_primary_is_suspended(op, p))
        take_ownership(op, c->name);
}

// --- settings ------------------------------------------------------------------------------------

static void check_service(struct wf_op *op, const char *name, const char *service)
{
    const char *other =
        wf_thing_named_by(op, &wf_kind_service, service, &wf_kind_primary_pager, "");

    if (strcmp(service, WF_OWNERS_SERVICE) == 0)
        wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, "services", 0,
            "the self-monitoring service \"%s\" must page at once: remove it from the list",
            service);
    else if (other && strcmp(other, name) != 0)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "services", 0,
                        "service \"%s\" already has the primary pager %s: remove it there first",
                        service, other);
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__PrimaryPager *p = (void *)thing;
    const Wf__PrimaryPager *old =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_primary_pager, p->name);
    int64_t ms;

    if (!wf_need_all_scopes(op, "a primary pager"))
        return;
    if (!old)
        wf_subscription_need_room(op, wf_primary_subscription(p->name), WF_PRIMARY_PAGERS_MAX);
    if (p->type != WF__PRIMARY_PAGER_TYPE__PAGERDUTY && p->type != WF__PRIMARY_PAGER_TYPE__OPSGENIE)
        wf_refuse_field(op, WF_WHY_REQUIRED, "type", 0, "the type must be pagerduty or opsgenie");
    else if (old && old->type != p->type)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "type", 0,
                        "the type cannot change: create another primary pager");
    wf_need_duration(op, "wait", p->wait, WF_PRIMARY_WAIT_S, 1, WF_PRIMARY_WAIT_MAX_S, &ms);
    if (*p->url && wf_need_url(op, "url", p->url, 1) &&
        (strpbrk(p->url, "@?#") || strstr(p->url, "/v2/")))
        wf_refuse_field(op, WF_WHY_BAD_URL, "url", 0,
                        "the URL must be the API's base, without a password, a query or /v2/: for "
                        "example https://events.eu.pagerduty.com");
    if (wf_need_names_up_to(op, "services", p->services, p->n_services, WF_PRIMARY_SERVICES_MAX))
        for (size_t i = 0; i < p->n_services && wf_fits(op); i++)
            check_service(op, p->name, p->services[i]);
}

// The keys were set for another server.
static void delete_keys(struct wf_op *op, const Wf__PrimaryPager *p)
{
    Wf__PrimaryPager copy = *p; // for the event, so that the revision stays

    wf_db_run(&op->s->db, "DELETE FROM primary_secrets WHERE pager = ? AND slot <> ?", "ss",
              p->name, WF_PRIMARY_SLOT_WEBHOOK);
    if (sqlite3_changes(op->s->db.conn) > 0)
        wf_thing_event(
            op, WF__CONFIG_ACTION__UPDATED, &copy.base,
            wf_arena_printf(
                op->arena,
                "%s moved primary pager %s to another server, which deleted its integration keys",
                op->display, p->name));
}

// True if the change can hold back pages, or sends alerts elsewhere.
static bool affects_paging(const Wf__PrimaryPager *old, const Wf__PrimaryPager *p)
{
    for (size_t i = 0; i < p->n_services; i++)
        if (!wf_list_contains(old->services, old->n_services, p->services[i]))
            return true;
    return strcmp(old->url, p->url) != 0 || old->forward != p->forward ||
           (old->disabled && !p->disabled) ||
           (old->wait ? wf_duration_ms(old->wait) : 0) != (p->wait ? wf_duration_ms(p->wait) : 0);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__PrimaryPager *old = before, *p = after;
    struct wf_db *db = &op->s->db;

    if (!old) {
        take_ownership(op, p->name);
        return;
    }
    for (size_t i = 0; i < old->n_services; i++) {
        wf_alerts_look(op, old->services[i]);
        if (p && !wf_list_contains(p->services, p->n_services, old->services[i]))
            delete_secret(db, p->name, old->services[i]);
    }
    if (!p || p->disabled) {
        wf_streak_forget(op, WF_STREAK_WEBHOOK, old->name);
        wf_streak_forget(op, WF_STREAK_TAKEOVER, old->name);
    }
    if (!p) {
        wf_outbound_forget(op, wf_primary_subscription(old->name));
        wf_db_run(db, "DELETE FROM primary_secrets WHERE pager = ?", "s", old->name);
        wf_marks_drop(db, WF_MARK_PRIMARY, old->name);
        return;
    }
    if (wf_loses_secrets(before, after) ||
        (!wf_has_schema(op, WF_SCHEMA_5) && wf_primary_changes_product(old, p)))
        delete_keys(op, p);
    if (affects_paging(old, p) && !wf_primary_is_suspended(op, p))
        take_ownership(op, p->name);
    if (p->disabled)
        wf_outbound_discard(op, wf_primary_subscription(p->name), NULL);
    wf_outbound_retry_now(op, wf_primary_subscription(p->name));
}

static void complete(struct wf_state_reader *r, ProtobufCMessage *thing)
{
    Wf__PrimaryPager *p = (void *)thing;
    struct wf_arena *a = &r->arena;
    Wf__PrimaryPagerStatus *s = p->condition =
        WF_NEW(a, Wf__PrimaryPagerStatus, wf__primary_pager_status__init);
    wf_unix_ms webhook = wf_mark(r->db, WF_MARK_PRIMARY, p->name, "webhook");

    s->has_webhook_secret = wf_primary_secret(r->db, a, p->name, WF_PRIMARY_SLOT_WEBHOOK).len > 0;
    s->has_default_key = wf_primary_secret(r->db, a, p->name, WF_PRIMARY_SLOT_DEFAULT).len > 0;
    s->last_webhook_at = webhook != 0 ? wf_arena_time(a, webhook) : NULL;
    s->alerts = (uint64_t)wf_mark(r->db, WF_MARK_PRIMARY, p->name, "alerts");
    s->takeovers = (uint64_t)wf_mark(r->db, WF_MARK_PRIMARY, p->name, "takeovers");
    s->deliveries = wf_outbound_status(r->db, a, wf_primary_subscription(p->name));
    s->services_without_key = (const char **)wf_reader_rows(r, p->n_services + 1);
    for (size_t i = 0; i < p->n_services && !s->has_default_key; i++)
        if (wf_primary_key(r->db, a, p->name, p->services[i]).len == 0)
            s->services_without_key[s->n_services_without_key++] = p->services[i];
}

const struct wf_kind wf_kind_primary_pager = {
    .service = &wf__primary_pager_service__descriptor,
    .type = &wf__primary_pager__descriptor,
    .names = {{.field = "services", .kind = &wf_kind_service}},
    .check = check,
    .changed = changed,
    .complete = complete,
};
