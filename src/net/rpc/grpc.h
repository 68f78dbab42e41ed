// SPDX-License-Identifier: Apache-2.0
// Texts in gRPC's headers and trailers (grpc/doc/PROTOCOL-HTTP2.md). Pure functions, any thread.
#ifndef WF_RPC_GRPC_H
#define WF_RPC_GRPC_H

#include <stdbool.h>
#include <stdint.h>

#include "base/buf.h"

// Parses a timeout such as "250m": one to eight digits and a unit (H, M, S, m, u, n). *ns is in
// nanoseconds; larger values become the maximum. Returns WF_OK or WF_INVALID_ARGUMENT.
int wf_grpc_timeout_parse(const char *s, uint64_t *ns);

enum { WF_GRPC_TIMEOUT_SIZE = 16 };
// Writes a timeout in the finest unit that fits in eight digits, rounded down. Returns out.
char *wf_grpc_timeout_format(uint64_t ns, char out[WF_GRPC_TIMEOUT_SIZE]);

// Appends text for grpc-message: UTF-8, percent-encoded.
int wf_grpc_message_put(struct wf_buf *out, const char *text);
// Decodes a grpc-message in place. Invalid escapes stay as they are; bytes that are not UTF-8
// become '?'.
void wf_grpc_message_decode(char *text);

// The detail of a google.rpc.Status: a packed message of the type with that full name. The Status
// is sent in grpc-status-details-bin, as base64.
struct wf_detail {
    const char *type;
    const uint8_t *data;
    size_t len;
};
int wf_grpc_details_put(struct wf_buf *out, int code, const char *msg,
                        const struct wf_detail *detail);
// Finds the detail of that type in the header's value. Its bytes are in memory of *scratch. False
// if there is none.
bool wf_grpc_details_find(const char *value, const char *type, struct wf_buf *scratch,
                          struct wf_detail *out);

#endif
