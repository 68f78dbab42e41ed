// SPDX-License-Identifier: Apache-2.0
#include "api/http/site.h"

#include <glib.h>
#include <string.h>

#include "api/core/read.h"
#include "api/core/spooling.h"
#include "api/core/visit.h"
#include "api/core/write.h"
#include "api/services/rules.h"
#include "base/text/host.h"
#include "base/work/set_aside.h"
#include "net/http/browser.h"
#include "net/http/url.h"
#include "documents/markdown/wait.h"
#include "html/site/frame.h"
#include "html/site/pages.h"
#include "html/site/render.h"
#include "state/status_page/site_reading.h"

// Returns a reference to the edition if the request is for the site. Otherwise it is answered.
static struct wf_edition *edition_for(struct wf_api *api, struct wf_request *r)
{
    struct wf_edition *e = api->o.stand && r->ex ? wf_stand_take(api->o.stand) : NULL;
    bool preview = wf_exchange_is_cleartext(r->ex); // at status.localhost
    if (e && (preview || wf_edition_is_for(e, wf_exchange_authority(r->ex))))
        return e;
    if (!e && wf_is_set_aside(&(struct wf_work){.kind = WF_WORK_STATUS_PAGE})) {
        wf_request_reply_text(r, 503, "The status page is unavailable. Try again later.\n");
        return NULL;
    }
    wf_edition_unref(e);
    wf_request_reply_text(
        r, 404,
        preview ? "There is no status page yet. Create it in the console, under Status page.\n"
                : "no such page\n");
    return NULL;
}

// --- files ---

// The edition's form posts to the site's URL, as the mirror needs. The local preview's posts to itself.
static bool reply_local_form(struct wf_api *api, struct wf_request *r, const struct wf_edition *e)
{
    const Wf__Site *site = wf_state_site_settings(api->reader);
    WF_SCOPED_BUF(html, WF_RESPONSE_MAX);
    struct wf_arena arena;
    if (!site)
        return false;
    Wf__Site local = *site;
    struct wf_site_facts facts = {.site = &local};
    local.url = "";
    wf_arena_init_sure(&arena);
    wf_site_subscribe(&(struct wf_pen){.out = &html, .arena = &arena, .facts = &facts});
    wf_arena_free(&arena);
    if (html.failed)
        return false;
    wf_request_set_header(r, "cache-control", "no-store");
    wf_request_set_header(r, "content-security-policy", e->policy);
    wf_request_reply(r, 200, WF_SITE_HTML, html.data, html.len);
    return true;
}

void wf_on_site_file(void *api, struct wf_request *r, const char *const *parts)
{
    struct wf_edition *e = edition_for(api, r);
    (void)parts;
    if (!e)
        return;
    if (e->incomplete) {
        wf_request_set_header(r, "cache-control", "no-store");
        wf_request_set_header(r, "retry-after", "5");
        wf_request_reply_text(
            r, 503, "The status page is loading its latest updates. Try again in a few seconds.\n");
        wf_edition_unref(e);
        return;
    }
    if (wf_exchange_is_cleartext(r->ex) && strcmp(wf_exchange_path(r->ex), "/subscribe") == 0 &&
        reply_local_form(api, r, e)) {
        wf_edition_unref(e);
        return;
    }
    const struct wf_site_file *found = wf_edition_find(e, wf_exchange_path(r->ex));
    if (found && found->gone)
        found = NULL;
    const struct wf_site_file *f = found ? found : wf_edition_find(e, WF_SITE_MISSING);
    const char *has = wf_request_header(r, "if-none-match");
    bool same = found && has && strstr(has, f->etag);
    if (!same && f->body.len > WF_RESPONSE_SMALL && !wf_exchange_room(r->ex, f->body.len)) {
        wf_request_reply_text(r, 503, "the server has no room for the answer: try again\n");
        wf_edition_unref(e);
        return;
    }
    wf_request_set_header(r, "cache-control",
                          found ? "max-age=15, stale-while-revalidate=60, stale-if-error=86400"
                                : "no-store");
    wf_request_set_header(r, "etag", f->etag);
    wf_request_set_header(r, "x-content-type-options", "nosniff");
    wf_request_set_header(r, "access-control-allow-origin", "*");
    if (strcmp(f->type, WF_SITE_HTML) == 0)
        wf_request_set_header(r, "content-security-policy", e->policy);
    wf_request_reply(r,
                     same    ? 304
                     : found ? 200
                             : 404,
                     f->type, f->body.data, same ? 0 : f->body.len);
    wf_edition_unref(e);
}

// --- subscribers ---

