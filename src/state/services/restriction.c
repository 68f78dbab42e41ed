// SPDX-License-Identifier: Apache-2.0
#include "state/services/restriction.h"

#include <string.h>

#include "state/auth/grants.h"
#include "state/core/actors.h"
#include "state/core/resources/ownership.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/incident/incident.h"
#include "state/alerts/alerts.h"
#include "state/alerts/quiet.h"
#include "state/integrations/routing_keys.h"
#include "state/outages/cause_tables.h"
#include "state/alert_rules/holds.h"
#include "state/services/service_names.h"

enum {
    SERVICES_MAX = 100,  // in SkippedServices and in SilenceAuthor
    MERGES_FOLLOWED = 8, // from an incident to the incident of which it is a duplicate
    // These bound the work of saving a silence, which runs on the consensus thread.
    ROWS_MAX = 2000,
    ALERTS_READ_MAX = 100,
    // Outsiders' alerts open in a restricted service only while it has fewer. The rest is for its own alerts, and
    // for the probes and heartbeats of an outsider, which are never refused.
    OUTSIDE_MAX = WF_ALERTS_OPEN_MAX / 2,
    OUTSIDE_CRITICAL_MAX = OUTSIDE_MAX + WF_ALERTS_OPEN_MAX / 10,
};

// --- services -----------------------------------------------------------------------------------

bool wf_restrictions_exist(struct wf_db *db)
{
    return wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_RESTRICTED);
}

static bool is_restricted(struct wf_db *db, const char *team)
{
    return *team && wf_mark(db, WF_MARK_RESTRICTED, team, "") != 0;
}

static const char *restricting_team(struct wf_db *db, const Wf__Service *s)
{
    if (is_restricted(db, s->owner_team))
        return s->owner_team;
    return is_restricted(db, s->team) ? s->team : NULL;
}

static bool is_insider(struct wf_db *db, const Wf__Service *s, const char *user)
{
    return (*user && strcmp(s->manager, user) == 0) || wf_team_has(db, s->owner_team, user) ||
           (is_restricted(db, s->team) && wf_team_has(db, s->team, user));
}

// --- alerts -------------------------------------------------------------------------------------

// An alert's list of people proves nothing, because acknowledging adds a person to it. A page that only a node
// without a quorum has sent has a row in told, but none in paged.
static bool has_paged(struct wf_db *db, int64_t alert, const char *user)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM paged WHERE alert = ?1 AND user = ?2 UNION ALL"
                     " SELECT 1 FROM contacts c CROSS JOIN told t INDEXED BY told_to"
                     " ON t.alert = ?1 AND t.contact = c.id WHERE c.user = ?2",
                     "is", alert, user);
}

// True if somebody else's call for a commander has paged the user.
static bool was_called(struct wf_db *db, const Wf__Alert *m, const char *user)
{
    int64_t call = wf_alert_number(m->commander_call_id);

    return call != 0 && has_paged(db, call, user) &&
           wf_db_int(db, 0, "SELECT 1 FROM alerts WHERE id = ? AND owner <> '@' || ?", "is", call,
                     user);
}

// A resolved incident counts, because the console and the CLI resolve an incident before its alerts.
static bool commands(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m, const char *user)
{
    const char *id = m->incident_id;

    for (int i = 0; *id && i <= MERGES_FOLLOWED; i++) {
        const Wf__Incident *inc = wf_incident_read(db, a, wf_incident_number(id), false);
        if (inc && strcmp(inc->commander, user) == 0)
            return true;
        id = inc ? inc->duplicate_of : "";
    }
    return false;
}

static bool is_involved(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m, const char *user)
{
    return has_paged(db, wf_alert_number(m->id), user) || was_called(db, m, user) ||
           commands(db, a, m, user);
}

const char *wf_restricted_by(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                             const Wf__Alert *alert, const char *user)
{
    const char *team =
        service && alert->state != WF__ALERT_STATE__RESOLVED ? restricting_team(db, service) : NULL;

    return team && !is_insider(db, service, user) && !is_involved(db, a, alert, user) ? team : NULL;
}

const char *wf_restricts(struct wf_op *op, const struct wf_alert *alert, const Wf__Actor *by)
{
    if (by->role == WF__ROLE__ADMIN)
        return NULL;
    return wf_restricted_by(&op->s->db, op->arena, alert->service, alert->m, by->name);
}

