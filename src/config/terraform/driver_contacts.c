// SPDX-License-Identifier: Apache-2.0
// Contact methods and login addresses. As with `watchfire apply`, a contact method is only proposed,
// and its user confirms it. One resource follows it through both stages, by channel and address.
#include <string.h>

#include "base/text/host.h"
#include "config/terraform/drivers.h"
#include "config/terraform/lifecycle.h"

static json_t *read_account(struct wf_tf_op *op, const json_t *state)
{
    const json_t *response = wf_tf_call_if_found(
        op, "AccountService/ListAccounts", json_pack("{ss}", "user", wf_tf_text(state, "user")));
    return json_array_get(json_object_get(response, "accounts"), 0);
}

// Returns the position of a canonical contact method, or the list's size.
static size_t position_in(const json_t *list, const json_t *contact)
{
    size_t i = 0;
    for (const json_t *c; (c = json_array_get(list, i)); i++)
        if (strcmp(wf_tf_text(c, "channel"), wf_tf_text(contact, "channel")) == 0 &&
            strcmp(wf_tf_text(c, "address"), wf_tf_text(contact, "address")) == 0)
            break;
    return i;
}

static json_t *find_in(const json_t *account, const char *list_name, const json_t *contact)
{
    const json_t *list = json_object_get(account, list_name);
    return json_array_get(list, position_in(list, contact));
}

static json_t *identified(json_t *c)
{
    json_object_set_new(c, "id",
                        json_sprintf("%s/%s/%s", wf_tf_text(c, "user"), wf_tf_text(c, "channel"),
                                     wf_tf_text(c, "address")));
    return c;
}

// A viewer gets other users' accounts without their addresses, which must not look like a deletion.
static void require_addresses(struct wf_tf_op *op)
{
    const json_t *caller = wf_tf_call(op, "AccessService/WhoAmI", json_object());
    if (strcmp(wf_tf_text(json_object_get(caller, "actor"), "role"), "viewer") == 0)
        wf_tf_error(op, "",
                    "A viewer cannot read other users' addresses. Use an admin's token, or plan "
                    "with -refresh=false.");
}

static json_t *read_contact(struct wf_tf_op *op, json_t *state)
{
    const json_t *wanted = wf_tf_canonical(op, state), *account = read_account(op, state);
    json_t *stored = find_in(account, "contacts", wanted);
    if (!stored)
        stored = find_in(account, "proposed_contacts", wanted);
    if (!stored && account)
        require_addresses(op);
    if (!wf_tf_flag(stored, "own_rules")) // its rules are a copy of the user's defaults
        json_object_del(stored, "rules");
    return identified(stored);
}

// Writes or removes one proposal, and keeps the user's others. If the user already has the contact
// method, returns it instead.
static json_t *edit_proposal(struct wf_tf_op *op, json_t *contact, bool remove)
{
    g_mutex_lock(&op->provider->proposals);
    const json_t *account = read_account(op, contact);
    json_t *confirmed = find_in(account, "contacts", contact), *list = wf_tf_keep(op, json_array());
    if (!op->recorded) // a reviewer gets them without their addresses
        json_array_extend(list, json_object_get(account, "proposed_contacts"));
    size_t position = position_in(list, contact);
    bool was_proposed = json_array_remove(list, position) == 0;
    if (!remove)
        json_array_insert(list, position, contact);
    if (remove ? was_proposed : !confirmed)
        wf_tf_call(op, "AccountService/ProposeContacts",
                   json_pack("{sssO}", "user", wf_tf_text(contact, "user"), "contacts", list));
    g_mutex_unlock(&op->provider->proposals);
    return confirmed;
}

