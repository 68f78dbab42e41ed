// SPDX-License-Identifier: Apache-2.0
#include "state/contact_methods/devices.h"

#include "domain/pager/delivery/contact.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"

bool wf_need_device(struct wf_op *op, Wf__Channel channel, const Wf__PushSubscription *s)
{
    if (channel != WF__CHANNEL__WEB_PUSH)
        return !s || wf_refuse_field(op, WF_WHY_BAD_CONTACT, "subscription", 0,
                                     "only a contact for web push has a subscription");
    if (!s)
        return wf_refuse_field(op, WF_WHY_REQUIRED, "subscription", 0,
                               "a device is added in its own browser: open /me in the console "
                               "there, and choose \"Page this device\"");
    if (wf_need_line(op, "subscription.endpoint", s->endpoint, 1, WF_URL_MAX) &&
        wf_push_origin(s->endpoint) == 0)
        wf_refuse_field(op, WF_WHY_BAD_URL, "subscription.endpoint", 0,
                        "an endpoint looks like https://push.example.com/path");
    if (s->p256dh.len != WF_PUSH_KEY_SIZE || s->auth.len != WF_PUSH_AUTH_SIZE)
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "subscription", 0,
                        "p256dh has %d bytes, and auth has %d", WF_PUSH_KEY_SIZE,
                        WF_PUSH_AUTH_SIZE);
    return wf_fits(op);
}

void wf_device_set(struct wf_op *op, int64_t contact, const Wf__PushSubscription *s)
{
    Wf__PushSubscription known = WF__PUSH_SUBSCRIPTION__INIT; // unknown fields have no limit

    if (!s) {
        wf_db_run(&op->s->db, "DELETE FROM devices WHERE contact = ?", "i", contact);
        return;
    }
    known.endpoint = s->endpoint;
    known.p256dh = s->p256dh;
    known.auth = s->auth;
    struct wf_bytes doc = wf_row_pack(op->arena, &known.base);
    wf_db_run(&op->s->db, "REPLACE INTO devices VALUES(?, ?)", "ib", contact, doc.data, doc.len);
}

Wf__PushSubscription *wf_device_read(struct wf_db *db, struct wf_arena *a, int64_t contact)
{
    return wf_rows_doc(db, a, &wf__push_subscription__descriptor,
                       wf_db_query(db, "SELECT doc FROM devices WHERE contact = ?", "i", contact));
}
