// SPDX-License-Identifier: Apache-2.0
// Texts inside URLs and HTML forms. Pure functions, any thread. They are part of libwatchfire, which links
// neither GLib nor libcurl.
#ifndef WF_HTTP_URL_H
#define WF_HTTP_URL_H

#include <stdbool.h>

#include "base/arena.h"
#include "base/result.h"

// Returns n bytes with their percent escapes decoded and a NUL after them, in memory of a. *len is
// their number, which counts NULs that were escaped. Errors: INVALID_ARGUMENT for a broken escape,
// RESOURCE_EXHAUSTED if a is full.
int wf_url_decode(const char *s, size_t n, struct wf_arena *a, char **out, size_t *len,
                  struct wf_err *err);

// Finds the first parameter of that name in "a=1&b=two+words" and decodes its value as above; '+' is
// a space. If there is none, *value is NULL.
int wf_url_param(const char *query, const char *name, struct wf_arena *a, char **value, size_t *len,
                 struct wf_err *err);

// Decodes n bytes as browsers do: a "%" that begins no escape stays, and so does "%00". In a form,
// '+' is a space. NULL if a is full.
char *wf_url_decode_lenient(const char *s, size_t n, bool form, struct wf_arena *a);

#endif
