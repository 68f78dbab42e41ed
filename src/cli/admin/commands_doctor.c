// SPDX-License-Identifier: Apache-2.0
// watchfire doctor: the findings by cause, what was not checked, what passed, and a verdict.
#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "cli/core/cli.h"
#include "cli/core/commands/command_params.h"
#include "cli/core/output/wrap.h"
#include "domain/pager/finding_groups.h"
#include "domain/wording/problems.h"

#define SERVICE  "/watchfire.v1.DoctorService/"
#define DIAGNOSE SERVICE "Diagnose"
#define INDENT   "             "

enum { EFFECTS_SHOWN = 5, POLL_MS = 250, POLLS_MAX = 90000 / POLL_MS };

static const struct {
    Wf__DoctorCheck check;
    const char *title;
} checks[] = {
    {WF__DOCTOR_CHECK__QUORUM, "Quorum"},
    {WF__DOCTOR_CHECK__REGIONS, "Regions"},
    {WF__DOCTOR_CHECK__CERTIFICATES, "Certificates"},
    {WF__DOCTOR_CHECK__INTAKE, "Test alerts"},
    {WF__DOCTOR_CHECK__PUBLIC_URL, "Public URL"},
    {WF__DOCTOR_CHECK__SETTINGS, "Settings"},
    {WF__DOCTOR_CHECK__PROVIDERS, "Providers"},
    {WF__DOCTOR_CHECK__OWNERS, "Operators"},
    {WF__DOCTOR_CHECK__PEOPLE, "People"},
    {WF__DOCTOR_CHECK__SCHEDULES, "Schedules"},
    {WF__DOCTOR_CHECK__SERVICES, "Services"},
    {WF__DOCTOR_CHECK__BACKUPS, "Backups"},
    {WF__DOCTOR_CHECK__HEARTBEAT, "External heartbeat"},
};

static const char *title_of(Wf__DoctorCheck check)
{
    for (size_t i = 0; i < G_N_ELEMENTS(checks); i++)
        if (checks[i].check == check)
            return checks[i].title;
    if (check == WF__DOCTOR_CHECK__CRASHES) // never listed as passed
        return "Crashes";
    return "Other"; // a check of a newer server
}

static void print_line(struct wf_cli *cli, const char *begin, const char *text)
{
    wf_cli_put_clean(cli->out, begin, text, cli->terminal_out ? cli->width_err : 0);
}

static void print_group(struct wf_cli *cli, const Wf__DoctorGroup *g)
{
    WF_SCOPED_BUF(line, WF_COMMAND_MAX);
    wf_buf_printf(&line, "%s: %s", title_of(g->finding->check), g->summary);
    if (g->starts_at)
        wf_text_fill(&line, ", from {starts_at}", &g->base, &cli->args, cli->printer.now);
    print_line(cli,
               g->severity == WF__DOCTOR_SEVERITY__CRITICAL ? "CRITICAL     " : "warning      ",
               wf_buf_text(&line));
    for (size_t i = 0; i < MIN(g->n_effects, EFFECTS_SHOWN); i++)
        print_line(cli, INDENT "- ", g->effects[i]);
    if (g->n_effects > EFFECTS_SHOWN)
        fprintf(cli->out, INDENT "- and %zu more\n", g->n_effects - EFFECTS_SHOWN);
    print_line(cli, INDENT "Fix: ", g->fix);
    if (*g->finding->alert_id) {
        WF_SCOPED_BUF(alert, WF_COMMAND_MAX);
        wf_text_fill(&alert,
                     g->finding->accepted_until ? "{alert_id}, accepted until {accepted_until}"
                                                : "{alert_id}",
                     &g->finding->base, &cli->args, cli->printer.now);
        print_line(cli, INDENT "Alert: ", wf_buf_text(&alert));
    }
}

// Prints one line for each subject and reason. Returns their number.
static size_t print_skipped(struct wf_cli *cli, const Wf__DiagnoseResponse *r)
{
    bool *printed = g_new0(bool, r->n_not_checked);
    size_t lines = 0;
    struct wf_arena arena;
    wf_arena_init_sure(&arena);
    for (size_t i = 0; i < r->n_not_checked; i++) {
        const Wf__DoctorSkipped *s = r->not_checked[i];
        if (printed[i])
            continue;
        g_autoptr(GString) line = g_string_new("");
        for (size_t k = i; k < r->n_not_checked; k++) {
            const Wf__DoctorSkipped *other = r->not_checked[k];
            if (strcmp(other->subject, s->subject) != 0 || strcmp(other->reason, s->reason) != 0)
                continue;
            printed[k] = true;
            if (!strstr(line->str, title_of(other->check)))
                g_string_append_printf(line, "%s%s", k > i ? ", " : "", title_of(other->check));
        }
        g_string_append_printf(line, ": %s%s%s", wf_finding_subject(&arena, s->subject),
                               *s->subject ? ": " : "", s->reason);
        print_line(cli, "not checked  ", line->str);
        lines++;
    }
    wf_arena_free(&arena);
    g_free(printed);
    return lines;
}

static bool has_passed(const Wf__DiagnoseResponse *r, Wf__DoctorCheck check)
{
    for (size_t i = 0; i < r->n_findings; i++)
        if (r->findings[i]->check == check ||
            (check == WF__DOCTOR_CHECK__SETTINGS &&
             strcmp(r->findings[i]->code, "SETTINGS_DIFFER") == 0))
            return false;
    for (size_t i = 0; i < r->n_not_checked; i++)
        if (r->not_checked[i]->check == check)
            return false;
    return true;
}

