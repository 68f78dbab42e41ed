// SPDX-License-Identifier: Apache-2.0
#include "api/http/primary_pager.h"

#include <openssl/crypto.h>
#include <string.h>

#include "api/core/visit.h"
#include "api/http/intake.h"
#include "inbound/intake/primary_pager.h"
#include "state/backup_pager/pager.h"

static int authenticate(struct wf_visit *v, Wf__PrimaryPagerType type, struct wf_bytes sealed,
                        struct wf_bytes body, struct wf_err *err)
{
    const char *header = type == WF__PRIMARY_PAGER_TYPE__PAGERDUTY
                             ? wf_request_header(v->http, "x-pagerduty-signature")
                             : v->head.authorization;
    const char *label = wf_arena_printf(v->arena, WF_PRIMARY_SEAL, v->parts[0]);
    char secrets[WF_SECRET_MAX + 1];
    int rc = WF_OK;

    if (sealed.len == 0)
        return wf_fail(err, WF_UNAVAILABLE, "the primary pager has no webhook secret yet");
    if (wf_pager_key_unseal(v->api->o.pager_key, label, sealed, secrets, err) != WF_OK)
        rc = wf_fail(err, WF_UNAVAILABLE, "this server cannot decrypt the webhook secret");
    else if (!wf_primary_webhook_is_authentic(type, secrets, header, body))
        rc = wf_fail(err, WF_UNAUTHENTICATED, "the webhook is not authentic");
    OPENSSL_cleanse(secrets, sizeof secrets);
    if (rc == WF_OK)
        wf_intake_note_hostname(v->api, v->http);
    else if (rc == WF_UNAUTHENTICATED && v->current && header)
        wf_intake_count_refusal(v->api, WF_STREAK_WEBHOOK, v->parts[0]);
    return rc;
}

static int begin(struct wf_visit *v, struct wf_err *err)
{
    struct wf_intake in = wf_intake_of(v->http, v->parts, v->head, v->arena);
    Wf__PrimaryEventCommand command;
    Wf__PrimaryPagerType type;
    struct wf_bytes sealed;
    uint8_t hash[WF_HASH_SIZE];
    int rc = wf_primary_webhook_secret(v->api->reader, v->parts[0], &type, &sealed, err);

    if (rc == WF_OK)
        rc = authenticate(v, type, sealed, in.body, err);
    if (rc == WF_OK)
        rc = wf_primary_webhook_read(&in, type, &command, err);
    if (rc != WF_OK)
        return rc;
    wf_hash_pair(sealed.data, sealed.len, "", 0, hash);
    memcpy(&v->sender, hash, sizeof v->sender);
    command.name = v->parts[0];
    command.secret_hash = (ProtobufCBinaryData){sizeof hash, hash};
    return wf_visit_add(v, WF__COMMAND__REQUEST_PRIMARY_EVENT, &command, 1, err);
}

// PagerDuty retries after 5xx, and disables a subscription after a few 4xx.
static void end(struct wf_visit *v, const struct wf_err *err)
{
    if (!err) {
        wf_request_reply_text(v->http, 202, "accepted\n");
    } else if (err->code == WF_NOT_FOUND || err->code == WF_UNAUTHENTICATED) {
        bool retry = wf_request_header(v->http, "x-pagerduty-signature") &&
                     wf_primary_is_in_setup(v->api->reader, v->parts[0]);
        // One response for both, so that nobody learns the names of working primary pagers.
        wf_metric_add(v->api->m.callbacks_refused, 1);
        wf_request_reply_text(
            v->http, retry ? 503 : 401,
            "the URL or the secret is wrong: check the primary pager's name and webhook secret\n");
    } else {
        wf_request_reply_text(v->http, err->code == WF_INVALID_ARGUMENT ? 400 : 503, err->msg);
    }
}

void wf_on_primary_webhook(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {.begin = begin, .end = end};

    wf_visit_run(api, r, parts, &kind);
}
