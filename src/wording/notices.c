// SPDX-License-Identifier: Apache-2.0
#include "wording/notices.h"

#include <string.h>

#include "proto/arena.h"
#include "wording/rules.h"

// Each part is a template for the captures of `stored` (wording/rules.h). Without a heading, the
// worded message is the heading. The first row of a kind that matches is used.
static const struct form {
    Wf__PageKind kind;
    const char *stored, *label, *subject, *heading, *lead, *button, *path, *sender, *why;
    const char *facts[2][2];
} forms[] = {
    {WF__PAGE_KIND__CODE, "Your code is $. *", .label = "Verification",
     .subject = "Your Watchfire verification code is {1}", .heading = "Your code is {1}",
     .lead = "Enter it in your profile to verify this address.", .button = "Open your profile",
     .path = "/me",
     .why = "Somebody added this address as a contact method. If that is a mistake, ignore this "
            "email."},
    {WF__PAGE_KIND__LOGIN, "Your Watchfire login link\nThis link logs you in as $. It *\n*",
     .label = "Login", .subject = "Your Watchfire login link", .heading = "Log in to Watchfire",
     .lead = "This link logs you in as {1:user}. It {2}", .button = "Log in", .why = "{3}"},
    {WF__PAGE_KIND__LOGIN, "* invited you to Watchfire\n*\nThis link logs you in as $ and *",
     .label = "Invitation", .subject = "{1} invited you to Watchfire",
     .heading = "Join your team in Watchfire",
     .lead = "{2} This link logs you in as {3:user} and {4}", .button = "Accept the invitation",
     .sender = "{1}"},
    {WF__PAGE_KIND__LOGIN, "* invited you to Watchfire\n*\nThis link logs you in as $. It *",
     .label = "Invitation", .subject = "{1} invited you to Watchfire",
     .heading = "Join your team in Watchfire",
     .lead = "{2} This link logs you in as {3:user}. It {4}", .button = "Accept the invitation",
     .sender = "{1}"},
    {WF__PAGE_KIND__LOGIN, "*\n*", .label = "Login", .heading = "{1}", .lead = "{2}",
     .button = "Log in"},
    {WF__PAGE_KIND__TEST, "*", .label = "Test", .subject = "Test notification from Watchfire",
     .lead = "Pages can reach you at this address.", .button = "Open your profile", .path = "/me"},
    {WF__PAGE_KIND__SYNTHETIC, "*", .label = "Test", .subject = "Provider test from Watchfire",
     .button = "Open providers", .path = "/providers",
     .why = "You get it because you are on call."},
    {WF__PAGE_KIND__CLUSTER, "Watchfire needs you, says $: *", .label = "Degraded mode",
     .subject = "Watchfire needs you: {2:fault}",
     .why = "You are paged about problems of Watchfire itself."},
    {WF__PAGE_KIND__ON_CALL, "$ has left. *", .label = "Offboarding",
     .subject = "You take over from {1:user}", .button = "Open on-call", .path = "/oncall"},
    {WF__PAGE_KIND__ON_CALL, "*", .label = "On-call", .button = "Open on-call", .path = "/oncall"},
    {WF__PAGE_KIND__REMINDER, "A status update for $ is due in $ min: *", .label = "Reminder",
     .subject = "Status update for {1} due in {2} min", .heading = "{3}",
     .lead =
         "Customers were promised an update within {2} min. Post one, even if little has changed.",
     .button = "Post status update", .path = "/i/{1}", .facts = {{"Incident", "{1}"}}},
    {WF__PAGE_KIND__REMINDER, "[DRILL] A status update for $ is due in $ min: *", .label = "Drill",
     .subject = "[DRILL] Status update for {1} due in {2} min", .heading = "{3}",
     .lead = "You promised an update within {2} min.", .button = "Post status update",
     .path = "/i/{1}"},
    {WF__PAGE_KIND__REMINDER, "$ affects your key customers: *. Incident: *",
     .label = "Key customers", .subject = "{1} affects {2}", .heading = "{3}",
     .lead = "This incident affects {2}. Please contact them, and record that you did.",
     .button = "Open the customer list", .path = "/i/{1}?tab=customers",
     .why = "You get this as their account owner.", .facts = {{"Incident", "{1}"}}},
    {WF__PAGE_KIND__REMINDER, "$ is resolved. Please tell your key customers: *. Incident: *",
     .label = "Key customers", .subject = "{1} is resolved: tell {2}", .heading = "{3}",
     .lead = "This incident is resolved. Please tell {2}.", .button = "Open the customer list",
     .path = "/i/{1}?tab=customers", .why = "You get this as their account owner.",
     .facts = {{"Incident", "{1}"}}},
    {WF__PAGE_KIND__REMINDER, "$ is resolved. Support tickets to answer: $. Incident: *",
     .label = "Support", .subject = "{1} is resolved: answer its support tickets", .heading = "{3}",
     .lead = "This incident is resolved. Its customers are waiting for an answer.",
     .button = "Open the tickets", .path = "/i/{1}?tab=customers",
     .facts = {{"Incident", "{1}"}, {"Unanswered tickets", "{2}"}}},
    {WF__PAGE_KIND__REMINDER, "$ assigned you action item $ of $, due $: *", .label = "Action item",
     .subject = "Action item for you: {5}", .heading = "{5}",
     .lead = "{1:user} assigned you this action item.", .button = "Open the post-mortem",
     .path = "/i/{3}/review", .sender = "{1:user}",
     .facts = {{"Incident", "{3}"}, {"Due", "{4:day}"}}},
    {WF__PAGE_KIND__REMINDER, "$ assigned you the post-mortem of $: *", .label = "Post-mortem",
     .subject = "Please write the post-mortem of {2}", .heading = "{3}",
     .lead = "{1:user} assigned you the post-mortem of {2}.", .button = "Write the post-mortem",
     .path = "/i/{2}/review", .sender = "{1:user}"},
    {WF__PAGE_KIND__REMINDER,
     "The post-mortem of $ is yours, and not published: *. See watchfire postmortem show $",
     .label = "Reminder", .subject = "The post-mortem of {1} is due", .heading = "{2}",
     .lead = "The post-mortem of {1} is assigned to you, and not published.",
     .button = "Write the post-mortem", .path = "/i/{1}/review"},
    {WF__PAGE_KIND__REMINDER, "Your action is overdue: *. If it is done: watchfire action done $ $",
     .label = "Reminder", .subject = "Overdue action item: {1}", .heading = "{1}",
     .lead = "Your action item is overdue. If it is done, mark it as done.",
     .button = "Open the post-mortem", .path = "/i/{2}/review", .facts = {{"Incident", "{2}"}}},
    {WF__PAGE_KIND__REMINDER, "$ has left. Your roles in $ are now: *", .label = "Handoff",
     .subject = "You take over from {1:user} in {2}", .button = "Open the incident",
     .path = "/i/{2}"},
    {WF__PAGE_KIND__REMINDER, "* does NOT count: *", .label = "Warning",
     .subject = "Your response did not count", .button = "Open alerts", .path = "/alerts"},
    {WF__PAGE_KIND__REMINDER, "A contact of yours cannot answer pages: *", .label = "Warning",
     .subject = "One of your contact methods is suspended", .button = "Open your profile",
     .path = "/me"},
    {WF__PAGE_KIND__REMINDER, "Contacts or providers were set up with *", .label = "Warning",
     .subject = "Contact methods or providers are suspended", .button = "Open the dashboard",
     .path = "/"},
    {WF__PAGE_KIND__REPORT, "Week of $: * page$ *", .label = "Report",
     .subject = "On-call report for the week of {1}", .button = "Open reports", .path = "/reports"},
    {WF__PAGE_KIND__REPORT, "Shadow mode: *", .label = "Report",
     .subject = "Daily shadow mode report", .button = "Open reports", .path = "/reports"},
};

