// SPDX-License-Identifier: Apache-2.0
#include "cli/admin/code_in_use.h"

#include "base/limits/state.h"
#include "cli/core/output/wrap.h"
#include "domain/pager/secret_header.h"
#include "watchfire/v1/probe.pb-c.h"
#include "watchfire/v1/site.pb-c.h"

enum { LOSSES_SHOWN = 50 };

static int find_keys(struct wf_cli *cli, GHashTable *services, GPtrArray *losses)
{
    Wf__ListRoutingKeysRequest q = WF__LIST_ROUTING_KEYS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    q.page_size = WF_PAGE_SIZE_MAX;
    int code = wf_cli_call_pages(cli, "/watchfire.v1.ServiceService/ListRoutingKeys", &q.base,
                                 "keys", &response);
    const Wf__ListRoutingKeysResponse *all = (void *)response;
    for (size_t i = 0; all && i < all->n_keys; i++) {
        const Wf__RoutingKey *k = all->keys[i];
        if (k->last_used_at && g_hash_table_contains(services, k->service))
            g_ptr_array_add(losses, g_strdup_printf("integration key %s (%s) of service %s", k->id,
                                                    k->name, k->service));
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static bool has_credentials(const Wf__Probe *p)
{
    for (size_t i = 0; i < p->n_headers; i++)
        if (g_str_has_suffix(p->headers[i], ": " WF_HEADER_HIDDEN)) // a secret header
            return true;
    return p->condition && *p->condition->credentials;
}

static void find_loss(const ProtobufCMessage *deleted, GHashTable *services, GPtrArray *losses)
{
    if (deleted->descriptor == &wf__service__descriptor) {
        g_hash_table_add(services, (void *)((const Wf__Service *)deleted)->name);
    } else if (deleted->descriptor == &wf__site__descriptor) {
        const Wf__Site *s = (const void *)deleted;
        unsigned n = s->condition ? s->condition->subscribers : 0;
        if (n > 0)
            g_ptr_array_add(losses, g_strdup_printf("%u subscriber%s of status page %s", n,
                                                    n == 1 ? "" : "s", s->name));
    } else if (deleted->descriptor == &wf__probe__descriptor) {
        const Wf__Probe *p = (const void *)deleted;
        if (has_credentials(p))
            g_ptr_array_add(losses, g_strdup_printf("the credentials of probe %s", p->name));
    }
}

int wf_apply_check_in_use(const struct wf_apply_plan *p, struct wf_cli *cli)
{
    g_autoptr(GHashTable) services = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) losses = g_ptr_array_new_with_free_func(g_free);

    if (!wf_cli_args_get(&cli->args, "prune") || wf_cli_args_get(&cli->args, "delete-in-use"))
        return WF_CLI_EXIT_OK;
    for (unsigned i = 0; i < p->diff.changes->len; i++)
        if (wf_apply_plan_action(p, i) == WF__CONFIG_ACTION__DELETED)
            find_loss(wf_apply_plan_stored(p, i), services, losses);
    unsigned others = losses->len;
    int code = g_hash_table_size(services) > 0 ? find_keys(cli, services, losses) : WF_CLI_EXIT_OK;
    if (code != WF_CLI_EXIT_OK || losses->len == 0)
        return code;
    wf_cli_say(cli, "watchfire: ", "--prune would delete what is in use, and no file restores it:");
    for (unsigned i = 0; i < MIN(losses->len, LOSSES_SHOWN); i++)
        wf_cli_put_clean(cli->err, "  ", losses->pdata[i], cli->width_err);
    if (losses->len > LOSSES_SHOWN)
        (void)fprintf(cli->err, "  and %u more\n", losses->len - LOSSES_SHOWN);
    if (losses->len > others)
        wf_cli_say(cli, "", "To rename a service, add former_names: [OLD_NAME] to it.");
    if (others > 0)
        wf_cli_say(cli, "", "To rename a status page or probe, change only its display_name.");
    wf_cli_say(cli, "", "Nothing was changed. To delete them anyway, add --delete-in-use.");
    return WF_CLI_EXIT_INVALID;
}
