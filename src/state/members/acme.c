// SPDX-License-Identifier: Apache-2.0
#include "state/members/acme.h"

#include <string.h>

#include "domain/pager/match/signal.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/self_monitoring/owners.h"

#define FAILING_KEY              "acme/failing"
#define EXPIRING_KEY             "acme/expiring"
#define STATUS_PAGE_FAILING_KEY  "acme/status-page-failing"
#define STATUS_PAGE_EXPIRING_KEY "acme/status-page-expiring"

enum {
    FAILURE_IN_ALERT = 400,
    FAILURE_IN_STATUS = 1024,      // the link that resumes a paused account is long
    ABANDONED_MS = 10 * 60 * 1000, // a retry this overdue means that ACME was switched off
};

static const char *key_of(struct wf_arena *a, const char *hostname, const char *issuer)
{
    return wf_arena_printf(a, "%s %s", hostname, issuer);
}

// Returns an empty record if hex is NULL or invalid.
static Wf__AcmeRecord *decode(struct wf_arena *a, const char *hex)
{
    size_t len = hex ? strlen(hex) / 2 : 0;
    uint8_t *packed = wf_arena_alloc(a, len + 1);
    Wf__AcmeRecord *record = NULL;
    if (hex && wf_unhex(hex, packed, len) == WF_OK)
        record = wf_arena_unpack(a, &wf__acme_record__descriptor, len, packed);
    return record ? record : wf_arena_message(a, &wf__acme_record__descriptor);
}

// Returns the newest record in a range of keys, or an empty record.
static Wf__AcmeRecord *load(struct wf_db *db, struct wf_arena *a, const char *from, const char *to)
{
    const char *hex =
        wf_rows_text(db, a,
                     wf_db_query(db,
                                 "SELECT part FROM marks WHERE kind = ? AND name BETWEEN ? AND ?"
                                 " ORDER BY n DESC LIMIT 1",
                                 "iss", (int64_t)WF_MARK_ACME, from, to));
    return decode(a, hex);
}

static const char *describe_failure(struct wf_arena *a, const Wf__AcmeRecord *record, size_t max)
{
    char when[WF_RFC3339_SIZE];
    const char *what = *record->chain
                           ? wf_arena_printf(a, "is valid until %.10s and was not renewed",
                                             wf_rfc3339(record->not_after_ms, when))
                           : "was not issued";
    return wf_arena_printf(a,
                           "certificate for %s %s (%s): check that the nodes can reach the CA, and "
                           "that port 443 of each address of the hostname reaches a running node",
                           record->hostname, what, wf_signal_line(a, record->failure, max));
}

static void update_alerts(struct wf_op *op, const Wf__AcmeRecord *record)
{
    bool site = record->status_page;
    // A hostname that never had a certificate is a finding, whose alert ends when the name is corrected.
    if (!*record->chain && (site || wf_has_schema(op, WF_SCHEMA_5)))
        return;
    if (record->attempts == 0) {
        wf_owners_resolve(op, site ? STATUS_PAGE_FAILING_KEY : FAILING_KEY,
                          "a new public certificate was issued");
        wf_owners_resolve(op, site ? STATUS_PAGE_EXPIRING_KEY : EXPIRING_KEY,
                          "a new public certificate was issued");
    }
    if (record->attempts < WF_ACME_ALERT_ATTEMPTS || record->lease_until_ms != 0)
        return;
    wf_unix_ms urgent_from = record->not_after_ms / 12 * 11 + record->not_before_ms / 12;
    bool urgent = *record->chain && op->time >= urgent_from;
    const char *key = urgent ? (site ? STATUS_PAGE_EXPIRING_KEY : EXPIRING_KEY)
                             : (site ? STATUS_PAGE_FAILING_KEY : FAILING_KEY);
    wf_owners_alert(op, key, urgent,
                    wf_arena_printf(op->arena, "The %s",
                                    describe_failure(op->arena, record, FAILURE_IN_ALERT)));
}

