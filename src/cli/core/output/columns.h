// SPDX-License-Identifier: Apache-2.0
// The columns of lists, for each type of message: what matters and fits on a line. Constant; any
// thread.
#ifndef WF_CLI_COLUMNS_H
#define WF_CLI_COLUMNS_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>

#include "cli/core/output/text.h"

struct wf_column {
    const char *header; // NULL ends the list
    const char *path;
    bool right;
    const char *otherwise[3]; // paths to show if the ones before are empty; may be NULL
    enum wf_text_time time;
    bool code;         // a gRPC code, shown by its name
    bool method;       // the path of a call, shown by its last part
    const char *empty; // shown if there is no value, where that matters; NULL: nothing
    int beyond;        // do not show a number or milliseconds from -beyond to beyond
    const char *(*instead)(
        const ProtobufCMessage *item); // returns the cell's text, or NULL for the usual one
};

// The columns of one type. A table of them ends with a NULL type.
struct wf_cli_table {
    const ProtobufCMessageDescriptor *type;
    const struct wf_column *columns;
};

// Returns NULL for a type that never appears in a list.
const struct wf_column *wf_columns_of(const ProtobufCMessageDescriptor *type);

#endif
