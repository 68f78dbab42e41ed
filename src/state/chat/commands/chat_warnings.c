// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_warnings.h"

#include "proto/fields.h"
#include "state/core/refuse.h"
#include "state/oncall/shift_report.h"
#include "state/policies/conflicts.h"
#include "state/probes/silenced.h"

// Returns the length of a repeated field and sets *list, or returns 0 if the message has no such field.
static size_t list_in(const ProtobufCMessage *m, const char *name, void *list)
{
    const ProtobufCFieldDescriptor *f =
        m ? protobuf_c_message_descriptor_get_field_by_name(m->descriptor, name) : NULL;

    if (!f)
        return 0;
    *(void **)list = *(void *const *)((const char *)m + f->offset);
    return *(const size_t *)((const char *)m + f->quantifier_offset);
}

static Wf__ChatWarnings *warnings_of(struct wf_arena *a, const ProtobufCMessage *response)
{
    Wf__ChatWarnings *w = WF_NEW(a, Wf__ChatWarnings, wf__chat_warnings__init);
    const ProtobufCMessage *report = wf_field_message(response, "shift_report");

    w->n_risks = list_in(response, "risks", (void *)&w->risks);
    w->n_gaps = list_in(response, "gaps", (void *)&w->gaps);
    w->n_conflicts = list_in(report ? report : response, "conflicts", (void *)&w->conflicts);
    w->silenced = (void *)(uintptr_t)wf_field_message(response, "silenced");
    w->skipped = (void *)(uintptr_t)wf_field_message(response, "skipped");
    w->near_limit = wf_field_text(response, "near_limit");
    return w;
}

const void *wf_typed_ask_and_warn(struct wf_typed *t, Wf__Command__RequestCase which,
                                  const void *request)
{
    struct wf_op *op = t->op;

    t->cmd->request_case = which;
    t->cmd->add_note = (void *)(uintptr_t)request; // any member of the oneof
    if (!op->spooled)
        wf_shift_report_prepare(op);
    const ProtobufCMessage *response = wf_typed_ask(t, which, request);
    wf_shift_report_finish(op);
    if (!response)
        return NULL;
    wf_conflicts_answer(op);
    wf_silenced_answer(op);
    t->reply->warnings = warnings_of(op->arena, response);
    return response;
}