static void print_report(struct wf_cli *cli, const Wf__DiagnoseResponse *r, size_t critical)
{
    size_t warnings = r->n_groups - critical;
    for (size_t i = 0; i < r->n_groups; i++)
        print_group(cli, r->groups[i]);
    size_t skipped = print_skipped(cli, r);
    for (size_t i = 0; i < G_N_ELEMENTS(checks); i++)
        if (has_passed(r, checks[i].check))
            print_line(cli, "ok           ", checks[i].title);
    fprintf(cli->out, "\n%s: %zu critical, %zu warning%s",
            critical ? "A page may not reach anyone tonight" : "A page would reach someone tonight",
            critical, warnings, warnings == 1 ? "" : "s");
    if (skipped > 0)
        fprintf(cli->out, ", %zu not checked", skipped);
    fputs(".\n", cli->out);
    wf_cli_line(cli,
                r->read && r->read->stale
                    ? "Checked by {read.node}, from local data that may be out of date."
                    : "Checked by {read.node}.",
                &r->base);
}

// Reads stale data, which needs no quorum.
static int ask_if_running(struct wf_cli *cli, bool *running)
{
    Wf__GetServerChecksRequest request = WF__GET_SERVER_CHECKS_REQUEST__INIT;
    Wf__ReadOptions read = WF__READ_OPTIONS__INIT;
    ProtobufCMessage *response = NULL;
    read.stale = true;
    request.read = &read;
    int code =
        wf_cli_call_unless(cli, SERVICE "GetServerChecks", &request.base, &response, WF_WHY_NONE);
    *running = response && ((const Wf__GetServerChecksResponse *)response)->running;
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static int run_checks(struct wf_cli *cli)
{
    const Wf__RunChecksRequest request = WF__RUN_CHECKS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    int code = wf_cli_call_unless(cli, SERVICE "RunChecks", &request.base, &response, WF_WHY_NONE);
    bool running = code == WF_CLI_EXIT_OK;
    protobuf_c_message_free_unpacked(response, NULL);
    for (int i = 0; running && i < POLLS_MAX; i++) {
        g_usleep(POLL_MS * 1000UL);
        code = ask_if_running(cli, &running);
    }
    if (running)
        wf_cli_aside(cli, "some servers have not finished; their previous results are shown");
    return code;
}

// Reads all pages. Falls back to a node's local data if the cluster has no quorum.
static int fetch(struct wf_cli *cli, ProtobufCMessage **response)
{
    Wf__DiagnoseRequest request = WF__DIAGNOSE_REQUEST__INIT;
    Wf__ReadOptions read = WF__READ_OPTIONS__INIT;
    int code = WF_CLI_EXIT_OK;
    if (!wf_cli_client(cli, &code))
        return code;
    read.stale = wf_cli_args_get(&cli->args, "stale") != NULL;
    request.read = &read;
    int rc = wf_cli_look(cli, DIAGNOSE, &request.base, response, NULL);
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

static bool fails(const Wf__DiagnoseResponse *r, bool strict)
{
    for (size_t i = 0; i < r->n_findings; i++)
        if (wf_problem_fails_doctor(wf_problem_by_code(r->findings[i]->code),
                                    r->findings[i]->severity, strict))
            return true;
    return false;
}

static int report(struct wf_cli *cli, Wf__DiagnoseResponse all)
{
    struct wf_arena arena;
    size_t critical = 0;
    int code = WF_CLI_EXIT_OK;
    wf_arena_init_sure(&arena);
    all.next_page_token = "";
    wf_group_findings(&arena, &all);
    for (size_t i = 0; i < all.n_groups; i++)
        critical += all.groups[i]->severity == WF__DOCTOR_SEVERITY__CRITICAL;
    if (!wf_cli_for_people(cli))
        code = wf_cli_show(cli, &all.base);
    else
        print_report(cli, &all, critical);
    wf_arena_free(&arena);
    bool strict = wf_cli_args_get(&cli->args, "strict") != NULL;
    return code == WF_CLI_EXIT_OK && fails(&all, strict) ? WF_CLI_EXIT_INVALID : code;
}

static int run(struct wf_cli *cli)
{
    ProtobufCMessage *response = NULL;
    int code = wf_cli_args_get(&cli->args, "now") ? run_checks(cli) : WF_CLI_EXIT_OK;
    if (code == WF_CLI_EXIT_OK)
        code = fetch(cli, &response);
    if (code == WF_CLI_EXIT_OK && response)
        code = report(cli, *(Wf__DiagnoseResponse *)response);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

static const struct wf_cli_command commands[] = {
    {.noun = "doctor",
     .summary = "Check whether a page would reach someone tonight",
     .service = &wf__doctor_service__descriptor,
     .method = "Diagnose",
     .params = PARAMS(FLAG("strict", 0, NULL, BOOL, "exit with code 8 for warnings, too"),
                      FLAG("now", 0, NULL, BOOL, "make all servers repeat their tests first"),
                      STALE_FLAG),
     .run = run},
    {.noun = "cluster",
     .verb = "accept-problem",
     .summary = "Stop the alerts about a known problem for a time",
     .service = &wf__doctor_service__descriptor,
     .method = "AcceptProblem",
     .params = PARAMS(
         ARG("ALERT", "alert_id", ALERT, "the problem's self-monitoring alert, \"ALT-42\" or 42"),
         FLAG("for", 0, "duration", SECONDS, "how long, at most 90d (1d)")),
     .done = "The alert is resolved. If the problem lasts, a new alert opens at {accepted_until}"},
    {0},
};

const struct wf_cli_part wf_cli_doctor = {
    .nouns = (const struct wf_cli_noun[]){{0}},
    .commands = commands,
    .tables = TABLES({&wf__doctor_finding__descriptor,
                      COLUMNS(TEXT("SEVERITY", "severity"), TEXT("SUBJECT", "subject"),
                              TEXT("PROBLEM", "problem"), TEXT("FIX", "fix"))})};
