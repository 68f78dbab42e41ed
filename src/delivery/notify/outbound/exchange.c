// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/outbound/exchange.h"

#include <string.h>

#include "base/work/set_aside.h"
#include "delivery/notify/outbound/primary.h"
#include "delivery/notify/outbound/request.h"
#include "delivery/notify/outbound/update_token.h"
#include "delivery/notify/page_work.h"
#include "cluster/port/settings.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/event_type.h"
#include "state/chat/messages/chat_places.h"
#include "state/degraded/page_origin.h"

const struct wf_work wf_outbound_reading = {.kind = WF_WORK_JOB, .name = "update-queue"};

struct wf_work wf_outbound_work(const struct wf_outbound_job *job)
{
    const char *name = job->row.of.name;

    if (job->row.of.kind == WF_PRIMARY_PAGER)
        return wf_work_of(WF_WORK_PRIMARY_PAGER, name, "", 0);
    return job->webhook ? wf_work_of(WF_WORK_WEBHOOK, "", name, job->webhook->revision)
                        : wf_work_of(WF_WORK_STAKEHOLDER, "", name,
                                     job->stakeholder ? job->stakeholder->revision : 0);
}

// True if the delivery waits without a time limit while its work is set aside.
static bool is_deferred(const struct wf_outbound_job *job)
{
    return job->webhook != NULL;
}

static bool is_set_aside(const struct wf_outbound_job *job)
{
    const struct wf_work work = wf_outbound_work(job);
    const struct wf_work provider = job->provider ? wf_provider_work(job->provider) : work;

    return wf_is_set_aside(&work) || wf_is_set_aside(&provider);
}

static const char *console_link(struct wf_arena *a, const struct wf_outbound_job *job)
{
    const char *console_url = wf_settings_now()->console_url;
    if (!console_url)
        return "";
    if (job->webhook && job->about.incident && wf_follow_up_type(job->about.event))
        return wf_arena_printf(a, "%s/i/%s/review", console_url, job->about.incident->id);
    if (job->row.seq != 0 && job->about.incident)
        return wf_arena_printf(a, "%s/i/%s/brief", console_url, job->about.incident->id);
    if (job->row.seq != 0 && job->about.alert)
        return wf_arena_printf(a, "%s/alerts/%s", console_url, job->about.alert->id);
    return console_url;
}

// Returns a stakeholder's link that needs no login. If there can be none, it clears job->link_holder and
// returns the link to the console.
static const char *update_link(const struct wf_sender_options *o, struct wf_arena *a,
                               struct wf_outbound_job *job)
{
    const struct wf_settings *settings = wf_settings_now();
    const char *base = settings->public_url ? settings->public_url : settings->console_url;

    if (!base || !o->key)
        job->link_holder = 0;
    if (job->link_holder == 0)
        return console_link(a, job);
    const Wf__NoQuorumPost *post = job->about.event->no_quorum;
    if (post && post->pending)
        base = wf_state_link_base(o->reader, a, o->node, post->id, base);
    return wf_arena_printf(a, "%s/u/%s", base,
                           wf_update_token(a, o->key, job->link_holder, job->stakeholder,
                                           job->row.address, job->about.event));
}

static void send_to_stakeholder(const struct wf_sender_options *o, struct wf_letter l,
                                const struct wf_outbound_job *job, struct wf_dispatch *e,
                                struct wf_fate *f)
{
    Wf__Delivery route = WF__DELIVERY__INIT;

    route.address = job->row.address;
    if (wf_channel_of(job->provider->channel)->has_places) {
        route.address =
            wf_state_chat_address(o->reader, l.arena, job->provider->channel, route.address);
        route.service_url = wf_state_chat_service_url(o->reader, l.arena, job->provider->name);
    }
    l.public_url = wf_settings_now()->public_url;
    wf_stakeholder_request(l, job, &route, e, f);
}

void wf_outbound_request(const struct wf_sender_options *o, struct wf_arena *a,
                         struct wf_outbound_job *job, char secret[WF_SECRET_MAX + 1],
                         struct wf_dispatch *e, struct wf_fate *f)
{
    struct wf_letter l = {.arena = a,
                          .provider = job->provider,
                          .secret = secret,
                          .receipt = "",
                          .console_url = wf_settings_now()->console_url,
                          .key = o->key,
                          .now = wf_board_time(o->port->board)};
    struct wf_err err;

    if (is_set_aside(job)) {
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, WF_SET_ASIDE_TEXT);
        f->deferred = is_deferred(job);
        return;
    }
    *secret = '\0';
    job->about.url = update_link(o, a, job);
    if (job->suspended)
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the credential that configured it was revoked");
    else if (job->row.of.kind == WF_PRIMARY_PAGER)
        wf_primary_request(l, wf_primary_read_job(o->reader, job), e, f);
    else if (job->webhook)
        wf_webhook_request(l, job, e, f);
    else if (!job->provider || job->provider->disabled)
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "%s",
                    strcmp(job->row.lane, WF_LANE_EMAIL) == 0 ? "there is no email provider"
                                                              : "the chat provider is disabled");
    else if (wf_pager_key_unseal(l.key, job->provider->name, job->secrets[0].sealed, secret,
                                 &err) != WF_OK)
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "%s", err.msg);
    else
        send_to_stakeholder(o, l, job, e, f);
    if (job->row.of.kind == WF_STAKEHOLDER && job->provider && !f->outcome)
        wf_dispatch_quote_errors(&l, job->row.address, e);
}

void wf_outbound_response(int64_t kind, const struct wf_carrier *driver,
                          const struct wf_dispatch_end *end, struct wf_fate *f)
{
    if (kind == WF_STAKEHOLDER) {
        wf_carrier_judge(driver, end, f);
        return;
    }
    (kind == WF_PRIMARY_PAGER ? wf_primary_response : wf_webhook_response)(end, f);
    if (end->failure && !end->left)
        f->outcome = WF__OUTCOME__UNREACHABLE;
    if (end->status == 502 || end->status == 504) // the gateway may have passed it on
        f->outcome = WF__OUTCOME__UNKNOWN;
    f->timed_out = end->timed_out;
    f->node_specific = end->status == 403; // an allowlist may have another node
}
