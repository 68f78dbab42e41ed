// SPDX-License-Identifier: Apache-2.0
// Changes a post-mortem on the basis of what was read: a part in the editor, and the timeline. If
// someone else saves first, the change is applied to their revision.
#include <errno.h>
#include <glib.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file_write.h"
#include "base/limits/api.h"
#include "base/text/bom.h"
#include "cli/core/cli.h"
#include "cli/core/input/editor.h"
#include "cli/core/input/request.h"
#include "cli/incident/runs.h"
#include "cli/incident/text_merge.h"
#include "proto/fields.h"
#include "watchfire/v1/postmortem.pb-c.h"

#define SERVICE "/watchfire.v1.PostmortemService/"

enum { TRIES = 10 }; // the last try reports a stale revision

// Replaces *latest with the post-mortem as it is now, and bases the update on that revision.
static int read_latest(struct wf_cli *cli, Wf__UpdatePostmortemRequest *r,
                       Wf__GetPostmortemResponse **latest)
{
    Wf__GetPostmortemRequest get = WF__GET_POSTMORTEM_REQUEST__INIT;
    struct wf_err err;

    wf__get_postmortem_response__free_unpacked(*latest, NULL);
    *latest = NULL;
    get.incident_id = r->postmortem->incident_id;
    int code = wf_cli_call_unless(cli, SERVICE "GetPostmortem", &get.base,
                                  (ProtobufCMessage **)latest, WF_WHY_NONE);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (!(*latest)->postmortem) {
        wf_fail(&err, WF_INTERNAL, "the server's answer has no post-mortem");
        return wf_cli_report_local(cli, &err);
    }
    r->postmortem->revision = (*latest)->postmortem->revision;
    return WF_CLI_EXIT_OK;
}

