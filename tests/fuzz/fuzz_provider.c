// SPDX-License-Identifier: Apache-2.0
// links: wf_notify
// The input as a provider's answer, as an alert's text on each channel, as a token and as a secret.
#include <string.h>

#include "../notify/sample.h"
#include "base/assert.h"
#include "base/utf8.h"
#include "notify/key.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void compose(struct wf_arena *a, Wf__Channel channel, const char *text)
{
    struct sample s;
    struct wf_dispatch e = {0};
    struct wf_fate f = {0};
    sample_init(&s, channel);
    s.signal.summary = s.signal.details = s.page.text = text;
    if (strlen(text) % 4 == 0)
        s.page.kind = WF__PAGE_KIND__CODE;
    Wf__ChatPost post = WF__CHAT_POST__INIT;
    post.card = strlen(text) % 2;
    post.message = text;
    if (strlen(text) % 3 == 0) {
        s.page.kind = WF__PAGE_KIND__CHAT;
        s.page.post = &post;
    }
    struct wf_letter l = sample_letter(&s, a);
    wf_carrier_of(channel)->send(&l, &e, &f);
    WF_ASSERT(!f.outcome); // no text keeps a page from leaving
    WF_ASSERT(!strpbrk(l.words.title, "\r\n"));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct wf_dispatch_end end = {true, NULL, 200, {data, size}};
    const struct wf_pager_key key = {.fingerprint = "17-01234"};
    char secret[WF_SECRET_MAX + 1];
    struct wf_arena a;
    wf_arena_init_sure(&a);
    char *text = wf_arena_copy(&a, data, size);
    WF_ASSERT(!wf_page_token_ok(&key, text, text));
    WF_ASSERT(size == 0 || wf_pager_key_unseal(&key, "p", end.body, secret, NULL) != WF_OK);
    struct wf_fate sounded = {0};
    wf_provider_sounded(false, &end, &sounded);
    WF_ASSERT(sounded.outcome);
    wf_utf8_mend(text);
    for (Wf__Channel channel = WF__CHANNEL__EMAIL; wf_carrier_of(channel); channel++) {
        const struct wf_carrier *c = wf_carrier_of(channel);
        struct wf_fate sent = {0}, polled = {0};
        wf_carrier_judge(c, &end, &sent);
        WF_ASSERT(sent.outcome && !strpbrk(sent.receipt, "/?."));
        if (c->polled)
            c->polled(&end, &polled);
        compose(&a, channel, text);
    }
    wf_arena_free(&a);
    return 0;
}
