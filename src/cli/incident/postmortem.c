// SPDX-License-Identifier: Apache-2.0
// Shows, writes and exports a post-mortem.
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/limits/api.h"
#include "cli/core/cli.h"
#include "cli/core/input/editor.h"
#include "base/file_write.h"
#include "cli/core/input/request.h"
#include "cli/core/output/text.h"
#include "cli/incident/runs.h"
#include "cli/paging/dependencies.h"
#include "proto/fields.h"
#include "watchfire/v1/postmortem.pb-c.h"

// --- showing -------------------------------------------------------------------------------------

static void put_part(struct wf_cli *cli, const char *title, const char *text)
{
    wf_print_heading(&cli->printer, title);
    wf_print_section(&cli->printer, NULL, *text ? text : "not written yet");
}

static void put_list(struct wf_cli *cli, const char *title, const Wf__Postmortem *p,
                     const char *field)
{
    wf_print_heading(&cli->printer, title);
    wf_print_named_list(&cli->printer, &p->base, field, 2);
}

static const char *next_step(const Wf__Postmortem *p)
{
    if (p->state == WF__POSTMORTEM_STATE__WAIVED)
        return NULL;
    if (p->state == WF__POSTMORTEM_STATE__PUBLISHED && !p->edited)
        return p->on_status_site && p->public_edited
                   ? "watchfire postmortem publish {incident_id} --only public"
                   : "watchfire postmortem export {incident_id}";
    return !*p->what_happened ? "watchfire postmortem happened {incident_id} TEXT"
           : !*p->remedy      ? "watchfire postmortem remedy {incident_id} TEXT"
                              : "watchfire postmortem publish {incident_id}";
}

static void put_public_version(struct wf_cli *cli, const Wf__Postmortem *p)
{
    wf_print_heading(&cli->printer, "Public version");
    wf_print_section(&cli->printer, NULL,
                     !p->on_status_site ? "not on the status page"
                     : p->public_edited ? "on the status page, and CHANGED since"
                                        : "on the status page");
    if (!*p->public_title && !*p->apology && !*p->public_what_happened && !*p->public_remedy)
        return;
    if (*p->public_title)
        put_part(cli, "Public title", p->public_title);
    put_part(cli, "Apology", p->apology);
    put_part(cli, "What happened, for customers", p->public_what_happened);
    put_part(cli, "Remedy, for customers", p->public_remedy);
}

static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Postmortem *p = ((const Wf__GetPostmortemResponse *)response)->postmortem;
    if (!wf_cli_for_people(cli) || !p)
        return wf_cli_show(cli, response);
    bool shared = !p->separate_versions;
    wf_cli_line(cli, "Post-mortem of {incident_id} ({state}): {title}", &p->base);
    wf_cli_line(cli, "{owner} owns it. Resolved {resolved_at}", &p->base);
    if (*p->waived_because)
        wf_cli_line(cli, "Skipped: {waived_because}", &p->base);
    if (p->published_at)
        wf_cli_line(cli,
                    shared && p->on_status_site
                        ? "Published {published_at}, also on the status page"
                        : "Published {published_at}",
                    &p->base);
    if (p->edited)
        fputs("It was CHANGED since.\n", cli->out);
    if (shared && p->on_status_site)
        fputs("The status page has these sections as they were published. Edits stay internal.\n",
              cli->out);
    if (shared && *p->apology)
        put_part(cli, "Apology", p->apology);
    put_part(cli, "What happened", p->what_happened);
    put_list(cli, "Timeline", p, "timeline");
    put_part(cli, "Remedy", p->remedy);
    put_list(cli, "Actions", p, "actions");
    wf_cli_put_incident_proposals(cli, p->incident_id);
    if (!shared)
        put_public_version(cli, p);
    wf_print_staleness(&cli->printer, response);
    if (next_step(p))
        wf_cli_hint(cli, next_step(p), &p->base);
    return WF_CLI_EXIT_OK;
}

int wf_cli_send_postmortem(struct wf_cli *cli, ProtobufCMessage *request)
{
    ((Wf__GetPostmortemRequest *)request)->with_alerts = wf_cli_for_people(cli);
    return wf_cli_send(cli, request, show);
}

int wf_cli_show_postmortem_export(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const char *document = ((const Wf__ExportPostmortemResponse *)response)->document;
    WF_SCOPED_BUF(clean, 4 * WF_MESSAGE_MAX);
    if (cli->printer.format != WF_PRINT_HUMAN)
        return wf_cli_show(cli, response);
    wf_text_clean(&clean, document, strlen(document), false);
    fputs(wf_buf_text(&clean), cli->out);
    return WF_CLI_EXIT_OK;
}

// --- changing what was read ----------------------------------------------------------------------

// Reads the post-mortem that an update is about, and lets the update hold only for that revision.
static int read_old(struct wf_cli *cli, Wf__UpdatePostmortemRequest *r,
                    Wf__GetPostmortemResponse **old)
{
    Wf__GetPostmortemRequest get = WF__GET_POSTMORTEM_REQUEST__INIT;
    struct wf_err err;
    get.incident_id = r->postmortem->incident_id;
    int code = wf_cli_call_unless(cli, "/watchfire.v1.PostmortemService/GetPostmortem", &get.base,
                                  (ProtobufCMessage **)old, WF_WHY_NONE);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (!(*old)->postmortem) {
        wf_fail(&err, WF_INTERNAL, "the server's answer has no post-mortem");
        return wf_cli_report_local(cli, &err);
    }
    r->postmortem->revision = (*old)->postmortem->revision;
    return WF_CLI_EXIT_OK;
}

