// SPDX-License-Identifier: Apache-2.0
// What falls due: one table (at, kind, id), and for each kind a function that is called when the
// time has come.
//
// Decided here:
// - A tick settles what is due at its time, in the order of times, kinds and ids, WF_DUE_STEP rows
//   at most. A row that takes long counts as several (op->work).
//   What is left is due still, and the next tick goes on.
// - From schema 5, WF_DUE_CONTACT runs last among the rows of one time, whatever their kinds' numbers are. One page
//   then has all alerts of that moment.
// - Rows that have piled up go into a backlog, where services and kinds take turns. A tick settles as many of
//   these again. So one service's storm holds up no other's step (decision 0148).
// - A row is gone when its function is called. Where more is to come, the function sets a new one.
// - Time that is set back leaves each row as much time as it had.
#ifndef WF_STATE_DUE_H
#define WF_STATE_DUE_H

#include "state/core/machine.h"

// The numbers stand in the table: a new kind gets any unused number, and its function in state/registry.c.
enum wf_due {
    WF_DUE_ROLES = 1,      // an incident's offer lapses, or a claim holds
    WF_DUE_ACCESS = 2,     // an incident's claims are looked at, since somebody has lost access
    WF_DUE_SHIFTS = 3,     // a schedule's shifts are to reach a day further
    WF_DUE_ROSTER = 4,     // somebody in a schedule has got or lost access
    WF_DUE_COVER = 1580,   // a schedule's new shifts may lie in somebody's time off
    WF_DUE_HEARTBEAT = 5,  // a heartbeat is missing
    WF_DUE_MAILBOX = 1780, // a mailbox has not been read for too long
    WF_DUE_CODE = 6,       // a contact was not verified in time
    WF_DUE_ANSWER = 7,     // more alerts of a page get its answer
    WF_DUE_ALERTS = 8,     // the alerts of a service or a person are to be looked at
    WF_DUE_ALERT = 9,      // an alert's next step, rule or end
    WF_DUE_PAGE = 10,      // an attempt or a pause is over
    WF_DUE_MEMBER = 15,    // a member has been unwell for a while
    WF_DUE_PING = 20,      // a heartbeat's ping is expected
    WF_DUE_LEASE = 21,     // an alert's lease runs out
    WF_DUE_SILENCE = 22,   // a silence begins, ends or is deleted
    WF_DUE_FOLLOWERS = 23, // an alert leads others no longer
    WF_DUE_RESUME = 24,    // a maintenance ends: it stays over if the clocks go back
    WF_DUE_QUIET = 25,     // alerts were acknowledged with an access that is revoked now
    WF_DUE_WIDE = 26,      // an entry had no time for the contacts of an alert
    WF_DUE_FULL = 27,      // a service may have no room for more alerts
    WF_DUE_SPENT = 28,     // a routing key may have used up its day
    WF_DUE_SUMMONS = 30,   // an incident has changed, or its sitrep or next commander is due
    WF_DUE_REMINDER = 31,  // an alert was acknowledged five minutes ago
    WF_DUE_MERGED = 32,    // what an alert was merged into is resolved
    WF_DUE_UNREACHED = 33, // pages of an alert fail, or a contact is gone
    WF_DUE_DESERTED = 34,  // a service has urgent alerts that reach nobody
    WF_DUE_ON_CALL = 40,   // who is on call in a schedule may have changed
    WF_DUE_SHIFT_REMINDER = 1600, // somebody in a schedule is to be reminded of a shift
    WF_DUE_SHIFT_ENDING = 4560,   // a shift in a schedule ends soon
    WF_DUE_SHIFT_NEWS = 4561,     // a rate limit has dropped a message about a user's shifts
    WF_DUE_SYNTHETIC = 41,        // a provider is tested
    WF_DUE_TEST = 42,             // a contact gets the test that its owner asked for
    WF_DUE_CHAT = 43,             // a chat channel may get its next message
    WF_DUE_SOUNDING = 44,         // a node's word on a provider is too old
    WF_DUE_STAGED = 50,           // a caller's change sets were not applied in time
    WF_DUE_OLD = 60,              // old alerts and pages are to be deleted
    WF_DUE_OVERRUN = 61,          // a rate limit may hold an alert's page past the end of its step
    WF_DUE_HELD = 3820,           // the pages that rate limits hold are judged again
    WF_DUE_FLAPPING = 64,  // a key's resolved alerts no longer shorten the wait before paging
    WF_DUE_ARCHIVE = 67,   // the events of old alerts are to be archived
    WF_DUE_AUTO_POST = 75, // alerts have been there, or gone, long enough for the status site
    WF_DUE_WORKS = 76,     // a maintenance begins, ends or is deleted
    WF_DUE_PUBLISH = 77,   // the status site's copy is too old
    WF_DUE_NEWS = 78,      // subscribers may get pages
    WF_DUE_CONFIRM = 79,   // a subscriber has not confirmed in time
    WF_DUE_PROMPT = 80,    // a commander's prompt is to be said in chat
    WF_DUE_OWED = 81,      // the owner of a post-mortem is asked for it
    WF_DUE_ACTION = 82,    // an action of a post-mortem is overdue
    WF_DUE_CUE = 83,       // a drill plays its next cue
    WF_DUE_REDACTION = 90, // a redaction's next batch, or the key of a resolved alert
    WF_DUE_OUTBOUND = 94,  // events are to be queued for webhooks and stakeholders
    WF_DUE_CONTACT = 99,   // a contact may get a page

