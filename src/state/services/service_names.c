// SPDX-License-Identifier: Apache-2.0
#include "state/services/service_names.h"

#include <string.h>

#include "domain/pager/match/labels.h"
#include "domain/pager/match/pattern.h"
#include "state/core/actors.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/former_names.h"
#include "state/core/resources/things.h"
#include "state/core/resources/update.h"
#include "state/alerts/alerts.h"
#include "state/self_monitoring/owners.h"
#include "state/integrations/key_settings.h"
#include "state/services/service.h"
#include "state/maintenance/service_maintenance.h"
#include "state/services/service_aliases.h"

// Open alerts, and referring resources, that a rename rewrites on the consensus thread.
enum { REWRITTEN_MAX = 1000 };

// --- former names -------------------------------------------------------------------------------

static const struct wf_renamable services = {&wf_kind_service, "service", WF_MARK_FORMER};

const char *wf_service_current_name(struct wf_db *db, struct wf_arena *a, const char *name)
{
    return wf_current_name(db, a, services.mark, name);
}

static bool need_free(struct wf_op *op, const char *field, const char *name, const char *owner)
{
    if (!wf_need_user_name(op, field, name))
        return false;
    if (strcmp(name, WF_OWNERS_SERVICE) == 0)
        return wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0,
                               "%s is reserved for the service that gets Watchfire's own alerts: "
                               "choose another name",
                               name);
    return wf_need_free_name(op, &services, field, name, owner);
}

void wf_service_names_check(struct wf_op *op, const Wf__Service *s)
{
    if (s->revision == 0)
        wf_need_unreserved_name(op, &services, "name", s->name, "");
    if (wf_need_names(op, "former_names", s->former_names, s->n_former_names))
        for (size_t i = 0; i < s->n_former_names; i++)
            need_free(op, "former_names", s->former_names[i], s->name);
}

void wf_service_names_changed(struct wf_op *op, const Wf__Service *before, const Wf__Service *after)
{
    if (before)
        wf_former_names_release(op, &services, WF_FORMER_NAMES(before));
    if (after)
        wf_former_names_reserve(op, &services, WF_FORMER_NAMES(after), after->name);
    wf_service_aliases_changed(op, before, after);
}

// True if a pattern on "service" does not match the current name.
static bool left_pattern(const char *const *matchers, size_t n, const Wf__Service *service,
                         int64_t *steps)
{
    struct wf_matcher m;

    for (size_t i = 0; i < n; i++)
        if (!wf_matcher_read(matchers[i], &m) && m.pattern && !m.negated &&
            strcmp(m.name, "service") == 0 && !wf_pattern_matches(m.value, service->name, steps))
            return true;
    return false;
}

enum wf_match wf_service_matchers_test(struct wf_arena *a, const char *const *matchers, size_t n,
                                       const Wf__Service *service, const Wf__Signal *s,
                                       enum wf_match_mode mode, int64_t *steps)
{
    if (service->n_former_names == 0 || wf_label_find(s, "service"))
        return wf_matchers_test(matchers, n, service->name, s, mode, steps);
    // A silence of "staging-.*" must not follow a service that was renamed for production.
    if (mode == WF_EVERY_RECIPIENT && left_pattern(matchers, n, service, steps))
        return WF_MATCH_NO;
    struct wf_arena_mark mark = wf_arena_here(a);
    Wf__Label names = WF__LABEL__INIT;
    Wf__Signal labelled = *s;

    names.name = "service";
    names.value = service->name;
    names.more_values = service->former_names;
    names.n_more_values = service->n_former_names;
    labelled.labels =
        (Wf__Label **)wf_arena_grow(a, (void *)s->labels, labelled.n_labels++, &names);
    enum wf_match match = wf_matchers_test(matchers, n, service->name, &labelled, mode, steps);
    wf_arena_back(a, mark);
    return match;
}

// --- renaming -----------------------------------------------------------------------------------

bool wf_need_renamable(struct wf_op *op, const Wf__Service *s)
{
    struct wf_db *db = &op->s->db;

    if (strcmp(s->name, WF_OWNERS_SERVICE) == 0)
        return wf_refuse_field(op, WF_WHY_NOT_CHANGEABLE, "name", 0,
                               "%s gets Watchfire's own alerts by its name: change its display "
                               "name instead",
                               s->name);
    if (wf_mark(db, WF_MARK_OPEN, s->name, "") > REWRITTEN_MAX)
        return wf_refuse_at(op, WF_FAILED_PRECONDITION, WF_WHY_STILL_USED, "name", REWRITTEN_MAX,
                            "%s has more than %d open alerts, so renaming it would delay pages: "
                            "resolve some first",
                            s->name, REWRITTEN_MAX);
    return op->actor->role == WF__ROLE__ADMIN ||
           wf_db_int(db, 0, "SELECT count(*) FROM named WHERE user = 'service/' || ?", "s",
                     s->name) <= REWRITTEN_MAX ||
           wf_refuse_at(op, WF_PERMISSION_DENIED, WF_WHY_ROLE_TOO_LOW, "name", REWRITTEN_MAX,
                        "more than %d resources refer to %s: ask an admin to rename it",
                        REWRITTEN_MAX, s->name);
}

static Wf__Service *renamed(struct wf_arena *a, const Wf__Service *old, const char *name)
{
    Wf__Service *s = wf_arena_clone(a, &old->base);
    struct wf_former_names former = wf_former_names_after(a, WF_FORMER_NAMES(old), old->name, name);

    s->name = name;
    s->former_names = former.names;
    s->n_former_names = former.n;
    return s;
}

