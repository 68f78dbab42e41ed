// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/alert_scan.h"

#include "base/limits/alerts.h"
#include "state/core/db/rows.h"
#include "state/alerts/alerts.h"

struct wf_wire_field wf_packed_field(const uint8_t *data, size_t len, unsigned number)
{
    struct wf_wire w = wf_wire_of(data, len);
    struct wf_wire_field f;

    while (wf_wire_next(&w, &f))
        if (f.number == number)
            return f;
    return (struct wf_wire_field){0};
}

bool wf_packed_alert_is_test(struct wf_bytes doc)
{
    enum { ALERT_SIGNAL = 3, SIGNAL_TEST = 1420 };
    struct wf_wire_field signal = wf_packed_field(doc.data, doc.len, ALERT_SIGNAL);

    return wf_packed_field(signal.data, signal.len, SIGNAL_TEST).value != 0;
}

static sqlite3_stmt *select_alerts(struct wf_db *db, const char *service, bool open, int64_t below)
{
    if (!*service)
        return wf_db_query(db,
                           open ? "SELECT doc, id FROM open_alerts CROSS JOIN alerts USING(id)"
                                  " WHERE id < ? ORDER BY id DESC"
                                : "SELECT doc, id FROM alerts WHERE id < ? ORDER BY id DESC",
                           "i", below);
    if (!open && wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ? AND part = ?", "is",
                           (int64_t)WF_MARK_FORMER, service))
        return wf_db_query(
            db,
            "SELECT (SELECT doc FROM alerts WHERE id = n), n FROM (SELECT id AS n FROM " WF_IN_ERAS(
                "alerts", "id") " AND owner IN (SELECT ?1 UNION ALL"
                                " SELECT name FROM marks WHERE kind = ?2 AND part = ?1) AND id < "
                                "?3" WF_NEWEST_FIRST " LIMIT ?4)",
            "siii", service, (int64_t)WF_MARK_FORMER, below, (int64_t)WF_ALERT_SCAN_MAX + 1);
    return wf_db_query(db,
                       open ? "SELECT doc, id FROM alerts WHERE id IN (SELECT id FROM open_alerts"
                              " WHERE owner = ? AND id < ?) ORDER BY id DESC"
                            : "SELECT doc, id FROM " WF_ALERTS_OF " AND id < ?" WF_NEWEST_FIRST,
                       "si", service, below);
}

struct wf_alert_scan wf_alert_scan_begin(struct wf_db *db, const char *service, bool open,
                                         int64_t below)
{
    return (struct wf_alert_scan){.rows = select_alerts(db, service, open, below)};
}

bool wf_alert_scan_next(struct wf_db *db, struct wf_alert_scan *scan)
{
    if (!wf_db_next(db, scan->rows))
        return false;
    if (scan->seen == WF_ALERT_SCAN_MAX || scan->bytes > WF_ALERT_SCAN_BYTES) {
        scan->incomplete = true;
        wf_db_done(scan->rows);
        return false;
    }
    scan->doc.data = sqlite3_column_blob(scan->rows, 0);
    scan->doc.len = (size_t)sqlite3_column_bytes(scan->rows, 0);
    scan->number = sqlite3_column_int64(scan->rows, 1);
    scan->seen++;
    scan->bytes += (int64_t)scan->doc.len;
    return true;
}

bool wf_packed_alert_is_waiting(struct wf_bytes doc, Wf__AlertState state)
{
    enum { ALERT_HOLD = 20, ALERT_ACK_HOLD = 1020, HOLD_KIND = 1 };

    if (state != WF__ALERT_STATE__SILENCED && state != WF__ALERT_STATE__ACKNOWLEDGED)
        return false;
    struct wf_wire_field hold = wf_packed_field(
        doc.data, doc.len, state == WF__ALERT_STATE__SILENCED ? ALERT_HOLD : ALERT_ACK_HOLD);
    return hold.len > 0 &&
           wf_packed_field(hold.data, hold.len, HOLD_KIND).value == WF__HOLD_KIND__DEPENDENCY;
}
