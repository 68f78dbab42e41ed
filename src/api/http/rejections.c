// SPDX-License-Identifier: Apache-2.0
#include "api/http/rejections.h"

#include <string.h>

#include "api/core/write.h"
#include "api/doctor/traffic_checks.h"
#include "base/text/utf8.h"
#include "proto/time.h"

static struct wf_rejection *slot_for(struct wf_rejections *all, uint64_t sender, wf_mono_ns now)
{
    struct wf_rejection *unused = NULL;
    for (struct wf_rejection *s = all->slots; s < all->slots + WF_REJECTIONS_MAX; s++) {
        if (s->sender == sender)
            return s;
        if (!s->pending && !s->proposed && s->not_before <= now)
            unused = s;
    }
    if (unused)
        *unused = (struct wf_rejection){.sender = sender};
    return unused;
}

void wf_rejections_note(struct wf_rejections *all, struct wf_api *api, uint64_t sender,
                        const char *route, int status, bool has_alerts, const struct wf_err *err)
{
    struct wf_rejection *s = slot_for(all, sender, wf_api_now(api));
    if (!s)
        return;
    s->has_alerts = has_alerts || (s->has_alerts && (s->pending || s->proposed));
    s->count++;
    s->at = wf_api_time(api);
    s->route = route;
    s->status = status;
    s->pending = true;
    wf_utf8_copy(s->message, sizeof s->message, err->msg);
}

void wf_rejections_count(struct wf_rejections *all, struct wf_api *api, enum wf_streak_kind kind,
                         const char *name, uint32_t count)
{
    uint8_t hash[WF_HASH_SIZE];
    uint64_t id;
    // Members of an unsupported release may not know the kind.
    if (count == 0 || api->o.port->board->schema < WF_SCHEMA_SUPPORTED ||
        !wf_state_streak_needs_report(api->reader, kind, name,
                                      wf_traffic_clock(api, wf_api_time(api))))
        return;
    wf_hash_pair(&kind, sizeof kind, name, strlen(name), hash);
    memcpy(&id, hash, sizeof id);
    struct wf_rejection *s = slot_for(all, id, wf_api_now(api));
    if (!s)
        return;
    s->kind = kind;
    s->count += count;
    s->not_before = 0; // a late report could follow the success that has ended the streak
    s->pending = true;
    wf_utf8_copy(s->message, sizeof s->message, name);
}

static void finish(struct wf_rejections *all, bool failed)
{
    for (struct wf_rejection *s = all->slots; s < all->slots + WF_REJECTIONS_MAX; s++) {
        s->pending = s->pending || (failed && s->proposed);
        s->proposed = false;
    }
    all->proposing = false;
}

static void on_result(struct wf_ask *ask)
{
    finish(ask->user, ask->err != NULL);
    wf_ask_free(ask);
}

// The messages for one slot.
struct rejection_entry {
    Wf__KeyRejection key;
    Wf__RejectedRequest request;
    Google__Protobuf__Timestamp at;
};

static Wf__KeyRejection *fill(struct rejection_entry *e, struct wf_rejection *s, const char *node)
{
    wf__key_rejection__init(&e->key);
    e->key.count = s->count > 0 ? s->count : 1; // 0: a failed proposal is repeated
    s->count = 0;
    if (s->kind) {
        e->key.streak_kind = s->kind;
        e->key.streak_name = s->message;
        return &e->key;
    }
    wf__rejected_request__init(&e->request);
    wf_timestamp_init(&e->at, s->at);
    e->request.at = &e->at;
    e->request.status = (uint32_t)s->status;
    e->request.message = s->message;
    e->request.route = s->route;
    e->request.node = node;
    e->key.hash_prefix = (ProtobufCBinaryData){sizeof s->sender, (uint8_t *)&s->sender};
    e->key.request = &e->request;
    e->key.no_alerts = !s->has_alerts;
    return &e->key;
}

void wf_rejections_flush(struct wf_rejections *all, struct wf_api *api)
{
    struct rejection_entry entries[WF_REJECTIONS_MAX];
    Wf__KeyRejection *list[WF_REJECTIONS_MAX];
    Wf__RejectionsCommand request = WF__REJECTIONS_COMMAND__INIT;
    struct wf_command command;
    char id[WF_ASSIGNED_ID_SIZE];
    wf_mono_ns now = wf_api_now(api);
    if (all->proposing)
        return;
    request.rejections = list;
    for (size_t i = 0; i < WF_REJECTIONS_MAX; i++) {
        struct wf_rejection *s = &all->slots[i];
        if (!s->pending || s->not_before > now)
            continue;
        s->pending = false;
        s->proposed = true;
        s->not_before = now + (wf_mono_ns)WF_REJECTION_INTERVAL_MS * 1000000;
        list[request.n_rejections++] = fill(&entries[i], s, api->o.node);
    }
    if (request.n_rejections == 0)
        return;
    wf_command_by_node(&command, api->o.node, wf_assign_id(api, id),
                       WF__COMMAND__REQUEST_REJECTIONS, &request);
    all->proposing = true;
    if (wf_port_ask(api->o.port, wf_ask_command(&command, on_result, all)) != WF_OK)
        finish(all, true);
}
