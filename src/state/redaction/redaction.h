// SPDX-License-Identifier: Apache-2.0
// Redacting text and erasing former users (docs/operate/redaction.md).
//
// A command names text by its position, and starts a job. The job keeps the text in its own row while it
// sweeps the tables and events in batches, and then requests a compaction of every node's files.
#ifndef WF_STATE_REDACTION_H
#define WF_STATE_REDACTION_H

#include "state/core/queries/reader.h"

void wf_redact_text(struct wf_op *op, const Wf__RedactTextRequest *r);
void wf_user_erase(struct wf_op *op, const Wf__EraseUserCommand *c);

// id: "" for the running job, or a resolved alert whose key is still to be redacted.
void wf_redaction_fall_due(struct wf_op *op, const char *id);

int wf_query_redactable_text(struct wf_state_reader *r, const Wf__GetRedactableTextRequest *q,
                             ProtobufCMessage **out, struct wf_err *err);
int wf_query_redaction_preview(struct wf_state_reader *r, const Wf__PreviewRedactionRequest *q,
                               ProtobufCMessage **out, struct wf_err *err);
int wf_query_redactions(struct wf_state_reader *r, const Wf__ListRedactionsRequest *q,
                        ProtobufCMessage **out, struct wf_err *err);

#endif