// The timers for a full service, undeliverable alerts and missing steps stay, and resolve the alerts about the old name.
static void move_rows(struct wf_op *op, const char *from, const char *to)
{
    static const char *const statements[] = {
        "UPDATE silences SET service = ?2 WHERE service = ?1",
        "UPDATE routes SET service = ?2 WHERE service = ?1",
        "UPDATE OR REPLACE routed SET service = ?2 WHERE service = ?1",
        ("UPDATE OR REPLACE routed SET service = ?2 || substr(service, length(?1) + 1)"
         " WHERE service > ?1 || '/' AND service < ?1 || '0'"),
        ("UPDATE grants SET what = substr(what, 1, length(what) - length(?1)) || ?2"
         " WHERE what IN ('routing key of ' || ?1, 'pages ' || ?1, 'silence of ' || ?1)")};
    struct wf_db *db = &op->s->db;

    for (size_t i = 0; i < sizeof statements / sizeof *statements; i++)
        wf_db_run(db, statements[i], "ss", from, to);
    if (wf_has_schema(op, WF_SCHEMA_9)) {
        wf_db_run(db, "UPDATE OR REPLACE named_causes SET service = ?2 WHERE service = ?1", "ss",
                  from, to);
        wf_db_run(db, "UPDATE causes SET service = ?2 WHERE service = ?1", "ss", from, to);
        // The rows of waiting alerts, and their counts, change when those are stored.
        wf_db_run(db,
                  "UPDATE symptoms SET service = ?2 WHERE cause IN (SELECT alert FROM causes) AND "
                  "service = ?1 AND ended_at <> 0",
                  "ss", from, to);
    }
    const char *pager = wf_thing_named_by(op, &wf_kind_service, to, &wf_kind_primary_pager, "");
    if (pager)
        wf_db_run(db, "UPDATE OR REPLACE primary_secrets SET slot = ? WHERE pager = ? AND slot = ?",
                  "sss", to, pager, from);
    wf_db_run(db, "UPDATE OR REPLACE marks SET name = ? WHERE kind IN (?, ?, ?) AND name = ?",
              "siiis", to, (int64_t)WF_MARK_OPEN, (int64_t)WF_MARK_DESERTED, (int64_t)WF_MARK_STAGE,
              from);
    wf_due_set(op, WF_DUE_RESUME, to, wf_due_at(db, WF_DUE_RESUME, from));
    wf_due_set(op, WF_DUE_RESUME, from, 0);
    if (wf_due_at(db, WF_DUE_DESERTED, from) != 0)
        wf_due_by(op, WF_DUE_DESERTED, to, wf_due_at(db, WF_DUE_DESERTED, from));
    if (wf_due_at(db, WF_DUE_NO_STEPS, from) == 0)
        return;
    // Its alerts are reported again under the new name.
    wf_db_run(
        db,
        "REPLACE INTO marks(kind, name, part, n) SELECT kind, ?, iif(part = 'told', n, part), 1"
        " FROM marks WHERE kind = ? AND name = ?",
        "sis", to, (int64_t)WF_MARK_NO_STEPS, from);
    wf_due_by(op, WF_DUE_NO_STEPS, to, wf_due_at(db, WF_DUE_NO_STEPS, from));
}

static void move_alert(struct wf_op *op, int64_t number, const char *from, const Wf__Service *to)
{
    struct wf_alert a;

    wf_alert_change_owner(op, number, from, to->name);
    if (!wf_alert_load(op, number, &a))
        return;
    a.m->service = to->name;
    a.service = wf_service_as_routed(op, to, a.m);
    wf_alert_store(op, &a, op->time);
}

static void move_alerts(struct wf_op *op, const char *from, const Wf__Service *to)
{
    int64_t numbers[REWRITTEN_MAX];
    size_t n = wf_rows_numbers(&op->s->db,
                               wf_db_query(&op->s->db,
                                           "SELECT id FROM open_alerts WHERE owner = ? ORDER BY id",
                                           "s", from),
                               numbers, REWRITTEN_MAX);
    struct wf_arena_mark mark = wf_arena_here(op->arena);

    for (size_t i = 0; i < n; i++) {
        move_alert(op, numbers[i], from, to);
        wf_arena_back(op->arena, mark);
    }
}

void wf_service_rename(struct wf_op *op, const Wf__RenameServiceRequest *r)
{
    const Wf__Service *old = (void *)wf_need_own_thing(op, &wf_kind_service, "name", r->name);

    if (!old || !wf_need_revision(op, r->revision, old->revision) ||
        !wf_need_change(op, strcmp(r->new_name, old->name) != 0, old->name) ||
        !need_free(op, "new_name", r->new_name, old->name) || !wf_need_renamable(op, old))
        return;
    Wf__Service *s = renamed(op->arena, old, r->new_name);
    if (!wf_need_names(op, "former_names", s->former_names, s->n_former_names))
        return;
    wf_thing_rename(op, &wf_kind_service, &s->base, old->name);
    wf_service_names_changed(op, old, s);
    move_rows(op, old->name, s->name);
    wf_service_maintenance_rename(op, old->name, s->name);
    wf_routing_keys_move(op, old->name, s->name);
    move_alerts(op, old->name, s);
    WF_ANSWER(op, Wf__RenameServiceResponse, wf__rename_service_response__init)->service = s;
}
