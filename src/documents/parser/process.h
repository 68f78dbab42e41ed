// SPDX-License-Identifier: Apache-2.0
// Starts a parser process, and exchanges frames with it (documents/parser/protocol.h). A response is untrusted
// input. These functions block, so no event loop may call them. One thread for each process.
#ifndef WF_PARSER_PROCESS_H
#define WF_PARSER_PROCESS_H

#include <stdatomic.h>
#include <sys/types.h>

#include "documents/parser/protocol.h"

enum wf_parse_outcome {
    WF_PARSE_OK,
    WF_PARSE_TOO_COMPLEX, // the document exceeded a limit, or crashed the process
    WF_PARSE_INTERRUPTED, // the process timed out or was killed, or the caller stopped it
    WF_PARSE_NOT_STARTED, // the binary is missing, or sent no greeting
};

// The caller sets the first three fields, and zeroes the others.
struct wf_parser {
    enum wf_document_kind kind;
    const atomic_bool *stop; // may be NULL
    const char *program;     // NULL: wf_parser_find()
    const char *failure;     // static text that explains the last failure
    bool unconfined;         // the process has no seccomp filter
    pid_t pid;               // 0: no process is running
    int socket;
};

// Returns the watchfire binary beside the running binary, in ../bin or in PATH, or NULL. g_free() it.
char *wf_parser_find(void);

// Starts the process if necessary, and replaces the contents of response. A response above the buffer's
// maximum is WF_PARSE_TOO_COMPLEX. After a failure, the process is gone.
enum wf_parse_outcome wf_parser_ask(struct wf_parser *p, struct wf_bytes request,
                                    struct wf_buf *response);

// Kills the process, if it is running.
void wf_parser_close(struct wf_parser *p);

#endif
