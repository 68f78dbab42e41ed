// SPDX-License-Identifier: Apache-2.0
// The text of an incident update, which the provider's driver sends like any other notice.
#include <string.h>

#include "notify/outbound/request.h"
#include "pager/bulletin.h"
#include "pager/delivery/channel.h"
#include "pager/match/signal.h"
#include "proto/names.h"
#include "proto/time.h"

enum { CHAT_SITREP_MAX = 1400 }; // with the other lines, it fits Discord's 2000 characters

static const char *state_name(Wf__IncidentState state)
{
    return state == WF__INCIDENT_STATE__RESOLVED    ? "Resolved"
           : state == WF__INCIDENT_STATE__MAJOR     ? "Major incident"
           : state == WF__INCIDENT_STATE__CONFIRMED ? "Confirmed"
                                                    : "Investigating";
}

static const char *headline(struct wf_arena *a, const Wf__Event *e)
{
    if (e->what_case == WF__EVENT__WHAT_SITREP)
        return wf_arena_printf(a, "Sitrep %u%s", e->sitrep->number,
                               e->sitrep->version > 1 ? " (corrected)" : "");
    if (e->what_case != WF__EVENT__WHAT_STATE_CHANGED)
        return e->what_case == WF__EVENT__WHAT_DECLARED ? "Declared" : "Updated";
    const Wf__StateChanged *change = e->state_changed;
    if (*change->duplicate_of)
        return wf_arena_printf(a, "Merged into %s", change->duplicate_of);
    return change->from == WF__INCIDENT_STATE__RESOLVED ? "Reopened" : state_name(change->to);
}

static const char *line(struct wf_arena *a, const char *label, const char *value)
{
    return *value ? wf_arena_printf(a, "\n%s: %s", label, value) : "";
}

static const char *sitrep_text(struct wf_arena *a, const Wf__Sitrep *s, bool chat)
{
    static const char *const labels[] = {"What is broken", "Impact", "What is being done",
                                         "Who is working on it"};
    const char *parts[] = {s->what_is_broken, s->impact, s->being_done, s->who}, *text = "";
    size_t total = 0;

    for (size_t i = 0; i < 4; i++)
        total += strlen(parts[i]);
    size_t max = chat && total > CHAT_SITREP_MAX ? CHAT_SITREP_MAX / 4 : total;
    for (size_t i = 0; i < 4; i++)
        text = wf_arena_printf(a, "%s%s: %s%s\n", text, labels[i], wf_arena_cut(a, parts[i], max),
                               strlen(parts[i]) > max ? "…" : "");
    if (s->next_due_at && s->version == 1)
        text = wf_arena_printf(
            a, "%sNext sitrep by: %s\n", text,
            wf_bulletin_time(a, "%e %B, %H:%M UTC", wf_timestamp_ms(s->next_due_at)));
    return text;
}

static struct wf_wording wording(struct wf_arena *a, const struct wf_outbound_job *job)
{
    const Wf__Incident *inc = job->about.incident;
    const Wf__Event *e = job->about.event;
    bool chat = job->provider->channel != WF__CHANNEL__EMAIL;
    bool merged = inc && inc->state == WF__INCIDENT_STATE__RESOLVED && *inc->duplicate_of;
    const char *why = wf_arena_printf(
        a, "You receive incident updates as the Watchfire stakeholder \"%s\".", job->row.of.name);

    if (job->row.seq == 0 || !inc)
        return (struct wf_wording){.title = "Test of incident updates", .text = why, .link = ""};
    const char *title = wf_arena_printf(a, "[%s %s] %s: %s", inc->id,
                                        wf_enum_name(&wf__severity__descriptor, (int)inc->severity),
                                        headline(a, e), inc->title);
    const char *text = wf_arena_printf(
        a, "\n%s%s%s%s%s%s%s",
        e->what_case == WF__EVENT__WHAT_SITREP ? sitrep_text(a, e->sitrep, chat)
                                               : wf_arena_printf(a, "%s\n", e->description),
        line(a, "State", merged ? "Merged" : state_name(inc->state)),
        line(a, "Incident commander", job->commander ? job->commander : inc->commander),
        line(a, "Services", wf_bulletin_list(a, inc->services, inc->n_services)),
        line(a, "Details", job->about.url), chat ? "" : "\n\n", chat ? "" : why);
    return (struct wf_wording){.title = wf_signal_line(a, title, WF_SUMMARY_MAX),
                               .text = wf_bulletin_plain(a, text),
                               .link = ""};
}

void wf_stakeholder_request(struct wf_letter l, const struct wf_outbound_job *job,
                            struct wf_dispatch *e, struct wf_fate *f)
{
    Wf__Delivery delivery = WF__DELIVERY__INIT;
    Wf__Page page = WF__PAGE__INIT;
    Wf__ChatPost post = WF__CHAT_POST__INIT;

    page.key = job->about.id;
    page.kind = WF__PAGE_KIND__REPORT;
    page.channel = job->provider->channel;
    if (wf_channel_of(page.channel)->per_webhook) // otherwise the address is a person to mention
        page.post = &post;
    delivery.page = &page;
    delivery.address = job->row.address;
    l.delivery = &delivery;
    l.words = wording(l.arena, job);
    wf_carrier_of(page.channel)->send(&l, e, f);
}
