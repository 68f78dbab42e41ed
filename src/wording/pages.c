// SPDX-License-Identifier: Apache-2.0
// The texts of notifications, and the replies to them.
#include "wording/rules.h"

static const struct wf_phrase reason[] = {{"*", "{1:reason}"}, {0}};

// News about an alert, for a person or in a chat thread.
static const struct wf_phrase updates[] = {
    {"ALT-$ is over (*)", "ALT-{1} is resolved ({2:cause})"},
    {"ALT-$ comes to nobody", "ALT-{1} now pages nobody"},
    {"ALT-$ comes to *", "ALT-{1} now pages {2:people}"},
    {"Its source $ ALT-$", "The integration {1} ALT-{2}"},
    {"The time-out resolved ALT-$", "The idle timeout resolved ALT-{1}"},
    {"* is coming for ALT-$", "{1} accepted ALT-{2}"},
    {"* comes later for ALT-$", "{1} will respond to ALT-{2} later"},
    {"* cannot come for ALT-$", "{1} declined ALT-{2}"},
    {"No incident commander comes for *", "No incident commander has accepted {1}"},
    {0}};

static const struct wf_phrase replies[] = {
    {"ALT-$ is passed on", "ALT-{1} is escalated"},
    {"$ alerts are passed on", "{1} alerts are escalated"},
    {"The alerts are passed on, *", "The alerts are escalated, {1}"},
    {"ALT-$ is NOT acknowledged. This page has had its answer: *",
     "ALT-{1} is NOT acknowledged. You have already responded to this page: {2}"},
    {"Nothing was done: these alerts are reassigned, or have had their answer",
     "Nothing was done: these alerts are reassigned, or you have already responded"},
    {"Nothing was done: replies rest on a revoked access. *",
     "Nothing was done: replies are suspended. {1}"},
    {0}};

static const struct wf_phrase reminders[] = {
    {"The post-mortem of $ is yours, and not published: *",
     "The post-mortem of {1} is assigned to you, and not published: {2}"},
    {"Your * does NOT count: the cluster was away, and refuses it now. *",
     "Your {1} does NOT count: it was sent without a quorum and rejected later. {2}"},
    {"A contact of yours cannot answer pages: it was added with an access that is revoked. Answer "
     "*",
     "One of your contact methods is suspended, because the credential that added it was revoked. "
     "Acknowledge {1}"},
    {"Contacts or providers were set up with an access that is revoked. They get pages, and take "
     "no "
     "answers: *",
     "Contact methods or providers are suspended. Pages still arrive, but cannot be acknowledged: "
     "{1}"},
    {"*", "{1:notice}"},
    {0}};

static const struct wf_phrase notices[] = {{"*", "{1:notice}"}, {0}};

static const struct wf_phrase reports[] = {
    {"*\nNo more of these mails: watchfire user profile $ --no-reports",
     "{1}\nTo unsubscribe: watchfire user profile {2} --no-reports"},
    {0}};

static const struct wf_phrase distress[] = {
    {"Watchfire needs you, says $: *", "Watchfire needs you, says {1}: {2:fault}"}, {0}};

const char *wf_describe_reason(struct wf_audience *to, const char *why)
{
    return wf_phrases_reword(to, reason, why);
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
    return wf_phrases_reword(to, replies, text);
}

const char *wf_describe_delivery(struct wf_audience *to, const char *result)
{
    static const struct wf_phrase delivery[] = {{"*", "{1:delivery}"}, {0}};
    return wf_phrases_reword(to, delivery, result);
}

static const struct wf_phrase *phrases_of(const Wf__Page *page)
{
    switch (page->kind) {
    case WF__PAGE_KIND__ALERT:
        return reason;
    case WF__PAGE_KIND__UPDATE:
        return updates;
    case WF__PAGE_KIND__CHAT:
        return page->alert != 0 ? updates : notices;
    case WF__PAGE_KIND__REPLY:
        return replies;
    case WF__PAGE_KIND__REMINDER:
        return reminders;
    case WF__PAGE_KIND__ON_CALL:
        return notices;
    case WF__PAGE_KIND__REPORT:
        return reports;
    case WF__PAGE_KIND__CLUSTER:
        return distress;
    default:
        return NULL;
    }
}

const char *wf_describe_page(struct wf_audience *to, const Wf__Page *page)
{
    return wf_phrases_reword(to, phrases_of(page), page->text);
}
