// SPDX-License-Identifier: Apache-2.0
// Which strings of a message a redaction may change. Every string or bytes field of a stored message
// has an entry in text_fields.c; tests/state/redaction/test_classification.c checks that.
#ifndef WF_STATE_TEXT_FIELDS_H
#define WF_STATE_TEXT_FIELDS_H

#include "proto/arena.h"

// In ascending order of what a redaction may change.
enum wf_text_class {
    WF_TEXT_UNCLASSIFIED, // has no entry
    WF_TEXT_UNSTORED,     // set only in responses, and empty wherever its message is stored
    WF_TEXT_NAME,         // never changes: a name, an ID, a fixed format, or Watchfire's own words
    WF_TEXT_SETTING,      // changes in the history, but not in the configuration in use
    WF_TEXT_PROSE,        // written or quoted from a user, a source or a provider; changes anywhere
};

// The field names of one message by class, separated by spaces. unstored may also name a nested
// message, whose fields then need no entry.
struct wf_message_texts {
    const char *message, *prose, *settings, *names, *unstored;
};
extern const struct wf_message_texts wf_message_texts[]; // ends with a NULL message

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

// Returns the class in the newest schema version, for example of "Alert" and "id".
enum wf_text_class wf_text_class_named(const char *message, const char *field);
// Returns the class in that schema version.
enum wf_text_class wf_text_class_of(const struct wf_text_field *f, int schema);

// True if the field is in a list such as " title Cue.alert ".
bool wf_text_field_in(const struct wf_text_field *f, const char *list);

#endif
