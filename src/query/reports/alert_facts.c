// SPDX-License-Identifier: Apache-2.0
#include "query/reports/alert_facts.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/alerts/alerts.h"
#include "state/alerts/alert_scan.h"
#include "query/reports/noise.h"

enum { ALERT_SERVICE = 2, ALERT_SIGNAL = 3, ALERT_STATE = 4 };
enum { ALERT_TRIGGERED_AT = 7, ALERT_INCIDENT = 19 };
enum { SIGNAL_SUMMARY = 2, TIMESTAMP_SECONDS = 1, TIMESTAMP_NANOS = 2 };

wf_unix_ms wf_packed_time(struct wf_wire_field timestamp)
{
    uint64_t seconds = wf_packed_field(timestamp.data, timestamp.len, TIMESTAMP_SECONDS).value;
    uint64_t nanos = wf_packed_field(timestamp.data, timestamp.len, TIMESTAMP_NANOS).value;

    return (wf_unix_ms)(seconds * 1000 + nanos / 1000000);
}

static const char *name_in(struct wf_wire_field f, char out[WF_NAME_MAX + 1])
{
    size_t len = f.len <= WF_NAME_MAX ? f.len : 0;

    if (len > 0)
        memcpy(out, f.data, len);
    out[len] = '\0';
    return out;
}

static uint64_t noise_key_in(struct wf_bytes doc, const char *service)
{
    struct wf_wire_field signal = wf_packed_field(doc.data, doc.len, ALERT_SIGNAL);
    struct wf_wire_field summary = wf_packed_field(signal.data, signal.len, SIGNAL_SUMMARY);

    return wf_noise_key_of(service, (const char *)summary.data, summary.len);
}

struct wf_alert_facts wf_alert_facts_of(struct wf_tally *t, struct wf_bytes doc)
{
    struct wf_alert_facts facts = {.is_known = true, .is_test = wf_packed_alert_is_test(doc)};
    char name[WF_NAME_MAX + 1];

    facts.opened_at = wf_packed_time(wf_packed_field(doc.data, doc.len, ALERT_TRIGGERED_AT));
    facts.service =
        wf_tally_service(t, name_in(wf_packed_field(doc.data, doc.len, ALERT_SERVICE), name));
    if (facts.service)
        facts.noise_key = noise_key_in(doc, facts.service->m.name);
    else
        facts.incident =
            wf_incident_number(name_in(wf_packed_field(doc.data, doc.len, ALERT_INCIDENT), name));
    return facts;
}

static struct wf_alert_facts read_deleted(struct wf_tally *t, int64_t number)
{
    struct wf_db *db = t->r->db;
    struct wf_alert_facts facts = {0};

    if (t->schema < WF_SCHEMA_9)
        return facts;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT service, incident, opened_at, test FROM deleted_alerts WHERE id = ?", "i",
        number);
    if (wf_db_next(db, q))
        facts = (struct wf_alert_facts){.is_known = true,
                                        .service = wf_tally_service(t, wf_db_text(q, 0)),
                                        .incident = (uint64_t)sqlite3_column_int64(q, 1),
                                        .opened_at = sqlite3_column_int64(q, 2),
                                        .is_test = sqlite3_column_int(q, 3) != 0};
    wf_db_done(q);
    return facts;
}

static struct wf_bytes doc_in(sqlite3_stmt *q)
{
    const void *data = sqlite3_column_blob(q, 0);

    return (struct wf_bytes){data, (size_t)sqlite3_column_bytes(q, 0)};
}

struct wf_alert_facts wf_alert_facts_read(struct wf_tally *t, int64_t number)
{
    sqlite3_stmt *q = wf_db_query(t->r->db, "SELECT doc FROM alerts WHERE id = ?", "i", number);
    struct wf_alert_facts facts =
        wf_db_next(t->r->db, q) ? wf_alert_facts_of(t, doc_in(q)) : read_deleted(t, number);

    wf_db_done(q);
    return facts;
}

void wf_alert_subjects_read(struct wf_db *db, int64_t first, size_t n, struct wf_alert_subject *out)
{
    sqlite3_stmt *q = wf_db_query(db, "SELECT doc, id FROM alerts WHERE id >= ? AND id < ?", "ii",
                                  first, first + (int64_t)n);
    char name[WF_NAME_MAX + 1];

    memset(out, 0, n * sizeof *out);
    while (wf_db_next(db, q)) {
        struct wf_bytes doc = doc_in(q);
        if (*name_in(wf_packed_field(doc.data, doc.len, ALERT_SERVICE), name))
            out[sqlite3_column_int64(q, 1) - first] = (struct wf_alert_subject){
                .service = g_quark_from_string(name),
                .is_open = wf_packed_field(doc.data, doc.len, ALERT_STATE).value !=
                           WF__ALERT_STATE__RESOLVED,
                .summary_key = noise_key_in(doc, "")};
    }
}
