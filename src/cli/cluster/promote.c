// SPDX-License-Identifier: Apache-2.0
// watchfire cluster promote: a spare becomes a standby, catches up and becomes a voter, in one
// command. `replace` also adds the member before that, and removes another member afterwards. Each
// turn looks at the cluster and takes the next step. It therefore makes no difference if the leader
// changes, if the outcome of a step is not known, or if this is a second run after an interruption.
#include "cli/cluster/promote.h"

#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/progress.h"
#include "cli/cluster/runs.h"
#include "cli/core/cli.h"
#include "watchfire/v1/cluster.pb-c.h"

enum {
    LOOK_EVERY_MS = 200,
    LOOK_MS = 2000, // for the leader's status; after that, any node's will do
    // So little is missing that the leader may hold back writes until the member has it.
    NEARLY_ENTRIES = 1000,
    NEARLY_BYTES = 1024 * 1024,
};
static const wf_mono_ns TELL_NS = 10000000000, DOUBT_NS = 2000000000;

#define SPARE   WF__MEMBER_ROLE__SPARE
#define STANDBY WF__MEMBER_ROLE__STANDBY
#define VOTER   WF__MEMBER_ROLE__VOTER

typedef Wf__Member member;
typedef Wf__GetClusterStatusResponse status;

struct promotion {
    struct wf_cli *cli;
    const struct wf_cli_arrival *is;
    const char *name;         // of the new member
    bool begun;               // a step was taken: success if the member is a voter
    bool doubted;             // the person was told that the member does not answer
    bool no_vote;             // the new member stays a standby
    bool patient;             // no time limit: the machine may still have to be prepared
    uint64_t applied, needed; // as last seen
    int percent, role;        // the same
    wf_mono_ns moved, told;   // last progress; last line printed
    char why[300];            // why the last step was refused for now
    char reason[40];          // the reason code of that
    struct wf_progress bar;
    int code; // the exit code, once it is over
};

// --- Ctrl-C --------------------------------------------------------------------------------------

static char parting[800]; // constant once the handler is set

static void on_interrupt(int number)
{
    (void)number;
    ssize_t n = write(STDERR_FILENO, parting, strlen(parting));
    (void)n; // the process ends in any case
    _exit(WF_CLI_EXIT_INTERRUPTED);
}

static void handle_interrupt(const struct promotion *p, struct sigaction *before)
{
    struct sigaction action = {.sa_handler = on_interrupt};
    snprintf(parting, sizeof parting,
             "%sInterrupted: the change continues. watchfire cluster status shows %.63s;\n"
             "to resume: %s\n",
             p->cli->terminal_err ? "\r\033[K" : "\n", p->name, p->is->again);
    sigemptyset(&action.sa_mask);
    sigaction(SIGINT, &action, before);
}

// --- what a person sees --------------------------------------------------------------------------

static void tell(struct promotion *p, const char *what)
{
    p->told = wf_clock_mono_ns();
    wf_progress_end(&p->bar);
    if (!p->cli->quiet)
        fprintf(p->cli->err, "%s %s\n", p->name, what);
}

// Show the progress. If the leader's log does not go back far enough, it first sends a state image,
// and then the log.
static void show_progress(struct promotion *p, const member *m)
{
    char line[100];
    wf_mono_ns now = wf_clock_mono_ns();
    bool image = m->image && p->applied + NEARLY_ENTRIES < p->needed;
    uint64_t done = image ? m->image->percent : p->applied;
    uint64_t needed = image ? 100 : p->needed;
    p->bar.what = !image                    ? "Catching up"
                  : m->image->percent < 100 ? "Sending the state"
                                            : "Installing the state";
    wf_progress_step(&p->bar, done, needed, now);
    if (p->cli->terminal_err || now - p->told < TELL_NS)
        return;
    snprintf(line, sizeof line, "has %" PRIu64 " of %" PRIu64 "%s", done, needed,
             image ? " percent of the state" : " entries");
    tell(p, line);
}

// --- looking -------------------------------------------------------------------------------------

const member *wf_cli_member(const status *s, const char *name)
{
    for (size_t i = 0; i < s->n_members; i++)
        if (strcmp(s->members[i]->name, name) == 0)
            return s->members[i];
    return NULL;
}

