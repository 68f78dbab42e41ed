// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/primary_pager.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/hash.h"
#include "base/limits.h"
#include "base/limits/primary.h"
#include "inbound/intake/reading.h"
#include "domain/pager/forward_key.h"
#include "domain/pager/match/signal.h"

enum { TREE_BYTES = 16 * WF_PRIMARY_BODY_MAX };

// The header lists "v1=HEX" for each of the subscription's secrets.
static bool is_signed(const char *secret, size_t len, const char *header, struct wf_bytes body)
{
    char expected[3 + WF_HASH_HEX_SIZE] = "v1=";
    uint8_t mac[WF_HASH_SIZE];

    if (!HMAC(EVP_sha256(), secret, (int)len, body.data, body.len, mac, NULL))
        return false;
    wf_hex(mac, sizeof mac, expected + 3);
    for (size_t n; *(header += strspn(header, ", ")); header += n) {
        n = strcspn(header, ", ");
        if (n == sizeof expected - 1 && CRYPTO_memcmp(header, expected, n) == 0)
            return true;
    }
    return false;
}

static bool has_token(const char *secret, size_t len, const char *header)
{
    static const char scheme[] = "Bearer ";

    return strlen(header) == strlen(scheme) + len &&
           strncasecmp(header, scheme, strlen(scheme)) == 0 &&
           CRYPTO_memcmp(header + strlen(scheme), secret, len) == 0;
}

bool wf_primary_webhook_is_authentic(Wf__PrimaryPagerType type, const char *secrets,
                                     const char *header, struct wf_bytes body)
{
    for (size_t n; header && *(secrets += strspn(secrets, " ")); secrets += n) {
        n = strcspn(secrets, " ");
        if (type == WF__PRIMARY_PAGER_TYPE__PAGERDUTY ? is_signed(secrets, n, header, body)
                                                      : has_token(secrets, n, header))
            return true;
    }
    return false;
}

static char *line(struct wf_intake *in, const json_t *object, const char *name, size_t max)
{
    return wf_signal_line(in->arena, wf_intake_member(in, object, name), max);
}

static const char *copy_key(struct wf_intake *in, const char *key)
{
    return wf_arena_text(in->arena, wf_intake_key(in, key));
}

static bool is(struct wf_intake *in, const json_t *object, const char *name, const char *words)
{
    return wf_word_among(wf_intake_member(in, object, name), words) != 0;
}

// Returns the key in "Disk full [wf-42-1a2b3c]", or NULL.
static const char *key_in_title(struct wf_intake *in, const char *title)
{
    const char *open = strrchr(title, '[');
    char *key = open ? wf_arena_text(in->arena, open + 1) : NULL;
    char *close = key ? strchr(key, ']') : NULL;

    if (!close)
        return NULL;
    *close = '\0';
    return wf_is_forward_key(key) ? key : NULL;
}

static Wf__PrimaryAction pagerduty_action(struct wf_intake *in, const json_t *event, bool person)
{
    const json_t *data = json_object_get(event, "data");
    bool resolved = is(in, event, "event_type", "incident.resolved");
    // A merged incident is not over, but whoever merged it has seen it.
    bool merged =
        resolved && is(in, json_object_get(data, "resolve_reason"), "type", "merge_resolve_reason");

    if (merged || is(in, event, "event_type", "incident.acknowledged"))
        return person ? WF__PRIMARY_ACTION__ACKNOWLEDGED : WF__PRIMARY_ACTION__UNSPECIFIED;
    if (resolved)
        return person ? WF__PRIMARY_ACTION__RESOLVED : WF__PRIMARY_ACTION__AUTO_RESOLVED;
    if (is(in, event, "event_type", "incident.triggered"))
        return WF__PRIMARY_ACTION__OPENED;
    if (is(in, event, "event_type", "incident.unacknowledged incident.reopened") ||
        (is(in, event, "event_type", "incident.escalated incident.reassigned incident.delegated") &&
         is(in, data, "status", "triggered")))
        return WF__PRIMARY_ACTION__UNACKNOWLEDGED;
    return WF__PRIMARY_ACTION__UNSPECIFIED;
}

