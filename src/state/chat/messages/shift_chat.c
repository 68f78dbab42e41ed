// SPDX-License-Identifier: Apache-2.0
#include "state/chat/messages/shift_chat.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/delivery.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/oncall/shifts.h"
#include "state/chat/messages/chat.h"
#include "state/contact_methods/contacts.h"
#include "state/notices/notices.h"
#include "state/outbox/outbox.h"
#include "state/contact_methods/quiet_contact.h"

#define ANSWER  "Accept or decline "
#define SEVERAL " and others"

// A handoff within the lead time is among the first few shifts, even with short overrides.
enum { LEAD_MS = 30 * 60000, SHIFTS_READ = 12 };

// Returns the user's first contact method in a chat with commands that takes updates, or else their
// matched account, or NULL.
static const Wf__Contact *chat_contact(struct wf_op *op, const char *user)
{
    Wf__Contact *all[WF_CONTACTS_MAX];
    size_t n = wf_contacts_of(&op->s->db, op->arena, user, all);

    for (size_t i = 0; i < n; i++)
        if (wf_is_chat(all[i]->channel) && !all[i]->no_updates)
            return all[i];
    return wf_matched_contact(op, user);
}

// --- the end of a shift -------------------------------------------------------------------------

// The timer may just have fired at this very time, and must not send the same messages again.
void wf_shift_ending_look(struct wf_op *op, const char *schedule)
{
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_due_by(op, WF_DUE_SHIFT_ENDING, schedule, op->time + 1);
}

static void tell_who_leaves(struct wf_op *op, const char *schedule, const Wf__Shift *ending,
                            const Wf__Shift *next)
{
    for (size_t i = 0; i < ending->n_users; i++, op->work++) {
        const char *user = ending->users[i];
        const Wf__Contact *c = wf_shift_has(next, user) ? NULL : chat_contact(op, user);
        if (c)
            wf_outbox_notice(
                op, c, WF__PAGE_KIND__ON_CALL, schedule,
                WF_NOTICE(SHIFT_ENDING,
                          wf_arena_printf(op->arena, "Your shift in %s ends soon", schedule),
                          .id = schedule, .ends_at = ending->ends_at, .to_users = next->users,
                          .n_to_users = next->n_users));
    }
}

void wf_shift_ending_fall_due(struct wf_op *op, const char *schedule)
{
    const struct wf_shifts_asked q = {.from = op->time, .until = INT64_MAX, .max = SHIFTS_READ};
    Wf__Shift **list;
    size_t n = wf_shifts_find(&op->s->db, op->arena, schedule, &q, &list);

    // The last shift that was read has no known successor. New shifts set the timer again.
    for (size_t i = 0; i + 1 < n; i++) {
        wf_unix_ms at = wf_timestamp_ms(list[i]->ends_at) - LEAD_MS;
        const Wf__Shift *next = list[i + 1]->n_users == 0 && i + 2 < n ? list[i + 2] : list[i + 1];
        if (at > op->time) {
            wf_due_set(op, WF_DUE_SHIFT_ENDING, schedule, at);
            return;
        }
        if (at >= op->due_at && next->n_users > 0)
            tell_who_leaves(op, schedule, list[i], next);
    }
    if (n == SHIFTS_READ)
        wf_due_set(op, WF_DUE_SHIFT_ENDING, schedule, wf_timestamp_ms(list[0]->ends_at));
}

// --- cover requests -----------------------------------------------------------------------------

void wf_cover_request_to_chat(struct wf_op *op, const char *user, const char *schedule,
                              const struct wf_notice *notice)
{
    if (!wf_has_schema(op, WF_SCHEMA_9) || (notice->kind != WF__NOTICE_KIND__COVER_REQUESTED &&
                                            notice->kind != WF__NOTICE_KIND__COVER_REMINDER))
        return;
    const Wf__Contact *chat = chat_contact(op, user), *told = wf_notices_contact(op, user);
    if (chat && (!told || strcmp(chat->id, told->id) != 0))
        wf_outbox_notice(op, chat, WF__PAGE_KIND__ON_CALL, schedule, notice);
}

const char *wf_cover_request_sentence(struct wf_op *op, const Wf__Override *first, size_t n)
{
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return ANSWER "under On-call in the console.";
    return wf_arena_printf(op->arena, ANSWER "%s%s under On-call in the console.", first->id,
                           n > 1 ? SEVERAL : "");
}

const char *wf_cover_request_in(struct wf_arena *a, const char *text, bool *several)
{
    const char *sentence = strstr(text, ANSWER "ovr-");
    const char *id = sentence ? sentence + strlen(ANSWER) : "";
    size_t len = strcspn(id, " ");

    *several = strncmp(id + len, SEVERAL, strlen(SEVERAL)) == 0;
    return sentence ? wf_arena_copy(a, id, len) : NULL;
}
