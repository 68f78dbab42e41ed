// SPDX-License-Identifier: Apache-2.0
// Sitreps, given by flags or a file, or asked for. Typed text stays on disk until it is posted.
#include <ctype.h>
#include <errno.h>
#include <glib.h>
#include <inttypes.h>
#include <openssl/rand.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/assert.h"
#include "base/hash.h"
#include "base/limits.h"
#include "cli/core/cli.h"
#include "cli/core/input/editor.h"
#include "base/file_write.h"
#include "cli/core/input/prompt.h"
#include "cli/core/input/request.h"
#include "cli/core/output/text.h"
#include "cli/core/terminal_call.h"
#include "cli/incident/runs.h"
#include "cli/core/sitrep_text.h"
#include "watchfire/v1/incident.pb-c.h"

enum { SOON_MS = 1500 }; // what a person waits for before the first question

static const char *const QUESTIONS[] = {"What is broken? ", "How widespread is the impact? ",
                                        "What is being done? ", "Who is working on it? "};

static const char *const LABELS[] = {"What is broken", "Impact", "Being done", "Who"};

static const struct wf_cli_param *param_of(const struct wf_cli *cli, int part)
{
    for (const struct wf_cli_param *p = cli->args.command->params; p->name; p++)
        if (strcmp(p->name, wf_sitrep_names[part]) == 0)
            return p;
    WF_UNREACHABLE();
}

static bool is_given(const struct wf_cli *cli, int part)
{
    return wf_cli_args_get(&cli->args, wf_sitrep_names[part]) != NULL;
}

static bool any_given(const struct wf_cli *cli)
{
    for (int i = 0; i < WF_SITREP_PARTS; i++)
        if (is_given(cli, i))
            return true;
    return false;
}

// Add the parts as if they had been given by flags.
static int add_parts(struct wf_cli *cli, struct wf_sitrep_text *t, struct wf_err *err)
{
    int rc = WF_OK;
    for (int i = 0; rc == WF_OK && i < WF_SITREP_PARTS; i++) {
        const char *text = wf_buf_cstr(&t->part[i]);
        if (t->part[i].len == 0)
            continue;
        rc = text ? wf_cli_args_add(&cli->args, param_of(cli, i), text, err)
                  : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    }
    return rc;
}

// Replace each part for which a flag was given.
static void take_given(const struct wf_cli *cli, struct wf_sitrep_text *t)
{
    for (int i = 0; i < WF_SITREP_PARTS; i++) {
        const char *text = wf_cli_args_get(&cli->args, wf_sitrep_names[i]);
        if (!text)
            continue;
        wf_buf_reset(&t->part[i]);
        wf_buf_puts(&t->part[i], text);
    }
}

static int read_parts(struct wf_cli *cli, const char *path, struct wf_sitrep_text *t,
                      struct wf_err *err)
{
    WF_SCOPED_BUF(text, WF_COMMAND_MAX);
    int rc = wf_file_read(path, cli->in, &text, err);
    const char *s = rc == WF_OK ? wf_buf_cstr(&text) : NULL;
    if (rc == WF_OK)
        rc = s ? wf_sitrep_text_read(t, s, err)
               : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    return rc;
}

// --- the draft -----------------------------------------------------------------------------------

// Returns the path of the draft "sitrep-INC-2", or "sitrep-INC-2-NUMBER" for an amendment, or NULL.
static char *draft_path(struct wf_cli *cli)
{
    const char *number = wf_cli_args_get(&cli->args, "NUMBER");
    char name[100];
    snprintf(name, sizeof name, "sitrep-%s%s%s", wf_cli_args_get(&cli->args, "INCIDENT"),
             number ? "-" : "", number ? number : "");
    return wf_cli_draft_path(cli, name);
}

