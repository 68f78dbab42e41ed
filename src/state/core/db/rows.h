// SPDX-License-Identifier: Apache-2.0
// Takes what a query finds into an arena. The query has ended afterwards, so the caller may change
// the table while it goes through the result.
#ifndef WF_STATE_ROWS_H
#define WF_STATE_ROWS_H

#include "state/core/machine.h"

// Unpacks column 0 of the present row. A damaged message is a failure of db, and NULL.
void *wf_row_doc(struct wf_db *db, struct wf_arena *a, const ProtobufCMessageDescriptor *d,
                 sqlite3_stmt *q);

// The same for the first row of a query that has just begun; NULL: there is none.
void *wf_rows_doc(struct wf_db *db, struct wf_arena *a, const ProtobufCMessageDescriptor *d,
                  sqlite3_stmt *q);

// Returns column 0 of the first row as text; NULL: there is none.
const char *wf_rows_text(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q);

// Writes column 0 of the first max rows as numbers, and returns how many there are.
size_t wf_rows_numbers(struct wf_db *db, sqlite3_stmt *q, int64_t *out, size_t max);

// Packs a message for a row.
struct wf_bytes wf_row_pack(struct wf_arena *a, const ProtobufCMessage *m);

// Marks are numbers that the pager keeps by name. A mark that is 0 takes no row. The values stand in
// the table.
enum wf_pager_mark {
    WF_MARK_OPEN = 1,        // a service's open alerts
    WF_MARK_TURN = 2,        // how often a policy's step has gone round; of: the step
    WF_MARK_FAILED = 3,      // when a provider failed last; of: from which node, or ""
    WF_MARK_SILENT = 4,      // when a node last left an attempt without an outcome
    WF_MARK_RETRY = 1703,    // the latest slot for a retry through a provider; of: its queue
    WF_MARK_MEMBER = 10,     // of: a part of its verdict; or a role, and when it left that
    WF_MARK_REGION = 11,     // 1 for a region that is lost
    WF_MARK_GROUNDED = 12,   // 1 if the autopilot is off
    WF_MARK_INVITED = 13,    // when a node's join token expires; of: the token's hash
    WF_MARK_REDEEMED = 14,   // 1 if that token was used; of: the hash of the request
    WF_MARK_JOINED = 15,     // 1 while the autopilot manages its role; of: "REGION ADDRESS"
    WF_MARK_CA = 86,         // by name: "storage", "rotation", or "admin" with the user as its part
    WF_MARK_BEAT = 20,       // a heartbeat's condition; of: "state", "pinged" or "spared"
    WF_MARK_LEASE = 21,      // the milliseconds of an alert's lease; negative in its last part
    WF_MARK_IMPAIRED = 22,   // 1 for a region that abstains from the votes on probes
    WF_MARK_VITAL = 28,      // of: "is", 1 for each vital; "value" and "at" of a pushed number
    WF_MARK_COMMANDERS = 30, // 1 for a schedule of the commander rotation
    WF_MARK_ALERTS = 31,     // an alert of an incident; of: its id
    WF_MARK_CALLS = 32,      // a call to an incident; of: its id
    WF_MARK_SUMMONS = 33,    // a call that an incident has made itself; of: what for
    WF_MARK_REMINDED = 34,   // when a user was last reminded of the five-minute rule
    WF_MARK_HELD = 35,       // the event that says that a contact's pages are held back
    WF_MARK_RESTS = 36,      // until when a contact waits only for the minute after its last page
    WF_MARK_ERA = 37,        // from which era on a user's alerts are still to be looked at
    WF_MARK_DESERTED = 38,   // a service's alert that reaches nobody; of: its number
    WF_MARK_LIMITED = 61,    // until when a rate limit holds a contact's pages
    WF_MARK_EXCEEDED = 62,   // the last page to a user that exceeded a rate limit
    WF_MARK_POSTING = 40,    // the page that is on its way to a chat channel
    WF_MARK_INCIDENT = 41,   // the incident that has a chat channel, or had it last
    WF_MARK_SHIFTS = 42,     // how often a schedule's shifts were worked out
    WF_MARK_SHIFT_REMINDERS = 1600, // 1 once any user has asked for reminders of shifts
    WF_MARK_FORMER = 68,            // 1 for a service's former name; of: its current name
    WF_MARK_AUTO_POST = 75,         // an alert that counts for the automatic post; of: its id
    WF_MARK_PUBLISHED = 76,  // when the status site was last copied; "failure": why not since
    WF_MARK_OUTBOUND = 640,  // the last ID of a delivery to a webhook or a stakeholder
    WF_MARK_PRIMARY = 1740,  // of a primary pager: "alerts", "takeovers", or the time of "webhook"
    WF_MARK_SUBSCRIBED = 77, // strangers' requests in an hour; of: which "hour", the "last" number
    WF_MARK_REVIEW = 78, // the bulletin that shows an incident's post-mortem; "first": that sent it
    WF_MARK_MAILED =
        79,             // when mail last reached a subscriber; "failed": some whom it has not since
    WF_MARK_PATH = 88,  // see state/members/paths.c
    WF_MARK_ASIDE = 89, // work that a node has set aside; of: its key
    WF_MARK_STAGE = 90, // a service on the board; of: "stage", "since" or "first"
    WF_MARK_PROMPT = 80,   // which prompt of an incident was said in chat last
    WF_MARK_STALL = 140,   // see state/paging/spool/covers.c
    WF_MARK_CHANGED = 141, // in a private copy: a page that is not spooled as it stands
    WF_MARK_OUSTED = 142,  // the index at which a node's name, or a serial, was removed or revoked
    WF_MARK_MENDED = 143,  // the index at which an orphaned provider was last replaced or deleted
    // When a node's key was shut out. These times are never set back: decision 0130.
    WF_MARK_REMOVED = 144, // by the node's removal
    WF_MARK_REVOKED = 145, // with all others of the node; of: the index of each such revocation
    WF_MARK_SERIAL = 146,  // by its serial; of: the node, or "" for any
    WF_MARK_UNENDED =
        147, // when an open alert may have been over: see state/paging/ingest/episodes.c
    WF_MARK_WRITTEN = 149, // by a user's tokens with fewer rights: see state/core/allowance.c
    WF_MARK_STALE = 150,   // a schedule whose shifts the running change set has yet to work out
    WF_MARK_CHANGES = 151, // until when a user's change sets have used their share; "": everybody's
    WF_MARK_SPARED = 152,  // no request id expires until then
    WF_MARK_ACME = 170,    // when an ACME record was written; of: the record, in hexadecimal
    WF_MARK_KEY = 84,      // see state/core/key_marks.h
    WF_MARK_KEY_HELD = 85, // 1 if a node has stored an encryption key; of: the key's ID
    WF_MARK_OLD = 60,      // how long alerts are kept, and how far the sweep is
    WF_MARK_COMMANDED = 64, // an alert that depends on who commands an incident; of: its id
    WF_MARK_LATEST = 71,    // the latest time from which the cluster's time was set back
    WF_MARK_CUT = 72,       // how much earlier a token ends since time was set back
    WF_MARK_LOST = 70,      // see state/paging/spool/lost_time.c

