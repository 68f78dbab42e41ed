// SPDX-License-Identifier: Apache-2.0
#include "state/providers/provider.h"

#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/contact.h"
#include "domain/pager/delivery/mail_address.h"
#include "domain/pager/time/dates.h"
#include "proto/names.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/chat/messages/chat_places.h"
#include "state/core/near.h"
#include "state/core/key_marks.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/streaks.h"
#include "state/core/resources/things.h"
#include "state/chat/messages/chat.h"
#include "state/chat/messages/chat_groups.h"
#include "state/providers/condition.h"
#include "state/chat/messages/incident_channel.h"
#include "state/providers/provider_nodes.h"
#include "state/providers/sip_provider.h"
#include "state/providers/soundings.h"
#include "state/outbox/waiting.h"

enum { SEAL_BYTES = 64 }; // nonce, tag and the key's fingerprint

// It uses no URL parser, because the result must not depend on a library's version.
static bool has_userinfo(const char *url)
{
    const char *host = strstr(url, "://");

    return host && host[3 + strcspn(host + 3, "/@")] == '@';
}

static void check_url(struct wf_op *op, const Wf__Provider *p)
{
    wf_sip_provider_check(op, p);
    if (p->vendor == WF__VENDOR__SIP)
        return;
    if (p->channel != WF__CHANNEL__EMAIL)
        wf_need_url(op, "url", p->url, wf_provider_requires(p, "url"));
    else if (wf_need_line(op, "url", p->url, 1, WF_URL_MAX) && strncmp(p->url, "smtp://", 7) != 0 &&
             strncmp(p->url, "smtps://", 8) != 0)
        wf_refuse_field(op, WF_WHY_BAD_URL, "url", 0, "url must begin with smtp:// or smtps://");
    if (has_userinfo(p->url))
        wf_refuse_field(op, WF_WHY_BAD_URL, "url", 0,
                        "url is saved in the event log, and must not contain a user or password: "
                        "give them as account, and with watchfire provider secret");
}

static void check_chat(struct wf_op *op, const Wf__Provider *p)
{
    wf_need_line(op, "chat_channel", p->chat_channel, 0, WF_CHANNEL_MAX);
    if (wf_need_range(op, "incident_channels", p->n_incident_channels, 0, WF_INCIDENT_CHANNELS_MAX))
        wf_need_names(op, "incident_channels", p->incident_channels, p->n_incident_channels);
    if (!wf_channel_of(p->channel)->chat_prefix &&
        (p->chat_channel[0] != '\0' || p->n_incident_channels > 0))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "channel", 0,
                        "only providers for chat services have chat channels");
    wf_incident_channel_check(op, p);
}

// True if pages and the secret go to another place than before. Whoever has it can answer them.
static bool is_moved(const Wf__Provider *before, const Wf__Provider *p)
{
    return !before || strcmp(before->url, p->url) != 0 ||
           strcmp(before->program, p->program) != 0 || before->vendor != p->vendor ||
           strcmp(before->sip_domain, p->sip_domain) != 0 ||
           strcmp(before->dial_format, p->dial_format) != 0 ||
           strcmp(before->oauth_token_url, p->oauth_token_url) != 0 ||
           strcmp(before->tenant_id, p->tenant_id) != 0 ||
           strcmp(before->client_id, p->client_id) != 0 || (p->no_tls && !before->no_tls);
}

static void check_accepted(struct wf_op *op, const Wf__Provider *p, const char *field, bool set)
{
    if (set && !wf_provider_accepts(p, field))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0,
                        "%s does not apply to %s providers: see watchfire help provider create",
                        field, wf_enum_name(&wf__channel__descriptor, p->channel));
}

static void check_identifier(struct wf_op *op, const char *field, const char *s,
                             const char *example)
{
    static const char allowed[] =
        "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz-.";

    if (wf_need_line(op, field, s, 0, WF_NAME_MAX) && s[strspn(s, allowed)] != '\0')
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, field, 0, "%s must look like %s", field, example);
}