static json_t *update_contact(struct wf_tf_op *op, json_t *prior, json_t *planned, json_t *fields)
{
    json_t *contact = wf_tf_canonical(op, planned);
    const json_t *confirmed = edit_proposal(op, contact, false);
    (void)prior;
    if (!confirmed || json_array_size(fields) == 0)
        return planned;
    // Without rules it follows the user's defaults again. Cleared rules would stop its pages.
    for (size_t i = 0; i < json_array_size(fields) && !json_object_get(contact, "rules"); i++)
        if (strcmp(json_string_value(json_array_get(fields, i)), "rules") == 0)
            json_array_set_new(fields, i, json_string("own_rules"));
    wf_tf_set(contact, "id", json_object_get(confirmed, "id"));
    wf_tf_call(op, "ContactService/UpdateContact",
               json_pack("{sOs{sO}}", "contact", contact, "update_mask", "paths", fields));
    return planned;
}

// A contact method that its user has confirmed is taken over, and gets the configured attributes.
static json_t *create_contact(struct wf_tf_op *op, json_t *planned)
{
    json_t *contact = identified(wf_tf_canonical(op, planned));
    json_t *confirmed = edit_proposal(op, contact, false), *fields = wf_tf_keep(op, json_array());
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next) {
        const json_t *value = json_object_get(planned, a->name);
        if (a->field && !(a->flags & WF_TF_REPLACES) && value && !wf_tf_is_unknown(value))
            json_array_append_new(fields, json_string(a->field->name));
    }
    if (confirmed)
        update_contact(op, NULL, planned, fields);
    if (op->failed)
        return NULL;
    if (confirmed)
        return identified(confirmed);
    wf_tf_warn(op, "A contact method is not confirmed yet",
               "It receives no pages until its user confirms it. Send the links with `watchfire "
               "user invite --pending`.");
    return contact;
}

static void remove_contact(struct wf_tf_op *op, json_t *state)
{
    const json_t *confirmed = edit_proposal(op, wf_tf_canonical(op, state), true);
    if (confirmed)
        wf_tf_call_if_found(op, "ContactService/DeleteContact",
                            json_pack("{ss}", "contact_id", wf_tf_text(confirmed, "id")));
}

const struct wf_tf_driver wf_tf_contact_driver = {.read = read_contact,
                                                  .create = create_contact,
                                                  .update = update_contact,
                                                  .remove = remove_contact,
                                                  .import_id = "user/channel/address",
                                                  .overwrites = true};

// --- login addresses ---

static json_t *login_email(struct wf_tf_op *op, const json_t *state, const char *email)
{
    const char *user = wf_tf_text(state, "user");
    return wf_tf_keep(op, json_pack("{ssssss}", "id", user, "user", user, "email", email));
}

static json_t *read_email(struct wf_tf_op *op, json_t *state)
{
    const json_t *account = read_account(op, state);
    const char *email = wf_tf_text(account, "email"), *known = wf_tf_text(state, "email");
    if (account && !*email)
        require_addresses(op);
    if (!*email || wf_tf_flag(account, "email_suspended"))
        return NULL;
    return login_email(op, state,
                       g_ascii_strcasecmp(email, WF_HOST_ASCII(known)) == 0 ? known : email);
}

static json_t *set_email(struct wf_tf_op *op, json_t *planned)
{
    json_t *request = login_email(op, planned, wf_tf_text(planned, "email"));
    return wf_tf_call(op, "AccountService/SetLoginEmail", json_incref(request)) ? request : NULL;
}

static json_t *update_email(struct wf_tf_op *op, json_t *prior, json_t *planned, json_t *fields)
{
    (void)prior, (void)fields;
    return set_email(op, planned);
}

static void remove_email(struct wf_tf_op *op, json_t *state)
{
    wf_tf_call_if_found(op, "AccountService/SetLoginEmail",
                        json_incref(login_email(op, state, "")));
}

const struct wf_tf_driver wf_tf_login_email_driver = {.read = read_email,
                                                      .create = set_email,
                                                      .update = update_email,
                                                      .remove = remove_email,
                                                      .import_id = "user",
                                                      .overwrites = true};
