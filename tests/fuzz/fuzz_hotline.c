// SPDX-License-Identifier: Apache-2.0
// links: wf_replies
// The input as a provider's request to a hotline: the step, the query and the form, each on a line.
#include <string.h>

#include "base/assert.h"
#include "proto/arena.h"
#include "inbound/replies/hotline.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void respond(struct wf_hotline_request *r, size_t variant)
{
    Wf__Hotline hotline = WF__HOTLINE__INIT;
    Wf__Provider provider = WF__PROVIDER__INIT;
    const struct wf_hotline_context context = {.hotline = &hotline,
                                               .provider = &provider,
                                               .url = "https://h/line",
                                               .recording_url = "https://h/message",
                                               .answered = variant & 1,
                                               .n = 1,
                                               .contacts = (const int64_t[]){7},
                                               .phones = (const char *const[]){"+15551230100"}};
    WF_SCOPED_BUF(out, SIZE_MAX / 2);

    hotline.transcribe = true;
    provider.vendor = variant & 2 ? WF__VENDOR__TELNYX : WF__VENDOR__TWILIO;
    wf_hotline_respond(r, &context, &out);
    const char *dial = strstr(wf_buf_text(&out), "<Dial");
    WF_ASSERT(!dial || (strstr(dial, ">+15551230100</Number>") && !strstr(dial + 1, "<Dial")));
    WF_ASSERT(r->report.n_contacts <= WF_HOTLINE_RINGS_MAX);
    WF_ASSERT(r->report.state != WF__HOTLINE_CALL_STATE__ANSWERED || r->report.n_contacts > 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_hotline_request r;
    struct wf_callback form;
    struct wf_arena a;

    wf_arena_init_sure(&a);
    char *body = wf_arena_copy(&a, data, size);
    const char *step = strsep(&body, "\n"), *query = strsep(&body, "\n");
    if (body &&
        wf_callback_read(&form, &a, (struct wf_bytes){(uint8_t *)body, strlen(body)}, NULL) ==
            WF_OK &&
        wf_hotline_read(&r, &form, "line", step, query, NULL) == WF_OK)
        respond(&r, size);
    wf_arena_free(&a);
    return 0;
}
