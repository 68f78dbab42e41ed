// SPDX-License-Identifier: Apache-2.0
#include "state/integrations/sources.h"

#include <glib.h>
#include <string.h>

#include "proto/names.h"
#include "proto/time.h"
#include "state/alerts/alerts.h"
#include "state/core/db/batch.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/integrations/heartbeat.h"
#include "state/integrations/lease.h"
#include "state/outages/brief_refresh.h"
#include "state/services/service_names.h"

enum {
    MINUTE_MS = 60 * 1000,
    GAPS_READ = 100,
    GAPS_KEPT = 20, // of one heartbeat
    SERVICE_ROWS_READ = 20000,
    SERVICE_ROWS_PRUNED = 10,               // for each row that is written
    SERVICE_REFRESH_MS = 60 * MINUTE_MS,    // so that a storm writes one row
    DEFAULT_REPEAT_MS = 4 * 60 * MINUTE_MS, // Alertmanager's repeat_interval
    SHORTEST_REPEAT_MS = 30 * 1000,         // closer requests are retries, or come from a replica
    GROUP_INTERVAL_MS = 5 * MINUTE_MS,      // Alertmanager may send that much later
    LONGEST_RESTART_MS = 15 * MINUTE_MS,    // for the rules of a returned source to fire again
};
static constexpr int64_t DAY_MS = INT64_C(24) * 60 * MINUTE_MS;
static constexpr int64_t WATCHED_MS = 30 * DAY_MS;
static constexpr int64_t SERVICE_KEPT_MS = 400 * DAY_MS; // post-mortems still read the rows

static_assert(WF_PLACE_PARTS == 7, "the tables have a column for each part");
#define PLACE_COLUMNS "environment, region, datacenter, dc, cluster, zone, availability_zone"
#define PLACE_TYPES   "iiiiiii"
#define PLACE_VALUES(p)                                                                            \
    (p).part[0], (p).part[1], (p).part[2], (p).part[3], (p).part[4], (p).part[5], (p).part[6]

static struct wf_place place_of_row(sqlite3_stmt *q)
{
    struct wf_place p;

    for (int i = 0; i < WF_PLACE_PARTS; i++)
        p.part[i] = sqlite3_column_int64(q, i);
    return p;
}

static int64_t key_number(const char *id)
{
    return (int64_t)wf_id_number("key-", id);
}

// --- which heartbeats stand for a source --------------------------------------------------------

static bool names_place(const struct wf_place *p)
{
    for (int i = WF_PLACE_REGION; i < WF_PLACE_PARTS; i++)
        if (p->part[i] > 0)
            return true;
    return false;
}

static struct wf_place place_of_heartbeat(struct wf_arena *a, const Wf__Heartbeat *h)
{
    const Wf__Signal s = wf_heartbeat_signal(a, h, "");

    return wf_place_of(&s);
}

static bool is_pinged_by_alertmanager(struct wf_db *db, const char *heartbeat)
{
    return wf_mark(db, WF_MARK_BEAT, heartbeat, "alertmanager") != 0;
}

bool wf_heartbeat_stands_for_source(struct wf_db *db, struct wf_arena *a, const Wf__Heartbeat *h)
{
    const struct wf_place place = place_of_heartbeat(a, h);

    return names_place(&place) || is_pinged_by_alertmanager(db, h->name);
}

const char *wf_source_title(struct wf_db *db, struct wf_arena *a, const char *heartbeat)
{
    enum { VALUE_SHOWN = 60 };
    const Wf__Heartbeat *h = (void *)wf_thing_find(db, a, &wf_kind_heartbeat, heartbeat);

    if (!h)
        return heartbeat;
    const Wf__Signal s = wf_heartbeat_signal(a, h, "");
    const Wf__Label *place = nullptr;
    for (int i = WF_PLACE_REGION; !place && i < WF_PLACE_PARTS; i++)
        place = wf_place_label(&s, (enum wf_place_part)i);
    char *title = wf_arena_text(a, *h->display_name ? h->display_name : h->name);
    if (!*h->display_name && place && is_pinged_by_alertmanager(db, h->name))
        title = wf_arena_text(a, "Prometheus");
    if (!*h->display_name)
        *title = g_ascii_toupper(*title);
    return place && !strstr(title, place->value)
               ? wf_arena_printf(a, "%s %s", title, wf_arena_cut(a, place->value, VALUE_SHOWN))
               : title;
}

