// SPDX-License-Identifier: Apache-2.0
#include "kinds.h"

#include "generator.h"
#include "player.h"

const struct story_kind story_kinds[] = {
    {"paging", 25, generate_story, play_story},
    {0},
};