static void check_telephony(struct wf_op *op, const Wf__Provider *p)
{
    size_t primary = strcspn(p->language, "-");

    check_accepted(op, p, "vendor", p->vendor != WF__VENDOR__UNSPECIFIED);
    check_accepted(op, p, "application_id", *p->application_id);
    wf_need_line(op, "application_id", p->application_id, wf_provider_requires(p, "application_id"),
                 WF_ACCOUNT_MAX);
    check_accepted(op, p, "language", *p->language);
    check_accepted(op, p, "voice", *p->voice);
    check_accepted(op, p, "api_key", *p->api_key);
    check_accepted(op, p, "no_receipts", p->no_receipts);
    check_identifier(op, "language", p->language, "de-DE");
    check_identifier(op, "voice", p->voice, "Polly.Vicki");
    check_identifier(op, "api_key", p->api_key, "SK0123abcd");
    if (*p->language && primary != 2 && primary != 3)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "language", 0, "language must look like de-DE");
    if (*p->voice && !*p->language)
        wf_refuse_field(op, WF_WHY_REQUIRED, "language", 0,
                        "language is missing: name the language of the voice, such as de-DE");
}

static void check_room(struct wf_op *op, const Wf__Provider *p, const char *field, const char *room)
{
    const struct wf_channel_info *c = wf_channel_of(p->channel);

    if (*room && !c->valid(room))
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, field, 0, "%s must be a %s ID such as %s", field,
                        c->label, c->example);
}

static void check_chat_service(struct wf_op *op, const Wf__Provider *p)
{
    bool telegram = p->channel == WF__CHANNEL__TELEGRAM;
    const struct wf_channel_info *c = wf_channel_of(p->channel);
    const char *bot = telegram ? strstr(p->url, "/bot") : NULL;

    if ((c->per_webhook && *p->url) || (bot && bot > p->url && bot[-1] != '/' && strchr(bot, ':')))
        wf_refuse_field(op, WF_WHY_BAD_URL, "url", 0,
                        "all users can read url: set the %s as the provider's secret instead",
                        c->secret);
    if (!telegram && p->channel != WF__CHANNEL__MATRIX)
        return;
    check_room(op, p, "chat_channel", p->chat_channel);
    for (size_t i = 0; i < p->n_incident_channels; i++)
        check_room(op, p, "incident_channels", p->incident_channels[i]);
}

static bool is_guid(const char *s)
{
    static const char shape[] = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

    for (size_t i = 0; shape[i]; i++)
        if (!s[i] || !strchr(shape[i] == '-' ? "-" : "0123456789abcdefABCDEF", s[i]))
            return false;
    return strlen(s) == strlen(shape);
}

static void check_guid(struct wf_op *op, const Wf__Provider *p, const char *field, const char *s,
                       const char *label)
{
    check_accepted(op, p, field, *s);
    if (wf_provider_requires(p, field) && !is_guid(s))
        wf_refuse_field(
            op, *s ? WF_WHY_OUT_OF_RANGE : WF_WHY_REQUIRED, field, 0,
            "%s %s: copy the %s from the bot's app registration in Microsoft Entra", field,
            *s ? "must look like 00001111-aaaa-2222-bbbb-3333cccc4444" : "is missing", label);
}

static void check_registration(struct wf_op *op, const Wf__Provider *p)
{
    int64_t day;

    check_guid(op, p, "tenant_id", p->tenant_id, "Directory (tenant) ID");
    check_guid(op, p, "client_id", p->client_id, "Application (client) ID");
    check_accepted(op, p, "secret_expires_on", *p->secret_expires_on);
    if (*p->secret_expires_on && !wf_date_parse(p->secret_expires_on, &day))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "secret_expires_on", 0,
                        "secret_expires_on must be a date such as 2027-07-01");
}