// --- gaps ---------------------------------------------------------------------------------------

#define GAP_COLUMNS PLACE_COLUMNS ", heartbeat, pinged_at, missing_at, returned_at, key"

static struct wf_source_gap gap_of_row(struct wf_arena *a, sqlite3_stmt *q)
{
    return (struct wf_source_gap){.place = place_of_row(q),
                                  .heartbeat = wf_arena_text(a, wf_db_text(q, WF_PLACE_PARTS)),
                                  .pinged_at = sqlite3_column_int64(q, WF_PLACE_PARTS + 1),
                                  .missing_at = sqlite3_column_int64(q, WF_PLACE_PARTS + 2),
                                  .returned_at = sqlite3_column_int64(q, WF_PLACE_PARTS + 3),
                                  .key = sqlite3_column_int64(q, WF_PLACE_PARTS + 4)};
}

const struct wf_source_gap *wf_source_last_gap(struct wf_db *db, struct wf_arena *a,
                                               const char *heartbeat)
{
    if (wf_schema_version(db) < WF_SCHEMA_10)
        return nullptr;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT " GAP_COLUMNS " FROM source_gaps WHERE heartbeat = ? ORDER BY returned_at DESC",
        "s", heartbeat);
    if (!wf_db_next(db, q))
        return nullptr;
    struct wf_source_gap *gap = wf_arena_alloc(a, sizeof *gap);
    *gap = gap_of_row(a, q);
    wf_db_done(q);
    return gap;
}

struct wf_source_gaps wf_source_gaps_since(struct wf_db *db, struct wf_arena *a, wf_unix_ms since)
{
    struct wf_source_gaps gaps = {};

    if (wf_schema_version(db) < WF_SCHEMA_10)
        return gaps;
    sqlite3_stmt *q = wf_db_query(db,
                                  "SELECT " GAP_COLUMNS " FROM source_gaps WHERE returned_at > ?"
                                  " ORDER BY returned_at DESC, heartbeat DESC LIMIT ?",
                                  "ii", since, (int64_t)GAPS_READ);
    while (wf_db_next(db, q)) {
        if (!gaps.all)
            gaps.all = wf_arena_alloc(a, GAPS_READ * sizeof *gaps.all);
        gaps.all[gaps.n++] = gap_of_row(a, q);
    }
    return gaps;
}

static bool is_other_environment(const struct wf_source_gap *gap, const struct wf_place *place)
{
    int64_t own = gap->place.part[WF_PLACE_ENVIRONMENT], other = place->part[WF_PLACE_ENVIRONMENT];

    return own > 0 && other > 0 && own != other;
}

bool wf_source_is_in(const struct wf_source_gap *gap, const struct wf_place *place)
{
    for (int i = WF_PLACE_REGION; i < WF_PLACE_PARTS; i++)
        if (gap->place.part[i] > 0 && gap->place.part[i] != place->part[i])
            return false;
    return names_place(&gap->place) && !is_other_environment(gap, place);
}

// True if an alert of Prometheus with that place and integration key is the source's.
static bool has_sent(const struct wf_source_gap *gap, const struct wf_place *place, int64_t key)
{
    return names_place(&gap->place)
               ? wf_source_is_in(gap, place)
               : key != 0 && key == gap->key && !is_other_environment(gap, place);
}

