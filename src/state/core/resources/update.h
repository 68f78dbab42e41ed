// SPDX-License-Identifier: Apache-2.0
// Applies an Update request to any kind of object. It changes only the fields that update_mask
// names; a named field that is empty is cleared. Without a mask, it changes the fields that have a
// value. Lists are replaced as a whole, except for what an older client does not know of their elements.
#ifndef WF_STATE_UPDATE_H
#define WF_STATE_UPDATE_H

#include "google/protobuf/field_mask.pb-c.h"
#include "state/core/machine.h"

// Copies values from given to thing, which has the same type and was loaded before. fields lists
// the changeable fields, at most 64, then NULL. Returns a bit for each field whose value changed: 1
// << 0 for the first. Refuses a mask that names an unknown field (UNKNOWN_FIELD) or one that cannot
// be changed (NOT_CHANGEABLE). The rule must then check the new values in thing.
uint64_t wf_update(struct wf_op *op, ProtobufCMessage *thing, const ProtobufCMessage *given,
                   const Google__Protobuf__FieldMask *mask, const char *const *fields);

// Returns the schema version of the caller's release if that is older than the cluster's, or else 0. A
// rule that replaces a message without wf_update() passes it to wf_keep_newer_fields().
int wf_client_schema(const struct wf_op *op);

// Checks that the object has not changed since the caller read it (STALE_REVISION). seen is the
// caller's revision; 0: not checked.
bool wf_need_revision(struct wf_op *op, uint64_t seen, uint64_t now);

// Checks that the request changes something (NOTHING_TO_CHANGE). what names the object, such as
// "sitrep 3 of INC-1".
bool wf_need_change(struct wf_op *op, bool changes, const char *what);

#endif
