// SPDX-License-Identifier: Apache-2.0
#include "net/rpc/connect.h"

#include <string.h>

#include "base/assert.h"
#include "base/text/base64.h"
#include "net/http/url.h"
#include "net/rpc/json.h"

static const char *const codes[WF_CODE_MAX_] = {
    [WF_OK] = "ok",
    [WF_CANCELLED] = "canceled",
    [WF_UNKNOWN] = "unknown",
    [WF_INVALID_ARGUMENT] = "invalid_argument",
    [WF_DEADLINE_EXCEEDED] = "deadline_exceeded",
    [WF_NOT_FOUND] = "not_found",
    [WF_ALREADY_EXISTS] = "already_exists",
    [WF_PERMISSION_DENIED] = "permission_denied",
    [WF_RESOURCE_EXHAUSTED] = "resource_exhausted",
    [WF_FAILED_PRECONDITION] = "failed_precondition",
    [WF_ABORTED] = "aborted",
    [WF_OUT_OF_RANGE] = "out_of_range",
    [WF_UNIMPLEMENTED] = "unimplemented",
    [WF_INTERNAL] = "internal",
    [WF_UNAVAILABLE] = "unavailable",
    [WF_DATA_LOSS] = "data_loss",
    [WF_UNAUTHENTICATED] = "unauthenticated",
};

const char *wf_connect_code_name(int code)
{
    WF_ASSERT(code >= 0 && code < WF_CODE_MAX_);
    return codes[code];
}

int wf_connect_timeout_parse(const char *s, uint64_t *ns)
{
    uint64_t ms = 0;
    int digits = 0;

    for (; *s >= '0' && *s <= '9' && digits <= 10; s++, digits++)
        ms = ms * 10 + (uint64_t)(*s - '0');
    if (digits < 1 || digits > 10 || *s != '\0')
        return WF_INVALID_ARGUMENT;
    *ns = ms * 1000000;
    return WF_OK;
}

int wf_connect_error_put(struct wf_buf *out, const struct wf_schema *s, const struct wf_err *err,
                         const struct wf_detail *detail, const ProtobufCMessage *message)
{
    WF_ASSERT(err->code != WF_OK);
    wf_buf_printf(out, "{\"code\":\"%s\",\"message\":", wf_connect_code_name(err->code));
    wf_json_put_string(out, err->msg, strlen(err->msg));
    if (detail) {
        wf_buf_printf(out, ",\"details\":[{\"type\":\"%s\",\"value\":\"", detail->type);
        wf_base64_put(out, detail->data, detail->len, false);
        wf_buf_puts(out, "\"");
        if (message && wf_schema_type(s, message->descriptor)) {
            wf_buf_puts(out, ",\"debug\":");
            wf_json_write(s, message, 0, out);
        }
        wf_buf_puts(out, "}]");
    }
    return wf_buf_putc(out, '}');
}

// --- GET ----------------------------------------------------------------------------------------

enum { MESSAGE, ENCODING, COMPRESSION, VERSION, BASE64, PARAMS };

static const char *const names[PARAMS] = {
    [MESSAGE] = "message", [ENCODING] = "encoding", [COMPRESSION] = "compression",
    [VERSION] = "connect", [BASE64] = "base64",
};

static int check_params(char *const p[PARAMS], struct wf_err *err)
{
    if (!p[MESSAGE])
        return wf_fail(err, WF_INVALID_ARGUMENT, "a GET needs ?encoding=json&message=...");
    if (!p[ENCODING] || (strcmp(p[ENCODING], "json") != 0 && strcmp(p[ENCODING], "proto") != 0))
        return wf_fail(err, WF_INVALID_ARGUMENT, "?encoding= must be json or proto");
    if (p[COMPRESSION] && strcmp(p[COMPRESSION], "identity") != 0 && *p[COMPRESSION] != 0)
        return wf_fail(err, WF_UNIMPLEMENTED,
                       "unknown compression \"%.40s\": supported encodings are identity",
                       p[COMPRESSION]);
    if (p[VERSION] && strcmp(p[VERSION], "v1") != 0)
        return wf_fail(err, WF_INVALID_ARGUMENT, "?connect= must be v1");
    return WF_OK;
}

static int decode_message(struct wf_arena *a, struct wf_connect_query *q, struct wf_err *err)
{
    uint8_t *bytes = wf_arena_alloc(a, WF_BASE64_DECODED_MAX(q->len) + 1);
    if (!bytes)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "the query is too long");
    long n = wf_base64_decode(q->message, q->len, bytes);
    if (n < 0)
        return wf_fail(err, WF_INVALID_ARGUMENT, "?message= is not base64");
    q->message = (const char *)bytes;
    q->len = (size_t)n;
    return WF_OK;
}

int wf_connect_query_parse(const char *query, struct wf_arena *a, struct wf_connect_query *out,
                           struct wf_err *err)
{
    char *p[PARAMS];
    size_t len[PARAMS];
    int rc = WF_OK;

    for (int i = 0; i < PARAMS && rc == WF_OK; i++)
        rc = wf_url_param(query, names[i], a, &p[i], &len[i], err);
    if (rc == WF_OK)
        rc = check_params(p, err);
    if (rc != WF_OK)
        return rc;
    *out = (struct wf_connect_query){p[MESSAGE], len[MESSAGE], strcmp(p[ENCODING], "json") == 0};
    return p[BASE64] && strcmp(p[BASE64], "1") == 0 ? decode_message(a, out, err) : WF_OK;
}