bool wf_need_unrestricted(struct wf_op *op, const struct wf_alert *alert, const Wf__Actor *by,
                          const char *verb)
{
    // A spooled item names its person once a node has told them that it counts.
    if (op->spooled && strcmp(op->spooled->person, by->name) == 0)
        return true;
    const char *team = wf_restricts(op, alert, by);

    return !team ||
           wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_TEAM_RESTRICTED, team, 0,
                            "you cannot %s %s, because the team %s restricts the service %s: ask a "
                            "member of the team, somebody whom the alert has paged, or an admin",
                            verb, alert->m->id, wf_named(op, "team", team),
                            wf_named(op, "service", alert->m->service));
}

// --- outsiders' alerts --------------------------------------------------------------------------

static bool keeps_outsiders_out(struct wf_db *db, const Wf__Service *s)
{
    return restricting_team(db, s) && wf_schema_version(db) >= WF_SCHEMA_5;
}

bool wf_is_outsider(struct wf_db *db, const Wf__Service *s, const Wf__Actor *by)
{
    return by->role != WF__ROLE__ADMIN && keeps_outsiders_out(db, s) &&
           !is_insider(db, s, by->name);
}

static bool trusts_user(struct wf_db *db, const Wf__Service *s, const char *user)
{
    struct wf_user_row u;

    return is_insider(db, s, user) ||
           (wf_user_find(db, user, &u) && u.granted_role == WF__ROLE__ADMIN);
}

// The owners of a service control its integration keys and its routes.
static bool trusts_service(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                           const char *name)
{
    const Wf__Service *other = (void *)wf_thing_find(db, a, &wf_kind_service, name);

    return strcmp(name, s->name) == 0 ||
           (other && (!*other->manager || trusts_user(db, s, other->manager)) &&
            (!*other->owner_team || strcmp(other->owner_team, s->owner_team) == 0 ||
             strcmp(other->owner_team, s->team) == 0));
}

int64_t wf_room_for(struct wf_db *db, struct wf_arena *a, const Wf__Service *to, const char *from,
                    const Wf__Actor *by, const Wf__Signal *s)
{
    int64_t open = wf_mark(db, WF_MARK_OPEN, to->name, "");

    if (open + WF_INTAKE_MAX < OUTSIDE_MAX || !keeps_outsiders_out(db, to) ||
        (trusts_service(db, a, to, from) && !(by && wf_is_outsider(db, to, by))))
        return WF_ALERTS_OPEN_MAX - open;
    return (s->severity == WF__ALERT_SEVERITY__CRITICAL ? OUTSIDE_CRITICAL_MAX : OUTSIDE_MAX) -
           open;
}

// Returns the user, or "service/NAME", that is behind an open alert and is an outsider to s; "" if there is none.
// A dependency's own monitoring counts as an insider, because the team has chosen the dependency.
static const char *outsider_behind(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                                   const Wf__Alert *m)
{
    const Wf__Service *own = (void *)wf_thing_find(db, a, &wf_kind_service, m->service);
    int64_t number = wf_alert_number(m->id);
    sqlite3_stmt *q = wf_quiet_shapers(db, number);
    const char *name = NULL;

    while (!name && wf_db_next(db, q))
        name = trusts_user(db, s, wf_db_text(q, 0)) ? NULL : wf_arena_text(a, wf_db_text(q, 0));
    wf_db_done(q);
    if (name || !own)
        return name ? name : m->service;
    name = wf_grant_monitor_maker(db, a, m->signal->key);
    if (name && !trusts_user(db, s, name) && !trusts_user(db, own, name))
        return name;
    for (size_t i = 0; i <= m->n_routing_key_ids; i++) {
        name = i < m->n_routing_key_ids
                   ? wf_routing_key_service(db, a, m->routing_key_ids[i])
                   : wf_rows_text(
                         db, a,
                         wf_db_query(db,
                                     "SELECT substr(service, 1, instr(service || '/', '/') - 1)"
                                     " FROM routed WHERE alert = ?",
                                     "i", number));
        if (name && !trusts_service(db, a, s, name) && !trusts_service(db, a, own, name))
            return wf_arena_printf(a, "service/%s", name);
    }
    return "";
}

bool wf_may_suppress(struct wf_db *db, struct wf_arena *a, int64_t leader,
                     const Wf__Service *service, const Wf__Alert *alert)
{
    if (!keeps_outsiders_out(db, service))
        return true;
    const Wf__Alert *m = wf_alert_read(db, a, leader);
    const char *outsider = m ? outsider_behind(db, a, service, m) : "";

    return !*outsider || (alert && strcmp(outsider, outsider_behind(db, a, service, alert)) == 0);
}

// --- the author of a silence --------------------------------------------------------------------

static bool contains(const char *const *names, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(names[i], name) == 0)
            return true;
    return false;
}

struct search {
    struct wf_db *db;
    struct wf_arena *arena;
    const char *only; // the silence's service, or ""
    Wf__SilenceAuthor *author;
};

