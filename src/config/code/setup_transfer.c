// SPDX-License-Identifier: Apache-2.0
#include "config/code/setup_transfer.h"

#include <string.h>

#include "documents/parser/protocol.h"
#include "proto/validate.h"
#include "proto/wire.h"

// Of remarks, and of items. A resource of a dump can have many overrides, keys and contact methods.
enum { COUNT_MAX = 40 * WF_IMPORT_RESOURCES_MAX };

void wf_setup_encode(const struct wf_setup *s, unsigned agreeing, struct wf_buf *out)
{
    wf_buf_put_u32(out, agreeing);
    wf_buf_put_u32(out, s->derived);
    wf_buf_put_u32(out, s->remarks->len);
    for (unsigned i = 0; i < s->remarks->len; i++)
        wf_parser_put_text(out, s->remarks->pdata[i]);
    for (const struct wf_section *section = s->sections; section < s->sections + s->n; section++)
        for (unsigned i = 0; i < section->items->len; i++) {
            const struct wf_item *item = section->items->pdata[i];
            wf_parser_put_text(out, section->name);
            wf_parser_put_text(out, item->secret ? item->secret : "");
            wf_buf_put_u32(out, (uint32_t)protobuf_c_message_get_packed_size(item->m));
            wf_wire_pack(out, item->m);
        }
}

static const ProtobufCMessageDescriptor *type_of(const struct wf_setup *s, const char *section)
{
    for (size_t i = 0; i < s->n; i++)
        if (!s->sections[i].single && strcmp(s->sections[i].name, section) == 0)
            return s->sections[i].type;
    return NULL;
}

static void *decode_message(const ProtobufCMessageDescriptor *type, struct wf_reader *r,
                            struct wf_arena *a)
{
    struct wf_bytes packed = wf_parser_get_field(r);
    struct wf_err err;

    if (r->failed || !type ||
        wf_proto_check(type, packed.data, packed.len, WF_PARSER_FRAME_MAX, &err) != WF_OK)
        return NULL;
    return wf_arena_unpack(a, type, packed.len, packed.data);
}

void wf_report_encode(const struct wf_setup *s, struct wf_buf *out)
{
    wf_buf_put_u32(out, (uint32_t)wf__import_report__get_packed_size(s->report));
    wf_wire_pack(out, &s->report->base);
}

bool wf_report_decode(struct wf_setup *s, struct wf_reader *r, struct wf_arena *a)
{
    s->report = decode_message(&wf__import_report__descriptor, r, a);
    return s->report != NULL;
}

static bool decode_item(struct wf_setup *s, struct wf_reader *r, struct wf_arena *a)
{
    const ProtobufCMessageDescriptor *type = type_of(s, wf_parser_get_text(r, a));
    const char *secret = wf_parser_get_text(r, a);
    ProtobufCMessage *m = decode_message(type, r, a);

    if (m)
        wf_setup_add(s, m)->secret = *secret ? secret : NULL;
    return m != NULL;
}

bool wf_setup_decode(struct wf_setup *s, struct wf_reader *r, struct wf_arena *a,
                     unsigned *agreeing)
{
    *agreeing = wf_get_u32(r);
    s->derived = wf_get_u32(r);
    uint32_t remarks = wf_get_u32(r);

    if (remarks > COUNT_MAX)
        return false;
    for (; remarks > 0 && !r->failed; remarks--)
        g_ptr_array_add(s->remarks, g_strdup(wf_parser_get_text(r, a)));
    for (size_t n = 0; r->left > 0; n++)
        if (n == COUNT_MAX || !decode_item(s, r, a))
            return false;
    return !r->failed && s->derived <= wf_setup_section(s, &wf__schedule__descriptor)->items->len;
}
