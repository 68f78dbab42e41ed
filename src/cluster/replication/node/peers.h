// SPDX-License-Identifier: Apache-2.0
// The other nodes: which ones this node talks to, what it knows of each, and whose word counts.
// Files: peers.c, roll.c, in_step.c, sources.c, revoking.c, recovered.c, meeting.c.
#ifndef WF_REPLICATION_PEERS_H
#define WF_REPLICATION_PEERS_H

#include "cluster/replication/log/source_list.h"
#include "cluster/replication/node/cluster_clock.h"
#include "cluster/replication/node/membership.h"
#include "cluster/replication/node/node.h"
#include "cluster/replication/node/propose.h"
#include "cluster/replication/node/read_index.h"
#include "cluster/replication/node/snapshot/images.h"
#include "cluster/replication/raft/configuration.h"
#include "cluster/replication/transport/wire.h"

// See in_step.c.
struct peer_step {
    uint64_t holds;  // our state has all that the peer had applied at this index
    uint64_t stored; // the same of our log
    uint64_t
        looked_at; // our applied index + 1 when we last looked for what its status names; 0: not yet
    uint64_t refused_ms;   // since when its messages are dropped; 0: they are not
    uint64_t next_term_ms; // a higher term is not taken from it before then
    unsigned terms;        // how many were taken
    struct wf_seldom warned;
};

// See sources.c.
struct peer_sources {
    struct wf_source_list list;
    struct wf_node_key key; // that its last status came with
    uint64_t version;       // of that list
    uint64_t echo;          // the version of our list that the peer has
    bool known;             // it is the list that the peer's last status names
    bool inherited;         // our list has all of it
    bool misled;            // it has a key that was shut out before, or may have forgotten one
    bool proven;            // it has
    bool unclear;         // it has a key that we cannot clear: a forgotten one, or one of no member
    bool odd;             // and that is not because we are behind
    uint64_t told_ms;     // when its last status came
    uint64_t believed_ms; // when we last took its word
    wf_unix_ms ahead_ms;  // how far its clock was ahead of the cluster's time then
    struct wf_seldom warned[2]; // by `proven`
};

struct sources {
    struct wf_source_list list;
    struct wf_buf packed;
    uint64_t version;
    struct wf_source_list tellers; // who has told us a roll since we had our own, and their lists
    struct wf_seldom accused, unvouched;
};

// See revoking.c.
struct revoking {
    uint64_t index, term; // of the last entry that was read
    size_t n, room;
    struct revocation {
        uint64_t index, term;
        struct wf_node_key of; // a serial, or all keys of a name that were issued until then
    } * all;                   // as many as the log has
    bool is_own_applied;       // our state has shut our own key out
    struct wf_seldom warned;
};

// A node that this node has heard of.
struct peer {
    uint64_t id;
    char name[WF_NODE_NAME_MAX + 1]; // that it had when it last was a member
    bool member, up;
    bool
        is_disk_sure; // we knew its disk before this start, or had a link to it while we were current
    bool met;         // our link to the peer was up once: the peer knows our disk id
    uint64_t heard_ms;               // time of its last message; 0: never
    uint64_t answer_ms, answer_term; // time and term of its last answer to an append
    // Since when each of its answers denies entries that it has acknowledged; 0: they do not.
    uint64_t denies_ms;
    struct wf_seldom set_back;
    wf_unix_ms set_back_at; // the cluster's time at which that was last logged; 0: never
    uint64_t one_way_ms;    // since when it is heard while our link to it is down; 0: it is not
    struct peer_calls calls;
    bool has_status;
    struct wf_msg_status status;
    uint64_t status_ms;         // when the status arrived
    uint64_t applied, moved_ms; // at the last look; when that last changed, or was enough
    struct wf_roll_index claim; // the newest roll that the peer claimed to know, if newer than ours
    uint64_t claimed_ms;        // time of its last such claim; 0: never
    uint8_t told[WF_HASH_SIZE]; // hash of the news in its last MEMBERS message
    uint64_t told_ms;           // when that message arrived
    uint64_t changed_ms;        // when its news last differed from the news before; 0: never
    unsigned lists;             // how many of peers.lists it has told
    bool accused;               // another member has told a newer roll without it
    bool disowns;               // it has said that this node was removed
    uint64_t notice_ms; // when its recovery notice was doubted (recovered.c); 0: none is in doubt
    struct peer_step step;
    struct peer_sources sources;
    struct peer_clock clock;
    struct peer_round round;
    struct peer_forwards forwards;
    struct peer_images images;
};

