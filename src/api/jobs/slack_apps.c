// SPDX-License-Identifier: Apache-2.0
// Keeps this node connected to each Slack app whose provider has an app-level token, so that commands and
// buttons need no public hostname (docs/guides/chat.md). It runs on an API worker, which can reach
// both the cluster and the spool.
//
// Slack sends each request to any one connection. Every node connects, also without a quorum, but a node
// that is only cut off from a working cluster withdraws. While connections keep failing, the node's health
// check of the provider says why.
#include <openssl/crypto.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/fetches.h"
#include "api/core/spooling.h"
#include "api/jobs/button_health.h"
#include "api/jobs/jobs.h"
#include "api/jobs/slack_link.h"
#include "base/telemetry/log.h"
#include "delivery/notify/courier.h"
#include "delivery/notify/socket/slack.h"
#include "state/paging.h"
#include "query/notifications/provider_reads.h"

enum {
    REQUEST_MS = 8000,
    FIRST_PAUSE_MS = 1000, // between attempts; it doubles with each failure
    LONGEST_PAUSE_MS = 30000,
    FAILURES_SHOWN = 3, // in a row
    HELLO_S = 30,
    STABLE_S = 5,    // a connection that lasts this long ends a series of failures
    EXPIRING_S = 30, // Slack closes a connection ten seconds after its warning
    WITHDRAW_S = 15, // longer than an election, and than the search for a node with a quorum
};

struct slack_app {
    struct wf_slack_link_owner owner;
    struct wf_slack_metrics metric;
    uint8_t identity[WF_HASH_SIZE]; // of the provider's name, URL and app-level token
    bool wanted;                    // false: it is no longer in the list
    bool seen;                      // in this tick
    bool asking;                    // for a connection's URL
    bool plain;                     // the provider's URL has no TLS
    unsigned failures;
    uint64_t next_attempt; // the loop's time
    struct wf_button_health health;
    LIST_HEAD(, wf_slack_link) links;
    LIST_ENTRY(slack_app) others;
};

struct wf_slack_apps {
    LIST_HEAD(, slack_app) all;
    struct wf_slack_metrics metric;
    unsigned unready_s;
    bool begun;
};

// A provider that uses Socket Mode.
struct account {
    struct wf_dispatch request;
    struct wf_bytes sealed;
    uint8_t identity[WF_HASH_SIZE];
};

// False if the provider is not to be connected. The account is in the arena.
static bool read_account(struct wf_api *api, const char *name, struct wf_arena *a,
                         struct account *out)
{
    char secret[WF_SECRET_MAX + 1];
    struct wf_letter l = {.arena = a, .secret = secret};
    struct wf_bytes sealed;
    struct wf_err err;

    *out = (struct account){0};
    bool used = wf_state_provider(api->reader, name, &l.provider, &sealed, &err) == WF_OK &&
                l.provider->channel == WF__CHANNEL__SLACK && !l.provider->disabled &&
                !l.provider->one_way &&
                wf_pager_key_unseal(api->o.pager_key, name, sealed, secret, &err) == WF_OK &&
                wf_slack_url_request(&l, &out->request);
    OPENSSL_cleanse(secret, sizeof secret);
    if (!used)
        return false;
    const char *where = wf_arena_printf(a, "%s %s\n", name, out->request.url);
    const char *authorization = out->request.headers[0];
    wf_hash_pair(where, strlen(where), authorization, strlen(authorization), out->identity);
    out->sealed = (struct wf_bytes){(void *)wf_arena_copy(a, sealed.data, sealed.len), sealed.len};
    return true;
}

static bool read_own_account(const struct slack_app *app, struct wf_arena *a, struct account *out)
{
    return read_account(app->owner.api, app->owner.provider, a, out) &&
           memcmp(out->identity, app->identity, WF_HASH_SIZE) == 0;
}

// Read for each request, because a key rotation changes the sealed secret but not the token.
static bool current_secret(void *app, struct wf_arena *a, struct wf_bytes *sealed)
{
    struct account account;
    bool same = read_own_account(app, a, &account);
    *sealed = account.sealed;
    return same;
}

// --- connecting ---

