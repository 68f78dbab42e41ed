// SPDX-License-Identifier: Apache-2.0
#include "cli/paging/runbook.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "base/file_write.h"
#include "base/limits.h"
#include "base/text/value.h"
#include "cli/core/cli.h"
#include "cli/core/input/editor.h"
#include "cli/core/output/text.h"
#include "config/code/runbook_files.h"
#include "domain/pager/runbook_text.h"
#include "watchfire/v1/change.pb-c.h"
#include "watchfire/v1/runbook.pb-c.h"

#define METHOD(name) "/watchfire.v1.RunbookService/" name

enum { GUIDANCE_WAIT_MS = 2000, SHOWN_WITH_ALERT = 4096 };

// --- showing ------------------------------------------------------------------------------------

// Lines are not wrapped, so that commands can be copied.
static void put_body(struct wf_cli *cli, const char *body)
{
    WF_SCOPED_BUF(clean, 4 * (size_t)WF_COMMAND_MAX);

    wf_text_clean(&clean, body, strlen(body), false);
    fprintf(cli->out, "%s\n", wf_buf_text(&clean));
}

static int show(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__Runbook *r = ((const Wf__GetRunbookResponse *)response)->runbook;

    if (!wf_cli_for_people(cli) || !r)
        return wf_cli_show(cli, response);
    wf_cli_line(cli, *r->display_name ? "{name}: {display_name}" : "{name}", &r->base);
    wf_cli_line(cli,
                r->n_matchers > 0 ? "For alerts of {service} that match {matchers}"
                                  : "For the alerts of {service} that no other runbook matches",
                &r->base);
    wf_cli_line(cli, "Revision {revision}, saved {updated_at}", &r->base);
    fputc('\n', cli->out);
    put_body(cli, r->body);
    wf_print_staleness(&cli->printer, response);
    return WF_CLI_EXIT_OK;
}

// Finds a version in the history. The caller frees *history, which holds *out.
static int find_version(struct wf_cli *cli, const char *revision, ProtobufCMessage **history,
                        Wf__Runbook **out)
{
    Wf__ListRunbookVersionsRequest q = WF__LIST_RUNBOOK_VERSIONS_REQUEST__INIT;
    Wf__ReadOptions read = WF__READ_OPTIONS__INIT;
    struct wf_err err;
    uint64_t number = 0;

    q.name = wf_cli_args_get(&cli->args, "RUNBOOK");
    q.read = &read;
    read.stale = wf_cli_args_get(&cli->args, "stale") != NULL;
    int code = wf_cli_call_pages(cli, METHOD("ListRunbookVersions"), &q.base, "versions", history);
    const Wf__ListRunbookVersionsResponse *all = (void *)*history;
    if (code != WF_CLI_EXIT_OK)
        return code;
    for (size_t i = 0; wf_parse_uint(revision, UINT64_MAX, &number) && i < all->n_versions; i++)
        if ((*out = all->versions[i]->runbook) && (*out)->revision == number)
            return WF_CLI_EXIT_OK;
    wf_fail(&err, WF_INVALID_ARGUMENT, "%s has no revision %s: see watchfire runbook history %s",
            q.name, revision, q.name);
    return wf_cli_report_local(cli, &err);
}

int wf_cli_run_runbook_show(struct wf_cli *cli)
{
    const char *revision = wf_cli_args_get(&cli->args, "revision");
    Wf__GetRunbookResponse old = WF__GET_RUNBOOK_RESPONSE__INIT;
    ProtobufCMessage *history = NULL;

    if (!revision)
        return wf_cli_run_shown(cli, show);
    int code = find_version(cli, revision, &history, &old.runbook);
    if (code == WF_CLI_EXIT_OK)
        code = show(cli, &old.base);
    protobuf_c_message_free_unpacked(history, NULL);
    return code;
}

// Returns the response, or NULL.
static void *read_quietly(struct wf_cli *cli, const char *method, const ProtobufCMessage *request)
{
    const struct wf_client_call_options soon = {.size = sizeof soon,
                                                .timeout_ms = GUIDANCE_WAIT_MS};
    ProtobufCMessage *response = NULL;

    (void)wf_client_call(cli->client, method, request, &response, &soon, NULL);
    return response;
}

