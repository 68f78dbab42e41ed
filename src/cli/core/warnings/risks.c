// SPDX-License-Identifier: Apache-2.0
#include "cli/core/warnings/risks.h"

#include <string.h>

#include "base/limits.h"
#include "base/text/words.h"
#include "cli/core/runs.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "domain/pager/silenced_text.h"
#include "proto/fields.h"
#include "watchfire/v1/schedule.pb-c.h"

enum { SHOWN = 10 };

void wf_cli_warn_of_risks(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "risks");
    if (!f || cli->quiet || cli->printer.format != WF_PRINT_HUMAN)
        return;
    Wf__Risk *const *risks = *(Wf__Risk *const *const *)((const char *)response + f->offset);
    size_t n = *(const size_t *)((const char *)response + f->quantifier_offset);
    fflush(cli->out);
    for (size_t i = 0; i < n && i < SHOWN; i++) {
        struct wf_buf line;
        wf_buf_init(&line, WF_COMMAND_MAX);
        if (response->descriptor == &wf__list_risks_response__descriptor) { // of many things
            wf_text_clean(&line, risks[i]->where, strlen(risks[i]->where), true);
            wf_buf_puts(&line, ": ");
        }
        const char *text = wf_text_or(risks[i]->description, risks[i]->text);
        wf_text_clean(&line, text, strlen(text), true);
        if (risks[i]->kind == WF__RISK_KIND__GAP && risks[i]->starts_at)
            wf_text_fill(&line, " at {starts_at}", &risks[i]->base, &cli->args, cli->printer.now);
        const char *s = wf_buf_cstr(&line);
        wf_cli_say(cli, "Warning: ", s ? s : "");
        wf_buf_free(&line);
    }
    if (n > SHOWN)
        fprintf(cli->err, "and %zu more: watchfire oncall check\n", n - SHOWN);
}

static void warn_of_skipped(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "skipped");
    if (!f || f->descriptor != &wf__skipped_services__descriptor ||
        cli->printer.format != WF_PRINT_HUMAN)
        return;
    const Wf__SkippedServices *skipped = (const void *)wf_field_message(response, f->name);
    if (!skipped)
        return;
    WF_SCOPED_BUF(line, WF_COMMAND_MAX);
    size_t shown = skipped->n_services < SHOWN ? skipped->n_services : SHOWN;
    wf_buf_puts(&line, "the silence skips these services, because their teams restrict them: ");
    for (size_t i = 0; i < shown; i++)
        wf_buf_printf(&line, "%s%s", i > 0 ? ", " : "", skipped->services[i]);
    if (skipped->total > shown)
        wf_buf_printf(&line, " and %zu more", skipped->total - shown);
    wf_buf_puts(&line, ". Their alerts still page");
    fflush(cli->out);
    wf_cli_put_clean(cli->err, "Warning: ", wf_buf_text(&line), cli->width_err);
}

void wf_cli_warn_of_silenced(struct wf_cli *cli, const ProtobufCMessage *response)
{
    warn_of_skipped(cli, response);
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "silenced");
    if (!f || f->descriptor != &wf__silenced_monitors__descriptor ||
        cli->printer.format != WF_PRINT_HUMAN)
        return;
    const Wf__SilencedMonitors *found = (const void *)wf_field_message(response, f->name);
    struct wf_arena a;
    if (!found)
        return;
    wf_arena_init_sure(&a);
    fflush(cli->out);
    for (size_t first = 0, end = 0; first < found->n_monitors; first = end) {
        const char *silence = found->monitors[first]->silence;
        while (end < found->n_monitors && strcmp(found->monitors[end]->silence, silence) == 0)
            end++;
        wf_cli_put_clean(cli->err, "Warning: ",
                         wf_arena_printf(&a, "the silence %s would suppress the alerts of %s",
                                         silence,
                                         wf_silenced_list(&a, found->monitors + first, end - first,
                                                          end - first)),
                         cli->width_err);
    }
    if (found->incomplete || found->total > found->n_monitors)
        wf_cli_say(cli, "Warning: ",
                   "silences may suppress heartbeats or probes that are not listed here: run "
                   "watchfire doctor");
    wf_arena_free(&a);
}

int wf_cli_run_risks(struct wf_cli *cli)
{
    ProtobufCMessage *request, *response = NULL;
    int code = wf_cli_request(cli, &request);
    if (code != WF_CLI_EXIT_OK)
        return code;
    code = wf_cli_call_pages(cli, "/watchfire.v1.ScheduleService/ListRisks", request, "risks",
                             &response);
    if (code == WF_CLI_EXIT_OK) {
        Wf__ListRisksResponse all = *(Wf__ListRisksResponse *)response;
        all.next_page_token = "";
        code = wf_cli_show(cli, &all.base);
        if (code == WF_CLI_EXIT_OK && all.n_risks > 0)
            code = WF_CLI_EXIT_INVALID;
    }
    protobuf_c_message_free_unpacked(request, NULL);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
