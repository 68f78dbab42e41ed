// SPDX-License-Identifier: Apache-2.0
// Converts values of messages to text for people. Pure functions; any thread.
//
// Text from a server is shown without control characters, so that it cannot control the terminal.
#ifndef WF_CLI_TEXT_H
#define WF_CLI_TEXT_H

#include <protobuf-c/protobuf-c.h>

#include "base/buf.h"
#include "base/clock.h"

struct wf_cli_args;

enum wf_text_time {
    WF_TIME_BOTH,     // "2012-06-30 03:18:00Z (3 min ago)"
    WF_TIME_UTC,      // "2012-06-30 03:18:00Z"
    WF_TIME_RELATIVE, // "3 min ago"
    WF_TIME_REACH,    // the same, but a time to come is "now, and 3 h ahead"
};

// Append text with control characters replaced. Newlines become spaces if one_line is set, and stay
// otherwise.
void wf_text_clean(struct wf_buf *out, const char *text, size_t len, bool one_line);

void wf_text_time(struct wf_buf *out, wf_unix_ms t, wf_unix_ms now, enum wf_text_time form);

// Append the time since t or until t: "just now", "3 min ago", "in 2 h".
void wf_text_relative(struct wf_buf *out, wf_unix_ms t, wf_unix_ms now);

// Returns true if the field has its default value (0, "", absent, an empty list).
bool wf_text_is_default(const ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f);

// Append the value of a field: scalars, enums in lower case, times, lists with commas, and an Actor
// by its name.
void wf_text_field(struct wf_buf *out, const ProtobufCMessage *msg,
                   const ProtobufCFieldDescriptor *f, wf_unix_ms now, enum wf_text_time form);

// Find the message and the field at a path with dots. Returns false if a message on the way is
// absent. The path must name a field that exists. If there is a list on the way, its element index
// is used; false past its end.
bool wf_text_find(const ProtobufCMessage *msg, const char *path, size_t index,
                  const ProtobufCMessage **owner, const ProtobufCFieldDescriptor **f);

// Returns the number of elements of a repeated message field, and sets *items to them.
size_t wf_text_list(const ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f,
                    ProtobufCMessage *const **items);
// Returns a singular message field, or NULL.
const ProtobufCMessage *wf_text_sub(const ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f);

// Fill in a template: {incident.id} comes from msg (may be NULL), {INCIDENT} from args. If a value
// is empty, the space or slash before it is removed, too.
void wf_text_fill(struct wf_buf *out, const char *text, const ProtobufCMessage *msg,
                  const struct wf_cli_args *args, wf_unix_ms now);

// The same for a template that is a command: each value becomes one word of the shell.
void wf_text_fill_command(struct wf_buf *out, const char *text, const ProtobufCMessage *msg,
                          const struct wf_cli_args *args, wf_unix_ms now);

// Append text as one word of the shell, with quotes if necessary.
void wf_text_quote(struct wf_buf *out, const char *text);

#endif
