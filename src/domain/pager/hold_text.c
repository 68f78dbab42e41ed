// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/hold_text.h"

#include <string.h>

enum { NAMES_SHOWN = 5 };

static const char *plural(size_t n)
{
    return n == 1 ? "" : "s";
}

// Returns "a, b and c", or "a, b, c, d, e and 3 more".
static const char *list_of(struct wf_arena *a, const char *const *names, size_t n)
{
    const char *text = "";

    for (size_t i = 0; i < n && i < NAMES_SHOWN; i++)
        text = wf_arena_printf(a, "%s%s%s", text,
                               i == 0       ? ""
                               : i + 1 == n ? " and "
                                            : ", ",
                               names[i]);
    return n > NAMES_SHOWN ? wf_arena_printf(a, "%s and %zu more", text, n - NAMES_SHOWN) : text;
}

const char *wf_alerts_of_teams(struct wf_arena *a, unsigned alerts, unsigned teams)
{
    return teams == 0 ? wf_arena_printf(a, "%u alert%s", alerts, plural(alerts))
                      : wf_arena_printf(a, "%u alert%s of %u team%s", alerts, plural(alerts), teams,
                                        plural(teams));
}

struct wf_hold_count wf_selected_count(Wf__AlertingService *const *rows, size_t n)
{
    struct wf_hold_count count = {};

    for (size_t i = 0; i < n; i++) {
        if (!rows[i]->selected)
            continue;
        bool new_team = *rows[i]->team != '\0';
        for (size_t k = 0; new_team && k < i; k++)
            new_team = !rows[k]->selected || strcmp(rows[k]->team, rows[i]->team) != 0;
        count.alerts += rows[i]->alerts;
        count.teams += new_team;
    }
    return count;
}

bool wf_place_hold_lasts(const Wf__PlaceHold *h)
{
    return h->state == WF__PLACE_HOLD_STATE__ACTIVE || h->state == WF__PLACE_HOLD_STATE__UNATTENDED;
}

static const char *places_of(struct wf_arena *a, Wf__PlaceHold *const *holds, size_t n,
                             bool only_lasting)
{
    const char **places = wf_arena_calloc(a, n + 1, sizeof *places);
    size_t found = 0;

    for (size_t i = 0; i < n; i++)
        if (!only_lasting || wf_place_hold_lasts(holds[i]))
            places[found++] = holds[i]->place;
    return list_of(a, places, found);
}

const char *wf_held_places(struct wf_arena *a, Wf__PlaceHold *const *holds, size_t n)
{
    return places_of(a, holds, n, true);
}

const char *wf_held_place_text(struct wf_arena *a, const Wf__HoldPlaceResponse *r, bool dry_run)
{
    const char *head = wf_arena_printf(a, "%s %s %s.", r->hold->incident_id,
                                       dry_run ? "would hold" : "holds", r->hold->place);

    if (r->alerts == 0)
        return wf_arena_printf(a, "%s No open alert %s for it.", head,
                               dry_run ? "would wait" : "waits");
    return wf_arena_printf(a, "%s %s %s: %s.", head, wf_alerts_of_teams(a, r->alerts, r->teams),
                           dry_run          ? "would stop paging"
                           : r->alerts == 1 ? "waits"
                                            : "wait",
                           list_of(a, r->services, r->n_services));
}

const char *wf_held_place_warning(struct wf_arena *a, const Wf__HoldPlaceResponse *r)
{
    if (r->unknown_place)
        return wf_arena_printf(a, "no recent alert matches %s. Check the spelling.",
                               list_of(a, r->hold->matchers, r->hold->n_matchers));
    return r->may_hold_everything
               ? wf_arena_printf(a,
                                 "Watchfire has seen no alert or monitor outside %s, so this may "
                                 "hold every alert.",
                                 r->hold->place)
               : "";
}

const char *wf_released_places_text(struct wf_arena *a, const Wf__ReleasePlaceResponse *r)
{
    if (r->n_holds == 0)
        return "Nothing was done: the incident holds no such place.";
    const char *head = wf_arena_printf(a, "%s no longer holds %s.", r->holds[0]->incident_id,
                                       places_of(a, r->holds, r->n_holds, false));
    if (r->alerts == 0)
        return wf_arena_printf(a, "%s No alert was waiting.", head);
    return wf_arena_printf(a, "%s %u %s for a cause.", head, r->alerts,
                           r->alerts == 1 ? "alert pages now, unless it also waits"
                                          : "alerts page now, unless they also wait");
}
