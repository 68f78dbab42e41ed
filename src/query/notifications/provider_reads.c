// SPDX-License-Identifier: Apache-2.0
#include "query/notifications/provider_reads.h"

#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/normalize.h"
#include "proto/arena.h"
#include "state/chat/messages/chat.h"
#include "state/core/resources/display_names.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/contact_methods/contacts.h"
#include "state/contact_methods/devices.h"
#include "state/providers/provider.h"
#include "state/providers/soundings.h"

static int choose_recipient(struct wf_state_reader *r, const char *user, Wf__Delivery *d,
                            struct wf_err *err)
{
    const Wf__Provider *p = d->provider;
    const struct wf_channel_info *info = wf_channel_of(p->channel);
    Wf__Contact *own[WF_CONTACTS_MAX], typed = WF__CONTACT__INIT;
    size_t n = wf_contacts_of(r->db, &r->arena, user, own);

    for (size_t i = 0; i < n; i++)
        if (own[i]->channel == p->channel &&
            (!*d->address || strcmp(d->address, own[i]->address) == 0)) {
            d->address = own[i]->address;
            d->subscription = wf_device_read(r->db, &r->arena, wf_contact_number(own[i]->id));
            return WF_OK;
        }
    if (p->channel == WF__CHANNEL__WEB_PUSH)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_CONTACT,
                              "address: a test needs one of your devices; enable push "
                              "notifications in your profile first");
    if (!*d->address) {
        d->address = info->per_webhook ? p->name : p->chat_channel;
        return *d->address
                   ? WF_OK
                   : wf_fail_reason(
                         err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                         "address: you have no %s contact method, so enter a recipient such as %s",
                         info->label, info->example);
    }
    typed.channel = p->channel;
    typed.address = d->address;
    wf_normalize(&typed.base, &r->arena);
    d->address = typed.address;
    if (strlen(d->address) > WF_CONTACT_ADDRESS_MAX ||
        (!info->has_places && !info->valid(d->address)))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_CONTACT,
                              "address: a recipient for %s looks like %s", info->label,
                              info->example);
    return WF_OK;
}

int wf_state_test_delivery(struct wf_state_reader *r, const Wf__TestProviderRequest *q,
                           const char *user, Wf__Delivery **out, struct wf_err *err)
{
    bool begun = wf_reader_begin(r);
    struct wf_arena *a = &r->arena;
    Wf__Delivery *d = *out = wf_arena_message(a, &wf__delivery__descriptor);
    Wf__Attempt *attempt = wf_arena_message(a, &wf__attempt__descriptor);
    struct wf_bytes sealed = wf_provider_secret(r->db, a, q->name);

    d->provider = (void *)wf_thing_find(r->db, a, &wf_kind_provider, q->name);
    if (!d->provider)
        return wf_reader_end(r, begun,
                             wf_fail(err, WF_NOT_FOUND, "provider \"%s\" does not exist",
                                     wf_arena_cut(a, q->name, WF_NAME_MAX)),
                             err);
    d->sealed_secret = (ProtobufCBinaryData){sealed.len, (uint8_t *)(uintptr_t)sealed.data};
    d->address = q->address;
    d->first_sms = d->provider->channel == WF__CHANNEL__SMS; // the number may be anybody's
    d->page = wf_arena_message(a, &wf__page__descriptor);
    d->page->kind = WF__PAGE_KIND__SYNTHETIC; // not urgent: nobody could stop it ringing
    d->page->channel = d->provider->channel;
    d->page->user = user;
    d->page->text = wf_arena_printf(a, "Watchfire test from %s: the provider %s works",
                                    wf_display_name_of(r->db, a, "user", user),
                                    wf_display_name_of(r->db, a, "provider", q->name));
    d->page->attempts = wf_arena_grow(a, NULL, d->page->n_attempts++, attempt);
    attempt->provider = d->provider->name;
    int rc = choose_recipient(r, user, d, err);
    wf_chat_locate(r->db, a, d);
    return wf_reader_end(r, begun, rc, err);
}

bool wf_state_next_polled(struct wf_state_reader *r, Wf__Channel channel, const char *after,
                          const char *leader, const char *node, struct wf_polled_provider *out)
{
    bool begun = wf_reader_begin(r), leader_fails = false;
    Wf__Provider *p = (void *)(uintptr_t)wf_provider_next(r->db, &r->arena, channel, after);
    const char *healthy = leader;
    Wf__Sounding **checks = NULL;
    struct wf_err err;

    *out = (struct wf_polled_provider){.provider = p};
    for (size_t i = p ? wf_soundings_read(r, &p, 1, &checks) : 0; i-- > 0;) {
        if (checks[i]->state == WF__SOUNDING_STATE__GOOD && strcmp(checks[i]->node, node) == 0)
            out->check = checks[i];
        if (checks[i]->state == WF__SOUNDING_STATE__GOOD)
            healthy = checks[i]->node;
        else if (checks[i]->state != WF__SOUNDING_STATE__UNKNOWN)
            leader_fails |= strcmp(checks[i]->node, leader) == 0;
    }
    out->poller = leader_fails ? healthy : leader;
    return wf_reader_end(r, begun, WF_OK, &err) == WF_OK && p;
}

bool wf_state_provider_delivers(struct wf_state_reader *r, const char *provider)
{
    struct wf_err err;
    bool delivers = wf_db_int(
        r->db, 0, "SELECT succeeded_at > 0 AND NOT failing FROM conditions WHERE provider = ?", "s",
        provider);

    return wf_reader_finish(r, WF_OK, &err) == WF_OK && delivers;
}
