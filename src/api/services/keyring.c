// SPDX-License-Identifier: Apache-2.0
#include "api/services/keyring.h"

#include <openssl/crypto.h>
#include <stdio.h>

#include "api/core/context.h"
#include "api/core/visit.h"
#include "api/core/write.h"
#include "api/services/rules.h"
#include "delivery/notify/key_files.h"
#include "proto/wire.h"
#include "state/members/key_rotation.h"

enum { STATUS_DELAY_MS = 10000 }; // until every member has reported its switch to the others

void wf_rotate_key(struct wf_api *api, struct wf_call *call, const struct wf_principal *who)
{
    if (!api->o.pager_key)
        wf_call_refuse(call, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                       "server %s has no encryption key to rotate: set pager.key_file, or use "
                       "another server",
                       api->o.node);
    else
        wf_write(api, call, wf_rule_find(wf_call_method(call)->path), who);
}

// --- handing out keys ---

// Only keys that this node's state lists are handed out. A state that lists a key also has every removal
// and revocation before that key's rotation, even if the node is far behind.
static int print_listed_keys(struct wf_api *api, struct wf_buf *out, struct wf_err *err)
{
    const struct wf_pager_key *keyring = api->o.pager_key;
    struct wf_key_rotation rotation;
    int rc = wf_state_key_rotation(api->reader, api->o.node, wf_api_time(api), &rotation, err);
    for (size_t i = 0; rc == WF_OK && keyring && i < rotation.n_keys; i++) {
        int found = wf_pager_key_find(keyring, rotation.keys[i].id);
        if (found >= 0)
            wf_key_print(&keyring->keys[found], out);
    }
    return rc;
}

static bool may_have_keys(const struct wf_api *api, const struct wf_identity *peer)
{
    return peer->kind == WF_ID_NODE && wf_state_knows_member(api->reader, peer->name) &&
           wf_state_read_shut_out_at(api->reader, peer->name, peer->serial, peer->begins) == 0;
}

void wf_on_keyring(void *ctx, struct wf_request *r, const char *const *parts)
{
    enum { KEYS_FIELD = 1 };
    struct wf_api *api = ctx;
    WF_SCOPED_BUF(keys, WF_KEYRING_TEXT_MAX);
    struct wf_err err;
    (void)parts;
    wf_buf_reset(&api->scratch);
    // The peer is checked last, so that the check sees a state at least as new as the list of keys.
    int rc = print_listed_keys(api, &keys, &err);
    if (!may_have_keys(api, wf_request_peer(r)))
        rc = wf_fail(&err, WF_PERMISSION_DENIED, "this path is for members of the cluster");
    if (rc == WF_OK && keys.len > 0 &&
        wf_wire_put_bytes(&api->scratch, KEYS_FIELD, keys.data, keys.len) != WF_OK)
        rc = wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
    if (rc == WF_OK)
        wf_visit_reply(api, r, 200, "application/proto");
    else
        wf_request_reply_text(r, wf_http_status(rc), err.msg);
    if (keys.len > 0)
        OPENSSL_cleanse(keys.data, keys.len);
}

// --- the warning ---

// Before the first rotation, the odd member is the one whose key the fewest others have.
static const struct wf_member_status *find_minority(const struct wf_node_status *s, uint32_t next)
{
    const struct wf_member_status *told[WF_MEMBERS_MAX], *odd = NULL;
    unsigned n = 0;
    for (unsigned i = 0; i < s->n; i++)
        if (*s->members[i].version && (next == 0 || s->members[i].pager_key != next))
            told[n++] = &s->members[i];
    for (unsigned i = 0, fewest = n; i < n; i++) {
        unsigned same = 0;
        for (unsigned j = 0; j < n; j++)
            same += told[j]->pager_key == told[i]->pager_key;
        same = same < n && !told[i]->pager_key ? 0 : same;
        if (same < fewest) {
            fewest = same;
            odd = told[i];
        }
    }
    return odd;
}

// A member may have applied the switch to the next key before this node has. A member that is down has its
// own warning, and fetches the key when it returns.
static const struct wf_member_status *find_outdated(const struct wf_node_status *s,
                                                    uint32_t current, uint32_t next)
{
    for (const struct wf_member_status *m = s->members; m < s->members + s->n; m++)
        if (*m->version && (m->connected || m->member.id == s->self.id) &&
            m->member.role != WF_SPARE && m->pager_key != current &&
            (next == 0 || m->pager_key != next))
            return m;
    return NULL;
}

const char *wf_warn_of_key(const struct wf_api *api, const struct wf_node_status *s, char *text,
                           size_t size)
{
    struct wf_key_rotation rotation;
    wf_unix_ms now = wf_api_time(api);
    if (wf_state_key_rotation(api->reader, api->o.node, now, &rotation, NULL) != WF_OK)
        return NULL;
    uint32_t next = wf_key_number(rotation.next);
    const struct wf_member_status *odd = NULL;
    if (!*rotation.current)
        odd = find_minority(s, next);
    else if (now - rotation.switched_at >= STATUS_DELAY_MS)
        odd = find_outdated(s, wf_key_number(rotation.current), next);
    if (odd && *rotation.current && odd->pager_key)
        snprintf(text, size,
                 "%s lacks the current encryption key, and may be unable to page: its log says why "
                 "it cannot fetch the key (docs/operate/encryption-key.md)",
                 odd->member.name);
    else if (odd)
        snprintf(text, size,
                 "%s has %s encryption key, and may be unable to page: give it the others' "
                 "pager.key, and restart it",
                 odd->member.name, odd->pager_key ? "another" : "no");
    return odd ? odd->member.name : NULL;
}
