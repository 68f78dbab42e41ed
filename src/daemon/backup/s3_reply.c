// SPDX-License-Identifier: Apache-2.0
#include "daemon/backup/s3_reply.h"

#include <string.h>

enum {
    ERROR_TEXT_MAX = 200,
    // GLib holds about 200 bytes for each open element and each attribute.
    DEPTH_MAX = 16,        // a listing has four levels
    ELEMENTS_MAX = 200000, // a page of 1,000 keys has about 12,000
    CHUNK = 16 * 1024, // an element must start in each chunk but the last; a key has at most 1 KiB
};

struct parser {
    struct wf_s3_reply *reply;
    GString *text; // since the last tag
    unsigned depth, elements;
    bool empty; // the object that is being read
};

static void on_start(GMarkupParseContext *context, const char *name, const char **attributes,
                     const char **values, void *ctx, GError **error)
{
    (void)context, (void)attributes, (void)values;
    struct parser *p = ctx;
    if (++p->depth > DEPTH_MAX || ++p->elements > ELEMENTS_MAX)
        g_set_error_literal(error, G_MARKUP_ERROR, G_MARKUP_ERROR_INVALID_CONTENT,
                            "too many elements");
    if (!p->reply->root)
        p->reply->root = g_strdup(name);
    g_string_truncate(p->text, 0);
}

static void on_text(GMarkupParseContext *context, const char *text, gsize len, void *ctx,
                    GError **error)
{
    (void)context, (void)error;
    g_string_append_len(((struct parser *)ctx)->text, text, (gssize)len);
}

// The text goes to logs and terminals.
static char *printable(const char *text)
{
    char *copy = g_strndup(text, ERROR_TEXT_MAX);
    for (char *c = copy; *c; c++)
        if (!g_ascii_isprint(*c))
            *c = ' ';
    return copy;
}

static void on_end(GMarkupParseContext *context, const char *name, void *ctx, GError **error)
{
    (void)error;
    struct parser *p = ctx;
    p->depth--;
    struct wf_s3_reply *r = p->reply;
    const GSList *parent = g_markup_parse_context_get_element_stack(context)->next;
    const char *text = p->text->str;
    if (parent && strcmp(parent->data, "Contents") == 0 && strcmp(name, "Key") == 0)
        g_ptr_array_add(r->keys, g_strdup(text));
    p->empty |= strcmp(name, "Size") == 0 && strcmp(text, "0") == 0;
    if (strcmp(name, "Contents") == 0 && p->empty && r->keys->len > 0) {
        g_hash_table_add(r->empty, r->keys->pdata[r->keys->len - 1]);
        p->empty = false;
    }
    if (!parent || parent->next)
        return;
    if (strcmp(name, "IsTruncated") == 0)
        r->truncated = strcmp(text, "true") == 0;
    else if (strcmp(name, "UploadId") == 0 && !r->upload_id)
        r->upload_id = g_strdup(text);
    else if (strcmp(name, "NextContinuationToken") == 0 && *text && !r->next_token)
        r->next_token = g_strdup(text);
    else if (strcmp(name, "Code") == 0 && !r->code)
        r->code = printable(text);
    else if (strcmp(name, "Message") == 0 && !r->message)
        r->message = printable(text);
}

// GLib calls back only after a whole tag, so chunks are the way to stop it within a long one.
static bool parse_chunks(GMarkupParseContext *context, const struct parser *p, struct wf_bytes xml)
{
    for (size_t at = 0; at < xml.len;) {
        size_t len = MIN(CHUNK, xml.len - at);
        unsigned before = p->elements;
        while (at + len < xml.len && (xml.data[at + len] & 0xc0) == 0x80) // within a character
            len++;
        if (!g_markup_parse_context_parse(context, (const char *)xml.data + at, (gssize)len, NULL))
            return false;
        at += len;
        if (at < xml.len && p->elements == before)
            return false;
    }
    return true;
}

bool wf_s3_reply_parse(struct wf_bytes xml, struct wf_s3_reply *out)
{
    static const GMarkupParser callbacks = {
        .start_element = on_start, .end_element = on_end, .text = on_text};
    *out = (struct wf_s3_reply){.keys = g_ptr_array_new_with_free_func(g_free),
                                .empty = g_hash_table_new(NULL, NULL)};
    g_autoptr(GString) text = g_string_new(NULL);
    struct parser p = {.reply = out, .text = text};
    g_autoptr(GMarkupParseContext) context =
        g_markup_parse_context_new(&callbacks, G_MARKUP_TREAT_CDATA_AS_TEXT, &p, NULL);
    // GLib assumes that names and error positions are valid UTF-8.
    return xml.len > 0 && g_utf8_validate_len((const char *)xml.data, xml.len, NULL) &&
           parse_chunks(context, &p, xml) && g_markup_parse_context_end_parse(context, NULL) &&
           out->root;
}

void wf_s3_reply_free(struct wf_s3_reply *reply)
{
    g_free(reply->root);
    g_free(reply->code);
    g_free(reply->message);
    g_free(reply->upload_id);
    g_free(reply->next_token);
    g_clear_pointer(&reply->empty, g_hash_table_unref);
    if (reply->keys)
        g_ptr_array_unref(reply->keys);
    *reply = (struct wf_s3_reply){0};
}
