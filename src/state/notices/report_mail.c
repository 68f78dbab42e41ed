// SPDX-License-Identifier: Apache-2.0
#include "state/notices/report_mail.h"

#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/delivery/way.h"
#include "state/auth/access.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/contact_methods/contacts.h"
#include "state/contact_methods/login_address.h"
#include "state/outbox/outbox.h"

enum {
    HOUR_MS = 3600 * 1000,
    RESENDS_MAX = 7, // the pauses double, so these take five days
};

const Wf__Contact *wf_report_mailbox(struct wf_db *db, struct wf_arena *a, const char *user)
{
    const Wf__User *u = wf_user_read(db, a, user);
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = u && !u->no_reports && !wf_user_is_deactivated(db, user)
                   ? wf_contacts_of(db, a, user, all)
                   : 0;

    for (size_t i = 0; i < n; i++)
        if (all[i]->channel == WF__CHANNEL__EMAIL)
            return all[i];
    return u && !u->no_reports ? wf_login_address(db, a, user) : NULL;
}

const char *wf_report_subject(struct wf_arena *a, const char *name, const char *user)
{
    return wf_arena_printf(a, "report %s for %s", name, user);
}

bool wf_report_is_unsent(struct wf_db *db, struct wf_arena *a, const char *subject, wf_unix_ms now)
{
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT count(*), max(id), made_at FROM pages WHERE subject = ?", "s", subject);
    bool found = wf_db_next(db, q);
    int64_t pages = found ? sqlite3_column_int64(q, 0) : 0;
    int64_t last = found ? sqlite3_column_int64(q, 1) : 0;
    wf_unix_ms made_at = found ? sqlite3_column_int64(q, 2) : 0;

    wf_db_done(q);
    if (pages == 0)
        return true;
    if (wf_schema_version(db) < WF_SCHEMA_9 || pages > RESENDS_MAX ||
        now < made_at + ((int64_t)HOUR_MS << (pages - 1)) ||
        wf_db_int(db, 0, "SELECT 1 FROM outbox WHERE page = ?", "i", last))
        return false;
    const Wf__Page *p = wf_outbox_read(db, a, last);
    return p && !wf_way_left(p);
}

void wf_report_mail(struct wf_op *op, const Wf__MailReportCommand *c)
{
    const Wf__Contact *to = wf_report_mailbox(&op->s->db, op->arena, c->user);
    const char *subject = wf_report_subject(op->arena, c->name, c->user);

    wf_need_line(op, "name", c->name, 1, WF_NAME_MAX);
    wf_need_text(op, "text", c->text, 1, WF_REPORT_MAIL_MAX);
    if (!wf_fits(op) || !to || !wf_report_is_unsent(&op->s->db, op->arena, subject, op->time))
        return;
    Wf__Page *p = wf_outbox_new_for_address(op, to, WF__PAGE_KIND__REPORT);
    p->text = c->text;
    p->report = wf_has_schema(op, WF_SCHEMA_7) ? c->notice : NULL;
    wf_outbox_send(op, p, subject, op->time);
}
