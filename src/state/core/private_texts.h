// SPDX-License-Identifier: Apache-2.0
// Which incidents are quiet or private, and the texts of private incidents. Everything else in the state holds
// placeholders for those texts (proto/placeholder.h). Before schema 6, every incident is ordinary.
#ifndef WF_STATE_PRIVATE_TEXTS_H
#define WF_STATE_PRIVATE_TEXTS_H

#include "proto/placeholder.h"
#include "state/core/machine.h"

// incident may be 0 or unknown. A private incident is also quiet.
Wf__IncidentVisibility wf_incident_visibility(struct wf_db *db, uint64_t incident);
bool wf_incident_is_quiet(struct wf_db *db, uint64_t incident);
bool wf_incident_is_private(struct wf_db *db, uint64_t incident);
// The same for the state machine, which knows its schema without a query.
bool wf_state_incident_is_private(struct wf_state *s, uint64_t incident);

static inline bool wf_is_private(const Wf__Incident *inc)
{
    return inc && inc->visibility == WF__INCIDENT_VISIBILITY__PRIVATE;
}

// Returns the name by which the caller can be a member; "" for an assistant's token, or if who is NULL.
const char *wf_member_name(const struct wf_principal *who);
// Requires schema 6.
bool wf_incident_has_member(struct wf_db *db, uint64_t incident, const char *user);
// Fails with NOT_INCIDENT_MEMBER if the incident is private, and the caller is not a member.
int wf_check_incident_member(struct wf_db *db, uint64_t incident, const struct wf_principal *who,
                             struct wf_err *err);

// Stores a text of op->private_incident, and returns its placeholder. Equal texts of one incident have the
// same placeholder, so rules can compare them and use them as keys.
const char *wf_private_hide(struct wf_op *op, const char *text);
// Only for validation: returns the text if s is a placeholder of op->private_incident, and otherwise s.
const char *wf_private_original(struct wf_op *op, const char *s);
// Mixes the salt of op->private_incident into the digest. Viewers can read the digest, which covers each
// command's bytes, and could otherwise test guesses against it.
void wf_private_salt_digest(struct wf_op *op);

// Replaces the placeholders in m: with their texts where user is a member or the incident is no longer private,
// and otherwise with "Private incident". A placeholder counts only within a message about its own incident.
// incident is the one that m is about unless m names another, or 0. True if m has changed.
bool wf_private_reveal(struct wf_db *db, struct wf_arena *a, const char *user, uint64_t incident,
                       ProtobufCMessage *m);
// The same on a reader. False if the database has failed.
bool wf_state_reveal(struct wf_state_reader *r, struct wf_arena *a, const char *user,
                     const char *incident_id, ProtobufCMessage *m);
bool wf_state_is_private(struct wf_state_reader *r, const char *incident_id);

#endif