enum {
    PEERS_MAX = 2 * WF_MEMBERS_MAX,
    LISTS_EACH = 16, // an honest member may tell a longer one for each status of the wait
};

// The newest committed membership that this node knows.
struct roll {
    bool begun;
    bool told;      // received from others: our log does not have it, or not yet
    uint64_t index; // index of its log entry; 0: none known
    // Index of the membership that we were told on joining, while no other counts; else 0.
    uint64_t joined;
    unsigned n;
    struct wf_member members[WF_MEMBERS_MAX];
};

// See silence.c.
struct silence {
    struct wf_timer timer;
    uint64_t asked_ms; // when we last sent our status because a heartbeat was overdue; 0: none is
};

struct peers {
    struct peer all[PEERS_MAX];
    unsigned n;
    struct wf_member_place places[WF_MEMBERS_MAX]; // new addresses of members that have moved
    unsigned n_places;
    uint64_t configuration_seen, roll_seen; // the membership last given to the net
    const void *configuration_servers;
    uint64_t status_ms;   // when we last told our status to all members
    uint64_t fresh_ms;    // when this state was last known to be current; 0: never
    uint64_t answered_ms; // when a majority last answered this node as its leader; 0: never
    uint64_t heard_commit, heard_commit_ms;
    struct silence silence;

    // roll.c
    struct roll roll;
    // Index of the revocation list from other members that is in force; 0: our own state's list is.
    uint64_t revoked;
    uint64_t believed_ms; // when we last accepted a roll from others
    uint64_t led_ms;      // when a leader was last known; 0: never
    uint64_t heard_ms;    // when any member was last heard; 0: never
    uint64_t met_ms;      // when the first member was heard after the start or after a long silence
    bool listens;         // messages from members have an effect
    bool warned;          // it is logged that members do not agree on who may speak
    // The lists of revoked certificates that were told before we listen, and their highest index.
    struct wf_bytes lists[LISTS_EACH * WF_MEMBERS_MAX];
    unsigned n_lists;
    bool heard_story; // any roll was told
    uint64_t lists_index;
    uint64_t wary_ms; // since when all that was told against anybody is in force; 0: it is not
    bool was_wary;    // and our log has not caught up since

    uint64_t step_needed; // in_step.c: what members were last told to show
    struct sources sources;
    struct revoking revoking;

    // recovered.c
    // HELLO of a node that seems to have recovered quorum without us; node_id 0: none.
    struct wf_msg_hello recovery;
    uint64_t recovery_revoked; // index of the revocation list in force when that HELLO was read
    struct wf_seldom forgeries_said;
    char rival[WF_NODE_NAME_MAX + 1];   // see struct wf_node_status
    uint64_t rival_ms;                  // when the rival was last heard of
    char foreign[WF_NODE_NAME_MAX + 1]; // likewise
    uint64_t foreign_ms;

    // meeting.c
    uint64_t started_ms;
    bool met_all;
    char missing[WF_NODE_NAME_MAX + 1]; // the missing first member that was logged last
};

// peers.c
void peers_begin(struct wf_node *n);
void peers_check(const struct wf_node *n);                   // asserts what is true between turns
struct peer *peer_get(const struct wf_node *n, uint64_t id); // NULL: not known
// Adds the peer if it is new; NULL: no room.
struct peer *peer_note(struct wf_node *n, uint64_t id);
void peers_follow_configuration(struct wf_node *n);
// Returns the new address of a member that has moved, else NULL.
const char *peers_place(const struct wf_node *n, const char *name);
void peers_tick(struct wf_node *n);
// True if the peer reaches this node, and has been unreachable for longer than a restart explains.
bool peer_is_one_way(const struct wf_node *n, const struct peer *p);
void peers_turn(struct wf_node *n);
void peers_tell_status(struct wf_node *n); // to all members
void peers_tell_one(struct wf_node *n, const struct peer *p);
// Call this when our link to that node comes up or breaks. When it comes up, states and clocks are
// exchanged. Returns false if there is no room for another node.
bool peers_link(struct wf_node *n, uint64_t id, bool up);
void peers_status(struct wf_node *n, uint64_t from, const struct wf_msg_status *m);
void peers_forget_states(struct wf_node *n); // what others said of theirs
void peers_note_append(struct wf_node *n, const struct wf_msg_append *m);
void peers_note_answer(struct wf_node *n, struct peer *p, const struct wf_msg_append_result *m);
void peers_note_applied(struct wf_node *n);

