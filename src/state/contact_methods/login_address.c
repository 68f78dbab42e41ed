// SPDX-License-Identifier: Apache-2.0
#include "state/contact_methods/login_address.h"

#include "state/auth/grants.h"
#include "state/auth/login_email.h"
#include "state/core/actors.h"
#include "state/core/db/schema.h"
#include "state/outbox/outbox.h"

const Wf__Contact *wf_login_address(struct wf_db *db, struct wf_arena *a, const char *user)
{
    if (wf_schema_version(db) < WF_SCHEMA_8 || wf_user_is_deactivated(db, user))
        return NULL;
    struct wf_login_email email = wf_login_email_of(db, a, user);
    if (!*email.address || wf_orphaned(db, email.grant) ||
        !wf_db_int(db, 0, "SELECT 1 FROM providers WHERE channel = ?", "i",
                   (int64_t)WF__CHANNEL__EMAIL))
        return NULL;
    Wf__Contact *c = WF_NEW(a, Wf__Contact, wf__contact__init);
    c->user = user;
    c->channel = WF__CHANNEL__EMAIL;
    c->address = email.address;
    return c;
}

Wf__Page *wf_outbox_new_for_address(struct wf_op *op, const Wf__Contact *to, Wf__PageKind kind)
{
    Wf__Page *p = wf_outbox_new(op, to, kind);

    if (!*to->id)
        p->login_email = to->address;
    return p;
}
