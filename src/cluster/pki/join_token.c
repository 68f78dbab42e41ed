// SPDX-License-Identifier: Apache-2.0
#include "cluster/pki/join_token.h"

#include <string.h>

#include "base/address.h"
#include "base/hash.h"
#include "base/text/base64.h"
#include "base/text/name.h"
#include "proto/arena.h"
#include "proto/validate.h"

static const char PREFIX[] = "wfj1_";
enum { CHECKSUM_SIZE = 4, CLUSTER_ID_SIZE = 16 };

bool wf_join_token_format(const Wf__JoinToken *token, char out[WF_JOIN_TOKEN_MAX])
{
    uint8_t packed[WF_JOIN_TOKEN_MAX * 2 / 3];
    if (wf__join_token__get_packed_size(token) > sizeof packed - WF_HASH_SIZE)
        return false;
    size_t n = wf__join_token__pack(token, packed);
    wf_hash_pair(packed, n, "", 0, packed + n);
    wf_base64_url(packed, n + CHECKSUM_SIZE, stpcpy(out, PREFIX));
    return true;
}

static const Wf__JoinToken *decode(struct wf_arena *arena, const char *text)
{
    uint8_t packed[WF_BASE64_DECODED_MAX(WF_JOIN_TOKEN_MAX)], hash[WF_HASH_SIZE];
    struct wf_err ignored;
    size_t len = strlen(text);
    long decoded = len < WF_JOIN_TOKEN_MAX ? wf_base64_decode(text, len, packed) : -1;
    if (decoded <= CHECKSUM_SIZE)
        return NULL;
    size_t n = (size_t)decoded - CHECKSUM_SIZE;
    wf_hash_pair(packed, n, "", 0, hash);
    if (memcmp(hash, packed + n, CHECKSUM_SIZE) != 0 ||
        wf_proto_check(&wf__join_token__descriptor, packed, n, sizeof packed, &ignored) != WF_OK)
        return NULL;
    return wf_arena_unpack(arena, &wf__join_token__descriptor, n, packed);
}

const Wf__JoinToken *wf_join_token_parse(struct wf_arena *arena, const char *text,
                                         struct wf_err *err)
{
    uint8_t id[CLUSTER_ID_SIZE];
    bool prefixed = strncmp(text, PREFIX, strlen(PREFIX)) == 0;
    const Wf__JoinToken *t = prefixed ? decode(arena, text + strlen(PREFIX)) : NULL;
    if (t && wf_name_ok(t->name) && wf_name_ok(t->region) && wf_address_ok(t->address, 1) &&
        wf_address_ok(t->issuer, 1) && strlen(t->cluster_id) == 2 * sizeof id &&
        wf_unhex(t->cluster_id, id, sizeof id) == WF_OK && t->ca.len > 0)
        return t;
    wf_fail_reason(
        err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
        "%s: copy the whole token that `watchfire cluster invite` prints, which starts with %s",
        prefixed ? "the join token is incomplete or damaged" : "this is not a join token", PREFIX);
    return NULL;
}
