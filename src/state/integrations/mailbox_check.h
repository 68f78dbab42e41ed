// SPDX-License-Identifier: Apache-2.0
// Validates the settings of an IMAP mailbox.
#ifndef WF_STATE_PAGING_INGEST_MAILBOX_CHECK_H
#define WF_STATE_PAGING_INGEST_MAILBOX_CHECK_H

#include "state/core/machine.h"

// The check of struct wf_kind.
void wf_mailbox_check(struct wf_op *op, ProtobufCMessage *thing);

#endif
