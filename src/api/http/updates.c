// SPDX-License-Identifier: Apache-2.0
#include "api/http/updates.h"

#include <glib.h>

#include "api/core/pending_posts.h"
#include "api/core/spooling.h"
#include "api/core/zones.h"
#include "api/http/standalone.h"
#include "delivery/notify/outbound/update_token.h"
#include "proto/time.h"
#include "html/standalone/frame.h"
#include "html/standalone/updates_page.h"
#include "state/outbound/update_link.h"

// Keeps stakeholders apart from the contact methods that have the same numbers.
static const uint64_t SENDER_BIT = UINT64_C(1) << 62;

static wf_unix_ms expiry_of(const Wf__Event *e)
{
    return wf_timestamp_ms(e->at) + WF_UPDATE_LINK_DAYS * INT64_C(86400000);
}

// The private copy's results end when it is given back.
static void keep(struct wf_arena *a, struct wf_incident_updates *u)
{
    u->stakeholder = wf_arena_clone(a, &u->stakeholder->base);
    u->event = wf_arena_clone(a, &u->event->base);
    u->incident = wf_arena_clone(a, &u->incident->base);
}

static int find_update(struct wf_visit *v, uint64_t holder, uint64_t seq,
                       struct wf_incident_updates *u, bool *ended, struct wf_err *err)
{
    int rc = wf_state_update_link(v->api->reader, holder, seq, u, ended, err);

    if (rc != WF_NOT_FOUND || seq < WF_PROVISIONAL)
        return rc;
    struct wf_state_reader *real = wf_spool_view(v->api, wf_spool_has_posts(v->api));
    rc = wf_state_update_link(v->api->reader, holder, seq, u, ended, err);
    if (rc == WF_OK)
        keep(v->arena, u);
    wf_spool_unview(v->api, real);
    return rc;
}

static void add_pending_sitreps(struct wf_visit *v, struct wf_incident_updates *u)
{
    Wf__ListSitrepsRequest request = WF__LIST_SITREPS_REQUEST__INIT;
    Wf__ListSitrepsResponse all = WF__LIST_SITREPS_RESPONSE__INIT;
    Wf__Incident *inc = wf_arena_clone(v->arena, &u->incident->base);

    request.incident_id = inc->id;
    all.sitreps = (Wf__Sitrep **)u->sitreps;
    all.n_sitreps = u->n_sitreps;
    wf_pending_posts_add(v->api, v->arena, &request.base, &all.base);
    if (all.n_sitreps == u->n_sitreps)
        return;
    inc->next_sitrep_due_at = all.sitreps[0]->next_due_at;
    u->incident = inc;
    u->n_sitreps = MIN(all.n_sitreps, WF_UPDATE_LINK_SITREPS);
    for (size_t i = 0; i < u->n_sitreps; i++)
        u->sitreps[i] = all.sitreps[i];
}

// NOT_FOUND: the link is wrong. FAILED_PRECONDITION: it has expired. PERMISSION_DENIED: it was ended.
// Only a link with a valid signature gets one of the last two.
static int look_up(struct wf_visit *v, struct wf_incident_updates *u, struct wf_err *err)
{
    const struct wf_pager_key *key = v->api->o.pager_key;
    uint64_t holder = 0;
    uint64_t seq = 0;
    bool ended = false;

    if (!wf_update_token_parse(v->parts[0], &holder, &seq))
        return wf_fail(err, WF_INVALID_ARGUMENT, "the link is incomplete");
    if (!key)
        return wf_fail(err, WF_UNAVAILABLE, "this server does not have the encryption key");
    int rc = find_update(v, holder, seq, u, &ended, err);
    if (rc != WF_OK)
        return rc;
    if (!wf_update_token_ok(v->arena, key, v->parts[0], u->stakeholder, u->event))
        return key->behind
                   ? wf_fail(err, WF_UNAVAILABLE, "this server lacks the new encryption key")
                   : wf_fail(err, WF_NOT_FOUND, "no update has this link");
    v->sender = holder | SENDER_BIT;
    if (wf_api_expiry_time(v->api) >= expiry_of(u->event))
        return wf_fail(err, WF_FAILED_PRECONDITION, "the link has expired");
    return ended ? wf_fail(err, WF_PERMISSION_DENIED, "the link was ended") : WF_OK;
}

