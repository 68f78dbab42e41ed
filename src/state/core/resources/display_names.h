// SPDX-License-Identifier: Apache-2.0
// The names under which resources are shown to people. For reads only: a display name can change,
// so the state machine stores IDs.
//
// A kind is "incident", "integration", or the name of a field of ConfigChanged, such as "service".
#ifndef WF_STATE_DISPLAY_NAMES_H
#define WF_STATE_DISPLAY_NAMES_H

#include "base/limits.h"
#include "state/core/machine.h"
#include "watchfire/v1/name.pb-c.h"

enum { WF_DISPLAY_NAME_SIZE = WF_NAME_MAX + 1 };

// Writes a resource's display name, or its ID if it has none. False if there is no such resource.
// Also finds removed users, and services by a former ID. A "user" may be an integration key.
bool wf_display_name_find(struct wf_db *db, const char *kind, const char *id,
                          char out[WF_DISPLAY_NAME_SIZE]);

// Returns the display name in the arena, or else id.
const char *wf_display_name_of(struct wf_db *db, struct wf_arena *a, const char *kind,
                               const char *id);

// Answers GetDisplayNames.
int wf_query_display_names(struct wf_state_reader *r, const Wf__GetDisplayNamesRequest *req,
                           ProtobufCMessage **out, struct wf_err *err);

#endif
