// SPDX-License-Identifier: Apache-2.0
// The only file that reads and writes the fields of libraft 0.15's public structs;
// tests/lint/raft.sh enforces this for the folder. If libraft changes its structs, change this
// file.
//
// Consensus thread only. Indexes and terms are libraft's.
#ifndef WF_REPLICATION_RAFT_ACCESS_H
#define WF_REPLICATION_RAFT_ACCESS_H

#include <raft.h>
#include <stdbool.h>
#include <stdint.h>

#include "cluster/replication/log/log_store.h"

// --- terms and indexes -------------------------------------------------------------------------
uint64_t wf_raft_term(const struct raft *r);
uint64_t wf_raft_vote(const struct raft *r);
uint64_t wf_raft_commit(const struct raft *r);
uint64_t wf_raft_stored(const struct raft *r);
uint64_t wf_raft_applied(const struct raft *r);
// These set only libraft's own copy. The caller has already stored the values durably.
void wf_raft_set_term_vote(struct raft *r, uint64_t term, uint64_t vote);
void wf_raft_set_stored(struct raft *r, uint64_t index);

// --- the log in memory -------------------------------------------------------------------------
uint64_t wf_raft_last(const struct raft *r);           // last index; 0: none
uint64_t wf_raft_first(const struct raft *r);          // first index held; last + 1 if empty
uint64_t wf_raft_snapshot_index(const struct raft *r); // index of the last snapshot
void wf_raft_set_snapshot_term(struct raft *r, uint64_t term);
uint64_t wf_raft_term_of(const struct raft *r, uint64_t index); // 0: not known
// Returns the entry at index; libraft owns its bytes. Returns false if the entry is not held.
// A command whose bytes are only on disk has its length, and NULL for them: see wf_guard_entry().
bool wf_raft_entry(const struct raft *r, uint64_t index, struct wf_record *out);
// Frees the bytes of the entry at index, if it is a command. Returns false if a write or a send still
// uses them.
bool wf_raft_shed(struct raft *r, uint64_t index);
// Gives our entry at index another term, so that libraft cuts it off when the leader's entry arrives.
// Returns false if the entry is still being written.
bool wf_raft_disown(struct raft *r, uint64_t index);

// --- role and timers ---------------------------------------------------------------------------
unsigned short wf_raft_state(const struct raft *r);
uint64_t wf_raft_leader_id(const struct raft *r); // 0: none known
void wf_raft_forget_leader(struct raft *r);       // requires a follower
// Requires a follower or candidate.
bool wf_raft_timer_expired(const struct raft *r, uint64_t now_ms);
void wf_raft_expire_timer(struct raft *r); // requires a follower or candidate
void wf_raft_reset_timer(struct raft *r, uint64_t now_ms);
uint64_t wf_raft_silence(const struct raft *r, uint64_t now_ms); // ms since the timer was reset
unsigned wf_raft_election_timeout(const struct raft *r);
// Requires a candidate: starts again with a pre-vote.
void wf_raft_restart_candidacy(struct raft *r);
bool wf_raft_transferring(const struct raft *r);
void wf_raft_end_transfer(struct raft *r); // requires a follower or candidate; calls its callback

// --- snapshots ---------------------------------------------------------------------------------
bool wf_raft_snapshotting(const struct raft *r); // takes or installs a snapshot

// --- membership --------------------------------------------------------------------------------
const struct raft_configuration *wf_raft_configuration(const struct raft *r);
uint64_t wf_raft_configuration_index(const struct raft *r);
uint64_t wf_raft_configuration_uncommitted(const struct raft *r);
void wf_raft_clear_uncommitted(struct raft *r);
int wf_raft_role(const struct raft *r, uint64_t id); // -1: not a member
bool wf_raft_set_role(struct raft *r, uint64_t id, int role);
// Derives the configuration again from the log below limit and from the commit index. base holds
// the configuration that was in force before the first entry held. Returns WF_OK,
// WF_RESOURCE_EXHAUSTED, or WF_DATA_LOSS if a configuration cannot be decoded.
int wf_raft_reconfigure(struct raft *r, uint64_t limit, const struct wf_manifest *base);

// --- the leader's view of the others -----------------------------------------------------------
struct wf_raft_progress {
    uint64_t match, next;
    bool probing, snapshotting;
};
// Returns false if id is not a member or this node does not lead.
bool wf_raft_progress_of(const struct raft *r, uint64_t id, struct wf_raft_progress *out);
// Requires a leader and a member.
void wf_raft_set_match(struct raft *r, uint64_t id, uint64_t match);
// Continues with entries: the follower is past the snapshot that libraft is still waiting to send.
void wf_raft_probe(struct raft *r, uint64_t id);   // requires a leader and a member
bool wf_raft_change_pending(const struct raft *r); // requires a leader

#endif
