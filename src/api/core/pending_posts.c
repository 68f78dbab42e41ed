// SPDX-License-Identifier: Apache-2.0
#include "api/core/pending_posts.h"

#include <string.h>

#include "api/core/spooling.h"
#include "proto/fields.h"
#include "proto/names.h"
#include "state/core/events/events.h"
#include "state/incident/spooled_post.h"
#include "proto/post_label.h"

// Returns a copy of a list of *n pointers with one more at its start.
static void *prepend(struct wf_arena *a, const void *list, size_t *n, void *first)
{
    void **all = (void **)wf_arena_calloc(a, *n + 1, sizeof *all);

    all[0] = first;
    if (*n > 0)
        memcpy((void *)(all + 1), list, *n * sizeof *all);
    ++*n;
    return (void *)all;
}

static void set_newest(Wf__Incident *inc, Wf__Sitrep **sitrep, Wf__StatusPost **status,
                       const Wf__Event *e)
{
    if (e->no_quorum->superseded)
        return;
    if (e->what_case == WF__EVENT__WHAT_STATUS)
        *status = e->status;
    if (e->what_case == WF__EVENT__WHAT_SITREP) {
        *sitrep = e->sitrep;
        inc->next_sitrep_due_at = e->sitrep->next_due_at;
    }
}

static const char *change_in_words(struct wf_arena *a, const Wf__Event *e)
{
    if (e->what_case == WF__EVENT__WHAT_UPDATED)
        return wf_arena_printf(a, "Severity raised to %s",
                               wf_enum_name(&wf__severity__descriptor, (int)e->updated->severity));
    bool acting = e->what_case == WF__EVENT__WHAT_ROLE && *e->announcement;
    return acting ? wf_arena_printf(a, "%s%s", e->text, wf_acting_label(e->role->role)) : e->text;
}

static void add_to_brief(struct wf_arena *a, void *response, Wf__Event *e)
{
    Wf__GetBriefResponse *b = response;
    Wf__PendingPost *post = WF_NEW(a, Wf__PendingPost, wf__pending_post__init);
    Wf__TimelineLine *line = wf_event_timeline_line(a, e);

    set_newest(b->incident, &b->sitrep, &b->status, e);
    line->seq = 0;
    line->description = wf_arena_printf(a, "%s%s", line->text, wf_post_label(a, e->no_quorum));
    b->timeline = wf_arena_grow(a, b->timeline, b->n_timeline++, line);
    post->no_quorum = e->no_quorum;
    post->actor = e->actor;
    if (e->what_case == WF__EVENT__WHAT_SITREP) {
        post->what_case = WF__PENDING_POST__WHAT_SITREP;
        post->sitrep = e->sitrep;
    } else if (e->what_case == WF__EVENT__WHAT_STATUS) {
        post->what_case = WF__PENDING_POST__WHAT_STATUS;
        post->status = e->status;
    } else if (e->what_case != WF__EVENT__WHAT_NOTE && e->what_case != WF__EVENT__WHAT_DECLARED) {
        post->what_case = WF__PENDING_POST__WHAT_CHANGE;
        post->change = change_in_words(a, e);
    } else {
        post->what_case = WF__PENDING_POST__WHAT_NOTE;
        post->note = line->text;
    }
    b->pending_posts = wf_arena_grow(a, b->pending_posts, b->n_pending_posts++, post);
}

static void add_to_overview(struct wf_arena *a, void *response, Wf__Event *e)
{
    Wf__GetOverviewResponse *o = response;

    if (e->what_case == WF__EVENT__WHAT_DECLARED) {
        Wf__IncidentSummary *s = WF_NEW(a, Wf__IncidentSummary, wf__incident_summary__init);
        s->incident = e->declared;
        o->open = prepend(a, o->open, &o->n_open, s);
    }
    for (size_t i = 0; i < o->n_open; i++)
        if (strcmp(o->open[i]->incident->id, e->incident_id) == 0)
            set_newest(o->open[i]->incident, &o->open[i]->sitrep, &o->open[i]->status, e);
}

static void add_to_incidents(struct wf_arena *a, void *response, Wf__Event *e)
{
    Wf__ListIncidentsResponse *r = response;

    if (e->what_case == WF__EVENT__WHAT_DECLARED)
        r->incidents = prepend(a, r->incidents, &r->n_incidents, e->declared);
}

static void add_to_sitreps(struct wf_arena *a, void *response, Wf__Event *e)
{
    Wf__ListSitrepsResponse *r = response;

    if (e->what_case == WF__EVENT__WHAT_SITREP)
        r->sitreps = prepend(a, r->sitreps, &r->n_sitreps, e->sitrep);
}

static void add_to_status_posts(struct wf_arena *a, void *response, Wf__Event *e)
{
    Wf__ListStatusPostsResponse *r = response;

    if (e->what_case == WF__EVENT__WHAT_STATUS)
        r->posts = prepend(a, r->posts, &r->n_posts, e->status);
}

#define METHOD(name) &wf__##name##_request__descriptor, &wf__##name##_response__descriptor
static const struct read {
    const ProtobufCMessageDescriptor *request, *response;
    void (*add)(struct wf_arena *a, void *response, Wf__Event *e); // NULL: it shows no posts
} reads[] = {
    {METHOD(get_incident), NULL},
    {METHOD(get_brief), add_to_brief},
    {METHOD(get_overview), add_to_overview},
    {METHOD(list_incidents), add_to_incidents},
    {METHOD(list_sitreps), add_to_sitreps},
    {METHOD(list_status_posts), add_to_status_posts},
};

// Pending posts have no number, and are on a list's first page.
static const struct read *read_of(const ProtobufCMessage *request)
{
    if (request->descriptor == &wf__list_sitreps_request__descriptor &&
        ((const Wf__ListSitrepsRequest *)request)->number != 0)
        return NULL;
    for (size_t i = 0; i < sizeof reads / sizeof *reads; i++)
        if (reads[i].request == request->descriptor && !*wf_field_text(request, "page_token"))
            return &reads[i];
    return NULL;
}

const ProtobufCMessageDescriptor *wf_pending_posts_response(const ProtobufCMessage *request)
{
    const struct read *read = read_of(request);

    return read ? read->response : NULL;
}

// NOLINTNEXTLINE(misc-no-recursion): responses do not contain themselves
static void add_changes(struct wf_api *api, struct wf_state_reader *copy, struct wf_arena *a,
                        ProtobufCMessage *m)
{
    if (m->descriptor == &wf__incident__descriptor) {
        wf_state_add_pending_changes(api->reader, copy, a, (Wf__Incident *)m);
        return;
    }
    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);)
        if (it.nested)
            add_changes(api, copy, a, it.nested);
}

void wf_pending_posts_add(struct wf_api *api, struct wf_arena *a, const ProtobufCMessage *request,
                          ProtobufCMessage *response)
{
    const struct read *read = read_of(request);
    struct wf_state_reader *copy =
        read && wf_spool_has_posts(api) ? wf_gasp_borrow(api->o.gasp) : NULL;
    Wf__Event *posts[WF_PENDING_MAX];

    if (!copy)
        return;
    size_t n = wf_state_pending_posts(
        api->reader, copy, a, wf_id_number("INC-", wf_field_text(request, "incident_id")), posts);
    for (size_t i = 0; read->add && i < n; i++)
        read->add(a, response, posts[i]);
    add_changes(api, copy, a, response);
    wf_gasp_give_back(api->o.gasp);
}
