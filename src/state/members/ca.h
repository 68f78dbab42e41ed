// SPDX-License-Identifier: Apache-2.0
// The replicated CA, its rotation, and what the members report of their certificates. The rules:
//
// - At most two CAs are trusted. A new CA issues nothing until all members have reported that they
//   trust it.
// - If the old CA allows no intermediates, or its key is lost, no cross certificate can keep its
//   clients working. Nodes then keep certificates of the old CA until an admin drops it.
// - The old CA is retired, and its key deleted, only when all members have a certificate of the new CA.
// - The key is the column cluster_cas.sealed_key, sealed under WF_CA_KEY_LABEL; NULL: there is none.
#ifndef WF_STATE_CA_H
#define WF_STATE_CA_H

#include "base/arena.h"
#include "state/state.h"

// No provider can have this name.
#define WF_CA_KEY_LABEL "CA key"
enum { WF_CA_PROBLEM_MAX = 400, WF_CA_RENEWAL_DAYS = 365, WF_CA_RENEWAL_DAYS_MAX = 3650 };

struct wf_op;

void wf_ca_set_storage(struct wf_op *op, const Wf__SetCaStorageRequest *r);
void wf_ca_add(struct wf_op *op, const Wf__AddCaCommand *c);
void wf_ca_drop(struct wf_op *op, const Wf__DropCaRequest *r);
void wf_ca_renew(struct wf_op *op, const Wf__RenewCertificatesRequest *r);
void wf_ca_report(struct wf_op *op, const Wf__CaReportCommand *c);

// A trusted CA.
struct wf_ca {
    const Wf__ClusterCa *shown;
    struct wf_bytes sealed_key;    // empty: lost
    const char *cross_certificate; // or ""
    bool chains;                   // see CaRecord
};

struct wf_ca_state {
    Wf__GetCaResponse shown;
    // The first is NULL unless the key is replicated, and the second outside a rotation.
    const struct wf_ca *newest, *old;
    const struct wf_ca *for_nodes, *for_users; // which of these issues certificates
    const char *chain;                         // the PEM that follows a new node certificate, or ""
    const char *retired;                       // the retired CAs as PEM, or ""
    const char *admin;                         // the user in the servers' admin/, or ""
    bool managed;     // a server has reported, so this is no pure `watchfire init` cluster
    bool can_advance; // the next report moves the rotation on
};

// Fills *out, in an arena that cannot fail. *out is empty before schema 4, and after an error.
int wf_state_ca(struct wf_state_reader *r, struct wf_arena *a, struct wf_ca_state *out,
                struct wf_err *err);
// Returns the entry of a member, or NULL.
const Wf__MemberCertificate *wf_ca_member(const struct wf_ca_state *s, const char *node);
// True if no member can issue certificates, and no admin has chosen that.
bool wf_ca_has_no_holder(const struct wf_ca_state *s);
// Returns the names of the members that the rotation waits for, separated by commas.
const char *wf_ca_waiting(const struct wf_ca_state *s, struct wf_arena *a);

// Appends all trusted and retired CAs as PEM, newest first: nothing if the key was never replicated.
int wf_state_ca_history(struct wf_state_reader *r, struct wf_buf *out, struct wf_err *err);
// Returns the latest "not before" that is revoked for this name; 0: none.
wf_unix_ms wf_state_revoked_until(struct wf_state_reader *r, Wf__ActorKind kind, const char *name);
// True if that certificate of a user is revoked, or the state cannot be read.
bool wf_state_user_is_revoked(struct wf_state_reader *r, const char *name, const char *serial,
                              wf_unix_ms issued);

#endif
