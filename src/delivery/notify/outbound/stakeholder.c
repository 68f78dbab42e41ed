// SPDX-License-Identifier: Apache-2.0
// An incident update as an email or a chat message, which the provider's driver sends like any other
// notice.
#include <glib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "base/text/words.h"
#include "documents/markdown/markdown.h"
#include "delivery/notify/email/email.h"
#include "delivery/notify/outbound/request.h"
#include "domain/pager/bulletin.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/match/signal.h"
#include "proto/post_label.h"
#include "domain/pager/postmortem.h"
#include "cluster/port/time_zones.h"
#include "proto/names.h"
#include "proto/time.h"
#include "domain/wording/times.h"

enum { CHAT_SECTIONS_MAX = 1400 }; // with the other lines, it fits Discord's 2000 characters

struct update {
    const struct wf_letter *l;
    const struct wf_outbound_job *job;
    struct wf_audience to;
    const char *headline; // "Sitrep 2"
    struct wf_email email;
};

static const char *state_name(Wf__IncidentState state)
{
    return state == WF__INCIDENT_STATE__RESOLVED    ? "Resolved"
           : state == WF__INCIDENT_STATE__MAJOR     ? "Major incident"
           : state == WF__INCIDENT_STATE__CONFIRMED ? "Confirmed"
                                                    : "Investigating";
}

static const char *severity_name(const Wf__Incident *inc)
{
    return wf_enum_name(&wf__severity__descriptor, (int)inc->severity);
}

static const char *headline(struct wf_arena *a, const Wf__Event *e)
{
    if (e->what_case == WF__EVENT__WHAT_SITREP)
        return wf_arena_printf(a, "%s%s", wf_numbered(a, "Sitrep", e->sitrep->number),
                               e->sitrep->version > 1 ? " (corrected)" : "");
    if (e->what_case == WF__EVENT__WHAT_ANNOUNCED)
        return "Declared";
    if (e->what_case != WF__EVENT__WHAT_STATE_CHANGED)
        return e->what_case == WF__EVENT__WHAT_DECLARED ? "Declared" : "Updated";
    const Wf__StateChanged *change = e->state_changed;
    if (*change->duplicate_of)
        return wf_arena_printf(a, "Merged into %s%s", change->duplicate_of,
                               change->into_resolved ? ", which is resolved" : "");
    return change->from == WF__INCIDENT_STATE__RESOLVED ? "Reopened" : state_name(change->to);
}

static const char *time_of(struct update *u, const Google__Protobuf__Timestamp *t)
{
    return wf_describe_time(&u->to, wf_timestamp_ms(t), WF_TIME_FULL);
}

static void add_sitrep(struct update *u, const Wf__Sitrep *s, bool resolved)
{
    const struct wf_email_section sections[WF_EMAIL_SECTIONS] = {
        {"What is broken", s->what_is_broken, WF_EMAIL_MARKDOWN},
        {"Impact", s->impact, WF_EMAIL_MARKDOWN},
        {"What is being done", s->being_done, WF_EMAIL_MARKDOWN},
        {"Who is working on it", s->who, WF_EMAIL_MARKDOWN}};

    memcpy(u->email.sections, sections, sizeof sections);
    u->email.lead = wf_arena_printf(u->l->arena, "%s, posted on %s.",
                                    wf_numbered(u->l->arena, "Situation report", s->number),
                                    time_of(u, s->posted_at));
    if (*s->support_tickets)
        wf_email_fact(&u->email, "Support tickets", s->support_tickets);
    if (s->next_due_at && s->version == 1 && !resolved)
        wf_email_fact(&u->email, "Next sitrep by", time_of(u, s->next_due_at));
}

static const char *with_provisional_ids(struct wf_arena *a, const Wf__Incident *inc)
{
    if (inc->n_provisional_ids == 0 || strcmp(inc->provisional_ids[0], inc->id) == 0)
        return inc->id;
    return wf_arena_printf(a, "%s, also announced as %s", inc->id,
                           wf_bulletin_list(a, inc->provisional_ids, inc->n_provisional_ids));
}

