// SPDX-License-Identifier: Apache-2.0
// A story is a list of commands. Any part of a story is a story too, because a command that is refused
// changes nothing. As text, each command is a line of the form `[LABEL=]ACTOR VERB ARGUMENT`:
//
//   time passes 90                          in seconds
//   bo calls AlertService/AcknowledgeAlert {'alertId':'$a1'}
//   c1=bo calls ContactService/CreateContact {...}
//   bo changes PolicyService/UpdatePolicy {...}     the same after a dry run
//   bo taps ack                             on the page behind the link of bo's newest alert message
//   bo taps hold                            names the last alert there as the cause; or: release, for the last team
//   bo texts a                              replies to bo's newest SMS: a, c, e, STOP or START
//   source sends {...}                      to the Events API
//   sms becomes refusing                    see enum health in observations.h
//   cluster has 3                           servers
//   cluster slices 45                       each slice (slices.h) has one alert, and the next comes after 45 s
//   quorum is lost                          or: back
//   fra is cut off                          from a working majority; or: offline (from the providers too), back
//   fra receives {...}                      a TriggerAlertRequest, while it is cut off
//
// JSON has ' for ". In it, @90 is the time in 90 seconds, $c1 the ID that the command with that label has
// created, $a1 the open alert with the key a1, $newest the newest open alert, and $code the verification
// code of the newest contact method.
#ifndef WF_TESTS_API_COMPANY_STORY_H
#define WF_TESTS_API_COMPANY_STORY_H

#include <glib.h>
#include <stdint.h>

// Every story begins at 2027-03-01T00:00:00Z, a Monday.
#define STORY_BEGINS_MS INT64_C(1803859200000)

struct story_command {
    const char *label; // or ""
    const char *actor, *verb;
    const char *method; // for `calls` and `changes`; otherwise ""
    const char *argument;
};

// Splits a line. The result is in `strings`. Aborts if the line is no command.
struct story_command story_parse(GStringChunk *strings, const char *line);

// Returns the JSON with " for ', and with its placeholders replaced. The caller frees it. resolve() gets a
// name without its $, and returns a borrowed text.
char *story_expand(const char *json, int64_t now_ms, const char *(*resolve)(const char *name));

// A story is a GPtrArray that owns its lines.
GPtrArray *story_new(void);
// Skips empty lines, and those that begin with #.
GPtrArray *story_from_text(const char *text);

#endif