static void save(struct wf_cli *cli, const char *path, struct wf_sitrep_text *t)
{
    struct wf_err err;
    WF_SCOPED_BUF(text, 2 * WF_COMMAND_MAX);
    if (wf_sitrep_text_write(t, &text) == WF_OK &&
        wf_file_write(path, text.data, text.len, 0600, true, &err) != WF_OK)
        wf_cli_aside(cli, "cannot save the draft: %s", err.msg);
}

// Make the request id from the draft's own number and the text. If the answer was lost and the
// draft is posted again, this is the same request, which the cluster carries out only once.
static int put_request_id(struct wf_cli *cli, const char *number_path, struct wf_err *err)
{
    static const struct wf_cli_param id = {.name = "request-id", .kind = WF_PARAM_STRING};
    uint8_t hash[WF_HASH_SIZE];
    char hex[2 * 16 + 1];
    WF_SCOPED_BUF(number, WF_COMMAND_MAX);
    int rc = WF_OK;
    if (access(number_path, F_OK) != 0) {
        if (RAND_bytes(hash, sizeof hash) != 1)
            return wf_fail(err, WF_INTERNAL, "cannot create a request id");
        rc = wf_file_write(number_path, hash, sizeof hash, 0600, false, err);
    }
    if (rc == WF_OK)
        rc = wf_file_read(number_path, NULL, &number, err);
    if (rc == WF_OK) {
        wf_hash_pair(number.data, number.len, NULL, 0, hash);
        for (int i = 0; i < WF_SITREP_PARTS; i++) {
            const char *part = wf_cli_args_get(&cli->args, wf_sitrep_names[i]);
            part = part ? part : ""; // an amendment has only the parts that it changes
            wf_hash_pair(hash, sizeof hash, part, strlen(part) + 1, hash);
        }
        rc = wf_cli_args_add(&cli->args, &id, wf_hex(hash, 16, hex), err);
    }
    return rc;
}

// Post the sitrep of a draft.
static int post_draft(struct wf_cli *cli, const char *number_path)
{
    struct wf_err err;
    if (number_path && !wf_cli_args_get(&cli->args, "request-id")) {
        if (put_request_id(cli, number_path, &err) == WF_OK)
            cli->repeatable = true;
        else
            wf_cli_aside(cli, "posting again may create a duplicate: %s", err.msg);
    }
    return wf_cli_default_run(cli);
}

// Returns true if the incident and the number may be part of a path. Only names that the cluster
// accepts may.
static bool may_name_draft(const struct wf_cli *cli)
{
    static const char digits[] = "0123456789";
    const char *id = wf_cli_args_get(&cli->args, "INCIDENT");
    const char *number = wf_cli_args_get(&cli->args, "NUMBER");
    return strncmp(id, "INC-", 4) == 0 && !id[4 + strspn(id + 4, digits)] &&
           (!number || !number[strspn(number, digits)]);
}

// --- asking --------------------------------------------------------------------------------------

enum which { MISSING, NOT_GIVEN, ALL }; // parts: empty ones, those without a flag, or all

// Ask for the parts one after the other. Returns false if the person left.
static bool ask(struct wf_cli *cli, struct wf_prompt *prompt, const char *path,
                struct wf_sitrep_text *t, enum which which)
{
    for (int i = 0; i < WF_SITREP_PARTS; i++) {
        if ((which == MISSING && t->part[i].len > 0) || (which == NOT_GIVEN && is_given(cli, i)))
            continue;
        bool answered;
        while ((answered = wf_prompt_ask(prompt, QUESTIONS[i], &t->part[i])) && t->part[i].len == 0)
            wf_cli_aside(cli,
                         "a sitrep needs all four sections; Ctrl-C exits and saves your draft");
        if (path)
            save(cli, path, t);
        if (!answered)
            return false;
    }
    return true;
}