void wf_acme_store(struct wf_op *op, const Wf__AcmeRecord *record)
{
    struct wf_db *db = &op->s->db;
    const char *key = key_of(op->arena, record->hostname, record->issuer);
    if (record->revision != load(db, op->arena, key, key)->revision + 1)
        return;
    struct wf_bytes packed = wf_arena_pack(op->arena, &record->base);
    char *hex = wf_arena_alloc(op->arena, 2 * packed.len + 1);
    wf_marks_drop(db, WF_MARK_ACME, key);
    wf_mark_set(db, WF_MARK_ACME, key, wf_hex(packed.data, packed.len, hex), op->time);
    update_alerts(op, record);
}

const Wf__AcmeRecord *wf_state_acme(struct wf_state_reader *r, const char *hostname,
                                    const char *issuer)
{
    struct wf_err err;
    wf_arena_reset(&r->arena);
    const char *key = key_of(&r->arena, hostname, issuer);
    const Wf__AcmeRecord *record = load(r->db, &r->arena, key, key);
    return wf_reader_finish(r, WF_OK, &err) == WF_OK ? record : NULL;
}

const Wf__AcmeRecord *wf_acme_valid(struct wf_db *db, struct wf_arena *a, const char *hostname,
                                    wf_unix_ms now)
{
    const Wf__AcmeRecord *best = NULL;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT part FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_ACME);
    while (wf_db_next(db, q)) {
        const Wf__AcmeRecord *record = decode(a, wf_db_text(q, 0));
        if ((hostname ? strcasecmp(record->hostname, hostname) == 0 : !record->status_page) &&
            record->not_after_ms > now && (!best || record->not_before_ms > best->not_before_ms))
            best = record;
    }
    return best;
}

const Wf__AcmeRecord *wf_state_acme_valid(struct wf_state_reader *r, const char *hostname,
                                          wf_unix_ms now)
{
    struct wf_err err;
    wf_arena_reset(&r->arena);
    const Wf__AcmeRecord *best = wf_acme_valid(r->db, &r->arena, hostname, now);
    return wf_reader_finish(r, WF_OK, &err) == WF_OK ? best : NULL;
}

size_t wf_state_acme_old_names(struct wf_state_reader *r, const char *hostname, wf_unix_ms now,
                               const Wf__AcmeRecord **out, size_t max)
{
    size_t n = 0;
    wf_arena_reset(&r->arena);
    sqlite3_stmt *q = wf_db_query(r->db, "SELECT part FROM marks WHERE kind = ? ORDER BY n DESC",
                                  "i", (int64_t)WF_MARK_ACME);
    while (wf_db_next(r->db, q)) {
        const Wf__AcmeRecord *record = decode(&r->arena, wf_db_text(q, 0));
        bool wanted = n < max && !record->status_page && record->not_after_ms > now &&
                      strcasecmp(record->hostname, hostname) != 0;
        for (size_t i = 0; i < n; i++)
            wanted = wanted && strcasecmp(record->hostname, out[i]->hostname) != 0;
        if (wanted)
            out[n++] = record;
    }
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? n : 0;
}

bool wf_state_acme_has_certificate(struct wf_state_reader *r, const char *issuer)
{
    bool found = false;
    wf_arena_reset(&r->arena);
    sqlite3_stmt *q = wf_db_query(r->db, "SELECT name FROM marks WHERE kind = ? AND instr(name, ?)",
                                  "is", (int64_t)WF_MARK_ACME, issuer);
    while (wf_db_next(r->db, q))
        found |= *load(r->db, &r->arena, wf_db_text(q, 0), wf_db_text(q, 0))->chain != '\0';
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && found;
}

const char *wf_state_acme_problem(struct wf_state_reader *r, const char *hostname, wf_unix_ms now)
{
    struct wf_arena *a = &r->arena;
    struct wf_err err;
    if (!hostname)
        return NULL;
    wf_arena_reset(a);
    const Wf__AcmeRecord *record =
        load(r->db, a, key_of(a, hostname, ""), key_of(a, hostname, "~"));
    if (wf_reader_finish(r, WF_OK, &err) != WF_OK || !*record->failure ||
        record->next_attempt_ms < now - ABANDONED_MS)
        return NULL;
    return wf_arena_printf(a, "the %s", describe_failure(a, record, FAILURE_IN_STATUS));
}
