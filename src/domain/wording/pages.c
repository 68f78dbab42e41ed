// SPDX-License-Identifier: Apache-2.0
// The texts of notifications, and the replies to them.
#include "domain/wording/pages.h"

#include <ctype.h>
#include <string.h>

#include "domain/pager/alert_kind.h"
#include "domain/wording/notices.h"
#include "domain/wording/rules.h"
#include "proto/page_reason.h"

#define REASON(kind, text)                                                                         \
    {                                                                                              \
        NULL, "{?kind=" #kind "}<step {step}, ><requested by {requested_by:user}, >"               \
              "<reassigned by {reassigned_by:user}, >" text "<{?round_robin}, round robin>"        \
    }

// Why a person is paged, from a PageReason.
static const struct wf_phrase page_reasons[] = {
    {NULL, "{?to_person}{?returned}the alert is still yours, and still open"},
    {NULL, "{?returned}still has the alert"},
    {NULL, "in place of {succeeds:user}, who has left"},
    {NULL,
     "moved here by {moved_by:user}, step {step}<{?kind=ON_CALL}, on call in {name:schedule}>"},
    {NULL, "{?to_person}{?kind=NAMED}{!round_robin}step {step} of the escalation policy"},
    {NULL, "{?to_person}{?kind=NAMED}step {step}, round robin"},
    {NULL, "{?to_person}{?kind=NAMED}requested by {requested_by:user}"},
    {NULL, "{?to_person}{?kind=NAMED}reassigned by {reassigned_by:user}"},
    REASON(NAMED, "named directly"),
    REASON(ON_CALL, "on call in {name:schedule}"),
    REASON(TEAM_MEMBER, "member of team {name:team}"),
    REASON(TEAM_OWNER, "owner of team {name:team}"),
    REASON(SERVICE_OWNER, "nobody acknowledged, owner of {name:service}"),
    REASON(SERVICE_RESPONDER, "for {name}"),
    REASON(SCHEDULE_OWNER, "owner of the schedule"),
    REASON(MAINTENANCE_OWNER, "owner of the maintenance"),
    REASON(COMMANDER_ON_CALL, "on call as incident commander"),
    REASON(NEXT_COMMANDER, "incident commander; nobody else has accepted"),
    REASON(REQUESTED_COMMANDER, "paged the incident commander"),
    REASON(COMMANDER, "commander of the incident"),
    REASON(ROLE_OFFERED, "offered the {role:duty} role"),
    REASON(ROLE_HOLDER, "holds the {role:duty} role"),
    {0}}; // the other kinds keep their stored sentences

static const struct wf_phrase thread_replies[] = {{"*", "{1:update}"}, {0}};

// Also the refusals that a phone, a chat or the link page shows.
static const struct wf_phrase replies[] = {
    {"ALT-$ is passed on", "ALT-{1} is escalated"},
    {"$ alerts are passed on", "{1} alerts are escalated"},
    {"The alerts are passed on, *", "The alerts are escalated, {1}"},
    {"ALT-$ is NOT acknowledged. This page has had its answer: *",
     "ALT-{1} is NOT acknowledged. You have already responded to this page: {2}"},
    {"Nothing was done: these alerts are reassigned, or have had their answer",
     "Nothing was done: these alerts are reassigned, or you have already responded"},
    {"Nothing was done: this command has had its answer",
     "This command was already received, and is not run again"},
    {"Nothing was done: replies rest on a revoked access. *",
     "Nothing was done: replies are suspended. Use the console"},
    {"Nothing was done: no responder has your account in this chat as a contact. *",
     "Nothing was done: no responder has your account in this chat as a contact method. Add it in "
     "your profile"},
    {"*nobody has your account as a verified contact that is on: watchfire contact add $ *",
     "<{1}>nobody has your account {3} as an enabled contact method. Add it in your profile"},
    {"*this page cannot be answered any more: *",
     "<{1}>this page has expired. Use a newer page, or the console"},
    {"*this contact cannot answer: it was added with an access that is revoked. *",
     "<{1}>this contact method is suspended, because the credential that added it was revoked. Use "
     "the console"},
    {"* was set up with an access that is revoked: answer in the console, *",
     "this provider is suspended, because the credential that set it up was revoked. Use the "
     "console"},
    {"* is already $ by key-$", "{1} is already {2} by its integration"},
    {"* is offered to * until $: wait for the answer or withdraw that offer",
     "the {1:duty} role is offered to {2} until {3:time}. Wait for the response, or withdraw the "
     "offer in the console"},
    {"the offer of * of INC-$ to you expired at $: *",
     "the offer of the {1:duty} role of INC-{2} expired at {3:time}: {4}"},
    {"* claims * of INC-$ already, valid at $",
     "{1} is already taking over the {2:duty} role of INC-{3}, at {4:time}"},
    {"only the communications lead or the commander can post status updates: ask $",
     "only the communications lead or the commander can post status updates: ask {1:user}"},
    {"* has the role $; this needs $: ask an admin for it",
     "{1} has the access level {2:lower}, but this needs {3:lower}. Ask an admin for it"},
    {"*: name one behind the verb, like INC-42", "{1}: put an ID like INC-42 after the first word"},
    {"*: an admin * with watchfire user set", "{1}: ask an admin"},
    {"*: see watchfire *", "{1}"},
    {"*: watchfire brief $", "{1}"},
    {"*: watchfire ic loop $", "{1}"},
    {"* (watchfire *)", "{1}"},
    {0}};

