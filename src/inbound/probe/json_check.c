// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/json_check.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/bom.h"
#include "domain/pager/json_condition.h"
#include "inbound/probe/answer.h"

// A negative index counts from the end of the array.
static const json_t *child(const json_t *parent, const struct wf_json_token *step)
{
    if (json_is_object(parent))
        return json_object_getn(parent, step->text, step->len);
    char *end;
    long index = strtol(step->text, &end, 10);
    if (step->quoted || end != step->text + step->len)
        return NULL;
    return json_array_get(parent, (size_t)index + (index < 0 ? json_array_size(parent) : 0));
}

// A long double holds any 64-bit integer exactly.
static unsigned order(long double a, long double b)
{
    return a < b ? WF_JSON_LESS : a > b ? WF_JSON_GREATER : WF_JSON_EQUAL;
}

static unsigned compare_text(const char *text, size_t len, const struct wf_json_token *operand)
{
    return len == operand->len && memcmp(text, operand->text, len) == 0 ? WF_JSON_EQUAL
                                                                        : WF_JSON_DIFFERENT;
}

// Many APIs send numbers as strings, so an unquoted number also compares with those.
static unsigned compare(const json_t *value, const struct wf_json_token *operand)
{
    bool numeric = !operand->quoted && wf_json_is_number(operand->text, operand->len);
    const char *text = json_string_value(value);

    if (numeric && json_is_integer(value))
        return order(json_integer_value(value), strtold(operand->text, NULL));
    if (numeric && json_is_real(value))
        return order(json_real_value(value), strtod(operand->text, NULL));
    if (numeric && text && wf_json_is_number(text, json_string_length(value)))
        return order(strtold(text, NULL), strtold(operand->text, NULL));
    if (text)
        return compare_text(text, json_string_length(value), operand);
    if (operand->quoted || !(json_is_boolean(value) || json_is_null(value)))
        return WF_JSON_DIFFERENT;
    text = json_is_null(value) ? "null" : json_is_true(value) ? "true" : "false";
    return compare_text(text, strlen(text), operand);
}

static bool is_met(const struct wf_json_condition *c, const json_t *value)
{
    for (size_t i = 0; i < c->depth; i++)
        value = child(value, &c->path[i]);
    if (!c->length)
        return value && (compare(value, &c->operand) & c->accepted);
    size_t length = json_array_size(value) + json_object_size(value) + json_string_length(value);
    return (json_is_array(value) || json_is_object(value) || json_is_string(value)) &&
           (order(length, strtold(c->operand.text, NULL)) & c->accepted);
}

static json_t *parse_body(struct wf_bytes body)
{
    const size_t flags = JSON_DECODE_ANY | JSON_ALLOW_NUL;
    json_error_t error;

    body = wf_bom_skip(body);
    json_t *root = json_loadb((const char *)body.data, body.len, flags, &error);
    if (!root && json_error_code(&error) == json_error_numeric_overflow)
        root = json_loadb((const char *)body.data, body.len, flags | JSON_DECODE_INT_AS_REAL, NULL);
    return root;
}

void wf_check_judge_json(const struct wf_check_spec *spec, struct wf_bytes body,
                         struct wf_check_result *r)
{
    if (r->error || spec->n_json_conditions == 0)
        return;
    json_t *root = parse_body(body);
    if (!root)
        wf_check_fail(r, WF_CHECK_NOT_JSON, "the body is not JSON");
    for (unsigned i = 0; !r->error && i < spec->n_json_conditions; i++) {
        struct wf_json_condition condition;
        if (wf_json_condition_parse(spec->json_conditions[i], &condition)) {
            wf_check_fail(r, WF_CHECK_INVALID, "JSON condition %u is invalid", i + 1);
        } else if (!is_met(&condition, root)) {
            wf_check_fail(r, WF_CHECK_JSON_CONDITION, "JSON condition %u is not met", i + 1);
            r->status = i + 1;
        }
    }
    json_decref(root);
}
