// SPDX-License-Identifier: Apache-2.0
// Which node reaches which provider, by the nodes' own probes (decision 0089). The rules:
//
// - The table changes the order of attempts, and never keeps one from being made.
// - A provider comes last if more nodes fail to reach it than succeed. Nodes that are down do not
//   count. One that pages without a quorum goes by its own last word.
// - If any node fails, those that succeed are asked first.
// - A node's word is forgotten when it is not repeated, and when the provider is changed. A message
//   that gets through ends a failure.
#ifndef WF_STATE_SOUNDINGS_H
#define WF_STATE_SOUNDINGS_H

#include "domain/pager/delivery/way.h"
#include "state/core/machine.h"

// True if nodes probe it. p may be NULL. Web push has no server of its own, unless its url names one.
bool wf_is_probed(const Wf__Provider *p);

void wf_sounding_note(struct wf_op *op, const Wf__SoundingCommand *c);
void wf_sounding_fall_due(struct wf_op *op, const char *id);
void wf_sounding_disprove(struct wf_op *op, const char *provider, const char *node);
void wf_soundings_drop(struct wf_op *op, const char *provider);

// True if the provider comes last.
bool wf_soundings_doubt(struct wf_op *op, const char *provider);
// Sets `failed` of the nodes that come last for it.
void wf_soundings_rank(struct wf_op *op, const char *provider, struct wf_way_node *nodes, size_t n);

// Lists a row for each node that sends and each of these providers that is probed. Returns how many.
size_t wf_soundings_read(struct wf_state_reader *r, Wf__Provider *const *providers, size_t n,
                         Wf__Sounding ***out);

// Lists the health checks of the nodes that may use the provider: at most WF_MEMBERS_MAX.
size_t wf_soundings_of_provider(struct wf_db *db, struct wf_arena *a, const Wf__Provider *p,
                                Wf__Sounding **out);

#endif