static void add_incident(struct update *u, const Wf__Incident *inc, const Wf__Event *event)
{
    const struct wf_outbound_job *job = u->job;
    struct wf_arena *a = u->l->arena;
    struct wf_email *e = &u->email;
    bool resolved = inc->state == WF__INCIDENT_STATE__RESOLVED;

    u->headline = headline(a, event);
    e->subject = wf_arena_printf(a, "%s %c%s: %s", severity_name(inc), *u->headline - 'A' + 'a',
                                 u->headline + 1, inc->title);
    e->tone = resolved                              ? WF_TONE_GOOD
              : inc->severity <= WF__SEVERITY__SEV2 ? WF_TONE_URGENT
                                                    : WF_TONE_WARNING;
    e->badges[0] = severity_name(inc);
    e->badges[1] = resolved && *inc->duplicate_of ? "Merged" : state_name(inc->state);
    e->heading = inc->title;
    e->lead = event->what_case == WF__EVENT__WHAT_DECLARED && *job->actor
                  ? wf_arena_printf(a, "%s declared this incident.", job->actor)
                  : event->description;
    wf_email_fact(e, "Incident", with_provisional_ids(a, inc));
    wf_email_fact(e, "State", e->badges[1]);
    wf_email_fact(e, "Commander",
                  wf_arena_printf(a, "%s%s", job->commander ? job->commander : inc->commander,
                                  inc->n_roles > 0 ? wf_acting_label(inc->roles[0]) : ""));
    wf_email_fact(e, "Services", job->services);
    wf_email_fact(e, "Declared", time_of(u, inc->declared_at));
    if (event->what_case == WF__EVENT__WHAT_SITREP)
        add_sitrep(u, event->sitrep, resolved);
    e->button = (struct wf_email_link){resolved ? "View this incident" : "Follow this incident",
                                       job->about.url};
    if (job->link_holder != 0)
        e->note =
            wf_arena_printf(a, "No login needed. The link works for %d days.", WF_UPDATE_LINK_DAYS);
}

// Stakeholders have no account, so they get the whole text.
static void add_postmortem(struct update *u, const Wf__Incident *inc,
                           const Wf__PostmortemChanged *c)
{
    struct wf_postmortem_text text = wf_postmortem_text(c->postmortem, c->stakeholders_get);
    bool public = c->stakeholders_get == WF__POSTMORTEM_VERSION__PUBLIC;
    struct wf_arena *a = u->l->arena;
    struct wf_email *e = &u->email;

    u->headline = public ? "Public post-mortem" : "Post-mortem";
    // The public version may be forwarded, and the incident's own title is internal.
    e->heading = public ? wf_text_or(c->postmortem->public_title, inc->id) : inc->title;
    e->subject = wf_arena_printf(a, "%s: %s", u->headline, e->heading);
    e->badges[0] = "Post-mortem";
    e->badges[1] = public ? "Public" : "Internal";
    e->lead = public ? "This version is written for customers."
                     : "Internal: do not forward to customers.";
    for (size_t i = 0; i < text.n_sections; i++)
        e->sections[i] = (struct wf_email_section){text.sections[i].heading,
                                                   text.sections[i].markdown, WF_EMAIL_MARKDOWN};
    wf_email_fact(e, "Incident", inc->id);
    if (public) {
        e->button = (struct wf_email_link){"Read it on the status page", c->url};
    } else if (u->l->console_url) {
        e->button = (struct wf_email_link){
            "Open the post-mortem",
            wf_arena_printf(a, "%s/i/%s/review", u->l->console_url, inc->id)};
        e->note = "The timeline and the action items need a login.";
    }
}

// The text is meant to be forwarded, so it has neither the incident's own title nor the stakeholder's link.
static void add_customer_update(struct update *u, const Wf__Incident *inc,
                                const Wf__StatusPost *post, bool changed)
{
    const char *kind = wf_bulletin_word((Wf__BulletinKind)post->kind); // the numbers are the same
    struct wf_email *e = &u->email;

    u->headline = post->withdrawn_at ? "Stop telling customers"
                  : changed          ? "Tell customers (corrected)"
                                     : "Tell customers";
    e->heading = wf_text_or(post->title, kind);
    e->subject = wf_arena_printf(u->l->arena, "%s: %s (%s)", u->headline, e->heading, inc->id);
    e->tone = post->kind == WF__STATUS_KIND__RESOLVED ? WF_TONE_GOOD : WF_TONE_WARNING;
    e->badges[0] = post->withdrawn_at ? "Withdrawn" : "Customer update";
    e->badges[1] = kind;
    e->lead = post->withdrawn_at ? "This update was withdrawn. Do not pass it on." : "";
    e->sections[0] = (struct wf_email_section){NULL, post->body, WF_EMAIL_MARKDOWN};
    wf_email_fact(e, "Incident", inc->id);
    if (post->withdrawn_at)
        return;
    wf_email_fact(e, "Affected",
                  wf_bulletin_list(u->l->arena, post->component_groups, post->n_component_groups));
    if (post->next_update_at)
        wf_email_fact(e, "Next update by", time_of(u, post->next_update_at));
    if (*post->url)
        e->button = (struct wf_email_link){"Read it on the status page", post->url};
}

