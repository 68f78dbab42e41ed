// SPDX-License-Identifier: Apache-2.0
// A link reaches only what its own page shows. So each button looks its cause, team or place up in the link's
// briefing, and the command has the briefing's names instead of the form's.
#include "api/http/link_outage.h"

#include <string.h>

#include "domain/pager/delivery/outage_notice.h"
#include "domain/pager/hold_text.h"
#include "net/http/url.h"
#include "proto/arena.h"
#include "proto/names.h"
#include "query/wording/extent.h"
#include "state/paging.h"

enum { ROWS_MAX = 100 };

// The command that a button gives, with room for its request.
struct action {
    struct wf_visit *v;
    const struct wf_link_outage *shown;
    Wf__AnswerCommand command;
    Wf__HoldAlertsRequest hold;
    Wf__ReleaseAlertsRequest release;
    Wf__HoldPlaceRequest hold_place;
    Wf__ReleasePlaceRequest release_place;
};

// Returns a parameter of a query string or a form, or "". params may be NULL.
static const char *param(struct wf_visit *v, const char *params, const char *name)
{
    char *value = nullptr;
    size_t len;

    return params && wf_url_param(params, name, v->arena, &value, &len, nullptr) == WF_OK && value
               ? value
               : "";
}

static const char *field(struct wf_visit *v, const char *name)
{
    return param(v, wf_buf_cstr(&v->http->body), name);
}

const char *wf_link_proposed_cause(struct wf_visit *v, bool posted)
{
    if (!posted)
        return param(v, v->head.query, WF_LINK_CAUSE);
    return strcmp(field(v, "do"), WF_LINK_HOLD) == 0 ? field(v, WF_LINK_BEHIND) : "";
}

// --- naming the cause ---

static size_t read_ticks(struct wf_visit *v, const char ***ids)
{
    size_t n = 0;

    *ids = wf_arena_calloc(v->arena, ROWS_MAX, sizeof **ids);
    for (int i = 0; i < ROWS_MAX; i++) {
        (*ids)[n] = field(v, wf_arena_printf(v->arena, WF_LINK_SYMPTOM "%d", i));
        n += *(*ids)[n] != '\0';
    }
    return n;
}

// True if the button has not said how many alerts these ticks stand for.
static bool needs_recount(struct wf_visit *v)
{
    const char **ids, *counted = field(v, WF_LINK_COUNTED);
    size_t n = read_ticks(v, &ids);

    return n == 0 || (*counted && strcmp(counted, wf_link_selection_mark(v->arena, ids, n)) != 0);
}

// A row may have another first alert by now, so the ticks need not be among the briefing's rows.
static bool name_cause(struct action *a)
{
    const Wf__Alert *proposed = a->shown->proposed;

    if (!proposed || strcmp(proposed->id, field(a->v, WF_LINK_BEHIND)) != 0)
        return false;
    a->hold.behind = proposed->id;
    a->hold.n_alert_ids = read_ticks(a->v, &a->hold.alert_ids);
    a->command.hold = &a->hold;
    for (size_t i = 0; i < a->hold.n_alert_ids; i++)
        if (wf_id_number("ALT-", a->hold.alert_ids[i]) == 0)
            return false;
    return true;
}

// --- alerts that wait ---

static const struct wf_link_wait *wait_of(const struct action *a)
{
    const char *behind = field(a->v, WF_LINK_BEHIND);

    for (size_t i = 0; i < a->shown->n_waits; i++)
        if (strcmp(a->shown->waits[i].id, behind) == 0)
            return &a->shown->waits[i];
    return nullptr;
}

static bool release_team(struct action *a, const struct wf_link_wait *w,
                         const struct wf_waiting_team *t)
{
    a->release.behind = w->id;
    a->release.team = t->team_id;
    a->release.services = t->service_ids;
    a->release.n_services = *t->team_id ? 0 : t->n_service_ids;
    a->command.release = &a->release;
    return true;
}

static bool page_us(struct action *a)
{
    const struct wf_link_wait *w = wait_of(a);

    return w && w->own && release_team(a, w, w->own);
}

static bool page_them(struct action *a)
{
    const struct wf_link_wait *w = wait_of(a);
    const char *team = field(a->v, WF_LINK_TEAM), *service = field(a->v, WF_LINK_SERVICE);

    for (size_t i = 0; w && i < w->n_teams; i++) {
        const struct wf_waiting_team *t = &w->teams[i];
        if (*t->team_id ? strcmp(t->team_id, team) == 0 : strcmp(t->service_ids[0], service) == 0)
            return release_team(a, w, t);
    }
    return false;
}

// The reader may have named somebody else's alert, which has then become the cause of their own.
static bool undo(struct action *a)
{
    const struct wf_link_wait *w = wait_of(a);
    const char *behind = w && w->outage->named ? w->id : nullptr;

    // While nobody works on the cause, nothing waits for it yet.
    if (!w && a->shown->proposed &&
        strcmp(a->shown->proposed->id, field(a->v, WF_LINK_BEHIND)) == 0)
        behind = a->shown->proposed->id;
    a->release.behind = behind;
    a->release.undo = true;
    a->command.release = &a->release;
    return behind != nullptr;
}

static bool keep_waiting(struct action *a)
{
    const struct wf_link_wait *w = wait_of(a);

    a->hold.behind = w ? w->id : "";
    a->command.hold = &a->hold;
    return w && w->may_extend;
}

// --- places ---

