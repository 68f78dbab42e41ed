// SPDX-License-Identifier: Apache-2.0
// Degraded mode's part in posts, their receipts, and logins (docs/internals/spool.md#posts). For gasp.c only.
#ifndef WF_DELIVERY_GASP_POSTS_H
#define WF_DELIVERY_GASP_POSTS_H

#include "delivery/degraded/gasp_internal.h"

// True if the copy may accept the command, and so decides whether it is spooled.
bool wf_gasp_judges(const Wf__Command *c);
// Returns SpoolItem.login for the command, in the arena. NULL if it is no login, or there is no copy.
Wf__SpooledLogin *wf_gasp_login(struct wf_gasp *g, const Wf__Command *c);

// Returns the draft with which the copy may accept the item's command as a post, in the arena. NULL if the
// command cannot be a post, or this node cannot accept it now. Requires a copy.
Wf__SpooledPost *wf_gasp_draft(struct wf_gasp *g, const Wf__Command *c, Wf__SpoolItem item);

// True if the copy's receipts should be spooled now. A busy sender's receipts share an item.
bool wf_gasp_receipts_due(const struct wf_gasp *g);
// Moves them into the item. They stay valid until the copy applies its next command.
void wf_gasp_take_receipts(struct wf_gasp *g, Wf__SpoolItem *item);

#endif