static void compose(struct update *u)
{
    const struct wf_outbound_job *job = u->job;
    const Wf__Incident *inc = job->row.seq != 0 ? job->about.incident : NULL;
    const Wf__Stakeholder *s = job->stakeholder;
    const Wf__Event *event = job->about.event;
    struct wf_email *e = &u->email;

    u->to.zone = (struct wf_time_zone){s ? s->time_zone : NULL, wf_zone_lookup};
    e->why = wf_arena_printf(u->l->arena, "You receive incident updates as the stakeholder “%s”.",
                             wf_text_or(s ? s->display_name : "", job->row.of.name));
    if (!inc) {
        e->subject = e->heading = "Test of incident updates";
        e->badges[0] = "Test";
        e->lead = "Updates about incidents will arrive here.";
        e->button = (struct wf_email_link){"Open Watchfire", job->about.url};
        return;
    }
    e->thread = inc->id;
    e->sender = job->actor;
    if (event->what_case == WF__EVENT__WHAT_POSTMORTEM && event->postmortem->postmortem)
        add_postmortem(u, inc, event->postmortem);
    else if (event->what_case == WF__EVENT__WHAT_STATUS)
        add_customer_update(u, inc, event->status, false);
    else if (event->what_case == WF__EVENT__WHAT_STATUS_CHANGED)
        add_customer_update(u, inc, event->status_changed, true);
    else
        add_incident(u, inc, event);
    if (job->about.no_quorum) {
        const char *label = strstr(e->lead, wf_post_label(u->l->arena, event->no_quorum));
        const char *lead =
            label ? wf_arena_copy(u->l->arena, e->lead, (size_t)(label - e->lead)) : e->lead;
        e->badges[2] = "No quorum";
        e->lead = wf_arena_printf(u->l->arena,
                                  "%s%s“No quorum” means that Watchfire's servers could not reach "
                                  "each other when this was written, so newer news may be missing.",
                                  lead,
                                  !*lead                        ? ""
                                  : g_str_has_suffix(lead, ".") ? " "
                                                                : ". ");
    }
    e->time_zone = u->to.has_time ? wf_zone_in_use(&u->to) : NULL;
}

static const char *line(struct wf_arena *a, const char *text, const char *label, const char *value)
{
    if (!wf_email_has(value))
        return text;
    bool named = wf_email_has(label);
    return wf_arena_printf(a, "%s\n%s%s%s", text, named ? label : "", named ? ": " : "", value);
}

static const char *chat_sections(struct wf_arena *a, const struct wf_email *e)
{
    const char *parts[WF_EMAIL_SECTIONS], *text = "";
    size_t total = 0, n = 0;

    for (size_t i = 0; i < WF_EMAIL_SECTIONS; i++) {
        const char *markdown = e->sections[i].text ? e->sections[i].text : "";
        WF_SCOPED_BUF(plain, WF_MARKDOWN_OUTPUT_MAX(strlen(markdown)));
        wf_markdown_plain(&plain, markdown);
        parts[i] = plain.failed ? markdown : wf_arena_text(a, wf_buf_text(&plain));
        total += strlen(parts[i]);
        n += *parts[i] != '\0';
    }
    size_t max = total > CHAT_SECTIONS_MAX ? CHAT_SECTIONS_MAX / n : total;
    for (size_t i = 0; i < WF_EMAIL_SECTIONS; i++)
        text = line(a, text, e->sections[i].label,
                    wf_arena_printf(a, "%s%s", wf_arena_cut(a, parts[i], max),
                                    strlen(parts[i]) > max ? "…" : ""));
    return text;
}

static struct wf_wording chat_words(const struct update *u)
{
    const Wf__Incident *inc = u->job->about.incident;
    const struct wf_email *e = &u->email;
    struct wf_arena *a = u->l->arena;

    if (!u->headline)
        return (struct wf_wording){.title = e->subject, .text = e->why, .link = ""};
    const char *title =
        wf_arena_printf(a, "%s[%s %s] %s: %s", u->job->about.repeat ? "(may be a repeat) " : "",
                        inc->id, severity_name(inc), u->headline, e->heading);
    const char *text =
        wf_arena_printf(a, "%s%s\n", line(a, "", NULL, e->lead), chat_sections(a, e));
    for (size_t i = 1; i < WF_EMAIL_FACTS && e->facts[i].name; i++) // the title has the first
        text = line(a, text, e->facts[i].name, e->facts[i].value);
    return (struct wf_wording){.title = wf_signal_line(a, title, WF_SUMMARY_MAX),
                               .text =
                                   wf_bulletin_plain(a, line(a, text, "Details", e->button.url)),
                               .link = ""};
}

void wf_stakeholder_request(struct wf_letter l, const struct wf_outbound_job *job,
                            const Wf__Delivery *route, struct wf_dispatch *e, struct wf_fate *f)
{
    Wf__Delivery delivery = *route;
    Wf__Page page = WF__PAGE__INIT;
    Wf__ChatPost post = WF__CHAT_POST__INIT;
    struct update u = {.l = &l, .job = job, .to = {.arena = l.arena}};

    page.key = job->about.id;
    page.kind = WF__PAGE_KIND__REPORT;
    page.channel = job->provider->channel;
    if (wf_channel_of(page.channel)->per_webhook) // otherwise the address is a person to mention
        page.post = &post;
    delivery.page = &page;
    compose(&u);
    l.delivery = &delivery;
    l.email = &u.email;
    l.words = chat_words(&u);
    l.words.repeat = job->about.repeat;
    if (job->about.repeat)
        wf_email_label_repeat(l.arena, &u.email);
    wf_carrier_of(page.channel)->send(&l, e, f);
}