// Let a person write the parts in the editor, if there is one. The parts that are then missing are
// asked for one by one.
static int write_parts(struct wf_cli *cli, struct wf_prompt **prompt, const char *path,
                       struct wf_sitrep_text *t, const char *editor, enum which which)
{
    struct wf_err err;
    if (editor && !wf_cli_edit(editor, path)) {
        wf_cli_aside(cli, "the editor \"%s\" failed: here are the questions", editor);
        editor = NULL;
    }
    bool written = path && access(path, F_OK) == 0;
    for (int i = 0; written && i < WF_SITREP_PARTS; i++)
        wf_buf_reset(&t->part[i]);
    if (written && read_parts(cli, path, t, &err) != WF_OK) {
        wf_wrap(&err, err.code, "%s", path);
        return wf_cli_report_local(cli, &err);
    }
    if (which == NOT_GIVEN)
        take_given(cli, t);
    *prompt = wf_prompt_new(cli->in, cli->err);
    if (!*prompt) {
        wf_fail(&err, WF_INTERNAL,
                "cannot prompt on this terminal: give the parts by flags or --file");
        return wf_cli_report_local(cli, &err);
    }
    return ask(cli, *prompt, path, t, editor ? MISSING : which) ? WF_CLI_EXIT_OK
                                                                : WF_CLI_EXIT_INTERRUPTED;
}

static void show_part(struct wf_cli *cli, const char *label, struct wf_buf *text)
{
    struct wf_printer to_person = cli->printer;
    to_person.out = cli->err;
    to_person.width = cli->width_err;
    wf_print_section(&to_person, label, wf_buf_text(text));
}

static void show_parts(struct wf_cli *cli, struct wf_sitrep_text *t)
{
    fputc('\n', cli->err);
    for (int i = 0; i < WF_SITREP_PARTS; i++)
        show_part(cli, LABELS[i], &t->part[i]);
}

// Show what everybody will read. Returns 'y', 'n' or 'e' for edit; 0 if the person left.
static char ask_consent(struct wf_cli *cli, struct wf_prompt *prompt, struct wf_sitrep_text *t)
{
    char is = 0;
    bool answered = true;
    if (cli->yes)
        return 'y';
    show_parts(cli, t);
    WF_SCOPED_BUF(answer, WF_COMMAND_MAX);
    while (!is && answered) {
        wf_buf_reset(&answer);
        wf_prompt_forget(prompt);
        answered = wf_prompt_ask(prompt, "Post? [Y/n/e] ", &answer);
        char first = answer.len > 0 ? (char)tolower(answer.data[0]) : 'y';
        is = answered && strchr("yne", first) ? first : 0;
    }
    return is;
}

// Let a person write a sitrep and agree to it. The text starts with the draft if there is one, and
// otherwise with t. WF_CLI_EXIT_OK means that t has all parts.
static int write_sitrep(struct wf_cli *cli, const char *path, struct wf_sitrep_text *t)
{
    struct wf_prompt *prompt = NULL;
    // A person who began with flags continues on the command line.
    const char *editor = path && !any_given(cli) ? wf_cli_editor(cli) : NULL;
    bool found = path && access(path, F_OK) == 0;
    if (found)
        wf_cli_aside(cli, editor ? "resuming your draft"
                                 : "resuming your draft; Enter keeps an answer as it is");
    if (editor && !found)
        save(cli, path, t);
    int code = write_parts(cli, &prompt, path, t, editor, NOT_GIVEN);
    char consent = 0;
    while (code == WF_CLI_EXIT_OK && (consent = ask_consent(cli, prompt, t)) == 'e') {
        wf_prompt_free(prompt);
        prompt = NULL;
        if (path)
            save(cli, path, t);
        code = write_parts(cli, &prompt, path, t, path ? wf_cli_editor(cli) : NULL, ALL);
    }
    wf_prompt_free(prompt);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (consent != 'y') {
        wf_cli_say(cli, "", "Not posted.");
        return consent == 'n' ? WF_CLI_EXIT_USAGE : WF_CLI_EXIT_INTERRUPTED;
    }
    return WF_CLI_EXIT_OK;
}

