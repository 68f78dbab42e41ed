// SPDX-License-Identifier: Apache-2.0
// The part of outbox.h that sends messages about no alert, and limits their rate.
#include "base/limits/delivery.h"
#include "state/notices/notices.h"
#include "state/outages/symptom_news.h"
#include "state/outbox/outbox.h"

// The subject of a user's codes and tests. No service is called so.
static const char *tests_of(struct wf_op *op, const char *user)
{
    return wf_arena_printf(op->arena, "tests of %s", user);
}

void wf_outbox_say(struct wf_op *op, const Wf__Contact *c, Wf__PageKind kind,
                   const struct wf_notice *notice)
{
    Wf__Page *p = wf_outbox_new(op, c, kind);

    wf_page_set_notice(op, p, notice);
    wf_outbox_send(op, p, kind == WF__PAGE_KIND__REPLY ? "" : tests_of(op, c->user), op->time);
}

bool wf_outbox_notice(struct wf_op *op, const Wf__Contact *c, Wf__PageKind kind, const char *about,
                      const struct wf_notice *notice)
{
    Wf__Page *p = wf_outbox_new(op, c, kind);

    if (kind != WF__PAGE_KIND__ON_CALL)
        p->provider = about;
    else if (wf_has_schema(op, WF_SCHEMA_4))
        p->schedule = about;
    wf_page_set_notice(op, p, notice);
    return wf_outbox_send_notice(op, p);
}

bool wf_outbox_send_notice(struct wf_op *op, Wf__Page *p)
{
    enum { HOUR_MS = 3600000 };
    static const char answers[] = "the answers"; // a subject; they neither have a limit nor use one
    bool answer =
        wf_notice_is_answer(op, p->notice_kind) || wf_is_unlimited_outage_notice(p->notice_kind);

    op->work++;
    if (!answer &&
        wf_db_int(&op->s->db, 0,
                  "SELECT made_at FROM pages WHERE contact = ? AND kind = ? AND subject <> ?"
                  " ORDER BY id DESC LIMIT 1 OFFSET ?",
                  "iisi", (int64_t)p->contact, (int64_t)p->kind, answers,
                  (int64_t)WF_NOTICES_HOURLY - 1) > op->time - HOUR_MS)
        return false;
    wf_outbox_send(op, p, answer ? answers : "", op->time);
    return true;
}

int64_t wf_outbox_tests(struct wf_op *op, const char *user, wf_unix_ms since)
{
    return wf_db_int(&op->s->db, 0, "SELECT count(*) FROM pages WHERE subject = ? AND made_at > ?",
                     "si", tests_of(op, user), since);
}