void wf_notice_add(struct wf_arena *a, Wf__Notice *n, const char *name, const char *value)
{
    if (!*value)
        return;
    Wf__NoticeFact *fact = wf_arena_message(a, &wf__notice_fact__descriptor);
    fact->name = name;
    fact->value = value;
    n->facts = wf_arena_grow(a, n->facts, n->n_facts++, fact);
}

static const char *part(struct wf_audience *to, const struct form *f, const char *shown,
                        const char *stored)
{
    const char *text = shown ? wf_phrase_apply(to, f->stored, shown, stored) : NULL;
    return text ? text : "";
}

static const struct form *form_of(struct wf_audience *to, const Wf__Page *page)
{
    static const struct form other = {
        .stored = "*", .label = "Notice", .button = "Open Watchfire", .path = "/"};

    for (const struct form *f = forms; f < forms + sizeof forms / sizeof *forms; f++)
        if (f->kind == page->kind && wf_phrase_apply(to, f->stored, f->label, page->text))
            return f;
    return &other;
}

const char *wf_describe_notice(struct wf_audience *to, const Wf__Page *page, Wf__Notice *n)
{
    const char *text = wf_describe_shift_notice(to, page, n), *stored = page->text;
    if (text)
        return text;
    const struct form *f = form_of(to, page);

    text = wf_describe_page(to, page);
    n->label = f->label;
    n->heading = f->heading ? part(to, f, f->heading, stored) : text;
    n->lead = part(to, f, f->lead, stored);
    n->button = f->button ? f->button : "";
    n->path = part(to, f, f->path, stored);
    n->sender = part(to, f, f->sender, stored);
    n->why = part(to, f, f->why, stored);
    for (size_t i = 0; i < sizeof f->facts / sizeof *f->facts && f->facts[i][0]; i++)
        wf_notice_add(to->arena, n, f->facts[i][0], part(to, f, f->facts[i][1], stored));
    if (page->kind == WF__PAGE_KIND__REPORT) {
        size_t first_line = strcspn(text, "\n");
        n->heading = wf_arena_copy(to->arena, text, first_line);
        n->table = text + first_line + strspn(text + first_line, "\n");
        n->why = "You get this report as an owner of a team or service. To unsubscribe, turn off "
                 "reports in your profile.";
    }
    n->subject = f->subject ? part(to, f, f->subject, stored) : n->heading;
    return text;
}
