// SPDX-License-Identifier: Apache-2.0
// A cluster for tests of dry runs. Requests are JSON with ' for ", and "Team/CreateTeam" names a method.
//
// The responders bo, cy and di each have an ntfy contact method, for the provider "push". bo is on call
// in the weekly schedule "ops" for five more days, then cy. The service "shop" has the policy "ops",
// whose one step pages that schedule. vic is a viewer.
#ifndef WF_TESTS_API_PREVIEW_RIG_H
#define WF_TESTS_API_PREVIEW_RIG_H

#include <glib.h>

#include "check.h"
#include "watchfire/v1/preview.pb-c.h"
#include "world_call.h"

#define HOUR_MS (3600 * 1000LL)
#define DAY_MS  (24 * HOUR_MS)

struct preview_rig {
    struct world *w;
    struct wf_arena arena; // has all results, until the rig closes
    wf_unix_ms began;      // a full minute
    const char *token;     // of the requests; NULL: the admin ricardo's certificate
    const char *answer;    // to the last request
};
extern struct preview_rig rig;

int rig_open(void **state);
void rig_open_at(int schema);
int rig_close(void **state);

#define TEXT(...) wf_arena_printf(&rig.arena, __VA_ARGS__)

// Return the response. request() returns NULL after an error, and must() fails the test.
void *request(const char *method, const char *fields);
void *must(const char *method, const char *fields);

// Returns a PreviewedCall as JSON.
const char *call(const char *method, const char *fields);
const char *base64(const void *data, size_t len);
Wf__PreviewChangesResponse *preview(const char *fields);
Wf__PreviewChangesResponse *preview_call(const char *method, const char *fields);

// So long after rig.began, as a timestamp and as a local time in UTC.
const char *timestamp(int64_t ms);
const char *local_time(int64_t ms);

// Adds a verified contact method, and returns its ID.
const char *add_contact(const char *user, const char *channel, const char *address);
const char *add_token(const char *owner, const char *role, const char *scopes);
// Sends an event that opens no alert. False if the integration key is refused.
bool use_key(const char *secret);

#endif
