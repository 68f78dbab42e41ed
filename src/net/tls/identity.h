// SPDX-License-Identifier: Apache-2.0
// The identity in a certificate: the SPIFFE URI in its subject alternative name,
// spiffe://CLUSTER/node/NAME, .../user/NAME or .../service/NAME. A plain value; any thread.
#ifndef WF_TLS_IDENTITY_H
#define WF_TLS_IDENTITY_H

#include "base/clock.h"
#include "base/limits.h"
#include "base/result.h"

enum wf_identity_kind {
    WF_ID_NONE,
    WF_ID_NODE,
    WF_ID_USER,
    WF_ID_SERVICE,
    WF_ID_REVOKED, // the certificate of an open connection was revoked or has ended: it has no rights
};

struct wf_identity {
    enum wf_identity_kind kind;
    char cluster[WF_NODE_NAME_MAX + 1];
    char name[WF_USER_NAME_MAX + 1];
    // Of the certificate, if it was read from one. The serial is as net/tls/revoked.h has it.
    char serial[WF_SERIAL_MAX + 1];
    wf_unix_ms begins, ends;
};

// Parses such a URI, without anything before or after. Names have 1 to 63 bytes: lower-case
// letters, digits, '-', '_' and '.'. Returns WF_OK or WF_INVALID_ARGUMENT.
int wf_identity_parse(const char *uri, struct wf_identity *out, struct wf_err *err);

// Writes the URI (at most 200 bytes with its NUL).
void wf_identity_format(const struct wf_identity *id, char out[200]);

#endif
