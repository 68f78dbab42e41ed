// SPDX-License-Identifier: Apache-2.0
#include "base/result.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"

static const char *const names[WF_CODE_MAX_] = {
    "OK",
    "CANCELLED",
    "UNKNOWN",
    "INVALID_ARGUMENT",
    "DEADLINE_EXCEEDED",
    "NOT_FOUND",
    "ALREADY_EXISTS",
    "PERMISSION_DENIED",
    "RESOURCE_EXHAUSTED",
    "FAILED_PRECONDITION",
    "ABORTED",
    "OUT_OF_RANGE",
    "UNIMPLEMENTED",
    "INTERNAL",
    "UNAVAILABLE",
    "DATA_LOSS",
    "UNAUTHENTICATED",
};

// Fills *err. Messages go into answers and the log, which must be valid text, but they may quote
// bytes from anywhere, cut at any point. So the message is repaired.
static void fill(struct wf_err *err, enum wf_code code, const char *reason, const char *fmt,
                 va_list ap)
{
    WF_ASSERT(code > WF_OK && code < WF_CODE_MAX_);
    if (!err)
        return;
    err->code = code;
    snprintf(err->reason, sizeof err->reason, "%s", reason);
    vsnprintf(err->msg, sizeof err->msg, fmt, ap);
    wf_utf8_mend(err->msg);
}

int wf_fail(struct wf_err *err, enum wf_code code, const char *fmt, ...)
{
    va_list ap;
    va_start(ap, fmt);
    fill(err, code, "", fmt, ap);
    va_end(ap);
    return code;
}

int wf_fail_reason(struct wf_err *err, enum wf_code code, enum wf_reason reason, const char *fmt,
                   ...)
{
    va_list ap;
    va_start(ap, fmt);
    fill(err, code, wf_reason_name(reason), fmt, ap);
    va_end(ap);
    return code;
}

// What an errno means. The last row is for all others.
static const struct meaning {
    int errnum;
    enum wf_code code;
    enum wf_reason reason;
} meanings[] = {
    {0, WF_OK, WF_WHY_NONE},
    {ENOENT, WF_NOT_FOUND, WF_WHY_NONE},
    {EEXIST, WF_ALREADY_EXISTS, WF_WHY_NONE},
    {EACCES, WF_PERMISSION_DENIED, WF_WHY_PERMISSIONS},
    {EPERM, WF_PERMISSION_DENIED, WF_WHY_PERMISSIONS},
    {EROFS, WF_PERMISSION_DENIED, WF_WHY_PERMISSIONS},
    {ENOSPC, WF_RESOURCE_EXHAUSTED, WF_WHY_DISK_FULL},
    {EDQUOT, WF_RESOURCE_EXHAUSTED, WF_WHY_DISK_FULL},
    {ENOMEM, WF_RESOURCE_EXHAUSTED, WF_WHY_NONE},
    {EMFILE, WF_RESOURCE_EXHAUSTED, WF_WHY_NONE},
    {ENFILE, WF_RESOURCE_EXHAUSTED, WF_WHY_NONE},
    {EINVAL, WF_INVALID_ARGUMENT, WF_WHY_NONE},
    {ENAMETOOLONG, WF_INVALID_ARGUMENT, WF_WHY_NONE},
    {EADDRINUSE, WF_FAILED_PRECONDITION, WF_WHY_NONE},
    {ECANCELED, WF_CANCELLED, WF_WHY_NONE},
    {ETIMEDOUT, WF_DEADLINE_EXCEEDED, WF_WHY_NONE},
    {ECONNREFUSED, WF_UNAVAILABLE, WF_WHY_NONE},
    {ECONNRESET, WF_UNAVAILABLE, WF_WHY_NONE},
    {ENETUNREACH, WF_UNAVAILABLE, WF_WHY_NONE},
    {EHOSTUNREACH, WF_UNAVAILABLE, WF_WHY_NONE},
    {EPIPE, WF_UNAVAILABLE, WF_WHY_NONE},
    {EAGAIN, WF_UNAVAILABLE, WF_WHY_NONE},
    {EIO, WF_DATA_LOSS, WF_WHY_DISK_FAILED},
    {-1, WF_INTERNAL, WF_WHY_NONE},
};

static const struct meaning *meaning_of(int errnum)
{
    const struct meaning *m = meanings;
    while (m->errnum != errnum && m->errnum != -1)
        m++;
    return m;
}

int wf_fail_errno(struct wf_err *err, int errnum, const char *fmt, ...)
{
    enum wf_code code = wf_code_from_errno(errnum);
    va_list ap;
    WF_ASSERT(errnum != 0);
    va_start(ap, fmt);
    fill(err, code, wf_reason_name(meaning_of(errnum)->reason), fmt, ap);
    va_end(ap);
    if (err) {
        size_t n = strlen(err->msg);
        snprintf(err->msg + n, sizeof err->msg - n, ": %s", strerror(errnum));
        wf_utf8_mend(err->msg);
    }
    return code;
}

int wf_wrap(struct wf_err *err, int code, const char *fmt, ...)
{
    WF_ASSERT(code != WF_OK);
    if (!err)
        return code;
    char inner[sizeof err->msg];
    memcpy(inner, err->msg, sizeof inner);
    va_list ap;
    va_start(ap, fmt);
    int n = vsnprintf(err->msg, sizeof err->msg, fmt, ap);
    va_end(ap);
    if (n >= 0 && (size_t)n < sizeof err->msg)
        snprintf(err->msg + n, sizeof err->msg - (size_t)n, ": %s", inner);
    wf_utf8_mend(err->msg);
    return code;
}

const char *wf_code_name(int code)
{
    return code >= 0 && code < WF_CODE_MAX_ ? names[code] : names[WF_UNKNOWN];
}

enum wf_code wf_code_from_errno(int errnum)
{
    return meaning_of(errnum)->code;
}
