// SPDX-License-Identifier: Apache-2.0
// The resource kind "customer". affected.h says what an incident does with key customers.
#include <string.h>

#include "base/limits/state.h"
#include "domain/pager/bulletin.h"
#include "domain/pager/delivery/mail_address.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/status_page/site.h"

// A component that was removed from the status page does not keep the customer from being edited.
static void check_components(struct wf_op *op, const Wf__Customer *c, const Wf__Customer *old)
{
    const Wf__Site *site = wf_site_read(&op->s->db, op->arena);

    if (!wf_need_names(op, "components", c->components, c->n_components) || !site)
        return;
    for (size_t i = 0; i < c->n_components; i++)
        if (!old || wf_group_place(old->components, old->n_components, c->components[i]) ==
                        old->n_components)
            wf_need_groups(op, site, "components", &c->components[i], 1);
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Customer *c = (Wf__Customer *)thing;
    const Wf__Customer *old =
        (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_customer, c->name);
    // A redaction leaves an invalid address behind.
    bool new_email =
        *c->contact_email && (!old || strcmp(old->contact_email, c->contact_email) != 0);

    wf_need_line(op, "contact_name", c->contact_name, 0, WF_NAME_MAX);
    if (wf_need_line(op, "contact_email", c->contact_email, 0, WF_NAME_MAX) && new_email &&
        !wf_mail_address_ok(c->contact_email))
        wf_refuse_field(op, WF_WHY_BAD_CONTACT, "contact_email", 0,
                        "\"%s\" is not an email address like sam@example.com", c->contact_email);
    wf_need_line(op, "contact_phone", c->contact_phone, 0, WF_NAME_MAX);
    wf_need_line(op, "notes", c->notes, 0, WF_REASON_MAX);
    check_components(op, c, old);
}

static void changed(struct wf_op *op, const void *before, const void *after)
{
    (void)before, (void)after;
    wf_due_by(op, WF_DUE_CUSTOMERS, "", op->time);
}

const struct wf_kind wf_kind_customer = {
    .service = &wf__customer_service__descriptor,
    .type = &wf__customer__descriptor,
    .names = {{.field = "manager", .on_call = true},
              {.field = "owner_team", .kind = &wf_kind_team}},
    .check = check,
    .changed = changed,
};
