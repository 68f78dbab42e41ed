// SPDX-License-Identifier: Apache-2.0
#include "intake/intake.h"

#include "base/limits.h"

size_t wf_intake_batch(Wf__IntakeItem *const *items, size_t n)
{
    enum { HEAD = 1024, FRAME = 4 }; // bytes of the rest of a command, and around an item
    size_t bytes = HEAD, i;
    for (i = 0; i < n && i < WF_INTAKE_MAX; i++) {
        bytes += FRAME + wf__intake_item__get_packed_size(items[i]);
        if (bytes > WF_COMMAND_MAX)
            break;
    }
    return i;
}
