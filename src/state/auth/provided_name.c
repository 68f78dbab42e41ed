// SPDX-License-Identifier: Apache-2.0
#include "state/auth/provided_name.h"

#include "base/arena.h"
#include "state/auth/access.h"
#include "state/core/db/schema.h"
#include "state/core/machine.h"

enum { NAMESAKES_MAX = 20 }; // each costs a lookup

const char *wf_provided_display_name(const struct wf_op *op, const char *user, const char *name)
{
    int tries = wf_has_schema(op, WF_SCHEMA_10) ? NAMESAKES_MAX : 1;

    for (int n = 1; n <= tries; n++) {
        const char *numbered = n == 1 ? name : wf_arena_printf(op->arena, "%s %d", name, n);
        struct wf_op trial = *op;
        if (wf_need_display_name(&trial, "display_name", user, numbered))
            return numbered;
    }
    return "";
}
