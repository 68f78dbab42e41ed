// SPDX-License-Identifier: Apache-2.0
// One run of watchfire(1): its streams, the parsed command line and the connection to the cluster.
// Lives on the stack of wf_cli_main(); one thread.
#ifndef WF_CLI_CLI_H
#define WF_CLI_CLI_H

#include <stdio.h>

#include "base/progress.h"
#include "cli/core/commands/args.h"
#include "cli/core/config.h"
#include "cli/core/exit.h"
#include "cli/core/output/print.h"
#include "client/watchfire.h"

struct wf_cli {
    FILE *in, *out, *err;
    struct wf_cli_args args;
    struct wf_client_config config;
    struct wf_printer printer;
    struct wf_schema *schema;
    ProtobufCMessage *preview; // the PreviewChangesResponse of wf_cli_review(), or NULL
    struct wf_client *client;
    bool quiet, yes;
    bool repeatable; // the same command sends the same request again
    bool told_stale; // see wf_cli_tell_stale()
    bool reviewed;   // see wf_cli_review()
    bool terminal_in, terminal_out, terminal_err;
    unsigned width_err;         // columns of the terminal at err; 0: no terminal, no wrapping
    wf_mono_ns began, patience; // start of the run; time until a person is told about a delay
    char grumbled[300];         // the last such message
};

// Run a command line and return the exit code. The streams still belong to the caller.
int wf_cli_main(int argc, char *const argv[], FILE *in, FILE *out, FILE *err);

// --- for the commands ----------------------------------------------------------------------------

// True unless -q, --json or --yaml is given.
bool wf_cli_for_people(const struct wf_cli *cli);

// Report a failure on stderr, with advice, and return the exit code. draft (may be NULL) is the
// text that the server's findings refer to.
int wf_cli_report_call(struct wf_cli *cli, const struct wf_client_error *err, const char *draft);
int wf_cli_report_local(struct wf_cli *cli, const struct wf_err *err);
// Print only the advice.
void wf_cli_advise(struct wf_cli *cli, const struct wf_client_error *err);

// Print begin and then the text on err. The text is wrapped to the terminal, and its lines are
// aligned.
void wf_cli_say(struct wf_cli *cli, const char *begin, const char *text);

// Print a remark about the progress on err, in brackets, unless -q is given. It may contain text
// from a node.
void wf_cli_aside(struct wf_cli *cli, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

// Tell a person at a terminal why the command is waiting. Prints nothing until it takes long, never
// the same message twice in a row, and less and less often.
void wf_cli_grumble(struct wf_cli *cli, const char *why);

// Returns the client, which the first call creates. On failure, reports the error, sets *code and
// returns NULL.
struct wf_client *wf_cli_client(struct wf_cli *cli, int *code);

// Build the command's request. Returns WF_CLI_EXIT_OK, or reports the failure and returns its exit
// code.
int wf_cli_request(struct wf_cli *cli, ProtobufCMessage **request);

// Ask a question at the terminal. Returns true if the answer begins with "y".
bool wf_cli_agree(struct wf_cli *cli, const char *question);

// Ask "Continue?" at the terminal. WF_CLI_EXIT_OK means yes.
int wf_cli_ask_to_continue(struct wf_cli *cli);

// Ask for confirmation if the command destroys something. WF_CLI_EXIT_OK means yes.
int wf_cli_confirm(struct wf_cli *cli);

// Call the command's method. The caller frees *response. Reports a failure and returns its exit
// code. A change of configuration goes through wf_cli_review() first.
int wf_cli_call(struct wf_cli *cli, const ProtobufCMessage *request, ProtobufCMessage **response);

// The same for any method. A refusal with the given reason (if any) is not reported: the
// result is WF_CLI_EXIT_OK without a response. The caller then sends another request with the same
// request id.
int wf_cli_call_unless(struct wf_cli *cli, const char *method, const ProtobufCMessage *request,
                       ProtobufCMessage **response, enum wf_reason reason);

// The same for all pages of a list. The first response gets the items of all pages in its field
// list.
int wf_cli_call_pages(struct wf_cli *cli, const char *method, ProtobufCMessage *request,
                      const char *list, ProtobufCMessage **response);

// True if a list request may need several calls: it searches, or its limit exceeds one page.
bool wf_cli_spans_pages(ProtobufCMessage *request);
// True if heartbeats have filled a page of probes before it reached the request's limit.
bool wf_cli_page_is_short(ProtobufCMessage *request, const ProtobufCMessage *response);
// Like wf_cli_call(), but joins pages until the request's limit is reached, or all if it has none.
int wf_cli_call_joined(struct wf_cli *cli, ProtobufCMessage *request, ProtobufCMessage **response);

// Read without waiting long. Returns the newest data, or else the data that a node has (read.stale
// is then set). Requires a client and a request with the field "read". Returns a wf_client_code,
// with *err filled unless err is NULL.
int wf_cli_look(struct wf_cli *cli, const char *method, ProtobufCMessage *request,
                ProtobufCMessage **response, struct wf_client_error *err);

// Build the request, and read the command's stream under a progress bar with the title what. take
// gets each message, and NULL at the end; it moves the bar, and returns a wf_code. Reports a
// failure and returns its exit code.
typedef int (*wf_cli_take_fn)(struct wf_cli *cli, void *ctx, const ProtobufCMessage *message,
                              struct wf_progress *bar, struct wf_err *err);
int wf_cli_download(struct wf_cli *cli, const char *what, bool bytes, wf_cli_take_fn take,
                    void *ctx);

// Show a response: as JSON or YAML, as the id alone, as the success line, or as the view.
int wf_cli_show(struct wf_cli *cli, const ProtobufCMessage *response);
// Prints a line if the response has an alert that only a spool knows.
void wf_cli_tell_no_quorum(struct wf_cli *cli, const ProtobufCMessage *response);

// Fill in a template and print it. wf_cli_line() prints a success line on out. wf_cli_hint() prints
// a hint on err, unless -q is given.
void wf_cli_line(struct wf_cli *cli, const char *text, const ProtobufCMessage *response);
void wf_cli_hint(struct wf_cli *cli, const char *text, const ProtobufCMessage *response);
// Print a template of commands on err, without wrapping.
void wf_cli_instruct(struct wf_cli *cli, const char *text);

// Build the request, ask for confirmation, call, and show the response. Most commands do only this.
// The other functions show the response with the function show. wf_cli_send() borrows a finished
// request, and wf_cli_run_request() also frees it.
typedef int (*wf_cli_show_fn)(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_default_run(struct wf_cli *cli);
int wf_cli_run_shown(struct wf_cli *cli, wf_cli_show_fn show);
int wf_cli_send(struct wf_cli *cli, ProtobufCMessage *request, wf_cli_show_fn show);
int wf_cli_run_request(struct wf_cli *cli, ProtobufCMessage *request, wf_cli_show_fn show);

#endif
