// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/page_letter.h"

#include "cluster/port/settings.h"
#include "delivery/notify/socket/slack.h"
#include "state/degraded/page_origin.h"

struct wf_letter wf_page_letter(const struct wf_sender_options *o, struct wf_arena *a,
                                const Wf__Delivery *d, const char *secret)
{
    const struct wf_settings *settings = wf_settings_now();
    char *token = wf_arena_alloc(a, WF_PAGE_TOKEN_SIZE);
    struct wf_letter l = {.arena = a,
                          .provider = d->provider,
                          .secret = secret,
                          .receipt = "",
                          .delivery = d,
                          .public_url = settings->public_url,
                          .console_url = settings->console_url,
                          .programs = o->programs,
                          .key = o->key,
                          .now = wf_board_time(o->port->board)};

    if (d->newsletter) {
        l.token = wf_page_token(o->key, d->page->news->subscriber, d->newsletter->key, token);
        l.words.repeat = d->page->attempts[d->page->n_attempts - 1]->repeat;
        return l;
    }
    bool socket_mode =
        d->provider->channel == WF__CHANNEL__SLACK && wf_slack_app_token(secret, NULL);
    if (o->key && (l.public_url || socket_mode))
        l.token = wf_page_token(o->key, d->page->number, d->page->key, token);
    if (l.token && o->port->board->schema >= WF_SCHEMA_9) // older nodes refuse a stamped token
        wf_token_stamp(o->key, token);
    const char *base = l.token && l.public_url ? wf_state_link_base(o->reader, a, o->node,
                                                                    d->page->number, l.public_url)
                                               : NULL;
    l.words = wf_message_words(a, d, base ? wf_arena_printf(a, "%s/a/%s", base, l.token) : "");
    wf_message_add_console_link(a, &l.words, d, l.console_url);
    return l;
}