// Sends the update and shows the answer. Sets *stale if the caller should try again.
static int try_update(struct wf_cli *cli, const Wf__UpdatePostmortemRequest *r, int try,
                      bool *stale)
{
    ProtobufCMessage *response = NULL;
    int code = wf_cli_call_unless(cli, SERVICE "UpdatePostmortem", &r->base, &response,
                                  try < TRIES ? WF_WHY_STALE_REVISION : WF_WHY_NONE);

    *stale = code == WF_CLI_EXIT_OK && !response;
    if (code == WF_CLI_EXIT_OK && response)
        code = wf_cli_show(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// --- the timeline --------------------------------------------------------------------------------

static bool has(const Wf__Postmortem *p, uint64_t seq)
{
    for (size_t i = 0; i < p->n_timeline_seqs; i++)
        if (p->timeline_seqs[i] == seq)
            return true;
    return false;
}

// Returns the old timeline with the given events, or without them.
static uint64_t *joined(const Wf__Postmortem *given, const Wf__Postmortem *old, bool drop,
                        size_t *n)
{
    uint64_t *all = g_new(uint64_t, given->n_timeline_seqs + old->n_timeline_seqs + 1);

    *n = 0;
    for (size_t i = 0; i < old->n_timeline_seqs; i++)
        if (!drop || !has(given, old->timeline_seqs[i]))
            all[(*n)++] = old->timeline_seqs[i];
    for (size_t i = 0; !drop && i < given->n_timeline_seqs; i++)
        if (!has(old, given->timeline_seqs[i]))
            all[(*n)++] = given->timeline_seqs[i];
    return all;
}

int wf_cli_run_postmortem_pick(struct wf_cli *cli)
{
    Wf__UpdatePostmortemRequest *r = NULL;
    Wf__GetPostmortemResponse *latest = NULL;
    bool stale = true, drop = wf_cli_args_get(&cli->args, "drop") != NULL;
    int code = wf_cli_request(cli, (ProtobufCMessage **)&r);

    for (int try = 1; code == WF_CLI_EXIT_OK && stale; try++) {
        if ((code = read_latest(cli, r, &latest)) != WF_CLI_EXIT_OK)
            break;
        Wf__UpdatePostmortemRequest update = *r;
        Wf__Postmortem p = *r->postmortem;
        g_autofree uint64_t *seqs =
            joined(r->postmortem, latest->postmortem, drop, &p.n_timeline_seqs);
        p.timeline_seqs = seqs;
        update.postmortem = &p;
        code = try_update(cli, &update, try, &stale);
    }
    wf__get_postmortem_response__free_unpacked(latest, NULL);
    wf__update_postmortem_request__free_unpacked(r, NULL);
    return code;
}

// --- the editor ----------------------------------------------------------------------------------

struct edit {
    struct wf_cli *cli;
    const char *editor;
    const char *field; // of the request
    Wf__UpdatePostmortemRequest *request;
    char *path;        // its file has the person's text until the cluster has it
    uint64_t revision; // on which that file is based
    char *base;        // the stored text on which `text` is based
    char *text;
};

static char *without_last_newlines(const char *text)
{
    size_t n = strlen(text);

    while (n > 0 && text[n - 1] == '\n')
        n--;
    return g_strndup(text, n);
}

// Reads the stored text, and merges what others have changed in it into the person's text.
static int catch_up(struct edit *e)
{
    Wf__GetPostmortemResponse *latest = NULL;
    int code = read_latest(e->cli, e->request, &latest);

    if (code == WF_CLI_EXIT_OK) {
        g_autofree char *base = e->base, *mine = e->text;
        e->base = without_last_newlines(
            wf_field_text(&latest->postmortem->base, strchr(e->field, '.') + 1));
        e->text = base ? wf_text_merge(base, mine, e->base) : g_strdup(e->base);
        if (base && !g_str_equal(base, e->base))
            wf_cli_say(e->cli, "",
                       wf_text_has_conflict(e->text)
                           ? "Someone else has changed the same lines. The editor shows both texts."
                           : "Someone else has changed other lines. Both changes are kept.");
    }
    wf__get_postmortem_response__free_unpacked(latest, NULL);
    return code;
}

static int run_editor(struct edit *e)
{
    WF_SCOPED_BUF(written, WF_MESSAGE_MAX);
    struct wf_err err;
    int rc = wf_file_write(e->path, e->text, strlen(e->text), 0600, true, &err);

    if (rc == WF_OK)
        e->revision = e->request->postmortem->revision;
    if (rc == WF_OK && !wf_cli_edit(e->editor, e->path))
        rc = wf_fail(&err, WF_INVALID_ARGUMENT, "the editor \"%s\" failed", e->editor);
    if (rc == WF_OK)
        rc = wf_text_file_read(e->path, NULL, &written, &err);
    if (rc == WF_OK && strlen(wf_buf_text(&written)) != written.len)
        rc = wf_fail(&err, WF_INVALID_ARGUMENT, "the text contains a NUL byte");
    if (rc != WF_OK)
        return wf_cli_report_local(e->cli, &err);
    g_free(e->text);
    e->text = without_last_newlines(wf_buf_text(&written));
    if (!wf_text_has_conflict(e->text))
        return WF_CLI_EXIT_OK;
    wf_cli_say(e->cli, "error: ",
               "the text still has a conflict: keep what is right, and delete the lines with "
               "<<<<<<<, ======= and >>>>>>>");
    return WF_CLI_EXIT_CONFLICT;
}

static int edit_and_send(struct edit *e)
{
    struct wf_err err;
    bool stale = true;
    int code = run_editor(e);

    for (int try = 1; code == WF_CLI_EXIT_OK && stale; try++) {
        if (g_str_equal(e->text, e->base)) {
            wf_cli_say(e->cli, "", "Nothing was changed.");
            break;
        }
        if (wf_cli_request_set(&e->request->base, e->field, WF_PARAM_STRING, e->text, &err) !=
            WF_OK)
            return wf_cli_report_local(e->cli, &err);
        code = try_update(e->cli, e->request, try, &stale);
        if (stale && (code = catch_up(e)) == WF_CLI_EXIT_OK && wf_text_has_conflict(e->text))
            code = run_editor(e);
    }
    return code;
}

static int write_in_editor(struct edit *e)
{
    const char *verb = e->cli->args.command->verb;
    g_autofree char *path = g_strdup_printf("%s/postmortem-%s-XXXXXX.txt", g_get_tmp_dir(), verb);
    int fd = g_mkstemp(path);
    struct wf_err err;

    if (fd < 0) {
        wf_fail(&err, wf_code_from_errno(errno), "cannot create %s: %s", path, strerror(errno));
        return wf_cli_report_local(e->cli, &err);
    }
    close(fd);
    e->path = path;
    int code = edit_and_send(e);
    if (code == WF_CLI_EXIT_OK)
        unlink(path);
    else
        fprintf(e->cli->err,
                "What you wrote is kept in %s\n"
                "To save it: watchfire postmortem %s %s --file %s --revision %" PRIu64 "\n",
                path, verb, e->request->postmortem->incident_id, path, e->revision);
    return code;
}

int wf_cli_run_postmortem_write(struct wf_cli *cli)
{
    const struct wf_cli_param *text = &cli->args.command->params[1];
    struct edit e = {
        .cli = cli, .editor = cli->terminal_in ? wf_cli_editor(cli) : NULL, .field = text->field};
    struct wf_err err;

    if (wf_cli_args_get(&cli->args, "TEXT") || wf_cli_args_get(&cli->args, "file"))
        return wf_cli_default_run(cli);
    if (!e.editor)
        wf_fail(&err, WF_INVALID_ARGUMENT,
                "the text is missing: give TEXT or --file FILE, or set EDITOR at a terminal");
    if (!e.editor || wf_cli_args_add(&cli->args, text, "", &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    int code = wf_cli_request(cli, (ProtobufCMessage **)&e.request);
    if (code == WF_CLI_EXIT_OK)
        code = catch_up(&e);
    if (code == WF_CLI_EXIT_OK)
        code = write_in_editor(&e);
    g_free(e.base);
    g_free(e.text);
    wf__update_postmortem_request__free_unpacked(e.request, NULL);
    return code;
}
