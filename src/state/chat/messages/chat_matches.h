// SPDX-License-Identifier: Apache-2.0
// Members of a chat service who are matched to users by email address, so that nobody enters a member ID. Schema 9.
//
// - A full member is matched if exactly one user has the address, as their login email address or as a verified
//   contact method, and if neither side has a contact method in that service already.
// - A match is a row in `contacts` with the code -1, which the lists of a user's contact methods omit. So its member
//   can act as the user, and can be sent messages with buttons, but is never paged.
// - A match depends on its address, and stops counting as soon as that is deleted or suspended.
// - A bot with places lists only the members of its teams. Somebody who has the app themselves stays matched outside them.
#ifndef WF_STATE_PAGING_DELIVERY_CHAT_MATCHES_H
#define WF_STATE_PAGING_DELIVERY_CHAT_MATCHES_H

#include "state/core/machine.h"
#include "watchfire/internal/v1/chat_member.pb-c.h"

// Return a match that counts, in the arena, or NULL.
Wf__Contact *wf_chat_match_at(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                              const char *member);
Wf__Contact *wf_chat_match_of(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                              const char *user);

// Returns a responder's account in the chat: their first usable contact method with a member ID, or else their match.
// NULL: they have none.
const Wf__Contact *wf_chat_account_of(struct wf_db *db, struct wf_arena *a, Wf__Channel chat,
                                      const char *user);

// True if the provider's app may not read its members' email addresses.
bool wf_chat_matches_lack_scope(struct wf_db *db, const char *provider);

// Returns why a member of a chat cannot act as a user, and what to do about it. sender may be NULL.
const char *wf_chat_why_unknown(struct wf_op *op, Wf__Channel chat, const char *member,
                                const Wf__ChatMember *sender);

// Matches the sender of a command or a button press, if it fits a user. sender may be NULL.
void wf_chat_match_sender(struct wf_op *op, const char *provider, const Wf__ChatMember *sender);
void wf_chat_matches_update(struct wf_op *op, const Wf__ChatMembersCommand *c);
void wf_chat_match_drop(struct wf_op *op, Wf__Channel chat, const char *user);
// A chat account has all rights of its user, so an address that a restricted credential has added matches nobody.
// on: the credential that has added the contact method; NULL: the caller's.
void wf_chat_matches_note_credential(struct wf_op *op, const Wf__Contact *c, const char *on);

// For API workers. Results are in the given arena.

// True if the service need not be asked about the member: a user has that account, or nobody can be matched.
bool wf_state_knows_chat_member(struct wf_state_reader *r, struct wf_arena *a, const char *provider,
                                const char *member);
// Clears the member's email address unless a user has it, so that other people's addresses stay out of the log.
void wf_state_trim_chat_member(struct wf_state_reader *r, struct wf_arena *a, Wf__ChatMember *m);
// Compares the stored matches with all members of out's provider, and lists the first changes in out. True if out must be proposed.
// newest is wf_state_newest_chat_match() from before the members were listed. A later match may be of a new member.
bool wf_state_chat_match_changes(struct wf_state_reader *r, struct wf_arena *a,
                                 Wf__ChatMember *const *members, size_t n, int64_t newest,
                                 Wf__ChatMembersCommand *out);
int64_t wf_state_newest_chat_match(struct wf_state_reader *r);
// False if the provider was set up with a credential that is revoked.
bool wf_state_may_match_through(struct wf_state_reader *r, const char *provider);
// Returns a number that changes when users' email addresses or chat accounts do, or a bot's teams.
uint64_t wf_state_chat_match_inputs(struct wf_state_reader *r);

#endif