static uint64_t now_ms(const struct wf_visit *v)
{
    return wf_api_now(v->api) / 1000000;
}

// Only wrong links count for an address, because a whole company or a proxy may share it.
static int begin(struct wf_visit *v, struct wf_err *err)
{
    struct wf_ratelimit *misses = &v->api->update_misses[v->address % WF_UPDATE_LINK_BUCKETS];
    struct wf_incident_updates u;
    int rc = look_up(v, &u, err);

    if (rc != WF_NOT_FOUND || v->current)
        return rc;
    wf_ratelimit_refill(misses, now_ms(v), 1);
    return wf_ratelimit_take(misses, 1, WF_UPDATE_LINK_MISSES)
               ? rc
               : wf_fail(err, WF_RESOURCE_EXHAUSTED, "too many wrong links");
}

// The link is checked again, because the node may have caught up since begin().
static int put_page(struct wf_visit *v)
{
    struct wf_api *api = v->api;
    struct wf_ratelimit *own = &api->updates_of[v->sender % WF_UPDATE_LINK_BUCKETS];
    struct wf_incident_updates u;
    struct wf_err err;

    wf_ratelimit_refill(own, now_ms(v), WF_UPDATE_LINK_RATE / WF_UPDATE_LINK_PARTS);
    wf_ratelimit_refill(&api->updates, now_ms(v), WF_UPDATE_LINK_RATE);
    if (wf_ratelimit_left(&api->updates, WF_UPDATE_LINK_BURST) == 0 ||
        wf_ratelimit_left(own, WF_UPDATE_LINK_BURST / WF_UPDATE_LINK_PARTS) == 0)
        return WF_RESOURCE_EXHAUSTED;
    int rc = wf_api_fenced(api, &err) ? WF_UNAVAILABLE : look_up(v, &u, &err);
    if (rc == WF_OK)
        rc = wf_state_sitreps_for_link(api->reader, &u, &err);
    if (rc != WF_OK)
        return rc;
    add_pending_sitreps(v, &u);
    g_autoptr(GTimeZone) held = wf_zone_hold(u.stakeholder->time_zone);
    const struct wf_reader_clock clock = {wf_api_time(api),
                                          wf_zone_named(held ? u.stakeholder->time_zone : NULL)};
    wf_updates_page(&api->scratch, &u, &clock, expiry_of(u.event), !v->current);
    if (wf_markdown_postpone())
        return WF_OK;
    wf_ratelimit_charge(&api->updates, api->scratch.len);
    wf_ratelimit_charge(own, api->scratch.len);
    return WF_OK;
}

static int put_failure(struct wf_buf *out, int rc)
{
    static const struct {
        int code, status;
        const char *heading, *text;
    } pages[] = {
        {WF_INVALID_ARGUMENT, 404, "This link is incomplete", "Open it from the message again."},
        {WF_NOT_FOUND, 404, "This link does not work",
         "It may be incomplete, or you may no longer receive these updates."},
        {WF_FAILED_PRECONDITION, 410, "This link has expired",
         "Use the link in a newer update, or ask the incident commander."},
        {WF_PERMISSION_DENIED, 410, "This link was turned off",
         "Use the link in a newer update, or ask the incident commander."},
        {WF_RESOURCE_EXHAUSTED, 429, "Too many requests", "Reload the page in a minute."},
        {WF_UNAVAILABLE, 503, "Try again",
         "The link cannot be checked right now. Reload the page in a few seconds."},
    };
    size_t i = 0;

    while (pages[i].code != rc && pages[i].code != WF_UNAVAILABLE)
        i++;
    wf_standalone_message(out, pages[i].heading, pages[i].text, NULL, NULL);
    return pages[i].status;
}

static void end(struct wf_visit *v, const struct wf_err *err)
{
    int rc = err ? (int)err->code : put_page(v);
    int status = rc == WF_OK ? 200 : put_failure(&v->api->scratch, rc);

    if (!wf_markdown_postpone())
        wf_standalone_reply(v->api, v->http, status, "no-referrer");
}

void wf_on_updates(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin, end, .shows = true};
    wf_visit_run(api, r, parts, &kind);
}
