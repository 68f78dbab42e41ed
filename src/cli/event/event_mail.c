// SPDX-License-Identifier: Apache-2.0
#include "cli/event/event_mail.h"

#include <regex.h>
#include <stdlib.h>
#include <string.h>
#include <sysexits.h>

#include "base/limits/intake.h"
#include "cli/core/exit.h"
#include "cli/event/mail.h"

const char *wf_cli_parser_program;

// Where no process can be started, the email must still become an alert.
static void parse(struct wf_bytes raw, struct wf_mail *out)
{
    struct wf_parser parser = {.kind = WF_DOCUMENT_EMAIL, .program = wf_cli_parser_program};
    enum wf_parse_outcome outcome = wf_parse_email_headers(&parser, raw, out);

    if (outcome == WF_PARSE_OK)
        wf_parse_email_body(&parser, raw, out);
    else if (outcome == WF_PARSE_NOT_STARTED)
        wf_mail_read(raw, out);
    wf_parser_close(&parser);
}

int wf_cli_read_mail(FILE *in, struct wf_mail *out, struct wf_err *err)
{
    uint8_t *bytes = malloc(WF_MAIL_BYTES_MAX);
    if (!bytes)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    parse((struct wf_bytes){bytes, fread(bytes, 1, WF_MAIL_BYTES_MAX, in)}, out);
    while (fread(bytes, 1, WF_MAIL_BYTES_MAX, in) >
           0) // a mail server takes a closed pipe for a failure
        continue;
    free(bytes);
    return ferror(in) ? wf_fail(err, WF_INTERNAL, "the mail cannot be read from standard input")
                      : WF_OK;
}

// Writes what the flag's expression finds in the subject, or its first group; "" if nothing.
static int find(const struct wf_cli_args *args, const char *flag, const char *subject,
                char out[WF_SUMMARY_MAX + 1], struct wf_err *err)
{
    const char *expression = wf_cli_args_get(args, flag);
    regmatch_t at[2];
    regex_t r;
    *out = '\0';
    if (!expression)
        return WF_OK;
    if (regcomp(&r, expression, REG_EXTENDED) != 0)
        return wf_fail(err, WF_INVALID_ARGUMENT, "--%s: \"%s\" is not a regular expression", flag,
                       expression);
    if (regexec(&r, subject, 2, at, 0) == 0) {
        const regmatch_t *m = &at[at[1].rm_eo > at[1].rm_so];
        snprintf(out, WF_SUMMARY_MAX + 1, "%.*s", (int)(m->rm_eo - m->rm_so), subject + m->rm_so);
    }
    regfree(&r);
    return WF_OK;
}

int wf_cli_event_mail(struct wf_cli_args *args, FILE *in, struct wf_err *err)
{
    char key[WF_SUMMARY_MAX + 1] = "", resolved[WF_SUMMARY_MAX + 1] = "";
    struct wf_mail m = {.subject = ""};
    int rc = wf_cli_read_mail(in, &m, err);
    if (rc == WF_OK)
        rc = find(args, "dedup-from", m.subject, key, err);
    if (rc == WF_OK)
        rc = find(args, "resolve-if", m.subject, resolved, err);
    const char *const flags[][2] = {
        {"summary", *m.subject ? m.subject : "A mail without a subject"},
        {"dedup", *key ? key : m.subject},
        {"action", *resolved ? "resolve" : ""},
        {"source", m.from},
        {"details", m.text}};
    for (const struct wf_cli_param *p = args->command->params; p->name; p++)
        for (size_t i = 0; i < sizeof flags / sizeof *flags && rc == WF_OK; i++)
            if (strcmp(p->name, flags[i][0]) == 0 && !wf_cli_args_get(args, p->name))
                rc = wf_cli_args_add(args, p, flags[i][1], err);
    return rc;
}

// An event in the spool is delivered: a second one could overtake its recovery.
int wf_cli_event_mail_exit(int code)
{
    if (code == WF_CLI_EXIT_OK || code == WF_CLI_EXIT_UNREACHABLE)
        return EX_OK;
    return code == WF_CLI_EXIT_REFUSED ? EX_NOPERM : EX_TEMPFAIL;
}