static void check_smtp(struct wf_op *op, const Wf__Provider *p)
{
    bool oauth = *p->oauth_token_url || *p->oauth_client_id || *p->oauth_scope;

    check_accepted(op, p, "no_tls", p->no_tls);
    check_accepted(op, p, "oauth_token_url", oauth);
    if (p->no_tls && (*p->account || strncmp(p->url, "smtps:", 6) == 0))
        wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, "no_tls", 0,
            "no_tls needs an smtp:// url and no account: passwords are only sent over TLS");
    if (!oauth)
        return;
    wf_need_url(op, "oauth_token_url", p->oauth_token_url, 1);
    if (has_userinfo(p->oauth_token_url))
        wf_refuse_field(
            op, WF_WHY_BAD_URL, "oauth_token_url", 0,
            "oauth_token_url must have no user or password: use watchfire provider secret");
    wf_need_line(op, "oauth_client_id", p->oauth_client_id, 1, WF_ACCOUNT_MAX);
    wf_need_line(op, "oauth_scope", p->oauth_scope, 0, WF_ACCOUNT_MAX);
    wf_need_line(op, "account", p->account, 1, WF_ACCOUNT_MAX);
}

// Refuses an account or sender that cannot work. Stored values pass, so that such a provider can
// still be disabled.
static void check_identity(struct wf_op *op, const Wf__Provider *before, const Wf__Provider *p)
{
    bool voice = p->channel == WF__CHANNEL__VOICE;

    if (before && !strcmp(before->account, p->account) && !strcmp(before->sender, p->sender))
        return;
    if (p->vendor == WF__VENDOR__SIP)
        return;
    if ((voice || p->channel == WF__CHANNEL__SMS) && strncmp(p->account, "SK", 2) == 0)
        wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, "account", 0,
            "account must be the account SID (AC...): give an API key's SID with --api-key");
    if (voice && strncmp(p->sender, "MG", 2) == 0)
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "sender", 0,
                        "sender must be a phone number: a messaging service (MG...) cannot call");
    if (p->channel == WF__CHANNEL__EMAIL &&
        !wf_mail_address_ok(wf_mail_address_parse(op->arena, p->sender).address))
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "sender", 0,
                        "sender must look like pager@example.com or \"Pager <pager@example.com>\"");
}

// Telnyx sends from a name only through a messaging profile, and cannot call from one. Stored values
// pass, as above.
static void check_named_sender(struct wf_op *op, const Wf__Provider *before, const Wf__Provider *p)
{
    const char *profile = p->messaging_profile_id;

    check_accepted(op, p, "messaging_profile_id", *profile);
    check_identifier(op, "messaging_profile_id", profile, "400174af-0a13-4e28-b4f5-0123456789ab");
    if (p->vendor != WF__VENDOR__TELNYX || !p->sender[strspn(p->sender, "+0123456789 -().")] ||
        (before && before->vendor == p->vendor && strcmp(before->sender, p->sender) == 0 &&
         strcmp(before->messaging_profile_id, profile) == 0))
        return;
    if (p->channel == WF__CHANNEL__VOICE)
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "sender", 0,
                        "sender must be a phone number: Telnyx cannot call from a name");
    else if (!*profile)
        wf_refuse_field(op, WF_WHY_REQUIRED, "messaging_profile_id", 0,
                        "Telnyx needs a messaging profile to send from a name: set "
                        "messaging_profile_id, or use a phone number as the sender");
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Provider *p = (Wf__Provider *)thing;
    bool web_push = p->channel == WF__CHANNEL__WEB_PUSH; // has a stricter check of its sender
    const Wf__Provider *before =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_provider, p->name);

    if (is_moved(before, p) && !wf_need_all_scopes(op, "a provider's server"))
        return;
    if (p->channel == WF__CHANNEL__UNSPECIFIED)
        wf_refuse_field(op, WF_WHY_REQUIRED, "channel", 0, "channel is missing");
    wf_provider_nodes_check(op, before, p);
    check_url(op, p);
    wf_need_line(op, "account", p->account, wf_provider_requires(p, "account"), WF_ACCOUNT_MAX);
    wf_need_line(op, "sender", p->sender, !web_push && wf_provider_requires(p, "sender"),
                 WF_ACCOUNT_MAX);
    if (web_push && wf_contact_fault(WF__CHANNEL__EMAIL, p->sender))
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "sender", 0,
                        "push services require a contact email address: --sender ops@example.com");
    if (wf_provider_requires(p, "program") || p->program[0] != '\0')
        wf_need_user_name(op, "program", p->program);
    wf_need_names(op, "regions", p->regions, p->n_regions);
    check_chat(op, p);
    if (wf_has_schema(op, WF_SCHEMA_3)) {
        wf_need_range(op, "max_concurrency", p->max_concurrency, 0, WF_PROVIDER_FLIGHTS);
        check_telephony(op, p);
        check_chat_service(op, p);
        check_smtp(op, p);
        check_identity(op, before, p);
    }
    if (wf_has_schema(op, WF_SCHEMA_4))
        check_named_sender(op, before, p);
    check_registration(op, p);
    if (p->test_schedule[0] != '\0' && p->test_service[0] == '\0')
        wf_refuse_field(
            op, WF_WHY_REQUIRED, "test_service", 0,
            "test_service is missing: name the service to alert when a test page fails");
    int most = wf_channel_of(p->channel)->per_webhook ? WF_CHAT_WEBHOOKS_MAX : WF_PROVIDERS_MAX;
    int64_t others =
        wf_db_int(&op->s->db, 0, "SELECT count(*) FROM providers WHERE channel = ? AND name <> ?",
                  "is", (int64_t)p->channel, p->name);
    if (!p->disabled && p->revision == 0)
        wf_near(op, wf_arena_printf(op->arena, "the channel of %s", p->name), others, others + 1,
                most, "providers");
    if (!p->disabled && others >= most)
        wf_refuse_field(op, WF_WHY_TOO_MANY, "channel", (uint64_t)most,
                        "the limit of %d providers for channel %s is reached: disable one first",
                        most, wf_enum_name(&wf__channel__descriptor, p->channel));
}

