// SPDX-License-Identifier: Apache-2.0
#include "cli/core/terminal_call.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/file_write.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/limits/state.h"
#include "cli/core/sitrep_text.h"
#include "proto/fields.h"
#include "watchfire/v1/incident.pb-c.h"

// The writes whose repeat people would see twice, with their texts. A write counts as a repeat if its
// incident and its first text are the same. Pages are not listed: a repeated page should page.
static const struct posting {
    const ProtobufCMessageDescriptor *request;
    const char *name, *fields[WF_SITREP_PARTS];
} postings[] = {
    {&wf__declare_incident_request__descriptor, "incident", {"title"}},
    {&wf__post_sitrep_request__descriptor,
     "sitrep",
     {"what_is_broken", "impact", "being_done", "who"}},
    {&wf__post_status_request__descriptor, "status", {"body"}},
    {&wf__add_note_request__descriptor, "note", {"text"}},
    {&wf__add_task_request__descriptor, "task", {"title"}},
};

bool wf_cli_is_interactive(const struct wf_cli *cli)
{
    return cli->terminal_out && wf_cli_for_people(cli);
}

// --- drafts ---

char *wf_cli_draft_path(const struct wf_cli *cli, const char *name)
{
    const char *xdg = getenv("XDG_STATE_HOME"), *home = getenv("HOME");
    struct wf_err err;
    uint8_t hash[WF_HASH_SIZE] = {0};
    char hex[9];
    WF_SCOPED_BUF(ca, WF_COMMAND_MAX);
    if (cli->config.ca && wf_file_read(cli->config.ca, NULL, &ca, &err) == WF_OK)
        wf_hash_pair(ca.data, ca.len, NULL, 0, hash);
    g_autofree char *folder = xdg && *xdg ? g_strconcat(xdg, "/watchfire", NULL)
                              : home      ? g_strconcat(home, "/.local/state/watchfire", NULL)
                                          : NULL;
    if (!folder || wf_file_mkdirs(folder, 0700, &err) != WF_OK)
        return NULL;
    return g_strdup_printf("%s/%s-%s.txt", folder, name, wf_hex(hash, 4, hex));
}

static const struct posting *posting_of(const ProtobufCMessage *request)
{
    for (size_t i = 0; i < G_N_ELEMENTS(postings); i++)
        if (postings[i].request == request->descriptor)
            return &postings[i];
    return NULL;
}

// Returns the path of a posting's text, or NULL. While its outcome is unknown, PATH.id has its request ID.
static char *draft_of(const struct wf_cli *cli, const ProtobufCMessage *request)
{
    const struct posting *p = posting_of(request);
    const char *text = p ? wf_field_text(request, p->fields[0]) : "";
    const char *incident = wf_field_text(request, "incident_id");
    uint8_t hash[WF_HASH_SIZE];
    char hex[13];
    if (!p || !*text || !*wf_field_text(request, "request_id"))
        return NULL;
    wf_hash_pair(incident, strlen(incident) + 1, text, strlen(text), hash);
    g_autofree char *name = g_strconcat(p->name, "-", wf_hex(hash, 6, hex), NULL);
    return wf_cli_draft_path(cli, name);
}

// Returns the request ID of an attempt with an unknown outcome, if the cluster still remembers it.
static char *pending_id(const char *draft)
{
    g_autofree char *path = g_strconcat(draft, ".id", NULL);
    char *id = NULL;
    struct stat st;
    if (stat(path, &st) == 0 && st.st_size > 0 && time(NULL) - st.st_mtime < WF_DEDUP_MS / 1000)
        (void)g_file_get_contents(path, &id, NULL, NULL);
    return id;
}

// Uses the format that `sitrep post --file` reads.
static void write_sitrep(const struct posting *p, const ProtobufCMessage *request,
                         struct wf_buf *out)
{
    struct wf_sitrep_text sitrep;
    wf_sitrep_text_init(&sitrep);
    for (size_t i = 0; i < WF_SITREP_PARTS; i++)
        wf_buf_printf(&sitrep.part[i], "%s", wf_field_text(request, p->fields[i]));
    (void)wf_sitrep_text_write(&sitrep, out);
    wf_sitrep_text_free(&sitrep);
}

static void save_text(struct wf_cli *cli, const ProtobufCMessage *request, const char *draft)
{
    const struct posting *p = posting_of(request);
    struct wf_err err;
    WF_SCOPED_BUF(text, WF_MESSAGE_MAX);
    if (p && p->request == &wf__post_sitrep_request__descriptor)
        write_sitrep(p, request, &text);
    else if (p)
        wf_buf_printf(&text, "%s\n", wf_field_text(request, p->fields[0]));
    if (wf_file_write(draft, text.data, text.len, 0600, true, &err) == WF_OK)
        fprintf(cli->err, "Your draft is saved in %s\n", draft);
    else
        wf_cli_aside(cli, "cannot save the draft: %s", err.msg);
}

