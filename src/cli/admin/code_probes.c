// SPDX-License-Identifier: Apache-2.0
#include "cli/admin/code_probes.h"

#include <string.h>

#include "domain/pager/secret_header.h"
#include "domain/pager/secret_loss.h"

// A header that stays hidden could not be compared, because the caller may not change the probe.
static bool is_unchanged(const Wf__Probe *compared, const char *line)
{
    for (size_t i = 0; i < compared->n_headers; i++) {
        const char *stored = compared->headers[i];
        if (wf_headers_have_same_name(stored, line) &&
            (strcmp(stored, line) == 0 || g_str_has_suffix(stored, ": " WF_HEADER_HIDDEN)))
            return true;
    }
    return false;
}

static int hide_unchanged(struct wf_cli *cli, struct wf_arena *a, Wf__Probe *wanted)
{
    Wf__GetProbeRequest q = WF__GET_PROBE_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    q.name = wanted->name;
    q.days = 1;
    for (size_t i = 0; i < wanted->n_headers; i++)
        if (wf_header_form(wanted->headers[i]) == WF_HEADER_IS_PLAIN)
            q.known_headers = wf_arena_grow(a, q.known_headers, q.n_known_headers++,
                                            wf_arena_text(a, wanted->headers[i]));
    int code = wf_cli_call_unless(cli, "/watchfire.v1.ProbeService/GetProbe", &q.base, &response,
                                  WF_WHY_UNKNOWN_NAME);
    const Wf__Probe *compared = response ? ((Wf__GetProbeResponse *)response)->probe : NULL;
    for (size_t i = 0; compared && i < wanted->n_headers; i++)
        if (wf_header_form(wanted->headers[i]) == WF_HEADER_IS_PLAIN &&
            is_unchanged(compared, wanted->headers[i]))
            wanted->headers[i] = wf_header_with_value(a, wanted->headers[i], WF_HEADER_HIDDEN);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_apply_compare_headers(struct wf_apply_plan *p, struct wf_cli *cli)
{
    const GPtrArray *items = wf_setup_section(p->files, &wf__probe__descriptor)->items;
    GHashTable *stored = wf_setup_section(p->cluster, &wf__probe__descriptor)->named;
    int code = WF_CLI_EXIT_OK;
    for (unsigned i = 0; i < items->len && code == WF_CLI_EXIT_OK; i++) {
        Wf__Probe *wanted = (Wf__Probe *)((struct wf_item *)items->pdata[i])->m;
        const struct wf_item *item = g_hash_table_lookup(stored, wanted->name);
        const Wf__Probe *now = item ? (const void *)item->m : NULL;
        if (!now && wf_probe_has_header(wanted, WF_HEADER_IS_HIDDEN))
            wf_apply_plan_warn(p, "PROBE_CREDENTIALS",
                               "The new probe %s runs no checks until its secret headers have "
                               "values: replace \"" WF_HEADER_HIDDEN "\".",
                               wanted->name);
        // A change that could disclose the stored values needs those of the files.
        if (now && wf_probe_has_header(now, WF_HEADER_IS_HIDDEN) &&
            wf_probe_has_header(wanted, WF_HEADER_IS_PLAIN) && !wf_probe_may_disclose(now, wanted))
            code = hide_unchanged(cli, &p->files->arena, wanted);
    }
    return code;
}

void wf_apply_allow_credential_loss(struct wf_apply_plan *p, struct wf_cli *cli)
{
    const GPtrArray *changes = p->diff.changes;
    for (unsigned i = 0; i < changes->len && wf_cli_args_get(&cli->args, "delete-in-use"); i++) {
        Wf__Change *c = changes->pdata[i];
        c->delete_credentials = c->config && c->config->action == WF__CONFIG_ACTION__UPDATED &&
                                c->config->thing_case == WF__CONFIG_CHANGED__THING_PROBE;
    }
}
