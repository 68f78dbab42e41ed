// SPDX-License-Identifier: Apache-2.0
#include "cli/core/output/json_output.h"

#include <glib.h>

#include "cli/core/output/yaml.h"
#include "net/rpc/json.h"

json_t *wf_cli_json_of(const struct wf_cli *cli, const ProtobufCMessage *m)
{
    WF_SCOPED_BUF(text, SIZE_MAX / 2);
    return wf_json_write(cli->schema, m, 0, &text) == WF_OK
               ? json_loadb((const char *)text.data, text.len, 0, NULL)
               : NULL;
}

json_t *wf_cli_json_text(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    return json_string(valid);
}

int wf_cli_print_json(struct wf_cli *cli, json_t *value)
{
    g_autofree char *text = json_dumps(value, JSON_INDENT(2));
    struct wf_err err;
    int rc = WF_OK;
    json_decref(value);
    if (!text)
        rc = wf_fail(&err, WF_RESOURCE_EXHAUSTED, "out of memory");
    else if (cli->printer.format == WF_PRINT_YAML)
        rc = wf_yaml_from_json(text, strlen(text), cli->out, &err);
    else
        fprintf(cli->out, "%s\n", text);
    return rc == WF_OK ? WF_CLI_EXIT_OK : wf_cli_report_local(cli, &err);
}
