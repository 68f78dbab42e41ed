// SPDX-License-Identifier: Apache-2.0
// The section "contacts" of `watchfire apply`. It is validated with the change set (code_send.h), and
// sent after it. Contact methods are only proposed, and each person confirms their own.
#include "cli/admin/code.h"
#include "cli/core/output/wrap.h"
#include "config/code/setup.h"
#include "watchfire/v1/account.pb-c.h"

// Adds the user to *pending if there is something to confirm. Returns a wf_client_code.
static int propose(struct wf_cli *cli, const Wf__UserContacts *m, unsigned *pending,
                   struct wf_client_error *err)
{
    Wf__ProposeContactsRequest contacts = WF__PROPOSE_CONTACTS_REQUEST__INIT;
    Wf__SetLoginEmailRequest email = WF__SET_LOGIN_EMAIL_REQUEST__INIT;
    ProtobufCMessage *proposed = NULL, *set = NULL;
    int rc = WF_CLIENT_OK;
    contacts.user = email.user = m->name;
    contacts.contacts = m->methods;
    contacts.n_contacts = m->n_methods;
    email.email = m->login_email;
    if (m->n_methods > 0)
        rc = wf_client_call(cli->client, "/watchfire.v1.AccountService/ProposeContacts",
                            &contacts.base, &proposed, NULL, err);
    *pending += proposed && ((Wf__ProposeContactsResponse *)proposed)->n_contacts > 0;
    if (rc == WF_CLIENT_OK && *m->login_email)
        rc = wf_client_call(cli->client, "/watchfire.v1.AccountService/SetLoginEmail", &email.base,
                            &set, NULL, err);
    protobuf_c_message_free_unpacked(proposed, NULL);
    protobuf_c_message_free_unpacked(set, NULL);
    return rc;
}

int wf_cli_propose_contacts(struct wf_cli *cli, const struct wf_setup *files, bool confirmed)
{
    const GPtrArray *items = wf_setup_section(files, &wf__user_contacts__descriptor)->items;
    int code = WF_CLI_EXIT_OK;
    unsigned pending = 0;
    struct wf_progress bar;
    if (items->len > 0 && !confirmed)
        wf_cli_aside(
            cli, "the section contacts was skipped: apply with -y to propose its contact methods");
    if (!confirmed)
        return code;
    wf_cli_progress(cli, &bar, "Proposing contact methods");
    for (unsigned i = 0; i < items->len && code != WF_CLI_EXIT_UNREACHABLE; i++) {
        const struct wf_item *item = items->pdata[i];
        struct wf_client_error err = WF_CLIENT_ERROR_INIT;
        wf_progress_step(&bar, i, items->len, wf_clock_mono_ns());
        if (propose(cli, (const Wf__UserContacts *)item->m, &pending, &err) == WF_CLIENT_OK)
            continue;
        g_autofree char *where =
            item->file ? g_strdup_printf("%s:%u: the entry for %s failed:", item->file, item->line,
                                         item->name)
                       : g_strdup_printf("the contact details of %s were refused:", item->name);
        wf_progress_end(&bar);
        wf_cli_put_clean(cli->err, "", where, cli->width_err);
        code = wf_cli_report_call(cli, &err, NULL);
        wf_client_error_clear(&err);
    }
    wf_progress_end(&bar);
    if (pending > 0 && !cli->quiet)
        fprintf(
            cli->err,
            "%u %s contact methods to confirm. Send the links: watchfire user invite --pending\n",
            pending, pending == 1 ? "person has" : "people have");
    return code;
}