static void send_notice(struct wf_visit *v, int status, struct wf_site_notice content)
{
    static const Wf__Site none = WF__SITE__INIT;
    struct wf_buf *out = &v->api->scratch;
    struct wf_site_facts f = {0};
    wf_frame_policy(out);
    wf_request_set_header(v->http, "content-security-policy", wf_buf_text(out));
    wf_request_set_header(v->http, "referrer-policy", "no-referrer");
    wf_buf_reset(out);
    if (!(f.site = wf_state_site_settings(v->api->reader)))
        f.site = &none;
    wf_site_notice(&(struct wf_pen){.out = out, .arena = v->arena, .facts = &f}, content);
    wf_visit_reply(v->api, v->http, status, WF_SITE_HTML);
}

static void notice(struct wf_visit *v, int status, const char *title, const char *text,
                   const char *button)
{
    send_notice(v, status, (struct wf_site_notice){.title = title, .text = text, .button = button});
}

static void refuse(struct wf_visit *v, const struct wf_err *err, bool from_form)
{
    if (err->code == WF_UNAVAILABLE) {
        notice(v, 503, "Try again later", "Subscriptions cannot be changed right now.", NULL);
        return;
    }
    char *text = wf_arena_printf(v->arena, "%s.", err->msg);
    if (*text >= 'a' && *text <= 'z')
        *text += 'A' - 'a';
    send_notice(v, wf_http_status((int)err->code),
                (struct wf_site_notice){
                    .title = "Nothing was changed", .text = text, .back_to_form = from_form});
}

// Returns a field of the form, or "".
static const char *field(struct wf_visit *v, const char *name)
{
    char *value;
    size_t len;
    bool there =
        wf_url_param(wf_buf_text(&v->http->body), name, v->arena, &value, &len, NULL) == WF_OK &&
        value;
    return there && strlen(value) == len ? value : "";
}

// Counts an entry of the log for an IP address or a subscriber. These share buckets, and what one of
// them loses by that is a few minutes. The bucket's second is an hour.
static bool has_turn(struct wf_visit *v, uint64_t who)
{
    struct wf_ratelimit *bucket = &v->api->subscribing[who % WF_SUBSCRIBE_BUCKETS];
    wf_ratelimit_refill(bucket, wf_api_now(v->api) / 1000000 / 3600, WF_SUBSCRIBE_HOURLY_ONE);
    return wf_ratelimit_take(bucket, 1, WF_SUBSCRIBE_HOURLY_ONE);
}

static int begin_subscribe(struct wf_visit *v, struct wf_err *err)
{
    Wf__SubscribeCommand c = WF__SUBSCRIBE_COMMAND__INIT;
    const char *groups[WF_LIST_MAX];
    const Wf__Site *site;
    if (!v->api->o.pager_key)
        return wf_fail(err, WF_UNAVAILABLE, "this server does not have the pager's key");
    c.address = WF_HOST_ASCII(g_strstrip(wf_arena_text(v->arena, field(v, "address"))));
    int rc = wf_state_subscribable(v->api->reader, c.address, wf_api_time(v->api), &site, err);
    if (rc != WF_OK)
        return rc;
    if (!has_turn(v, v->http->client))
        return wf_fail(err, WF_RESOURCE_EXHAUSTED,
                       "too many have subscribed from your network: try again in ten minutes");
    c.groups = groups;
    for (size_t i = 0; i < site->n_groups && i < WF_LIST_MAX; i++) {
        const char *ticked = field(v, wf_arena_printf(v->arena, "g%zu", i));
        if (*ticked && strcmp(ticked, site->groups[i]) != 0)
            return wf_fail(err, WF_INVALID_ARGUMENT,
                           "the components have changed: reload the form and try again");
        if (*ticked)
            groups[c.n_groups++] = site->groups[i];
    }
    v->note = strncmp(c.address, "https://", 8) == 0
                  ? "Your webhook gets a message with a confirm_url. Open that, or post to it."
                  : "Check your email, and open the link to confirm your subscription.";
    return wf_visit_add(v, WF__COMMAND__REQUEST_SUBSCRIBE, &c, 1, err);
}

static void end_subscribe(struct wf_visit *v, const struct wf_err *err)
{
    if (err)
        refuse(v, err, true);
    else
        notice(
            v, 200, "One more step",
            wf_arena_printf(v->arena, "%s We send at most one link a day to an address.", v->note),
            NULL);
}

void wf_on_subscribe(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin_subscribe, end_subscribe, .person = false};
    struct wf_edition *e = edition_for(api, r);
    if (e)
        wf_visit_run(api, r, parts, &kind);
    wf_edition_unref(e);
}

static bool acts(const struct wf_visit *v)
{
    return strcmp(wf_request_route(v->http)->method, "POST") == 0;
}

