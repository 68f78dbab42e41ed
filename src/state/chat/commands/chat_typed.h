// SPDX-License-Identifier: Apache-2.0
// A chat command while it is carried out, and what its verbs share. The rules are in
// state/chat/commands/chat_commands.h.
#ifndef WF_STATE_CHAT_TYPED_H
#define WF_STATE_CHAT_TYPED_H

#include "state/core/machine.h"

#define WF_BLANKS " \t\r\n"

struct wf_typed {
    struct wf_op *op;
    const Wf__ChatCommand *command;
    const struct wf_verb *verb; // state/chat/commands/chat_verbs.h
    Wf__Channel chat;
    Wf__Command *cmd;    // the user's, which op->cmd points to
    char *rest;          // of the text
    uint64_t channel;    // the incident that has the channel, or had it last; 0: none
    bool own_channel;    // the channel was created for that incident
    const char *implied; // the ID of the incident that the channel has chosen, or NULL
    bool changed;        // the verb has changed the state without wf_typed_ask()
    Wf__AnswerResult *reply;
};

// Adds a line to the reply.
void wf_typed_say(struct wf_typed *t, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
// Returns the reply's card, which it creates if there is none.
Wf__ChatCard *wf_typed_card(struct wf_typed *t);
// Refuses a command that lacks something. usage says what to type.
void wf_typed_refuse(struct wf_typed *t, const char *usage);
// False after refusing, in degraded mode.
bool wf_typed_need_quorum(struct wf_typed *t);
// The copy of degraded mode lacks sitreps and tasks. There, this replies with the brief, which the API
// worker reads from the real state, and returns true.
bool wf_typed_brief_instead(struct wf_typed *t, const Wf__Incident *inc);
bool wf_typed_has_forms(const struct wf_typed *t);
// Answers with that form for the incident, which may be NULL. usage is shown if the form does not open.
// Returns NULL after refusing: with usage in a chat without forms, or because of the user's role.
Wf__ChatForm *wf_typed_form(struct wf_typed *t, const char *name, const Wf__Incident *inc,
                            const char *usage);
// Sets what a form's field holds at first.
void wf_typed_prefill(struct wf_typed *t, const char *name, const char *value);
// Appends an option, unless the list is full. False then.
bool wf_typed_choice(struct wf_typed *t, Wf__ChatChoice ***choices, size_t *n, const char *value,
                     const char *label);

// Returns the command for a button that repeats it. It names the channel's incident, because the reply may be
// shown elsewhere.
const char *wf_typed_repeated(const struct wf_typed *t);

// Takes the next word; "" at the end.
char *wf_typed_word(struct wf_typed *t);
// Returns that word without taking it.
const char *wf_typed_peek(const struct wf_typed *t);
// Returns the text with display names in place of mentions, and without blanks at its end.
char *wf_typed_prose(struct wf_typed *t, const char *text);
// Returns "ALT-42" for "42" and "alt-42".
const char *wf_typed_alert_id(struct wf_typed *t, const char *word);
// Returns "INC-42" for "42" and "inc-42".
const char *wf_typed_incident_id(struct wf_typed *t, const char *word);
// Like wf_typed_user(), but returns NULL after refusing a person who was picked in a form, and is no user.
const char *wf_typed_need_user(struct wf_typed *t, const char *word);
// Returns the user name for a mention or "@name". Any other word is returned as it is.
const char *wf_typed_user(struct wf_typed *t, const char *word);
// Returns the command's first value with that name, or "".
const char *wf_typed_value(const struct wf_typed *t, const char *name);
// Returns all of them, and their number in *n.
const char **wf_typed_values(const struct wf_typed *t, const char *name, size_t *n);

// Carries a request out as the user's. Returns its response, or NULL after refusing.
const void *wf_typed_ask(struct wf_typed *t, Wf__Command__RequestCase which, const void *request);

bool wf_typed_names_incident(const struct wf_typed *t);
// Returns the open incident that has the channel, or NULL.
const Wf__Incident *wf_typed_incident_here(struct wf_typed *t);
// Returns the incident that is meant, or NULL after refusing. Takes its ID from the text.
const Wf__Incident *wf_typed_incident(struct wf_typed *t);

#endif
