// SPDX-License-Identifier: Apache-2.0
// watchfire export --format terraform
#include <string.h>
#include <unistd.h>

#include "base/file_write.h"
#include "base/limits/state.h"
#include "cli/admin/code.h"
#include "cli/core/output/wrap.h"
#include "config/code/diff_settings.h"
#include "config/terraform/export.h"

static int fetch(struct wf_cli *cli, struct wf_setup *s, ProtobufCMessage **keys)
{
    int code = WF_CLI_EXIT_OK;
    for (struct wf_section *c = s->sections; c < s->sections + s->n; c++) {
        c->given = c->list_method && wf_cli_is_supported(cli, s, c);
        if (c->given && (code = wf_cli_fetch(cli, s, c)) != WF_CLI_EXIT_OK)
            return code;
        if (c->given && c->single)
            c->given = wf_settings_for_export(c);
    }
    Wf__ListRoutingKeysRequest request = WF__LIST_ROUTING_KEYS_REQUEST__INIT;
    request.page_size = WF_PAGE_SIZE_MAX;
    return wf_cli_call_pages(cli, "/watchfire.v1.ServiceService/ListRoutingKeys", &request.base,
                             "keys", keys);
}

static int write_files(struct wf_cli *cli, const char *dir, const GString *resources,
                       const GString *imports, struct wf_err *err)
{
    g_autofree char *main_path = g_build_filename(dir, "watchfire.tf", NULL);
    g_autofree char *imports_path = g_build_filename(dir, "watchfire_imports.tf", NULL);
    const char *existing = access(main_path, F_OK) == 0 ? main_path : imports_path;
    bool force = wf_cli_args_get(&cli->args, "force") != NULL;
    if (!force && access(existing, F_OK) == 0)
        return wf_fail(err, WF_ALREADY_EXISTS, "%s already exists: use --force to replace it",
                       existing);
    int rc = wf_file_mkdirs(dir, 0755, err);
    if (rc == WF_OK)
        rc = wf_file_write(main_path, resources->str, resources->len, 0644, force, err);
    if (rc == WF_OK)
        rc = wf_file_write(imports_path, imports->str, imports->len, 0644, force, err);
    if (rc == WF_OK && !cli->quiet)
        fprintf(cli->out, "%s\n%s\n", main_path, imports_path);
    return rc;
}

static int export_terraform(struct wf_cli *cli)
{
    const char *dir = wf_cli_args_get(&cli->args, "DIR");
    struct wf_tf_catalog *catalog = wf_tf_catalog_new(cli->schema);
    struct wf_setup *cluster = wf_setup_like(catalog->setup);
    ProtobufCMessage *keys = NULL;
    int code = fetch(cli, cluster, &keys);
    if (code == WF_CLI_EXIT_OK) {
        g_autoptr(GString) resources = g_string_new("");
        g_autoptr(GString) imports = g_string_new("");
        struct wf_err err;
        wf_tf_export(catalog, cluster, (const void *)keys, resources, imports);
        if (!dir)
            fprintf(cli->out, "%s\n%s", resources->str, imports->str);
        else if (write_files(cli, dir, resources, imports, &err) != WF_OK)
            code = wf_cli_report_local(cli, &err);
    }
    protobuf_c_message_free_unpacked(keys, NULL);
    wf_setup_free(cluster);
    wf_tf_catalog_free(catalog);
    return code;
}

int wf_cli_run_export_format(struct wf_cli *cli)
{
    const char *format = wf_cli_args_get(&cli->args, "format");
    if (!format || g_ascii_strcasecmp(format, "yaml") == 0)
        return wf_cli_run_export_setup(cli);
    if (g_ascii_strcasecmp(format, "terraform") == 0)
        return export_terraform(cli);
    wf_cli_say(cli, "", "--format must be yaml or terraform.");
    return WF_CLI_EXIT_USAGE;
}
