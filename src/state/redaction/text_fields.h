// SPDX-License-Identifier: Apache-2.0
// Which strings of a message a redaction may change. A new field with users' text needs an entry in
// text_fields.c.
#ifndef WF_STATE_TEXT_FIELDS_H
#define WF_STATE_TEXT_FIELDS_H

#include "proto/arena.h"

enum wf_text_class {
    WF_TEXT_NAME,    // identifies something or somebody, and never changes
    WF_TEXT_SETTING, // changes in the history, but not in the configuration in use
    WF_TEXT_PROSE,
};

struct wf_text_field {
    ProtobufCMessage *message;
    const char *name;
    const char **value;
    const char *path; // empty unless the walk has an arena
};

struct wf_text_walk {
    void (*visit)(void *ctx, const struct wf_text_field *f);
    void *ctx;
    struct wf_arena *paths; // may be NULL
};

// Visits all non-empty strings, also in nested messages. prefix begins their paths.
void wf_text_walk(const struct wf_text_walk *walk, ProtobufCMessage *m, const char *prefix);

enum wf_text_class wf_text_class_of(const struct wf_text_field *f);

// True if the field is in a list such as " title Cue.alert ".
bool wf_text_field_in(const struct wf_text_field *f, const char *list);

#endif
