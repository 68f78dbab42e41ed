// SPDX-License-Identifier: Apache-2.0
// The words of a page. They contain what outsiders wrote, and are escaped for no format. Pure
// functions, any thread; the arena must be one that does not fail.
#ifndef WF_NOTIFY_MESSAGE_H
#define WF_NOTIFY_MESSAGE_H

#include <stdbool.h>

#include "base/arena.h"
#include "watchfire/internal/v1/pager.pb-c.h"

struct wf_wording {
    const char *title; // one line: "ALT-4 Runtime, critical: disk full"
    const char *text;  // lines below it: why you, how to answer, the runbook. May be empty
    const char *link;  // where to answer, or ""
    const char
        *button;      // "Acknowledge", "Accept" or "Stop paging"; NULL: there is nothing to answer
    const char *duty; // "Review handoff": the main button, which opens the incident; or NULL
    bool urgent;      // worth waking somebody
    bool repeat;      // an earlier attempt may have arrived, and the title says so
};

// link is the page's, or "". Requires d->page.
struct wf_wording wf_message_words(struct wf_arena *a, const Wf__Delivery *d, const char *link);
// The parts of a push notification's title. A phone shows only its start, so the problem comes first.
struct wf_push_title {
    const char *problem; // "disk full"
    const char *context; // "ALT-4 Runtime, critical", or ""
    const char *marks;   // " [no quorum, region fra] (may be a repeat)", or ""
    const char *whole;   // problem and context as one sentence
    bool abridged;       // the problem is only a notice's subject, so the body needs the sentence
};
struct wf_push_title wf_message_push_title(struct wf_arena *a, const Wf__Delivery *d);
// Where a post in a chat channel leads. Both are NULL if it has no alert or incident, or if
// console_url is NULL.
struct wf_chat_link {
    const char *label; // "Open INC-4"
    const char *url;
};
struct wf_chat_link wf_message_chat_link(struct wf_arena *a, const Wf__Delivery *d,
                                         const char *console_url);
// Adds the link to the console, if the page needs one in its text. console_url may be NULL.
void wf_message_add_console_link(struct wf_arena *a, struct wf_wording *w, const Wf__Delivery *d,
                                 const char *console_url);
// Drops the line that sends the reader to the console to acknowledge, for a page that has a button.
void wf_message_drop_console_hint(struct wf_arena *a, struct wf_wording *w);
// Returns the runbook of an alert or a CLUSTER page, or "". Watchfire's own are served beside link.
const char *wf_message_runbook(struct wf_arena *a, const Wf__Delivery *d, const char *link);
// Returns "4790: Cache tax rates (Tomas Berg, 14 min before the alert)", or "".
const char *wf_message_last_change(struct wf_arena *a, const Wf__Delivery *d);
// True if the page shows an alert in a chat channel.
bool wf_message_is_card(const Wf__Delivery *d);
// Returns one SMS, with link and reply codes where the country allows them. It is in the GSM
// alphabet if that keeps it readable, and else fits three UCS-2 segments.
const char *wf_message_sms(struct wf_arena *a, const Wf__Delivery *d, const char *link);
// Returns what a call says. keys is true if the keys that the person presses reach us.
const char *wf_message_speech(struct wf_arena *a, const Wf__Delivery *d, bool keys);
// Its two parts: what has happened; and why this person is called, and which keys to press.
const char *wf_message_spoken_title(struct wf_arena *a, const Wf__Delivery *d);
const char *wf_message_spoken_help(struct wf_arena *a, const Wf__Delivery *d, bool keys);

// Returns the alert's title, which is never empty.
const char *wf_message_summary(const Wf__Alert *m);
const char *wf_message_severity(Wf__AlertSeverity s); // "critical"

// Returns the region that sends the page without a quorum, or "".
const char *wf_message_no_quorum(const Wf__Page *p);

#endif
