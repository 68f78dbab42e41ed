// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/unsubscribing.h"

#include <glib.h>
#include <string.h>

#include "state/auth/leaving.h"
#include "state/auth/login_email.h"
#include "state/auth/oidc.h"
#include "state/core/actors.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/outbound/queue.h"
#include "state/status_page/subscribers.h"

#define REMOVED "removed subscription"

enum { SHOWN = 5 };

struct addresses {
    const char **all;
    size_t n;
};

struct leaver {
    struct wf_op *op;
    const char *name;
    struct addresses own, doubtful;
    const char *remaining; // the first subscriptions of doubtful addresses: "a, b"
    int n_remaining;
    Wf__RevokeRoleResponse *report;
};

static bool contains(const struct addresses *list, const char *address)
{
    for (size_t i = 0; i < list->n; i++)
        if (g_ascii_strcasecmp(list->all[i], address) == 0)
            return true;
    return false;
}

static void add(struct wf_arena *a, struct addresses *list, const char *address)
{
    if (strchr(address, '@') && !contains(list, address))
        list->all = wf_arena_grow(a, list->all, list->n++, wf_arena_text(a, address));
}

static bool is_shared(const struct leaver *l, const char *address)
{
    struct wf_db *db = &l->op->s->db;

    return wf_db_int(db, 0, "SELECT 1 FROM login_emails WHERE email = ? AND user <> ?", "ss",
                     address, l->name) ||
           wf_db_int(db, 0, "SELECT 1 FROM contacts WHERE address = ? AND user <> ? AND code = 0",
                     "ss", address, l->name);
}

static void find_addresses(struct leaver *l)
{
    struct wf_db *db = &l->op->s->db;
    struct wf_arena *a = l->op->arena;
    struct wf_user_row user;
    bool person = wf_user_find(db, l->name, &user) && user.kind == WF__ACTOR_KIND__USER;
    const Wf__Oidc *sso = person ? wf_oidc_read(db, a, NULL) : NULL;

    add(a, &l->own, wf_login_email_of(db, a, l->name).address);
    const char *sso_address = wf_arena_printf(a, "%s%s", l->name, sso ? sso->suffix : "");
    add(a, is_shared(l, sso_address) ? &l->doubtful : &l->own, sso_address);
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT address, code FROM contacts WHERE user = ? AND channel = ? ORDER BY id", "si",
        l->name, (int64_t)WF__CHANNEL__EMAIL);
    while (wf_db_next(db, q)) {
        const char *address = wf_db_text(q, 0);
        bool own = sqlite3_column_int64(q, 1) == 0 && !is_shared(l, address);
        add(a, own ? &l->own : &l->doubtful, address);
    }
}

static void note_remaining(struct leaver *l, const char *what)
{
    if (l->n_remaining++ < SHOWN)
        l->remaining =
            wf_arena_printf(l->op->arena, "%s%s%s", l->remaining, *l->remaining ? ", " : "", what);
}

static void leave_stakeholder(struct leaver *l, Wf__Stakeholder *s)
{
    struct wf_op *op = l->op;
    const char *display = op->display;
    bool remains = false;
    size_t kept = 0;

    for (size_t i = 0; i < s->n_emails; i++) {
        if (contains(&l->own, s->emails[i]))
            continue;
        remains |= contains(&l->doubtful, s->emails[i]);
        s->emails[kept++] = s->emails[i];
    }
    if (remains)
        note_remaining(l, wf_arena_printf(op->arena, "stakeholder %s", s->name));
    if (kept == s->n_emails)
        return;
    s->n_emails = kept;
    wf_leaving_report_transfer(op, l->report, REMOVED, s->name, "");
    if (kept > 0 || *s->chat_provider) {
        wf_thing_replace(op, &wf_kind_stakeholder, &s->base,
                         wf_arena_printf(op->arena, "%s removed %s from the stakeholder %s",
                                         display, l->name, s->name));
        return;
    }
    Wf__DeleteStakeholderRequest request = WF__DELETE_STAKEHOLDER_REQUEST__INIT;
    request.name = s->name;
    wf_thing_delete(op, &request);
    op->display = display; // each deletion appends "(admin)"
}

static void leave_stakeholders(struct leaver *l)
{
    struct wf_op *op = l->op;
    struct wf_db *db = &op->s->db;
    Wf__Stakeholder *s;

    for (const char *after = "";
         wf_fits(op) &&
         (s = wf_rows_doc(
              db, op->arena, &wf__stakeholder__descriptor,
              wf_db_query(db, "SELECT doc FROM things WHERE kind = ? AND name > ? ORDER BY name",
                          "is", (int64_t)WF_STAKEHOLDER, after)));
         after = s->name)
        leave_stakeholder(l, s);
}

static int64_t find_subscriber(struct wf_db *db, const char *address)
{
    return wf_db_int(db, 0,
                     "SELECT id FROM subscribers WHERE address = lower(?) ORDER BY confirmed", "s",
                     address);
}

static void leave_status_page(struct leaver *l)
{
    struct wf_op *op = l->op;
    int64_t number;

    for (size_t i = 0; i < l->own.n; i++)
        while (wf_fits(op) && (number = find_subscriber(&op->s->db, l->own.all[i])) != 0) {
            Wf__DeleteSubscriberRequest request = WF__DELETE_SUBSCRIBER_REQUEST__INIT;
            request.id = wf_arena_printf(op->arena, "sub-%lld", (long long)number);
            wf_subscriber_delete(op, &request);
            wf_leaving_report_transfer(op, l->report, REMOVED, "status page", "");
        }
    for (size_t i = 0; i < l->doubtful.n; i++)
        if ((number = find_subscriber(&op->s->db, l->doubtful.all[i])) != 0)
            note_remaining(l, wf_arena_printf(op->arena, "status page subscriber sub-%lld",
                                              (long long)number));
}

void wf_unsubscribe_user(struct wf_op *op, const char *user, Wf__RevokeRoleResponse *report)
{
    struct leaver l = {.op = op, .name = user, .remaining = "", .report = report};

    find_addresses(&l);
    if (l.own.n + l.doubtful.n == 0)
        return;
    leave_stakeholders(&l);
    leave_status_page(&l);
    if (l.n_remaining > SHOWN)
        l.remaining =
            wf_arena_printf(op->arena, "%s and %d more", l.remaining, l.n_remaining - SHOWN);
    if (l.n_remaining > 0)
        report->left = wf_arena_grow(
            op->arena, report->left, report->n_left++,
            wf_arena_printf(op->arena, "has a shared or unverified email address in: %s",
                            l.remaining));
}
