// SPDX-License-Identifier: Apache-2.0
// Whether a member is believed in the hand-over of a spool (decision 0142). The request and the answer each
// show the sender's disk id, and all keys that it has believed. The receiver judges them by its own state, so
// it needs no status of the sender, and neither needs its consensus thread. Both also tell whom
// the sender's state has ousted (decision 0144). Any thread that has a reader.
#ifndef WF_API_TRUST_H
#define WF_API_TRUST_H

#include "base/text/base64.h"
#include "cluster/port/board.h"
#include "state/auth/givers.h"
#include "net/tls/identity.h"

// The header. Its value is base64 of the disk id and the packed list (cluster/replication/log/source_list.h).
#define WF_TRUST_HEADER "watchfire-shown"
// Its value is base64 of a SpoolCommand that has only oustings.
#define WF_OUSTED_HEADER "watchfire-ousted"
// In an answer: the cluster's time, by RFC 3339.
#define WF_TIME_HEADER "watchfire-time"

enum { WF_TRUST_SHOWN_SIZE = (4 * (WF_UUID_SIZE + WF_SOURCE_LIST_BYTES) + 2) / 3 + 1 };

// Writes this node's value of that header, and returns it. It is "" if the node cannot show itself.
const char *wf_trust_show(struct wf_board *board, char out[WF_TRUST_SHOWN_SIZE]);

// True if the consensus thread has found that member misled.
bool wf_trust_is_misled(struct wf_board *board, const char *member);

// Returns why the member that shows this is not believed, in words for the log; NULL: it is. shown may be NULL.
const char *wf_trust_doubt(struct wf_board *board, struct wf_state_reader *reader,
                           const char *member, const char *shown);

static inline struct wf_giver wf_giver_of(const struct wf_identity *node)
{
    return (struct wf_giver){node->name, node->serial, node->begins};
}

// Returns this node's value of WF_OUSTED_HEADER in the arena.
const char *wf_trust_tell(struct wf_state_reader *reader, struct wf_arena *a);
// Returns what another node has told in that header and the reader's state lacks, in the arena. NULL: nothing,
// or that node is no member or was misled. shown and told may be NULL.
const Wf__SpoolCommand *wf_trust_hear(struct wf_board *board, struct wf_state_reader *reader,
                                      struct wf_arena *a, struct wf_giver teller, const char *shown,
                                      const char *told);

#endif