    WF_DUE_HOTLINE_CALL = 1760, // a call to a hotline counts as missed, or is deleted
    WF_DUE_PRIMARY = 1740,      // a primary pager's webhook came before its alert
    WF_DUE_LATE_FIRING = 1790,  // a postponed firing was not resolved again
    WF_DUE_ACCEPTED = 1900,     // the acceptance of a problem ends
    WF_DUE_NO_STEPS = 1904,     // a service without escalation steps has had an urgent alert
    WF_DUE_VITAL = 1300,        // the pushed value of a health metric is stale

    WF_DUE_REQUEST = 3500,        // a request for responders or a commander has news for its sender
    WF_DUE_COVER_REMINDER = 3501, // a schedule has shifts that still need cover
    WF_DUE_COVER_MESSAGES = 3502, // the chat messages about a user's cover requests may be outdated
    WF_DUE_UNREACHABLE =
        3520, // a schedule's next shifts are checked for people who cannot be paged

    WF_DUE_TEAM_PAGES = 4410, // an alert that pages teams has an answer, or has waited long enough

    WF_DUE_STAND_DOWN = 3590, // the responders of an incident are told that it has ended
    WF_DUE_OLD_MERGE = 3595,  // a duplicate that was merged before schema 9 may still have work
    WF_DUE_RESOLVING = 3596,  // more alerts are resolved with their incident
    WF_DUE_CALL_LINK = 3591,  // somebody who has answered a phone call gets its link

    WF_DUE_CAUSE = 3600,        // the work on a cause may have stopped, or its grace is over
    WF_DUE_SYMPTOMS = 3601,     // the alerts that wait for a cause are to be looked at
    WF_DUE_DEPENDENTS = 3602,   // a cause was answered or named, and alerts that page may stop
    WF_DUE_SYMPTOM_NEWS = 3603, // people are told which alerts wait for a cause

    WF_DUE_CHAT_EDIT = 4436,  // a chat workspace may get its next edit
    WF_DUE_CHAT_TEXT = 4437,  // an alert's cards get its new text
    WF_DUE_CHAT_GROUP = 4438, // a Slack user group may have the wrong members
    WF_DUE_TEAM_POSTS = 4439, // the channels of an incident's teams may need a post or an edit
    WF_DUE_BRIEF = 4440,      // a pinned brief may call a service broken that no longer is