void wf_cli_put_alert_guidance(struct wf_cli *cli, const char *alert_id)
{
    Wf__ListChangesRequest for_changes = WF__LIST_CHANGES_REQUEST__INIT;
    Wf__GetAlertRunbookRequest for_runbook = WF__GET_ALERT_RUNBOOK_REQUEST__INIT;
    Wf__ReadOptions read = WF__READ_OPTIONS__INIT;

    read.stale = true;
    for_changes.alert_id = for_runbook.alert_id = alert_id;
    for_changes.read = for_runbook.read = &read;
    Wf__ListChangesResponse *changes =
        read_quietly(cli, "/watchfire.v1.ChangeService/ListChanges", &for_changes.base);
    Wf__GetAlertRunbookResponse *found =
        read_quietly(cli, METHOD("GetAlertRunbook"), &for_runbook.base);
    if (changes && changes->n_changes > 0) {
        wf_print_heading(&cli->printer, "Recent deploys");
        wf_print_list(&cli->printer, &changes->base, changes->base.descriptor->fields, 2);
    }
    if (found && found->runbook) {
        wf_print_heading(&cli->printer, "Runbook");
        if (strlen(found->runbook->body) <= SHOWN_WITH_ALERT)
            put_body(cli, wf_runbook_content(found->runbook->body));
        else
            wf_cli_line(cli, "watchfire runbook show {name}", &found->runbook->base);
    }
    wf__list_changes_response__free_unpacked(changes, NULL);
    wf__get_alert_runbook_response__free_unpacked(found, NULL);
}

// --- changing -----------------------------------------------------------------------------------

// Turns --file into --text.
static int take_file(struct wf_cli *cli, struct wf_arena *a, struct wf_err *err)
{
    const char *file = wf_cli_args_get(&cli->args, "file");
    const char *text = wf_cli_args_get(&cli->args, "text");
    const struct wf_cli_param *p = cli->args.command->params;

    if (file && text)
        return wf_fail(err, WF_INVALID_ARGUMENT, "give --file or --text, not both");
    if (!file && !text && strcmp(cli->args.command->verb, "create") == 0)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "the runbook has no text: give --file FILE.md or --text TEXT");
    if (!file)
        return WF_OK;
    while (strcmp(p->name, "text") != 0)
        p++;
    int rc = wf_runbook_file_read(a, file, cli->in, &text, err);
    return rc == WF_OK ? wf_cli_args_add(&cli->args, p, text, err) : rc;
}

int wf_cli_run_runbook_write(struct wf_cli *cli)
{
    struct wf_arena a;
    struct wf_err err;

    wf_arena_init_sure(&a);
    int rc = take_file(cli, &a, &err);
    wf_arena_free(&a);
    return rc == WF_OK ? wf_cli_default_run(cli) : wf_cli_report_local(cli, &err);
}

