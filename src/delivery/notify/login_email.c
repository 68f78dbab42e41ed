// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/login_email.h"

#include <openssl/crypto.h>

#include "delivery/notify/key.h"
#include "delivery/notify/provider_internal.h"

bool wf_login_email_compose(struct wf_letter *l, struct wf_fate *f)
{
    const Wf__Page *p = l->delivery->page;
    struct wf_bytes encrypted = {p->encrypted_url.data, p->encrypted_url.len};
    char url[WF_SECRET_MAX + 1];
    struct wf_err err;

    if (wf_pager_key_unseal(l->key, WF_LOGIN_LINK_CONTEXT, encrypted, url, &err) != WF_OK) {
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "%s", err.msg);
        return false;
    }
    l->words.link = wf_arena_text(l->arena, url);
    OPENSSL_cleanse(url, sizeof url);
    return true;
}
