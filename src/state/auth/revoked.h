// SPDX-License-Identifier: Apache-2.0
// The list of revoked certificates. TLS uses a copy of it (net/tls/revoked.h). The rules:
//
// - A revocation is for one certificate by its serial, or for all of a name by time. Certificates
//   whose "not before" is after the revocation are valid, so that somebody who lost a key can get a
//   new certificate at once.
// - That time is the latest that the cluster ever had, and it is never set back: the clocks may be
//   behind now. Only an admin can say that they had been ahead instead (decision 0135).
// - A node's revocation is never shortened, not even by an admin. Members judge each other by states
//   of different age, so a key that any of them shuts out must stay out.
// - An entry is deleted only when its certificate has expired and the list is full. Earlier would
//   be unsafe: time may have been ahead, and another node's clock may be behind.
// - What was set up with a certificate is orphaned (state/auth/grants.h).
// - Creating a removed user again revokes the certificates from before the removal (from schema 5).
//   Until then they have no role, and need no place in the list.
#ifndef WF_STATE_REVOKED_H
#define WF_STATE_REVOKED_H

#include "state/core/machine.h"

#define WF_REVOKED_COLUMNS "id, serial, kind, name, reason, at, revoked_by, expires_at FROM revoked"

// Returns the current row of a query of WF_REVOKED_COLUMNS, in the arena.
Wf__RevokedCertificate *wf_revoked_row(struct wf_arena *a, sqlite3_stmt *q);

// True if the list has the caller's certificate, by serial or by name.
bool wf_certificate_is_revoked(struct wf_db *db, const Wf__Caller *c);

// Checks that the caller's certificate was compared with the newest list, or has a serial and is not on it.
// Otherwise refuses with ACCESS_CHANGED: the node that accepted the request was behind, and asks again once it
// has caught up.
bool wf_need_certificate(struct wf_op *op);

// Call when the cluster's time was set back from before.
void wf_revoked_set_back(struct wf_op *op, wf_unix_ms before);

// See wf_state_revokes().
bool wf_revocation_names(struct wf_op *op, const Wf__RevokeCertificateRequest *r,
                         char node[WF_NODE_NAME_MAX + 1], char serial[WF_SERIAL_MAX + 1]);

// Records the time of a removal. Requires the user's row in removed_users.
void wf_revoked_note_removal(struct wf_op *op, const char *name);
// Call before a user is created, after all other checks. Refuses if the list is full.
bool wf_revoke_former_certificates(struct wf_op *op, const Wf__User *u);

void wf_certificate_revoke(struct wf_op *op, const Wf__RevokeCertificateRequest *r);

#endif
