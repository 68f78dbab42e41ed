// SPDX-License-Identifier: Apache-2.0
// Grants: all that is set up to let somebody in (decision 0115). One rule:
//
//     A grant rests on the access that it was set up with. When that is revoked, the grant is an
//     orphan, and acts in nobody's name until somebody adopts it.
//
// - An access is a token, a session, a certificate, and the role that was needed. Tokens, sessions
//   and the login by OpenID Connect are grants themselves, so grants form trees.
// - Expiry and logging out revoke nothing. What has ended stays in its tree while something rests on
//   it, so a thief hides nothing by them.
// - No revocation loses a page: an orphaned contact is paged, an orphaned provider sends. Both take
//   no answers. The cluster's owners get an alert, and a contact's person a notice.
// - Routing keys, probes, heartbeats, silences and roles act in nobody else's name. As orphans they go on,
//   and are listed. Their alerts hold no others back.
// - An orphaned cluster setting stays in effect, but no login link leads to an orphaned URL or domain.
// - An answer to an alert or a call keeps pages back. As an orphan it ends, and its alert pages again.
//   One by link, reply or chat rests on the contact, and on all providers.
#ifndef WF_STATE_GRANTS_H
#define WF_STATE_GRANTS_H

#include "state/core/machine.h"

// The values stand in the table. Orphans are shown in this order.
enum wf_grant_kind {
    WF_GRANT_SESSION = 1, // is never listed or adopted: people log in again
    WF_GRANT_PROVIDER,
    WF_GRANT_SECRET,
    WF_GRANT_OIDC,
    WF_GRANT_TOKEN,
    WF_GRANT_CONTACT,
    WF_GRANT_CALENDAR,
    WF_GRANT_ROLE,
    WF_GRANT_KEY,
    WF_GRANT_SILENCE,
    WF_GRANT_QUIET, // of state/alerts/quiet.h; is never listed or adopted
    WF_GRANT_DRILL,
    WF_GRANT_PROBE, // the id of these two is the key of their alert
    WF_GRANT_HEARTBEAT,
    WF_GRANT_LOGIN_EMAIL,
    WF_GRANT_VITAL,
    WF_GRANT_WEBHOOK,
    WF_GRANT_STAKEHOLDER,
    WF_GRANT_MAILBOX,
    WF_GRANT_PRIMARY_PAGER,
    WF_GRANT_SETTING,         // a field of ClusterSettings, or "s3_secret"; from schema 5
    WF_GRANT_CHAT_MATCH = 22, // of state/chat/messages/chat_matches.h; is never listed or adopted
    WF_GRANT_MAINTENANCE,     // from schema 9
    WF_GRANT_TRACKER,         // from schema 9
    WF_GRANT_SCIM,            // from schema 9
};

struct wf_new_grant {
    enum wf_grant_kind kind;
    const char *name;  // "tok-17", "slack": see wf_grant_id()
    const char *what;  // "sms of ada"
    const char *owner; // in whose name it acts; NULL: in no one person's
    int role;          // that the caller needs for it. For another's it is ADMIN anyway
    const char *on;    // the grant that it rests on; NULL: the caller's access
    const char *maker; // NULL: the caller
};

// Returns "secret/slack" for the name "slack". Names such as "tok-17" are ids already.
const char *wf_grant_id(struct wf_arena *a, enum wf_grant_kind kind, const char *name);

// A narrow token sets up nothing that can do more than itself. These check that the caller may resolve
// alerts, and may use every service. what: "a contact".
bool wf_need_alert_rights(struct wf_op *op, const char *what);
bool wf_need_all_scopes(struct wf_op *op, const char *what);

// Stores a grant, in place of one with its id. Call it after the event: it may resolve an alert.
void wf_grant_put(struct wf_op *op, const struct wf_new_grant *g);
// Records that single sign-on has found the user by that login email address. The user's single sign-on sessions
// rest on the provider's grant, and from now on also end if the address becomes an orphan, even after it is replaced.
void wf_grant_note_sign_on(struct wf_op *op, const char *user, const char *email_grant);
// Puts the grant of a probe or heartbeat. service NULL: it is deleted.
void wf_grant_source(struct wf_op *op, enum wf_grant_kind kind, const char *name,
                     const char *service);