static status *ask(struct promotion *p, const struct wf_client_call_options *o,
                   struct wf_client_error *err)
{
    Wf__GetClusterStatusRequest request = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    wf_client_call(p->cli->client, "/watchfire.v1.ClusterService/GetClusterStatus", &request.base,
                   &response, o, err);
    return (status *)response;
}

// Returns the leader's status, because only the leader knows about images on their way. If the
// leader does not answer, returns the status of any node. If no node answers, reports that and
// returns NULL.
static status *look(struct promotion *p)
{
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    status *s = ask(p, NULL, &err), *better = NULL;
    if (!s)
        p->code = wf_cli_report_call(p->cli, &err, NULL);
    const member *leader =
        s && strcmp(s->leader, s->node) != 0 ? wf_cli_member(s, s->leader) : NULL;
    if (leader)
        better = ask(p,
                     &(struct wf_client_call_options){.size = sizeof(struct wf_client_call_options),
                                                      .timeout_ms = LOOK_MS,
                                                      .endpoint = leader->address},
                     &err);
    wf_client_error_clear(&err);
    if (!better)
        return s;
    protobuf_c_message_free_unpacked(&s->base, NULL);
    return better;
}

static int image_percent(const member *m)
{
    return m->image ? (int)m->image->percent : -1;
}

static void note(struct promotion *p, const status *s, const member *m)
{
    if (m->applied_index > p->applied || image_percent(m) > p->percent || (int)m->role != p->role ||
        (p->patient && m->connected))
        p->moved = wf_clock_mono_ns();
    p->patient = p->patient && !m->connected;
    p->applied = m->applied_index;
    p->needed = s->commit_index;
    p->percent = image_percent(m);
    p->role = (int)m->role;
}

// --- the steps -----------------------------------------------------------------------------------

static void succeed(struct promotion *p, const ProtobufCMessage *response)
{
    wf_progress_end(&p->bar);
    p->code = wf_cli_show(p->cli, response);
}

// Returns true if the refusal may be temporary. The next turn then looks again.
static bool may_pass(const struct promotion *p, const struct wf_client_error *err)
{
    static const enum wf_reason reasons[] = {WF_WHY_NOT_ANSWERING,   WF_WHY_NOT_CAUGHT_UP,
                                             WF_WHY_CHANGE_PENDING,  WF_WHY_TRANSFER_PENDING,
                                             WF_WHY_NOT_ESTABLISHED, WF_WHY_NO_MAJORITY,
                                             WF_WHY_UNKNOWN_OUTCOME, WF_WHY_NOT_LEADER};
    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++)
        if (wf_reason_is(err->reason, reasons[i]))
            return true;
    if (wf_reason_is(err->reason, WF_WHY_NAME_USED))
        return false;
    return err->code == WF_CLIENT_UNAVAILABLE || err->code == WF_CLIENT_DEADLINE_EXCEEDED ||
           (p->begun && err->code == WF_CLIENT_ALREADY_EXISTS) || // somebody else did it meanwhile
           (p->is->leaving && err->code == WF_CLIENT_NOT_FOUND);  // the same
}

static void note_refusal(struct promotion *p, const struct wf_client_error *err)
{
    snprintf(p->why, sizeof p->why, "%.299s", err->message);
    snprintf(p->reason, sizeof p->reason, "%s", err->reason);
}

// Returns true if the step was taken; the caller frees *response. Otherwise the next turn looks
// again, or p->code is set to the exit code.
static bool take_step(struct promotion *p, const char *method, const ProtobufCMessage *request,
                      ProtobufCMessage **response)
{
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    char path[80];
    snprintf(path, sizeof path, "/watchfire.v1.ClusterService/%s", method);
    p->why[0] = '\0';
    int rc = wf_client_call(p->cli->client, path, request, response, NULL, &err);
    bool passes = rc != WF_CLIENT_OK && may_pass(p, &err);
    p->begun = p->begun || rc == WF_CLIENT_OK || passes;
    if (passes)
        note_refusal(p, &err);
    else if (rc != WF_CLIENT_OK)
        p->code = wf_cli_report_call(p->cli, &err, NULL);
    wf_client_error_clear(&err);
    return rc == WF_CLIENT_OK;
}

