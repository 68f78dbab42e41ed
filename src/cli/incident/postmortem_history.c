// SPDX-License-Identifier: Apache-2.0
// Lists, shows and restores the earlier texts of a post-mortem.
#include <glib.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/cli.h"
#include "cli/incident/runs.h"
#include "domain/pager/postmortem.h"
#include "proto/fields.h"
#include "watchfire/v1/postmortem.pb-c.h"

static const char *label_of(const char *field)
{
    for (size_t i = 0; i < WF_POSTMORTEM_PARTS; i++)
        if (g_str_equal(field, wf_postmortem_parts[i].field))
            return wf_postmortem_parts[i].label;
    return NULL;
}

// Returns the verb that writes a part, such as "public-happened". The caller frees it.
static char *verb_of(const char *field)
{
    GString *verb = g_string_new(field);

    g_string_replace(verb, "what_", "", 0);
    g_string_replace(verb, "_", "-", 0);
    return g_string_free(verb, false);
}

// The table shows only the first part's field, so that gets the names and lengths of all parts.
static void summarise_parts(Wf__PostmortemHistoryEntry *entry)
{
    g_autoptr(GString) all = g_string_new("");

    for (size_t i = 0; i < entry->n_parts; i++) {
        g_autofree char *verb = verb_of(entry->parts[i]->field);
        g_string_append_printf(all, "%s%s (%u)", i > 0 ? ", " : "", verb,
                               entry->parts[i]->characters);
    }
    char *summary = entry->n_parts > 0 && *entry->parts[0]->field ? strdup(all->str) : NULL;
    if (!summary)
        return;
    free((void *)(uintptr_t)entry->parts[0]->field);
    entry->parts[0]->field = summary;
}

int wf_cli_show_postmortem_history(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__ListPostmortemHistoryResponse *history = (const void *)response;

    for (size_t i = 0; wf_cli_for_people(cli) && i < history->n_entries; i++)
        summarise_parts(history->entries[i]);
    return wf_cli_show(cli, response);
}

int wf_cli_show_postmortem_version(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__PostmortemHistoryEntry *entry =
        ((const Wf__GetPostmortemHistoryEntryResponse *)response)->entry;

    if (!wf_cli_for_people(cli) || !entry)
        return wf_cli_show(cli, response);
    wf_cli_line(cli,
                entry->change == WF__POSTMORTEM_CHANGE__UPDATED ? "Saved by {author}, {at}"
                                                                : "Published by {author}, {at}",
                &entry->base);
    for (size_t i = 0; i < entry->n_parts; i++) {
        const char *label = label_of(entry->parts[i]->field);
        wf_print_heading(&cli->printer, label ? label : "Another part");
        wf_print_section(&cli->printer, NULL, entry->parts[i]->text);
    }
    wf_print_staleness(&cli->printer, response);
    wf_cli_hint(cli, "watchfire postmortem restore {INCIDENT} {seq}", &entry->base);
    return WF_CLI_EXIT_OK;
}

static int restore(struct wf_cli *cli, const char *incident_id,
                   const Wf__PostmortemHistoryEntry *entry)
{
    Wf__UpdatePostmortemRequest update = WF__UPDATE_POSTMORTEM_REQUEST__INIT;
    Google__Protobuf__FieldMask mask = GOOGLE__PROTOBUF__FIELD_MASK__INIT;
    Wf__Postmortem p = WF__POSTMORTEM__INIT;
    const char *paths[WF_POSTMORTEM_PARTS], *only = wf_cli_args_get(&cli->args, "part");
    ProtobufCMessage *response = NULL;
    struct wf_err err;

    for (size_t i = 0; entry && i < entry->n_parts && mask.n_paths < WF_POSTMORTEM_PARTS; i++) {
        const Wf__PostmortemPart *part = entry->parts[i];
        g_autofree char *verb = verb_of(part->field);
        if (!label_of(part->field) || (only && !g_str_equal(only, verb)))
            continue;
        *(const char **)wf_field_at(&p.base, part->field) = part->text;
        paths[mask.n_paths++] = part->field;
    }
    if (mask.n_paths == 0) {
        wf_fail(&err, WF_INVALID_ARGUMENT,
                "this version has no part \"%.60s\": see watchfire postmortem history %s",
                only ? only : "", incident_id);
        return wf_cli_report_local(cli, &err);
    }
    mask.paths = paths;
    p.incident_id = incident_id;
    update.postmortem = &p;
    update.update_mask = &mask;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.PostmortemService/UpdatePostmortem",
                                  &update.base, &response, WF_WHY_NONE);
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_send_postmortem_restore(struct wf_cli *cli, ProtobufCMessage *request)
{
    Wf__GetPostmortemHistoryEntryResponse *got = NULL;
    int code = wf_cli_call(cli, request, (ProtobufCMessage **)&got);

    if (code == WF_CLI_EXIT_OK)
        code = restore(cli, wf_field_text(request, "incident_id"), got->entry);
    wf__get_postmortem_history_entry_response__free_unpacked(got, NULL);
    return code;
}
