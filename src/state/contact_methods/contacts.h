// SPDX-License-Identifier: Apache-2.0
// How people are reached. The rules:
//
// - People change their own contacts, and admins everybody's. Only its owner has a test sent to one.
// - A contact is paged once the code that was sent to it is entered. Without that it is deleted after
//   WF_CODE_MS. A verified phone number is one person's, since replies are told by it.
// - Addresses stand in the table alone. Events have the contact without its address, so that it can be
//   erased. The contacts of a user who is removed are deleted.
// - A contact is a grant (state/auth/grants.h) of whoever has added it, then of whoever has entered its code.
// - A contact's number is the event that made it.
#ifndef WF_STATE_CONTACTS_H
#define WF_STATE_CONTACTS_H

#include "base/limits/delivery.h"
#include "state/core/machine.h"

// Returns the number in "con-7"; 0 for other texts.
int64_t wf_contact_number(const char *id);
const char *wf_contact_id(struct wf_arena *a, int64_t number);

// Returns a contact in the arena; NULL: there is none.
Wf__Contact *wf_contact_read(struct wf_db *db, struct wf_arena *a, int64_t number);
// Return the verified contact with that address, or else the Slack member's match (chat_matches.h), or NULL.
Wf__Contact *wf_contact_at(struct wf_op *op, Wf__Channel channel, const char *address);
Wf__Contact *wf_contact_find(struct wf_db *db, struct wf_arena *a, Wf__Channel channel,
                             const char *address);

// True if the contact is there, verified and enabled, and its owner may act on alerts.
bool wf_contact_usable(struct wf_db *db, const Wf__Contact *c);

// Lists all contacts of a user, oldest first. Returns how many there are.
size_t wf_contacts_all(struct wf_db *db, struct wf_arena *a, const char *user,
                       Wf__Contact *out[WF_CONTACTS_MAX]);

// Validates a contact method that an admin proposes, and returns the copy to store.
Wf__Contact *wf_contact_check_proposal(struct wf_op *op, const char *user,
                                       const Wf__Contact *given);
// Adds such a copy as verified. False after refusing.
bool wf_contact_add_confirmed(struct wf_op *op, Wf__Contact *c);
// Adds c as verified, or verifies the user's contact method with its address, because that session was
// opened with a link that only this address received. False, without refusing, if the user has no room.
bool wf_contact_add_invited(struct wf_op *op, Wf__Contact *c, const char *session);

// Lists the usable contacts of a user, oldest first. Returns how many there are.
size_t wf_contacts_of(struct wf_db *db, struct wf_arena *a, const char *user,
                      Wf__Contact *out[WF_CONTACTS_MAX]);

// True if one of them has a rule for that urgency. wf_contacts_reach() includes the low-urgency fallback.
bool wf_contacts_reach(struct wf_db *db, struct wf_arena *a, const char *user, Wf__Urgency urgency);
bool wf_contacts_have_rule(const Wf__Contact *const *all, size_t n, Wf__Urgency urgency);

// Disables or enables a contact, because its owner has said so on the phone.
void wf_contact_switch(struct wf_op *op, Wf__Contact *c, bool disabled);
// Disables a contact whose subscription has ended (state/contact_methods/devices.h). If it was the first to be paged, the next one is from now on.
void wf_contact_gone(struct wf_op *op, int64_t number);

// The cluster's time was set back, and with it when people were paged. Rules must not look newer than that.
void wf_contacts_set_back(struct wf_op *op);

// Refuses what does not fit in a user's default_rules.
void wf_contacts_check_defaults(struct wf_op *op, const Wf__User *u);
// Gives the user's default_rules to their contacts that have no own_rules.
void wf_contacts_follow_defaults(struct wf_op *op, const char *user);

// Deletes the contacts of a user who was removed.
void wf_contacts_drop(struct wf_op *op, const char *user);

void wf_contact_create(struct wf_op *op, const Wf__CreateContactCommand *c);
void wf_contact_verify(struct wf_op *op, const Wf__VerifyContactRequest *r);
void wf_contact_update(struct wf_op *op, const Wf__UpdateContactRequest *r);
void wf_contact_delete(struct wf_op *op, const Wf__DeleteContactRequest *r);
void wf_contact_test(struct wf_op *op, const Wf__TestContactRequest *r);
// The hour of a test has come.
void wf_contact_test_due(struct wf_op *op, const char *number);
// The code was not entered in time.
void wf_contact_fall_due(struct wf_op *op, const char *number);

int wf_query_contacts(struct wf_state_reader *r, const Wf__ListContactsRequest *q,
                      ProtobufCMessage **out, struct wf_err *err);

// True if the user has a role with which one is paged.
bool wf_user_responds(struct wf_db *db, const char *user);

#endif
