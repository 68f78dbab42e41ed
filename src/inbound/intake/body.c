// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/body.h"

#define ZLIB_CONST
#include <errno.h>
#include <glib.h>
#include <string.h>
#include <zlib.h>

#include "base/limits/intake.h"
#include "base/limits/state.h"
#include "base/text/bom.h"
#include "base/text/utf8.h"
#include "net/http/url.h"
#include "inbound/intake/reading.h"

#define SPACE " \t\r\n"

static bool starts_with(struct wf_bytes b, const char *prefix)
{
    return b.len >= strlen(prefix) && memcmp(b.data, prefix, strlen(prefix)) == 0;
}

// Returns a header's parameter, such as "charset=", without its quotes; or "".
static const char *parameter(struct wf_arena *a, const char *header, const char *name)
{
    const char *p = header ? strcasestr(header, name) : NULL;
    if (!p)
        return "";
    p += strlen(name);
    return *p == '"' ? wf_arena_copy(a, p + 1, strcspn(p + 1, "\""))
                     : wf_arena_copy(a, p, strcspn(p, ";" SPACE));
}

// --- compression and character sets ---

#define GZIP_MAGIC "\x1f\x8b"
enum { GZIP_OR_ZLIB = MAX_WBITS + 32, RAW_DEFLATE = -MAX_WBITS };

// Writes at most size bytes and returns their number.
static size_t decompress(struct wf_bytes from, int format, uint8_t *to, size_t size)
{
    z_stream z = {.next_in = from.data, .avail_in = (uInt)from.len, .avail_out = (uInt)size};
    int rc;
    z.next_out = to;
    if (inflateInit2(&z, format) != Z_OK)
        return 0;
    while ((rc = inflate(&z, Z_FINISH)) == Z_STREAM_END &&
           starts_with((struct wf_bytes){z.next_in, z.avail_in}, GZIP_MAGIC))
        inflateReset(&z); // gzip allows several members
    inflateEnd(&z);
    // Raw deflate has no header, so plain text can look like the start of a stream.
    return format == RAW_DEFLATE && rc != Z_STREAM_END && z.avail_out > 0 ? 0 : size - z.avail_out;
}

static bool is_compressed(const struct wf_intake *in)
{
    return starts_with(in->body, GZIP_MAGIC) ||
           (in->content_encoding && wf_word_among(in->content_encoding, "gzip x-gzip deflate"));
}

// Returns at most max + 1 decompressed bytes; none if the body is no such stream.
static struct wf_bytes decompress_body(const struct wf_intake *in, size_t max)
{
    uint8_t *plain = wf_arena_alloc(in->arena, max + 1);
    size_t len = decompress(in->body, GZIP_OR_ZLIB, plain, max + 1);
    if (len == 0 && !starts_with(in->body, GZIP_MAGIC))
        len = decompress(in->body, RAW_DEFLATE, plain, max + 1);
    return (struct wf_bytes){plain, len};
}

// Returns the character set from which the decompressed body must be converted, or NULL.
static const char *charset_of(const struct wf_intake *in, struct wf_bytes body)
{
    const char *utf16 = wf_bom_utf16(body);
    const char *charset = utf16 ? utf16 : parameter(in->arena, in->content_type, "charset=");
    return *charset && body.len > 0 && !wf_utf8_valid((const char *)body.data, body.len) ? charset
                                                                                         : NULL;
}

// Returns false if the result is longer than max. in->body is then its start. A body that is not in
// its character set stays as it is.
static bool convert_charset(struct wf_intake *in, size_t max)
{
    const char *charset = charset_of(in, in->body);
    // An unauthenticated client does not get to load arbitrary converters.
    if (!charset || (!in->routing_key &&
                     !wf_word_among(charset, "utf-16 utf-16le utf-16be iso-8859-1 windows-1252")))
        return true;
    GIConv converter = g_iconv_open("UTF-8", charset);
    if ((intptr_t)converter == -1)
        return true;
    char *text = wf_arena_alloc(in->arena, max), *to = text;
    char *from = (char *)(uintptr_t)in->body.data; // NOLINT(performance-no-int-to-ptr): not written
    gsize left = in->body.len, room = max;
    bool converted = g_iconv(converter, &from, &left, &to, &room) != (gsize)-1 &&
                     g_iconv(converter, NULL, NULL, &to, &room) != (gsize)-1;
    bool too_long = !converted && errno == E2BIG;
    g_iconv_close(converter);
    if (converted || too_long)
        in->body = (struct wf_bytes){(const uint8_t *)text, max - room};
    return !too_long;
}