static bool is_wanted(const struct search *s, const char *service)
{
    return *service != '@' && (!*s->only || strcmp(s->only, service) == 0) &&
           s->author->n_services < SERVICES_MAX &&
           !contains(s->author->services, s->author->n_services, service);
}

static void add_service(const struct search *s, const char *service)
{
    s->author->services[s->author->n_services++] = wf_arena_text(s->arena, service);
}

// The query returns services.
static void add_all(const struct search *s, sqlite3_stmt *q)
{
    while (wf_db_next(s->db, q))
        if (is_wanted(s, wf_db_text(q, 0)))
            add_service(s, wf_db_text(q, 0));
}

// The query returns open alerts: their services and their numbers.
static void add_involved(const struct search *s, sqlite3_stmt *q)
{
    for (int read = 0; read < ALERTS_READ_MAX && wf_db_next(s->db, q);) {
        if (!is_wanted(s, wf_db_text(q, 0)))
            continue;
        struct wf_arena_mark mark = wf_arena_here(s->arena);
        const Wf__Alert *m = wf_alert_read(s->db, s->arena, sqlite3_column_int64(q, 1));
        bool involved = m && is_involved(s->db, s->arena, m, s->author->name);
        wf_arena_back(s->arena, mark);
        if (involved)
            add_service(s, wf_db_text(q, 0));
        read++;
    }
    wf_db_done(q);
}

static void add_paged_anywhere(const struct search *s)
{
    add_all(s, wf_db_query(s->db,
                           "SELECT owner FROM open_alerts WHERE id IN (SELECT alert"
                           " FROM " WF_PAGED_TO " ORDER BY alert >> 12 DESC, alert DESC LIMIT ?)"
                           " ORDER BY id DESC",
                           "si", s->author->name, (int64_t)ROWS_MAX));
    // Pages that only a node without a quorum has sent.
    add_all(s, wf_db_query(s->db,
                           "SELECT o.owner FROM contacts c CROSS JOIN told t INDEXED BY told_page"
                           " ON t.page IN (SELECT id FROM pages WHERE contact = c.id AND kind = 1"
                           " ORDER BY id DESC LIMIT 10) CROSS JOIN open_alerts o ON o.id = t.alert"
                           " WHERE c.user = ? ORDER BY c.id, t.page, t.alert LIMIT ?",
                           "si", s->author->name, (int64_t)ROWS_MAX));
}

// Every open alert of the service counts, so that no storm keeps a paged person from silencing it.
static void add_paged_here(const struct search *s)
{
    add_all(s, wf_db_query(s->db,
                           "SELECT o.owner FROM open_alerts o WHERE o.owner = ?1 AND (EXISTS(SELECT"
                           " 1 FROM paged WHERE alert = o.id AND user = ?2) OR EXISTS(SELECT 1 FROM"
                           " contacts c CROSS JOIN told t INDEXED BY told_to ON t.alert = o.id"
                           " AND t.contact = c.id WHERE c.user = ?2)) LIMIT 1",
                           "ss", s->only, s->author->name));
    if (s->author->n_services == 0)
        add_involved(s, wf_db_query(s->db,
                                    "SELECT owner, id FROM open_alerts WHERE owner = ?"
                                    " ORDER BY id DESC",
                                    "s", s->only));
}

static void add_commanded(const struct search *s)
{
    add_involved(s, wf_db_query(s->db,
                                "SELECT o.owner, o.id FROM incidents i CROSS JOIN marks m"
                                " ON m.kind IN (?, ?) AND m.name = 'INC-' || i.id"
                                " CROSS JOIN open_alerts o ON o.id = m.n"
                                " WHERE i.state <> 4 AND i.commander = ? ORDER BY o.id DESC",
                                "iis", (int64_t)WF_MARK_ALERTS, (int64_t)WF_MARK_COMMANDED,
                                s->author->name));
}

Wf__SilenceAuthor *wf_silence_author(struct wf_db *db, struct wf_arena *a, const char *user,
                                     bool admin, const char *service)
{
    struct search s = {db, a, service, WF_NEW(a, Wf__SilenceAuthor, wf__silence_author__init)};

    s.author->name = wf_arena_text(a, user);
    s.author->admin = admin;
    if (admin)
        return s.author;
    s.author->services = (const char **)wf_arena_calloc(a, SERVICES_MAX, sizeof(char *));
    (*service ? add_paged_here : add_paged_anywhere)(&s);
    add_commanded(&s);
    return s.author;
}

