// SPDX-License-Identifier: Apache-2.0
// links: wf_notify
// The bytes as the token in a stakeholder's link: only the signed token is accepted. And as a
// recipient's address, for which a token must parse and verify.
#include <string.h>

#include "base/assert.h"
#include "delivery/notify/outbound/update_token.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct wf_pager_key key;
    Wf__Stakeholder s = WF__STAKEHOLDER__INIT;
    Wf__Event e = WF__EVENT__INIT;
    const char *address = "staff@example.com";
    uint64_t holder = 0;
    uint64_t seq = 0;
    struct wf_arena a;

    wf_arena_init_sure(&a);
    if (key.n == 0)
        wf_pager_key_init(&key, (const uint8_t[WF_HASH_SIZE]){1});
    const char *text = size > 0 ? wf_arena_copy(&a, data, size) : "";
    s.name = "company";
    s.emails = &address;
    s.n_emails = 1;
    bool parsed = wf_update_token_parse(text, &holder, &seq);
    WF_ASSERT(!parsed || (holder > 0 && holder <= INT64_MAX && seq > 0 && seq <= INT64_MAX));
    e.seq = parsed ? seq : 1;
    bool right = strcmp(text, wf_update_token(&a, &key, holder, &s, address, &e)) == 0;
    WF_ASSERT(!wf_update_token_ok(&a, &key, text, &s, &e) || right);

    address = text;
    const char *token = wf_update_token(&a, &key, 7, &s, address, &e);
    WF_ASSERT(wf_update_token_parse(token, &holder, &seq) && holder == 7 && seq == e.seq);
    WF_ASSERT(wf_update_token_ok(&a, &key, token, &s, &e));
    wf_arena_free(&a);
    return 0;
}
