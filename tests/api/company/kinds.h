// SPDX-License-Identifier: Apache-2.0
// The kinds of stories. Each kind has its own generator and player, and checks some of the guarantees.
#ifndef WF_TESTS_API_COMPANY_KINDS_H
#define WF_TESTS_API_COMPANY_KINDS_H

#include <glib.h>
#include <stdbool.h>

struct story_kind {
    const char *name; // for --stories
    int fixed_seeds;  // that CI plays; builds with a sanitizer play fewer
    // Returns the seed's story, which the caller unrefs.
    GPtrArray *(*generate)(unsigned seed);
    // As play_story() in player.h.
    GPtrArray *(*play)(const GPtrArray *story, const char *until, bool verbose);
};

// A row without a name ends the table.
extern const struct story_kind story_kinds[];

#endif
