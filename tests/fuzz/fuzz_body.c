// SPDX-License-Identifier: Apache-2.0
// links: wf_intake
// Request bodies: compression, character sets, forms and broken JSON. The first byte chooses the headers.
#include <jansson.h>
#include <string.h>

#include "base/assert.h"
#include "base/limits.h"
#include "base/text/utf8.h"
#include "inbound/intake/body.h"
#include "inbound/intake/reading.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check(const struct wf_intake *in)
{
    const char *text = wf_text_of_bytes(in->arena, in->body.data, in->body.len);
    const char *form = wf_body_form(in->arena, text, in->content_type);
    const char *repaired = wf_body_repair_json(in->arena, text);
    const char *member = wf_body_scan_member(in->arena, in->body, "key");
    json_t *valid = json_loads(text, 0, NULL);
    WF_ASSERT(!valid || strcmp(repaired, text) == 0);
    WF_ASSERT(!form || wf_utf8_valid(form, strlen(form)));
    WF_ASSERT(wf_utf8_valid(member, strlen(member)));
    json_decref(valid);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const types[] = {NULL, "application/x-www-form-urlencoded",
                                        "multipart/form-data; boundary=b",
                                        "text/plain; charset=iso-8859-1"};
    struct wf_arena arena;
    struct wf_err err;
    if (size == 0)
        return 0;
    wf_arena_init_sure(&arena);
    struct wf_intake in = {.arena = &arena,
                           .content_type = types[data[0] % 4],
                           .content_encoding = data[0] & 4 ? "deflate" : NULL,
                           .body = {data + 1, size - 1},
                           .body_max = WF_BODY_MAX};
    if (wf_body_decode(&in, &err) == WF_OK)
        check(&in);
    wf_arena_free(&arena);
    return 0;
}