static void add(struct promotion *p)
{
    Wf__AddMemberRequest r = WF__ADD_MEMBER_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    r.name = p->name;
    r.region = p->is->region;
    r.address = p->is->address;
    if (take_step(p, "AddMember", &r.base, &response))
        tell(p, "is a member now");
    protobuf_c_message_free_unpacked(response, NULL);
}

static void assign(struct promotion *p, int role)
{
    Wf__AssignMemberRequest r = WF__ASSIGN_MEMBER_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    const char *given = wf_cli_args_get(&p->cli->args, "request-id");
    char id[WF_REQUEST_ID_MAX + 20];
    snprintf(id, sizeof id, "%s/%s", given ? given : "", role == VOTER ? "voter" : "standby");
    r.request_id = given ? id : "";
    r.name = p->name;
    r.role = (Wf__MemberRole)role;
    bool taken = take_step(p, "AssignMember", &r.base, &response);
    const member *m = taken ? ((Wf__AssignMemberResponse *)response)->member : NULL;
    if (m && (int)m->role < role) {
        tell(p, "was demoted after the request with that id, and remains demoted");
        p->code = WF_CLI_EXIT_OK;
    } else if (taken && role == VOTER && !p->is->leaving)
        succeed(p, response);
    else if (taken)
        tell(p, role == VOTER ? "has caught up and votes" : "is a standby and catches up");
    protobuf_c_message_free_unpacked(response, NULL);
}

// Remove the member that was replaced. If it leads, it hands over leadership first.
static void let_go(struct promotion *p, const status *s)
{
    Wf__TransferLeadershipRequest other = WF__TRANSFER_LEADERSHIP_REQUEST__INIT;
    Wf__RemoveMemberRequest r = WF__REMOVE_MEMBER_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    r.name = p->is->leaving;
    if (strcmp(s->leader, r.name) == 0)
        take_step(p, "TransferLeadership", &other.base, &response);
    else if (take_step(p, "RemoveMember", &r.base, &response))
        succeed(p, response);
    protobuf_c_message_free_unpacked(response, NULL);
}

static void finish_found(struct promotion *p, const member *m)
{
    Wf__AssignMemberResponse promoted = WF__ASSIGN_MEMBER_RESPONSE__INIT;
    Wf__RemoveMemberResponse removed = WF__REMOVE_MEMBER_RESPONSE__INIT;
    promoted.member = (member *)m;
    if (m->role == STANDBY)
        tell(p, "stays a standby to keep the number of voters odd. To make it a voter, promote it");
    succeed(p, p->is->leaving ? &removed.base : &promoted.base);
}

// Give up, because there was no progress within the time limit.
static void give_up(struct promotion *p, const member *m)
{
    struct wf_client_error err = {.size = sizeof err, .code = WF_CLIENT_DEADLINE_EXCEEDED};
    unsigned seconds = p->cli->config.timeout_ms / 1000;
    wf_progress_end(&p->bar);
    if (p->why[0]) {
        snprintf(err.reason, sizeof err.reason, "%s", p->reason);
        snprintf(err.message, sizeof err.message, "gave up after %u s: %s", seconds, p->why);
    } else if (m && !m->connected) {
        snprintf(err.reason, sizeof err.reason, "%s", wf_reason_name(WF_WHY_NOT_ANSWERING));
        snprintf(
            err.message, sizeof err.message,
            "%s has not answered for %u s: is its server running, and does it reach the others? "
            "When it is up, repeat this command to resume",
            p->name, seconds);
    } else {
        snprintf(err.reason, sizeof err.reason, "%s", wf_reason_name(WF_WHY_NOT_CAUGHT_UP));
        snprintf(err.message, sizeof err.message,
                 "%s has made no progress for %u s (it has %" PRIu64 " of %" PRIu64
                 "): check its log, then repeat this command to resume",
                 p->name, seconds, p->applied, p->needed);
    }
    p->code = wf_cli_report_call(p->cli, &err, NULL);
}

