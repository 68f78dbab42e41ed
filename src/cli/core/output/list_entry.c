// SPDX-License-Identifier: Apache-2.0
#include "cli/core/output/list_entry.h"

#include <glib.h>

#include "base/limits.h"
#include "cli/core/output/json_output.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "proto/fields.h"

static const ProtobufCMessage *find_entry(const struct wf_cli *cli, const ProtobufCMessage *list,
                                          const char *id)
{
    const char *incident = wf_cli_args_get(&cli->args, "INCIDENT");
    const ProtobufCMessage *entry;
    const ProtobufCFieldDescriptor *key;
    WF_SCOPED_BUF(text, WF_COMMAND_MAX);

    for (size_t i = 0; wf_text_find(list, cli->args.command->id, i, &entry, &key); i++) {
        const char *own_incident = wf_field_text(entry, "incident_id");
        wf_buf_reset(&text);
        wf_text_field(&text, entry, key, 0, WF_TIME_UTC);
        if (g_str_equal(wf_buf_text(&text), id) &&
            (!incident || !*own_incident || g_str_equal(incident, own_incident)))
            return entry;
    }
    return NULL;
}

static int show_entry(struct wf_cli *cli, const ProtobufCMessage *list)
{
    const char *noun = cli->args.command->noun, *id = wf_cli_args_get(&cli->args, "ID");
    const ProtobufCMessage *entry = find_entry(cli, list, id);

    if (!entry) {
        g_autofree char *valid = g_utf8_make_valid(id, -1);
        g_autofree char *text =
            g_strdup_printf("%s \"%s\" was not found: see watchfire %s list", noun, valid, noun);
        wf_cli_put_clean(cli->err, "watchfire: ", text, cli->width_err);
        return WF_CLI_EXIT_NOT_FOUND;
    }
    if (cli->quiet) {
        (void)fprintf(cli->out, "%s\n", id);
    } else if (cli->printer.format == WF_PRINT_HUMAN) {
        wf_print_card(&cli->printer, entry, 0);
        wf_print_staleness(&cli->printer, list);
    } else {
        return wf_cli_print_json(cli, json_pack("{so}", noun, wf_cli_json_of(cli, entry)));
    }
    return WF_CLI_EXIT_OK;
}

int wf_cli_send_show_entry(struct wf_cli *cli, ProtobufCMessage *request)
{
    const struct wf_cli_command *c = cli->args.command;
    g_autofree char *method = g_strdup_printf("/%s/%s", c->service->name, c->method);
    ProtobufCMessage *list = NULL;
    int code = protobuf_c_message_descriptor_get_field_by_name(request->descriptor, "page_token")
                   ? wf_cli_call_pages(cli, method, request, c->view, &list)
                   : wf_cli_call(cli, request, &list);

    if (code == WF_CLI_EXIT_OK)
        code = show_entry(cli, list);
    protobuf_c_message_free_unpacked(list, NULL);
    return code;
}
