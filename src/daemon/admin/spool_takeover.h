// SPDX-License-Identifier: Apache-2.0
// Collects the spools of a cluster's survivors for a quorum recovery. Items are copied whatever their kind,
// and the recovered server merges them like those that a member has handed over. Main thread; blocks.
#ifndef WF_DAEMON_SPOOL_TAKEOVER_H
#define WF_DAEMON_SPOOL_TAKEOVER_H

#include <glib.h>

#include "daemon/admin/ask_peer.h"
#include "proto/arena.h"

// The owner embeds it.
struct wf_spool_takeover {
    struct wf_arena arena;
    GPtrArray *items; // of Wf__SpoolItem, each once; this server's own come first
    GHashTable *ids;
    unsigned n_own;
};

// Starts with the spool in that directory, which a running server may be using.
void wf_spool_takeover_init(struct wf_spool_takeover *t, const char *data_dir);
void wf_spool_takeover_free(struct wf_spool_takeover *t);

// Makes a member refuse new items for WF_CLOSED_S, and waits until its spool file has all that it has
// accepted. call is as below.
int wf_survivor_close(struct wf_tls *tls, struct wf_peer_call *call, struct wf_err *err);
// Downloads a member's spool file, and the packed list of the peers whose data it has accepted. The caller
// sets the address, node and timeout of call. file may be NULL.
int wf_survivor_download(struct wf_tls *tls, struct wf_peer_call *call, struct wf_buf *file,
                         struct wf_buf *sources, struct wf_err *err);
// Adds the new items of a downloaded file. giver is a member as of the index good_at.
void wf_spool_takeover_add(struct wf_spool_takeover *t, const struct wf_buf *file,
                           const struct wf_identity *giver, uint64_t good_at);
// Returns "2 alerts, 1 post and 0 other items", valid as long as t.
const char *wf_spool_takeover_describe(struct wf_spool_takeover *t);

// Durably appends the other servers' items to the spool of a data directory that the caller has locked.
int wf_spool_takeover_store(struct wf_spool_takeover *t, const char *data_dir, struct wf_err *err);
// Tells a member that the recovery is stored, and which items it need not page for when it exits. call is
// as above.
int wf_spool_takeover_confirm(struct wf_spool_takeover *t, struct wf_tls *tls,
                              struct wf_peer_call *call, struct wf_err *err);
// For that member: returns a new set of the IDs that it was told, whose keys point to a uint64_t.
GHashTable *wf_spool_taken_ids(const char *data_dir);

#endif
