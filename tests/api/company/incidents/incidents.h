// SPDX-License-Identifier: Apache-2.0
// Stories of incidents on both sides of a partition. They are written as story.h says, with these commands:
//
//   i7=bo calls IncidentService/DeclareIncident {...}       at the cluster
//   commander@fra-1 calls StatusService/PostStatus {...}    at that server, as the incident's commander there
//   bo types declare --private secret012                    in Slack
//   fra-1 is cut                                            or: back, restarted, removed; likewise syd-1
//   cluster is saved                                        or: restored, to the last backup
//   commander ends it                                       merges the incident whose outage has just reappeared
//
// Each text is a marker: "text" or "secret", and three digits that no other command of the story has.
// The player creates the people, providers and status page. At the end it reconnects all servers, and ends all
// incidents as their commanders would.
#ifndef WF_TESTS_API_COMPANY_INCIDENTS_H
#define WF_TESTS_API_COMPANY_INCIDENTS_H

#include <glib.h>
#include <stdbool.h>

// See kinds.h.
GPtrArray *draw_incident_story(unsigned seed);
GPtrArray *play_incident_story(const GPtrArray *story, const char *until, bool verbose);
// The first seeds stand for stories that once failed. Returns NULL for the others.
GPtrArray *written_incident_story(unsigned seed);

#endif
