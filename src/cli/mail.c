// SPDX-License-Identifier: Apache-2.0
#include "cli/mail.h"

#include <gmime/gmime.h>
#include <string.h>

#include "base/utf8.h"

static void keep(char *to, size_t size, const char *text, gssize len)
{
    char *valid = g_utf8_make_valid(text ? text : "", text ? len : 0);
    wf_utf8_copy(to, size, g_strstrip(valid));
    g_free(valid);
}

static GMimeTextPart *find_text(GMimeObject *o, const char *subtype)
{
    GMimeTextPart *found = NULL;
    if (GMIME_IS_TEXT_PART(o) && !g_mime_part_is_attachment(GMIME_PART(o)) &&
        g_mime_part_get_content(GMIME_PART(o)) &&
        g_mime_content_type_is_type(g_mime_object_get_content_type(o), "text", subtype))
        return GMIME_TEXT_PART(o);
    int n = GMIME_IS_MULTIPART(o) ? g_mime_multipart_get_count(GMIME_MULTIPART(o)) : 0;
    for (int i = 0; i < n && !found; i++)
        found = find_text(g_mime_multipart_get_part(GMIME_MULTIPART(o), i), subtype);
    return found;
}

// Takes a character, an entity or a tag off HTML, and returns what it stands for.
static char next_of_html(const char **s)
{
    static const char *const entities[] = {"<&lt;",  ">&gt;",   "&&amp;", "\"&quot;",
                                           "'&#39;", " &nbsp;", NULL};
    for (const char *const *e = entities; **s == '&' && *e; e++)
        if (strncmp(*s, *e + 1, strlen(*e + 1)) == 0) {
            *s += strlen(*e + 1);
            return **e;
        }
    if (**s != '<')
        return *(*s)++;
    if (strncasecmp(*s, "<style", 6) == 0)
        *s = strchrnul(*s + 1, '<');
    *s = strchrnul(*s, '>');
    *s += **s != '\0';
    return ' ';
}

static void make_plain(char *text, bool html)
{
    char *to = text;
    for (const char *s = text; *s;) {
        char c = html ? next_of_html(&s) : *s++;
        if (c != '\r' && !(html && g_ascii_isspace(c) && to > text && g_ascii_isspace(to[-1])))
            *to++ = c;
    }
    *to = '\0';
}

static void read_message(GMimeMessage *m, struct wf_mail *out)
{
    GMimeObject *body = g_mime_message_get_mime_part(m);
    GMimeTextPart *plain = find_text(body, "plain"),
                  *part = plain ? plain : find_text(body, "html");
    char *text = part ? g_mime_text_part_get_text(part) : NULL;
    if (text)
        make_plain(text, !plain);
    keep(out->subject, sizeof out->subject, g_mime_message_get_subject(m), -1);
    keep(out->from, sizeof out->from, g_mime_object_get_header(GMIME_OBJECT(m), "From"), -1);
    keep(out->text, sizeof out->text, text, -1);
    g_free(text);
}

// GMime recurses for each colon in a list of addresses, until the stack is full.
static void limit_colons(GByteArray *mail)
{
    enum { COLONS = 500 }; // in a line with its folded lines
    for (unsigned i = 0, n = 0; i < mail->len; i++) {
        if (i > 0 && mail->data[i - 1] == '\n' && mail->data[i] != ' ' && mail->data[i] != '\t')
            n = 0;
        if (mail->data[i] == ':' && ++n > COLONS)
            mail->data[i] = ' ';
    }
}

void wf_mail_read(struct wf_bytes bytes, struct wf_mail *out)
{
    const char *data = bytes.len ? (const char *)bytes.data : "";
    g_mime_init();
    GMimeStream *stream = g_mime_stream_mem_new_with_buffer(data, bytes.len);
    limit_colons(g_mime_stream_mem_get_byte_array(GMIME_STREAM_MEM(stream)));
    GMimeParser *parser = g_mime_parser_new_with_stream(stream);
    GMimeMessage *m = g_mime_parser_construct_message(parser, NULL);
    *out->subject = *out->from = '\0';
    if (m) {
        read_message(m, out);
        g_object_unref(m);
    } else {
        keep(out->text, sizeof out->text, data, (gssize)bytes.len);
    }
    g_object_unref(parser);
    g_object_unref(stream);
}
