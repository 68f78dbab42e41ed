// SPDX-License-Identifier: Apache-2.0
// A page about one alert, for tests to change.
#ifndef WF_TESTS_NOTIFY_SAMPLE_H
#define WF_TESTS_NOTIFY_SAMPLE_H

#include "delivery/notify/provider.h"

struct sample {
    Wf__Delivery d;
    Wf__Page page;
    Wf__Attempt attempt, *attempts;
    Wf__Provider provider;
    Wf__Alert alert;
    Wf__Signal signal;
};

static inline void sample_init(struct sample *s, Wf__Channel channel)
{
    *s = (struct sample){WF__DELIVERY__INIT, WF__PAGE__INIT,  WF__ATTEMPT__INIT, &s->attempt,
                         WF__PROVIDER__INIT, WF__ALERT__INIT, WF__SIGNAL__INIT};
    s->d.page = &s->page;
    s->d.provider = &s->provider;
    s->d.alert = &s->alert;
    s->d.address = channel == WF__CHANNEL__EMAIL       ? "ada@example.org"
                   : channel == WF__CHANNEL__TEAMS_BOT ? "29:ada"
                                                       : "+15551230100";
    s->page.key = "k7";
    s->page.kind = WF__PAGE_KIND__ALERT;
    s->page.channel = s->provider.channel = channel;
    s->page.alerts = s->page.services = 1;
    s->page.text = "step 1";
    s->page.reply_code = 3;
    s->page.n_attempts = 1;
    s->page.attempts = &s->attempts;
    s->attempt.node = "fra-1";
    s->attempt.provider = s->provider.name = "one";
    s->provider.url = "https://provider";
    s->provider.account = "AC1";
    s->provider.sender = "pager@example.org";
    s->provider.program = "ring";
    s->provider.tenant_id = "tenant";
    s->provider.client_id = "client";
    s->alert.id = "ALT-4";
    s->alert.service = "runtime";
    s->alert.signal = &s->signal;
    s->signal.summary = "disk full";
}

static inline struct wf_letter sample_letter(struct sample *s, struct wf_arena *a)
{
    return (struct wf_letter){.arena = a,
                              .provider = &s->provider,
                              .secret = "secret",
                              .receipt = "",
                              .delivery = &s->d,
                              .words = wf_message_words(a, &s->d, "https://p/a/T"),
                              .public_url = "https://p",
                              .token = "T",
                              .programs = "/programs"};
}

#endif
