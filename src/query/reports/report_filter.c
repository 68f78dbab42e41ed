// SPDX-License-Identifier: Apache-2.0
#include "query/reports/report_filter.h"

#include <string.h>

#include "proto/fields.h"
#include "state/auth/access.h"
#include "state/core/queries/team_filter.h"
#include "state/core/resources/things.h"
#include "state/alerts/alerts.h"

struct report_filter {
    const char *service, *team, *manager; // "" passes everything
    const struct wf_team_filter *teams;
};

static bool is_named(const struct wf_tally_row *row, const char *name)
{
    return row && strcmp(row->m.name, name) == 0;
}

static bool passes_teams(const struct report_filter *f, const struct wf_tally_row *team,
                         const struct wf_tally_row *owner_team)
{
    bool listed = f->teams->n_teams == 0;

    for (size_t i = 0; !listed && i < f->teams->n_teams; i++)
        listed = is_named(team, f->teams->teams[i]) || is_named(owner_team, f->teams->teams[i]);
    return listed && (!*f->team || is_named(team, f->team));
}

// A deleted team still has its past.
static int check_names(struct wf_tally *t, const struct report_filter *f, struct wf_err *err)
{
    ProtobufCMessage *thing;
    bool has_team = !*f->team;

    for (size_t i = 0; !has_team && i < t->teams.n; i++)
        has_team = is_named(t->teams.by_name[i], f->team);
    if ((*f->service && wf_thing_get(t->r, &wf_kind_service, f->service, &thing, err) != WF_OK) ||
        (!has_team && wf_thing_get(t->r, &wf_kind_team, f->team, &thing, err) != WF_OK))
        return WF_NOT_FOUND;
    if (*f->manager && !wf_user_read(t->r->db, &t->r->arena, f->manager))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_USER, "there is no user \"%s\"",
                              wf_arena_cut(&t->r->arena, f->manager, WF_USER_NAME_MAX));
    return WF_OK;
}

// A service that passes now is listed even if nothing has happened to it.
static void choose_terms(const struct report_filter *f, struct wf_tally_row *service)
{
    for (size_t i = 0; i < service->n_terms; i++) {
        struct wf_tally_term *term = service->terms[i];
        term->chosen = (!*f->service || is_named(service, f->service)) &&
                       passes_teams(f, term->team, term->owner_team) &&
                       (!*f->manager || wf_tally_manages(service, term->until - 1, f->manager));
    }
    const struct wf_tally_term *now = wf_tally_term_at(service, WF_TALLY_NOW);
    service->chosen = now->chosen;
    if (now->chosen && now->team)
        now->team->chosen = true;
}

int wf_report_filter(struct wf_tally *t, const ProtobufCMessage *request, struct wf_err *err)
{
    // A list of alerts filters by service itself, because the service may be deleted.
    bool lists_alerts = request->descriptor == &wf__list_report_alerts_request__descriptor;
    WF_SCOPED_TEAM_FILTER(teams);
    const struct report_filter f = {lists_alerts ? "" : wf_field_text(request, "service"),
                                    wf_field_text(request, "team"),
                                    wf_field_text(request, "manager"), &teams};
    int rc = wf_team_filter_begin(&teams, t->r, request, err);

    if (rc == WF_OK)
        rc = check_names(t, &f, err);
    if (rc != WF_OK)
        return rc;
    bool any_team = !*f.team && teams.n_teams == 0;
    t->all = any_team && !*f.service && !*f.manager;
    t->own_requests = any_team && *f.manager ? f.manager : NULL;
    for (size_t i = 0; i < t->teams.n; i++) {
        struct wf_tally_row *team = t->teams.by_name[i];
        team->passes = passes_teams(&f, team, NULL) &&
                       (!*f.manager || (team->manager && strcmp(team->manager, f.manager) == 0));
    }
    for (size_t i = 0; i < t->services.n; i++)
        choose_terms(&f, t->services.by_name[i]);
    return WF_OK;
}
