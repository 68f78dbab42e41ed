// SPDX-License-Identifier: Apache-2.0
// Three servers, and the receivers of their messages. iad-1 has the log. fra-1 and syd-1 follow it, and can be cut
// off. Their APIs, states, spools, senders and status pages are real; consensus and the network are not.
#ifndef WF_TESTS_API_COMPANY_SERVERS_H
#define WF_TESTS_API_COMPANY_SERVERS_H

#include "company/stage.h"
#include "history.h"
#include "html/site/edition.h"

// --- servers.c ---

// Takes over stage.world. Call between stage_open() and stage_close().
void servers_open(void);
void servers_close(void);

// These return false if that is not possible now.
bool cut_server(int side);
bool reconnect_server(int side);
bool restart_server(int side);
bool remove_server(int side);
bool back_up_cluster(void);
// All servers get the backup, and keep their spools. Sets when it was made.
bool restore_cluster(int64_t *backup_at);

bool cluster_has_quorum(void);
bool is_cut(int side);
bool is_removed(int side);
bool holds_spool(int side);

// Does all that is due now, except merging the spools.
void run_servers(void);
// Merges the spool of a server that has a quorum.
void merge_spool(int side);
// Returns when run_servers() is needed next.
int64_t next_server_event(void);

// Makes the side's server answer the requests of stage.h.
void use_server(int side);
// Runs a read on what the side knows, including its own posts. NULL if it fails.
void *read_on(int side, struct wf_arena *into, const ProtobufCMessage *request);
// Returns a reference to the status page that the server would serve now. NULL if it serves none, or only mirrors
// the cluster.
struct wf_edition *take_status_page(int side);

// --- receivers.c ---

void receivers_open(void);
void receivers_close(void);
// Accepts the requests that senders have made. True if there were any.
bool answer_requests(void);
// Returns the next message that has arrived, or NULL. It is in stage.lasting.
const struct message *next_arrival(void);
// Runs the function in a process of its own, which it may leave in any state, and collects its messages.
void run_in_child(void (*function)(void *ctx), void *ctx);

#endif
