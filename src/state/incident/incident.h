// SPDX-License-Identifier: Apache-2.0
// An incident: its facts, its states and the changes between them. The rules:
//
// - Whoever may command (state/auth/access.h) may declare. The first responder (by default the caller)
//   must be a person who may command, and is commander from the first event on. A first responder
//   named by somebody else is awaited until they do something in the incident.
// - Allowed changes of state: investigating -> confirmed | major | resolved, confirmed ->
//   investigating | major | resolved, major -> confirmed | resolved, resolved -> investigating. The
//   commander decides, or an admin; the event then says by_admin. Everybody who may command may
//   reopen an incident, and takes command by it, because the former commander may be asleep.
// - A merge resolves the duplicate, which names the other incident and keeps its timeline. From schema 7,
//   the other incident may be resolved, and it gets the duplicate's components and recipients.
// - Resolving ends what is open: offers are withdrawn, claims refused, and no sitrep is due. A
//   resolved incident still accepts notes, links, tickets, tasks, impact, corrections of its facts,
//   amended sitreps, and status posts that look back. Its roles cannot change until it is reopened.
// - After declaring and reopening, a sitrep is due in an hour.
// - Facts may be corrected in any state. A correction that changes nothing is refused.
// - last_seq, updated_at and open_tasks are not stored but derived from the log and the tasks, so
//   that a note costs only one row.
#ifndef WF_STATE_INCIDENT_H
#define WF_STATE_INCIDENT_H

#include "state/core/actors.h"
#include "state/core/machine.h"

// What the title, the announcements and the calls of a drill begin with (state/drills/drill.h).
#define WF_DRILL_MARK "[DRILL] "

// Return the number of an existing incident, or 0 after refusing (UNKNOWN_INCIDENT). The first is
// for an id in the field incident_id.
uint64_t wf_need_incident(struct wf_op *op, const char *id);
uint64_t wf_need_incident_at(struct wf_op *op, const char *field, const char *id);

// Returns the incident with that id for a change, in the arena, or NULL after refusing. Derived
// fields are not set.
Wf__Incident *wf_incident_load(struct wf_op *op, const char *id);

// Returns an incident by number, or NULL without refusing. If derived is true, derived fields are
// set.
Wf__Incident *wf_incident_read(struct wf_db *db, struct wf_arena *a, uint64_t number, bool derived);

// Returns the incident in which a duplicate goes on, or inc itself if it is none.
const Wf__Incident *wf_incident_survivor(struct wf_db *db, struct wf_arena *a,
                                         const Wf__Incident *inc);

// Returns the resolved incident whose outage inc has brought back (state/status_page/returned.h), or NULL.
const Wf__Incident *wf_incident_twin(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc);

// Writes the incident to the database.
void wf_incident_store(struct wf_op *op, const Wf__Incident *inc);

// True if the commander may still command, and has declared, accepted or acted in the incident.
bool wf_incident_is_commanded(struct wf_op *op, const Wf__Incident *inc);
// Has the next ticks look at the alerts that depend on the command of that incident; "": of any incident.
void wf_incident_command_changed(struct wf_op *op, const char *id);

// Sets the derived fields, including the effects of this command.
void wf_incident_derive(struct wf_db *db, struct wf_arena *a, Wf__Incident *inc);

// Answers with the incident as it is now.
#define WF_ANSWER_INCIDENT(op_, inc_, type_, init_)                                                \
    do {                                                                                           \
        type_ *answer_ = WF_NEW((op_)->arena, type_, init_);                                       \
        wf_incident_derive(&(op_)->s->db, (op_)->arena, inc_);                                     \
        answer_->incident = inc_;                                                                  \
        (op_)->response = &answer_->base;                                                          \
    } while (0)

// Checks that the incident is not resolved. doing names the attempted action, such as "change a
// role".
bool wf_need_open(struct wf_op *op, const Wf__Incident *inc, const char *doing);

// Checks that epoch is 0 or the present epoch; refuses with STALE_EPOCH.
bool wf_need_epoch(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch);

// True if the caller is the commander and has the access for that.
bool wf_commands(const struct wf_op *op, const Wf__Incident *inc);

// Refuses a commander who has lost the access for command (ROLE_TOO_LOW). Call this before telling
// anybody to ask the commander.
bool wf_need_command_access(struct wf_op *op, const Wf__Incident *inc);

// Checks that the caller commands the incident or is an admin, and that the epoch is right.
bool wf_need_command(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch);

// Gives an incident whose facts fit its number, its commander and its first events, and stores it.
void wf_incident_open(struct wf_op *op, Wf__Incident *inc, const char *commander);
// Resolves an open incident, and stores it. done: what the caller did, "stopped the drill INC-4".
void wf_incident_end(struct wf_op *op, Wf__Incident *inc, const char *done);

void wf_incident_declare(struct wf_op *op, const Wf__DeclareIncidentRequest *r);
void wf_incident_change_state(struct wf_op *op, const Wf__ChangeIncidentStateRequest *r);

// Checks the title, severity, services, components and call link.
void wf_incident_check_facts(struct wf_op *op, const Wf__Incident *inc);
// Moves a private incident's hidden title to title_placeholder. Pages and lists quote the title, so it does without
// the hash.
void wf_incident_set_title_aside(Wf__Incident *inc);

// The two halves of a merge (state/responders/incident_merge.h). The first checks the request, and returns the
// duplicate, or NULL after refusing. The second resolves and stores the duplicate.
Wf__Incident *wf_need_merge(struct wf_op *op, const Wf__MergeIncidentRequest *r,
                            Wf__Incident **kept);
void wf_incident_close_as_duplicate(struct wf_op *op, Wf__Incident *inc, Wf__Incident *other,
                                    const char *reason);

// Returns the text with WF_DRILL_MARK before it, once.
const char *wf_drill_marked(struct wf_arena *a, const char *text);

// Checks that the incident is no drill (IS_A_DRILL). cannot: "be merged".
bool wf_need_real(struct wf_op *op, const Wf__Incident *inc, const char *cannot);

// The preconditions of the rules above. They write nothing.
bool wf_check_state_change(struct wf_op *op, const Wf__Incident *inc,
                           const Wf__ChangeIncidentStateRequest *r);
// Checks what a merge needs of the duplicate alone.
bool wf_check_incident_merge_source(struct wf_op *op, const Wf__Incident *inc);
// Returns the incident that would be kept, or NULL after refusing.
Wf__Incident *wf_check_incident_merge(struct wf_op *op, const Wf__Incident *inc, const char *into,
                                      uint64_t epoch);

#endif
