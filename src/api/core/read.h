// SPDX-License-Identifier: Apache-2.0
// Read requests. All linearizable reads of one loop turn share one request to the node, which
// answers when the local state is new enough; then they are queried. Stale reads are queried at once,
// with index and age. Only reads of a few rows run on the loop, all others on the pool. Front thread.
#ifndef WF_API_READ_H
#define WF_API_READ_H

#include "api/core/api.h"
#include "api/core/rule.h"
#include "base/buf.h"

struct wf_reads;

struct wf_reads *wf_reads_new(void); // NULL: out of memory
void wf_reads_free(struct wf_reads *r);

void wf_read(struct wf_api *api, struct wf_call *call, const struct wf_rule *rule);

// Appends the ReadInfo to a packed answer. It is field 15, the last field of every answer.
int wf_read_append_info(struct wf_buf *b, const Wf__ReadInfo *info, struct wf_err *err);
// Ends the call: with the answer in api->scratch and that ReadInfo, or with err unless rc is WF_OK.
void wf_read_reply(struct wf_api *api, struct wf_call *call, int rc, const Wf__ReadInfo *info,
                   struct wf_err *err);

// True if the request can be answered from the local state at once: it asks for a stale read, and
// the state has the event that it requires. Without that event it is treated as linearizable, and
// the answer is newer than required.
bool wf_read_at_once(struct wf_api *api, const ProtobufCMessage *request);

// Checks that the state has the event that the request requires. Call after the fence. Returns
// OTHER_RECORD if the event does not exist.
int wf_read_check(struct wf_api *api, const ProtobufCMessage *request, struct wf_err *err);

// A copy of a ReadInfo that can be kept. The message points into the struct.
struct wf_read_info {
    Wf__ReadInfo m;
    Google__Protobuf__Duration age;
};
void wf_read_info_keep(struct wf_read_info *to, const Wf__ReadInfo *from);
// Sets the age of the local state. A negative age is unknown and left out.
void wf_read_info_age(struct wf_read_info *i, int64_t ms);

// For a WF_RULE_LOOK: queries the state and leaves the packed answer, without ReadInfo, in the
// scratch buffer. Updates *info for the answer.
int wf_read_query(struct wf_api *api, const ProtobufCMessage *request, Wf__ReadInfo *info,
                  struct wf_err *err);
// Answers the call on the pool, for a request in which the front has filled something in.
void wf_read_answer(struct wf_api *api, struct wf_call *call, const ProtobufCMessage *request,
                    const Wf__ReadInfo *info);

// Sends one request for all collected reads, and resumes those that waited for Markdown.
// Called at both ends of a loop turn.
void wf_reads_flush(struct wf_api *api);

#endif
