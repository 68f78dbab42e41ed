// SPDX-License-Identifier: Apache-2.0
#include "state/accounts/namesakes.h"

#include "base/limits/delivery.h"
#include "proto/time.h"
#include "state/accounts/offboarding_record.h"
#include "state/auth/grants.h"
#include "state/contact_methods/contacts.h"
#include "state/core/events/events.h"
#include "state/core/refuse.h"

static bool was_added_since(struct wf_op *op, const Wf__Contact *c, wf_unix_ms since)
{
    const Wf__Event *e = wf_event_read(&op->s->db, op->arena, (uint64_t)wf_contact_number(c->id));

    return e && wf_timestamp_ms(e->at) >= since;
}

void wf_namesake_disable_contacts(struct wf_op *op, const char *user, wf_unix_ms since)
{
    struct wf_db *db = &op->s->db;
    const char *display = op->display;
    Wf__Contact *all[WF_CONTACTS_MAX];
    const Wf__Contact *kept[WF_CONTACTS_MAX], *suspect[WF_CONTACTS_MAX];
    size_t n_kept = 0, n_suspect = 0;

    for (size_t i = 0, n = wf_contacts_of(db, op->arena, user, all); i < n; i++)
        if (wf_orphaned(db, all[i]->id) && was_added_since(op, all[i], since))
            suspect[n_suspect++] = all[i];
        else
            kept[n_kept++] = all[i];
    if (n_kept == 0 || !wf_contacts_have_rule(kept, n_kept, WF__URGENCY__HIGH))
        return;
    for (size_t i = 0; i < n_suspect && wf_fits(op); i++) {
        Wf__UpdateContactRequest update = WF__UPDATE_CONTACT_REQUEST__INIT;
        Wf__Contact change = WF__CONTACT__INIT;
        update.contact = &change;
        change.id = suspect[i]->id;
        change.disabled = true;
        wf_contact_update(op, &update);
        op->display = display; // the update appends "(admin)"
    }
}

// The record of the first offboarding lasts only if the account has no contact methods. If an admin has undone that
// offboarding, the new record has them all, but a restore skips the suspended ones.
void wf_namesake_disown_contacts(struct wf_op *op, const char *user)
{
    struct wf_db *db = &op->s->db;

    if (wf_offboarded_account(db, op->arena, user))
        wf_contacts_drop(op, user);
    else
        wf_db_run(db,
                  "UPDATE grants SET cut = 1, orphan = 1 WHERE owner = ?1 AND +maker = ?1 AND kind "
                  "= ?2 AND NOT gone",
                  "si", user, (int64_t)WF_GRANT_CONTACT);
}
