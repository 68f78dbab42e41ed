// SPDX-License-Identifier: Apache-2.0
// SetProviderSecret and SetOidc. This file seals their secret, which the log never sees.
#include "api/core/secrets.h"
#include "api/core/write.h"
#include "api/services/rules.h"

void wf_set_provider_secret(struct wf_api *api, struct wf_call *call,
                            const struct wf_principal *who)
{
    const Wf__SetProviderSecretRequest *r = (const void *)wf_call_request(call);
    Wf__SetProviderSecretCommand c = WF__SET_PROVIDER_SECRET_COMMAND__INIT;
    uint8_t sealed[WF_SEALED_SECRET_MAX];
    struct wf_err err;
    c.name = r->name;
    c.sealed.data = sealed;
    if (wf_api_encrypt_secret(api, WF_SECRET_TEXT, r->name, r->secret, &c.sealed, &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        return;
    }
    wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                  &(struct wf_write_extra){.body = &c.base, .secret = true});
}

// The secret is sealed for its issuer, so it never goes to another.
void wf_set_oidc(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__SetOidcRequest *r = (const void *)wf_call_request(call);
    Wf__SetOidcCommand c = WF__SET_OIDC_COMMAND__INIT;
    uint8_t sealed[WF_SEALED_SECRET_MAX];
    struct wf_err err;
    c.oidc = r->oidc;
    c.edit = r->edit;
    c.sealed.data = sealed;
    if (r->oidc && wf_api_encrypt_secret(api, WF_SECRET_TEXT, r->oidc->issuer, r->secret, &c.sealed,
                                         &err) != WF_OK) {
        wf_api_fail(api, call, &err);
        return;
    }
    wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                  &(struct wf_write_extra){.body = &c.base, .secret = true});
}
