// SPDX-License-Identifier: Apache-2.0
#include "cli/core/warnings/lost_keys.h"

#include <glib.h>

#include "base/limits.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"

void wf_cli_put_key_use(struct wf_cli *cli, FILE *out, const Wf__RoutingKey *key)
{
    WF_SCOPED_BUF(line, WF_COMMAND_MAX);

    wf_text_fill(&line,
                 key->last_used_at ? "{id} {name} of {service}, last used {last_used_at}"
                                   : "{id} {name} of {service}, never used",
                 &key->base, &cli->args, cli->printer.now);
    wf_cli_put_clean(out, "  ", wf_buf_text(&line), 0);
}

// Returns one page, or NULL.
static Wf__ListRoutingKeysResponse *list_keys(struct wf_cli *cli, const char *service,
                                              const char *token)
{
    Wf__ListRoutingKeysRequest r = WF__LIST_ROUTING_KEYS_REQUEST__INIT;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    ProtobufCMessage *response = NULL;

    r.service = service;
    r.page_size = WF_PAGE_SIZE_MAX;
    r.page_token = token;
    int rc =
        wf_cli_look(cli, "/watchfire.v1.ServiceService/ListRoutingKeys", &r.base, &response, &err);
    if (rc != WF_CLIENT_OK && rc != WF_CLIENT_PERMISSION_DENIED)
        wf_cli_aside(cli, "the integration keys could not be listed: %s", err.message);
    wf_client_error_clear(&err);
    return (Wf__ListRoutingKeysResponse *)response;
}

void wf_cli_warn_of_lost_keys(struct wf_cli *cli, FILE *out, const char *const *services, size_t n,
                              const char *advice)
{
    g_autoptr(GHashTable) deleted = g_hash_table_new(g_str_hash, g_str_equal);
    g_autofree char *token = g_strdup("");
    Wf__ListRoutingKeysResponse *page;
    size_t lost = 0;

    for (size_t i = 0; i < n; i++)
        g_hash_table_add(deleted, (void *)services[i]);
    for (bool more = n > 0; more && (page = list_keys(cli, n == 1 ? services[0] : "", token));) {
        for (size_t i = 0; i < page->n_keys; i++) {
            if (!g_hash_table_contains(deleted, page->keys[i]->service))
                continue;
            if (lost++ == 0)
                (void)fputs("Warning: these integration keys stop working:\n", out);
            wf_cli_put_key_use(cli, out, page->keys[i]);
        }
        g_free(token);
        token = g_strdup(page->next_page_token);
        more = *token != '\0';
        protobuf_c_message_free_unpacked(&page->base, NULL);
    }
    if (lost > 0)
        wf_cli_put_clean(out, "", advice, 0);
    (void)fflush(out);
}