static void back_off(struct slack_app *app, const char *why, bool lasting, unsigned retry_after_s)
{
    uint64_t pause = (uint64_t)FIRST_PAUSE_MS << (app->failures < 8 ? app->failures : 8);
    if (lasting || pause > LONGEST_PAUSE_MS)
        pause = LONGEST_PAUSE_MS;
    app->next_attempt = uv_now(app->owner.api->o.loop) + pause + retry_after_s * UINT64_C(1000);
    app->failures++;
    wf_metric_add(app->metric.failures, 1);
    if (!lasting && app->failures < FAILURES_SHOWN)
        return;
    if (!*app->health.problem)
        wf_log(WF_LOG_WARN, "cannot connect to Slack", "provider", app->owner.provider, "why", why,
               NULL);
    snprintf(app->health.problem, sizeof app->health.problem,
             "Socket Mode connection fails: %.160s", why);
}

static void on_url(void *ctx, const struct wf_dispatch_end *end)
{
    struct slack_app *app = ctx;
    struct wf_fate f = {0};
    struct wf_arena arena;

    app->asking = false;
    app->owner.api->jobs--;
    if (!app->wanted) {
        free(app);
        return;
    }
    wf_arena_init_sure(&arena);
    const char *url = wf_slack_url_of(&arena, end, app->plain, &f);
    struct wf_slack_link *link = url ? wf_slack_link_open(&app->owner, url) : NULL;
    bool rejected = f.outcome == WF__OUTCOME__REFUSED && end->status == 200;
    if (link)
        LIST_INSERT_HEAD(&app->links, link, others);
    else if (rejected)
        back_off(app, wf_arena_printf(&arena, "%s; check the app-level token", f.detail), true, 0);
    else
        back_off(app, url ? "Slack's WebSocket URL is invalid" : f.detail, false,
                 f.retry_after_seconds);
    wf_arena_free(&arena);
}

// Asks for a new connection, unless one is open or on its way.
static void keep_connected(struct slack_app *app)
{
    struct wf_api *api = app->owner.api;
    struct account account;
    struct wf_arena arena;

    for (struct wf_slack_link *link = LIST_FIRST(&app->links); link; link = LIST_NEXT(link, others))
        if (link->state != WF_SLACK_LINK_EXPIRING)
            return;
    if (app->asking || uv_now(api->o.loop) < app->next_attempt)
        return;
    struct wf_courier *courier = wf_api_courier(api);
    app->next_attempt = uv_now(api->o.loop) + FIRST_PAUSE_MS;
    wf_arena_init_sure(&arena);
    if (courier && read_own_account(app, &arena, &account)) {
        app->plain = strncmp(account.request.url, "http://", strlen("http://")) == 0;
        app->asking = wf_courier_send(courier, &account.request, REQUEST_MS, on_url, app) != NULL;
        api->jobs += app->asking;
    }
    wf_arena_free(&arena);
}

static void close_link(struct wf_slack_link *link)
{
    LIST_REMOVE(link, others);
    wf_slack_link_close(link);
}

static void on_changed(void *ctx, struct wf_slack_link *link)
{
    struct slack_app *app = ctx;
    const char *problem = link->problem;
    bool first_loss = link->seconds >= STABLE_S && app->failures == 0;

    link->seconds = 0;
    if (link->state == WF_SLACK_LINK_OPEN)
        wf_log(WF_LOG_INFO, "connected to Slack", "provider", app->owner.provider, NULL);
    if (link->state == WF_SLACK_LINK_ENDED)
        close_link(link);
    if (problem)
        back_off(app, problem, false, 0);
    if (problem && first_loss) {
        wf_log(WF_LOG_INFO, "reconnecting to Slack", "provider", app->owner.provider, "why",
               problem, NULL);
        app->next_attempt = 0;
    }
    keep_connected(app);
}

// Returns the number of open connections.
static unsigned age_links(struct slack_app *app)
{
    unsigned open = 0;
    for (struct wf_slack_link *link = LIST_FIRST(&app->links), *next; link; link = next) {
        next = LIST_NEXT(link, others);
        link->seconds++;
        open += link->state != WF_SLACK_LINK_CONNECTING;
        if (link->state == WF_SLACK_LINK_OPEN && link->seconds >= STABLE_S) {
            app->failures = 0;
            *app->health.problem = '\0';
        } else if (link->state == WF_SLACK_LINK_CONNECTING && link->seconds > HELLO_S) {
            close_link(link);
            back_off(app, "Slack has not confirmed the connection", false, 0);
        } else if (link->state == WF_SLACK_LINK_EXPIRING && link->seconds > EXPIRING_S) {
            close_link(link);
        }
    }
    return open;
}