static void doubt(struct promotion *p, const status *s)
{
    p->doubted = true;
    if (!p->is->prepare) {
        tell(p, "does not answer yet: is its server running?");
        return;
    }
    wf_progress_end(&p->bar);
    int code = p->is->prepare(p->is->ctx, s);
    if (code != WF_CLI_EXIT_OK)
        p->code = code;
}

// Wait before the next look. m is NULL if the cluster has no such member and its leader did not
// answer the last step.
static void wait_for(struct promotion *p, const status *s, const member *m)
{
    wf_mono_ns still = wf_clock_mono_ns() - p->moved;
    if (!p->patient && still >= p->cli->config.timeout_ms * UINT64_C(1000000)) {
        give_up(p, m);
        return;
    }
    // Without a quorum the member that leaves may be what brings it back: nobody must touch its data.
    if (m && !m->connected && !p->doubted && still >= DOUBT_NS && (s->quorum || !p->is->leaving))
        doubt(p, s);
    if (m && m->connected)
        show_progress(p, m);
    struct timespec pause = {.tv_nsec = LOOK_EVERY_MS * 1000000};
    nanosleep(&pause, NULL);
}

static bool nearly_level(const status *s, const member *m)
{
    return m->connected && m->applied_index + NEARLY_ENTRIES >= s->commit_index &&
           (!m->lag || m->lag->bytes <= NEARLY_BYTES) && (!m->image || m->image->percent == 100);
}

static void turn(struct promotion *p, const status *s)
{
    const member *m = wf_cli_member(s, p->name);
    const member *old = p->is->leaving ? wf_cli_member(s, p->is->leaving) : NULL;
    if (old) // one more voter would change which regions may fail
        p->no_vote = old->role != VOTER;
    bool arrived = m && (m->role == VOTER ? m->connected || !old
                                          : p->no_vote && m->role == STANDBY && nearly_level(s, m));
    if (m)
        note(p, s, m);
    if (!m && p->is->leaving)
        add(p);
    else if (!m || (m->role == VOTER && !p->begun))
        assign(p, VOTER); // the leader says what is wrong
    else if (arrived && old)
        let_go(p, s);
    else if (arrived)
        finish_found(p, m);
    else if (m->role == SPARE)
        assign(p, STANDBY);
    else if (nearly_level(s, m))
        assign(p, VOTER);
    if (p->code < 0)
        wait_for(p, s, m);
}

int wf_cli_promote(struct wf_cli *cli, const struct wf_cli_arrival *is)
{
    struct promotion p = {.cli = cli,
                          .is = is,
                          .name = is->name,
                          .begun = is->leaving,
                          .no_vote = is->no_vote,
                          .patient = is->leaving && !wf_cli_args_get(&cli->args, "timeout"),
                          .percent = -1,
                          .moved = wf_clock_mono_ns(),
                          .code = -1};
    struct sigaction before;
    if (!wf_cli_client(cli, &p.code))
        return p.code;
    p.told = p.moved;
    wf_progress_begin(&p.bar, cli->terminal_err && !cli->quiet ? cli->err : NULL, "", false,
                      p.moved);
    handle_interrupt(&p, &before);
    while (p.code < 0) {
        status *s = look(&p);
        if (!s)
            break;
        turn(&p, s);
        protobuf_c_message_free_unpacked(&s->base, NULL);
    }
    sigaction(SIGINT, &before, NULL);
    return p.code;
}

int wf_cli_run_promote(struct wf_cli *cli)
{
    ProtobufCMessage *request;
    int code = wf_cli_request(cli, &request);
    if (code != WF_CLI_EXIT_OK)
        return code;
    bool voter = ((const Wf__AssignMemberRequest *)(const void *)request)->role == VOTER;
    protobuf_c_message_free_unpacked(request, NULL);
    if (!voter)
        return wf_cli_default_run(cli);
    char again[120];
    struct wf_cli_arrival is = {.name = wf_cli_args_get(&cli->args, "NAME"), .again = again};
    snprintf(again, sizeof again, "watchfire cluster promote %.63s", is.name);
    return wf_cli_promote(cli, &is);
}