size_t wf_source_services(struct wf_db *db, struct wf_arena *a, const struct wf_source_gap *gap,
                          wf_unix_ms at, struct wf_watched_service ***out)
{
    size_t n = 0;
    sqlite3_stmt *q =
        wf_db_query(db,
                    "SELECT " PLACE_COLUMNS ", service, key, first_at"
                    " FROM source_services WHERE last_at > ? ORDER BY last_at DESC"
                    " LIMIT ?",
                    "ii", at - WATCHED_MS - SERVICE_REFRESH_MS, (int64_t)SERVICE_ROWS_READ);

    for (*out = nullptr; wf_db_next(db, q);) {
        const struct wf_place place = place_of_row(q);
        // A service that alerted only later has another sender.
        if (!has_sent(gap, &place, sqlite3_column_int64(q, WF_PLACE_PARTS + 1)) ||
            sqlite3_column_int64(q, WF_PLACE_PARTS + 2) > gap->missing_at)
            continue;
        struct wf_watched_service *s = wf_arena_alloc(a, sizeof *s);
        *s = (struct wf_watched_service){
            wf_service_current_name(db, a, wf_arena_text(a, wf_db_text(q, WF_PLACE_PARTS))), place};
        *out = wf_arena_grow(a, *out, n++, s);
    }
    return n;
}

// --- what a gap means for an alert --------------------------------------------------------------

static bool is_alert_of(const struct wf_source_gap *gap, const struct wf_sourced_alert *m)
{
    for (size_t i = 0; m->from_prometheus && i < WF_SOURCE_KEYS_MAX; i++)
        if ((i == 0 || m->keys[i] != 0) && has_sent(gap, m->place, m->keys[i]))
            return true;
    return false;
}

// Returns when its sender last showed that it is alive. The repeats of a leased alert only renew the lease. Prometheus
// itself resolves such an alert, whereas Alertmanager also resolves the alerts of a Prometheus that has died.
static wf_unix_ms heard_at(struct wf_db *db, const struct wf_sourced_alert *m)
{
    if (!m->leased)
        return m->repeated_at;
    if (m->resolved_at != 0)
        return m->resolved_by_key ? m->resolved_at : m->repeated_at;
    return MAX(m->repeated_at, wf_lease_renewed_at(db, m->number));
}

static wf_unix_ms repeat_missed_at(const struct wf_source_gap *gap,
                                   const struct wf_sourced_alert *m)
{
    int64_t usual = m->count > 1 ? (m->repeated_at - m->triggered_at) / (int64_t)(m->count - 1) : 0;

    if (usual < SHORTEST_REPEAT_MS)
        usual = DEFAULT_REPEAT_MS;
    return MAX(m->repeated_at + usual + GROUP_INTERVAL_MS,
               gap->returned_at + CLAMP(usual, GROUP_INTERVAL_MS, LONGEST_RESTART_MS));
}

struct wf_doubt wf_source_doubt(struct wf_db *db, const struct wf_source_gap *gap,
                                const struct wf_sourced_alert *m)
{
    static const struct wf_doubt none = {INT64_MAX, INT64_MAX, INT64_MAX};

    if (m->triggered_at > gap->missing_at ||
        (m->resolved_at != 0 && m->resolved_at <= gap->pinged_at) || !is_alert_of(gap, m))
        return none;
    wf_unix_ms heard = heard_at(db, m);
    // Another sender has it. A source that returns may send its alerts a little before its ping.
    if (heard > gap->missing_at && heard < gap->returned_at - GROUP_INTERVAL_MS)
        return none;
    bool unrepeated = gap->returned_at != INT64_MAX && !m->leased && heard <= gap->missing_at;
    return (struct wf_doubt){gap->pinged_at, gap->returned_at,
                             unrepeated ? repeat_missed_at(gap, m) : INT64_MAX};
}