// A silence from before schema 4 has no author. Its creator counts, with their present role.
static const Wf__SilenceAuthor *author_of(struct wf_db *db, struct wf_arena *a,
                                          const Wf__Silence *silence)
{
    if (silence->author)
        return silence->author;
    Wf__SilenceAuthor *author = WF_NEW(a, Wf__SilenceAuthor, wf__silence_author__init);
    const char *creator =
        wf_rows_text(db, a,
                     wf_db_query(db, "SELECT made_by FROM things WHERE kind = ? AND name = ?", "is",
                                 (int64_t)WF__CONFIG_CHANGED__THING_SILENCE, silence->name));
    struct wf_user_row user;

    author->name = creator ? creator : "";
    author->admin = wf_user_find(db, author->name, &user) && user.granted_role == WF__ROLE__ADMIN;
    return author;
}

// --- where a silence applies --------------------------------------------------------------------

static bool may_silence(struct wf_db *db, const Wf__SilenceAuthor *author, const Wf__Service *s)
{
    for (size_t i = 0; i < author->n_services; i++)
        if (strcmp(author->services[i], s->name) == 0 ||
            contains(s->former_names, s->n_former_names, author->services[i]))
            return true;
    return author->admin || is_insider(db, s, author->name);
}

const char *wf_silence_skips(struct wf_db *db, struct wf_arena *a, const Wf__Silence *silence,
                             const Wf__Service *service)
{
    const char *team = restricting_team(db, service);

    return team && !may_silence(db, author_of(db, a, silence), service) ? team : NULL;
}

static bool skips_named(struct wf_db *db, struct wf_arena *a, const Wf__Silence *silence,
                        const char *service)
{
    struct wf_arena_mark mark = wf_arena_here(a);
    const Wf__Service *s = (const Wf__Service *)wf_thing_find(db, a, &wf_kind_service, service);
    bool skips = s && wf_silence_skips(db, a, silence, s);

    wf_arena_back(a, mark);
    return skips;
}

static void add_skipped(struct wf_arena *a, Wf__SkippedServices *out, const char *service)
{
    if (out->total++ < SERVICES_MAX)
        out->services[out->n_services++] = wf_arena_text(a, service);
}

// Only a service that names the author or one of their teams, or that the author lists, needs to be unpacked.
static void list_skipped(struct wf_db *db, struct wf_arena *a, const Wf__Silence *silence,
                         Wf__SkippedServices *out)
{
    const Wf__SilenceAuthor *author = author_of(db, a, silence);
    const char **listed = (const char **)wf_arena_calloc(a, author->n_services + 1, sizeof(char *));

    if (author->admin)
        return;
    for (size_t i = 0; i < author->n_services; i++)
        listed[i] = wf_service_current_name(db, a, author->services[i]);
    sqlite3_stmt *q = wf_db_query(
        db,
        "SELECT DISTINCT n.thing, n.thing IN (SELECT thing FROM named WHERE user = ?1 AND kind = ?2"
        " UNION ALL SELECT s.thing FROM named t CROSS JOIN named s ON s.user = 'team/' || t.thing"
        " AND s.kind = ?2 WHERE t.user = ?1 AND t.kind = ?3) FROM marks m CROSS JOIN named n"
        " ON n.user = 'team/' || m.name AND n.kind = ?2 WHERE m.kind = ?4 ORDER BY 1",
        "siii", author->name, (int64_t)WF__CONFIG_CHANGED__THING_SERVICE,
        (int64_t)WF__CONFIG_CHANGED__THING_TEAM, (int64_t)WF_MARK_RESTRICTED);
    while (wf_db_next(db, q)) {
        const char *service = wf_db_text(q, 0);
        bool related = sqlite3_column_int(q, 1) || contains(listed, author->n_services, service);
        if (!related || skips_named(db, a, silence, service))
            add_skipped(a, out, service);
    }
}

Wf__SkippedServices *wf_silence_skipped(struct wf_db *db, struct wf_arena *a,
                                        const Wf__Silence *silence)
{
    if (!wf_restrictions_exist(db))
        return NULL;
    Wf__SkippedServices *out = WF_NEW(a, Wf__SkippedServices, wf__skipped_services__init);

    out->services = (const char **)wf_arena_calloc(a, SERVICES_MAX, sizeof(char *));
    if (!*silence->service)
        list_skipped(db, a, silence, out);
    else if (skips_named(db, a, silence, silence->service))
        add_skipped(a, out, silence->service);
    return out->total > 0 ? out : NULL;
}

void wf_restrictions_look(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    if (wf_restrictions_exist(db) &&
        (wf_db_int(db, 0, "SELECT 1 FROM silences", "") || wf_has_causes(op) ||
         (wf_has_schema(op, WF_SCHEMA_5) &&
          wf_db_int(db, 0, "SELECT max(alert) FROM followers", ""))))
        wf_holds_look(op, "");
}
