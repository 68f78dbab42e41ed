// SPDX-License-Identifier: Apache-2.0
// The buttons of the page behind a link.
#include <string.h>

#include "base/limits.h"
#include "base/text/markup.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/match/signal.h"
#include "inbound/replies/link_parts.h"
#include "proto/names.h"
#include "proto/time.h"

// Opens a link to the incident if the reader is needed there, and otherwise to the alerts.
static void open_console_link(struct link_page *p, const char *classes)
{
    const Wf__Incident *inc = p->v->briefing.incident;

    wf_buf_printf(p->out, "<a class=\"button %s\" href=\"", classes);
    wf_markup_text(p->out, p->v->console ? p->v->console : "", LINE);
    if (p->many)
        wf_standalone_put(p->out, "/alerts?assignee=", p->page->user, WF_USER_NAME_MAX, "\">");
    else if (!*p->alert->service && *p->alert->incident_id)
        put(p, "/i/", inc ? inc->id : p->alert->incident_id, NAME, "\">");
    else
        put(p, "/alerts/", p->alert->id, NAME, "\">");
}

// A link gives each answer once.
static bool is_unused(const struct link_page *p, const char *word)
{
    return (p->page->answers & 1U << wf_link_page_answer(word)) == 0;
}

static void open_button(struct link_page *p, const char *word, const char *classes)
{
    wf_buf_printf(p->out, "<button form=\"f\" class=\"%s\" name=\"do\" value=\"%s\">", classes,
                  word);
}

void wf_link_put_button(struct link_page *p, const char *word, const char *classes,
                        const char *text)
{
    if (!is_unused(p, word))
        return;
    open_button(p, word, classes);
    wf_buf_printf(p->out, "%s</button>", text);
}

// --- what the reader does next ---

static bool may_page_commander(const struct link_page *p)
{
    return (can_respond(p) || p->page->reminder) && !p->resolved && !p->v->only_answers &&
           p->v->delivery->commander_callable && !p->page->paged_commander;
}

// True for a commander who has accepted, and has yet to declare the incident or take its command.
static bool is_to_take_command(const struct link_page *p)
{
    const Wf__Incident *inc = p->b->incident;
    const Wf__RoleOffer *offer = inc && inc->n_roles > 0 ? inc->roles[0]->offer : NULL;

    return p->task == REQUEST && can_respond(p) && has_accepted(p) && p->alert->for_commander &&
           *p->alert->requested_by && !wf_link_reader_commands(p) &&
           (!inc || (offer && strcmp(offer->to, p->page->user) == 0));
}

// True for a responder who has accepted. A request may be closed while its incident goes on.
static bool is_to_join(const struct link_page *p)
{
    const Wf__Incident *inc = p->v->briefing.incident ? p->v->briefing.incident : p->b->incident;

    if (p->task != REQUEST || is_to_take_command(p))
        return false;
    if (inc)
        return !inc->resolved_at && (has_accepted(p) || wf_link_reader_commands(p));
    return has_accepted(p) && !p->resolved && p->v->briefing.call_url &&
           wf_is_web_url(p->v->briefing.call_url);
}

// A link that is cut would lead elsewhere.
bool wf_link_docks_call(const struct link_page *p)
{
    const char *url = p->v->briefing.call_url;
    WF_SCOPED_BUF(escaped, 2 * (size_t)ADDRESS);

    return is_to_join(p) && url && wf_is_web_url(url) &&
           wf_markup_text(&escaped, url, room(p, ADDRESS));
}

// --- the dock ---

// Returns when the reader's offer lapses, or the claim of their role takes effect; or NULL.
static const Google__Protobuf__Timestamp *deadline_of(const struct link_page *p)
{
    const Wf__Incident *inc = p->b->incident;
    for (size_t i = 0; inc && i < inc->n_roles; i++) {
        const Wf__RoleAssignment *r = inc->roles[i];
        if (p->alert->kind == WF__ALERT_KIND__HANDOFF && r->offer &&
            strcmp(r->offer->to, p->page->user) == 0)
            return r->offer->expires_at;
        if (p->alert->kind == WF__ALERT_KIND__TAKEOVER && r->claim &&
            strcmp(r->holder, p->page->user) == 0)
            return r->claim->valid_at;
    }
    return NULL;
}

// True if the link can accept or decline the offer that its page is about.
static bool takes_offer(const struct link_page *p)
{
    return p->v->briefing.offer && p->v->may_command;
}

static void put_offer_buttons(struct link_page *p)
{
    const char *role = p->alert->worded_from->detail;

    open_button(p, "accept", "go huge");
    put(p, *role ? "Accept: " : "Take command of ", *role ? role : p->v->briefing.incident->id,
        NAME, "</button><div class=\"row\">");
    open_button(p, "decline", "");
    wf_buf_puts(p->out, "Decline</button></div>");
}

