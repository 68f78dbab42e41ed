// SPDX-License-Identifier: Apache-2.0
#include "state/redaction/text_fields.h"

#include <stdio.h>
#include <string.h>

static const char prose[] =
    " text announcement title summary other_summary details body reason comment evidence why"
    " display_name what_is_broken impact being_done who answer apology what_happened remedy"
    " waived_because on_behalf_of error call_url runbook_url runbook_text dropped_names"
    " Signal.source Signal.url Label.value Label.more_values Link.url"
    " VendorTicket.vendor VendorTicket.ticket VendorTicket.state VendorTicket.url"
    " Cue.alert Cue.fact Cue.message Cue.from Attempt.detail OutboundResult.detail"
    " RejectedRequest.message RoutingKey.name ";

static const char settings[] =
    " url headers send expect pattern json_conditions matchers detail_matchers body_template emails"
    " account sender api_key oauth_token_url program publish Probe.address Signal.key Label.name ";

bool wf_text_field_in(const struct wf_text_field *f, const char *list)
{
    char plain[128], qualified[128];

    snprintf(plain, sizeof plain, " %s ", f->name);
    snprintf(qualified, sizeof qualified, " %s.%s ", f->message->descriptor->short_name, f->name);
    return strstr(list, plain) || strstr(list, qualified);
}

enum wf_text_class wf_text_class_of(const struct wf_text_field *f)
{
    if (wf_text_field_in(f, prose))
        return WF_TEXT_PROSE;
    return wf_text_field_in(f, settings) ? WF_TEXT_SETTING : WF_TEXT_NAME;
}

static const char *path_of(struct wf_arena *a, const char *prefix,
                           const ProtobufCFieldDescriptor *f, size_t index)
{
    const char *dot = *prefix ? "." : "";

    return f->label == PROTOBUF_C_LABEL_REPEATED
               ? wf_arena_printf(a, "%s%s%s[%zu]", prefix, dot, f->name, index)
               : wf_arena_printf(a, "%s%s%s", prefix, dot, f->name);
}

// NOLINTNEXTLINE(misc-no-recursion): no stored message contains its own type
void wf_text_walk(const struct wf_text_walk *walk, ProtobufCMessage *m, const char *prefix)
{
    const ProtobufCMessageDescriptor *d = m->descriptor;

    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++) {
        bool is_text = f->type == PROTOBUF_C_TYPE_STRING;
        const void *quantifier = (char *)m + f->quantifier_offset;
        if ((!is_text && f->type != PROTOBUF_C_TYPE_MESSAGE) ||
            (f->flags & PROTOBUF_C_FIELD_FLAG_ONEOF && *(const uint32_t *)quantifier != f->id))
            continue;
        void *values = (char *)m + f->offset;
        size_t n = 1;
        if (f->label == PROTOBUF_C_LABEL_REPEATED) {
            n = *(const size_t *)quantifier;
            values = *(void **)values;
        }
        const char **texts = values;
        ProtobufCMessage **messages = values;
        for (size_t i = 0; i < n; i++) {
            if (is_text ? !texts[i] || !*texts[i] : !messages[i])
                continue;
            const char *path = walk->paths ? path_of(walk->paths, prefix, f, i) : "";
            if (is_text)
                walk->visit(walk->ctx, &(struct wf_text_field){m, f->name, &texts[i], path});
            else
                wf_text_walk(walk, messages[i], path);
        }
    }
}
