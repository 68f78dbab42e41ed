// SPDX-License-Identifier: Apache-2.0
// Checks the header section of an HTTP/1.1 message before a parser reads it, so that no two
// programs can disagree about where a request ends (RFC 9112, sections 2.2, 5 and 6). Pure.
#ifndef WF_HTTP_PRESCAN_H
#define WF_HTTP_PRESCAN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/result.h"
#include "net/http/exchange.h"

enum wf_prescan_state { WF_PRESCAN_MORE, WF_PRESCAN_DONE, WF_PRESCAN_BAD };

// The state of the search for the empty line that ends a section. Initialise with zeros. Set
// trailers for the section after a chunked body, which may be empty.
struct wf_prescan {
    bool trailers;
    size_t at;   // bytes checked; at the end, the section's length
    size_t line; // bytes in the current line
    bool cr;     // the last byte was a CR
    bool begun;  // a non-empty line was found
    const char *why;
};

// Continues the search. data is the whole section so far; bytes checked before are not read again.
// Returns BAD for a single CR or LF, a folded line or a control character; why names the error.
enum wf_prescan_state wf_prescan(struct wf_prescan *p, const uint8_t *data, size_t len);

// Checks the grammar of a whole request head found by wf_prescan(). Returns WF_OK or
// WF_INVALID_ARGUMENT. The rules:
// - The request line is METHOD SP TARGET SP HTTP/1.0 or 1.1.
// - Field names are tokens, directly followed by the colon.
// - HTTP/1.1 needs exactly one Host; 1.0 allows at most one.
// - Content-Length appears at most once and has only digits.
// - Transfer-Encoding is only "chunked", only in 1.1, and never together with Content-Length.
int wf_prescan_request(const char *head, size_t len, struct wf_err *err);
// Checks the grammar of trailer fields.
int wf_prescan_trailers(const char *section, size_t len, struct wf_err *err);

struct wf_head {
    char *method;
    char *target;
    int version; // 10 or 11
    size_t n;    // number of fields in the head; at most room of them were written
};

// Splits a checked request head in place. Strings end with NUL, and field names become lower case.
void wf_head_split(char *head, size_t len, struct wf_head *out, struct wf_header *fields,
                   size_t room);

#endif