// Every other duty is done on the incident's screen.
static void put_duty_buttons(struct link_page *p)
{
    Wf__AlertKind kind = p->alert->kind;
    const Google__Protobuf__Timestamp *deadline = deadline_of(p);

    if (deadline) {
        const char *end = wf_link_open_status(p, "you", WF_ICON_CLOCK);
        wf_reader_time_and_distance(p->out,
                                    kind == WF__ALERT_KIND__HANDOFF ? "The offer expires at "
                                                                    : "The takeover happens at ",
                                    &p->v->clock, wf_timestamp_ms(deadline));
        wf_buf_puts(p->out, end);
    }
    if (takes_offer(p)) {
        put_offer_buttons(p);
        return;
    }
    // Without a quorum, the incident may lack an offer that is still open.
    bool settled = wf_alert_is_offer(p->alert) && p->b->incident && !deadline && !p->v->no_quorum;
    open_console_link(p, "go huge");
    wf_buf_printf(p->out, "%s</a>", settled ? "Open the incident" : wf_alert_duty_label(p->alert));
    if (p->waiting && !settled)
        wf_link_put_button(p, "ack", "plain", "Acknowledge, to stop the paging");
}

static void put_question_buttons(struct link_page *p)
{
    const struct wf_alert_question *q = wf_alert_question(p->alert);

    if (!p->waiting)
        return;
    wf_link_put_button(p, "ack", "go huge", q->yes);
    if (q->no)
        wf_link_put_button(p, "escalate", "", q->no);
}

static void put_escalation(struct link_page *p)
{
    const struct wf_beside *b = p->b;

    if (b->n_uncovered > 0)
        wf_buf_printf(p->out, "<p class=\"fire\">Not included: %zu%s other alert%s</p>\n",
                      b->n_uncovered, b->more_uncovered ? "+" : "", b->n_uncovered > 1 ? "s" : "");
    if (!p->alert->escalates_at)
        return;
    const char *end = wf_link_open_status(p, "fire", WF_ICON_CLOCK);
    put(p, b->next ? "Escalates to " : "Escalates", b->next, NAME, "");
    wf_reader_time_and_distance(p->out, " at ", &p->v->clock,
                                wf_timestamp_ms(p->alert->escalates_at));
    if (b->unreachable)
        put(p, ". ", b->unreachable, NAME, " cannot be paged.");
    wf_buf_puts(p->out, end);
}

static void put_escalate(struct link_page *p, bool plain)
{
    const char *next = *p->all ? NULL : p->b->escalates_to;

    if (!is_unused(p, "escalate") || (p->b->cannot_escalate && !p->many))
        return;
    open_button(p, "escalate", plain ? "plain" : "");
    put(p, next ? "Escalate to " : "Escalate", next, NAME, p->all);
    wf_buf_puts(p->out, plain ? " now</button>" : "</button>");
}

static void put_command_button(struct link_page *p)
{
    const Wf__Incident *inc = p->b->incident;

    if (p->v->no_quorum) {
        open_console_link(p, "go huge");
        wf_buf_printf(p->out,
                      "%s in the console</a><p class=\"dim\">This server has no quorum, so this "
                      "page cannot %s. The console can.</p>",
                      inc ? "Take command" : "Declare",
                      inc ? "give you command" : "declare an incident");
        return;
    }
    open_button(p, WF_LINK_TAKE_COMMAND, "go huge");
    if (inc) {
        put(p, "Take command of ", inc->id, NAME, "</button>");
        put(p, "<p class=\"dim\">", p->b->commander, NAME, " commands it until you do.</p>");
        return;
    }
    wf_buf_printf(p->out,
                  "Declare incident (%s)</button><p class=\"dim\">You become its commander. "
                  "Declaring notifies stakeholders and chat; for a private incident, use the "
                  "console.</p>",
                  wf_enum_name(&wf__severity__descriptor, (int)p->v->briefing.severity));
}

// The call needs no login, so it comes before the console.
static void put_join_buttons(struct link_page *p)
{
    bool has_call = wf_link_docks_call(p);

    if (p->alert->for_commander && !wf_link_reader_commands(p) && p->b->incident)
        put(p, "<p class=\"dim\">", p->b->commander, NAME,
            " is the commander. To take command, ask for a handoff or take over in the "
            "incident.</p>");
    if (has_call)
        put(p, "<a class=\"button go huge\" rel=\"noreferrer\" href=\"", p->v->briefing.call_url,
            ADDRESS, "\">Join the call</a>");
    if (p->b->incident) {
        open_console_link(p, has_call ? "" : "go huge");
        wf_buf_puts(p->out, "Open incident</a>");
    }
}

