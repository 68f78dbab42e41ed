// SPDX-License-Identifier: Apache-2.0
// Has a parser process read the file in a call's request. For jobs of WF_POOL_FILES.
// No error of these functions makes a client try another node.
#ifndef WF_API_SERVICES_FILES_H
#define WF_API_SERVICES_FILES_H

#include "api/core/pool_call.h"
#include "documents/parser/protocol.h"

struct wf_parsed_file {
    struct wf_reader result; // untrusted
    struct wf_arena arena;   // has a limit; for what is decoded from the result
    struct wf_buf response;
};

// kind is WF_DOCUMENT_HOLIDAYS or WF_DOCUMENT_IMPORT. Errors go into the job. Always free *out.
int wf_parse_file(struct wf_pool_call *c, enum wf_document_kind kind, wf_unix_ms now,
                  struct wf_parsed_file *out);
void wf_parsed_file_free(struct wf_parsed_file *f);

// Fails the job because the result cannot be decoded.
int wf_parsed_file_invalid(struct wf_pool_call *c);

#endif
