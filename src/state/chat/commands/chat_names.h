// SPDX-License-Identifier: Apache-2.0
// Finds people and resources by what a chat user types: an ID, a display name, or KIND:ID. Before schema 10, it finds
// nothing, and callers take a single word as an ID.
//
// - Only ASCII letters match in either case, because nodes may have different Unicode tables.
// - The longest name wins. Among names of one length, an ID that is typed exactly wins.
// - A name may have "@" before it, or quotes around it. A blank matches a hyphen in an ID.
#ifndef WF_STATE_CHAT_NAMES_H
#define WF_STATE_CHAT_NAMES_H

#include "state/chat/commands/chat_typed.h"

enum wf_findable {
    WF_FIND_PEOPLE = 1,
    WF_FIND_TEAMS = 2,
    WF_FIND_SCHEDULES = 4,
    WF_FIND_SERVICES = 8,
    WF_FIND_POLICIES = 16,
};

enum { WF_MEANINGS_MAX = 8 };

struct wf_meaning {
    enum wf_findable kind;
    const char *id, *shown;
    size_t length; // of the name in the text
    bool exact;    // the text has its ID, letter for letter
};

struct wf_meanings {
    size_t n;
    bool more; // than fit
    struct wf_meaning all[WF_MEANINGS_MAX];
};

// Returns what the name at the beginning of the text can mean. kinds is a sum of wf_findable.
struct wf_meanings wf_typed_meanings(struct wf_typed *t, const char *text, unsigned kinds);
// The same if the name must be the whole text.
struct wf_meanings wf_typed_whole_meanings(struct wf_typed *t, const char *text, unsigned kinds);
// Returns "team:payments".
const char *wf_meaning_target(struct wf_arena *a, const struct wf_meaning *m);
// Rejects the command, and asks which is meant. Each answer is a button that repeats the command with KIND:ID.
void wf_typed_ask_which(struct wf_typed *t, const char *text, const struct wf_meanings *found);
// True if the command comes from such a button.
bool wf_typed_answers_which(const struct wf_typed *t);

// Takes a name from the command's text, or else a word.
const char *wf_typed_take_name(struct wf_typed *t, unsigned kinds);
// Returns the ID for a name. An unknown word is returned as it is, for the request to refuse. NULL after refusing or asking.
const char *wf_typed_need_id(struct wf_typed *t, const char *name, enum wf_findable kind);

// Returns the length of the mention at the beginning of the text, or 0. In Mattermost, that is a known "@name".
size_t wf_typed_mention_length(struct wf_typed *t, const char *text);
// True if the command's text goes on with a mention, "@" or a person's name.
bool wf_typed_names_person(struct wf_typed *t);
// Like wf_typed_take_name() and wf_typed_need_id(), and they also accept a mention.
const char *wf_typed_take_person(struct wf_typed *t);
const char *wf_typed_need_person(struct wf_typed *t, const char *name);
// Does both.
const char *wf_typed_take_user(struct wf_typed *t);

#endif
