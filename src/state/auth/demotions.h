// SPDX-License-Identifier: Apache-2.0
// Demotions by the identity provider that wait for an admin. From schema 10.
#ifndef WF_STATE_AUTH_DEMOTIONS_H
#define WF_STATE_AUTH_DEMOTIONS_H

#include "state/core/machine.h"

void wf_demotions_confirm(struct wf_op *op, const Wf__ConfirmDemotionsRequest *r);

#endif
