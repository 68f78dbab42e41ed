// SPDX-License-Identifier: Apache-2.0
// links: wf_intake
// A message of SNS, once without an answer from Amazon and once with one. A NUL ends the message, and the
// certificate follows.
#include <regex.h>
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "inbound/intake/intake.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static int admit(void *ctx, const char *key, struct wf_err *err)
{
    (void)ctx, (void)key, (void)err;
    return WF_OK;
}

static int fetch(void *certificate, const char *url, struct wf_bytes *body)
{
    static regex_t amazon;
    static bool compiled;
    compiled =
        compiled || regcomp(&amazon, "^https://sns\\.[a-z-]+[0-9]+\\.amazonaws\\.com(\\.cn)?/",
                            REG_EXTENDED) == 0;
    WF_ASSERT(compiled && regexec(&amazon, url, 0, NULL, 0) == 0);
    if (certificate)
        *body = *(struct wf_bytes *)certificate;
    return certificate ? 200 : 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    size_t len = size ? strnlen((const char *)data, size) : 0, skip = len + (len < size);
    struct wf_bytes certificate = {data + skip, size - skip};
    struct wf_arena arena;
    struct wf_err err;
    wf_arena_init_sure(&arena);
    for (int reached = 0; reached < 2; reached++) {
        struct wf_intake in = {.arena = &arena,
                               .parts = (const char *[]){"K"},
                               .query = "",
                               .body = {data, len},
                               .admit = admit,
                               .fetch = fetch,
                               .ctx = reached ? &certificate : NULL};
        if (wf_hook_sns.read(&in, &err) != WF_OK)
            continue;
        const Wf__Signal *s = in.items[0]->signal;
        WF_ASSERT(reached || in.items[0]->action == WF__INTAKE_ACTION__TRIGGER);
        WF_ASSERT(wf_intake_batch(in.items, 1) == 1 && wf_utf8_valid(s->key, strlen(s->key)));
    }
    wf_arena_free(&arena);
    return 0;
}
