// SPDX-License-Identifier: Apache-2.0
#include "state/services/runbook.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

#include "base/hash.h"
#include "base/limits/runbooks.h"
#include "base/text/words.h"
#include "domain/pager/match/labels.h"
#include "domain/pager/match/matcher.h"
#include "domain/pager/match/signal.h"
#include "domain/pager/runbook_text.h"
#include "state/core/resources/display_names.h"
#include "state/core/events/events.h"
#include "state/core/near.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"
#include "state/services/service_names.h"
#include "state/alert_rules/silence.h"

#define KIND ((int64_t)WF__CONFIG_CHANGED__THING_RUNBOOK)

// --- the resource -------------------------------------------------------------------------------

int64_t wf_runbooks_count(struct wf_db *db, const char *service)
{
    return wf_db_int(db, 0, "SELECT count(*) FROM named WHERE user = 'service/' || ? AND kind = ?",
                     "si", service, KIND);
}

int wf_state_has_runbook(struct wf_state_reader *r, const char *service, bool *out,
                         struct wf_err *err)
{
    *out = wf_runbooks_count(r->db, service) > 0;
    return wf_reader_finish(r, WF_OK, err);
}

static void need_room_in_service(struct wf_op *op, const char *service)
{
    int64_t others = wf_runbooks_count(&op->s->db, service);
    int max = wf_has_schema(op, WF_SCHEMA_9) ? WF_SERVICE_RUNBOOKS_MAX : WF_SERVICE_RUNBOOKS_V8_MAX;

    wf_near(op, service, others, others + 1, max, "runbooks");
    if (others >= max)
        wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "service", max,
                     "service %s has the maximum of %d runbooks: merge or delete some", service,
                     max);
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    Wf__Runbook *r = (Wf__Runbook *)thing;
    const Wf__Runbook *old =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_runbook, r->name);
    struct wf_err why;

    wf_need_line(op, "service", r->service, 1, WF_USER_NAME_MAX);
    wf_take_matchers(op, &r->matchers, &r->n_matchers, old ? old->matchers : NULL,
                     old ? old->n_matchers : 0);
    wf_need_matchers(op, r->matchers, r->n_matchers);
    if (wf_runbook_check_size(strlen(r->body), &why) != WF_OK)
        wf_refuse_field(op, WF_WHY_TOO_LONG, "body", WF_RUNBOOK_BYTES_MAX, "%s", why.msg);
    else
        wf_need_text(op, "body", r->body, 1, WF_RUNBOOK_BYTES_MAX);
    if (wf_fits(op) && (!old || strcmp(old->service, r->service) != 0) &&
        wf_need_own_thing(op, &wf_kind_service, "service", r->service))
        need_room_in_service(op, r->service);
}

// Never 0.
static int64_t label_hash(const char *name, const char *value)
{
    uint8_t hash[WF_HASH_SIZE];
    int64_t n = 1;

    wf_hash_pair(name, strlen(name) + 1, value, strlen(value), hash);
    for (size_t i = 0; i < sizeof n - 1; i++)
        n = n << 8 | hash[i];
    return n;
}

// Returns the hash of a label that the runbook requires, or 0. The alert's name tells runbooks apart best.
static int64_t required_label(const Wf__Runbook *r)
{
    struct wf_matcher m;
    int64_t hash = 0;

    for (size_t i = 0; i < r->n_matchers; i++)
        if (!wf_matcher_read(r->matchers[i], &m) && !m.negated && !m.pattern && *m.value &&
            !wf_word_among(m.name, "service severity source summary") && // also without a label
            (hash == 0 || strcmp(m.name, "alertname") == 0))
            hash = label_hash(m.name, m.value);
    return hash;
}