    WF_MARK_COMPACTION = 810, // see state/core/compaction_marks.h
    WF_MARK_REVISED = 811,    // when a story with an edited or withdrawn post began; of: that time

    WF_MARK_COMPONENT = 2040, // when a component was added to the status page
    WF_MARK_CHAT_LOST = 2041, // see state/paging/delivery/chat_refusals.c

    WF_MARK_SERVICE_ALIAS = 1741, // see state/paging/rules/service_aliases.h

    WF_MARK_IMPORTED = 2300, // see state/changes/import_records.h

    WF_MARK_COVER = 1580, // see state/oncall/time_off_cover.c

    // For posts without a quorum.
    WF_MARK_RESEND = 2305, // by incident or story: see state/incident/spooled_post.h
    WF_MARK_RESENT = 2301, // see state/paging/spool/updates.h
    WF_MARK_MIRROR = 2302, // counts the posts with which a node may have overwritten the mirror
    WF_MARK_UNSENT = 2303, // in a private copy: 1 for a post that no earlier copy can have sent
    WF_MARK_WARNED = 2304, // in a private copy: 1 for a chat form whose user saw its recipients

    WF_MARK_SKIPPED = 1820, // see state/core/skips.c

    WF_MARK_WORKED = 1900,   // 1 for a subject of the doctor that has worked, such as "service web"
    WF_MARK_ACCEPTED = 1901, // by an alert's key: see state/paging/alerts/owners.h
    WF_MARK_REFUSALS = 1902, // refused requests of a sender that used to work
    WF_MARK_OLD_KEYS = 1903, // keys that should be rotated

    WF_MARK_RESTRICTED = 1260, // 1 for a restricted team

    // Of an incident: see state/customers.
    WF_MARK_PROMISE = 1520,   // the promise of which a user was reminded; name "": the migration
    WF_MARK_OVERDUE = 1521,   // the promise for which a user was paged; of "": that call
    WF_MARK_CUSTOMERS = 1522, // since when its key customers should be contacted
    WF_MARK_TICKETS = 1523,   // counts of its support tickets
    WF_MARK_RUNBOOK = 1500,   // the event of one of its versions; of: that number

    WF_MARK_HOLIDAYS = 1620, // see state/oncall/holidays.c
    WF_MARK_UPGRADED = 1621, // when the cluster migrated to schema 4

    WF_MARK_VITAL_MINUTE = 1300, // see state/probes/vital.c
    WF_MARK_LINKS_ENDED = 1340,  // by a stakeholder's grant ID: see state/outbound/update_link.h
    WF_MARK_NEEDS_OPT_IN = 1341, // by a stakeholder's name: see state/outbound/opt_in.h
};
int64_t wf_mark(struct wf_db *db, enum wf_pager_mark kind, const char *name, const char *of);
void wf_mark_set(struct wf_db *db, enum wf_pager_mark kind, const char *name, const char *of,
                 int64_t n);
void wf_marks_drop(struct wf_db *db, enum wf_pager_mark kind, const char *name);

// Returns the number in "INC-42"; 0 for other texts.
uint64_t wf_incident_number(const char *id);

bool wf_liveness_is_down(struct wf_db *db, const char *name);

#endif