static int no_sitrep(struct wf_cli *cli)
{
    const char *wanted = wf_cli_args_get(&cli->args, "NUMBER");
    fprintf(cli->err, "watchfire: %s has no sitrep %s\n", wf_cli_args_get(&cli->args, "INCIDENT"),
            wanted ? wanted : "yet");
    return WF_CLI_EXIT_NOT_FOUND;
}

// --- amending ------------------------------------------------------------------------------------

// Copy the parts as a draft returns them, so that a part that nobody has edited compares equal.
static int take_parts(const Wf__Sitrep *s, struct wf_sitrep_text *t, struct wf_err *err)
{
    const char *const parts[] = {s->what_is_broken, s->impact, s->being_done, s->who};
    struct wf_sitrep_text stored;
    WF_SCOPED_BUF(text, 2 * WF_COMMAND_MAX);
    wf_sitrep_text_init(&stored);
    for (int i = 0; i < WF_SITREP_PARTS; i++)
        wf_buf_puts(&stored.part[i], parts[i]);
    int rc = wf_sitrep_text_write(&stored, &text) == WF_OK
                 ? wf_sitrep_text_read(t, wf_buf_text(&text), err)
                 : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    wf_sitrep_text_free(&stored);
    return rc;
}

// Read the newest version of the sitrep that is amended, and the revision that has it.
static int read_stored(struct wf_cli *cli, struct wf_sitrep_text *t, uint64_t *read_seq)
{
    Wf__ListSitrepsRequest request = WF__LIST_SITREPS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    struct wf_err wrong;
    request.incident_id = wf_cli_args_get(&cli->args, "INCIDENT");
    if (wf_cli_request_set(&request.base, "number", WF_PARAM_NUMBER,
                           wf_cli_args_get(&cli->args, "NUMBER"), &wrong) != WF_OK)
        return wf_cli_report_local(cli, &wrong);
    int code = wf_cli_call_unless(cli, "/watchfire.v1.IncidentService/ListSitreps", &request.base,
                                  &response, WF_WHY_NONE);
    const Wf__ListSitrepsResponse *r = (const void *)response;
    if (r && r->n_sitreps == 0)
        code = no_sitrep(cli);
    else if (r && take_parts(r->sitreps[0], t, &wrong) != WF_OK)
        code = wf_cli_report_local(cli, &wrong);
    *read_seq = r && r->read ? r->read->seq : 0;
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static bool is_same(struct wf_buf *a, struct wf_buf *b)
{
    return strcmp(wf_buf_text(a), wf_buf_text(b)) == 0;
}

static void copy_part(struct wf_buf *to, struct wf_buf *from)
{
    wf_buf_reset(to);
    wf_buf_puts(to, wf_buf_text(from));
}

// Give `mine` what others have changed since `base`. Returns false after showing the parts that both have changed.
static bool merge(struct wf_cli *cli, struct wf_sitrep_text *base, struct wf_sitrep_text *mine,
                  struct wf_sitrep_text *theirs)
{
    bool merged = true;
    for (int i = 0; i < WF_SITREP_PARTS; i++) {
        if (is_same(&mine->part[i], &base->part[i])) {
            copy_part(&mine->part[i], &theirs->part[i]);
        } else if (!is_same(&theirs->part[i], &base->part[i]) &&
                   !is_same(&theirs->part[i], &mine->part[i])) {
            fprintf(cli->err, "\nSomeone else has changed \"%s\" while you were editing:\n",
                    LABELS[i]);
            show_part(cli, "Theirs", &theirs->part[i]);
            show_part(cli, "Yours", &mine->part[i]);
            merged = false;
        }
    }
    if (!merged)
        fputs("\nNot posted. If you post your draft again, it replaces their text.\n", cli->err);
    return merged;
}

// The files of a draft. All are NULL if it cannot be stored.
struct draft {
    char *text;
    char *id;   // the random part of its request ID
    char *base; // for an amendment: the version that the text is based on
};

// Send only the parts that differ from the stored version.
static int post_changes(struct wf_cli *cli, const struct draft *draft, struct wf_sitrep_text *mine,
                        struct wf_sitrep_text *stored, uint64_t read_seq)
{
    static const struct wf_cli_param revision = {
        .name = "read-seq", .field = "read_seq", .kind = WF_PARAM_NUMBER};
    g_autofree char *seq = g_strdup_printf("%" PRIu64, read_seq);
    struct wf_err err;
    for (int i = 0; i < WF_SITREP_PARTS; i++)
        if (is_same(&mine->part[i], &stored->part[i]))
            wf_buf_reset(&mine->part[i]);
    if (wf_sitrep_text_empty(mine)) {
        wf_cli_say(cli, "", "The sitrep already has this text.");
        return WF_CLI_EXIT_OK;
    }
    if (add_parts(cli, mine, &err) != WF_OK ||
        wf_cli_args_add(&cli->args, &revision, seq, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    return post_draft(cli, draft->id);
}

// Start with the stored text, or find out which version an earlier draft is based on.
static int begin_amendment(struct wf_cli *cli, const struct draft *draft, struct wf_sitrep_text *t,
                           struct wf_sitrep_text *base)
{
    struct wf_err err;
    uint64_t read_seq;
    int code = read_stored(cli, t, &read_seq);
    if (code != WF_CLI_EXIT_OK)
        return code;
    if (draft->text && access(draft->text, F_OK) == 0 && access(draft->base, F_OK) == 0)
        return read_parts(cli, draft->base, base, &err) == WF_OK ? WF_CLI_EXIT_OK
                                                                 : wf_cli_report_local(cli, &err);
    for (int i = 0; i < WF_SITREP_PARTS; i++)
        copy_part(&base->part[i], &t->part[i]);
    if (draft->base)
        save(cli, draft->base, base);
    return WF_CLI_EXIT_OK;
}

static int write_amendment(struct wf_cli *cli, const struct draft *draft, struct wf_sitrep_text *t)
{
    struct wf_sitrep_text base, stored;
    uint64_t read_seq = 0;
    wf_sitrep_text_init(&base);
    wf_sitrep_text_init(&stored);
    int code = begin_amendment(cli, draft, t, &base);
    if (code == WF_CLI_EXIT_OK)
        code = write_sitrep(cli, draft->text, t);
    if (code == WF_CLI_EXIT_OK)
        code = read_stored(cli, &stored, &read_seq);
    if (code == WF_CLI_EXIT_OK) {
        bool merged = merge(cli, &base, t, &stored);
        if (draft->text) {
            save(cli, draft->text, t);
            save(cli, draft->base, &stored);
        }
        code = merged ? post_changes(cli, draft, t, &stored, read_seq) : WF_CLI_EXIT_CONFLICT;
    }
    wf_sitrep_text_free(&base);
    wf_sitrep_text_free(&stored);
    return code;
}

// --- posting what was written --------------------------------------------------------------------

static int write_next(struct wf_cli *cli, const struct draft *draft, struct wf_sitrep_text *t)
{
    struct wf_err err;
    int code = write_sitrep(cli, draft->text, t);
    if (code != WF_CLI_EXIT_OK)
        return code;
    return add_parts(cli, t, &err) == WF_OK ? post_draft(cli, draft->id)
                                            : wf_cli_report_local(cli, &err);
}

static int post_written(struct wf_cli *cli, bool amend)
{
    const char *number = wf_cli_args_get(&cli->args, "NUMBER");
    char *path = may_name_draft(cli) ? draft_path(cli) : NULL;
    g_autofree char *id_path = path ? g_strconcat(path, ".id", NULL) : NULL;
    g_autofree char *base_path = path ? g_strconcat(path, ".base", NULL) : NULL;
    const struct draft draft = {.text = path, .id = id_path, .base = base_path};
    struct wf_sitrep_text t;
    wf_sitrep_text_init(&t);
    int code = amend ? write_amendment(cli, &draft, &t) : write_next(cli, &draft, &t);
    bool nothing = code == WF_CLI_EXIT_INTERRUPTED && wf_sitrep_text_empty(&t);
    if (path && (code == WF_CLI_EXIT_OK || nothing)) {
        unlink(path);
        unlink(id_path);
        unlink(base_path);
    } else if (path && access(path, F_OK) == 0) {
        fprintf(cli->err, "Your draft is saved; to resume: watchfire sitrep %s %s%s%s\n",
                cli->args.command->verb, wf_cli_args_get(&cli->args, "INCIDENT"), amend ? " " : "",
                amend ? number : "");
    }
    wf_sitrep_text_free(&t);
    free(path);
    return code;
}

// --- the commands --------------------------------------------------------------------------------

static int missing_part(const struct wf_cli *cli)
{
    for (int i = 0; i < WF_SITREP_PARTS; i++)
        if (!is_given(cli, i))
            return i;
    return -1;
}

// Whether a new sitrep can be posted as the command line says, before anybody has written a word.
// Without an answer they write all the same: the draft is kept.
static int check_post(struct wf_cli *cli)
{
    const struct wf_client_call_options soon = {.size = sizeof soon, .timeout_ms = SOON_MS};
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    Wf__GetIncidentRequest get = WF__GET_INCIDENT_REQUEST__INIT;
    ProtobufCMessage *request = NULL, *response = NULL;
    int code = wf_cli_request(cli, &request);
    if (code == WF_CLI_EXIT_OK && wf_cli_client(cli, &code)) {
        get.incident_id = ((const Wf__PostSitrepRequest *)request)->incident_id;
        if (wf_client_call(cli->client, "/watchfire.v1.IncidentService/GetIncident", &get.base,
                           &response, &soon, &err) == WF_CLIENT_NOT_FOUND)
            code = wf_cli_report_call(cli, &err, NULL);
    }
    wf_client_error_clear(&err);
    protobuf_c_message_free_unpacked(response, NULL);
    protobuf_c_message_free_unpacked(request, NULL);
    return code;
}

static int write_and_post(struct wf_cli *cli, bool amend)
{
    int code = amend ? WF_CLI_EXIT_OK : check_post(cli);
    return code == WF_CLI_EXIT_OK ? post_written(cli, amend) : code;
}

int wf_cli_run_sitrep(struct wf_cli *cli)
{
    struct wf_err err;
    const char *file = wf_cli_args_get(&cli->args, "file");
    if (file) {
        struct wf_sitrep_text t;
        wf_sitrep_text_init(&t);
        int rc = read_parts(cli, file, &t, &err);
        take_given(cli, &t);
        if (rc == WF_OK)
            rc = add_parts(cli, &t, &err);
        wf_sitrep_text_free(&t);
        if (rc != WF_OK)
            return wf_cli_report_local(cli, &err);
    }
    bool amend = strcmp(cli->args.command->verb, "amend") == 0;
    int missing = amend && any_given(cli) ? -1 : missing_part(cli);
    if (missing >= 0 && !file && cli->terminal_in && cli->terminal_err)
        return write_and_post(cli, amend);
    if (missing < 0)
        return wf_cli_default_run(cli);
    wf_fail(&err, WF_INVALID_ARGUMENT,
            amend
                ? "nothing to amend: say %s with --%s TEXT, or another part, or several with --file"
                : "the sitrep does not say %s: give --%s TEXT, or all parts with --file",
            param_of(cli, missing)->help, wf_sitrep_names[missing]);
    return wf_cli_report_local(cli, &err);
}

int wf_cli_show_sitrep(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__ListSitrepsResponse *r = (const void *)response;
    struct wf_err err;
    if (r->n_sitreps == 0)
        return no_sitrep(cli);
    if (cli->quiet)
        fprintf(cli->out, "%u\n", (unsigned)r->sitreps[0]->number);
    else if (wf_print(&cli->printer, &r->sitreps[0]->base, NULL, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    return WF_CLI_EXIT_OK;
}
