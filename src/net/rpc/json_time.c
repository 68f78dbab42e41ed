// SPDX-License-Identifier: Apache-2.0
#include "net/rpc/json_time.h"

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "base/clock.h"
#include "base/result.h"
#include "base/text/value.h"

// 0001-01-01T00:00:00Z, 9999-12-31T23:59:59Z, and the limit in duration.proto.
#define FIRST    (-62135596800LL)
#define LAST     253402300799LL
#define DURATION 315576000000LL

enum { SECOND = 1000000000 };

// Writes a fraction such as ".250", with 0, 3, 6 or 9 digits.
static int put_fraction(char *out, size_t size, int32_t nanos)
{
    if (nanos == 0)
        return snprintf(out, size, "%s", "");
    if (nanos % 1000000 == 0)
        return snprintf(out, size, ".%03d", nanos / 1000000);
    if (nanos % 1000 == 0)
        return snprintf(out, size, ".%06d", nanos / 1000);
    return snprintf(out, size, ".%09d", nanos);
}

const char *wf_json_timestamp(struct wf_json_time t, char out[WF_JSON_TIME_SIZE])
{
    char whole[WF_RFC3339_SIZE], fraction[12];

    if (t.seconds < FIRST || t.seconds > LAST || t.nanos < 0 || t.nanos >= SECOND)
        return NULL;
    put_fraction(fraction, sizeof fraction, t.nanos);
    snprintf(out, WF_JSON_TIME_SIZE, "%.19s%sZ", wf_rfc3339(t.seconds * 1000, whole), fraction);
    return out;
}

const char *wf_json_duration(struct wf_json_time t, char out[WF_JSON_TIME_SIZE])
{
    char fraction[12];
    bool negative = t.seconds < 0 || t.nanos < 0;

    if (t.seconds < -DURATION || t.seconds > DURATION || t.nanos <= -SECOND || t.nanos >= SECOND)
        return NULL;
    if ((t.seconds < 0 && t.nanos > 0) || (t.seconds > 0 && t.nanos < 0))
        return NULL;
    put_fraction(fraction, sizeof fraction, negative ? -t.nanos : t.nanos);
    snprintf(out, WF_JSON_TIME_SIZE, "%s%lld%ss", negative ? "-" : "",
             (long long)(negative ? -t.seconds : t.seconds), fraction);
    return out;
}

// --- reading ------------------------------------------------------------------------------------

static bool literal(const char **s, char c)
{
    if (**s != c)
        return false;
    (*s)++;
    return true;
}

// Reads an optional fraction: '.' and one to nine digits.
static bool fraction(const char **s, int32_t *nanos)
{
    int32_t unit = SECOND / 10;

    *nanos = 0;
    if (!literal(s, '.'))
        return true;
    if (**s < '0' || **s > '9')
        return false;
    for (; **s >= '0' && **s <= '9'; (*s)++, unit /= 10) {
        if (unit == 0)
            return false;
        *nanos += unit * (**s - '0');
    }
    return true;
}

int wf_json_timestamp_parse(const char *s, struct wf_json_time *out)
{
    wf_unix_ms ms;

    // Protobuf is stricter than RFC 3339: capital letters, no leap second, a colon in the offset.
    if (wf_rfc3339_parse(s, &ms) != WF_OK || s[10] != 'T' || s[17] == '6')
        return WF_INVALID_ARGUMENT;
    s += strlen("2012-06-30T03:18:00");
    if (!fraction(&s, &out->nanos) || (*s != 'Z' && !strchr(s, ':')))
        return WF_INVALID_ARGUMENT;
    out->seconds = (ms - out->nanos / 1000000) / 1000;
    return out->seconds >= FIRST && out->seconds <= LAST ? WF_OK : WF_INVALID_ARGUMENT;
}

static int parse_seconds(const char *s, struct wf_json_time *out)
{
    bool negative = literal(&s, '-');
    int64_t seconds = 0;
    int n = 0;

    WF_ASSERT(out);
    for (; *s >= '0' && *s <= '9' && n < 12; s++, n++)
        seconds = seconds * 10 + (*s - '0');
    if (n == 0 || !fraction(&s, &out->nanos) || strcmp(s, "s") != 0 || seconds > DURATION)
        return WF_INVALID_ARGUMENT;
    out->seconds = negative ? -seconds : seconds;
    out->nanos = negative ? -out->nanos : out->nanos;
    return WF_OK;
}

// Accepts the forms of base/text/value.h in addition to ProtoJSON's, which has a sign and nanoseconds.
int wf_json_duration_parse(const char *s, struct wf_json_time *out)
{
    int64_t ms;

    if (parse_seconds(s, out) == WF_OK)
        return WF_OK;
    if (!wf_parse_duration(s, &ms))
        return WF_INVALID_ARGUMENT;
    out->seconds = ms / 1000;
    out->nanos = (int32_t)(ms % 1000 * 1000000);
    return WF_OK;
}