// A version's event has its text, its author and its time, so the history only lists events.
static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Runbook *old = before;
    const Wf__Runbook *r = after;
    struct wf_db *db = &op->s->db;

    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_mark_set(db, WF_MARK_RUNBOOK_LABEL, r ? r->name : old->name, "",
                    r ? required_label(r) : 0);
    if (!r) {
        wf_marks_drop(db, WF_MARK_RUNBOOK, old->name);
        return;
    }
    wf_mark_set(db, WF_MARK_RUNBOOK, r->name,
                wf_arena_printf(op->arena, "%020" PRIu64, r->revision), (int64_t)r->revision);
    wf_db_run(db,
              "DELETE FROM marks WHERE kind = ?1 AND name = ?2 AND part <= (SELECT part FROM marks"
              " WHERE kind = ?1 AND name = ?2 ORDER BY part DESC LIMIT 1 OFFSET ?3)",
              "isi", (int64_t)WF_MARK_RUNBOOK, r->name, (int64_t)WF_RUNBOOK_VERSIONS_MAX);
}

const struct wf_kind wf_kind_runbook = {
    .service = &wf__runbook_service__descriptor,
    .type = &wf__runbook__descriptor,
    .names = {{.field = "service", .kind = &wf_kind_service}},
    .owned_by_service = true,
    .check = check,
    .changed = changed,
};

// --- an alert's runbook -------------------------------------------------------------------------

// The service's runbooks after that name, by name.
static sqlite3_stmt *select_of_service(struct wf_db *db, const char *service, const char *after)
{
    return wf_db_query(db,
                       "SELECT doc FROM named n CROSS JOIN things t ON t.kind = n.kind"
                       " AND t.name = n.thing WHERE n.user = 'service/' || ? AND n.kind = ?"
                       " AND n.thing > ? ORDER BY n.thing",
                       "sis", service, KIND, after);
}

// The same for the runbooks that may match. The others are not read, because their texts are long.
static sqlite3_stmt *select_candidates(struct wf_db *db, struct wf_arena *a, const char *service,
                                       const Wf__Signal *s)
{
    g_autoptr(GString) hashes = g_string_new(",0");

    for (size_t i = 0; i < s->n_labels; i++)
        for (size_t k = 0; k <= s->labels[i]->n_more_values; k++)
            g_string_append_printf(hashes, ",%" PRId64,
                                   label_hash(s->labels[i]->name, wf_label_value(s->labels[i], k)));
    g_string_append_c(hashes, ',');
    return wf_db_query(db,
                       "SELECT doc FROM named n CROSS JOIN things t ON t.kind = n.kind"
                       " AND t.name = n.thing WHERE n.user = 'service/' || ? AND n.kind = ?"
                       " AND instr(?, ',' || coalesce((SELECT m.n FROM marks m WHERE m.kind = ?"
                       " AND m.name = n.thing AND m.part = ''), 0) || ',') ORDER BY n.thing",
                       "sisi", service, KIND, wf_arena_text(a, hashes->str),
                       (int64_t)WF_MARK_RUNBOOK_LABEL);
}

static bool outranks(const Wf__Runbook *r, const Wf__Runbook *best)
{
    return !best || r->n_matchers > best->n_matchers ||
           (r->n_matchers == best->n_matchers && r->position < best->position);
}

Wf__Runbook *wf_runbook_of_alert(struct wf_db *db, struct wf_arena *a, const Wf__Alert *alert)
{
    const char *name = wf_service_current_name(db, a, alert->service);
    const Wf__Service *service = alert->signal && wf_runbooks_count(db, name) > 0
                                     ? (void *)wf_thing_find(db, a, &wf_kind_service, name)
                                     : NULL;
    int64_t steps = WF_SILENCE_STEPS;
    Wf__Runbook *best = NULL;

    if (!service)
        return NULL;
    Wf__Signal signal = wf_signal_current(alert);
    sqlite3_stmt *q = select_candidates(db, a, name, &signal);
    while (wf_db_next(db, q)) {
        struct wf_arena_mark mark = wf_arena_here(a);
        Wf__Runbook *r = wf_row_doc(db, a, &wf__runbook__descriptor, q);
        // The runbook without matchers applies even if the others have used up the steps.
        if (r && outranks(r, best) &&
            (r->n_matchers == 0 ||
             wf_service_matchers_test(a, r->matchers, r->n_matchers, service, &signal,
                                      WF_ANY_RECIPIENT, &steps) == WF_MATCH_YES))
            best = r;
        else
            wf_arena_back(a, mark);
    }
    return best;
}