// Returns a gap because of which the alert's state is unknown at that time, or NULL.
static const struct wf_source_gap *gap_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                          wf_unix_ms at)
{
    if (!m->from_prometheus || !m->signal)
        return nullptr;
    const struct wf_source_gaps gaps =
        wf_source_gaps_since(db, a, m->resolved_at ? at : wf_timestamp_ms(m->repeated_at));
    if (gaps.n == 0)
        return nullptr;
    const struct wf_place place = wf_place_of(m->signal);
    struct wf_sourced_alert facts = {.number = wf_alert_number(m->id),
                                     .place = &place,
                                     .count = m->count,
                                     .triggered_at = wf_timestamp_ms(m->triggered_at),
                                     .repeated_at = wf_timestamp_ms(m->repeated_at),
                                     .resolved_at = wf_timestamp_ms(m->resolved_at),
                                     .from_prometheus = true,
                                     .leased = m->leased,
                                     .expired = m->expired,
                                     .resolved_by_key = key_number(m->resolved_by) != 0};
    for (size_t i = 0; i < m->n_routing_key_ids && i < WF_SOURCE_KEYS_MAX; i++)
        facts.keys[i] = key_number(m->routing_key_ids[i]);
    for (size_t i = 0; i < gaps.n; i++) {
        const struct wf_doubt d = wf_source_doubt(db, &gaps.all[i], &facts);
        if ((d.from <= at && at < d.until) || (!m->resolved_at && d.missed_at <= at))
            return &gaps.all[i];
    }
    return nullptr;
}

void wf_alert_fill_unknown(struct wf_db *db, struct wf_arena *a, Wf__Alert *m)
{
    if (!m->from_prometheus)
        return;
    const struct wf_source_gap *gap = gap_of(
        db, a, m, m->resolved_at ? WF_SOURCES_NOW : wf_db_int(db, 0, "SELECT time FROM meta", ""));
    if (gap)
        m->unknown_because =
            wf_arena_printf(a, "%s %s.", wf_source_title(db, a, gap->heartbeat),
                            gap->returned_at != INT64_MAX
                                ? "is back after a silence, and has not repeated this alert"
                            : m->resolved_at ? "is silent, so the problem may not be over"
                                             : "is silent, so this alert may be out of date");
}

const char *wf_alert_ended_in_gap(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    const struct wf_source_gap *gap =
        m->resolved_at ? gap_of(db, a, m, wf_timestamp_ms(m->resolved_at)) : nullptr;

    return gap ? wf_source_title(db, a, gap->heartbeat) : nullptr;
}

bool wf_alert_has_recovered(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    return m->resolved_at && !m->expired && !gap_of(db, a, m, WF_SOURCES_NOW);
}

// --- hooks --------------------------------------------------------------------------------------

// True if this request has already written that row, so that writing it again would change nothing. A rollback counts as a
// write to every table, and so makes the batch forget.
static bool is_noted(struct wf_db *db, const char *service, const struct wf_place *place)
{
    enum { REMEMBERED = 16 };
    static const struct wf_shared_key key = {WF_SHARED_SOURCES, WF_TABLE_ALERTS, "", 0};
    struct wf_shared_read *noted = wf_db_shared(db, &key);

    if (!noted)
        return false;
    if (!noted->data)
        noted->data = wf_arena_alloc(noted->arena, REMEMBERED * sizeof(struct wf_watched_service));
    struct wf_watched_service *rows = (void *)noted->data;
    if (!noted->known)
        noted->number = 0;
    noted->known = true;
    for (int64_t i = 0; i < noted->number; i++)
        if (strcmp(rows[i].service, service) == 0 &&
            memcmp(&rows[i].place, place, sizeof *place) == 0)
            return true;
    if (noted->number < REMEMBERED)
        rows[noted->number++] =
            (struct wf_watched_service){wf_arena_text(noted->arena, service), *place};
    return false;
}

