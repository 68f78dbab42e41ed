// SPDX-License-Identifier: Apache-2.0
#include "api/core/provisional.h"

#include <string.h>

#include "api/core/spooling.h"
#include "state/login.h"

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

bool wf_login_secret_draw(const char *purpose, const char *node, char secret[WF_LOGIN_SECRET_SIZE],
                          uint8_t hash[WF_HASH_SIZE])
{
    if (!wf_secret_draw(stpcpy(secret, node ? WF_PROVISIONAL_PREFIX : "")))
        return false;
    wf_secret_hash(purpose, secret, strlen(secret), hash);
    if (node)
        wf_provisional_bind(node, hash);
    return true;
}

bool wf_spools_logins(const struct wf_api *api)
{
    const struct wf_board *board = api->o.port->board;
    struct wf_view view;

    if (!wf_quorum_is_lost(api) || !wf_spool_stranded(api) || board->shut_out)
        return false;
    wf_board_view(api->o.port->board, &view);
    // A node that has fallen back to an older state has forgotten revocations that it once knew.
    return board->schema >= WF_SCHEMA_7 && !view.fenced && !view.fell_back;
}

bool wf_offers_provisional_logins(struct wf_api *api, struct wf_arena *a)
{
    return wf_spools_logins(api) && wf_state_has_provisional_logins(api->reader, a);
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
