// SPDX-License-Identifier: Apache-2.0
// The page behind the link of a page: HTML for a phone, without scripts, of at most
// WF_LINK_PAGE_MAX bytes, or WF_LINK_RUNBOOK_PAGE_MAX with a runbook, sitrep or notes once the reader has
// responded. Pure functions, any thread.
#ifndef WF_INTAKE_LINK_PAGE_H
#define WF_INTAKE_LINK_PAGE_H

#include "domain/pager/beside.h"
#include "domain/pager/briefing.h"
#include "domain/pager/delivery/chat_form.h"
#include "html/standalone/reader_clock.h"
#include "watchfire/internal/v1/pager.pb-c.h"

enum { WF_LINK_COMMANDS = 4 };

struct wf_link_view {
    const Wf__Delivery *delivery; // must have an alert, except for wf_link_notice_page()
    const struct wf_beside *beside;
    struct wf_briefing briefing;
    struct wf_reader_clock clock;
    const char *console; // its base URL; NULL: on the same host as the page
    const char *notice;  // stands above the alert, unless it is NULL or ""
    bool warning;        // the notice is bad news
    bool tapped;         // the page follows a tap on a button
    Wf__Answer done;     // the answer of that button, as the page's address claims
    bool changed_outage; // that button holds or releases other alerts, which follow a moment later
    bool no_quorum;      // this server cannot reach a majority
    bool
        may_write; // the link is personal, and the cluster takes its notes and the length of its snooze
    bool may_hold, may_release; // the link is personal, and this server can carry that out now
    bool may_command;           // likewise, for the commands that come from chat's table
    bool only_answers;          // the reader is deactivated, and keeps their duties
    struct wf_chat_option commands[WF_LINK_COMMANDS]; // for an alert: their words and labels
    size_t n_commands;
    const struct wf_chat_form
        *form; // of the command that the reader has opened, with its options; or NULL
    const char *form_word;
    const char *undo_cause; // the tap has named this cause, or NULL
    const char *undo_hold;  // the tap has begun this place hold, or NULL
    const char *
        *ticks; // the alerts that the reader has ticked as symptoms; NULL: the server chooses
    size_t n_ticks;
    const char *draft; // a note that was not added, for the reader to send again; or NULL
};

// Appends the page. Buttons post "do=WORD" to the page's own address, together with WF_LINK_FROM_PAGE.
void wf_link_page(struct wf_buf *out, const struct wf_link_view *v);
#define WF_LINK_FROM_PAGE "page"

// Appends the page that has only the outage around the alert, or the ordinary page if there is none.
void wf_link_outage_page(struct wf_buf *out, const struct wf_link_view *v);
#define WF_LINK_OUTAGE "outage" // its query string

// Appends the page on which the reader names the cause, or the ordinary page if nobody is asked to.
void wf_link_cause_page(struct wf_buf *out, const struct wf_link_view *v);
#define WF_LINK_CAUSE "cause" // its query string; "cause=ALT-9" proposes another alert
// Returns the value of WF_LINK_COUNTED for a button that has counted the rows of these alerts.
const char *wf_link_selection_mark(struct wf_arena *a, const char *const *ids, size_t n);

// Appends the page with v->form, or the ordinary page if the reader no longer has the alert.
void wf_link_form_page(struct wf_buf *out, const struct wf_link_view *v);
#define WF_LINK_FORM "form" // "form=reassign" in the query string

// Appends the page of a notice for which wf_notice_has_outage_link() is true. Of v->beside, it needs only the reader.
void wf_link_notice_page(struct wf_buf *out, const struct wf_link_view *v);

// True if the page says by itself that the reader has given this answer, so that no notice is needed.
bool wf_link_page_confirms(const Wf__Delivery *d, Wf__Answer answer);

// The word of the button that calls the incident commander.
#define WF_LINK_COMMANDER "commander"
// The word of the button with which that commander declares the incident, or accepts its command.
#define WF_LINK_TAKE_COMMAND "take"
// The words of the forms that hold and release alerts, and the names of their fields.
#define WF_LINK_HOLD         "hold"
#define WF_LINK_UNDO         "undo"
#define WF_LINK_RELEASE      "release"
#define WF_LINK_PAGE_US      "page-us"
#define WF_LINK_KEEP_WAITING "wait"
#define WF_LINK_HOLD_PLACE   "hold-place"
#define WF_LINK_END_HOLD     "end-hold"
#define WF_LINK_BEHIND       "behind"
#define WF_LINK_PLACE        "place"
#define WF_LINK_COUNTED      "counted"
#define WF_LINK_SYMPTOM      "s" // and the row's number, from 0
#define WF_LINK_TEAM         "team"
#define WF_LINK_SERVICE      "service"
// The word of the form that adds a note, and the names of its fields.
#define WF_LINK_NOTE  "note"
#define WF_LINK_ALERT "alert"
#define WF_LINK_TEXT  "text"
// The field of a snooze that has its length.
#define WF_LINK_SECONDS "seconds"
// The word that acknowledges an alert although it was moved or reassigned away from the reader.
#define WF_LINK_TAKE_BACK "back"
// True if the page's only alert was moved or reassigned away from its reader.
bool wf_link_page_was_given_away(const Wf__Delivery *d);
// Returns the answer that a button's word stands for, or UNSPECIFIED.
Wf__Answer wf_link_page_answer(const char *word);
#define WF_LINK_NO_ACTION "needless" // resolves, and says that nothing had to be done

#endif
