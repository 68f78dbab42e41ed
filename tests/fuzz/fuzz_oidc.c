// SPDX-License-Identifier: Apache-2.0
// links: wf_login
// The input is each answer of an OpenID Connect provider in turn. For a signature it is the token,
// a line end, and the keys.
#include <string.h>

#include "base/assert.h"
#include "base/text/name.h"
#include "html/login/oidc.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void read_person(struct wf_bytes text, struct wf_arena *a)
{
    Wf__Oidc o = WF__OIDC__INIT;
    struct wf_oidc_person p = {.subject = "7"};
    struct wf_err err;
    const char *name;
    o.issuer = "https://id";
    o.client_id = "us";
    o.claim = "email";
    o.suffix = "@example.com";
    if ((wf_oidc_read_claims(text, &o, "N", 1000000, a, &p, &err) == WF_OK ||
         wf_oidc_read_userinfo(text, &o, a, &p, &err) == WF_OK) &&
        wf_oidc_user(&o, &p, a, &name, &err) == WF_OK)
        WF_ASSERT((wf_name_ok(name) || (!*name && p.verified)) && !wf_oidc_lacks(&o, &p));
    Wf__GroupRole ops = WF__GROUP_ROLE__INIT, *groups[] = {&ops};
    ops.group = "ops";
    ops.role = WF__ROLE__RESPONDER;
    o.group_roles = groups;
    o.n_group_roles = 1;
    if (wf_oidc_read_claims(text, &o, "N", 1000000, a, &p, &err) == WF_OK)
        WF_ASSERT(p.group_role == WF__ROLE__UNSPECIFIED ||
                  p.sent.groups_claim == WF__GROUPS_CLAIM__SENT);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const uint8_t *end = size > 0 ? memchr(data, '\n', size) : NULL;
    struct wf_bytes all = {data, size}, claims;
    struct wf_oidc_provider provider;
    struct wf_oidc_tokens tokens;
    struct wf_arena a;
    struct wf_err err;
    wf_arena_init_sure(&a);
    if (wf_oidc_read_discovery(all, "https://id", &a, &provider, &err) == WF_OK)
        WF_ASSERT(!strpbrk(provider.authorize, "\r\n ") &&
                  strncmp(provider.token, "https://", 8) == 0);
    wf_oidc_read_tokens(400, all, &a, &tokens, &err);
    if (wf_oidc_read_tokens(200, all, &a, &tokens, &err) == WF_OK)
        WF_ASSERT(!tokens.access || !strpbrk(tokens.access, "\r\n"));
    wf_oidc_read_refresh(200, all, &a, &tokens.refresh, &(enum wf_oidc_refusal){0}, &err);
    wf_oidc_read_refresh(400, all, &a, &tokens.refresh, &(enum wf_oidc_refusal){0}, &err);
    read_person(all, &a);
    if (end && wf_oidc_verify(wf_arena_printf(&a, "%.*s", (int)(end - data), data),
                              (struct wf_bytes){end, size - (size_t)(end - data)}, &a, &claims,
                              &err) == WF_OK)
        read_person(claims, &a);
    wf_arena_free(&a);
    return 0;
}
