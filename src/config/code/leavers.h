// SPDX-License-Identifier: Apache-2.0
// Files that still name users who have left. They apply as if they had been edited in the way that the offboarding has
// edited the cluster, so one leaver blocks nobody's change. One thread.
#ifndef WF_CODE_LEAVERS_H
#define WF_CODE_LEAVERS_H

#include "config/code/setup.h"

// Receives each item that names a leaver, and what becomes of that, such as "bo takes their place". outcome is NULL if the
// whole item is dropped.
typedef void wf_leaver_report_fn(void *ctx, const struct wf_item *item, const char *leaver,
                                 const char *outcome);

// leavers maps user names to their Wf__User from the list of removed users. Takes these users out of the files' setup,
// with their contacts and overrides, and puts their successors in their places. Call it before wf_manual_changes().
// Afterwards files can point into cluster and leavers.
void wf_replace_leavers(struct wf_setup *files, const struct wf_setup *cluster, GHashTable *leavers,
                        wf_leaver_report_fn *report, void *ctx);

// Returns the first user whom a resource names and who is a key of the table, or NULL.
const char *wf_find_named_user(const ProtobufCMessage *resource, GHashTable *users);

#endif