static void vouch(struct wf_op *op, enum wf_grant_kind kind, const char *name, const char *what)
{
    wf_grant_put(op, &(struct wf_new_grant){
                         .kind = kind, .name = name, .what = what, .role = WF__ROLE__ADMIN});
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Provider *p = after ? after : before;
    struct wf_db *db = &op->s->db;

    wf_marks_drop(db, WF_MARK_FAILED, p->name);
    wf_marks_drop(db, WF_MARK_RETRY, p->name);
    wf_soundings_drop(op, p->name);
    if (after)
        wf_db_run(
            db, "INSERT INTO providers VALUES(?1, ?2, x'') ON CONFLICT DO UPDATE SET channel = ?2",
            "si", p->name, (int64_t)(p->disabled ? 0 : p->channel));
    else
        wf_db_run(db, "DELETE FROM providers WHERE name = ?", "s", p->name);
    // A login link that is still in the outbox may fail over to this provider.
    if (after && !p->disabled && p->channel == WF__CHANNEL__EMAIL &&
        wf_has_schema(op, WF_SCHEMA_3) &&
        wf_db_int(db, 0, "SELECT 1 FROM login_providers WHERE name > ''", ""))
        wf_db_run(db, "INSERT OR IGNORE INTO login_providers VALUES(?)", "s", p->name);
    op->s->chat = op->s->chat || wf_channel_of(p->channel)->chat_prefix;
    if (wf_channel_of(p->channel)->chat_prefix) // it may name other channels now
        wf_streak_forget(op, WF_STREAK_CHAT, NULL);
    wf_chat_groups_provider_changed(op, p->channel);
    wf_chat_places_provider_changed(op, before, after);
    wf_condition_changed(op, before, after);
    if (before && (!after || is_moved(before, p)))
        wf_waiting_again(op, before);
    if (!after) {
        wf_grant_forget(op, WF_GRANT_PROVIDER, p->name);
        wf_grant_forget(op, WF_GRANT_SECRET, p->name);
    } else if (is_moved(before, p)) {
        vouch(op, WF_GRANT_PROVIDER, p->name, "where it sends to");
    }
}

const struct wf_kind wf_kind_provider = {
    .service = &wf__provider_service__descriptor,
    .type = &wf__provider__descriptor,
    .names = {{.field = "test_schedule", .kind = &wf_kind_schedule},
              {.field = "test_service", .kind = &wf_kind_service},
              {.field = "report_service", .kind = &wf_kind_service}},
    .check = check,
    .changed = changed,
};

