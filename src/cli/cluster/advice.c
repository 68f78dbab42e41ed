// SPDX-License-Identifier: Apache-2.0
#include "cli/cluster/advice.h"

#include <string.h>

#include "base/address.h"
#include "base/text/name.h"
#include "cli/cluster/promote.h"

// True if the other voters are an odd number of at least three, or the member is down and has no vote.
static bool is_dispensable(const Wf__GetClusterStatusResponse *s, const Wf__Member *old)
{
    size_t others = 0;
    for (size_t i = 0; i < s->n_members; i++)
        others += s->members[i] != old && s->members[i]->role == WF__MEMBER_ROLE__VOTER;
    return old->role == WF__MEMBER_ROLE__VOTER ? others >= 3 && others % 2 == 1 : !old->connected;
}

// Returns a connected standby in the member's region, or NULL.
static const Wf__Member *successor_of(const Wf__GetClusterStatusResponse *s, const Wf__Member *old)
{
    for (size_t i = 0; i < s->n_members; i++) {
        const Wf__Member *m = s->members[i];
        if (m != old && m->role == WF__MEMBER_ROLE__STANDBY && m->connected &&
            wf_name_ok(m->name) && strcmp(m->region, old->region) == 0)
            return m;
    }
    return NULL;
}

void wf_cli_put_replacement(struct wf_buf *out, const Wf__GetClusterStatusResponse *s,
                            const char *name, bool elsewhere)
{
    const Wf__Member *old = wf_cli_member(s, name);
    if (!s->started_by_serve) {
        wf_buf_printf(out, "watchfire cluster replace %s NEW --dir DIR%s", name,
                      elsewhere ? " --address HOST:PORT" : "");
        return;
    }
    const Wf__Member *successor = old ? successor_of(s, old) : NULL;
    if (old && is_dispensable(s, old)) {
        wf_buf_printf(out, "watchfire cluster remove %s", name);
    } else if (successor) {
        wf_buf_printf(out, "watchfire cluster promote %s\nwatchfire cluster remove %s",
                      successor->name, name);
    } else {
        bool reuse = old && !elsewhere && !old->connected && wf_address_ok(old->address, 1);
        wf_buf_printf(out,
                      "watchfire cluster invite NEW@%s=%s\n"
                      "watchfire cluster remove %s   # when NEW is a voter",
                      old && wf_name_ok(old->region) ? old->region : "REGION",
                      reuse ? old->address : "HOST:PORT", name);
    }
}
