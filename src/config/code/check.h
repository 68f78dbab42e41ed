// SPDX-License-Identifier: Apache-2.0
// The checks of a setup that need no state machine: the syntax of values, and references between
// resources. Limits and rules that combine fields are in query/preview/offline_check.h. One thread.
#ifndef WF_CODE_CHECK_H
#define WF_CODE_CHECK_H

#include "config/code/setup.h"

// Returns the kind of resource that a field with this name refers to, or NULL. For example,
// "service", "services" and "to_service" all give "service".
const char *wf_reference_kind(const char *field);
// The same for a field of a known message type, which also recognises the user of an override.
const char *wf_reference_kind_in(const ProtobufCMessageDescriptor *type, const char *field);

// Returns the first section whose word is kind, or NULL.
struct wf_section *wf_setup_kind(const struct wf_setup *s, const char *kind);

struct wf_reference {
    const struct wf_item *from;
    unsigned line;
    const char *kind, *name;
};

// Normalizes an item of s, adds a remark to s for each invalid value, and appends the item's
// references to an array of struct wf_reference. stored is the cluster's version of the item, or
// NULL. Like the cluster, this accepts the values and the removed users that stored already has.
void wf_check_item(struct wf_setup *s, const struct wf_item *item, const ProtobufCMessage *stored,
                   GArray *references);

// Returns "FILE:LINE: KIND NAME: problem", without the position if the item is from no file. The
// caller g_free()s it.
char *wf_item_problem(const struct wf_item *item, unsigned line, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

#endif
