// SPDX-License-Identifier: Apache-2.0
#include "config/code/defaults.h"

#include <glib.h>
#include <stdlib.h>

#include "proto/traits.h"
#include "watchfire/v1/probe.pb-c.h"

static bool follows_redirects(const Wf__Probe *p)
{
    for (size_t i = 0; i < p->n_statuses; i++)
        if (p->statuses[i] == 3 || (p->statuses[i] / 100 == 3 && p->statuses[i] != 304))
            return false;
    return g_ascii_strncasecmp(p->url, "http", 4) == 0;
}

const char *wf_default_of(const ProtobufCMessage *m, const ProtobufCFieldDescriptor *f)
{
    if (m->descriptor == &wf__probe__descriptor && g_str_equal(f->name, "redirects") &&
        !follows_redirects((const Wf__Probe *)m))
        return NULL;
    return wf_field_properties(m->descriptor, f->name).initial;
}

void wf_default_set(struct wf_arena *a, ProtobufCMessage *m, const ProtobufCFieldDescriptor *f)
{
    const char *text = wf_default_of(m, f);
    if (!text)
        return;
    if (f->type == PROTOBUF_C_TYPE_BOOL) {
        G_STRUCT_MEMBER(protobuf_c_boolean, m, f->offset) = true;
    } else if (f->type == PROTOBUF_C_TYPE_MESSAGE) {
        Google__Protobuf__Duration *d = wf_arena_message(a, f->descriptor);
        d->seconds = strtol(text, NULL, 10);
        G_STRUCT_MEMBER(void *, m, f->offset) = d;
    } else {
        G_STRUCT_MEMBER(uint32_t, m, f->offset) = (uint32_t)strtoul(text, NULL, 10);
    }
}

const char *wf_default_describe(struct wf_arena *a, const char *comment, const char *initial)
{
    g_autoptr(GString) text = g_string_new(comment);
    g_string_replace(text, "Absent:", "Without a value:", 0);
    return wf_arena_printf(a, "%s Default for a new resource: %s.", text->str, initial);
}

const char *wf_empty_selects(const ProtobufCMessageDescriptor *d, const char *field)
{
    static const struct {
        const char *messages, *fields, *all;
    } filters[] = {
        {"Silence Stakeholder Webhook", "service services", "all services"},
        {"Silence Route Webhook", "matchers", "all alerts"},
        {"Webhook", "events", "all alert and incident events"},
        {"Tracker", "teams", "all teams"},
        {"Mailbox", "senders", "all senders"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(filters); i++)
        if (wf_field_matches(filters[i].messages, filters[i].fields, d, field))
            return filters[i].all;
    return NULL;
}
