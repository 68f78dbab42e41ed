// SPDX-License-Identifier: Apache-2.0
// Stories in which people leave and return, while rotations are edited, swapped and covered. They check that whoever's
// shifts change is told, and that a dry run reports the same difference.
//
// They have `calls`, `time passes` and `becomes` from story.h, and:
//
//   okta deactivates bo          or: activates, deletes. By SCIM
//
// Each call is made as a dry run first, if it has one. Placeholders may also be the actor:
//
//   $r0                          the current name of the schedule with that display name
//   $user2, $from2, $to2         who has the third shift of r0 from now on, and when
//   $offer, $asked               an open request in r0, and somebody who may accept it
//   $override2, $off             an override in r0, and somebody's time off
//   $gone, $removed              a deactivated user, and one who has been offboarded
#ifndef WF_TESTS_API_COMPANY_SHIFTS_H
#define WF_TESTS_API_COMPANY_SHIFTS_H

#include "../checker.h"

enum { SHIFT_USERS = 6 };
extern const char *const shift_users[SHIFT_USERS]; // the first is the admin

GPtrArray *generate_shifts_story(unsigned seed);
GPtrArray *play_shifts_story(const GPtrArray *story, const char *until, bool verbose);

// --- check_told.c ---

void told_open(GPtrArray *violations);
void told_close(void);
// Returns the schedule with that display name, as the last check has seen it. NULL: there is none.
const Wf__Schedule *seen_schedule(const char *display_name);
// Call when all that is due has happened. actor: who has made a command since the last call, or NULL.
// dry_run: the response to its dry run, or NULL.
void check_told(const char *actor, const ProtobufCMessage *dry_run);

#endif