// Sets these fields of a runbook, unless its revision has changed.
static int update(struct wf_cli *cli, Wf__Runbook *runbook, const char **paths, size_t n_paths)
{
    Wf__UpdateRunbookRequest r = WF__UPDATE_RUNBOOK_REQUEST__INIT;
    Google__Protobuf__FieldMask mask = GOOGLE__PROTOBUF__FIELD_MASK__INIT;
    const char *id = wf_cli_args_get(&cli->args, "request-id");
    ProtobufCMessage *response = NULL;

    mask.paths = paths;
    mask.n_paths = n_paths;
    r.request_id = id ? id : "";
    r.runbook = runbook;
    r.update_mask = &mask;
    int code = wf_cli_call_unless(cli, METHOD("UpdateRunbook"), &r.base, &response, WF_WHY_NONE);
    if (code == WF_CLI_EXIT_OK)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// The service stays: an old version may name a service that was renamed or deleted since.
int wf_cli_run_runbook_restore(struct wf_cli *cli)
{
    const char *paths[] = {"display_name", "matchers", "position", "body"};
    ProtobufCMessage *history = NULL;
    Wf__Runbook *old = NULL;
    int code = find_version(cli, wf_cli_args_get(&cli->args, "REVISION"), &history, &old);

    if (code == WF_CLI_EXIT_OK && old) {
        old->revision = 0;
        code = update(cli, old, paths, G_N_ELEMENTS(paths));
    }
    protobuf_c_message_free_unpacked(history, NULL);
    return code;
}

// Saves a new text, also if somebody has changed another field since the text was `before`.
static int save_text(struct wf_cli *cli, Wf__Runbook runbook, const char *before)
{
    Wf__GetRunbookRequest q = WF__GET_RUNBOOK_REQUEST__INIT;
    ProtobufCMessage *found = NULL;

    q.name = runbook.name;
    int code = wf_cli_call_unless(cli, METHOD("GetRunbook"), &q.base, &found, WF_WHY_NONE);
    const Wf__Runbook *stored = found ? ((Wf__GetRunbookResponse *)found)->runbook : NULL;
    if (stored && strcmp(stored->body, before) == 0) {
        runbook.revision = stored->revision;
        code = update(cli, &runbook, (const char *[]){"body"}, 1);
    } else if (stored && strcmp(stored->body, runbook.body) == 0) {
        wf_cli_line(cli, "The runbook already has this text.", NULL);
    } else if (stored) {
        wf_cli_say(cli, "watchfire: ",
                   "not saved: someone else has changed the text while you were editing");
        wf_cli_say(cli, "To read their text: watchfire runbook show ", runbook.name);
        code = WF_CLI_EXIT_CONFLICT;
    }
    protobuf_c_message_free_unpacked(found, NULL);
    return code;
}

// The file stays if its text could not be saved.
static int edit(struct wf_cli *cli, const char *editor, Wf__Runbook runbook, struct wf_arena *a)
{
    g_autofree char *path = NULL;
    const char *before = runbook.body;
    const char *text = wf_arena_printf(a, "%s\n", before);
    struct wf_err err;
    int fd = g_file_open_tmp("runbook-XXXXXX.md", &path, NULL);

    if (fd < 0) {
        wf_fail_errno(&err, errno, "cannot create a file in %s", g_get_tmp_dir());
        return wf_cli_report_local(cli, &err);
    }
    close(fd);
    int rc = wf_file_write(path, text, strlen(text), 0600, true, &err);
    if (rc == WF_OK && !wf_cli_edit(editor, path))
        rc = wf_fail(&err, WF_INVALID_ARGUMENT, "the editor \"%s\" failed", editor);
    if (rc == WF_OK)
        rc = wf_runbook_file_read(a, path, NULL, &runbook.body, &err);
    int code = rc == WF_OK ? WF_CLI_EXIT_OK : wf_cli_report_local(cli, &err);
    if (rc == WF_OK && strcmp(runbook.body, before) == 0)
        wf_cli_line(cli, "Nothing was changed.", NULL);
    else if (rc == WF_OK)
        code = save_text(cli, runbook, before);
    if (code == WF_CLI_EXIT_OK)
        unlink(path);
    else
        wf_cli_say(cli, "Your text is in ", path);
    return code;
}

int wf_cli_run_runbook_edit(struct wf_cli *cli)
{
    Wf__GetRunbookRequest q = WF__GET_RUNBOOK_REQUEST__INIT;
    const char *editor = wf_cli_editor(cli);
    ProtobufCMessage *found = NULL;
    struct wf_arena a;

    if (!editor) {
        wf_cli_say(cli, "watchfire: ",
                   "this needs a terminal and $EDITOR: otherwise use watchfire runbook update "
                   "RUNBOOK --file FILE.md");
        return WF_CLI_EXIT_USAGE;
    }
    q.name = wf_cli_args_get(&cli->args, "RUNBOOK");
    wf_arena_init_sure(&a);
    int code = wf_cli_call_unless(cli, METHOD("GetRunbook"), &q.base, &found, WF_WHY_NONE);
    if (code == WF_CLI_EXIT_OK && ((Wf__GetRunbookResponse *)found)->runbook)
        code = edit(cli, editor, *((Wf__GetRunbookResponse *)found)->runbook, &a);
    protobuf_c_message_free_unpacked(found, NULL);
    wf_arena_free(&a);
    return code;
}
