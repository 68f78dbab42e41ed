// SPDX-License-Identifier: Apache-2.0
// The table of chat commands. A row serves the typed command, its help, its entry in an alert's menu, its form, and
// its button on a page's personal link.
// The look-ups are pure, for any thread.
#ifndef WF_STATE_CHAT_VERBS_H
#define WF_STATE_CHAT_VERBS_H

#include "domain/pager/delivery/chat_form.h"
#include "state/chat/commands/chat_typed.h"

enum wf_verb_access {
    WF_VERB_WRITES,
    WF_VERB_READS,
    WF_VERB_READS_IF_BARE, // it only reads if nothing but an incident's ID follows it
};

// The part of the help that lists a command.
enum wf_verb_topic { WF_VERB_UNLISTED, WF_VERB_ALERTS, WF_VERB_SHIFTS, WF_VERB_INCIDENTS };

// What the command is about when a personal link runs it.
enum wf_verb_link {
    WF_VERB_NOT_ON_LINK,
    WF_VERB_LINK_ALERT, // one of the page's alerts; the link shows the row's label and form
    WF_VERB_LINK_OFFER, // the role that the page offers
};

struct wf_verb {
    const char *name;
    void (*run)(struct wf_typed *t);
    enum wf_verb_topic topic;
    const char *usage, *summary;
    int since; // the schema version that introduced it, or 0
    enum wf_verb_access access;
    // The copy of degraded mode lacks what it reads, so it would answer wrongly, or open a form in vain.
    bool needs_quorum;
    bool takes_periods;   // the API worker reads the days and times in its text
    const char *example;  // for its help, or NULL
    const char *synonyms; // words for which the help suggests it, with spaces; or NULL
    // Of two rows with one name, the first is meant if the next word begins with one of these prefixes. Or NULL.
    const char *about;
    const struct wf_chat_form *form; // or NULL
    // Its entry in an alert's menu, or NULL. That runs the name with the alert's ID.
    const char *label;
    // False if the menu omits the entry for this open alert. NULL: it never does.
    bool (*applies)(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);
    enum wf_verb_link on_link;
};

// Returns NULL after the last row.
const struct wf_verb *wf_verb_at(size_t i);
// Returns the row for a command such as "ack ALT-42", or NULL.
const struct wf_verb *wf_verb_find(const char *text, int schema);
// True if the command changes nothing. That includes the help, and commands that do not exist.
bool wf_verb_only_reads(const char *text, int schema);
// True if the command acknowledges, snoozes, escalates or resolves an alert, or answers the offer of a role.
bool wf_verb_answers_page(const char *text, int schema);

#endif
