// SPDX-License-Identifier: Apache-2.0
#include "documents/parser/email.h"

#include <glib.h>

#include "base/text/utf8.h"

uint64_t wf_mail_hash(const char *text)
{
    g_autoptr(GChecksum) sum = g_checksum_new(G_CHECKSUM_SHA256);
    uint8_t hash[32];

    for (; *text; text++)
        if (!g_ascii_isspace(*text))
            g_checksum_update(sum, (const guchar *)text, 1);
    g_checksum_get_digest(sum, hash, &(gsize){sizeof hash});
    struct wf_reader reader = wf_reader_of(hash, sizeof hash);
    return wf_get_u64(&reader);
}

void wf_mail_encode(const struct wf_mail *m, struct wf_buf *out)
{
    wf_parser_put_text(out, m->subject);
    wf_parser_put_text(out, m->from);
    wf_parser_put_text(out, m->address);
    wf_parser_put_text(out, m->text);
    wf_buf_put_u8(out, (uint8_t)m->thread.origin);
    wf_buf_put_u64(out, m->thread.id);
    for (size_t i = 0; i < WF_MAIL_REFERENCES; i++)
        wf_buf_put_u64(out, m->thread.references[i]);
}

static void copy_text(char *out, size_t size, struct wf_bytes bytes)
{
    g_autofree char *valid =
        g_utf8_make_valid((const char *)bytes.data, (gssize)MIN(bytes.len, size));

    wf_utf8_copy(out, size, valid);
}

bool wf_mail_decode(struct wf_bytes response, struct wf_mail *out)
{
    struct wf_reader r = wf_reader_of(response.data, response.len);
    struct wf_mail m;

    copy_text(m.subject, sizeof m.subject, wf_parser_get_field(&r));
    copy_text(m.from, sizeof m.from, wf_parser_get_field(&r));
    copy_text(m.address, sizeof m.address, wf_parser_get_field(&r));
    copy_text(m.text, sizeof m.text, wf_parser_get_field(&r));
    m.thread.origin = (enum wf_mail_origin)wf_get_u8(&r);
    m.thread.id = wf_get_u64(&r);
    for (size_t i = 0; i < WF_MAIL_REFERENCES; i++)
        m.thread.references[i] = wf_get_u64(&r);
    if (!r.failed)
        *out = m;
    return !r.failed;
}

static enum wf_parse_outcome ask(struct wf_parser *p, struct wf_bytes raw, bool with_body,
                                 struct wf_mail *out)
{
    WF_SCOPED_BUF(request, WF_PARSER_FRAME_MAX);
    WF_SCOPED_BUF(response, 2 * sizeof *out);

    wf_buf_put_u8(&request, with_body);
    if (wf_buf_append(&request, raw.data, raw.len) != WF_OK)
        return WF_PARSE_INTERRUPTED;
    enum wf_parse_outcome outcome =
        wf_parser_ask(p, (struct wf_bytes){request.data, request.len}, &response);
    if (outcome == WF_PARSE_OK &&
        !wf_mail_decode((struct wf_bytes){response.data, response.len}, out))
        return WF_PARSE_TOO_COMPLEX;
    return outcome;
}

enum wf_parse_outcome wf_parse_email_headers(struct wf_parser *p, struct wf_bytes raw,
                                             struct wf_mail *out)
{
    *out = (struct wf_mail){.subject = "An email could not be parsed: read it in the mailbox"};
    enum wf_parse_outcome outcome = ask(p, raw, false, out);

    copy_text(out->text, sizeof out->text, raw);
    return outcome;
}

void wf_parse_email_body(struct wf_parser *p, struct wf_bytes raw, struct wf_mail *out)
{
    (void)ask(p, raw, true, out);
}
