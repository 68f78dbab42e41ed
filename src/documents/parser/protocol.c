// SPDX-License-Identifier: Apache-2.0
#include "documents/parser/protocol.h"

#include <string.h>

#include "base/text/utf8.h"

enum { SANITIZER_SLOWDOWN = 4 };

struct wf_document_limits wf_document_limits(enum wf_document_kind kind)
{
    static const struct wf_document_limits all[WF_DOCUMENT_KINDS] = {
        [WF_DOCUMENT_MARKDOWN] = {"markdown", WF_PARSE_MARKDOWN_CPU_MS, WF_PARSE_MARKDOWN_MIB},
        [WF_DOCUMENT_EMAIL] = {"email", WF_PARSE_EMAIL_CPU_MS, WF_PARSE_EMAIL_MIB},
        [WF_DOCUMENT_HOLIDAYS] = {"holidays", WF_PARSE_HOLIDAYS_CPU_MS, WF_PARSE_HOLIDAYS_MIB},
        [WF_DOCUMENT_IMPORT] = {"import2", WF_PARSE_IMPORT_CPU_MS, WF_PARSE_IMPORT_MIB},
    };
    struct wf_document_limits limits = all[kind];

    if (WF_PARSER_SANITIZED)
        limits.cpu_ms *= SANITIZER_SLOWDOWN;
    return limits;
}

void wf_parser_put_field(struct wf_buf *out, const void *data, size_t len)
{
    wf_buf_put_u32(out, (uint32_t)len);
    wf_buf_append(out, data, len);
}

void wf_parser_put_text(struct wf_buf *out, const char *text)
{
    wf_parser_put_field(out, text, strlen(text));
}

struct wf_bytes wf_parser_get_field(struct wf_reader *r)
{
    size_t len = wf_get_u32(r);
    const uint8_t *data = wf_get_bytes(r, len);

    return data ? (struct wf_bytes){data, len} : (struct wf_bytes){(const uint8_t *)"", 0};
}

const char *wf_parser_get_text(struct wf_reader *r, struct wf_arena *a)
{
    struct wf_bytes field = wf_parser_get_field(r);
    char *text = wf_arena_copy(a, field.data, field.len);

    if (!text) {
        r->failed = true;
        return "";
    }
    for (size_t at = 0; (at += wf_utf8_valid_prefix(text + at, field.len - at)) < field.len;)
        text[at] = '?';
    return text;
}

void wf_parser_put_status(struct wf_buf *out, const struct wf_err *refusal)
{
    wf_parser_put_text(out, refusal ? refusal->reason : "");
    wf_parser_put_text(out, refusal ? refusal->msg : "");
}

int wf_parser_get_status(struct wf_reader *r, struct wf_arena *a, struct wf_err *err)
{
    // Other reasons could make a client retry, or log its user out.
    static const enum wf_reason allowed[] = {WF_WHY_BAD_RULE, WF_WHY_MALFORMED, WF_WHY_TOO_LONG,
                                             WF_WHY_TOO_MANY};
    const char *reason = wf_parser_get_text(r, a);
    char message[sizeof err->msg];

    wf_utf8_copy(message, sizeof message, wf_parser_get_text(r, a));
    if (!*message)
        return WF_OK;
    for (size_t i = 0; i < sizeof allowed / sizeof *allowed; i++)
        if (wf_reason_is(reason, allowed[i]))
            return wf_fail_reason(err, WF_INVALID_ARGUMENT, allowed[i], "%s", message);
    return wf_fail(err, WF_INVALID_ARGUMENT, "%s", message);
}
