// SPDX-License-Identifier: Apache-2.0
#include "state/core/facts.h"

#include <string.h>

#include "proto/arena.h"
#include "state/core/actors.h"

Wf__MessageFacts *wf_facts_to_store(struct wf_op *op, const Wf__MessageFacts *given)
{
    return wf_has_schema(op, WF_SCHEMA_5) ? wf_facts_complete(op->arena, given) : NULL;
}

Wf__MessageFacts *wf_facts_complete(struct wf_arena *a, const Wf__MessageFacts *given)
{
    Wf__MessageFacts *f = WF_NEW(a, Wf__MessageFacts, wf__message_facts__init);
    const ProtobufCMessage base = f->base;
    const char **texts[] = {&f->user,   &f->user_label,      &f->id, &f->other_id, &f->text,
                            &f->detail, &f->handoff_schedule};

    if (given)
        *f = *given;
    f->base = base;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        *texts[i] = *texts[i] ? *texts[i] : "";
    return f;
}

void wf_facts_set_caller(struct wf_op *op, Wf__MessageFacts *facts)
{
    if (wf_has_schema(op, WF_SCHEMA_5) &&
        strcmp(op->display, wf_display_name(op, op->actor->name)) == 0)
        facts->user = op->actor->name;
    else
        facts->user_label = op->display;
}

void wf_page_set_notice(struct wf_op *op, Wf__Page *page, const struct wf_notice *notice)
{
    page->text = notice->text;
    if (notice->kind && (page->facts = wf_facts_to_store(op, &notice->facts)))
        page->notice_kind = notice->kind;
}
