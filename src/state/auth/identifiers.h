// SPDX-License-Identifier: Apache-2.0
// Fingerprints (domain/pager/redactor.h) of the display names and addresses that users no longer have. An erasure
// needs them to find the text in the history, and then deletes them. Nothing is kept before schema 3.
#ifndef WF_STATE_IDENTIFIERS_H
#define WF_STATE_IDENTIFIERS_H

#include "state/core/machine.h"

// Names per user, and as many addresses. It bounds the cost of an erasure.
enum { WF_IDENTIFIERS_MAX = 100 };

// Where an erasure replaces an identifier. The values are stored. Before schema 4, it is everywhere.
enum wf_reach {
    WF_REACH_OWN = 1, // in the user's own records: former names and unverified addresses
    // Also elsewhere, unless it could be an ordinary word: the last display name, and what 0.2.0 stored.
    WF_REACH_DISTINCTIVE = 2,
    WF_REACH_ALL = 3, // verified addresses, and what an admin has entered
};

// Where the identifiers of one user are collected.
struct wf_identifiers {
    struct wf_db *db;
    struct wf_arena *arena;
    int schema;
    const char *user;
    Wf__Sweep *sweep; // NULL: in the table. Otherwise call wf_identifiers_reserve() first
};

struct wf_identifiers wf_identifiers_in_table(struct wf_op *op, const char *user);
// Makes room in the sweep's lists, so that adding to them allocates nothing.
void wf_identifiers_reserve(const struct wf_identifiers *to);

void wf_identifiers_add_name(const struct wf_identifiers *to, const char *name,
                             enum wf_reach reach);
// Ignores addresses that could be ordinary words, such as the name of a chat room.
void wf_identifiers_add_address(const struct wf_identifiers *to, const char *address,
                                enum wf_reach reach);
// Adds the display name, single sign-on identity and proposed addresses.
void wf_identifiers_add_profile(const struct wf_identifiers *to);
// Adds what the table holds to the sweep. A stored name replaces those in sweep->names.
void wf_identifiers_add_stored(const struct wf_identifiers *to);

// Keep in the table an address that is deleted, and the profile of a user who is being removed.
void wf_identifiers_keep_address(struct wf_op *op, const char *user, const char *address,
                                 bool verified);
void wf_identifiers_keep_profile(struct wf_op *op, const char *user);
void wf_identifiers_forget(struct wf_op *op, const char *user);

#endif
