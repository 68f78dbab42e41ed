// SPDX-License-Identifier: Apache-2.0
// What the parser process does for each kind of document. documents/parser/protocol.h has the formats.
#ifndef WF_CLI_PARSER_DOCUMENTS_H
#define WF_CLI_PARSER_DOCUMENTS_H

#include "documents/parser/protocol.h"

struct wf_document_parser {
    // Runs before the process is confined, and before it reads any input. May be NULL.
    void (*prepare)(void);
    // A NUL follows the request's bytes.
    void (*parse)(struct wf_reader request, struct wf_arena *a, struct wf_buf *response);
};

extern const struct wf_document_parser wf_document_parsers[WF_DOCUMENT_KINDS];

#endif
