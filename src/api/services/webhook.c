// SPDX-License-Identifier: Apache-2.0
// SetWebhookSecret, SetTrackerSecret and SetPrimaryPagerSecret. Secrets are encrypted here, so the log never contains them.
#include "state/outbound/webhook.h"

#include <stdio.h>
#include <string.h>

#include "api/core/secrets.h"
#include "api/core/write.h"
#include "api/services/rules.h"
#include "state/backup_pager/pager.h"
#include "state/trackers/tracker.h"

void wf_set_webhook_secret(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__SetWebhookSecretRequest *r = (const void *)wf_call_request(call);
    Wf__SetWebhookSecretCommand c = WF__SET_WEBHOOK_SECRET_COMMAND__INIT;
    uint8_t sealed[WF_SEALED_SECRET_MAX];
    char label[sizeof WF_WEBHOOK_SEAL + WF_USER_NAME_MAX];
    struct wf_err err;

    c.name = r->name;
    c.header = r->header;
    c.url_suffix = r->url_suffix;
    c.sealed.data = sealed;
    snprintf(label, sizeof label, WF_WEBHOOK_SEAL, r->name);
    // Any other beginning could change the host.
    if (r->url_suffix && *r->secret && (!strchr("/?", *r->secret) || strchr(r->secret, ' ')))
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_BAD_URL,
                       "a URL suffix must begin with / or ? and contain no spaces");
    else if (wf_api_encrypt_secret(api, WF_SECRET_LINE, label, r->secret, &c.sealed, &err) != WF_OK)
        wf_api_fail(api, call, &err);
    else
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                      &(struct wf_write_extra){.body = &c.base, .secret = true});
}

void wf_set_tracker_secret(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    const Wf__SetTrackerSecretRequest *r = (const void *)wf_call_request(call);
    Wf__SetTrackerSecretCommand c = WF__SET_TRACKER_SECRET_COMMAND__INIT;
    uint8_t sealed[WF_SEALED_SECRET_MAX];
    char label[sizeof WF_TRACKER_SEAL + WF_USER_NAME_MAX];
    struct wf_err err;

    c.name = r->name;
    c.sealed.data = sealed;
    snprintf(label, sizeof label, WF_TRACKER_SEAL, r->name);
    if (strchr(r->secret, ' '))
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                       "an API token has no spaces: paste only the token");
    else if (wf_api_encrypt_secret(api, WF_SECRET_LINE, label, r->secret, &c.sealed, &err) != WF_OK)
        wf_api_fail(api, call, &err);
    else
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                      &(struct wf_write_extra){.body = &c.base, .secret = true});
}

static int check_primary_secret(const Wf__SetPrimaryPagerSecretRequest *r, struct wf_err *err)
{
    if (r->key || *r->service)
        return strchr(r->secret, ' ')
                   ? wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                                    "an integration key has no spaces: paste only the key")
                   : WF_OK;
    size_t count = 0;
    for (const char *s = r->secret; *s; s += strspn(s, " ")) {
        size_t n = strcspn(s, " ");
        if (n < WF_PRIMARY_SECRET_MIN || ++count > WF_PRIMARY_SECRETS_MAX)
            return wf_fail_reason(
                err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                "a webhook secret needs at least %d characters; spaces separate up to %d secrets",
                WF_PRIMARY_SECRET_MIN, WF_PRIMARY_SECRETS_MAX);
        s += n;
    }
    return WF_OK;
}

void wf_set_primary_pager_secret(struct wf_api *api, struct wf_call *call,
                                 const struct wf_principal *who)
{
    const Wf__SetPrimaryPagerSecretRequest *r = (const void *)wf_call_request(call);
    Wf__SetPrimaryPagerSecretCommand c = WF__SET_PRIMARY_PAGER_SECRET_COMMAND__INIT;
    uint8_t sealed[WF_SEALED_SECRET_MAX];
    char label[sizeof WF_PRIMARY_SEAL + WF_USER_NAME_MAX];
    struct wf_err err;

    c.name = r->name;
    c.key = r->key;
    c.service = r->service;
    c.sealed.data = sealed;
    snprintf(label, sizeof label, WF_PRIMARY_SEAL, r->name);
    if (check_primary_secret(r, &err) != WF_OK ||
        wf_api_encrypt_secret(api, WF_SECRET_LINE, label, r->secret, &c.sealed, &err) != WF_OK)
        wf_api_fail(api, call, &err);
    else
        wf_write_with(api, call, wf_rule_find(wf_call_method(call)->path), who,
                      &(struct wf_write_extra){.body = &c.base, .secret = true});
}