int wf_body_decode(struct wf_intake *in, struct wf_err *err)
{
    const char *encoding = in->content_encoding ? in->content_encoding : "";
    size_t max = in->body_max ? in->body_max : WF_HOOK_BYTES_MAX;
    bool gzip = starts_with(in->body, GZIP_MAGIC);
    if (in->decoded)
        return WF_OK;
    if (in->body_skipped || in->body.len > max)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "the body is larger than %zu bytes", max);
    if (is_compressed(in)) {
        struct wf_bytes plain = decompress_body(in, max);
        if (plain.len > 0) // else a proxy has decompressed it and left the header
            in->body = plain;
        if (plain.len > max)
            return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                                  "the decompressed body is larger than %zu bytes", max);
        if (plain.len == 0 && gzip)
            return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_MALFORMED,
                                  "the gzip body is damaged or empty");
    } else if (wf_word_among(encoding, "br zstd snappy compress") &&
               !wf_utf8_valid((const char *)in->body.data, in->body.len)) {
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_MALFORMED,
                              "the Content-Encoding %s is not supported: use gzip", encoding);
    }
    if (!convert_charset(in, max))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "the body is larger than %zu bytes in UTF-8", max);
    in->body = wf_bom_skip(in->body);
    in->decoded = true;
    return WF_OK;
}

static size_t count_bytes(struct wf_bytes body, int byte)
{
    const uint8_t *end = body.data + body.len;
    size_t n = 0;
    for (const uint8_t *p = body.data; (p = memchr(p, byte, (size_t)(end - p))); p++)
        n++;
    return n;
}

bool wf_body_is_costly(const struct wf_intake *in)
{
    // A comma or brace may begin an alert, for which the query is read again.
    enum { ALERT_COST = 32 };
    const size_t most = WF_BODY_WORK_MAX, per_alert = ALERT_COST + strlen(in->query);
    struct wf_arena_mark mark = wf_arena_here(in->arena);
    struct wf_bytes body = in->body;
    if (body.len <= most && is_compressed(in)) {
        struct wf_bytes plain = decompress_body(in, most);
        body = plain.len > 0 ? plain : body;
    }
    size_t work = body.len;
    if (work > 0 && work <= most)
        work += (count_bytes(body, ',') + count_bytes(body, '{')) * per_alert;
    // A character set can turn one byte into twelve, or hide the commas.
    if (work <= most && charset_of(in, body))
        work = body.len * per_alert;
    wf_arena_back(in->arena, mark);
    return work > most;
}

// --- forms ---

struct form {
    struct wf_arena *arena;
    json_t *fields;
    size_t count;
    size_t parsed;       // bytes of values that were parsed as JSON
    const char *wrapped; // the value that may be the real body, or NULL
};

static const char *unescape(struct wf_arena *a, const char *s, size_t n)
{
    const char *text = wf_url_decode_lenient(s, n, true, a);
    return wf_text_of_bytes(a, text, strlen(text));
}

bool wf_body_next_field(struct wf_arena *a, const char **rest, const char **name,
                        const char **value)
{
    const char *s = *rest + strspn(*rest, "&");
    size_t n = strcspn(s, "&"), name_len = strcspn(s, "=&");
    if (n == 0)
        return false;
    *name = unescape(a, s, name_len);
    *value = name_len < n ? unescape(a, s + name_len + 1, n - name_len - 1) : "";
    *rest = s + n;
    return true;
}

// Takes the reference to value.
static void set_or_append(json_t *object, const char *name, json_t *value)
{
    json_t *old = json_object_get(object, name);
    if (json_is_array(old))
        json_array_append_new(old, value);
    else
        json_object_set_new(object, name, old ? json_pack("[Oo]", old, value) : value);
}

static void add_field(struct form *f, const char *name, const char *text)
{
    json_t *value = NULL, *parent = f->fields;
    size_t n = strcspn(name, ".[");
    const char *outer = wf_arena_copy(f->arena, name, n), *rest = name + n + (name[n] != '\0');
    const char *inner = wf_arena_copy(f->arena, rest, strcspn(rest, "]"));
    char first = text[strspn(text, SPACE)];
    f->count++;
    if (first == '{' && wf_word_among(name, "payload json data body alert"))
        f->wrapped = text;
    if ((first == '{' || first == '[') && (f->parsed += strlen(text)) <= WF_FORM_BYTES_MAX)
        value = json_loads(text, 0, NULL);
    if (*inner && !json_object_get(parent, outer))
        json_object_set_new(parent, outer, json_object());
    if (*inner && json_is_object(json_object_get(parent, outer))) {
        parent = json_object_get(parent, outer);
        name = inner;
    }
    set_or_append(parent, *inner ? name : outer, value ? value : json_string(text));
}

