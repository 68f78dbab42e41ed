// SPDX-License-Identifier: Apache-2.0
#include "inbound/replies/callback.h"

#include <openssl/crypto.h>
#include <openssl/hmac.h>
#include <openssl/sha.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/delivery.h"
#include "base/text/words.h"
#include "net/http/url.h"
#include "domain/pager/delivery/reply.h"
#include "domain/pager/delivery/twilio_status.h"

static int by_name(const void *a, const void *b)
{
    const struct wf_callback_field *x = a, *y = b;
    int order = strcmp(x->name, y->name);
    return order ? order : strcmp(x->value, y->value);
}

static bool decode(struct wf_arena *a, const char *text, char **out)
{
    size_t len;
    return wf_url_decode(text, strlen(text), a, out, &len, NULL) == WF_OK && strlen(*out) == len;
}

int wf_callback_read(struct wf_callback *c, struct wf_arena *a, struct wf_bytes body,
                     struct wf_err *err)
{
    char *rest = wf_text_of_bytes(a, body.data, body.len);
    c->arena = a;
    for (char *plus = rest; (plus = strchr(plus, '+'));)
        *plus = ' ';
    for (c->n = 0; rest; c->n++) {
        char *value = strsep(&rest, "&"), *name = strsep(&value, "=");
        if (c->n == WF_FORM_FIELDS_MAX || !decode(a, name, &c->fields[c->n].name) ||
            !decode(a, value ? value : "", &c->fields[c->n].value))
            return wf_fail(err, WF_INVALID_ARGUMENT, "the body is no form of at most %d fields",
                           WF_FORM_FIELDS_MAX);
    }
    qsort(c->fields, c->n, sizeof *c->fields, by_name);
    return WF_OK;
}

static bool signs(const struct wf_callback *c, const char *url, const char *token,
                  const char *signature)
{
    enum { LENGTH = (SHA_DIGEST_LENGTH + 2) / 3 * 4 };
    uint8_t mac[SHA_DIGEST_LENGTH], right[LENGTH + 1];
    size_t len = strlen(url);
    for (size_t i = 0; i < c->n; i++)
        len += strlen(c->fields[i].name) + strlen(c->fields[i].value);
    char *all = wf_arena_alloc(c->arena, len + 1), *end = stpcpy(all, url);
    for (size_t i = 0; i < c->n; i++)
        end = stpcpy(stpcpy(end, c->fields[i].name), c->fields[i].value);
    if (!HMAC(EVP_sha1(), token, (int)strlen(token), (uint8_t *)all, len, mac, NULL))
        return false;
    EVP_EncodeBlock(right, mac, sizeof mac);
    return strlen(signature) == LENGTH && CRYPTO_memcmp(signature, right, LENGTH) == 0;
}

// Twilio signs some callbacks with the address's port, and some without. Returns the other form.
static const char *other_port(struct wf_arena *a, const char *url)
{
    const char *slashes = strstr(url, "//"), *host = slashes ? slashes + 2 : url;
    const char *path = host + strcspn(host, "/");
    const char *colon = memrchr(host, ':', (size_t)(path - host));
    bool has = colon && path[-1] != ']';
    return wf_arena_printf(a, "%.*s%s%s", (int)((has ? colon : path) - url), url, has ? "" : ":443",
                           path);
}

bool wf_callback_signed(const struct wf_callback *c, const char *url, const char *token,
                        const char *signature)
{
    return *token && (signs(c, url, token, signature) ||
                      signs(c, other_port(c->arena, url), token, signature));
}

const char *wf_callback_field(const struct wf_callback *c, const char *name, size_t max)
{
    for (const struct wf_callback_field *f = c->fields; f < c->fields + c->n; f++)
        if (strcmp(f->name, name) == 0)
            return wf_arena_cut(c->arena, wf_text_of_bytes(c->arena, f->value, strlen(f->value)),
                                max);
    return "";
}

bool wf_callback_outcome(const struct wf_callback *c, Wf__OutcomeCommand *out)
{
    enum { WORD = 20, CODE = 6 };
    const char *status = wf_text_or(wf_callback_field(c, "MessageStatus", WORD),
                                    wf_callback_field(c, "CallStatus", WORD));
    long code = strtol(wf_callback_field(c, "ErrorCode", CODE), NULL, 10);
    struct wf_twilio_status s =
        wf_twilio_status_of(status, wf_callback_field(c, "AnsweredBy", WORD), code);
    out->outcome = s.outcome;
    out->detail = wf_arena_text(c->arena, s.detail);
    out->recipient_specific = s.recipient_specific;
    // Only calls that accept keys have a callback.
    out->key_expected = s.outcome == WF__OUTCOME__DELIVERED && strcmp(status, "completed") == 0;
    return s.outcome != WF__OUTCOME__UNSPECIFIED;
}

// True for a toll-free number of the US or Canada, such as +1800 or +1888.
static bool is_toll_free(const char *number)
{
    return strncmp(number, "+18", 3) == 0 && number[3] && strchr("0345678", number[3]) &&
           number[4] == number[3];
}

const char *wf_callback_reply(const struct wf_callback *c)
{
    const char *text = wf_callback_field(c, "Body", WF_SMS_SEPTETS);
    const char *type = wf_callback_field(c, "OptOutType", WF_SMS_SEPTETS);
    if (strcmp(type, "STOP") == 0 || !strcasecmp(text, "revoke") || !strcasecmp(text, "optout"))
        return "STOP";
    // The network blocks a toll-free number, whatever keywords the Twilio account has.
    if (is_toll_free(wf_callback_field(c, "To", WF_SMS_SEPTETS)))
        return wf_reply_without_false_start(text);
    // Whoever answers a page with "yes" has to learn that this acknowledges nothing.
    return strcmp(type, "START") == 0 && !wf_reply_is_yes(text) ? "START" : text;
}