static int read_pagerduty(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__PrimaryEventCommand *c = in->ctx;
    const json_t *event = json_object_get(root, "event");
    const json_t *data = json_object_get(event, "data"), *agent = json_object_get(event, "agent");
    bool person = is(in, agent, "type", "user_reference user");

    if (wf_rfc3339_parse(wf_intake_member(in, event, "occurred_at"), &c->at_ms) != WF_OK)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "the body has no event.occurred_at: use a generic webhook (v3)");
    c->action = pagerduty_action(in, event, person);
    if (!c->action)
        return WF_OK;
    if (wf_rfc3339_parse(wf_intake_member(in, data, "created_at"), &c->created_ms) != WF_OK)
        c->created_ms = 0;
    c->key = copy_key(in, wf_intake_member(in, data, "incident_key"));
    c->title = line(in, data, "title", WF_SUMMARY_MAX);
    c->service = line(in, json_object_get(data, "service"), "summary", WF_NAME_MAX);
    c->service_id = line(in, json_object_get(data, "service"), "id", WF_NAME_MAX);
    c->incident_id = line(in, data, "id", WF_NAME_MAX);
    c->person = person ? line(in, agent, "summary", WF_NAME_MAX) : "";
    const char *forwarded = key_in_title(in, c->title);
    if (forwarded && !wf_is_forward_key(c->key))
        c->key = forwarded;
    return WF_OK;
}

// Opsgenie has milliseconds and nanoseconds, as numbers and as strings. Returns 0 for anything else.
static wf_unix_ms opsgenie_time(struct wf_intake *in, const json_t *alert, const char *name)
{
    char *end;
    long long t = strtoll(wf_intake_member(in, alert, name), &end, 10);

    return *end || t < 0 ? 0 : t > 1000000000000000LL ? t / 1000000 : t;
}

static int read_opsgenie(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__PrimaryEventCommand *c = in->ctx;
    const json_t *alert = json_object_get(root, "alert");
    const char *user = line(in, alert, "username", WF_NAME_MAX);
    // Opsgenie's user names are email addresses. Policies and integrations act as "System" or "Alert API".
    bool person =
        strchr(user, '@') && !is(in, json_object_get(root, "source"), "name", "watchfire");

    if (!json_is_string(json_object_get(root, "action")))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "the body has no action: use Opsgenie's Webhook integration");
    if (is(in, root, "action", "create"))
        c->action = WF__PRIMARY_ACTION__OPENED;
    else if (person && is(in, root, "action", "acknowledge snooze"))
        c->action = WF__PRIMARY_ACTION__ACKNOWLEDGED;
    else if (is(in, root, "action", "unacknowledge snoozeended"))
        c->action = WF__PRIMARY_ACTION__UNACKNOWLEDGED;
    else if (is(in, root, "action", "close delete"))
        c->action = person ? WF__PRIMARY_ACTION__RESOLVED : WF__PRIMARY_ACTION__AUTO_RESOLVED;
    else
        return WF_OK;
    c->created_ms = opsgenie_time(in, alert, "createdAt");
    c->at_ms = opsgenie_time(in, alert, "updatedAt");
    if (c->at_ms == 0)
        return wf_fail_reason(
            err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
            "the body has no alert.updatedAt: use Opsgenie's Webhook integration");
    const char *alias = wf_intake_member(in, alert, "alias"); // by default the alert's own ID
    c->key = strcmp(alias, wf_intake_member(in, alert, "alertId")) != 0 ? copy_key(in, alias) : "";
    c->title = line(in, alert, "message", WF_SUMMARY_MAX);
    c->incident_id = line(in, alert, "alertId", WF_NAME_MAX);
    c->person = person ? user : "";
    return WF_OK;
}

int wf_primary_webhook_read(struct wf_intake *in, Wf__PrimaryPagerType type,
                            Wf__PrimaryEventCommand *out, struct wf_err *err)
{
    wf__primary_event_command__init(out);
    in->ctx = out;
    return wf_intake_json(
        in, TREE_BYTES, type == WF__PRIMARY_PAGER_TYPE__PAGERDUTY ? read_pagerduty : read_opsgenie,
        err);
}
