// SPDX-License-Identifier: Apache-2.0
// Changes the process's time zone until the end of a block, so that times are read as if they had been typed there.
// One thread.
#ifndef WF_CLI_ZONE_SCOPE_H
#define WF_CLI_ZONE_SCOPE_H

#include <stdbool.h>

struct wf_zone_scope {
    bool entered;
    char *previous; // the variable TZ, or NULL
};

// Returns false, and changes nothing, if this machine does not know the zone. Call it once for a scope.
bool wf_zone_scope_enter(struct wf_zone_scope *s, const char *zone);
void wf_zone_scope_leave(struct wf_zone_scope *s);

#define WF_ZONE_SCOPE(name)                                                                        \
    __attribute__((cleanup(wf_zone_scope_leave))) struct wf_zone_scope name = {.entered = false}

#endif