// --- the list of apps ---

static void remove_app(struct slack_app *app)
{
    for (struct wf_slack_link *link = LIST_FIRST(&app->links), *next; link; link = next) {
        next = LIST_NEXT(link, others);
        close_link(link);
    }
    LIST_REMOVE(app, others);
    app->wanted = false;
    if (!app->asking)
        free(app);
}

// Finds or adds the provider's app. NULL: the provider is not to be connected.
static struct slack_app *app_of(struct wf_api *api, struct wf_slack_apps *apps, const char *name)
{
    struct slack_app *app = LIST_FIRST(&apps->all);
    struct account account;
    struct wf_arena arena;

    wf_arena_init_sure(&arena);
    bool used = read_account(api, name, &arena, &account);
    wf_arena_free(&arena);
    if (!used)
        return NULL;
    while (app && memcmp(app->identity, account.identity, WF_HASH_SIZE) != 0)
        app = LIST_NEXT(app, others);
    if (app || !(app = calloc(1, sizeof *app)))
        return app;
    app->metric = apps->metric;
    app->owner = (struct wf_slack_link_owner){.api = api,
                                              .requests = app->metric.requests,
                                              .changed = on_changed,
                                              .secret = current_secret,
                                              .ctx = app};
    snprintf(app->owner.provider, sizeof app->owner.provider, "%s", name);
    memcpy(app->identity, account.identity, WF_HASH_SIZE);
    app->wanted = true;
    LIST_INSERT_HEAD(&apps->all, app, others);
    return app;
}

static void find_apps(struct wf_api *api, struct wf_slack_apps *apps, const struct wf_view *view)
{
    char name[WF_NAME_MAX + 1] = "";
    struct wf_polled_provider p;

    while (wf_state_next_polled(api->reader, WF__CHANNEL__SLACK, name, view->leader, api->o.node,
                                &p)) {
        // The next read frees p's contents.
        bool checked = p.check && view->ready, shown = checked && *p.check->failure;
        uint32_t milliseconds = checked ? p.check->milliseconds : 0;
        snprintf(name, sizeof name, "%s", p.provider->name);
        struct slack_app *app = app_of(api, apps, name);
        if (!app)
            continue;
        app->seen = true;
        if (checked && shown != (*app->health.problem != '\0'))
            wf_button_health_report(api, &app->health, name, milliseconds);
    }
}

static bool may_serve(struct wf_api *api, struct wf_slack_apps *apps, const struct wf_view *view)
{
    if (view->fenced || api->o.port->board->shut_out)
        apps->unready_s = WITHDRAW_S;
    else if (view->ready || wf_spool_stranded(api))
        apps->unready_s = 0;
    else if (apps->unready_s < WITHDRAW_S)
        apps->unready_s++;
    return apps->unready_s < WITHDRAW_S;
}

static void tick(struct wf_api *api, void *state)
{
    struct wf_slack_apps *apps = state;
    struct wf_view view;
    unsigned open = 0;

    if (!api->o.polls || !api->o.pager_key || api->draining)
        return;
    if (!apps->begun) {
        apps->begun = true;
        apps->unready_s = WITHDRAW_S;
        wf_slack_metrics_init(&apps->metric, api->o.metrics, NULL);
    }
    wf_board_view(api->o.port->board, &view);
    if (may_serve(api, apps, &view))
        find_apps(api, apps, &view);
    for (struct slack_app *app = LIST_FIRST(&apps->all), *next; app; app = next) {
        next = LIST_NEXT(app, others);
        if (!app->seen) {
            remove_app(app);
            continue;
        }
        app->seen = false;
        open += age_links(app);
        keep_connected(app);
    }
    wf_metric_set(apps->metric.connections, open);
}

static void stop(struct wf_api *api, void *state)
{
    struct wf_slack_apps *apps = state;
    (void)api;
    for (struct slack_app *app = LIST_FIRST(&apps->all), *next; app; app = next) {
        next = LIST_NEXT(app, others);
        remove_app(app);
    }
}

const struct wf_api_job wf_slack_job = {.work = {.kind = WF_WORK_JOB, .name = "slack-socket"},
                                        .size = sizeof(struct wf_slack_apps),
                                        .tick = tick,
                                        .stop = stop};
