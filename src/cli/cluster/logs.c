// SPDX-License-Identifier: Apache-2.0
// watchfire log verify and export. The hash chain is checked here, whatever the server says about
// it.
#include <errno.h>
#include <inttypes.h>
#include <jansson.h>
#include <string.h>
#include <sys/stat.h>

#include "base/clock.h"
#include "base/limits/api.h"
#include "base/memory.h"
#include "base/progress.h"
#include "cli/cluster/record.h"
#include "cli/cluster/runs.h"
#include "cli/core/cli.h"
#include "base/file_write.h"
#include "watchfire/v1/log.pb-c.h"

// A chain that was read, and how old it is.
struct record {
    struct wf_event_chain chain;
    FILE *f;                        // of an export, or NULL
    uint64_t promised;              // the last event that the node will send
    char stale[WF_PRINT_STALE_MAX]; // how old the data is; "": the newest, or from a file
};

static void print_redaction(struct wf_cli *cli, const struct wf_chain_redaction *r)
{
    enum { SHOWN = 10 };
    WF_SCOPED_BUF(line, WF_RESPONSE_MAX);

    wf_buf_printf(&line, "  %" PRIu64 "  ", r->seq);
    wf_text_time(&line, r->at, cli->printer.now, WF_TIME_UTC);
    wf_buf_puts(&line, "  ");
    wf_text_clean(&line, r->text, strlen(r->text), true);
    wf_buf_puts(&line, r->n_events == 1 ? " (event" : " (events");
    for (size_t i = 0; i < r->n_events && i < SHOWN; i++)
        wf_buf_printf(&line, "%s %" PRIu64, i > 0 ? "," : "", r->events[i]);
    if (r->n_events > SHOWN)
        wf_buf_printf(&line, " and %zu more", r->n_events - SHOWN);
    fprintf(cli->out, "%s)\n", wf_buf_text(&line));
}

static void print_report(struct wf_cli *cli, const struct record *r, const char *head)
{
    const struct wf_event_chain *chain = &r->chain;

    fprintf(cli->out, "The hash chain is valid: %" PRIu64 " events", chain->seq);
    if (chain->n_gaps > 0)
        fprintf(cli->out, ", %zu redacted", chain->n_gaps);
    fprintf(cli->out, "\nHead: %s\n%s", head, chain->n_redactions > 0 ? "Redactions:\n" : "");
    for (size_t i = 0; i < chain->n_redactions; i++)
        print_redaction(cli, &chain->redactions[i]);
    fputs(r->stale, cli->out);
}

// Prints a JSON array, which is also YAML.
static void print_redaction_array(FILE *out, const struct wf_event_chain *chain)
{
    fputc('[', out);
    for (size_t i = 0; i < chain->n_redactions; i++) {
        const struct wf_chain_redaction *r = &chain->redactions[i];
        json_t *text = wf_need(json_string(r->text), "a redaction");
        char at[WF_RFC3339_SIZE];
        fprintf(out, "%s{\"seq\": \"%" PRIu64 "\", \"at\": \"%s\", \"text\": ", i > 0 ? ", " : "",
                r->seq, wf_rfc3339(r->at, at));
        json_dumpf(text, out, JSON_ENCODE_ANY);
        json_decref(text);
        fputs(", \"events\": [", out);
        for (size_t k = 0; k < r->n_events; k++)
            fprintf(out, "%s\"%" PRIu64 "\"", k > 0 ? ", " : "", r->events[k]);
        fputs("]}", out);
    }
    fputc(']', out);
}

static void print_structured(struct wf_cli *cli, const struct record *r, const char *head)
{
    bool json = cli->printer.format == WF_PRINT_JSON;

    fprintf(cli->out,
            json ? "{\"valid\": true, \"events\": \"%" PRIu64 "\", \"head\": \"%s\", \"stale\": %s"
                 : "valid: true\nevents: \"%" PRIu64 "\"\nhead: %s\nstale: %s",
            r->chain.seq, head, *r->stale ? "true" : "false");
    if (r->chain.n_redactions > 0) {
        fputs(json ? ", \"redactions\": " : "\nredactions: ", cli->out);
        print_redaction_array(cli->out, &r->chain);
    }
    fputs(json ? "}\n" : "\n", cli->out);
}

static int report_chain(struct wf_cli *cli, const struct record *r)
{
    char head[WF_HASH_HEX_SIZE];

    wf_hex(r->chain.head, sizeof r->chain.head, head);
    if (cli->quiet)
        fprintf(cli->out, "%s\n", head);
    else if (cli->printer.format == WF_PRINT_HUMAN)
        print_report(cli, r, head);
    else
        print_structured(cli, r, head);
    return WF_CLI_EXIT_OK;
}

static void free_record(struct record *r)
{
    wf_event_chain_free(&r->chain);
}