// The last row keeps its height even if it is empty. So no button of the next page stands where
// Acknowledge stood, and a second tap there does nothing.
static void put_buttons(struct link_page *p)
{
    bool taken = p->alert->state == WF__ALERT_STATE__ACKNOWLEDGED;
    bool asks =
        is_unused(p, "ack") && (p->task == ALERTS ? p->waiting || p->many : !has_accepted(p));

    if (p->task == ALERTS)
        put_escalation(p);
    if (asks) {
        open_button(p, "ack", wf_link_alert_waits(p) && !p->many ? "" : "go huge");
        wf_standalone_icon(p->out, WF_ICON_CHECK);
        wf_buf_printf(p->out, "%s%s</button>\n", p->task == REQUEST ? "Accept" : "Acknowledge",
                      p->all);
    }
    if (!asks && p->waiting)
        wf_buf_puts(p->out, "<small>This link has acknowledged once. To do so again, use a newer "
                            "notification or the console.</small>");
    wf_buf_puts(p->out, "<div class=\"row\">");
    if (p->task == REQUEST) {
        wf_link_put_button(p, "snooze", "", "Join later");
        wf_link_put_button(p, "escalate", "", "Decline");
    } else if (p->task == ALERTS) {
        put_escalate(p, asks && !taken);
        if (taken && is_unused(p, "resolve")) {
            open_button(p, "resolve", "");
            wf_standalone_icon(p->out, WF_ICON_CHECK);
            wf_buf_printf(p->out, "Resolve%s</button>", p->all);
        }
    }
    wf_buf_puts(p->out, "</div>");
}

// The hidden field tells a browser from a program, which gets no redirect.
void wf_link_put_dock(struct link_page *p)
{
    bool idle = wf_link_reader_handed_over(p) ||
                (!is_to_join(p) && !can_respond(p) && !may_page_commander(p));

    wf_buf_printf(p->out,
                  "<form id=\"f\" class=\"dock%s\" method=\"post\"><input type=\"hidden\" "
                  "name=\"" WF_LINK_FROM_PAGE "\" value=\"1\">",
                  idle ? " idle" : "");
    if (wf_link_reader_handed_over(p)) {
        if (p->alert->state == WF__ALERT_STATE__TRIGGERED)
            put_escalation(p);
    } else if (is_to_join(p)) {
        put_join_buttons(p);
    } else if (is_to_take_command(p)) {
        put_command_button(p);
    } else if (can_respond(p) && p->task == DUTY) {
        put_duty_buttons(p);
    } else if (can_respond(p) && p->task == QUESTION) {
        put_question_buttons(p);
    } else if (can_respond(p)) {
        put_buttons(p);
    } else if (may_page_commander(p)) {
        open_button(p, WF_LINK_COMMANDER, "go huge");
        wf_buf_puts(p->out, "Page a commander</button>");
    }
    wf_buf_puts(p->out, "</form>\n");
}

// The link may have acknowledged the alert before it was moved or reassigned.
static void put_take_back(struct link_page *p)
{
    if (!is_unused(p, WF_LINK_TAKE_BACK) && !p->you->relieved)
        return;
    open_button(p, WF_LINK_TAKE_BACK, "compact");
    wf_buf_puts(p->out, "Take it back</button>");
}

void wf_link_put_other_buttons(struct link_page *p)
{
    bool joins = is_to_join(p);

    if (wf_link_reader_handed_over(p) && can_respond(p) &&
        p->alert->state != WF__ALERT_STATE__ACKNOWLEDGED)
        put_take_back(p);
    if (takes_offer(p) && can_respond(p) && p->waiting)
        wf_link_put_button(p, "ack", "compact", "Stop paging, and decide later");
    if (can_respond(p) && may_page_commander(p)) {
        open_button(p, WF_LINK_COMMANDER, "compact");
        wf_buf_puts(p->out, "Page a commander</button>\n");
    }
    if ((joins || is_to_take_command(p)) && can_respond(p)) {
        wf_link_put_button(p, "snooze", "compact", "Join later");
        wf_link_put_button(p, "escalate", "compact", "Decline");
    }
    if ((joins && p->b->incident) || (p->task == DUTY && can_respond(p) && !takes_offer(p)))
        return;
    open_console_link(p, "compact plain end");
    wf_buf_puts(p->out, "Open in console");
    wf_standalone_icon(p->out, WF_ICON_OUT);
    wf_buf_puts(p->out, "</a>");
}
