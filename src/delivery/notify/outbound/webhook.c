// SPDX-License-Identifier: Apache-2.0
// The HTTP exchange of an outgoing webhook.
#include "state/outbound/webhook.h"

#include <openssl/crypto.h>
#include <string.h>

#include "base/text/base64.h"
#include "delivery/notify/outbound/request.h"
#include "delivery/notify/provider_internal.h"

_Static_assert(2 * WF_WEBHOOK_HEADERS_MAX + 6 < WF_DISPATCH_LIST, "all headers fit");

// Encodes "Basic USER:PASSWORD". A value that is already in base64 has no colon.
static const char *header_value(const struct wf_letter *l)
{
    static const char basic[] = "Basic ";
    WF_SCOPED_BUF(encoded, (size_t)2 * WF_SECRET_MAX);

    if (strncmp(l->secret, basic, strlen(basic)) != 0 || !strchr(l->secret, ':'))
        return l->secret;
    const char *login = l->secret + strlen(basic);
    wf_base64_put(&encoded, (const uint8_t *)login, strlen(login), true);
    return wf_arena_printf(l->arena, "%s%s", basic, wf_buf_text(&encoded));
}

static void use_secret(const struct wf_letter *l, const char *slot, struct wf_dispatch *e,
                       struct wf_fate *f)
{
    if (strcmp(slot, WF_SLOT_SIGNING_KEY) == 0) {
        wf_dispatch_sign(l, e, f);
    } else if (strcmp(slot, WF_SLOT_URL_SUFFIX) == 0) {
        int n = (int)strlen(e->url);
        n -= e->url[n - 1] == '/' && *l->secret == '/';
        e->url = wf_arena_printf(l->arena, "%.*s%s", n, e->url, l->secret);
    } else {
        wf_dispatch_header(l, e, wf_arena_printf(l->arena, "%s:", slot), header_value(l));
    }
}

void wf_webhook_request(struct wf_letter l, const struct wf_outbound_job *job,
                        struct wf_dispatch *e, struct wf_fate *f)
{
    const Wf__Webhook *w = job->webhook;
    const char *seal = wf_arena_printf(l.arena, WF_WEBHOOK_SEAL, w->name);
    char secret[WF_SECRET_MAX + 1];
    struct wf_err err;

    e->url = w->url;
    for (size_t i = 0; i < w->n_headers; i++)
        e->headers[i] = w->headers[i];
    wf_dispatch_json(&l, e, wf_webhook_body(l.arena, w->body_template, &job->about), f);
    wf_dispatch_header(&l, e, "Watchfire-Event:", job->about.type);
    wf_dispatch_header(&l, e, "Idempotency-Key:", job->about.id);
    if (job->about.repeat)
        wf_dispatch_header(&l, e, "Watchfire-Repeat:", "true");
    if (job->about.no_quorum)
        wf_dispatch_header(&l, e, "Watchfire-No-Quorum:", job->about.no_quorum);
    l.secret = secret;
    for (size_t i = 0; i < job->n_secrets; i++)
        if (wf_pager_key_unseal(l.key, seal, job->secrets[i].sealed, secret, &err) == WF_OK)
            use_secret(&l, job->secrets[i].slot, e, f);
        else
            wf_fate_set(f, WF__OUTCOME__UNREACHABLE,
                        "the server cannot decrypt a secret: check its encryption key, or set the "
                        "secret again");
    OPENSSL_cleanse(secret, sizeof secret);
}

// The response's body is not quoted, because every user can read the result.
void wf_webhook_response(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    int s = end->status;
    bool denied = s == 401 || s == 403; // a token can be renewed, and GitHub rate-limits with 403
    bool temporary = denied || s == 408 || s == 429 || s >= 500;

    f->retry_after_seconds = end->retry_after_seconds;
    if (end->failure)
        wf_fate_set(f, WF__OUTCOME__UNKNOWN, "%s",
                    end->timed_out ? "the receiver did not respond in time" : end->failure);
    else
        wf_fate_set(f,
                    s / 100 == 2 ? WF__OUTCOME__SENT
                    : temporary  ? WF__OUTCOME__BUSY
                                 : WF__OUTCOME__REFUSED,
                    "HTTP %d%s", s,
                    s / 100 == 3           ? ": redirects are not followed; correct the URL"
                    : denied               ? ": check the webhook's secrets"
                    : s == 404             ? ": check the URL"
                    : s == 400 || s == 422 ? ": the receiver rejected the body; check the template"
                                           : "");
}
