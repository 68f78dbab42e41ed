// SPDX-License-Identifier: Apache-2.0
// Reads the past of users, tokens and resources from the audit log and its events. Retention deletes neither, so this
// works for any period, also before an upgrade. Only wf_audit_history_entry() works before schema 9, which has the indexes.
#ifndef WF_STATE_AUDIT_HISTORY_H
#define WF_STATE_AUDIT_HISTORY_H

#include "state/core/events/event_archive.h"
#include "state/core/queries/audience.h"
#include "state/core/queries/reader.h"

// For one page of a read. It must not be copied.
struct wf_audit_history {
    struct wf_state_reader *reader;
    struct wf_db *db;
    struct wf_arena *arena;  // of the response
    struct wf_arena scratch; // has the events; see wf_audit_history_discard()
    struct wf_archive_cursor archive;
    struct wf_state_audience audience;
    bool indexed; // the state has schema 9
    size_t work;  // so far, roughly in bytes
};

// A change with its event, in the scratch arena.
struct wf_past_change {
    int64_t id; // of the audit entry
    Wf__AuditEntry *entry;
    Wf__Event *event; // NULL for a refusal
};

// If this succeeds, wf_audit_history_close() must follow.
int wf_audit_history_open(struct wf_audit_history *h, struct wf_state_reader *r,
                          struct wf_err *err);
void wf_audit_history_close(struct wf_audit_history *h);
// True once the page should end, so that other reads get their turn.
bool wf_audit_history_is_spent(const struct wf_audit_history *h);
// Frees what the scratch arena has allocated since the mark.
void wf_audit_history_discard(struct wf_audit_history *h, struct wf_arena_mark mark);

// Returns the entry with that ID, which must exist. Both pointers are NULL if the database has failed.
struct wf_past_change wf_audit_history_entry(struct wf_audit_history *h, int64_t id);
// These advance *c, whose ID is 0 at first, to the next or the previous change of a target. Several resources can
// have the same name. False if there is none.
bool wf_audit_history_next(struct wf_audit_history *h, const char *target,
                           struct wf_past_change *c);
bool wf_audit_history_previous(struct wf_audit_history *h, const char *target,
                               struct wf_past_change *c);

// Return the event's part if it is about that kind of object or resource, and otherwise NULL.
const Wf__AccessChanged *wf_access_in(const Wf__Event *e, Wf__AccessObject object);
const Wf__ConfigChanged *wf_config_in(const Wf__Event *e, Wf__ConfigChanged__ThingCase kind);

// Returns who made the change: a user name, "Watchfire", "SCIM" or "single sign-on".
const char *wf_audit_history_author(const struct wf_past_change *c);
// Returns the ID of the token or session with which the change was made, or "".
const char *wf_audit_history_credential(struct wf_audit_history *h, const struct wf_past_change *c);
// Returns the entry's message or description without secrets. The credential at its end stays.
const char *wf_audit_history_without_secrets(struct wf_audit_history *h,
                                             const struct wf_past_change *c, const char *text);
// Returns the reason that the caller has given, without secrets, or "". Releases before 0.9.0 stored it unfiltered.
const char *wf_audit_history_reason(struct wf_audit_history *h, const struct wf_past_change *c);
// Returns the display name of whoever had the user name at that event, in the scratch arena. "" if there is none, or
// the user was erased.
const char *wf_audit_history_display_name(struct wf_audit_history *h, const char *user,
                                          uint64_t seq);

#endif
