// SPDX-License-Identifier: Apache-2.0
// Reads stored alerts, newest first, up to a limit of work. Searches scan instead of using an index
// so that storing an alert stays cheap.
#ifndef WF_STATE_ALERT_SCAN_H
#define WF_STATE_ALERT_SCAN_H

#include "proto/wire.h"
#include "state/core/queries/reader.h"

struct wf_alert_scan {
    sqlite3_stmt *rows; // column 0 is the packed alert, for wf_row_doc()
    int64_t number;     // of the current alert
    struct wf_bytes doc;
    bool incomplete; // stopped by WF_ALERT_SCAN_MAX or WF_ALERT_SCAN_BYTES
    int64_t seen, bytes;
};

// Starts with the newest alert whose number is less than below. service "" means all services.
struct wf_alert_scan wf_alert_scan_begin(struct wf_db *db, const char *service, bool open,
                                         int64_t below);
// Moves to the next alert. To stop before it returns false, call wf_db_done(scan->rows).
bool wf_alert_scan_next(struct wf_db *db, struct wf_alert_scan *scan);

// Returns a field of a packed message, or zeros.
struct wf_wire_field wf_packed_field(const uint8_t *data, size_t len, unsigned number);
// Reads Signal.test without unpacking the alert.
bool wf_packed_alert_is_test(struct wf_bytes doc);
// The same for wf_alert_is_waiting(). state is the alert's.
bool wf_packed_alert_is_waiting(struct wf_bytes doc, Wf__AlertState state);

#endif
