// SPDX-License-Identifier: Apache-2.0
// Prints responses by their message descriptors: a list as a table, a single message as a card, or
// the whole response as JSON or YAML. One thread.
#ifndef WF_CLI_PRINT_H
#define WF_CLI_PRINT_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>
#include <stdio.h>

#include "base/clock.h"
#include "base/result.h"
#include "net/rpc/schema.h"
#include "watchfire/v1/common.pb-c.h"

enum wf_print_format { WF_PRINT_HUMAN, WF_PRINT_JSON, WF_PRINT_YAML };

struct wf_printer {
    FILE *out;
    enum wf_print_format format;
    const struct wf_schema *schema; // for JSON and YAML
    wf_unix_ms now;
    unsigned width; // of the terminal; 0: no terminal, no wrapping
    bool color;
};

// Print the whole message in the printer's format. view (may be NULL) names the field that people
// see.
int wf_print(const struct wf_printer *p, const ProtobufCMessage *msg, const char *view,
             struct wf_err *err);

// Print for people, whatever the format is. A list becomes a table with the columns of its type, or
// "none" if it is empty. A message becomes "Label: value" lines, without empty fields.
void wf_print_list(const struct wf_printer *p, const ProtobufCMessage *msg,
                   const ProtobufCFieldDescriptor *list, unsigned indent);
void wf_print_named_list(const struct wf_printer *p, const ProtobufCMessage *msg, const char *list,
                         unsigned indent);
void wf_print_card(const struct wf_printer *p, const ProtobufCMessage *msg, unsigned indent);

// Print an empty line and a title, which is bold at a terminal.
void wf_print_heading(const struct wf_printer *p, const char *title);

// Print "  label  text". Further lines of the text are aligned with the first one. If label is
// NULL, only the text is printed.
void wf_print_section(const struct wf_printer *p, const char *label, const char *text);

enum { WF_PRINT_STALE_MAX = 160 };
// Write "(stale: as fra-1 had it 3 min ago)" and a newline, or "" if the data is certainly the
// newest.
void wf_print_stale(const struct wf_printer *p, const Wf__ReadInfo *read,
                    char line[WF_PRINT_STALE_MAX]);
// Print this line if the response may not be the newest.
void wf_print_staleness(const struct wf_printer *p, const ProtobufCMessage *msg);

// Print the values at a path with dots, one per line, as -q does.
void wf_print_id(const struct wf_printer *p, const ProtobufCMessage *msg, const char *path);

// Print JSON on one line, for streams.
int wf_print_json_line(const struct wf_printer *p, const ProtobufCMessage *msg, struct wf_err *err);

#endif