// One line of the reply to a chat command.
static const struct wf_phrase chat_lines[] = {
    {"ALT-$ $, acknowledged by $: *", "ALT-{1} {2:service}, acknowledged by {3:user}: {4:summary}"},
    {"ALT-$ $, snoozed by $: *", "ALT-{1} {2:service}, snoozed by {3:user}: {4:summary}"},
    {"ALT-$ $, waiting: *", "ALT-{1} {2:service}, waiting: {3:summary}"},
    {"ALT-$ $, silenced: *", "ALT-{1} {2:service}, silenced: {3:summary}"},
    {"ALT-$ $, held back: *", "ALT-{1} {2:service}, silenced or waiting: {3:summary}"},
    {"ALT-$ $, NOT acknowledged: *", "ALT-{1} {2:service}, NOT acknowledged: {3:summary}"},
    {"ALT-$ calls to INC-$: *", "Responders are paged for INC-{2}: {3}"},
    {"Sitrep $ of INC-$, $: *", "Sitrep {1} of INC-{2}, {3:time}: {4}"},
    {"Customers were told this about INC-$ on $:",
     "Customers were told this about INC-{1} on {2:time}:"},
    {"They expect the next update by $", "They expect the next update by {1:time}"},
    {"On call in $: *", "On call in {1:schedule}: {2:names}"},
    {"$ is paged", "{1:user} is paged"},
    {"$ CANNOT be reached", "{1:user} CANNOT be paged"},
    {"More are open: watchfire *", "More are open: see the console."},
    {0}};

// A chat channel has only the sentence of the event.
static const struct wf_phrase notices[] = {
    {"*INC-$ Is a Duplicate of INC-$, Which Is Resolved (INC-$)",
     "<{1}>INC-{2} was merged into INC-{3}, which is resolved"},
    {"*INC-$ Is a Duplicate of INC-$ (INC-$)", "<{1}>INC-{2} was merged into INC-{3}"},
    {"*", "{1:notice}"},
    {0}};

// Releases before 0.3.0 end a report with shell commands.
static const struct wf_phrase reports[] = {{"*\nAll of it: watchfire report *", "{1}"}, {0}};

static const struct wf_phrase distress[] = {
    {"Watchfire needs you, says $: it has no quorum",
     "Watchfire needs you, says {1}: it has no quorum, and may be paging by itself while the other "
     "servers work"},
    {"Watchfire needs you, says $: *", "Watchfire needs you, says {1}: {2:fault}"},
    {0}};

enum wf_medium wf_medium_of(const Wf__Page *page)
{
    return page->channel == WF__CHANNEL__EXEC || page->channel == WF__CHANNEL__WEBHOOK
               ? WF_MEDIUM_PROGRAM
               : WF_MEDIUM_PERSON;
}

const char *wf_describe_page_reason(struct wf_audience *to, const Wf__PageReason *reason)
{
    const char *text = wf_phrases_apply(
        to, page_reasons, &(struct wf_wording_input){.stored = "", .subject = &reason->base});

    if (!text)
        text = wf_page_reason_sentence(to->arena, reason);
    return text ? text : "";
}

