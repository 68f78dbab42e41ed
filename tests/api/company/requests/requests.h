// SPDX-License-Identifier: Apache-2.0
// Stories of people who ask each other for help, and the check of guarantee G: whoever asks learns the answer, or that
// none came in time. The responders' part of guarantee E is checked here too. They have the verbs calls, passes, becomes and is of story.h, and three servers. A label on a call that creates
// a request stands for its ID.
#ifndef WF_TESTS_API_COMPANY_REQUESTS_REQUESTS_H
#define WF_TESTS_API_COMPANY_REQUESTS_REQUESTS_H

#include "../checker.h"
#include "watchfire/v1/incident.pb-c.h"

GPtrArray *generate_requests_story(unsigned seed);
GPtrArray *play_requests_story(const GPtrArray *story, const char *until, bool verbose);

// --- the checker, which sees only the API and the messages that leave ---

void answers_open(GPtrArray *violations);
void answers_close(void);
// The user has verified a contact method. Each channel has one provider, which is named like it.
void answers_note_contact(const char *user, Wf__Channel channel);
// The API has accepted this call.
void answers_note_call(const char *user, const char *method, const ProtobufCMessage *request,
                       const ProtobufCMessage *response);
// The cluster's state at seen.now.
void answers_see_alert(const Wf__Alert *alert);
void answers_see_incident(const Wf__Incident *incident);
void answers_see_cover_request(const Wf__Override *request, const Wf__OnCall *now);
// A message has left.
void answers_note_message(const struct attempt *attempt, const char *text);
// Nothing happens from seen.now until that time.
void answers_check_until(int64_t until, bool quorum);
// For check_stand_down.c: the user must hear "INCIDENT OUTCOME", as promptly as an answer.
void answers_expect_ending(const char *user, const char *incident, const char *outcome, int64_t at);
void answers_violate(const char *kind, const char *text);

// --- check_ringing.c: teams, offers and sitreps page the people who are needed, and no others ---

enum { DRAWN_TEAMS = 2 };
extern const struct drawn_team {
    const char *name, *members[4]; // the list ends with NULL
    const char *rotation;          // that it owns, or NULL
} drawn_teams[DRAWN_TEAMS];

void ringing_open(void);
void ringing_close(void);
void ringing_note_contact(const char *user, Wf__Channel channel);
// now: who is on call in the rotation; NULL without a quorum.
void ringing_note_call(const char *user, const ProtobufCMessage *request, const Wf__OnCall *now);
void ringing_see_alert(const Wf__Alert *alert);
void ringing_see_incident(const Wf__Incident *incident);
void ringing_note_message(const struct attempt *attempt);

// --- check_joining.c: working in an incident answers the requests to join it ---

void joining_open(void);
void joining_close(void);
// Only for calls that are accepted with a quorum.
void joining_note_call(const char *user, const ProtobufCMessage *request);
void joining_see_alert(const Wf__Alert *m);

// --- check_stand_down.c: the responders of an incident hear how it ended ---

void stand_down_open(void);
void stand_down_close(void);
// The same observations as above.
void stand_down_note_call(const char *user, const ProtobufCMessage *request);
void stand_down_see_alert(const Wf__Alert *alert);
void stand_down_see_incidents(const Wf__ListIncidentsResponse *incidents);
void stand_down_note_message(const struct attempt *attempt, const char *text);

#endif
