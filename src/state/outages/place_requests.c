// SPDX-License-Identifier: Apache-2.0
#include "state/outages/place_requests.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/match/matcher.h"
#include "proto/time.h"
#include "state/alert_rules/silence.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/incident/activity.h"
#include "state/incident/incident.h"
#include "state/outages/nearby_alerts.h"
#include "state/outages/outage_counts.h"
#include "state/outages/outage_requests.h"
#include "state/outages/place_holds.h"
#include "state/outages/places_seen.h"
#include "state/services/memo.h"

// Returns the part of an alert's environment or place to which a matcher gives one value, or WF_PLACE_PARTS.
static enum wf_place_part part_of(const char *matcher, struct wf_matcher *m)
{
    return wf_matcher_read(matcher, m) || m->negated || m->pattern || !*m->value
               ? WF_PLACE_PARTS
               : wf_place_part_of(m->name);
}

static bool is_place(enum wf_place_part part)
{
    return part != WF_PLACE_ENVIRONMENT && part != WF_PLACE_PARTS;
}

static bool need_matchers(struct wf_op *op, const char ***matchers, size_t *n)
{
    wf_take_matchers(op, matchers, n, NULL, 0);
    return wf_fits(op) && wf_need_matchers(op, *matchers, *n);
}

// Sets the hold's place from its matchers.
static bool need_place(struct wf_op *op, Wf__PlaceHold *hold)
{
    enum { VALUE_SHOWN = 60 };
    struct wf_matcher m;
    bool found = false;

    for (enum wf_place_part part = 0; part < WF_PLACE_PARTS; part++)
        for (size_t i = 0; i < hold->n_matchers; i++)
            if (part_of(hold->matchers[i], &m) == part) {
                found |= is_place(part);
                hold->place =
                    wf_arena_printf(op->arena, "%s%s%s", hold->place, *hold->place ? " " : "",
                                    wf_arena_cut(op->arena, m.value, VALUE_SHOWN));
            }
    return found || wf_refuse_field(
                        op, WF_WHY_BAD_MATCHER, "matchers", 0,
                        "name one place, such as region=eu-west-1: one matcher must give a value "
                        "to region, datacenter, dc, cluster, zone or availability_zone");
}

static bool is_same_matcher(const char *a, const char *b)
{
    struct wf_matcher x, y;
    enum wf_place_part part = part_of(a, &x);

    if (part == WF_PLACE_PARTS)
        return strcmp(a, b) == 0;
    return part_of(b, &y) == part && wf_place_value(part, x.value) == wf_place_value(part, y.value);
}

static bool has_matchers(const Wf__PlaceHold *hold, const char *const *matchers, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        size_t k = 0;
        while (k < hold->n_matchers && !is_same_matcher(matchers[i], hold->matchers[k]))
            k++;
        if (k == hold->n_matchers)
            return false;
    }
    return true;
}

// --- holding ------------------------------------------------------------------------------------

struct survey {
    struct wf_op *op;
    const struct wf_place_hold *hold;
    GHashTable *services;
    Wf__HoldPlaceResponse *out;
};

static void count_alert(void *ctx, const Wf__Alert *m)
{
    struct survey *s = ctx;
    struct wf_op *op = s->op;
    const Wf__Service *service = wf_memo_service(op, m->service);
    struct wf_case c = {&op->s->db, op->arena,        service,   m->signal,
                        op->time,   WF_SILENCE_STEPS, .alert = m};

    if (!service || m->shadow || (m->hold && wf_hold_is_planned(m->hold)) ||
        !wf_place_hold_matches(&c, s->hold->m))
        return;
    const char *fault = wf_place_hold_fault(&c, s->hold);
    if (fault) {
        wf_outage_skip(op->arena, &s->out->skipped, &s->out->n_skipped, m, fault);
        return;
    }
    s->out->alerts++;
    if (g_hash_table_contains(s->services, m->service))
        return;
    char *name = wf_arena_text(op->arena, m->service);
    g_hash_table_add(s->services, name);
    s->out->services = wf_arena_grow(op->arena, s->out->services, s->out->n_services++, name);
}

static Wf__HoldPlaceResponse *survey(struct wf_op *op, const struct wf_place_hold *hold)
{
    g_autoptr(GHashTable) services = g_hash_table_new(g_str_hash, g_str_equal);
    Wf__HoldPlaceResponse *out =
        WF_NEW(op->arena, Wf__HoldPlaceResponse, wf__hold_place_response__init);
    struct wf_db *db = &op->s->db;
    struct wf_matcher m;

    wf_nearby_alerts(db, INT64_MAX, 0, INT64_MAX, count_alert,
                     &(struct survey){op, hold, services, out});
    out->hold = hold->m;
    out->teams = wf_outage_count_teams(op, out->services, out->n_services);
    out->may_hold_everything = true;
    for (size_t i = 0; i < hold->m->n_matchers; i++) {
        enum wf_place_part part = part_of(hold->m->matchers[i], &m);
        if (!is_place(part))
            continue;
        out->may_hold_everything &= !wf_place_has_alternative(db, op->arena, part, m.value);
        out->unknown_place |=
            out->alerts + out->n_skipped == 0 && !wf_place_was_seen(db, part, m.value);
    }
    return out;
}

