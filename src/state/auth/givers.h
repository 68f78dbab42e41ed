// SPDX-License-Identifier: Apache-2.0
// The nodes that have passed a spool's item on, and whether one of them was ousted: removed, or revoked.
#ifndef WF_STATE_GIVERS_H
#define WF_STATE_GIVERS_H

#include "state/core/machine.h"

// An item's givers as its maker sets them.
#define WF_NO_GIVERS UINT64_C(1)

// Another node, by its certificate.
struct wf_giver {
    const char *name, *serial;
    wf_unix_ms issued; // "not before"
};
// Returns the givers of an item that it has made and given.
uint64_t wf_giver_bits(struct wf_giver giver);
// True if the ousting may be that of one of the givers, whose oldest certificate was issued then.
bool wf_ousting_names(const Wf__Ousting *o, uint64_t givers, wf_unix_ms issued);

// Notes the giver in each item, and whether its clock is behind the time now, unless it has checked that itself.
// The giver is a member with a good certificate as of the index good_at.
void wf_givers_add(Wf__SpoolCommand *c, struct wf_giver giver, uint64_t good_at, wf_unix_ms now);
// True if at most one node has passed the item on.
bool wf_givers_are_one(const Wf__SpoolItem *item);

// This entry removes or revokes the node of that name, or revokes the certificate of that serial.
void wf_givers_oust(struct wf_op *op, const char *name_or_serial);
// True if a node was ousted after that index.
bool wf_ousted_since(struct wf_db *db, uint64_t index);
// True if one of the item's givers may be a node that was ousted since it was taken.
bool wf_has_ousted_giver(struct wf_db *db, const Wf__SpoolItem *item);
bool wf_state_ousts_giver(struct wf_state_reader *r, const Wf__SpoolItem *item);
// Returns the newest WF_OUSTINGS_TOLD in the arena, for another node. Bare serials get only the first half.
Wf__SpoolCommand *wf_state_oustings(struct wf_state_reader *r, struct wf_arena *a);

#endif