    WF_DUE_NEEDLESS_PAGE = 4220, // a user is told that a cut-off node's page needed nobody
    WF_DUE_ALL_CLEAR = 4221,     // a user is told that "Watchfire needs you" is over
    WF_DUE_AWAITED = 4224,       // alerts stop waiting for the answers in a spool

    WF_DUE_RESEND = 145,       // an incident's recipients get its current state after a merge
    WF_DUE_RESEND_STORY = 146, // likewise, the subscribers of a story on the status page
    WF_DUE_RETURNED = 3200,    // an incident's merged posts may have brought an outage back

    WF_DUE_EXPIRY = 4300, // a token or client certificate that is in use expires soon

    WF_DUE_OFFBOARDING = 5370, // a deactivated user is offboarded
    WF_DUE_GRACE = 5371,       // the deactivated users' hour is extended if the cluster has stalled
    WF_DUE_RESTORABLE = 5372,  // an offboarding can no longer be undone

    WF_DUE_SLICE = 148, // the bookkeeping of large pages continues

    WF_DUE_DISCLOSURE = 147, // more events of an incident that was private get their texts

    WF_DUE_PROMISE = 1520,   // an incident's promised status update is near, or overdue
    WF_DUE_CUSTOMERS = 1521, // an incident's key customers are listed, and their owners notified
    WF_DUE_TICKETS = 1522,   // an incident's support tickets are counted

    WF_DUE_OPEN_ENTRY = 1523, // a resolved incident is still open on the status page

    WF_DUE_MAINTENANCE = 1350,        // a maintenance begins or stops suppressing alerts
    WF_DUE_MAINTENANCE_ENDING = 1351, // its owner may need to extend it
};

// A thing of that kind falls due then, and at no other time; 0: never.
void wf_due_set(struct wf_op *op, enum wf_due kind, const char *id, wf_unix_ms at);
// It falls due then at the latest. WF_DUE_INSERT begins a statement that says so of many, and WF_DUE_SOONER ends it.
void wf_due_by(struct wf_op *op, enum wf_due kind, const char *id, wf_unix_ms at);
#define WF_DUE_INSERT "INSERT INTO due(kind, id, at) "
#define WF_DUE_SOONER " ON CONFLICT DO UPDATE SET at = excluded.at WHERE at > excluded.at"

// For FROM: kind, id and at of the next row, or of the backlog's next row if that is earlier. They are
// NULL if the table is empty. min() chooses the row: ORDER BY would open temporary tables each time.
#define WF_DUE_FIRST                                                                               \
    "(SELECT kind, id, min(at) AS at FROM"                                                         \
    " (SELECT * FROM (SELECT kind, id, at FROM due WHERE turn = 0 ORDER BY at, kind, id LIMIT 1)"  \
    " UNION ALL SELECT * FROM (SELECT kind, id, at FROM due WHERE turn > 0"                        \
    " ORDER BY turn, at, kind, id LIMIT 1)))"

// Returns when it falls due, or 0.
wf_unix_ms wf_due_at(struct wf_db *db, enum wf_due kind, const char *id);

// True if the row that is being settled, which has waited so long for somebody's word, is so late
// that the cluster must have stood still.
bool wf_due_is_late(const struct wf_op *op, int64_t waited_ms);

// The id of a thing that has a number, in the arena; and back.
const char *wf_due_id(struct wf_op *op, int64_t number);
int64_t wf_due_number(const char *id);

// Call after a statement that writes the table. Counts its rows as work of this tick, and returns their number.
int64_t wf_due_count_rows(struct wf_op *op);

// Settle what is due at op->time, as above.
void wf_due_settle(struct wf_op *op);
// Makes the pages that this command has made due, so that they need no second entry.
void wf_due_settle_pages(struct wf_op *op);

// op->time is right, and the time until now, before, was ahead.
void wf_due_set_back(struct wf_op *op, wf_unix_ms before);

// Look up s->due again, if it may have changed.
void wf_due_look(struct wf_state *s);

#endif
