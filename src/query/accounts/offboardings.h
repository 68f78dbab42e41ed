// SPDX-License-Identifier: Apache-2.0
// Lists the offboardings that can still be undone. A reader's thread.
#ifndef WF_QUERY_ACCOUNTS_OFFBOARDINGS_H
#define WF_QUERY_ACCOUNTS_OFFBOARDINGS_H

#include "state/state.h"
#include "watchfire/v1/account.pb-c.h"

int wf_query_offboardings(struct wf_state_reader *r, const Wf__ListOffboardingsRequest *q,
                          ProtobufCMessage **out, struct wf_err *err);

#endif
