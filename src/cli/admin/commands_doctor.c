// SPDX-License-Identifier: Apache-2.0
// watchfire doctor: every check with its findings, and a verdict.
#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/text/words.h"
#include "cli/core/cli.h"
#include "cli/core/command_params.h"
#include "cli/core/wrap.h"
#include "watchfire/v1/doctor.pb-c.h"

#define DIAGNOSE "/watchfire.v1.DoctorService/Diagnose"

static const char *const titles[] = {
    [WF__DOCTOR_CHECK__UNSPECIFIED] = "Other", // the checks of a newer server
    [WF__DOCTOR_CHECK__QUORUM] = "Quorum",
    [WF__DOCTOR_CHECK__REGIONS] = "Regions",
    [WF__DOCTOR_CHECK__CERTIFICATES] = "Certificates",
    [WF__DOCTOR_CHECK__PUBLIC_URL] = "Public URL",
    [WF__DOCTOR_CHECK__PROVIDERS] = "Providers",
    [WF__DOCTOR_CHECK__PEOPLE] = "People",
    [WF__DOCTOR_CHECK__SCHEDULES] = "Schedules",
    [WF__DOCTOR_CHECK__SERVICES] = "Services",
    [WF__DOCTOR_CHECK__BACKUPS] = "Backups",
    [WF__DOCTOR_CHECK__HEARTBEAT] = "Outside heartbeat",
};
enum { CHECKS = sizeof titles / sizeof *titles };

static size_t check_of(const Wf__DoctorFinding *f)
{
    return (size_t)f->check < CHECKS ? (size_t)f->check : 0;
}

static bool is_critical(const Wf__DoctorFinding *f)
{
    return f->severity == WF__DOCTOR_SEVERITY__CRITICAL;
}

// A problem with several subjects, such as one person in many policies, is printed once. Returns
// for each finding how many findings it represents; 0 for a repeat. Free it with g_free().
static size_t *count_repeats(const Wf__DiagnoseResponse *r)
{
    g_autoptr(GHashTable) firsts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    size_t *counts = g_new0(size_t, r->n_findings);
    for (size_t i = 0; i < r->n_findings; i++) {
        const Wf__DoctorFinding *f = r->findings[i];
        size_t *count = &counts[i];
        if (!f->starts_at) {
            char *key = g_strdup_printf("%d %d %s\n%s", (int)f->check, (int)f->severity, f->problem,
                                        f->fix);
            size_t *first = g_hash_table_lookup(firsts, key);
            count = first ? first : count;
            g_hash_table_insert(firsts, key, count);
        }
        ++*count;
    }
    return counts;
}

static void print_finding(struct wf_cli *cli, const Wf__DoctorFinding *f, size_t more)
{
    unsigned width = cli->terminal_out ? cli->width_err : 0;
    WF_SCOPED_BUF(line, WF_COMMAND_MAX);
    wf_buf_printf(&line, "%s: %s", titles[check_of(f)], f->subject);
    if (more > 0)
        wf_buf_printf(&line, " and %zu more", more);
    wf_buf_printf(&line, "%s%s", *f->subject ? ": " : "",
                  *f->user || !*f->subject ? wf_text_or(f->description, f->problem) : f->problem);
    if (f->starts_at)
        wf_text_fill(&line, ", from {starts_at}", &f->base, &cli->args, cli->printer.now);
    wf_cli_put_clean(cli->out, is_critical(f) ? "CRITICAL  " : "warning   ", wf_buf_text(&line),
                     width);
    wf_cli_put_clean(cli->out, "          Fix: ", f->fix, width);
}

// Critical findings come last, where they stay on the screen.
static void print_report(struct wf_cli *cli, const Wf__DiagnoseResponse *r, size_t critical)
{
    bool failed[CHECKS] = {false};
    g_autofree size_t *counts = count_repeats(r);
    size_t warnings = r->n_findings - critical;
    for (size_t i = 0; i < r->n_findings; i++)
        failed[check_of(r->findings[i])] = true;
    for (size_t check = 1; check < CHECKS; check++)
        if (!failed[check])
            fprintf(cli->out, "ok        %s\n", titles[check]);
    for (int pass = 0; pass < 2; pass++)
        for (size_t check = 0; check < CHECKS; check++)
            for (size_t i = 0; i < r->n_findings; i++)
                if (counts[i] > 0 && check_of(r->findings[i]) == check &&
                    is_critical(r->findings[i]) == (pass == 1))
                    print_finding(cli, r->findings[i], counts[i] - 1);
    fprintf(cli->out, "\n%s: %zu critical, %zu warning%s.\n",
            critical ? "A page may not reach anyone tonight" : "A page would reach someone tonight",
            critical, warnings, warnings == 1 ? "" : "s");
    wf_cli_line(cli,
                r->read && r->read->stale
                    ? "Checked by {read.node}, from local data that may be out of date."
                    : "Checked by {read.node}.",
                &r->base);
}

// Reads all pages. Falls back to a node's local data if the cluster has no quorum.
static int fetch(struct wf_cli *cli, ProtobufCMessage **response)
{
    Wf__DiagnoseRequest request = WF__DIAGNOSE_REQUEST__INIT;
    Wf__ReadOptions read = WF__READ_OPTIONS__INIT;
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    int code = WF_CLI_EXIT_OK;
    if (!wf_cli_client(cli, &code))
        return code;
    read.stale = wf_cli_args_get(&cli->args, "stale") != NULL;
    request.read = &read;
    int rc = wf_cli_look(cli, DIAGNOSE, &request.base, response, &err);
    wf_client_error_clear(&err);
    if (rc == WF_CLIENT_OK) {
        const Wf__DiagnoseResponse *first = (const void *)*response;
        if (!*first->next_page_token)
            return WF_CLI_EXIT_OK;
        request.page_token = first->next_page_token;
        read.stale = first->read && first->read->stale;
    } else {
        read.stale = true; // try again with the full timeout, and report that error
    }
    return wf_cli_call_pages(cli, DIAGNOSE, &request.base, "findings", response);
}

static int run(struct wf_cli *cli)
{
    ProtobufCMessage *response = NULL;
    int code = fetch(cli, &response);
    if (code == WF_CLI_EXIT_OK && response) {
        Wf__DiagnoseResponse all = *(Wf__DiagnoseResponse *)response;
        size_t critical = 0;
        all.next_page_token = "";
        for (size_t i = 0; i < all.n_findings; i++)
            critical += is_critical(all.findings[i]);
        if (cli->quiet || cli->printer.format != WF_PRINT_HUMAN)
            code = wf_cli_show(cli, &all.base);
        else
            print_report(cli, &all, critical);
        if (code == WF_CLI_EXIT_OK &&
            (wf_cli_args_get(&cli->args, "strict") ? all.n_findings : critical) > 0)
            code = WF_CLI_EXIT_INVALID;
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static const struct wf_cli_command commands[] = {
    {.noun = "doctor",
     .summary = "Check whether a page would reach someone tonight",
     .service = &wf__doctor_service__descriptor,
     .method = "Diagnose",
     .params =
         PARAMS(FLAG("strict", 0, NULL, BOOL, "exit with code 8 for warnings, too"), STALE_FLAG),
     .run = run},
    {0},
};

const struct wf_cli_part wf_cli_doctor = {
    .nouns = (const struct wf_cli_noun[]){{0}},
    .commands = commands,
    .tables = TABLES({&wf__doctor_finding__descriptor,
                      COLUMNS(TEXT("SEVERITY", "severity"), TEXT("SUBJECT", "subject"),
                              TEXT("PROBLEM", "problem"), TEXT("FIX", "fix"))})};