void wf_provider_secret_set(struct wf_op *op, const Wf__SetProviderSecretCommand *c)
{
    bool set = c->sealed.len > 0;

    if (!wf_need_all_scopes(op, "a provider's secret") ||
        !wf_need_thing(op, &wf_kind_provider, "name", c->name) ||
        !wf_need_range(op, "sealed", c->sealed.len, 0, WF_SECRET_MAX + SEAL_BYTES))
        return;
    wf_db_run(&op->s->db, "UPDATE providers SET sealed = coalesce(?, x'') WHERE name = ?", "bs",
              c->sealed.data, c->sealed.len, c->name);
    wf_marks_drop(&op->s->db, WF_MARK_FAILED, c->name);
    wf_soundings_drop(op, c->name);
    wf_chat_groups_provider_changed(
        op, (Wf__Channel)wf_db_int(&op->s->db, 0, "SELECT channel FROM providers WHERE name = ?",
                                   "s", c->name));
    wf_access_event(op, WF__ACCESS_OBJECT__PROVIDER_SECRET, c->name,
                    set ? WF__ACCESS_ACTION__CREATED : WF__ACCESS_ACTION__REVOKED,
                    WF__ROLE__UNSPECIFIED,
                    wf_arena_printf(op->arena, "%s %s the secret of the provider %s", op->display,
                                    set ? "set" : "removed", c->name));
    vouch(op, WF_GRANT_SECRET, c->name, "its secret");
}

bool wf_need_signature(struct wf_op *op)
{
    const Wf__Signer *by = op->cmd->signer;
    uint8_t hash[WF_HASH_SIZE];

    if (!by)
        return true;
    const Wf__Provider *p =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_provider, by->provider);
    struct wf_bytes sealed = wf_provider_secret(&op->s->db, op->arena, by->provider);
    size_t len = by->secret_hash.len;

    wf_hash_pair(sealed.data, sealed.len, "", 0, hash);
    bool same = len == 0 || (len == sizeof hash && wf_same_secret(op, by->secret_hash.data, hash));
    return (p && !p->disabled && same) ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_PROVIDER_CHANGED, "the provider %s %s",
                     wf_arena_cut(op->arena, by->provider, WF_NAME_MAX),
                     !p            ? "is deleted"
                     : p->disabled ? "is disabled"
                                   : "has another secret by now");
}

struct wf_bytes wf_provider_secret(struct wf_db *db, struct wf_arena *a, const char *name)
{
    struct wf_bytes sealed = {NULL, 0};
    sqlite3_stmt *q = wf_db_query(db, "SELECT sealed FROM providers WHERE name = ?", "s", name);

    if (wf_db_next(db, q) && (sealed.len = (size_t)sqlite3_column_bytes(q, 0)) > 0)
        sealed.data = wf_arena_copy(a, sqlite3_column_blob(q, 0), sealed.len);
    wf_db_done(q);
    return sealed;
}

bool wf_failed_lately(const struct wf_op *op, wf_unix_ms mark)
{
    return mark <= op->time && mark > op->time - WF_FAILED_MS;
}

const Wf__Provider *wf_provider_next(struct wf_db *db, struct wf_arena *a, Wf__Channel channel,
                                     const char *after)
{
    const char *name = wf_rows_text(
        db, a,
        wf_db_query(db, "SELECT name FROM providers WHERE name > ? AND channel = ? ORDER BY name",
                    "si", after, (int64_t)channel));

    return name ? (void *)wf_thing_find(db, a, &wf_kind_provider, name) : NULL;
}

size_t wf_providers_of(struct wf_op *op, Wf__Channel channel,
                       struct wf_way_provider out[WF_PROVIDERS_MAX])
{
    struct wf_db *db = &op->s->db;
    size_t n = 0;
    sqlite3_stmt *q = wf_db_query(db, "SELECT name FROM providers WHERE channel = ? ORDER BY name",
                                  "i", (int64_t)channel);

    while (n < WF_PROVIDERS_MAX && wf_db_next(db, q)) {
        const char *name = wf_db_text(q, 0);
        out[n].m = (Wf__Provider *)wf_thing_find(db, op->arena, &wf_kind_provider, name);
        out[n].failed = wf_failed_lately(op, wf_mark(db, WF_MARK_FAILED, name, "")) ||
                        wf_soundings_doubt(op, name);
        out[n].wait_ms = 0;
        n += out[n].m != NULL;
    }
    wf_db_done(q);
    return n;
}
