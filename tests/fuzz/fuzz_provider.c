// SPDX-License-Identifier: Apache-2.0
// links: wf_notify
// The input as a provider's answer, as an alert's text on each channel, as a token and as a secret.
#include <string.h>

#include "../delivery/notify/sample.h"
#include "base/assert.h"
#include "base/text/utf8.h"
#include "delivery/notify/access_tokens.h"
#include "delivery/notify/key.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/mail_address.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

// The browser of RFC 8291, section 5.
static uint8_t p256dh[] = {0x04, 0x25, 0x71, 0xb2, 0xbe, 0xcd, 0xfd, 0xe3, 0x60, 0x55, 0x1a,
                           0xaf, 0x1e, 0xd0, 0xf4, 0xcd, 0x36, 0x6c, 0x11, 0xce, 0xbe, 0x55,
                           0x5f, 0x89, 0xbc, 0xb7, 0xb1, 0x86, 0xa5, 0x33, 0x39, 0x17, 0x31,
                           0x68, 0xec, 0xe2, 0xeb, 0xe0, 0x18, 0x59, 0x7b, 0xd3, 0x04, 0x79,
                           0xb8, 0x6e, 0x3c, 0x8f, 0x8e, 0xce, 0xd5, 0x77, 0xca, 0x59, 0x18,
                           0x7e, 0x92, 0x46, 0x99, 0x0d, 0xb6, 0x82, 0x00, 0x8b, 0x0e},
               auth[16];

static void compose(struct wf_arena *a, const struct wf_carrier *c, Wf__Channel channel,
                    const char *text)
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
    Wf__PushSubscription to = WF__PUSH_SUBSCRIPTION__INIT;
    to.endpoint = "https://push.example.net/1";
    to.p256dh = (ProtobufCBinaryData){sizeof p256dh, p256dh};
    to.auth = (ProtobufCBinaryData){sizeof auth, auth};
    s.d.subscription = &to;
    static struct wf_pager_key key;
    if (key.n == 0)
        wf_pager_key_init(&key, (const uint8_t[WF_HASH_SIZE]){1});
    struct wf_letter l = sample_letter(&s, a);
    l.key = &key;
    if (wf_channel_of(channel)->per_webhook)
        l.secret = "https://provider/hook?sig=1";
    c->send(&l, &e, &f);
    WF_ASSERT(!f.outcome); // no text keeps a page from leaving
    WF_ASSERT(!strpbrk(l.words.title, "\r\n"));
}

static void judge(const struct wf_carrier *c, const struct wf_dispatch_end *end)
{
    struct wf_fate sent = {0}, polled = {0}, sounded = {0};
    wf_provider_sounded(c, false, end, &sounded);
    WF_ASSERT(sounded.outcome);
    wf_carrier_judge(c, end, &sent);
    WF_ASSERT(sent.outcome && !strpbrk(sent.receipt, "/?."));
    if (c->polled)
        c->polled(end, &polled);
    struct wf_dispatch_end refusal = *end;
    refusal.status = 403;
    sent = sounded = (struct wf_fate){0};
    wf_provider_sounded(c, false, &refusal, &sounded);
    wf_carrier_judge(c, &refusal, &sent);
    WF_ASSERT(sounded.outcome && sent.outcome);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct wf_dispatch_end end = {true, NULL, 200, .body = {data, size}};
    static const struct wf_pager_key key = {.keys = {{.id = "17-01234", .verifies_pages = true}},
                                            .n = 1};
    char secret[WF_SECRET_MAX + 1];
    struct wf_arena a;
    wf_arena_init_sure(&a);
    char *text = wf_arena_copy(&a, data, size);
    WF_ASSERT(!wf_page_token_ok(&key, text, text));
    WF_ASSERT(size == 0 || wf_pager_key_unseal(&key, "p", end.body, secret, NULL) != WF_OK);
    struct wf_access_tokens tokens = {0};
    const uint8_t id[WF_HASH_SIZE] = {1};
    struct wf_oauth_secret used = {.text = "secret token"};
    if (!wf_access_tokens_put(&tokens, id, &used, &end, 1))
        WF_ASSERT(!strpbrk(wf_access_tokens_get(&tokens, id, 1), "\1\r\n"));
    wf_access_tokens_drop(&tokens, NULL);
    wf_refresh_tokens_update(&used);
    WF_ASSERT(!strpbrk(used.text, "\r\n"));
    wf_refresh_tokens_remove(&used);
    const char *address = wf_mail_address_parse(&a, text).address;
    WF_ASSERT(!wf_mail_address_ok(address) || !strpbrk(address, "<>\r\n"));
    wf_utf8_mend(text);
    for (Wf__Channel channel = WF__CHANNEL__EMAIL; wf_carrier_of(channel); channel++) {
        Wf__Provider p = WF__PROVIDER__INIT;
        p.channel = channel;
        p.vendor = WF__VENDOR__TELNYX;
        judge(wf_carrier_of(channel), &end);
        compose(&a, wf_carrier_of(channel), channel, text);
        if (wf_carrier_for(&p) != wf_carrier_of(channel)) {
            judge(wf_carrier_for(&p), &end);
            compose(&a, wf_carrier_for(&p), channel, text);
        }
    }
    wf_arena_free(&a);
    return 0;
}