// Call these when the things are deleted. q finds ids, and is ended.
void wf_grant_forget(struct wf_op *op, enum wf_grant_kind kind, const char *name);
void wf_grants_forget(struct wf_op *op, sqlite3_stmt *q);
// Keeps the grant with that id in its tree after it is deleted with its user, so that a later revocation still makes it
// an orphan. id may be "". The second function ends that for all grants of the user.
void wf_grant_retain(struct wf_op *op, const char *user, const char *id);
void wf_grants_release(struct wf_op *op, const char *user);

// For state/alerts/quiet.h. Returns the number of the grant for all that this actor makes quiet with that routing key or
// contact, or for NULL with the caller's access. When it becomes an orphan, WF_DUE_QUIET is due with that number.
int64_t wf_grant_for_quiet(struct wf_op *op, const Wf__Actor *by, const char *on);
// Returns that actor's name if the grant is an orphan, else NULL.
const char *wf_grant_orphaned_quiet(struct wf_op *op, int64_t number);
void wf_grant_forget_quiet(struct wf_op *op, int64_t number);

// True if the grant with that id is an orphan.
bool wf_orphaned(struct wf_db *db, const char *id);
// Returns who has set up the probe, heartbeat or health metric whose alert has that key, or NULL.
const char *wf_grant_monitor_maker(struct wf_db *db, struct wf_arena *a, const char *key);
// Checks that the contact may answer, and that nobody who was revoked can have read or signed what
// went through the provider at that time. Refuses with ORPHANED.
bool wf_need_trusted_contact(struct wf_op *op, const Wf__Contact *c);
bool wf_need_trusted_provider(struct wf_op *op, const char *name, wf_unix_ms at);
// The same as a question, and as the refusal alone.
bool wf_provider_trusted(struct wf_op *op, const char *name, wf_unix_ms at);
// The cluster's time was set back. A provider that was mended later than now is trusted from now on.
void wf_grants_set_back(struct wf_op *op);
bool wf_refuse_provider(struct wf_op *op, const char *name);
// True if a node without a quorum has sent by settings that were an orphan, and are replaced since.
// Its index tells what the node knew; its time does not.
bool wf_attempt_astray(struct wf_op *op, const Wf__Attempt *t);

// Returns the owner of a token or session, also of one that has ended, if it was not revoked and
// something rests on it. Else NULL.
const char *wf_grant_bearer(struct wf_op *op, const char *id);

// True if the user has a session that was not revoked, or has had one that is not forgotten.
bool wf_grants_have_sessions(struct wf_op *op, const char *owner);

// Revoke an access: a token or session; all sessions that a user has ever had; certificates (an
// empty serial or name fits any); what a user's new role (0: none) does not suffice for. They return
// the new orphans, or NULL. Call them after the access event.
Wf__Orphans *wf_grants_revoke_token(struct wf_op *op, const char *id);
Wf__Orphans *wf_grants_revoke_sessions(struct wf_op *op, const char *owner);
Wf__Orphans *wf_grants_revoke_certificate(struct wf_op *op, const char *serial, const char *name);
// Also reaches what the user has transferred to a successor, if it needs at most the role held (0: nothing).
Wf__Orphans *wf_grants_revoke_role(struct wf_op *op, const char *user, int role, int held);

void wf_grants_adopt(struct wf_op *op, const Wf__AdoptGrantsRequest *r);

// Makes the successor the creator of the grants that the user's new role (0: none) would suspend.
// They still depend on the same credentials, so revoking one of these later has its full effect.
// Suspended grants and the user's acknowledgements are left out.
void wf_grants_transfer(struct wf_op *op, const char *user, const char *successor, int role);
// Adds the user's providers, keys and credentials for others to answer->transfers.
void wf_grants_report_transfer(struct wf_op *op, const char *user, const char *successor,
                               Wf__RevokeRoleResponse *answer);

int wf_query_grants(struct wf_state_reader *r, const Wf__ListGrantsRequest *q,
                    ProtobufCMessage **out, struct wf_err *err);

#endif
