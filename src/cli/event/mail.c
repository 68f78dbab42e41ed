// SPDX-License-Identifier: Apache-2.0
#include "cli/event/mail.h"

#include <gmime/gmime.h>
#include <string.h>

#include "base/text/utf8.h"
#include "cli/event/html_text.h"

static void keep(char *to, size_t size, const char *text, gssize len)
{
    char *valid = g_utf8_make_valid(text ? text : "", text ? len : 0);
    wf_utf8_copy(to, size, g_strstrip(valid));
    g_free(valid);
}

// Returns the part as UTF-8 plain text, or NULL if it is blank.
static char *text_of(GMimeTextPart *part, bool html)
{
    g_autofree char *raw = g_mime_text_part_get_text(part);
    if (!raw)
        return NULL;
    // Devices often declare no character set.
    g_autofree char *decoded = g_mime_utils_decode_8bit(NULL, raw, strlen(raw));
    char *text = html ? wf_html_text(decoded) : g_strdup(decoded), *to = text;
    for (const char *s = text; *s; s++)
        if (*s != '\r')
            *to++ = *s;
    *to = '\0';
    if (*g_strstrip(text))
        return text;
    g_free(text);
    return NULL;
}

// Returns the first text of that subtype that is neither blank nor an attachment, or NULL.
static char *find_text(GMimeObject *o, const char *subtype)
{
    char *found = NULL;
    if (GMIME_IS_TEXT_PART(o) && !g_mime_part_is_attachment(GMIME_PART(o)) &&
        g_mime_part_get_content(GMIME_PART(o)) &&
        g_mime_content_type_is_type(g_mime_object_get_content_type(o), "text", subtype))
        return text_of(GMIME_TEXT_PART(o), strcmp(subtype, "html") == 0);
    GMimeMessage *forwarded =
        GMIME_IS_MESSAGE_PART(o) ? g_mime_message_part_get_message(GMIME_MESSAGE_PART(o)) : NULL;
    if (forwarded)
        return find_text(g_mime_message_get_mime_part(forwarded), subtype);
    int n = GMIME_IS_MULTIPART(o) ? g_mime_multipart_get_count(GMIME_MULTIPART(o)) : 0;
    for (int i = 0; i < n && !found; i++)
        found = find_text(g_mime_multipart_get_part(GMIME_MULTIPART(o), i), subtype);
    return found;
}

static void read_address(GMimeMessage *m, struct wf_mail *out)
{
    InternetAddressList *from = g_mime_message_get_from(m);
    InternetAddress *first =
        internet_address_list_length(from) > 0 ? internet_address_list_get_address(from, 0) : NULL;
    const char *address =
        INTERNET_ADDRESS_IS_MAILBOX(first)
            ? internet_address_mailbox_get_idn_addr(INTERNET_ADDRESS_MAILBOX(first))
            : NULL;
    // Some devices write a name and an address without angle brackets.
    if ((!address || !strchr(address, '@')) && !strpbrk(out->from, "<(\""))
        address = strrchr(out->from, ' ') ? strrchr(out->from, ' ') + 1 : out->from;
    if (address && strlen(address) < sizeof out->address) {
        g_autofree char *lower = g_ascii_strdown(address, -1);
        keep(out->address, sizeof out->address, lower, -1);
    }
}

static void read_message(GMimeMessage *m, struct wf_mail *out)
{
    GMimeObject *body = g_mime_message_get_mime_part(m);
    char *text = find_text(body, "plain");
    if (!text)
        text = find_text(body, "html");
    keep(out->subject, sizeof out->subject, g_mime_message_get_subject(m), -1);
    keep(out->from, sizeof out->from, g_mime_object_get_header(GMIME_OBJECT(m), "From"), -1);
    read_address(m, out);
    keep(out->text, sizeof out->text, text, -1);
    g_free(text);
}

static bool starts_with(const char *line, size_t len, const char *name)
{
    return len >= strlen(name) && g_ascii_strncasecmp(line, name, strlen(name)) == 0;
}

void wf_mail_read_headers(struct wf_bytes bytes, struct wf_mail *out)
{
    g_autoptr(GString) headers = g_string_new("");
    bool wanted = false;

    for (size_t at = 0, len; at < bytes.len; at += len) {
        const char *line = (const char *)bytes.data + at, *end = memchr(line, '\n', bytes.len - at);
        len = end ? (size_t)(end - line) + 1 : bytes.len - at;
        if (*line == '\r' || *line == '\n')
            break;
        if (*line != ' ' && *line != '\t')
            wanted = starts_with(line, len, "From") || starts_with(line, len, "Subject");
        if (wanted)
            g_string_append_len(headers, line, (gssize)len);
    }
    g_string_append_c(headers, '\n');
    wf_mail_read((struct wf_bytes){(const uint8_t *)headers->str, headers->len}, out);
}

void wf_mail_read(struct wf_bytes bytes, struct wf_mail *out)
{
    const char *data = bytes.len ? (const char *)bytes.data : "";
    g_mime_init();
    GMimeStream *stream = g_mime_stream_mem_new_with_buffer(data, bytes.len);
    GMimeParser *parser = g_mime_parser_new_with_stream(stream);
    GMimeMessage *m = g_mime_parser_construct_message(parser, NULL);
    *out->subject = *out->from = *out->address = '\0';
    if (m) {
        read_message(m, out);
        g_object_unref(m);
    } else {
        keep(out->text, sizeof out->text, data, (gssize)bytes.len);
    }
    g_object_unref(parser);
    g_object_unref(stream);
}
