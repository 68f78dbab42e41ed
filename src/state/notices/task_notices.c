// SPDX-License-Identifier: Apache-2.0
#include "state/notices/task_notices.h"

#include <string.h>

#include "state/core/facts.h"
#include "state/core/hooks.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/outbox/outbox.h"
#include "state/contact_methods/quiet_contact.h"

// True if the user has got the message, or needs none.
static bool send_to(struct wf_op *op, const Wf__Incident *inc, const char *user,
                    Wf__NoticeKind kind, const Wf__Task *task)
{
    if (!*user || wf_is(op, user))
        return true;
    if (!op->s->hooks->drill_may_call(op, inc, user))
        return false;
    const Wf__Contact *c = wf_quiet_contact(op, user), *match = wf_matched_contact(op, user);
    const char *owner = task->owner;
    const struct wf_notice notice = {
        .kind = kind,
        .text = wf_arena_printf(op->arena, "Task %u of %s has changed", task->number, inc->id),
        .facts = {.user = op->actor->name,
                  .id = inc->id,
                  .number = (int32_t)task->number,
                  .text = wf_is_private(inc) ? "" : task->title,
                  .to_users = &owner,
                  .n_to_users = *owner && kind == WF__NOTICE_KIND__TASK_REASSIGNED,
                  .drill = inc->drill},
    };
    bool sent = c && wf_outbox_notice(op, c, WF__PAGE_KIND__REMINDER, "", &notice);

    return (match && wf_outbox_notice(op, match, WF__PAGE_KIND__REMINDER, "", &notice)) || sent;
}

bool wf_task_notices_send(struct wf_op *op, uint64_t incident, const Wf__Task *before,
                          const Wf__Task *after)
{
    const Wf__Incident *inc = wf_incident_read(&op->s->db, op->arena, incident, false);
    bool same_owner = before && strcmp(before->owner, after->owner) == 0;

    if (!inc || after->closed)
        return true;
    if (before && !before->closed && !same_owner)
        send_to(op, inc, before->owner, WF__NOTICE_KIND__TASK_REASSIGNED, after);
    return send_to(op, inc, after->owner,
                   same_owner ? WF__NOTICE_KIND__TASK_REOPENED : WF__NOTICE_KIND__TASK_ASSIGNED,
                   after);
}