const char *wf_describe_reason(struct wf_audience *to, const char *why)
{
    // An incident's brief has the request in place of the reason.
    static const struct wf_phrase request[] = {{"ALT-$: *", "{2:summary}"}, {0}};
    struct wf_page_reason_buffer buffer;
    const Wf__PageReason *reason = wf_page_reason_convert(why, &buffer);

    return reason ? wf_describe_page_reason(to, reason) : wf_phrases_reword(to, request, why);
}

const char *wf_describe_not_notified(struct wf_audience *to, const Wf__NotNotified *n)
{
    static const struct wf_phrase reasons[] = {
        {NULL, "{?reason=SENDING}sending by {channel:channel}"},
        {NULL, "{?reason=RATE_LIMIT}{channel:channel} rate limit< until {until:time}>"},
        {NULL, "{?reason=PROVIDER_FAILING}the {channel:channel} provider is failing, retrying"},
        {NULL, "{?reason=RULE_DELAY}their notification rules wait until {until:time}"},
        {NULL, "{?reason=NO_CONTACT_METHOD}no contact method"},
        {NULL, "{?reason=UNDELIVERABLE}no <{channel:channel} >provider could deliver the message"},
        {NULL, "{?reason=STOPPED}the alert stopped paging first"},
        {0}};
    const char *text = wf_phrases_apply(
        to, reasons, &(struct wf_wording_input){.stored = "", .subject = &n->base});
    return text ? text : "";
}

const char *wf_describe_reply(struct wf_audience *to, const char *text)
{
    // The reply to a chat command has several lines, and may quote users' text.
    return strchr(text, '\n') ? text : wf_phrases_reword(to, replies, text);
}

const char *wf_describe_chat_reply(struct wf_audience *to, const char *text)
{
    const char *reply = "";
    for (const char *p = text; reply && *p;) {
        size_t n = strcspn(p, "\n");
        const char *line = wf_arena_copy(to->arena, p, n);
        reply = line ? wf_arena_printf(to->arena, "%s%s%s", reply,
                                       wf_phrases_reword(to, chat_lines, line), p[n] ? "\n" : "")
                     : NULL;
        p += n + (p[n] != '\0');
    }
    return reply ? reply : text;
}

const char *wf_describe_delivery(struct wf_audience *to, const char *result)
{
    static const struct wf_phrase delivery[] = {{"*", "{1:delivery}"}, {0}};
    return wf_phrases_reword(to, delivery, result);
}

static const struct wf_phrase *phrases_of(const Wf__Page *page)
{
    switch (page->kind) {
    case WF__PAGE_KIND__CHAT:
        return page->alert != 0 ? thread_replies : notices;
    case WF__PAGE_KIND__REPLY:
        return replies;
    case WF__PAGE_KIND__REPORT:
        return reports;
    case WF__PAGE_KIND__CLUSTER:
        return distress;
    default:
        return NULL;
    }
}

const char *wf_describe_update(struct wf_audience *to, const char *stored, const char **summary)
{
    // The name before the alert's ID may contain a colon too.
    const char *alert = strstr(stored, "ALT-"), *colon = strstr(alert ? alert : stored, ": ");
    const char *news = colon ? wf_arena_copy(to->arena, stored, (size_t)(colon - stored)) : NULL;

    *summary = news ? colon + strlen(": ") : NULL;
    return wf_phrases_reword(to, thread_replies, news ? news : stored);
}

const char *wf_news_without_number(struct wf_arena *a, const Wf__Alert *m, const char *news)
{
    const char *at = wf_alert_asks(m) ? strstr(news, m->id) : NULL;
    const char *rest = at ? at + strlen(m->id) : NULL;

    if (!rest || isdigit((unsigned char)*rest))
        return news;
    return wf_arena_printf(a, "%.*s%s %s%s", (int)(at - news), news, at == news ? "The" : "the",
                           wf_alert_noun(m), rest);
}

const char *wf_describe_page(struct wf_audience *to, const Wf__Page *page)
{
    static const struct wf_phrase summaries[] = {{"*", "{1:summary}"}, {0}};
    const char *text = wf_notice_text(to, page), *summary;

    if (page->kind == WF__PAGE_KIND__ALERT && !text)
        text = wf_describe_reason(to, page->text);
    if (page->kind == WF__PAGE_KIND__UPDATE) {
        text = wf_describe_update(to, page->text, &summary);
        if (summary)
            text = wf_arena_printf(to->arena, "%s: %s", text,
                                   wf_phrases_reword(to, summaries, summary));
    }
    return text ? text : wf_phrases_reword(to, phrases_of(page), page->text);
}
