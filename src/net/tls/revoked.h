// SPDX-License-Identifier: Apache-2.0
// The list of revoked certificates from the log, and the cluster's time. Every TLS handshake checks
// both. There is one list for the process; the thread that applies the log replaces it as a whole.
// Any thread.
#ifndef WF_TLS_REVOKED_H
#define WF_TLS_REVOKED_H

#include <openssl/x509.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/clock.h"
#include "net/tls/identity.h"

struct wf_revoked;

struct wf_revoked_entry {
    // Lower-case hexadecimal without leading zeros. "": every certificate of that name whose "not
    // before" is `until` or earlier.
    char serial[WF_SERIAL_MAX + 1];
    enum wf_identity_kind kind; // with a serial: WF_ID_NONE means any name
    char name[WF_USER_NAME_MAX + 1];
    wf_unix_ms until;
    bool told; // only other nodes say so
};

// Writes a certificate's serial in that form. False if it is longer than any on the list.
bool wf_certificate_serial(const X509 *cert, char out[WF_SERIAL_MAX + 1]);

struct wf_revoked *wf_revoked_new(void); // NULL: out of memory
void wf_revoked_free(struct wf_revoked *r);

// Replaces the list. entries must come from malloc(); r takes ownership. Of two for one name the later time counts.
void wf_revoked_set(struct wf_revoked *r, struct wf_revoked_entry *entries, size_t n);
// Encodes entries as nodes send them to each other. For each: u8 length and the serial, u8 length
// and the name, u8 kind, u64 until, little-endian.
void wf_revoked_pack(const struct wf_revoked_entry *entries, size_t n, struct wf_buf *out);
// Decodes entries. The caller frees *entries with free(). Returns WF_INVALID_ARGUMENT if the bytes
// are not a list or the list is too long, WF_RESOURCE_EXHAUSTED if memory runs out.
int wf_revoked_unpack(const uint8_t *data, size_t len, struct wf_revoked_entry **entries,
                      size_t *n);
// Returns a number that changes after each wf_revoked_set() and when the time becomes known. Open
// connections must then be checked again.
uint64_t wf_revoked_version(const struct wf_revoked *r);
bool wf_revoked_has(struct wf_revoked *r, const X509 *cert, const struct wf_identity *id);
// Says on whose word the certificate that id was read from is revoked.
enum wf_revoked_by { WF_REVOKED_NOT, WF_REVOKED_TOLD, WF_REVOKED_HERE };
enum wf_revoked_by wf_revoked_by(struct wf_revoked *r, const struct wf_identity *id);

// Refuses these nodes, whatever the log says, until the next call. Each is a node's name, for all
// of its certificates, or the serial number of one certificate, in hexadecimal. They come from this
// node's configuration and are copied. A cluster without a leader can revoke nothing, and a thief
// who has a member's key can keep it without one.
void wf_revoked_refuse_nodes(struct wf_revoked *r, char *const *nodes, unsigned n);

// Makes wf_revoked_has() true for all certificates of a CA that a rotation has dropped, so that open
// connections end. This replaces the previous CA: new handshakes go by the CA file.
void wf_revoked_drop_ca(struct wf_revoked *r, X509 *ca);

// True if a node of that name is refused, or was revoked by its name. *until is then the latest
// "not before" that is refused; INT64_MAX: any.
bool wf_revoked_has_node(struct wf_revoked *r, const char *name, wf_unix_ms *until);

// An error with the reason CERTIFICATE_REFUSED has these words if the peer has our certificate on its list.
#define WF_ALERT_REVOKED "certificate revoked"

// Sets the cluster's time. Call this regularly. 0, the initial value: not known.
void wf_revoked_set_time(struct wf_revoked *r, wf_unix_ms now);
// Says by how much the true time may be later (or, if negative, earlier) than the cluster's. Only
// links between nodes get the benefit of that doubt: they bring the clocks that end it.
void wf_revoked_set_doubt(struct wf_revoked *r, int64_t ms);
// Returns the time that decides whether a certificate has expired: the cluster's time, or this
// machine's while the cluster's is not known. r may be NULL: a client has only its own clock.
wf_unix_ms wf_revoked_time(const struct wf_revoked *r, bool node_link);
// Returns true if the certificate's "not before" is so far in the future that a revocation of all
// certificates of its name would miss it. Returns false while the time is not known, or r is NULL.
bool wf_revoked_misses(const struct wf_revoked *r, const X509 *cert, bool node_link);

#endif
