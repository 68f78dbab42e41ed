// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/sample_page.h"

#include "delivery/notify/chat_message.h"
#include "delivery/notify/email/email.h"
#include "delivery/notify/email/page.h"
#include "delivery/notify/sms_text.h"
#include "delivery/notify/speech.h"
#include "domain/pager/delivery/channel.h"
#include "proto/arena.h"

enum { TEXT_MAX = 2000 };

#define TOKEN "41-Zq3vX0bLrT8wYh2K"

static Wf__Alert *invented_alert(struct wf_arena *a)
{
    static const char *const labels[][2] = {{"alertname", "KubePodCrashLooping"},
                                            {"cluster", "prod-eu"},
                                            {"namespace", "payments"},
                                            {"pod", "api-7d9f8b6c5-x2k4q"}};
    Wf__Alert *m = wf_arena_message(a, &wf__alert__descriptor);
    Wf__Signal *s = m->signal = wf_arena_message(a, &wf__signal__descriptor);

    m->id = "ALT-42";
    m->service = "Platform";
    m->state = WF__ALERT_STATE__TRIGGERED;
    m->urgency = WF__URGENCY__HIGH;
    s->summary = "A pod keeps restarting.";
    s->details = "payments/api-7d9f8b6c5-x2k4q has restarted 9 times in 10 minutes.";
    s->severity = WF__ALERT_SEVERITY__CRITICAL;
    s->runbook_url = "https://wiki.example.org/pods";
    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++) {
        Wf__Label *l = wf_arena_message(a, &wf__label__descriptor);
        l->name = labels[i][0];
        l->value = labels[i][1];
        s->labels = wf_arena_grow(a, s->labels, s->n_labels++, l);
    }
    return m;
}

static Wf__Delivery *invented_delivery(struct wf_arena *a, Wf__Channel channel, bool summary_only)
{
    Wf__Delivery *d = wf_arena_message(a, &wf__delivery__descriptor);

    d->address = "+15555550100";
    d->alert = invented_alert(a);
    d->provider = wf_arena_message(a, &wf__provider__descriptor);
    d->provider->channel = channel;
    d->provider->summary_only = summary_only;
    d->page = wf_arena_message(a, &wf__page__descriptor);
    d->page->kind = WF__PAGE_KIND__ALERT;
    d->page->channel = channel;
    d->page->alerts = d->page->services = d->page->reply_code = 1;
    d->page->text = "step 1, on call in Platform primary";
    return d;
}

static void add_button(struct wf_arena *a, Wf__SamplePage *out, const char *label)
{
    out->buttons =
        wf_arena_grow(a, (void *)out->buttons, out->n_buttons++, wf_arena_text(a, label));
}

// The buttons depend on the driver, whose request has everything in plain JSON.
static void show_ntfy(const struct wf_letter *l, Wf__SamplePage *out)
{
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};

    wf_carrier_ntfy.send(l, &e, &f);
    json_t *sent = json_loads(e.body, 0, NULL), *actions = json_object_get(sent, "actions");
    out->title = wf_arena_text(l->arena, wf_provider_text(sent, "title"));
    out->text = wf_arena_text(l->arena, wf_provider_text(sent, "message"));
    for (size_t i = 0; i < json_array_size(actions); i++)
        add_button(l->arena, out, wf_provider_text(json_array_get(actions, i), "label"));
    json_decref(sent);
}

static const char *as_read(const struct wf_letter *l, const char *text)
{
    (void)l;
    return text;
}

static void show_chat(const struct wf_letter *l, Wf__SamplePage *out)
{
    Wf__Channel channel = l->provider->channel;
    bool named = channel != WF__CHANNEL__TELEGRAM && channel != WF__CHANNEL__MATRIX;
    struct wf_named_links links = wf_chat_links(l);

    out->text = wf_chat_lines(l, 0, as_read, named ? WF_LINKS_BUTTONS : WF_LINKS_PLAIN, TEXT_MAX);
    for (size_t i = 0; named && i < links.n; i++)
        add_button(l->arena, out, links.at[i].name);
    if (wf_channel_of(channel)->page_buttons || channel == WF__CHANNEL__TELEGRAM ||
        (channel == WF__CHANNEL__TEAMS && *l->words.link))
        add_button(l->arena, out, l->words.button);
}

static void show_email(const struct wf_letter *l, Wf__SamplePage *out)
{
    struct wf_email e = wf_page_email(l);

    out->title = wf_email_subject(l->arena, &e);
    out->text = wf_email_text(l->arena, &e);
}

Wf__SamplePage *wf_sample_page(struct wf_arena *a, Wf__Channel channel, bool summary_only,
                               const char *public_url)
{
    Wf__SamplePage *out = wf_arena_message(a, &wf__sample_page__descriptor);
    const Wf__Delivery *d = invented_delivery(a, channel, summary_only);
    const char *link = public_url ? wf_arena_printf(a, "%s/a/" TOKEN, public_url) : "";
    const struct wf_letter l = {.arena = a,
                                .provider = d->provider,
                                .secret = "",
                                .delivery = d,
                                .words = wf_message_words(a, d, link)};

    out->title = l.words.title;
    out->text = l.words.text;
    if (channel == WF__CHANNEL__SMS || channel == WF__CHANNEL__VOICE) {
        out->title = "";
        out->text = channel == WF__CHANNEL__SMS ? wf_message_sms(a, d, link)
                                                : wf_message_speech(a, d, true);
    } else if (channel == WF__CHANNEL__EMAIL) {
        show_email(&l, out);
    } else if (channel == WF__CHANNEL__NTFY) {
        show_ntfy(&l, out);
    } else if (channel == WF__CHANNEL__WEB_PUSH) {
        out->title = wf_fact_text(&l.words.facts, WF_FACT_PROBLEM);
        out->text = wf_letter_body_without_links(&l);
        add_button(a, out, l.words.button);
    } else if (channel == WF__CHANNEL__PUSHOVER || channel == WF__CHANNEL__BARK) {
        out->title = wf_letter_title(&l, TEXT_MAX);
        out->text = wf_letter_body(&l, 0, TEXT_MAX);
    } else if (wf_channel_of(channel)->chat_prefix) {
        show_chat(&l, out);
    }
    return out;
}
