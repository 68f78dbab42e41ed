// SPDX-License-Identifier: Apache-2.0
// What a node and its parser process, `watchfire --parser KIND`, say to each other (decision 0180).
//
// They share a socket, which is the process's standard input. A frame is a 32-bit length and that many
// bytes. The process first sends a greeting, and then one response for each request.
//
// During an upgrade, a node starts the next version's binary. Never change a kind's format: add a kind.
#ifndef WF_PARSER_PROTOCOL_H
#define WF_PARSER_PROTOCOL_H

#include "base/arena.h"
#include "base/buf.h"
#include "base/limits/parser.h"
#include "base/result.h"

#define WF_PARSER_FLAG "--parser"
// The greetings, with and without a seccomp filter.
#define WF_PARSER_CONFINED   "confined"
#define WF_PARSER_UNCONFINED "unconfined"

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define WF_PARSER_SANITIZED 1
#elif defined(__has_feature)
#define WF_PARSER_SANITIZED (__has_feature(address_sanitizer) || __has_feature(thread_sanitizer))
#else
#define WF_PARSER_SANITIZED 0
#endif

enum wf_document_kind {
    // The text -> its HTML and its plain text, each followed by a NUL.
    WF_DOCUMENT_MARKDOWN,
    // A byte that is 1 to include the body, and the email -> the fields subject, from, address, text.
    WF_DOCUMENT_EMAIL,
    // The time (64 bits) and a ParseHolidaysRequest -> a status and a ParseHolidaysResponse.
    WF_DOCUMENT_HOLIDAYS,
    // The time and a PreviewImportRequest -> a status, a report and a setup (config/code/setup_transfer.h).
    WF_DOCUMENT_IMPORT,
    WF_DOCUMENT_KINDS
};

struct wf_document_limits {
    const char *kind; // on the command line
    unsigned cpu_ms, memory_mib;
};

struct wf_document_limits wf_document_limits(enum wf_document_kind kind);

// A field is a 32-bit length and that many bytes.
void wf_parser_put_field(struct wf_buf *out, const void *data, size_t len);
void wf_parser_put_text(struct wf_buf *out, const char *text);
struct wf_bytes wf_parser_get_field(struct wf_reader *r);
// Returns valid UTF-8. If the field is cut off or the arena is full, fails the reader and returns "".
const char *wf_parser_get_text(struct wf_reader *r, struct wf_arena *a);

// A status says whether the parser accepts a file. refusal is NULL if it does.
void wf_parser_put_status(struct wf_buf *out, const struct wf_err *refusal);
// Returns WF_OK or INVALID_ARGUMENT. If the status is malformed, fails the reader and returns WF_OK.
int wf_parser_get_status(struct wf_reader *r, struct wf_arena *a, struct wf_err *err);

#endif