static int begin_link(struct wf_visit *v, struct wf_err *err)
{
    Wf__SubscriptionCommand c = WF__SUBSCRIPTION_COMMAND__INIT;
    const Wf__Subscriber *s;
    if (!v->api->o.pager_key)
        return wf_fail(err, WF_UNAVAILABLE, "this server does not have the pager's key");
    c.subscriber = wf_page_token_number(v->parts[0]);
    c.confirm = wf_request_route(v->http)->with != NULL;
    int rc = wf_state_subscriber(v->api->reader, c.subscriber, &s, &c.key, err);
    if (rc == WF_OK && !wf_lasting_token_ok(v->api->o.pager_key, v->parts[0], c.key))
        rc = wf_fail(err, WF_NOT_FOUND, "there is no such subscriber");
    if (rc != WF_OK || !acts(v) || (c.confirm && s->confirmed))
        return rc;
    if (c.confirm && !has_turn(v, c.subscriber)) // a site that is full refuses it again and again
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "try again in ten minutes");
    return wf_visit_add(v, WF__COMMAND__REQUEST_SUBSCRIPTION, &c, 1, err);
}

static void end_link(struct wf_visit *v, const struct wf_err *err)
{
    bool confirm = wf_request_route(v->http)->with != NULL;
    if (err && err->code == WF_NOT_FOUND)
        notice(v, 404, "This link has expired",
               "The subscription was cancelled or replaced, or not confirmed within a day.", NULL);
    else if (err)
        refuse(v, err, false);
    else if (confirm && acts(v))
        notice(v, 200, "You are subscribed", "Every update has a link to unsubscribe.", NULL);
    else if (confirm)
        notice(v, 200, "Confirm your subscription",
               "You will be notified of incidents and maintenance.", "Confirm my subscription");
    else if (acts(v))
        notice(v, 200, "You are unsubscribed", "You will receive no more updates.", NULL);
    else
        notice(v, 200, "Unsubscribe from updates?", "You can subscribe again at any time.",
               "Unsubscribe");
}

void wf_on_subscription(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {begin_link, end_link, .person = false};
    struct wf_edition *e = edition_for(api, r);
    if (e)
        wf_visit_run(api, r, parts, &kind);
    wf_edition_unref(e);
}

// --- the preview ---

static bool names_fit(const char *const *names, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (strlen(names[i]) > WF_NAME_MAX)
            return false;
    return true;
}

static int check_draft(const Wf__PreviewStatusPostRequest *q, struct wf_err *err)
{
    static const Wf__ComponentStates none = WF__COMPONENT_STATES__INIT;
    const Wf__ComponentStates *s = q->states ? q->states : &none;
    if (strlen(q->body) > WF_BODY_MAX || strlen(q->title) > WF_TITLE_MAX ||
        q->n_component_groups > WF_LIST_MAX ||
        s->n_degraded + s->n_partial_outage + s->n_major_outage + s->n_operational > WF_LIST_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "a post has at most %d bytes, a title of %d, and %d groups",
                              WF_BODY_MAX, WF_TITLE_MAX, WF_LIST_MAX);
    if (!names_fit(q->component_groups, q->n_component_groups) ||
        !names_fit(s->operational, s->n_operational) || !names_fit(s->degraded, s->n_degraded) ||
        !names_fit(s->partial_outage, s->n_partial_outage) ||
        !names_fit(s->major_outage, s->n_major_outage))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "a group's name has at most %d bytes", WF_NAME_MAX);
    return WF_OK;
}

void wf_preview_status(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info)
{
    const Wf__PreviewStatusPostRequest *q = (const void *)wf_call_request(call);
    Wf__PreviewStatusPostResponse r = WF__PREVIEW_STATUS_POST_RESPONSE__INIT;
    WF_SCOPED_BUF(html, WF_RESPONSE_MAX / 2);
    struct wf_site_facts f;
    struct wf_arena a;
    struct wf_err err;
    struct wf_state_reader *real = wf_spool_view(api, wf_spool_has_incident(api, q->incident_id));
    (void)who;
    if (check_draft(q, &err) != WF_OK ||
        wf_state_site_draft(api->reader, q, wf_api_time(api), &f, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        wf_spool_unview(api, real);
        return;
    }
    wf_arena_init_sure(&a);
    wf_site_story(&(struct wf_pen){.out = &html, .arena = &a, .facts = &f, .preview = true},
                  &f.stories[0]);
    wf_arena_free(&a);
    r.html = wf_buf_text(&html);
    r.title = f.stories[0].posts[0]->title;
    r.site_url = f.site->url;
    r.read = (Wf__ReadInfo *)(uintptr_t)info;
    if (!wf_markdown_postpone())
        wf_call_reply(call, &r.base);
    wf_spool_unview(api, real);
}