static void read_multipart(struct form *f, const char *text, const char *boundary)
{
    const char *line = wf_arena_printf(f->arena, "\r\n--%s", boundary), *end, *value;
    for (const char *part = strstr(text, line + 2);
         part && f->count <= WF_HOOK_FIELDS_MAX && (value = strstr(part, "\r\n\r\n")) &&
         (end = strstr(value + 4, line));
         part = end) {
        const char *head = wf_arena_copy(f->arena, part, (size_t)(value - part));
        add_field(f, parameter(f->arena, head, "name="),
                  wf_arena_copy(f->arena, value + 4, (size_t)(end - value - 4)));
    }
}

// curl labels every body as a form, and some senders label none, so the text decides too.
static bool is_urlencoded(const char *text, const char *content_type)
{
    size_t n = strcspn(text, "={\"<" SPACE);
    return n > 0 && text[n] == '=' &&
           (!strchr(text, ' ') || (content_type && strcasestr(content_type, "urlencoded")));
}

char *wf_body_form(struct wf_arena *a, const char *text, const char *content_type)
{
    const char *boundary = parameter(a, content_type, "boundary="), *name, *value;
    if (!*boundary && !is_urlencoded(text, content_type))
        return NULL;
    struct form f = {.arena = a, .fields = json_object()};
    const char *rest = *boundary ? "" : g_strchomp(wf_arena_text(a, text));
    char *json = NULL;
    if (*boundary)
        read_multipart(&f, text, boundary);
    while (f.count <= WF_HOOK_FIELDS_MAX && wf_body_next_field(a, &rest, &name, &value))
        add_field(&f, name, value);
    if (f.wrapped && !json_object_get(f.fields, "routing_key") &&
        !json_object_get(f.fields, "summary") && !json_object_get(f.fields, "message"))
        json = wf_arena_text(a, f.wrapped);
    else if (f.count > 0 && f.count <= WF_HOOK_FIELDS_MAX)
        json = wf_intake_dump(a, f.fields);
    json_decref(f.fields);
    return json;
}

// --- broken JSON ---

static bool is_escape(const char *s)
{
    if (s[1] == 'u')
        return g_ascii_isxdigit(s[2]) && g_ascii_isxdigit(s[3]) && g_ascii_isxdigit(s[4]) &&
               g_ascii_isxdigit(s[5]);
    return s[1] && strchr("\"\\/bfnrt", s[1]);
}

// Returns the JSON for a literal of Python, JavaScript or Go at s, and sets its length; or NULL.
static const char *foreign_literal(const char *s, size_t *len)
{
    static const char *const literals[][2] = {
        {"nan", "\"NaN\""},        {"-nan", "\"NaN\""},  {"inf", "\"Inf\""},
        {"+inf", "\"Inf\""},       {"-inf", "\"-Inf\""}, {"infinity", "\"Inf\""},
        {"-infinity", "\"-Inf\""}, {"none", "null"},     {"undefined", "null"},
        {"null", "null"},          {"true", "true"},     {"false", "false"}};
    for (size_t i = 0; i < G_N_ELEMENTS(literals); i++) {
        if ((*s | ' ') != *literals[i][0])
            continue;
        *len = strlen(literals[i][0]);
        if (g_ascii_strncasecmp(s, literals[i][0], *len) == 0 &&
            strchr(",}]", s[*len + strspn(s + *len, SPACE)]))
            return literals[i][1];
    }
    return NULL;
}

// True if the text after a quote continues as JSON does after a string.
static bool ends_string(const char *s)
{
    size_t len;
    s += strspn(s, SPACE);
    if (*s != ',' && *s != ':')
        return *s == '}' || *s == ']' || *s == '\0';
    s += 1 + strspn(s + 1, SPACE);
    return strchr("\"'{}[]-0123456789", *s) || foreign_literal(s, &len);
}

// Copies the string whose opening quote is at s, and returns what follows it.
static const char *repair_string(const char *s, char **out)
{
    static const char controls[] = "\n\r\t\"\\", escapes[] = "nrt\"\\";
    char quote = *s++, *to = *out;
    *to++ = '"';
    for (; *s && (*s != quote || !ends_string(s + 1)); s++) {
        const char *control = strchr(controls, *s);
        if (*s == '\\' && s[1] == '\'') {
            *to++ = *++s;
        } else if (*s == '\\' && is_escape(s)) {
            *to++ = *s++;
            *to++ = *s;
        } else if (control) {
            *to++ = '\\';
            *to++ = escapes[control - controls];
        } else {
            *to++ = (char)((unsigned char)*s < ' ' ? ' ' : *s);
        }
    }
    if (*s)
        *to++ = '"';
    *out = to;
    return s + (*s != '\0');
}

