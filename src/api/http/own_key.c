// SPDX-License-Identifier: Apache-2.0
#include "api/http/own_key.h"

#include <glib.h>
#include <string.h>

#include "base/hash.h"
#include "inbound/intake/key_mask.h"
#include "state/paging.h"
#include "query/alerts/lookups.h"

static const char *mask_name(const struct wf_intake *in, struct wf_state_reader *r,
                             const char *name, bool heartbeat)
{
    const char *masked = wf_key_mask_text(in->arena, in->routing_key, name);
    uint8_t hash[WF_HASH_SIZE];

    if (masked == name)
        return name;
    wf_hash_pair(in->routing_key, strlen(in->routing_key), "", 0, hash);
    bool exists = heartbeat ? wf_lookup_has_heartbeat(r, in->arena, name)
                            : wf_lookup_has_open_alert(r, in->arena, hash, name);
    return exists ? name : masked;
}

void wf_own_key_mask_items(struct wf_intake *in, struct wf_state_reader *r)
{
    for (size_t i = 0; i < in->n_items; i++) {
        Wf__IntakeItem *item = in->items[i];
        const char *name = item->signal->key;
        bool ping = item->action == WF__INTAKE_ACTION__PING ||
                    item->action == WF__INTAKE_ACTION__PING_FAILED ||
                    item->action == WF__INTAKE_ACTION__PING_STARTED;
        item->signal->key = "";
        wf_key_mask_message(in->arena, in->routing_key, &item->base);
        item->signal->key = mask_name(in, r, name, ping);
    }
}

void wf_own_key_mask_edit(const struct wf_intake *in, struct wf_state_reader *r,
                          Wf__AlertEditCommand *c)
{
    const char *alias = mask_name(in, r, c->alias, false);

    wf_key_mask_message(in->arena, in->routing_key, &c->base);
    c->alias = alias;
}

void wf_own_key_mask_error(const struct wf_intake *in, struct wf_err *err)
{
    const char *masked =
        in->routing_key ? wf_key_mask_text(in->arena, in->routing_key, err->msg) : err->msg;

    if (masked != err->msg)
        g_strlcpy(err->msg, masked, sizeof err->msg);
}
