// SPDX-License-Identifier: Apache-2.0
#include "state/outbox/reply_codes.h"

#include "base/limits/delivery.h"
#include "state/core/db/rows.h"
#include "state/outbox/outbox.h"
#include "state/degraded/lost_time.h"

// Frees the codes whose alerts are resolved. An answer may be on its way, and must not hit another
// alert. So a code rests until its page is an hour old, unless an answer to that page has resolved it.
static void free_codes(struct wf_op *op, int64_t contact)
{
    enum { REST_MS = 3600 * 1000 };
    struct wf_db *db = &op->s->db;
    int64_t pages[WF_REPLY_CODE_MAX];
    size_t n = wf_rows_numbers(
        db,
        wf_db_query(
            db,
            "SELECT page FROM reply_codes r WHERE contact = ? AND ((SELECT made_at FROM pages"
            " WHERE id = r.page) < ? OR NOT EXISTS(SELECT 1 FROM told t CROSS JOIN open_alerts o"
            " WHERE t.page = r.page AND o.id = t.alert)) ORDER BY code",
            "ii", contact, (int64_t)(op->time - WF_ANSWER_MS)),
        pages, WF_REPLY_CODE_MAX);

    for (size_t i = 0; i < n; i++) {
        const Wf__Page *p = wf_outbox_read(db, op->arena, pages[i]);
        if (p && (p->answers & 1u << WF__ANSWER__RESOLVE ||
                  wf_outbox_answerable(db, p) - WF_ANSWER_MS + REST_MS < op->time))
            wf_db_run(db, "DELETE FROM reply_codes WHERE contact = ? AND page = ?", "ii", contact,
                      pages[i]);
    }
}

uint32_t wf_reply_code_take(struct wf_op *op, const Wf__Page *p)
{
    struct wf_db *db = &op->s->db;
    int64_t contact = (int64_t)p->contact, alone = p->alerts == 1 ? (int64_t)p->alert : 0;

    free_codes(op, contact);
    int64_t code = wf_db_int(
        db, 0,
        "SELECT coalesce((SELECT code FROM reply_codes WHERE contact = ?1 AND alert = ?2 AND ?2),"
        " (SELECT min(n) FROM (SELECT ?3 AS n UNION SELECT code + 1 FROM reply_codes"
        " WHERE contact = ?1 EXCEPT SELECT code FROM reply_codes WHERE contact = ?1)"
        " WHERE n >= ?3))",
        "iii", contact, alone, wf_lost_time_first_code(op));
    if (code > WF_REPLY_CODE_MAX)
        return 0;
    wf_db_run(db, "REPLACE INTO reply_codes VALUES(?, ?, ?, ?)", "iiii", contact, code, alone,
              (int64_t)p->number);
    wf_db_run(db, "UPDATE contacts SET misses = 0 WHERE id = ?", "i", contact);
    return (uint32_t)code;
}
