// SPDX-License-Identifier: Apache-2.0
#include "inbound/scim/protocol.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "net/http/request.h"
#include "net/rpc/json.h"

int wf_scim_fail(struct wf_err *err, const char *type, const char *fmt, ...)
{
    va_list ap;

    err->code = WF_INVALID_ARGUMENT;
    snprintf(err->reason, sizeof err->reason, "%s", type);
    va_start(ap, fmt);
    vsnprintf(err->msg, sizeof err->msg, fmt, ap);
    va_end(ap);
    return WF_INVALID_ARGUMENT;
}

// The reasons of Watchfire's own errors are in upper case.
static const char *type_of(const struct wf_err *err, int status)
{
    if (*err->reason >= 'a' && *err->reason <= 'z')
        return err->reason;
    return err->code == WF_ALREADY_EXISTS ? "uniqueness" : status == 400 ? "invalidValue" : NULL;
}

int wf_scim_write_error(const struct wf_err *err, int status, struct wf_buf *out)
{
    // Providers repeat a request after 429, which does not help against a full table.
    if (status == 0)
        status = wf_reason_is(err->reason, WF_WHY_TOO_MANY) ? 400 : wf_http_status((int)err->code);
    // Okta repeats a request only after 429. After any other error, a deactivation waits for its admin.
    if (status == 503 || status == 504 || err->code == WF_UNKNOWN)
        status = 429;
    const char *type = type_of(err, status);

    wf_buf_printf(
        out, "{\"schemas\":[\"urn:ietf:params:scim:api:messages:2.0:Error\"],\"status\":\"%d\",",
        status);
    if (type)
        wf_buf_printf(out, "\"scimType\":\"%s\",", type);
    wf_buf_puts(out, "\"detail\":");
    wf_json_put_string(out, err->msg, strlen(err->msg));
    wf_buf_putc(out, '}');
    return status;
}

int wf_scim_parse(struct wf_bytes body, json_t **out, struct wf_err *err)
{
    json_error_t why;

    *out = json_loadb(body.len > 0 ? (const char *)body.data : "", body.len, 0, &why);
    if (!*out)
        return wf_scim_fail(err, "invalidSyntax",
                            "the body is not valid JSON, at line %d, column %d", why.line,
                            why.column);
    return json_is_object(*out)
               ? WF_OK
               : wf_scim_fail(err, "invalidSyntax", "the body must be a JSON object");
}

static int append(const char *bytes, size_t n, void *buf)
{
    return wf_buf_append(buf, bytes, n) == WF_OK ? 0 : -1;
}

void wf_scim_write(const json_t *json, struct wf_buf *out)
{
    if (!json || json_dump_callback(json, append, out, JSON_COMPACT) != 0)
        out->failed = true;
}

char *wf_scim_id_text(int64_t id, char out[WF_SCIM_ID_SIZE])
{
    snprintf(out, WF_SCIM_ID_SIZE, "%016llx", (unsigned long long)id);
    return out;
}

int64_t wf_scim_id(const char *text)
{
    enum { DIGITS = WF_SCIM_ID_SIZE - 1 };

    if (!text || strspn(text, "0123456789abcdef") != DIGITS || text[DIGITS] || *text > '7')
        return 0;
    return strtoll(text, NULL, 16);
}

const char *wf_scim_key(const json_t *object, const char *name)
{
    json_t *iterated = (json_t *)(uintptr_t)object;

    if (json_object_get(object, name))
        return name;
    for (void *at = json_object_iter(iterated); at; at = json_object_iter_next(iterated, at))
        if (strcasecmp(json_object_iter_key(at), name) == 0)
            return json_object_iter_key(at);
    return name;
}

json_t *wf_scim_get(const json_t *object, const char *name)
{
    return json_object_get(object, wf_scim_key(object, name));
}

const char *wf_scim_text(const json_t *object, const char *name)
{
    const char *text = json_string_value(wf_scim_get(object, name));

    return text ? text : "";
}

bool wf_scim_boolean(const json_t *value, bool *out)
{
    const char *text = json_is_string(value) ? json_string_value(value) : "";

    *out = json_is_true(value) || strcasecmp(text, "true") == 0;
    return *out || json_is_false(value) || strcasecmp(text, "false") == 0;
}
