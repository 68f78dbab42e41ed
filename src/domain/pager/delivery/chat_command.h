// SPDX-License-Identifier: Apache-2.0
// The parts of a ChatCommand that both the API worker and the state machine read: named values, and
// mentions of people. Pure functions, any thread; the arena must be one that does not fail.
//
// A mention is "<@MEMBER>" or "<@MEMBER|label>", where MEMBER is the address of a contact method.
#ifndef WF_PAGER_CHAT_COMMAND_H
#define WF_PAGER_CHAT_COMMAND_H

#include "base/arena.h"
#include "base/clock.h"
#include "watchfire/internal/v1/chat.pb-c.h"

enum {
    WF_CHAT_CHOICES_MAX = 100, // Slack's limit for a menu
    WF_CHAT_BUTTON_MAX = 2000, // and for a button's command
    WF_CHAT_FIELD_MAX = 3000,  // and for a form's text field
};

// Returns the first value with that name, or "".
const char *wf_chat_value(Wf__ChatValue *const *values, size_t n, const char *name);
// Appends a value, unless it is empty. The strings are borrowed.
void wf_chat_value_add(struct wf_arena *a, Wf__ChatValue ***values, size_t *n, const char *name,
                       const char *value);

// Returns the member if the whole word is a mention, and otherwise NULL.
const char *wf_mention_member(struct wf_arena *a, const char *word);

// Returns the member's name, or NULL if the member is unknown.
typedef const char *wf_mention_name(void *ctx, const char *member);
// Replaces each mention with the member's name, or else with its label. name_of may be NULL.
char *wf_mentions_replace(struct wf_arena *a, const char *text, wf_mention_name *name_of,
                          void *ctx);

// Returns the command for a choice in a button's menu. Usually the choice follows the button's command. In an alert's menu,
// that is the alert's ID, and the choice is the verb. Mattermost's proof covers only the ID, so any other choice than one
// word gives "".
const char *wf_chat_menu_command(struct wf_arena *a, const char *command, const char *choice);

// The state machine knows no reader's time zone. So a reply has this placeholder for a time, to the minute.
const char *wf_chat_time(struct wf_arena *a, wf_unix_ms at);
// Replaces each placeholder with what word() returns for its time.
const char *wf_chat_times_replace(struct wf_arena *a, const char *text,
                                  const char *(*word)(void *ctx, wf_unix_ms at), void *ctx);

// A period in a command's text, which the API worker has read in the sender's time zone.
struct wf_chat_period {
    wf_unix_ms from, until;
    bool has_end; // otherwise the text names only a day or a time, and until is the end of that day
};

// Appends a value which says that the first length bytes of rest, the end of the command, are that period.
void wf_chat_period_add(struct wf_arena *a, Wf__ChatValue ***values, size_t *n, const char *rest,
                        size_t length, struct wf_chat_period period);
// Returns the length of the period with which rest begins, or 0.
size_t wf_chat_period_at(Wf__ChatValue *const *values, size_t n, const char *rest,
                         struct wf_chat_period *out);

// Typed before a command, it lets a server without a quorum send the post.
#define WF_CHAT_CONFIRM "without-quorum"

#endif