// --- calls ---

static bool is_unavailable(const struct wf_client_error *err)
{
    return err->code == WF_CLIENT_UNAVAILABLE || err->code == WF_CLIENT_DEADLINE_EXCEEDED;
}

// An interactive client gives these reasons only if no try of the call can have been written.
static bool was_not_proposed(const struct wf_client_error *err)
{
    return wf_reason_is(err->reason, WF_WHY_NO_QUORUM) ||
           wf_reason_is(err->reason, WF_WHY_NO_LEADER) ||
           wf_reason_is(err->reason, WF_WHY_CONNECT_FAILED);
}

// The ID is saved before the call, because Ctrl-C also leaves the outcome unknown.
static int post(struct wf_cli *cli, const char *method, ProtobufCMessage *request,
                ProtobufCMessage **response, const char *draft, struct wf_client_error *err)
{
    g_autofree char *earlier = pending_id(draft);
    g_autofree char *id_path = g_strconcat(draft, ".id", NULL);
    const char **id = wf_field_at(request, "request_id");
    struct wf_err ignored; // wf_cli_tell_outcome() then prints the ID
    if (earlier && !wf_cli_args_get(&cli->args, "request-id")) {
        wf_cli_aside(cli,
                     "this repeats an attempt whose outcome was unknown, and is applied only once");
        *id = earlier;
    } else {
        (void)wf_file_write(id_path, *id, strlen(*id), 0600, true, &ignored);
    }
    int rc = wf_client_call(cli->client, method, request, response, NULL, err);
    bool applied = rc == WF_CLIENT_OK || wf_reason_is(err->reason, WF_WHY_REQUEST_ID_REUSED);
    bool unknown = wf_reason_is(err->reason, WF_WHY_UNKNOWN_OUTCOME) ||
                   (is_unavailable(err) && !was_not_proposed(err));
    if (applied || (!earlier && !unknown))
        unlink(id_path);
    if (rc == WF_CLIENT_OK)
        unlink(draft);
    return rc;
}

void wf_cli_tell_stale(struct wf_cli *cli)
{
    if (!cli->told_stale)
        wf_cli_aside(cli, "there is no quorum, so this is one server's data, which may be stale");
    cli->told_stale = true;
}

int wf_cli_terminal_call(struct wf_cli *cli, const char *method, const ProtobufCMessage *request,
                         ProtobufCMessage **response, const struct wf_client_call_options *options,
                         struct wf_client_error *err)
{
    g_autofree ProtobufCMessage *own = g_memdup2(request, request->descriptor->sizeof_message);
    g_autofree char *draft = draft_of(cli, request);
    if (draft)
        return post(cli, method, own, response, draft, err);
    int rc = wf_client_call(cli->client, method, request, response, options, err);
    if (!wf_reason_is(err->reason, WF_WHY_NO_QUORUM) ||
        !protobuf_c_message_descriptor_get_field_by_name(request->descriptor, "read"))
        return rc;
    Wf__ReadOptions **read = wf_field_at(own, "read"), stale = WF__READ_OPTIONS__INIT;
    if (*read)
        stale = **read;
    stale.stale = true;
    *read = &stale;
    wf_cli_tell_stale(cli);
    return wf_client_call(cli->client, method, own, response, options, err);
}

void wf_cli_tell_outcome(struct wf_cli *cli, const ProtobufCMessage *request,
                         const struct wf_client_error *err)
{
    const char *id = wf_field_text(request, "request_id");
    bool interactive = wf_cli_is_interactive(cli);
    if (!*id)
        return;
    g_autofree char *draft = interactive ? draft_of(cli, request) : NULL;
    g_autofree char *pending = draft ? pending_id(draft) : NULL;
    g_autofree char *with_id = g_strdup_printf(
        "the outcome is unknown: retry with --request-id %s, which applies the change at most once",
        id);
    const char *outcome =
        pending || cli->repeatable
            ? "The outcome is unknown. Posting the same text again creates no duplicate."
            : with_id;
    if (interactive && was_not_proposed(err))
        outcome = pending ? "This attempt changed nothing. The outcome of the earlier attempt is "
                            "still unknown."
                          : "This change was not made, and will not be sent later.";
    wf_cli_say(cli, "", outcome);
    if (draft && !cli->repeatable) // such a command has a draft of its own
        save_text(cli, request, draft);
}
