// SPDX-License-Identifier: Apache-2.0
// Reads the list of people, teams, schedules and services that a chat command pages. Requires schema 10.
#ifndef WF_STATE_CHAT_TARGETS_H
#define WF_STATE_CHAT_TARGETS_H

#include "base/limits/alerts.h"
#include "state/chat/commands/chat_typed.h"

struct wf_targets {
    size_t n;
    const char *all[WF_TARGETS_MAX + 1]; // one too many, for the request to refuse
};

// Appends a target such as "user:ada", unless the list has it or is full.
void wf_targets_add(struct wf_targets *list, const char *target);

// These return false after refusing, or after asking which of several is meant.

// Reads a text that has only names, with commas, blanks or "and" between them.
bool wf_typed_read_targets(struct wf_typed *t, const char *text, struct wf_targets *list);
// Takes the names with which the command goes on, and leaves the sentence after them. Only a comma, "and", a mention,
// "@" or "KIND:" begins a further name.
bool wf_typed_take_targets(struct wf_typed *t, struct wf_targets *list);

#endif