#define SCOPED_RECORD(name) __attribute__((cleanup(free_record))) struct record name = {0}

// --- from the cluster ----------------------------------------------------------------------------

// Check the records of one message, and write them to f unless f is NULL.
static int take_records(struct wf_cli *cli, void *ctx, const ProtobufCMessage *message,
                        struct wf_progress *bar, struct wf_err *err)
{
    const Wf__ExportLogResponse *m = (const void *)message;
    struct record *record = ctx;
    struct wf_event_chain *chain = &record->chain;
    if (!m && chain->seq < record->promised)
        return wf_fail_reason(err, WF_DATA_LOSS, WF_WHY_BROKEN_CHAIN,
                              "the server sent events up to %" PRIu64 " of %" PRIu64, chain->seq,
                              record->promised);
    if (!m)
        return wf_event_chain_finish(chain, err);
    record->promised = m->last_seq;
    wf_print_stale(&cli->printer, m->read, record->stale);
    int rc = WF_OK;
    for (size_t i = 0; rc == WF_OK && i < m->n_records; i++) {
        const Wf__LogRecord *r = m->records[i];
        rc = wf_event_chain_next(chain, (struct wf_bytes){r->canonical.data, r->canonical.len},
                                 (struct wf_bytes){r->hash.data, r->hash.len}, err);
        if (rc == WF_OK && record->f)
            rc = wf_record_write(record->f, r->canonical.data, r->canonical.len, r->hash.data, err);
    }
    wf_progress_step(bar, chain->seq, m->last_seq, wf_clock_mono_ns());
    return rc;
}

static int from_cluster(struct wf_cli *cli, struct record *record, FILE *f)
{
    record->f = f;
    return wf_cli_download(cli, f ? "Exporting" : "Verifying", false, take_records, record);
}

// --- from a file ---------------------------------------------------------------------------------

struct reading {
    struct wf_progress bar;
    uint64_t size;
};

static void on_progress(void *ctx, uint64_t bytes)
{
    struct reading *r = ctx;
    wf_progress_step(&r->bar, bytes, r->size, wf_clock_mono_ns());
}

static int verify_file(struct wf_cli *cli, const char *path)
{
    struct wf_err err;
    SCOPED_RECORD(record);
    FILE *f = strcmp(path, "-") == 0 ? cli->in : fopen(path, "re");
    if (!f) {
        wf_fail(&err, wf_code_from_errno(errno), "cannot read %s: %s", path, strerror(errno));
        fprintf(cli->err, "watchfire: %s\n", err.msg);
        return WF_CLI_EXIT_LOCAL;
    }
    struct stat st;
    struct reading r = {.size = fileno(f) >= 0 && fstat(fileno(f), &st) == 0 && S_ISREG(st.st_mode)
                                    ? (uint64_t)st.st_size
                                    : 0};
    wf_progress_begin(&r.bar, cli->terminal_err && !cli->quiet ? cli->err : NULL, "Verifying", true,
                      wf_clock_mono_ns());
    int rc = wf_record_verify_file(f, &record.chain, on_progress, &r, &err);
    wf_progress_end(&r.bar);
    if (f != cli->in)
        fclose(f);
    if (rc == WF_OK)
        return report_chain(cli, &record);
    wf_wrap(&err, rc, "%s", f == cli->in ? "standard input" : path);
    return wf_cli_report_local(cli, &err);
}

// --- the commands --------------------------------------------------------------------------------

int wf_cli_run_verify(struct wf_cli *cli)
{
    const char *path = wf_cli_args_get(&cli->args, "FILE");
    if (path)
        return verify_file(cli, path);
    SCOPED_RECORD(record);
    int code = from_cluster(cli, &record, NULL);
    return code == WF_CLI_EXIT_OK ? report_chain(cli, &record) : code;
}

int wf_cli_run_export(struct wf_cli *cli)
{
    const char *path = wf_cli_args_get(&cli->args, "FILE");
    bool to_out = strcmp(path, "-") == 0;
    struct wf_file_draft draft = {0};
    SCOPED_RECORD(record);
    struct wf_err err;
    if (!to_out && wf_file_begin(&draft, path, 0600, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    FILE *f = to_out ? cli->out : draft.f;
    int code = wf_record_write_head(f, &err) == WF_OK ? from_cluster(cli, &record, f)
                                                      : wf_cli_report_local(cli, &err);
    if (to_out) {
        fputs(code == WF_CLI_EXIT_OK ? record.stale : "", cli->err);
        return code;
    }
    if (code != WF_CLI_EXIT_OK) {
        wf_file_abort(&draft);
        return code;
    }
    if (wf_file_commit(&draft, wf_cli_args_get(&cli->args, "force"), &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    code = report_chain(cli, &record);
    wf_cli_hint(cli,
                "verify it with:\n"
                "watchfire log verify {FILE}",
                NULL);
    return code;
}