// --- queries ------------------------------------------------------------------------------------

int wf_query_alert_runbook(struct wf_state_reader *r, const Wf__GetAlertRunbookRequest *q,
                           ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetAlertRunbookResponse *answer =
        WF_NEW(&r->arena, Wf__GetAlertRunbookResponse, wf__get_alert_runbook_response__init);
    Wf__Alert *alert;
    int rc = wf_alert_get(r, q->alert_id, &alert, err);

    if (rc == WF_OK)
        answer->runbook = wf_runbook_of_alert(r->db, &r->arena, alert);
    *out = &answer->base;
    return rc;
}

int wf_query_runbooks(struct wf_state_reader *r, const Wf__ListRunbooksRequest *q,
                      ProtobufCMessage **out, struct wf_err *err)
{
    if (!*q->service)
        return wf_things_query(r, &q->base, out, err);
    if (*q->search)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                              "give either service or search, not both");
    Wf__ListRunbooksResponse *answer =
        WF_NEW(&r->arena, Wf__ListRunbooksResponse, wf__list_runbooks_response__init);
    ProtobufCMessage *service;
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, "", err);

    if (rc != WF_OK || (rc = wf_thing_get(r, &wf_kind_service, q->service, &service, err)) != WF_OK)
        return rc;
    answer->runbooks = wf_reader_rows(r, page.size);
    sqlite3_stmt *rows = select_of_service(r->db, q->service, q->page_token);
    while (wf_db_next(r->db, rows)) {
        Wf__Runbook *runbook = wf_row_doc(r->db, &r->arena, &wf__runbook__descriptor, rows);
        if (!runbook || !wf_page_take(&page, &runbook->base, 0))
            break;
        answer->runbooks[answer->n_runbooks++] = runbook;
    }
    wf_db_done(rows);
    if (page.more)
        answer->next_page_token = answer->runbooks[page.n - 1]->name;
    *out = &answer->base;
    return WF_OK;
}

static Wf__RunbookVersion *version_of(struct wf_state_reader *r, int64_t seq)
{
    const Wf__Event *e = wf_event_read(r->db, &r->arena, (uint64_t)seq);

    if (!e || e->what_case != WF__EVENT__WHAT_CONFIG ||
        e->config->thing_case != WF__CONFIG_CHANGED__THING_RUNBOOK)
        return NULL;
    Wf__RunbookVersion *v = WF_NEW(&r->arena, Wf__RunbookVersion, wf__runbook_version__init);
    v->runbook = e->config->runbook;
    v->author = e->actor ? e->actor->name : "";
    v->author_name = wf_display_name_of(r->db, &r->arena, "user", v->author);
    return v;
}

int wf_query_runbook_versions(struct wf_state_reader *r, const Wf__ListRunbookVersionsRequest *q,
                              ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListRunbookVersionsResponse *answer = WF_NEW(&r->arena, Wf__ListRunbookVersionsResponse,
                                                     wf__list_runbook_versions_response__init);
    int64_t seqs[WF_RUNBOOK_VERSIONS_MAX];
    ProtobufCMessage *runbook;
    struct wf_page page;
    int rc = wf_page_begin(&page, q->page_size, q->page_token, err);

    if (rc != WF_OK || (rc = wf_thing_get(r, &wf_kind_runbook, q->name, &runbook, err)) != WF_OK)
        return rc;
    sqlite3_stmt *rows = wf_db_query(
        r->db, "SELECT n FROM marks WHERE kind = ? AND name = ? AND n < ? ORDER BY part DESC",
        "isi", (int64_t)WF_MARK_RUNBOOK, q->name, page.below);
    size_t n = wf_rows_numbers(r->db, rows, seqs, WF_RUNBOOK_VERSIONS_MAX);
    answer->versions = wf_reader_rows(r, page.size);
    for (size_t i = 0; i < n && !page.more; i++) {
        Wf__RunbookVersion *v = version_of(r, seqs[i]);
        if (v && wf_page_take(&page, &v->base, seqs[i]))
            answer->versions[answer->n_versions++] = v;
    }
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}
