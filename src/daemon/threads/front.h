// SPDX-License-Identifier: Apache-2.0
// A front thread: an event loop with the listener, HTTP, the calls and their handlers, and a reader
// of the state. The main thread opens it. Then it runs on its own thread.
#ifndef WF_DAEMON_FRONT_H
#define WF_DAEMON_FRONT_H

#include "base/telemetry/metrics.h"
#include "daemon/consensus/consensus.h"
#include "daemon/runtime/config.h"
#include "delivery/notify/key.h"
#include "net/rpc/method.h"
#include "net/tls/tls.h"

struct wf_front;

struct wf_front_options {
    const struct wf_config *config;
    const char *listen; // "host:port"; all fronts share the port of the first one
    bool share_port;
    bool first; // of the node's fronts
    bool
        parked; // it offers no Raft links, so that members do not take it for one that refuses them
    struct wf_consensus *consensus;
    struct wf_lifeboat *lifeboat;
    struct wf_skip_store *skips;
    const struct wf_state *state;
    const struct wf_schema *schema;
    const struct wf_method_table *methods;
    int bound;        // socket that is already bound (net/tls/listener.h); 0: none
    int bound_public; // the same for the public listener
    struct wf_tls *tls;
    struct wf_revoked *revoked; // the list that tls uses
    struct wf_metrics *metrics;
    const struct wf_node_identity *identity;
    const char *scratch_dir;
    wf_unix_ms (*expires)(void);
    unsigned (*cas)(void);
    const struct wf_enrollment *enrollment;
    const struct wf_backup_ages *backups; // NULL: the node makes none
    const struct wf_pager_key *pager_key; // NULL: the node has none
    struct wf_glance *glance;             // the votes on probes
    struct wf_peer_reports *reports;      // of all members, for the doctor
    struct wf_stand *stand;               // has the status site
};

// Bind the port and set up everything. Everything in opts must outlive the front. Returns
// FAILED_PRECONDITION with reason ADDRESS_IN_USE if the port is in use.
int wf_front_open(struct wf_front **out, const struct wf_front_options *opts, struct wf_err *err);
unsigned wf_front_port(const struct wf_front *f);
// The thread: it yields by reporting NOT_SERVING, and is drained when no connection is left.
struct wf_thread *wf_front_thread(struct wf_front *f);
// Call after the thread has ended, or if it was never started.
void wf_front_free(struct wf_front *f);

#endif