// silence.c
void silence_heard_leader(struct wf_node *n);
void silence_stop(struct wf_node *n);

// roll.c
void roll_follow(struct wf_node *n); // call after our log's membership may have changed
// Lists the peers whose messages count, without this node. Returns how many.
unsigned roll_list(const struct wf_node *n, struct wf_peer out[WF_MEMBERS_MAX]);
// Call when a member is heard. After a long silence, members must again agree before we listen.
void roll_met(struct wf_node *n);
// True if messages from members have an effect. If false, only their STATUS, MEMBERS and REMOVED
// are read. When it becomes true and wary_ms is set, links may have been closed.
bool roll_listens(struct wf_node *n);
// True if the member is taken for a stranger, because members disagreed on who may speak.
bool roll_shuns(const struct wf_node *n, const struct peer *p);
void roll_free(struct wf_node *n);
// How new our roll is: membership and revoked certificates. roll_vouches() returns true if our own
// log has all of it.
struct wf_roll_index roll_index(const struct wf_node *n);
bool roll_vouches(const struct wf_node *n);
bool roll_votes(const struct wf_node *n,
                uint64_t id); // true if the roll or our log has it as a voter
// Compares our roll with that of any sender, stranger or member, and sends it what is newer.
void roll_compare(struct wf_node *n, uint64_t from, const struct wf_roll_index *theirs);
// Call when the status of a member has arrived.
void roll_heard(struct wf_node *n, struct peer *p);
// A member sends a newer roll, or says that this node is no longer a member.
void roll_told(struct wf_node *n, uint64_t from, const struct wf_msg_members *m);
void roll_removed(struct wf_node *n, uint64_t from, uint64_t index);
void roll_tick(struct wf_node *n);

// in_step.c
void step_tell(const struct wf_node *n, const struct peer *p, struct wf_msg_step *out);
// Looks for what the peer's last status asks. True if it is found now: the peer should be told.
bool step_look(struct wf_node *n, struct peer *p);
bool step_moved(struct wf_node *n); // true if members must show more than when this was last called
// Returns false if m must be dropped, because the member is not in step.
bool step_heeds(struct wf_node *n, struct peer *p, const struct wf_msg *m);

// sources.c
int sources_begin(struct wf_node *n, struct wf_err *err);
void sources_free(struct wf_node *n);
void sources_tell(const struct wf_node *n, const struct peer *p, struct wf_msg_sources *out);
// Call with each status of a member. Returns true if the member should get ours at once.
bool sources_heard(struct wf_node *n, struct peer *p, const struct wf_msg_status *status);
// Call when the present message has given us a roll.
void sources_told_roll(struct wf_node *n, const struct peer *by);
// Returns the "not before" of the newest key of that name that we rest on; 0: none.
wf_unix_ms sources_issued(const struct wf_node *n, const char *name);
// Returns false if m must be dropped. If not, and m may change our log or state, stores whose it is.
bool sources_heed(struct wf_node *n, struct peer *p, const struct wf_msg *m);
// Forgets what members have said with keys that are shut out by now.
void sources_review(struct wf_node *n);
void sources_tick(struct wf_node *n);

// revoking.c
// Returns false if m must be dropped, because our log revokes its sender's key, or our own.
bool revoking_heeds(struct wf_node *n, const struct wf_msg *m);
void revoking_tick(struct wf_node *n);
void revoking_free(struct wf_node *n);

// recovered.c
void recovered_tick(struct wf_node *n);
void recovered_foreign(void *node, const char *name); // see on_foreign in peer_net.h

// meeting.c
//
// Returns true if this is a first member that has not yet met all others. Copies the name of a
// missing one to missing, which may be NULL.
bool meeting_waits(const struct wf_node *n, char missing[WF_NODE_NAME_MAX + 1]);
// Returns true if the raft message m may be handled: this node does not wait any more, or m shows
// that the cluster has begun.
bool meeting_heeds(const struct wf_node *n, const struct wf_msg *m);
void meeting_tick(struct wf_node *n); // logs which member is missing

#endif
