// SPDX-License-Identifier: Apache-2.0
// A body template, a line feed, and an alert's text. No text may change the body's structure, or
// leave a code block. The text is also decoded as a logo.
// links: wf_pager
#include <string.h>

#include "base/assert.h"
#include "base/limits/outbound.h"
#include "base/text/utf8.h"
#include "base/version.h"
#include "domain/pager/logo.h"
#include "domain/pager/webhook_body.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

// NOLINTNEXTLINE(misc-no-recursion): at most WF_WEBHOOK_DEPTH_MAX levels
static void assert_same_shape(json_t *a, json_t *b)
{
    WF_ASSERT(a && b && json_typeof(a) == json_typeof(b));
    WF_ASSERT(json_array_size(a) == json_array_size(b) &&
              json_object_size(a) == json_object_size(b));
    for (size_t i = 0; i < json_array_size(a); i++)
        assert_same_shape(json_array_get(a, i), json_array_get(b, i));
    for (void *i = json_object_iter(a); i; i = json_object_iter_next(a, i))
        assert_same_shape(json_object_iter_value(i), json_object_get(b, json_object_iter_key(i)));
}

// Returns the body as its receiver parses it.
static json_t *received(struct wf_arena *a, const char *template, const char *text)
{
    struct wf_outbound_event e = wf_outbound_example(a);

    e.alert->signal->summary = e.alert->signal->details = text;
    json_t *body = wf_webhook_body(a, template, &e);
    char *bytes = json_dumps(body, JSON_COMPACT);
    json_decref(body);
    body = json_loads(bytes, 0, NULL);
    free(bytes);
    WF_ASSERT(body);
    return body;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_arena a;

    if (size == 0 || size > (size_t)WF_WEBHOOK_TEMPLATE_MAX ||
        !wf_utf8_valid((const char *)data, size))
        return 0;
    wf_arena_init_sure(&a);
    char *rest = wf_arena_copy(&a, data, size);
    const char *template = strsep(&rest, "\n"), *text = rest ? rest : "";
    if (!wf_webhook_template_fault(&a, template, WF_SCHEMA_VERSION)) {
        json_t *plain = received(&a, template, "x"), *hostile = received(&a, template, text);
        assert_same_shape(plain, hostile);
        json_decref(plain);
        json_decref(hostile);
    }
    json_t *both = received(&a, "[\"{{alert.summary}}\", \"{{alert.details|codeblock}}\"]", text);
    WF_ASSERT(strcmp(json_string_value(json_array_get(both, 0)), text) == 0);
    for (const char *s = json_string_value(json_array_get(both, 1)); *s; s++)
        WF_ASSERT(*s != '\r' && (*s != '\n' || s[1] == '\n' || !s[1] || strspn(s + 1, " ") >= 4));
    json_decref(both);
    WF_ASSERT(wf_logo_decode(&a, text).len <= WF_LOGO_MAX);
    wf_arena_free(&a);
    return 0;
}
