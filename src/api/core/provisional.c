// SPDX-License-Identifier: Apache-2.0
#include "api/core/provisional.h"

#include <glib.h>
#include <string.h>

#include "api/core/spooling.h"
#include "proto/fields.h"
#include "state/login.h"

// A provisional secret is the prefix and a random text, then a dot and the signature.
enum { SIGNED_LENGTH = sizeof WF_PROVISIONAL_PREFIX - 1 + WF_SECRET_TEXT };

bool wf_is_provisional_secret(const void *secret, size_t len)
{
    size_t prefix = strlen(WF_PROVISIONAL_PREFIX);

    return len > prefix && memcmp(secret, WF_PROVISIONAL_PREFIX, prefix) == 0;
}

void wf_provisional_bind(const char *node, uint8_t hash[WF_HASH_SIZE])
{
    static const char purpose[] = "provisional"; // with its NUL, which no bearer token has
    struct wf_hash h;

    wf_hash_init(&h);
    wf_hash_update(&h, purpose, sizeof purpose);
    wf_hash_update(&h, hash, WF_HASH_SIZE);
    wf_hash_update(&h, node, strlen(node));
    wf_hash_final(&h, hash);
}

static char *text_to_sign(const char *secret, const char *node)
{
    return g_strdup_printf("login %.*s %s", SIGNED_LENGTH, secret, node);
}

bool wf_login_secret_draw(const char *purpose, const struct wf_api *api, bool provisional,
                          char secret[WF_LOGIN_SECRET_SIZE], uint8_t hash[WF_HASH_SIZE])
{
    if (!wf_secret_draw(stpcpy(secret, provisional ? WF_PROVISIONAL_PREFIX : "")))
        return false;
    if (!provisional) {
        wf_token_stamp(api->o.pager_key, secret);
    } else if (api->o.pager_key) {
        g_autofree char *text = text_to_sign(secret, api->o.node);
        secret[SIGNED_LENGTH] = '.';
        wf_page_token(api->o.pager_key, 1, text, secret + SIGNED_LENGTH + 1);
    }
    wf_secret_hash(purpose, secret, strlen(secret), hash);
    if (provisional)
        wf_provisional_bind(api->o.node, hash);
    return true;
}

bool wf_provisional_is_from(const struct wf_api *api, struct wf_bytes secret, const char *member)
{
    if (!wf_is_provisional_secret(secret.data, secret.len) || secret.len >= WF_LOGIN_SECRET_SIZE)
        return false;
    g_autofree char *copy = g_strndup((const char *)secret.data, secret.len);
    if (strlen(copy) <= SIGNED_LENGTH || copy[SIGNED_LENGTH] != '.')
        return false;
    g_autofree char *text = text_to_sign(copy, member);
    return wf_lasting_token_ok(api->o.pager_key, copy + SIGNED_LENGTH + 1, text);
}

bool wf_spools_logins(const struct wf_api *api)
{
    const struct wf_board *board = api->o.port->board;
    struct wf_view view;

    if (!wf_quorum_is_lost(api) || !wf_spool_stranded(api) || board->shut_out)
        return false;
    wf_board_view(api->o.port->board, &view);
    // A node that has fallen back to an older state has forgotten revocations that it once knew.
    return !view.fenced && !view.fell_back;
}

bool wf_offers_provisional_logins(struct wf_api *api, struct wf_arena *a)
{
    return wf_spools_logins(api) && wf_state_has_provisional_logins(api->reader, a);
}

bool wf_spools_login_link(const struct wf_api *api, int command_case,
                          const ProtobufCMessage *request)
{
    return command_case == WF__COMMAND__REQUEST_CREATE_SESSION &&
           wf_field_flag(request, "without_quorum") && wf_spools_logins(api);
}

static int fail_for_now(struct wf_err *err)
{
    return wf_fail_reason(err, WF_UNAVAILABLE, WF_WHY_BEHIND,
                          "this server is checking the provisional session: try again in a moment");
}

int wf_provisional_token(struct wf_api *api, const uint8_t hash[WF_HASH_SIZE],
                         struct wf_principal *out, struct wf_err *err)
{
    wf_unix_ms now = wf_api_expiry_time(api);
    int merged = wf_state_token(api->reader, hash, now, out, err);
    bool holds = api->o.spool && wf_gasp_holds(api->o.gasp);

    // The spool may have a logout, or the use of a link.
    if (!api->o.spool || (merged != WF_NOT_FOUND && (merged != WF_OK || !holds)))
        return merged;
    struct wf_state_reader *copy = wf_gasp_borrow(api->o.gasp);
    if (!copy)
        return holds ? fail_for_now(err) : merged;
    struct wf_principal spooled;
    int rc = wf_state_token(copy, hash, now, &spooled, err);
    wf_gasp_give_back(api->o.gasp);
    if (rc != WF_OK || merged == WF_OK)
        return rc;
    if (!wf_quorum_is_lost(api))
        return fail_for_now(err);
    *out = spooled;
    return WF_OK;
}
