// SPDX-License-Identifier: Apache-2.0
// Forms in Microsoft Teams: Adaptive Cards with inputs. inbound/replies/chat_input.h reads their submissions. Pure
// function, any thread; the arena must be one that does not fail.
#ifndef WF_REPLIES_TEAMS_FORM_H
#define WF_REPLIES_TEAMS_FORM_H

#include <jansson.h>

#include "base/arena.h"
#include "domain/pager/delivery/chat_form.h"
#include "domain/wording/describe.h"
#include "watchfire/internal/v1/chat.pb-c.h"

// The ID of an input is one of these prefixes and the field's name.
#define WF_TEAMS_FIELD "field." // one value
#define WF_TEAMS_LIST  "list."  // values with commas between them
#define WF_TEAMS_DATE  "date."  // "2027-01-10"
#define WF_TEAMS_TIME  "time."  // "14:30", on that date

// Returns the card, which the caller frees; NULL if memory runs out. It takes over `introduction`, an array of elements
// that stand between the title and the fields. id tells the form from others. Times are shown and entered in the zone.
json_t *wf_teams_form(struct wf_arena *a, const struct wf_chat_form *layout,
                      const Wf__ChatForm *form, const char *id, struct wf_time_zone zone,
                      json_t *introduction);

#endif