char *wf_body_repair_json(struct wf_arena *a, const char *text)
{
    char *list = wf_arena_alloc(a, 2 * strlen(text) + sizeof "[]"), *to = list + 1;
    bool several = false;
    int depth = 0;
    for (const char *s = text, *literal; *s;) {
        size_t len;
        depth += (*s == '{' || *s == '[') - (*s == '}' || *s == ']');
        bool ends = depth == 0 && (*s == '}' || *s == ']');
        const char *next = s + 1 + (ends ? strspn(s + 1, "," SPACE) : 0);
        if (*s == '"' || (*s == '\'' && depth > 0)) {
            next = repair_string(s, &to);
        } else if (depth > 0 && (literal = foreign_literal(s, &len))) {
            to = stpcpy(to, literal);
            next = s + len;
        } else if (ends && *s == '}' && *next == '{') {
            to = stpcpy(to, "},");
            several = true;
        } else if (ends && *s == ']' && *next == '[') {
            *to++ = ',';
            next++;
            depth++;
        } else {
            if (*s != ',' || !strchr("}]", s[1 + strspn(s + 1, SPACE)]))
                *to++ = *s;
            next = s + 1;
        }
        s = next;
    }
    *list = '[';
    stpcpy(to, several ? "]" : "");
    return list + !several;
}

// Returns the end of the JSON string whose text begins at p.
static const uint8_t *string_end(const uint8_t *p, const uint8_t *end)
{
    while (p < end && *p != '"')
        p += *p == '\\' && p + 1 < end ? 2 : 1;
    return p;
}

static const uint8_t *skip_space(const uint8_t *p, const uint8_t *end)
{
    while (p < end && *p <= ' ')
        p++;
    return p;
}

// Returns the value that begins at p; a string without its quotes.
static struct wf_bytes value_at(const uint8_t *p, const uint8_t *end)
{
    const uint8_t *start = p;
    if (p < end && *p == '"')
        return (struct wf_bytes){p + 1, (size_t)(string_end(p + 1, end) - p - 1)};
    for (int depth = 0; p < end && (depth > 0 || !strchr(",}]" SPACE, *p)); p += p < end) {
        depth += (*p == '{' || *p == '[') - (*p == '}' || *p == ']');
        if (*p == '"')
            p = string_end(p + 1, end);
    }
    struct wf_bytes value = {start, (size_t)(p - start)};
    return starts_with(value, "null") ? (struct wf_bytes){0} : value;
}

static struct wf_bytes scan(struct wf_bytes json, const char *name, size_t len)
{
    const uint8_t *end = json.data + json.len;
    int depth = 0;
    for (const uint8_t *p = json.data; p != end; p += p < end) {
        depth += (*p == '{') - (*p == '}');
        if (*p != '"')
            continue;
        const uint8_t *text = p + 1;
        p = string_end(text, end);
        if (p == end || depth != 1 || (size_t)(p - text) != len || memcmp(text, name, len) != 0)
            continue;
        const uint8_t *colon = skip_space(p + 1, end);
        if (colon < end && *colon == ':')
            return value_at(skip_space(colon + 1, end), end);
    }
    return (struct wf_bytes){0};
}

const char *wf_body_scan_member(struct wf_arena *a, struct wf_bytes json, const char *path)
{
    enum { DEPTH_MAX = 16 };
    for (int depth = 0; json.len > 0 && *path && depth < DEPTH_MAX; depth++) {
        size_t n = strcspn(path, ".");
        json = scan(json, path, n);
        path += n + (path[n] == '.');
    }
    return json.len > 0 ? wf_text_of_bytes(a, json.data, json.len) : "";
}

char *wf_body_next_routing_key(char *text, size_t *len)
{
    static const char name[] = "routing_key";
    while ((text = strstr(text, name))) {
        text += strlen(name);
        text += strspn(text, "\"'\\ \t");
        if (!strchr(":=\r", *text)) // JSON, a form, or a multipart form
            continue;
        text += strspn(text, ":=>\"'\\" SPACE);
        if ((*len = strcspn(text, "\"'\\&,;}" SPACE)) > 0)
            return text;
    }
    return NULL;
}
