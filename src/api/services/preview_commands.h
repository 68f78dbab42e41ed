// SPDX-License-Identifier: Apache-2.0
// Turns the calls and changes of a dry run into the commands that the real writes would become.
// Placeholders stand in for secrets and random values. Any thread that owns the reader.
#ifndef WF_API_SERVICES_PREVIEW_COMMANDS_H
#define WF_API_SERVICES_PREVIEW_COMMANDS_H

#include "api/services/changes.h"
#include "watchfire/v1/preview.pb-c.h"

// Unpacks and normalizes a request or a change. Fails as a real write would at that schema version.
int wf_preview_unpack(struct wf_arena *a, const ProtobufCMessageDescriptor *type,
                      struct wf_bytes packed, int schema, ProtobufCMessage **out,
                      struct wf_err *err);

// Fills in all of the command except its caller, in g's arena. Requires a previewable method.
int wf_preview_command(const struct wf_staging *g, const Wf__PreviewedCall *call, int schema,
                       Wf__Command *out, struct wf_err *err);

// Returns the request's changes as a packed PreviewChangesRequest, whose top level is well-formed.
int wf_preview_packed_changes(struct wf_arena *a, const Wf__PreviewChangesRequest *r,
                              struct wf_bytes *out, struct wf_err *err);

#endif
