// SPDX-License-Identifier: Apache-2.0
// Adds the label "region" for senders that give it in another form. A wrong region could make an alert wait for another
// region's outage, so a value that is not clearly one region adds nothing.
#include <glib.h>
#include <string.h>

#include "domain/pager/match/place.h"
#include "inbound/intake/reading.h"

enum { REGION_MAX = 60 };

void wf_intake_region(struct wf_intake *in, Wf__Signal *s, const char *region)
{
    if (!region || strlen(region) > REGION_MAX || strpbrk(region, ",;{[\n") ||
        wf_word_among(region, "global") || wf_place_label(s, WF_PLACE_REGION))
        return;
    wf_intake_label(in, s, "region", region);
}

// Returns "eu-west-1" for that region and for AWS's zone eu-west-1a, and "us-east1" for that region and for Google's
// zone us-east1-b. Returns NULL for other texts, such as the multi-region "us".
static const char *cloud_region(struct wf_arena *a, const char *location)
{
    size_t letters = strspn(location, "abcdefghijklmnopqrstuvwxyz-");
    size_t n = letters + strspn(location + letters, "0123456789");
    const char *zone = location + n + (location[n] == '-');

    if (letters < 2 || n == letters || !memchr(location, '-', letters - 1))
        return nullptr;
    return !location[n] || (g_ascii_islower(zone[0]) && !zone[1]) ? wf_arena_copy(a, location, n)
                                                                  : nullptr;
}

void wf_intake_region_of_labels(struct wf_intake *in, Wf__Signal *s, const char *names)
{
    const char *found = nullptr;

    for (size_t i = 0; i < s->n_labels; i++) {
        if (!wf_word_among(s->labels[i]->name, names))
            continue;
        const char *region = cloud_region(in->arena, s->labels[i]->value);
        if (!region || (found && strcmp(found, region) != 0))
            return;
        found = region;
    }
    wf_intake_region(in, s, found);
}
