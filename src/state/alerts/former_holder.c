// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/former_holder.h"

#include "state/alerts/alerts.h"
#include "state/core/actors.h"
#include "state/escalation/person_state.h"
#include "state/notices/notices.h"

enum { HOLDERS_NAMED = 2 }; // the reply must fit into one SMS

bool wf_is_former_holder(const struct wf_op *op, const Wf__Alert *m, const char *user)
{
    const Wf__PagedPerson *p = m ? wf_alert_person(m, user) : nullptr;

    return wf_has_schema(op, WF_SCHEMA_10) && p && p->relieved && *m->service && !m->resolved_at;
}

// Lists the first who have the alert, and returns the number of all.
static size_t find_holders(const Wf__Alert *m, const char *named[static HOLDERS_NAMED])
{
    size_t n = 0;

    if (*m->acknowledged_by) {
        named[0] = m->acknowledged_by;
        return 1;
    }
    for (size_t i = 0; i < m->n_people; i++) {
        const Wf__PagedPerson *p = m->people[i];
        if (!p->relieved && wf_person_is(p, WF_PERSON_CURRENT) && n++ < HOLDERS_NAMED)
            named[n - 1] = p->user;
    }
    return n;
}

const char *wf_who_has_alert(struct wf_op *op, const Wf__Alert *m)
{
    const char *named[HOLDERS_NAMED];
    size_t n = find_holders(m, named);

    if (n == 0)
        return wf_arena_printf(op->arena, "%s was given to others, but pages NOBODY now", m->id);
    const char *others = n == 1   ? ""
                         : n == 2 ? wf_display_name(op, named[1])
                                  : wf_arena_printf(op->arena, "%zu others", n - 1);
    return wf_arena_printf(op->arena, "%s is now with %s%s%s", m->id, wf_display_name(op, named[0]),
                           *others ? " and " : "", others);
}

const char *wf_former_holder_reply(struct wf_op *op, const Wf__Alert *m)
{
    return wf_arena_printf(
        op->arena, "Nothing was done: %s%s", wf_who_has_alert(op, m),
        *m->acknowledged_by ? "" : ". To take it back, use the page's link or the console");
}

void wf_former_holder_tell(struct wf_op *op, const Wf__Alert *m, const char *user)
{
    const char **named = (const char **)wf_arena_calloc(op->arena, HOLDERS_NAMED, sizeof *named);
    size_t n = find_holders(m, named);

    wf_notices_assigned(op, user,
                        WF_NOTICE(RESPONSE_AFTER_HANDOVER, wf_former_holder_reply(op, m),
                                  .id = m->id, .to_users = named,
                                  .n_to_users = n < HOLDERS_NAMED ? n : HOLDERS_NAMED));
}