void wf_source_alerted(struct wf_op *op, const Wf__Actor *key, const struct wf_alert *a)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    a->m->from_prometheus = true;
    if (a->m->signal->test)
        return;
    const struct wf_place place = wf_place_of(a->m->signal);
    if (is_noted(db, a->m->service, &place))
        return;
    wf_db_run(db,
              "INSERT INTO source_services(service, key, first_at, last_at, " PLACE_COLUMNS ")"
              " VALUES(?1, ?2, ?3, ?3, ?5, ?6, ?7, ?8, ?9, ?10, ?11)"
              " ON CONFLICT DO UPDATE SET last_at = ?3 WHERE last_at < ?3 - ?4",
              "siii" PLACE_TYPES, a->m->service, key_number(key->name), wf_when(op),
              (int64_t)SERVICE_REFRESH_MS, PLACE_VALUES(place));
    if (sqlite3_changes(db->conn) > 0)
        wf_db_run(db,
                  "DELETE FROM source_services WHERE last_at IN (SELECT last_at"
                  " FROM source_services WHERE last_at < ? ORDER BY last_at LIMIT ?)",
                  "ii", op->time - SERVICE_KEPT_MS, (int64_t)SERVICE_ROWS_PRUNED);
}

static void set_mark(struct wf_op *op, const Wf__Heartbeat *h, const char *part, int64_t n)
{
    if (wf_mark(&op->s->db, WF_MARK_BEAT, h->name, part) != n)
        wf_mark_set(&op->s->db, WF_MARK_BEAT, h->name, part, n);
}

void wf_source_pinged(struct wf_op *op, const Wf__Actor *key, const Wf__Heartbeat *h)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    // A person who pings by hand does not change whose key it is.
    if (op->from_prometheus) {
        set_mark(op, h, "alertmanager", 1);
        set_mark(op, h, "key", key_number(key->name));
    }
    wf_db_run(db,
              "UPDATE OR REPLACE source_gaps SET returned_at = ?2"
              " WHERE heartbeat = ?1 AND returned_at = ?3",
              "sii", h->name, op->time, INT64_MAX);
    if (sqlite3_changes(db->conn) == 0)
        return;
    wf_db_run(db,
              "DELETE FROM source_gaps WHERE heartbeat = ?1 AND returned_at <= (SELECT returned_at"
              " FROM source_gaps WHERE heartbeat = ?1 ORDER BY returned_at DESC LIMIT 1 OFFSET ?2)",
              "si", h->name, (int64_t)GAPS_KEPT);
    wf_briefs_source_changed(op);
}

void wf_source_missing(struct wf_op *op, const Wf__Heartbeat *h, wf_unix_ms pinged_at)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_10) || !wf_heartbeat_stands_for_source(db, op->arena, h))
        return;
    const struct wf_place place = place_of_heartbeat(op->arena, h);
    wf_db_run(db,
              "INSERT OR IGNORE INTO source_gaps(heartbeat, pinged_at, missing_at, returned_at,"
              " key, " PLACE_COLUMNS ") VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
              "siiii" PLACE_TYPES, h->name, MIN(pinged_at, op->time), op->time, INT64_MAX,
              wf_mark(db, WF_MARK_BEAT, h->name, "key"), PLACE_VALUES(place));
    if (sqlite3_changes(db->conn) > 0)
        wf_briefs_source_changed(op);
}

// Pausing the heartbeat does not end its gap, because the source is still silent.
void wf_source_changed(struct wf_op *op, const char *name, const Wf__Heartbeat *h)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_10))
        return;
    if (h && wf_heartbeat_stands_for_source(db, op->arena, h)) {
        const struct wf_place place = place_of_heartbeat(op->arena, h);
        wf_db_run(db,
                  "UPDATE source_gaps SET (" PLACE_COLUMNS ") = (?, ?, ?, ?, ?, ?, ?)"
                  " WHERE heartbeat = ? AND returned_at = ?",
                  PLACE_TYPES "si", PLACE_VALUES(place), name, INT64_MAX);
    } else {
        wf_db_run(db, "DELETE FROM source_gaps WHERE heartbeat = ?", "s", name);
    }
    if (sqlite3_changes(db->conn) > 0)
        wf_briefs_source_changed(op);
}
