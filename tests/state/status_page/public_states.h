// SPDX-License-Identifier: Apache-2.0
// Asserts what the status page says of its components.
#ifndef WF_TESTS_PUBLIC_STATES_H
#define WF_TESTS_PUBLIC_STATES_H

#include <stdio.h>
#include <sys/param.h>

#include "state/paging_rig.h"
#include "state/status_page/site_reading.h"

// Returns the affected components, such as "API major, Web degraded", until the next call.
static inline const char *states_in(const struct wf_site_facts *f)
{
    static const char *const words[WF_IMPACTS] = {"", "maintenance", "degraded", "partial",
                                                  "major"};
    static char text[256];
    int n = 0;

    *text = '\0';
    for (size_t i = 0; i < f->site->n_groups; i++) {
        enum wf_impact worst = WF_IMPACT_NONE;
        for (size_t k = 0; k < f->n_stories; k++)
            worst = MAX(worst, wf_bulletin_impact(f->stories[k].posts[0], f->site->groups[i]));
        if (worst != WF_IMPACT_NONE)
            n += snprintf(text + n, sizeof text - (size_t)n, "%s%s %s", n > 0 ? ", " : "",
                          f->site->groups[i], words[worst]);
    }
    return text;
}

static inline const char *public_states(void)
{
    struct wf_site_facts f;

    assert_int_equal(wf_state_site(rig.w.r, &f, NULL), WF_OK);
    return states_in(&f);
}
#define PAGE_SHOWS(wanted) assert_string_equal(public_states(), wanted)

#endif
