// SPDX-License-Identifier: Apache-2.0
// Rewords comments of the .proto files for display. Pure, any thread.
#ifndef WF_RPC_FIELD_DOCS_H
#define WF_RPC_FIELD_DOCS_H

// Returns the full text for a shorthand comment that many messages repeat, or else the comment.
// field is "" for a comment on anything but a field.
const char *wf_expand_comment(const char *field, const char *comment);

#endif
