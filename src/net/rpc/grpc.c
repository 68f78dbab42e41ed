// SPDX-License-Identifier: Apache-2.0
#include "net/rpc/grpc.h"

#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "base/hash.h"
#include "base/result.h"
#include "base/text/base64.h"
#include "base/text/utf8.h"
#include "proto/wire.h"

static const struct {
    char name;
    uint64_t ns;
} units[] = {{'n', 1},          {'u', 1000},        {'m', 1000000},
             {'S', 1000000000}, {'M', 60000000000}, {'H', 3600000000000}};

enum { N_UNITS = sizeof units / sizeof units[0] };

int wf_grpc_timeout_parse(const char *s, uint64_t *ns)
{
    uint64_t v = 0;
    int digits = 0;

    for (; *s >= '0' && *s <= '9'; s++, digits++)
        v = v * 10 + (uint64_t)(*s - '0');
    if (digits < 1 || digits > 8 || s[0] == '\0' || s[1] != '\0')
        return WF_INVALID_ARGUMENT;
    for (int i = 0; i < N_UNITS; i++) {
        if (units[i].name != *s)
            continue;
        if (__builtin_mul_overflow(v, units[i].ns, ns))
            *ns = UINT64_MAX;
        return WF_OK;
    }
    return WF_INVALID_ARGUMENT;
}

char *wf_grpc_timeout_format(uint64_t ns, char out[WF_GRPC_TIMEOUT_SIZE])
{
    int i = 0;

    while (i < N_UNITS - 1 && ns / units[i].ns > 99999999)
        i++;
    snprintf(out, WF_GRPC_TIMEOUT_SIZE, "%u%c", (unsigned)(ns / units[i].ns), units[i].name);
    return out;
}

int wf_grpc_message_put(struct wf_buf *out, const char *text)
{
    for (; *text != '\0'; text++) {
        unsigned char c = (unsigned char)*text;
        if (c >= 0x20 && c <= 0x7e && c != '%')
            wf_buf_putc(out, (char)c);
        else
            wf_buf_printf(out, "%%%02X", c);
    }
    return out->failed ? WF_RESOURCE_EXHAUSTED : WF_OK;
}

void wf_grpc_message_decode(char *text)
{
    char *out = text;

    for (const char *p = text; *p != '\0'; out++) {
        int byte = *p == '%' ? wf_hex_byte(p + 1) : -1;
        *out = byte < 0 ? *p : (char)byte;
        p += byte < 0 ? 1 : 3;
    }
    size_t n = (size_t)(out - text);
    *out = '\0';
    for (size_t ok = 0; (ok += wf_utf8_valid_prefix(text + ok, n - ok)) < n;)
        text[ok] = '?';
}

// --- google.rpc.Status --------------------------------------------------------------------------

enum { STATUS_CODE = 1, STATUS_MESSAGE = 2, STATUS_DETAILS = 3, ANY_TYPE = 1, ANY_VALUE = 2 };
enum { STATUS_MAX = 64 * 1024 };

static const char type_prefix[] = "type.googleapis.com/";

static void put_any(struct wf_buf *b, const struct wf_detail *d)
{
    char url[256];

    snprintf(url, sizeof url, "%s%s", type_prefix, d->type);
    wf_wire_put_bytes(b, ANY_TYPE, url, strlen(url));
    wf_wire_put_bytes(b, ANY_VALUE, d->data, d->len);
}

int wf_grpc_details_put(struct wf_buf *out, int code, const char *msg,
                        const struct wf_detail *detail)
{
    WF_SCOPED_BUF(status, STATUS_MAX);
    WF_SCOPED_BUF(any, STATUS_MAX);
    put_any(&any, detail);
    wf_wire_put_varint(&status, STATUS_CODE << 3 | WF_WIRE_VARINT);
    wf_wire_put_varint(&status, (uint64_t)code);
    wf_wire_put_bytes(&status, STATUS_MESSAGE, msg, strlen(msg));
    wf_wire_put_bytes(&status, STATUS_DETAILS, any.data, any.len);
    return status.failed || any.failed ? WF_RESOURCE_EXHAUSTED
                                       : wf_base64_put(out, status.data, status.len, false);
}

static bool read_any(const uint8_t *data, size_t len, const char *type, struct wf_detail *out)
{
    struct wf_wire w = wf_wire_of(data, len);
    struct wf_wire_field f;
    bool found = false;
    size_t prefix = sizeof type_prefix - 1, n = strlen(type);

    *out = (struct wf_detail){.type = type};
    while (wf_wire_next(&w, &f)) {
        if (f.number == ANY_TYPE && f.data)
            found = f.len == prefix + n && memcmp(f.data, type_prefix, prefix) == 0 &&
                    memcmp(f.data + prefix, type, n) == 0;
        if (f.number == ANY_VALUE && f.data)
            out->data = f.data, out->len = f.len;
    }
    return found;
}

bool wf_grpc_details_find(const char *value, const char *type, struct wf_buf *scratch,
                          struct wf_detail *out)
{
    size_t n = strcspn(value, ","); // use only the first of several joined headers
    struct wf_wire_field f;

    WF_ASSERT(type);
    wf_buf_reset(scratch);
    uint8_t *bytes = wf_buf_reserve(scratch, WF_BASE64_DECODED_MAX(n) + 1);
    long len = bytes ? wf_base64_decode(value, n, bytes) : -1;
    if (len < 0)
        return false;
    struct wf_wire w = wf_wire_of(bytes, len);
    while (wf_wire_next(&w, &f))
        if (f.number == STATUS_DETAILS && f.data && read_any(f.data, f.len, type, out))
            return true;
    return false;
}
