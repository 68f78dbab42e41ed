// SPDX-License-Identifier: Apache-2.0
// What a redaction does with each TEXT and BLOB column. Every such column has an entry in tables.c;
// tests/state/redaction/test_classification.c checks that.
#ifndef WF_STATE_REDACTION_TABLES_H
#define WF_STATE_REDACTION_TABLES_H

#include <protobuf-c/protobuf-c.h>
#include <stdbool.h>
#include <stddef.h>

struct wf_text_columns {
    const char *table;
    const char *columns;                    // separated by spaces
    const ProtobufCMessageDescriptor *type; // the stored message; NULL: the value counts as a whole
    bool swept;                             // a redaction changes or reports matches in them
};

// Returns entry i, for the newest schema version. False after the last.
bool wf_text_columns_at(size_t i, struct wf_text_columns *out);

#endif
