// SPDX-License-Identifier: Apache-2.0
// A stored sentence, which may quote anything that a user or an integration wrote. Every list of
// rules must turn it into valid UTF-8 of a bounded length.
// links: wf_wording
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "proto/arena.h"
#include "proto/fields.h"
#include "domain/wording/notices.h"
#include "domain/wording/pages.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static const char *display_name(void *ctx, const char *user)
{
    (void)ctx;
    return strlen(user) % 2 ? "Ada Żuk" : NULL;
}

static void check(const char *text, size_t size)
{
    WF_ASSERT(text && wf_utf8_valid(text, strlen(text)) && strlen(text) <= 8 * size + 4096);
}

// Returns a message whose strings are all "ada".
static ProtobufCMessage *filled(struct wf_arena *a, const ProtobufCMessageDescriptor *type)
{
    ProtobufCMessage *m = wf_arena_message(a, type);
    for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields; f++)
        if (f->type == PROTOBUF_C_TYPE_STRING && f->label != PROTOBUF_C_LABEL_REPEATED &&
            !(f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF))
            *(const char **)wf_field_at(m, f->name) = "ada";
    return m;
}

static void describe_event(struct wf_audience *to, Wf__Event *e)
{
    wf_describe_event(to, e);
    check(e->description, strlen(e->text));
    check(e->short_description, strlen(e->text));
}

static void describe_kinds(struct wf_audience *to, Wf__Event *e)
{
    const ProtobufCMessageDescriptor *config = &wf__config_changed__descriptor;
    const ProtobufCEnumDescriptor *actions = &wf__pager_action__descriptor;
    if (e->what_case == WF__EVENT__WHAT_PAGER)
        for (unsigned i = 0; i < actions->n_values; i++) {
            e->pager->action = (Wf__PagerAction)actions->values[i].value;
            describe_event(to, e);
        }
    for (unsigned i = 0; e->what_case == WF__EVENT__WHAT_CONFIG && i < config->n_fields; i++)
        if (config->fields[i].flags & PROTOBUF_C_FIELD_FLAG_ONEOF) {
            e->config->thing_case = (Wf__ConfigChanged__ThingCase)config->fields[i].id;
            e->config->team = (void *)filled(to->arena, config->fields[i].descriptor);
            describe_event(to, e);
        }
    describe_event(to, e);
}

static bool any_zone(const char *name, wf_unix_ms at, int64_t *offset_ms,
                     char abbreviation[WF_ZONE_ABBREVIATION_SIZE])
{
    (void)name, (void)at;
    *offset_ms = 0;
    memcpy(abbreviation, "UTC", sizeof "UTC");
    return true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const ProtobufCMessageDescriptor *type = &wf__event__descriptor;
    const ProtobufCEnumDescriptor *kinds = &wf__page_kind__descriptor;
    struct wf_arena a;
    struct wf_audience to = {.arena = &a, .display_name = display_name};
    struct wf_audience in_utc = {.arena = &a, .zone = {"UTC", any_zone}};
    Wf__Event e = WF__EVENT__INIT;
    Wf__Page page = WF__PAGE__INIT;
    Wf__Risk risk = WF__RISK__INIT;
    Wf__Grant grant = WF__GRANT__INIT;

    if (!wf_utf8_valid((const char *)data, size))
        return 0;
    wf_arena_init_sure(&a);
    e.text = page.text = risk.text = grant.id = grant.what = wf_arena_copy(&a, data, size);
    e.actor = (void *)filled(&a, &wf__actor__descriptor);
    for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields; f++)
        if (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) {
            e.what_case = (Wf__Event__WhatCase)f->id;
            e.declared = (void *)filled(&a, f->descriptor);
            describe_kinds(&to, &e);
        }
    for (unsigned i = 0; i < kinds->n_values; i++) {
        page.kind = (Wf__PageKind)kinds->values[i].value;
        check(wf_describe_page(&to, &page), size);
        check(wf_describe_notice(&in_utc, &page, &(Wf__Notice)WF__NOTICE__INIT), size);
    }
    check(wf_describe_reply(&to, page.text), size);
    check(wf_describe_chat_reply(&to, page.text), size);
    wf_describe_risk(&to, &risk);
    check(risk.description, size);
    wf_describe_grant(&to, &grant);
    check(grant.description, size);
    wf_arena_free(&a);
    return 0;
}