static bool hold_place(struct action *a)
{
    const Wf__SharedPlace *place = a->shown->shared_place;

    if (!place || strcmp(place->matcher, field(a->v, WF_LINK_PLACE)) != 0)
        return false;
    a->hold_place.incident_id = a->shown->incident_id;
    a->hold_place.matchers = (const char **)&place->matcher;
    a->hold_place.n_matchers = 1;
    a->command.hold_place = &a->hold_place;
    return true;
}

static bool end_hold(struct action *a)
{
    for (size_t i = 0; a->shown->commands && i < a->shown->n_holds; i++) {
        const Wf__PlaceHold *h = a->shown->holds[i];
        if (strcmp(h->id, field(a->v, WF_LINK_BEHIND)) != 0)
            continue;
        a->release_place.incident_id = h->incident_id;
        a->release_place.matchers = h->matchers;
        a->release_place.n_matchers = h->n_matchers;
        a->command.release_place = &a->release_place;
        return true;
    }
    return false;
}

// --- the request ---

static const struct button {
    const char *word;
    bool (*fill)(struct action *a); // false: the page has no such button
} buttons[] = {
    {WF_LINK_HOLD, name_cause},           {WF_LINK_PAGE_US, page_us},
    {WF_LINK_RELEASE, page_them},         {WF_LINK_UNDO, undo},
    {WF_LINK_KEEP_WAITING, keep_waiting}, {WF_LINK_HOLD_PLACE, hold_place},
    {WF_LINK_END_HOLD, end_hold},
};

static const struct button *button_of(const char *word)
{
    for (size_t i = 0; i < sizeof buttons / sizeof *buttons; i++)
        if (strcmp(buttons[i].word, word) == 0)
            return &buttons[i];
    return nullptr;
}

bool wf_link_is_outage_word(const char *word)
{
    return button_of(word) != nullptr;
}

int wf_link_act_on_outage(struct wf_visit *v, struct wf_page_link link, const Wf__Delivery *d,
                          const char *word, struct wf_err *err)
{
    Wf__Page *bundle = wf_state_current_bundle(v->api->reader, d);
    bool names = strcmp(word, WF_LINK_HOLD) == 0;
    struct wf_briefing b = {};
    struct action a = {v,
                       &b.outage,
                       WF__ANSWER_COMMAND__INIT,
                       WF__HOLD_ALERTS_REQUEST__INIT,
                       WF__RELEASE_ALERTS_REQUEST__INIT,
                       WF__HOLD_PLACE_REQUEST__INIT,
                       WF__RELEASE_PLACE_REQUEST__INIT};

    if (!link.personal)
        return wf_fail(err, WF_PERMISSION_DENIED,
                       "this link was posted in a shared channel: log in to the console for that");
    d = bundle ? wf_state_delivery_of(v->api->reader, bundle) : d;
    if (names && d->alert && wf_link_page_was_given_away(d))
        return wf_fail(err, WF_ABORTED, "this alert was given to somebody else");
    if (strcmp(word, WF_LINK_UNDO) == 0 && v->api->o.port->board->schema < WF_SCHEMA_10)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "undoing must wait until the cluster is upgraded: page the teams instead");
    if (!d->alert && v->api->o.port->board->schema < WF_SCHEMA_10)
        return wf_fail(err, WF_FAILED_PRECONDITION,
                       "the cluster is being upgraded: use the console for that");
    if (names && needs_recount(v))
        return WF_OK;
    link.cause_id = wf_link_proposed_cause(v, true);
    if (strcmp(word, WF_LINK_UNDO) == 0)
        link.cause_id = field(v, WF_LINK_BEHIND);
    int rc = d->alert || wf_notice_has_outage_link(d->page)
                 ? wf_state_briefing(v->api->reader, link, d, &b, err)
                 : WF_OK;
    if (rc != WF_OK)
        return rc;
    a.command.page = link.page;
    a.command.credential = WF__PAGE_CREDENTIAL__PERSONAL_LINK;
    if (button_of(word)->fill(&a))
        return wf_visit_add(v, WF__COMMAND__REQUEST_ANSWER, &a.command, 1, err);
    v->note = "Nothing was done: the alerts have changed since this page was loaded.";
    return WF_OK;
}

// --- the result ---

static const char *held_alerts_text(struct wf_visit *v, const Wf__HoldAlertsResponse *r,
                                    const char *said)
{
    return r->alerts > 0 && !r->unattended && !r->waits_until
               ? wf_arena_printf(v->arena, "Stopped paging for %s. %s",
                                 wf_alerts_of_teams(v->arena, r->alerts, r->teams), said)
               : said;
}

void wf_link_show_outage_result(struct wf_visit *v, const char *word, struct wf_link_view *view)
{
    if (v->note)
        return;
    if (strcmp(word, WF_LINK_HOLD) == 0 && needs_recount(v)) {
        view->n_ticks = read_ticks(v, &view->ticks);
        return;
    }
    const Wf__AnswerResult *r = wf_arena_unpack(v->arena, &wf__answer_result__descriptor,
                                                v->response.len, v->response.data);
    view->changed_outage = true;
    if (r && r->held_alerts) {
        view->notice = held_alerts_text(v, r->held_alerts, view->notice);
        if (!r->held_alerts->waits_until && r->held_alerts->n_services > 0)
            view->undo_cause = r->held_alerts->cause->id;
    } else if (r && r->held_place) {
        view->notice = wf_held_place_text(v->arena, r->held_place, false);
        view->undo_hold = r->held_place->hold->id;
    } else if (r && r->released_places) {
        view->notice = wf_arena_printf(
            v->arena, "%s%s", wf_released_places_text(v->arena, r->released_places),
            v->spooled ? " There is no quorum: other regions may not know it." : "");
        view->warning = v->spooled || r->released_places->n_holds == 0;
    }
}
