// SPDX-License-Identifier: Apache-2.0
// The words of a message for push apps, chat services and programs, from domain/wording/page_facts.h.
// They contain what outsiders wrote, and are escaped for no format. Pure functions, any thread; the
// arena must be one that does not fail.
#ifndef WF_NOTIFY_MESSAGE_H
#define WF_NOTIFY_MESSAGE_H

#include <stdbool.h>

#include "base/arena.h"
#include "domain/pager/delivery/chat_post.h"
#include "domain/wording/page_facts.h"

struct wf_wording {
    const char *title; // one line: "disk full: db-3 (ALT-4 Runtime, critical)"
    const char *text;  // lines below it: the details, how to answer, the runbook. May be empty
    const char *link;  // where to answer, or ""
    // "Acknowledge", "Acknowledge all 40", "Accept" or "Stop paging"; NULL: there is nothing to answer
    const char *button;
    const char *duty;      // "Review handoff": the main button, which opens the incident; or NULL
    bool urgent;           // worth waking somebody
    bool silent;           // its recipient may be asleep, so it should make no sound at all
    bool repeat;           // an earlier attempt may have arrived, and the title says so
    struct wf_facts facts; // of a message about an alert
    unsigned in_title;     // the kinds of facts that the title has. The text has the others
};

// link is the page's, or "". Requires d->page.
struct wf_wording wf_message_words(struct wf_arena *a, const Wf__Delivery *d, const char *link);
// Returns w->text without the facts of those kinds, for a medium that shows them in another way.
const char *wf_wording_without(struct wf_arena *a, const struct wf_wording *w, unsigned kinds);
// Returns the fact of that kind if it is a web address, or NULL.
const struct wf_fact *wf_wording_link(const struct wf_wording *w, enum wf_fact_kind kind);
// Returns the kinds of facts to leave out where a link can have no name. The alert's own page has a
// button for the sender's link, which often is a query of hundreds of characters.
unsigned wf_wording_long_links(const struct wf_wording *w);

// The parts of a push notification's title. A phone shows only its start, so the problem comes first.
struct wf_push_title {
    const char *problem; // "disk full"
    const char *context; // "ALT-4 Runtime, critical", or ""
    const char *marks;   // " [no quorum, region fra] (may be a repeat)", or ""
    const char *whole;   // problem and context as one sentence
    bool abridged;       // the problem is only a notice's subject, so the body needs the sentence
};
struct wf_push_title wf_message_push_title(struct wf_arena *a, const Wf__Delivery *d,
                                           const struct wf_facts *facts);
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

// True if the message asks its recipient to answer an alert or a request.
bool wf_message_is_page(const Wf__Delivery *d);
// Returns the first line of a message, with the marks for no quorum and for a possible repeat.
const char *wf_message_marked(struct wf_arena *a, const Wf__Page *p, const char *line);
// Returns "Ada resolved ALT-4: disk full: db-3. 1 more is open." for the facts of a notice. room is
// for the problem and its subject.
const char *wf_message_notice(struct wf_arena *a, const struct wf_facts *facts, size_t room);
// Returns the region that sends the page without a quorum, or "".
const char *wf_message_no_quorum(const Wf__Page *p);

#endif
