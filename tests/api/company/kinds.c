// SPDX-License-Identifier: Apache-2.0
#include "kinds.h"

#include "causes/causes.h"
#include "generator.h"
#include "incidents/incidents.h"
#include "player.h"
#include "requests/requests.h"
#include "shifts/shifts.h"

const struct story_kind story_kinds[] = {
    {"paging", 25, generate_story, play_story},
    {"incidents", 50, draw_incident_story, play_incident_story},
    {"requests", 24, generate_requests_story, play_requests_story},
    {"causes", 25, generate_causes_story, play_story},
    {"shifts", 8, generate_shifts_story, play_shifts_story},
    {0},
};
