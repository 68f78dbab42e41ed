// SPDX-License-Identifier: Apache-2.0
// A stakeholder gets internal post-mortems only with the setting internal_postmortems, from schema 10.
//
// Release 0.2.0 sent stakeholders neither links without a login nor internal post-mortems. Its
// stakeholders get the links, and before schema 10 the post-mortems, only after an update has named
// the setting. This is kept in WF_MARK_NEEDS_OPT_IN, not in the settings. Otherwise an unchanged file
// for `watchfire apply` would opt in by omitting them.
#ifndef WF_STATE_OUTBOUND_OPT_IN_H
#define WF_STATE_OUTBOUND_OPT_IN_H

#include "state/core/machine.h"

enum wf_shared { WF_SHARED_LINKS, WF_SHARED_POSTMORTEMS, WF_SHARED_COUNT };

bool wf_needs_opt_in(struct wf_db *db, const Wf__Stakeholder *s, enum wf_shared what);
// True if the setting allows it, and no opt-in is missing.
bool wf_stakeholder_gets(struct wf_db *db, const Wf__Stakeholder *s, enum wf_shared what);

// Leaves at most one of internal_postmortems and no_internal_postmortems set: the one that an update
// turns on. Refuses a new stakeholder or a file that has both.
void wf_opt_in_check(struct wf_op *op, Wf__Stakeholder *s);

// Require an opt-in to whatever is not turned off, for one stakeholder or for all.
void wf_opt_in_require(struct wf_op *op, const Wf__Stakeholder *s);
void wf_opt_in_require_of_all(struct wf_op *op);

// As wf_kind.updating: an update opts in to what its mask names and turns on. A change set never
// opts in, because its mask also names a setting that the file merely omits.
const char *wf_opt_in_updating(struct wf_op *op, const ProtobufCMessage *thing,
                               const Google__Protobuf__FieldMask *mask);

#endif
