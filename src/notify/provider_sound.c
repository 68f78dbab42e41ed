// SPDX-License-Identifier: Apache-2.0
// Probes of providers. A hook may take any request for a message, so it gets only a connection.
#include <string.h>

#include "notify/provider_internal.h"
#include "pager/signal.h"

static void sound_chat(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const char *secret = wf_arena_copy(l->arena, l->secret, strcspn(l->secret, " "));
    bool slack = l->provider->channel == WF__CHANNEL__SLACK;
    if (wf_is_web_url(secret)) {
        *e = (struct wf_dispatch){.knock = true, .url = secret};
    } else if (wf_provider_has(secret, "secret", f) &&
               (slack || wf_provider_has(l->provider->url, "url", f))) {
        e->url = wf_letter_url(l, WF_SLACK_URL, slack ? "/api/auth.test" : "/api/v4/users/me");
        e->body = slack ? "" : NULL;
        wf_dispatch_header(l, e, "Authorization: Bearer", secret);
    }
}

void wf_provider_sound(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    const Wf__Provider *p = l->provider;
    struct wf_arena *a = l->arena;
    switch (p->channel) {
    case WF__CHANNEL__SMS:
    case WF__CHANNEL__VOICE:
        wf_provider_has(l->secret, "secret", f);
        // A standard API key may not read the account itself.
        e->url = wf_letter_url(
            l, WF_TWILIO_URL,
            wf_arena_printf(a, "/2010-04-01/Accounts/%s%s", wf_letter_percent(l, p->account),
                            !*p->api_key                     ? ".json"
                            : p->channel == WF__CHANNEL__SMS ? "/Messages.json?PageSize=1"
                                                             : "/Calls.json?PageSize=1"));
        wf_twilio_login(l, e);
        break;
    case WF__CHANNEL__PUSHOVER:
        wf_provider_has(l->secret, "secret", f);
        e->url = wf_letter_url(
            l, WF_PUSHOVER_URL,
            wf_arena_printf(a, "/1/apps/limits.json?token=%s", wf_letter_percent(l, l->secret)));
        break;
    case WF__CHANNEL__NTFY:
        e->url = wf_letter_url(l, WF_NTFY_URL, "/v1/health");
        break;
    case WF__CHANNEL__SLACK:
    case WF__CHANNEL__MATTERMOST:
        sound_chat(l, e, f);
        break;
    case WF__CHANNEL__EMAIL:
        *e = wf_smtp_connection(l);
        break;
    case WF__CHANNEL__EXEC:
        if (l->programs)
            *e = (struct wf_dispatch){
                .kind = WF_DISPATCH_PROGRAM,
                .knock = true,
                .argv = {wf_arena_printf(a, "%s/%s", l->programs, p->program)}};
        else
            wf_fate_set(f, WF__OUTCOME__UNREACHABLE,
                        "the node runs no programs: see pager.programs");
        break;
    default:
        wf_provider_has(p->url, "url", f);
        *e = (struct wf_dispatch){.knock = true, .url = p->url};
    }
}

// These are Slack's, Twilio's, Pushover's and ntfy's ways to say no with HTTP 200.
static void read_body(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    static const char *const shut[] = {"suspended", "closed", NULL};
    json_t *j = wf_dispatch_end_json(end), *left = json_object_get(j, "remaining");
    const char *status = wf_provider_word(json_string_value(json_object_get(j, "status")), shut);
    if (!json_is_object(j))
        wf_fate_doubt(f);
    else if (json_object_get(j, "ok"))
        wf_carrier_slack.sent(end, f);
    else if (status)
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the account is %s", status);
    else if (json_is_integer(left) && json_integer_value(left) <= 0)
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the month's messages are used up");
    else if (json_is_false(json_object_get(j, "healthy")))
        wf_fate_set(f, WF__OUTCOME__BUSY, "the provider says that it is not healthy");
    json_decref(j);
}

void wf_provider_sounded(bool knock, const struct wf_dispatch_end *end, struct wf_fate *f)
{
    if (end->failure)
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "%s", end->failure);
    else if (knock)
        wf_carrier_mail.sent(end, f); // only a mail server answers a knock with a status
    else
        wf_fate_by_status(end, f);
    if (!knock && f->outcome == WF__OUTCOME__SENT)
        read_body(end, f);
}

bool wf_provider_check_login(const struct wf_letter *l, struct wf_dispatch *e)
{
    if (l->provider->channel == WF__CHANNEL__EMAIL && *l->provider->account) {
        *e = wf_smtp_connection(l);
        wf_smtp_login(l, e);
    } else if (l->provider->channel == WF__CHANNEL__NTFY && (*l->secret || *l->provider->account)) {
        e->url = wf_letter_url(l, WF_NTFY_URL, "/v1/account");
        wf_ntfy_login(l, e);
    }
    return e->url != NULL;
}

// Older ntfy servers lack /v1/account, and proxies may block it, so only a 401 counts there.
void wf_provider_login_checked(bool knock, const struct wf_dispatch_end *end, struct wf_fate *f)
{
    if (knock || end->status == 401)
        wf_provider_sounded(knock, end, f);
    else
        f->outcome = WF__OUTCOME__SENT;
}