static bool has(const Wf__Postmortem *p, uint64_t seq)
{
    for (size_t i = 0; i < p->n_timeline_seqs; i++)
        if (p->timeline_seqs[i] == seq)
            return true;
    return false;
}

// Makes the given events the whole timeline: with the old ones, or the old ones without them.
static int join(Wf__Postmortem *given, const Wf__Postmortem *old, bool drop, struct wf_err *err)
{
    uint64_t *all = calloc(given->n_timeline_seqs + old->n_timeline_seqs + 1, sizeof *all);
    size_t n = 0;
    if (!all)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    for (size_t i = 0; i < old->n_timeline_seqs; i++)
        if (!drop || !has(given, old->timeline_seqs[i]))
            all[n++] = old->timeline_seqs[i];
    for (size_t i = 0; !drop && i < given->n_timeline_seqs; i++)
        if (!has(old, given->timeline_seqs[i]))
            all[n++] = given->timeline_seqs[i];
    free(given->timeline_seqs);
    given->timeline_seqs = all;
    given->n_timeline_seqs = n;
    return WF_OK;
}

int wf_cli_run_postmortem_pick(struct wf_cli *cli)
{
    Wf__UpdatePostmortemRequest *r = NULL;
    Wf__GetPostmortemResponse *old = NULL;
    struct wf_err err;
    int code = wf_cli_request(cli, (ProtobufCMessage **)&r);
    if (code == WF_CLI_EXIT_OK)
        code = read_old(cli, r, &old);
    if (code == WF_CLI_EXIT_OK &&
        join(r->postmortem, old->postmortem, wf_cli_args_get(&cli->args, "drop"), &err) != WF_OK)
        code = wf_cli_report_local(cli, &err);
    wf__get_postmortem_response__free_unpacked(old, NULL);
    if (code == WF_CLI_EXIT_OK)
        return wf_cli_run_request(cli, &r->base, wf_cli_show);
    wf__update_postmortem_request__free_unpacked(r, NULL);
    return code;
}

// Lets the person change the text in a new file at path, and puts it into that field of the request.
static int edit(const char *editor, char *path, const char *text, ProtobufCMessage *request,
                const char *field, struct wf_err *err)
{
    WF_SCOPED_BUF(written, WF_COMMAND_MAX);
    int fd = mkstemps(path, strlen(".txt"));
    if (fd < 0)
        return wf_fail(err, wf_code_from_errno(errno), "cannot create %s: %s", path,
                       strerror(errno));
    close(fd);
    int rc = wf_file_write(path, text, strlen(text), 0600, true, err);
    if (rc == WF_OK && !wf_cli_edit(editor, path))
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "the editor \"%s\" failed", editor);
    if (rc == WF_OK)
        rc = wf_file_read(path, NULL, &written, err);
    while (written.len > 0 && written.data[written.len - 1] == '\n')
        written.len--;
    return rc == WF_OK
               ? wf_cli_request_set(request, field, WF_PARAM_STRING, wf_buf_text(&written), err)
               : rc;
}

// Sends the part as the person leaves it in the editor. What is not taken stays in its file.
static int write_in_editor(struct wf_cli *cli, const char *editor, Wf__UpdatePostmortemRequest *r,
                           const Wf__Postmortem *old)
{
    const char *field = cli->args.command->params[1].field, *name = strchr(field, '.') + 1;
    const char *tmp = getenv("TMPDIR");
    ProtobufCMessage *response = NULL;
    struct wf_err err;
    char path[4096];
    snprintf(path, sizeof path, "%s/postmortem-%s-XXXXXX.txt", tmp && *tmp ? tmp : "/tmp",
             cli->args.command->verb);
    int code = edit(editor, path, wf_field_text(&old->base, name), &r->base, field, &err) == WF_OK
                   ? WF_CLI_EXIT_OK
                   : wf_cli_report_local(cli, &err);
    if (code == WF_CLI_EXIT_OK &&
        wf_field_equal(protobuf_c_message_descriptor_get_field_by_name(old->base.descriptor, name),
                       &old->base, &r->postmortem->base))
        wf_cli_say(cli, "", "Nothing was changed.");
    else if (code == WF_CLI_EXIT_OK &&
             (code = wf_cli_call(cli, &r->base, &response)) == WF_CLI_EXIT_OK)
        code = wf_cli_show(cli, response);
    if (code == WF_CLI_EXIT_OK)
        unlink(path);
    else if (access(path, F_OK) == 0)
        fprintf(cli->err, "What you wrote is kept in %s\n", path);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

int wf_cli_run_postmortem_write(struct wf_cli *cli)
{
    const char *editor = cli->terminal_in ? wf_cli_editor(cli) : NULL;
    Wf__UpdatePostmortemRequest *r = NULL;
    Wf__GetPostmortemResponse *old = NULL;
    struct wf_err err;
    if (wf_cli_args_get(&cli->args, "TEXT") || wf_cli_args_get(&cli->args, "file"))
        return wf_cli_default_run(cli);
    if (!editor)
        wf_fail(&err, WF_INVALID_ARGUMENT,
                "the text is missing: give TEXT or --file FILE, or set EDITOR at a terminal");
    if (!editor || wf_cli_args_add(&cli->args, &cli->args.command->params[1], "", &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    int code = wf_cli_request(cli, (ProtobufCMessage **)&r);
    if (code == WF_CLI_EXIT_OK)
        code = read_old(cli, r, &old);
    if (code == WF_CLI_EXIT_OK)
        code = write_in_editor(cli, editor, r, old->postmortem);
    wf__get_postmortem_response__free_unpacked(old, NULL);
    wf__update_postmortem_request__free_unpacked(r, NULL);
    return code;
}
