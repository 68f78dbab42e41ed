// SPDX-License-Identifier: Apache-2.0
// SetMailboxSecret.
#include "state/integrations/mailbox.h"

#include <stdio.h>

#include "api/core/secrets.h"
#include "api/core/write.h"
#include "api/services/rules.h"

void wf_set_mailbox_secret(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__SetMailboxSecretRequest *r = (const void *)wf_call_request(call);
    Wf__SetMailboxSecretCommand c = WF__SET_MAILBOX_SECRET_COMMAND__INIT;
    char label[sizeof WF_MAILBOX_SEAL + WF_USER_NAME_MAX];
    uint8_t sealed[WF_SEALED_SECRET_MAX];
    struct wf_err err;

    snprintf(label, sizeof label, WF_MAILBOX_SEAL, r->name);
    c.name = r->name;
    c.sealed.data = sealed;
    if (wf_api_encrypt_secret(api, WF_SECRET_LINE, label, r->secret, &c.sealed, &err) != WF_OK)
        wf_api_fail(api, call, &err);
    else
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                      &(struct wf_write_extra){.body = &c.base, .secret = true});
}
