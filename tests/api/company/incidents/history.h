// SPDX-License-Identifier: Apache-2.0
// The checker of incidents: what people have done, who could know of it, and what the receivers and the status
// pages have shown. It calls no code of the product, and never works out what a page should show: it knows only
// what the guarantees forbid.
#ifndef WF_TESTS_API_COMPANY_HISTORY_H
#define WF_TESTS_API_COMPANY_HISTORY_H

#include "company/facts.h"
#include "watchfire/v1/incident.pb-c.h"
#include "watchfire/v1/log.pb-c.h"
#include "watchfire/v1/status.pb-c.h"

// Side 0 is the cluster. The other servers are sides of their own while they are cut off.
enum { CLUSTER, SIDES = 3, COMPONENTS = 3, INCIDENTS_MAX = 32, MARKER_DIGITS = 3 };
extern const char *const side_names[SIDES], *const component_names[COMPONENTS];
#define OPERATOR "ricardo"
#define HELPER   "eve" // is paged for the service shop, and again every two minutes
#define BIT(n)   (1u << (n))
typedef unsigned incident_set;

enum impact { OPERATIONAL, DEGRADED, PARTIAL_OUTAGE, MAJOR_OUTAGE };

struct incident {
    const char *label, *first_id;
    const char *id;          // in the cluster; NULL until its declaration is merged
    const Wf__Incident *now; // in the cluster, or NULL
    bool is_private, lost;
    incident_set family;   // all that merges have ever connected it with, and itself
    incident_set leads_to; // those that it was merged into, directly or not, and itself
};

// A command that was accepted.
struct action {
    const ProtobufCMessage *request;
    const char *author, *marker; // the latter may be ""
    int side, incident;          // -1: it is about none
    int64_t at, known_at[SIDES]; // NEVER: not yet
    int64_t cut_at;              // since when its side had been cut off
    const Wf__Incident *before;  // as its author saw it; NULL for a declaration
    const char *url;             // of a status post's entry, or ""
    const char *entry_url;       // likewise, also for an edit
    bool entry_was_open;         // on the cluster's page
    uint32_t number;             // of a status post, once the cluster has it
    bool resolves;               // the incident, also by a merge into a resolved incident
    bool applied;                // it was spooled, and the merge has not superseded it
    bool reported;               // in a violation
    bool lost;                   // by a rejection, a removal or a restore
};
// Returns the action's request if it has that type, and otherwise NULL.
#define AS(action, Type, type)                                                                     \
    ((action)->request->descriptor == &wf__##type##_request__descriptor                            \
         ? (const Wf__##Type##Request *)(action)->request                                          \
         : NULL)

enum audience { PERSON, STAKEHOLDER, CHAT, WEBHOOK, SUBSCRIBER, NOBODY };
struct message {
    enum audience audience;
    const char *to;       // a user, or the word by which an operator would recognise the receiver
    const char *headline; // what a reader sees first; for a subscriber, the update's kind
    const char *text;     // all of it
    bool urgent;          // for a person
    bool open;            // for a subscriber
    int64_t at;
};

struct status_page {
    bool available;
    enum impact impact[COMPONENTS];
    const char *open_entries; // their links and texts
};

extern struct history {
    struct incident incidents[INCIDENTS_MAX];
    int n_incidents;
    GPtrArray *actions, *messages; // oldest first; the player owns the elements
    struct status_page pages[SIDES];
    int64_t cut_at[SIDES];  // NEVER while the side is part of the cluster
    int64_t interrupted_at; // by the last restore, or loss of the quorum
    int64_t restored_at;
} history;

// NOLINTBEGIN(bugprone-macro-parentheses): item is a declarator
#define EACH_IN(Type, item, list)                                                                  \
    for (Type * item, **item##_at = (Type **)(list)->pdata;                                        \
         (guint)(item##_at - (Type **)(list)->pdata) < (list)->len && (item = *item##_at);         \
         item##_at++)
// NOLINTEND(bugprone-macro-parentheses)
#define EACH_ACTION(a) EACH_IN (struct action, a, history.actions)

// --- history.c ---

void history_open(void);
void history_close(void);
// Returns the incident that has the ID, or -1.
int incident_named(const char *id);
// Returns the incident in which that incident goes on in the cluster, or NULL.
const Wf__Incident *survivor_of(int incident);
bool are_related(const struct action *a, const struct action *b);
bool knew_of(const struct action *a, const struct action *other);
// True if the spooled action's author has got another role since, or may no longer be a member of its incident.
bool may_have_lost_access(const struct action *a);
// True in that case, or if the action has lost its incident.
bool may_be_rejected(const struct action *a);
// Returns the incidents whose status posts the text quotes or links to.
incident_set incidents_posted_in(const char *text);

void note_action(struct action *a);
// The cluster has given the incident that ID, which another incident may have.
void note_identity(int incident, const char *id);
void note_reconnection(int side);
// The side's spool is merged. events: all that the cluster has now.
void note_merge(int side, const Wf__ListEventsResponse *events);
void note_removal(int side);
void note_restore(int64_t backup_at);

// The user must be paged urgently now. whom: names with spaces, of which one is enough. A viewer needs no page.
void expect_page(const char *kind, const char *whom, int incident);
void check_expected_pages(void);

// --- check_outages.c: only a person improves what a person posted ---

void outages_open(void);
// cause: what has just happened, as part of a violation's kind.
void check_status_page(int side, const char *cause);
// Call after note_merge() and check_status_page(), with the cluster's page from before the merge.
void check_returned_outages(int side, int64_t cut_at, const struct status_page *before);
// Names the incidents of an outage that has just reappeared. False if there are none that a merge can unite.
bool take_returned_outage(int *returned, int *ended);

// --- check_times.c: the status page tells the times that people have given ---

// Call when the cluster's page shows the action. incidents: the text of /api/v2/incidents.json.
void check_outage_times(const struct action *a, const char *incidents);
// Compares the banner with the components, and the uptime with the outages. Takes the texts of the page's files.
void check_figures(int side, const char *front, const char *incidents, const char *uptime);
// Call when all messages have arrived.
void check_unsent_corrections(void);

// --- check_endings.c: whoever was told that an incident began is told how it ended ---

void endings_open(void);
void endings_close(void);
void note_message(const struct message *m);
void forget_statements(int64_t since);
// Call when all incidents have ended.
void check_endings(void);
// True if the receiver got a message about the incident with that severity, or a higher one.
bool was_told_severity(const char *to, int incident, Wf__Severity severity);

// --- check_duplicates.c: a merge makes one incident, and nothing of it pages after the end ---

// The briefs of the duplicate and of the other incident, before and after their merge. True if the duplicate had a
// request that was still paging, an open alert and an open task.
bool check_moved_work(const Wf__GetBriefResponse *const before[2],
                      const Wf__GetBriefResponse *const after[2]);
// Call a while after all incidents were resolved with their alerts, at that time. alerts: all of the cluster.
void check_pages_after_the_end(int64_t ended_at, const Wf__ListAlertsResponse *alerts);

// --- check_privacy.c: a private incident's text reaches its members, and only them ---

// The text is in a place that non-members can read.
void check_public_text(const char *place, const char *text);
// The user has read that text from the cluster's API.
void check_text_read_by(const char *user, const char *events);

// --- check_command.c: command can move without a quorum ---

// The spooled action is merged as that event.
void check_merged_change(const struct action *a, const Wf__Event *e,
                         const Wf__ListEventsResponse *events);
void check_commanders(const Wf__ListEventsResponse *events);
void check_raised_severities(void);

#endif
