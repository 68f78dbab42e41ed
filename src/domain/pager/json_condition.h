// SPDX-License-Identifier: Apache-2.0
// The syntax of a probe's conditions on a JSON body, such as `len($.queues[0].jobs) < 100`.
// inbound/probe/json_check.h evaluates them. Pure functions.
#ifndef WF_PAGER_JSON_CONDITION_H
#define WF_PAGER_JSON_CONDITION_H

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"

enum { WF_JSON_PATH_MAX = 32 };

// How a value compares with the operand. Values that are not numbers are equal or different.
enum { WF_JSON_LESS = 1, WF_JSON_EQUAL = 2, WF_JSON_GREATER = 4, WF_JSON_DIFFERENT = 8 };

// A part of the condition's text.
struct wf_json_token {
    const char *text;
    size_t len;
    bool quoted;
};

struct wf_json_condition {
    struct wf_json_token path[WF_JSON_PATH_MAX]; // keys and indexes
    size_t depth;
    bool length;       // len(PATH)
    unsigned accepted; // the comparison results that meet the condition
    struct wf_json_token operand;
};

// Returns NULL, or a static error message. The result points into the text.
const char *wf_json_condition_parse(const char *text, struct wf_json_condition *out);

// Gatus's conditions, such as `[BODY].status == UP`, often parse, but never hold. Returns what to
// write instead, or NULL if the text is not one of them. The arena must not fail.
const char *wf_json_condition_gatus_advice(struct wf_arena *a, const char *text);

// True for a decimal number such as "-1.5e3". The byte after the text must not be a digit.
bool wf_json_is_number(const char *text, size_t len);

#endif
