// SPDX-License-Identifier: Apache-2.0
// Messages that a node has signed. Other nodes can pass them on. A signed message is valid as long
// as the signer's certificate is, even while the signer is away. Pure, except for the list of
// revoked certificates and the time. Any thread.
//
// Bytes, integers little-endian: u32 length and the words (the content), u32 length and the
// certificates (DER, the signer's first), then the signature over all of that.
#ifndef WF_TLS_SIGNED_H
#define WF_TLS_SIGNED_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "net/tls/tls.h"

// Appends the words, signed with t's key. t must have a certificate.
int wf_signed_make(struct wf_tls *t, const uint8_t *words, size_t len, struct wf_buf *out,
                   struct wf_err *err);

// Checks a signed message. Sets *words to its content, which points into data, and by to the
// signer. Returns WF_PERMISSION_DENIED unless the signature is right and the certificate belongs to
// a node of t's cluster, is valid now and is not revoked. If only the dates are wrong it returns
// WF_UNAUTHENTICATED with the reason CERTIFICATE_EXPIRED.
int wf_signed_read(struct wf_tls *t, const uint8_t *data, size_t len, const uint8_t **words,
                   size_t *words_len, struct wf_identity *by, struct wf_err *err);

#endif
