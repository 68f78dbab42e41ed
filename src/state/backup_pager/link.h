// SPDX-License-Identifier: Apache-2.0
// The link between an alert and its incident in the primary pager. It is kept as long as the alert, and
// is the source of the report of takeovers.
#ifndef WF_STATE_PRIMARY_LINK_H
#define WF_STATE_PRIMARY_LINK_H

#include "state/outbound/jobs.h"
#include "state/backup_pager/pager.h"

// The values are stored.
enum wf_primary_flag {
    WF_PRIMARY_FORWARDS = 1,    // PrimaryPager.forward, when the link was created
    WF_PRIMARY_ACCEPTED = 2,    // the primary pager has the alert
    WF_PRIMARY_FAILED = 4,      // forwarding has failed
    WF_PRIMARY_HEARD = 8,       // a webhook has matched the alert
    WF_PRIMARY_ACK_SHARED = 16, // the current acknowledgement came from there, or was sent there
    WF_PRIMARY_RELEASED = 32,   // the alert never waits again
    WF_PRIMARY_SPOOLED = 64,    // it came from a spool before schema 5
    // Since schema 5:
    WF_PRIMARY_BEGUN = 128,          // the escalation has reached the primary pager
    WF_PRIMARY_WORSENED = 256,       // since then, and nobody has acknowledged that
    WF_PRIMARY_LOW = 512,            // it has low urgency there
    WF_PRIMARY_REPLACED = 1024,      // Watchfire has resolved its incident to open an urgent one
    WF_PRIMARY_AMBIGUOUS = 2048,     // its incident may be that of another alert with its title
    WF_PRIMARY_INCIDENT_OVER = 4096, // its incident is resolved
    WF_PRIMARY_BY_PERSON = 8192,     // a person has resolved it there
    // Since schema 9:
    WF_PRIMARY_CONTESTED = 16384, // several alerts or incidents fitted when one of them was bound
};

struct wf_primary_link {
    int64_t alert;
    const char *pager;
    int64_t by_key, by_title; // wf_primary_ref()
    int64_t flags;
    wf_unix_ms opened_at;
    wf_unix_ms waits_from; // 0: the wait has not begun
    wf_unix_ms sent_at;    // when it was last forwarded, or 0
    int64_t severity;      // that was forwarded; 0: forward it again
    wf_unix_ms closed_at;  // 0: the alert is open
    int64_t reason;        // a TakeoverReason, or 0
    wf_unix_ms taken_at;
};

// Returns the hash by which a webhook finds an alert, so that these tables hold no users' text. Case and
// punctuation of the service's name are ignored. With an empty key, the title counts.
int64_t wf_primary_ref(const Wf__PrimaryPager *p, const char *service, const char *key,
                       const char *title);

// False if the alert has no link.
bool wf_primary_link_read(struct wf_db *db, struct wf_arena *a, int64_t alert,
                          struct wf_primary_link *out);
void wf_primary_link_store(struct wf_db *db, const struct wf_primary_link *l);
// Needs schema 5. incident is from wf_primary_incident_ref().
void wf_primary_link_bind(struct wf_db *db, int64_t alert, int64_t incident);

// Returns a lower-case clause.
const char *wf_takeover_words(Wf__TakeoverReason reason);
int wf_query_takeovers(struct wf_state_reader *r, const Wf__ListTakeoversRequest *q,
                       ProtobufCMessage **out, struct wf_err *err);

// A request to a primary pager.
struct wf_primary_job {
    const Wf__PrimaryPager *pager;
    const Wf__Alert *alert;
    Wf__PagerAction action; // one of the three FORWARD actions
    const char *key, *url;  // the deduplication key, and the alert in the console or ""
    struct wf_bytes sealed; // the integration key
};

// Completes the job that the reader has just returned. NULL: its alert or primary pager is gone.
const struct wf_primary_job *wf_primary_read_job(struct wf_state_reader *r,
                                                 const struct wf_outbound_job *job);

#endif
