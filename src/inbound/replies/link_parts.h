// SPDX-License-Identifier: Apache-2.0
// Private to the files that write the page behind a link: link_page.c, and those named below.
#ifndef WF_REPLIES_LINK_PARTS_H
#define WF_REPLIES_LINK_PARTS_H

#include <glib.h>

#include "domain/wording/page_facts.h"
#include "html/standalone/frame.h"
#include "inbound/replies/link_briefing.h"
#include "inbound/replies/link_guidance.h"

// Bytes of HTML that each part may take. A page that is too large is written again with a smaller
// share of these, down to SHORTEST.
enum { NAME = 130, LINE = 400, SUMMARY = 1200, ADDRESS = 2600, DETAILS = 2500, LIST = 1200 };
enum { IDS = 3000, SHORTEST = 60, SHARES = 16 };
enum {
    HEADLINE = 70,
    LEAD = 200
}; // a longer summary gets smaller letters; longer details are folded

// What the reader is asked to do. A page with several alerts is always for ALERTS.
enum task {
    ALERTS,   // acknowledge, escalate, resolve
    REQUEST,  // accept or decline
    DUTY,     // act on the incident's screen
    WARNING,  // acknowledge a problem of Watchfire itself, which has no service
    QUESTION, // answer what wf_alert_question() asks
};

struct link_page {
    struct wf_buf *out;
    struct wf_arena *arena;
    const struct wf_link_view *v;
    const struct wf_beside *b;
    const Wf__Page *page;
    const Wf__Alert *alert;     // NULL on the page of a notice
    const Wf__PagedPerson *you; // NULL if the alert does not list the reader
    struct wf_facts facts;
    const char *heading;
    const char *all; // " all 40" for the buttons, or ""
    enum task task;
    bool many; // the page has several alerts, not counting those that a group suppresses
    bool resolved;
    bool waiting; // for the reader's response
    unsigned share;
    enum wf_runbook_form runbook;
    enum wf_briefing_form briefing;
    bool has_banner; // so far
};

static inline size_t room(const struct link_page *p, size_t bytes)
{
    return MAX(bytes * p->share / SHARES, SHORTEST);
}

static inline void put(struct link_page *p, const char *before, const char *text, size_t max,
                       const char *after)
{
    wf_standalone_put(p->out, before, text ? text : "", room(p, max), after);
}

static inline bool has_accepted(const struct link_page *p)
{
    return p->you && p->you->answer == WF__ANSWER__ACKNOWLEDGE;
}

static inline bool can_respond(const struct link_page *p)
{
    // The other alerts of a page may be open, whatever became of this one.
    return p->page->kind == WF__PAGE_KIND__ALERT && (!p->resolved || p->many);
}

// --- link_banner.c ---

// Appends what has happened: the result of the reader's tap, the commander's answer, who has the alert.
void wf_link_put_status(struct link_page *p);
// Appends only a notice, which may be NULL or "".
void wf_link_put_notice(struct link_page *p, const char *notice);
// Opens the page's banner, or a plain paragraph if it has one already. Returns the markup that closes it.
const char *wf_link_open_status(struct link_page *p, const char *tone, enum wf_icon icon);
// True if a request for a commander has put the reader in command. The request ends a moment later.
bool wf_link_reader_commands(const struct link_page *p);

// --- link_handover.c ---

// True if the reader has had the page's only alert, and it is now with others.
bool wf_link_reader_handed_over(const struct link_page *p);
// Appends who has moved or reassigned the alert, and tells its former holder who has it now.
void wf_link_put_handover(struct link_page *p);
// Returns what to say of a person from whom the alert has gone to others, or NULL.
const char *wf_link_handover_of(const struct link_page *p, const Wf__PagedPerson *who);
// Each appends its form if the link can use it.
void wf_link_put_note_form(struct link_page *p);
void wf_link_put_snooze_form(struct link_page *p);

// --- link_commands.c ---

// True if the reader has the alert, and can give it to others. The last function requires that.
bool wf_link_may_pass_on(const struct link_page *p);
// Appends a button for each of the view's commands, which opens its form.
void wf_link_put_commands(struct link_page *p);
void wf_link_put_command_form(struct link_page *p);

// --- link_outage.c ---

// The parts of an alert's page, from top to bottom. The head is one short card, so that the facts stay in sight.
void wf_link_put_outage_change(
    struct link_page *p); // only after a tap that has held or released alerts
void wf_link_put_outage_head(struct link_page *p);
void wf_link_put_command(
    struct link_page *p); // what the incident's commander decides and needs to know
void wf_link_put_outage_foot(struct link_page *p);

// True if there is anything for the outage's own page, which the second function appends.
bool wf_link_has_outage(const struct link_page *p);
void wf_link_put_whole_outage(struct link_page *p);

// True if the reader's alerts wait, for the first of the briefing's waits. The next two require that.
bool wf_link_alert_waits(const struct link_page *p);
void wf_link_put_own_wait(struct link_page *p, const struct wf_link_wait *w);
void wf_link_put_page_us(struct link_page *p, const struct wf_link_wait *w, const char *classes);

// Opens a form that posts "do=WORD".
void wf_link_open_form(struct link_page *p, const char *classes, const char *word);
void wf_link_put_field(struct link_page *p, const char *name, const char *value);
// Appends a card that leads to the link's page with that query string.
void wf_link_put_way_to(struct link_page *p, const char *query, const char *text);

// --- link_cause.c ---

// True if the reader may name a cause. The last function requires that, and the others check it.
bool wf_link_asks_for_cause(const struct link_page *p);
void wf_link_put_way_to_cause(struct link_page *p);
// Offers to hold the alerts of dependents that page only because of their environment or place.
void wf_link_put_kept_apart(struct link_page *p);
void wf_link_put_cause_form(struct link_page *p);

// --- link_dock.c ---

// Appends the buttons that stay at the bottom of the screen. The first is the reader's next step.
void wf_link_put_dock(struct link_page *p);
// Appends the buttons that the dock has no room for, and the link to the console unless the dock has it.
void wf_link_put_other_buttons(struct link_page *p);
// Appends a button, unless the link has already given that answer.
void wf_link_put_button(struct link_page *p, const char *word, const char *classes,
                        const char *text);
// True if the dock has the button that joins the call.
bool wf_link_docks_call(const struct link_page *p);

#endif