// Replaces the new hold with the incident's hold that has the same matchers, if there is one.
static bool need_room(struct wf_op *op, const Wf__Incident *inc, struct wf_place_hold *hold)
{
    int64_t all[WF_PLACE_HOLDS_MAX];
    size_t n =
        wf_place_holds_of(&op->s->db, wf_incident_number(inc->id), true, all, WF_PLACE_HOLDS_MAX);
    struct wf_place_hold other;

    for (size_t i = 0; i < n; i++)
        if (wf_place_hold_read(&op->s->db, op->arena, all[i], &other) && !other.m->ended_at &&
            has_matchers(other.m, hold->m->matchers, hold->m->n_matchers) &&
            has_matchers(hold->m, other.m->matchers, other.m->n_matchers)) {
            *hold = other;
            return true;
        }
    return n < WF_PLACE_HOLDS_MAX ||
           wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "matchers", WF_PLACE_HOLDS_MAX,
                        "%s already holds %d places: release some, and hold a wider place", inc->id,
                        WF_PLACE_HOLDS_MAX);
}

bool wf_check_hold_place(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch)
{
    return wf_need_real(op, inc, "hold alerts") && wf_need_open(op, inc, "hold a place") &&
           wf_need_epoch(op, inc, epoch) && wf_outage_need_commander(op, inc, "hold a place");
}

void wf_incident_hold_place(struct wf_op *op, const Wf__HoldPlaceRequest *r)
{
    const Wf__Actor *by = op->actor;
    const Wf__Incident *inc = wf_incident_load(op, r->incident_id);
    Wf__PlaceHold *m = WF_NEW(op->arena, Wf__PlaceHold, wf__place_hold__init);
    struct wf_place_hold hold = {.m = m,
                                 .naming = {.user = by->role == WF__ROLE__ADMIN ? "" : by->name,
                                            .seq = op->s->meta.last_seq,
                                            .at = op->time}};

    if (!inc || !wf_check_hold_place(op, inc, r->command_epoch))
        return;
    m->matchers = r->matchers;
    m->n_matchers = r->n_matchers;
    if (!need_matchers(op, &m->matchers, &m->n_matchers) || !need_place(op, m) ||
        !need_room(op, inc, &hold))
        return;
    if (hold.cause == 0) {
        m->incident_id = inc->id;
        m->held_by = by->name;
        m->held_at = wf_arena_time(op->arena, op->time);
        m->state = WF__PLACE_HOLD_STATE__ACTIVE;
        wf_place_hold_begin(op, by, &hold);
    }
    wf_activity_note(op, wf_incident_number(inc->id), by);
    op->response = &survey(op, &hold)->base;
}

// --- releasing ----------------------------------------------------------------------------------

// Like escalating, this only pages, so it needs no role in the incident.
void wf_incident_release_place(struct wf_op *op, const Wf__ReleasePlaceRequest *r)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *inc = wf_incident_load(op, r->incident_id);
    const char **matchers = r->matchers;
    size_t n_matchers = r->n_matchers;
    struct wf_place_hold hold;
    int64_t all[WF_PLACE_HOLDS_READ];

    if (!inc || !need_matchers(op, &matchers, &n_matchers))
        return;
    Wf__ReleasePlaceResponse *out =
        WF_NEW(op->arena, Wf__ReleasePlaceResponse, wf__release_place_response__init);
    inc = wf_incident_survivor(db, op->arena, inc);
    size_t n = wf_place_holds_of(db, wf_incident_number(inc->id), true, all, WF_PLACE_HOLDS_READ);
    for (size_t i = 0; i < n; i++) {
        // A release from a spool does not end what was held after it.
        if (!wf_place_hold_read(db, op->arena, all[i], &hold) || hold.naming.at > wf_when(op) ||
            !has_matchers(hold.m, matchers, n_matchers))
            continue;
        out->alerts += wf_symptom_sum(db, hold.cause, NULL).waiting;
        wf_place_hold_release(op, op->actor, &hold);
        out->holds = wf_arena_grow(op->arena, out->holds, out->n_holds++, hold.m);
    }
    op->response = &out->base;
}
