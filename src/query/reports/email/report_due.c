// SPDX-License-Identifier: Apache-2.0
// Finds the next report email that is due, for the leader. query/reports/report.h declares the functions.
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/contact_methods/contacts.h"
#include "query/reports/email/report_email.h"
#include "state/notices/report_mail.h"

enum { HOUR_MS = 3600 * 1000, MORNING_MS = 8 * HOUR_MS, DATE = 10 };

static const char *next_with_mail(struct wf_state_reader *r, const char *after)
{
    const char *by_login =
        wf_schema_version(r->db) < WF_SCHEMA_8
            ? NULL
            : wf_rows_text(r->db, &r->arena,
                           wf_db_query(r->db,
                                       "SELECT user FROM login_emails WHERE user > ? ORDER BY user",
                                       "s", after));
    // Without an upper bound, each call would read all later contact methods if none is for email. A blob follows any text.
    const char *by_contact = wf_rows_text(
        r->db, &r->arena,
        wf_db_query(r->db,
                    "SELECT user FROM contacts WHERE user > ? AND user < coalesce(?, x'')"
                    " AND channel = ? ORDER BY user",
                    "ssi", after, by_login, (int64_t)WF__CHANNEL__EMAIL));

    return by_contact ? by_contact : by_login;
}

// Contact methods and login email addresses have the number of the event that added them.
static wf_unix_ms added_at(struct wf_db *db, const Wf__Contact *to)
{
    int64_t seq =
        *to->id ? wf_contact_number(to->id)
                : wf_db_int(db, 0, "SELECT id FROM login_emails WHERE user = ?", "s", to->user);

    return wf_db_int(db, 0, "SELECT at FROM events WHERE seq = ?", "i", seq);
}

bool wf_state_has_mail(struct wf_state_reader *r)
{
    struct wf_err err;

    wf_arena_reset(&r->arena);
    return wf_reader_finish(r, next_with_mail(r, "") ? WF_OK : WF_NOT_FOUND, &err) == WF_OK;
}

// Only the newest report is made up for, and none that ended before its address was added.
static Wf__MailReportCommand *due_for(struct wf_tally *t, const char *user, bool shadow)
{
    struct wf_arena *a = &t->r->arena;
    const Wf__Contact *to =
        wf_tally_manages_any(t, user, shadow) ? wf_report_mailbox(t->r->db, a, user) : NULL;
    struct wf_zone zone;

    if (!to)
        return NULL;
    wf_tally_zone(t, user, t->ask->now, &zone);
    wf_local_ms day = (wf_zone_shows(&zone, t->ask->now) - MORNING_MS) / WF_DAY_MS * WF_DAY_MS;
    wf_local_ms ends = shadow ? day + MORNING_MS : wf_tally_monday(day);
    wf_unix_ms until = wf_zone_when(&zone, ends);
    Wf__MailReportCommand *c = WF_NEW(a, Wf__MailReportCommand, wf__mail_report_command__init);
    c->user = user;
    c->name =
        wf_arena_printf(a, "%s %s", shadow ? "shadow" : "weekly", wf_tally_date(t, ends, DATE));
    if (!wf_report_is_unsent(t->r->db, a, wf_report_subject(a, c->name, user), t->ask->now) ||
        added_at(t->r->db, to) > until)
        return NULL;
    // A report that cannot be made gets one email that says so, under another name. It is then tried in one round of
    // each hour, so that it does not hold up the others.
    const char *failure = wf_arena_printf(a, "%s failed", c->name);
    wf_unix_ms failed_at = wf_db_int(t->r->db, 0, "SELECT made_at FROM pages WHERE subject = ?",
                                     "s", wf_report_subject(a, failure, user));
    if (failed_at != 0 && (t->ask->now - failed_at) % HOUR_MS < HOUR_MS - WF_REPORT_ROUND_MS)
        return NULL;
    wf_report_email(t, shadow, until, c);
    if (!c->notice)
        c->name = failed_at == 0 ? failure : "";
    return c;
}

int wf_state_report_due(struct wf_state_reader *r, const struct wf_report_ask *ask,
                        Wf__MailReportCommand **out, struct wf_err *err)
{
    wf_arena_reset(&r->arena);
    struct wf_tally *t = wf_tally_new(r, ask);
    *out = NULL;
    for (const char *user = ""; !*out && (user = next_with_mail(r, user));)
        if (!(*out = due_for(t, user, true)))
            *out = due_for(t, user, false);
    if (*out && !*(*out)->name) // it has failed again, and used up this call's time
        *out = NULL;
    return wf_reader_finish(r, WF_OK, err);
}
