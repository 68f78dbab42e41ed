// SPDX-License-Identifier: Apache-2.0
// What only the api asks of its node, through the same port as commands and reads: its status,
// changes of members, images and pinned states.
#ifndef WF_API_NODE_ASK_H
#define WF_API_NODE_ASK_H

#include <pthread.h>

#include "cluster/gossip/view.h"
#include "cluster/port/port.h"
#include "cluster/replication/node/node.h"

struct wf_state_image;

enum wf_node_ask_kind {
    WF_ASK_STATUS,   // -> status
    WF_ASK_ADD,      // member.name, region, address
    WF_ASK_ASSIGN,   // member.name, role
    WF_ASK_REMOVE,   // member.name
    WF_ASK_TRANSFER, // member.name; "": the best candidate
    WF_ASK_IMAGE,    // make a state image -> ask.index
    WF_ASK_PIN,      // -> pin, ask.index: the current state, for a backup
    WF_ASK_UNPIN,    // gives the pin back: the answered ask, sent again with `release`
};

struct wf_node_ask {
    struct wf_ask ask; // first, so that it frees all of it
    enum wf_node_ask_kind kind;
    struct wf_member member;
    const char *by; // who requests the change of members; the caller's string, valid until done
    bool allow_fewer_voters; // for WF_ASK_REMOVE: fewer than three may remain
    struct wf_state_image *pin;
    struct wf_node_status status;
    struct wf_gossip_view gossip;
    uint64_t last_seq; // of the record, with the status
    // With the status, too: this node's own list has its certificate; a node that refuses it as revoked, or "".
    bool revoked;
    char refused_by[WF_USER_NAME_MAX + 1];
};

// Creates an ask, and returns its first part. member may be NULL; its name must have been checked.
// Returns NULL if out of memory.
struct wf_ask *wf_node_ask_new(enum wf_node_ask_kind kind, const struct wf_member *member,
                               void (*done)(struct wf_ask *), void *user);
// Returns the ask of which this is a part. Requires the kind WF_ASK_NODE.
struct wf_node_ask *wf_node_ask_of(struct wf_ask *ask);

// Returns the role as the api and the record name it.
Wf__MemberRole wf_member_role(enum wf_role role);

// Whether a node knows that its bucket has what a restore needs.
enum wf_bucket_status {
    WF_BUCKET_PENDING, // the files are still to be uploaded or listed
    WF_BUCKET_WATCHED, // a restored cluster waits to see whether its original still runs
    WF_BUCKET_DENIED,  // the credentials may not list the bucket
    WF_BUCKET_SET_ASIDE,
    WF_BUCKET_COMPLETE,
};

// The ages of the backups that a node makes. The backup threads write them; any thread may read.
struct wf_backup_ages {
    wf_unix_ms since;                // start of the backups
    _Atomic wf_unix_ms state;        // time of the newest good backup of the state; 0: none
    _Atomic wf_unix_ms log;          // everything applied by then is in good files
    _Atomic wf_unix_ms state_fails;  // since then each state has failed; 0: the last one is good
    _Atomic bool log_fails;          // the last try
    _Atomic bool own_disk;           // the backups are on the disk that they should protect
    _Atomic bool bucket;             // the node is set to upload them to S3
    _Atomic wf_unix_ms bucket_fails; // since then each upload has failed; 0: the last one is good
    _Atomic wf_unix_ms bucket_ok;    // when uploads last succeeded, or began; 0: no bucket
    _Atomic enum wf_bucket_status bucket_status;
    _Atomic bool bundle_fails; // backup.recovery_key is set, but the last bundle was not stored
    _Atomic wf_unix_ms migration_fails; // since then a pre-migration backup waits for its target
    _Atomic wf_unix_ms migration_lost;  // when such a backup was lost; 0: not recently
    _Atomic bool bundles;               // the node has a recovery key
    _Atomic(const char *) state_key;    // the public key of the newest state; NULL: there is none
    pthread_mutex_t lock;               // guards bucket_error
    char bucket_error[400];             // "" unless uploads fail
};

#endif
