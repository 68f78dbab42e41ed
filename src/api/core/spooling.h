// SPDX-License-Identifier: Apache-2.0
// The front's part when the cluster does not work (docs/operate/degraded-mode.md). Front thread.
#ifndef WF_API_SPOOLING_H
#define WF_API_SPOOLING_H

#include "api/core/context.h"
#include "delivery/degraded/gasp.h"

#define WF_SPOOL_PATH "/spool"
#define WF_DURABILITY "watchfire-durability"

// True once this node has confirmed that it has no quorum. An election does not count.
bool wf_quorum_is_lost(const struct wf_api *api);
// Sets the error NO_QUORUM, which promises that the request was not proposed. Returns its code.
int wf_fail_without_quorum(struct wf_err *err);

// True if this node has a spool, and has found no node with a quorum.
bool wf_spool_stranded(const struct wf_api *api);
// True if the cluster works, but does not take this node's spool: disks are short.
bool wf_spool_jammed(const struct wf_api *api);
// True if the command answers what the cluster knows, and so need not wait behind a jammed spool.
bool wf_spool_passed_by(int command_case, const void *request);

// True if such a call goes to the spool. Clients try other nodes, so that is only when this one has
// found none with a quorum. A node that is shut out cannot know that, and takes none. request may be NULL.
bool wf_spools_call(const struct wf_api *api, int command_case, const ProtobufCMessage *request);
// True if an outsider's command that the cluster has failed with err goes to the spool.
bool wf_spools_after(const struct wf_api *api, const struct wf_err *err);

// Makes api->reader that of the private copy, if wanted and if there is one. Pass what it returns to
// wf_spool_unview() in the same turn.
struct wf_state_reader *wf_spool_view(struct wf_api *api, bool wanted);
void wf_spool_unview(struct wf_api *api, struct wf_state_reader *real);
// True if the copy knows the better answer to a stale read.
bool wf_spool_answers(const struct wf_api *api, const ProtobufCMessage *request);
// True if the request is for a list that may have more rows with the spool.
bool wf_spool_adds_to(const struct wf_api *api, const ProtobufCMessage *request);

// Takes a SpoolCommand of another node. 200 means WF_GASP_WELL, and 202 WF_GASP_KEPT.
void wf_on_spool(void *api, struct wf_request *r, const char *const *parts);

// True if such a command is spooled without its caller asking for that.
bool wf_spool_takes(const struct wf_api *api, int command_case);
// True for a post whose caller has asked for the spool, if it goes there now.
bool wf_spools_post(const struct wf_api *api, int command_case, const ProtobufCMessage *request);
// True if the private copy has posts, which the real state may lack.
bool wf_spool_has_posts(const struct wf_api *api);
// True if only the private copy can have that incident. It frees what api->reader has returned.
bool wf_spool_has_incident(const struct wf_api *api, const char *id);

#endif
