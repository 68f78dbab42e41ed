// SPDX-License-Identifier: Apache-2.0
// An outsider's request on its way through the cluster: an alert, a tap on a page's link, a
// provider's callback. Nobody is turned away by a state that may be old, and visits have a share of
// the cluster beside that of calls, in which senders take turns (decision 0058). Front thread.
#ifndef WF_API_VISIT_H
#define WF_API_VISIT_H

#include "api/core/context.h"
#include "base/text/line.h"
#include "documents/markdown/wait.h"

struct wf_visit;
STAILQ_HEAD(wf_visit_queue, wf_visit);

// Runs on the pool. May use the visit's plain fields, but of the request only its body and route.
typedef int wf_visit_work(struct wf_visit *v, struct wf_state_reader *reader,
                          struct wf_arena *arena, struct wf_err *err);

struct wf_visit_kind {
    // Checks the request by the local state, sets sender, and adds commands. After NOT_FOUND or
    // UNAUTHENTICATED it is called once more, when the node has caught up. The client is still
    // connected, unless the kind has outlives_sender.
    int (*begin)(struct wf_visit *v, struct wf_err *err);
    // Answers. err is NULL if all commands were carried out, else the first error. It is UNAVAILABLE
    // for whatever is the cluster's fault. If wf_markdown_postpone() returns true, it must return
    // without answering, and is called again.
    void (*end)(struct wf_visit *v, const struct wf_err *err);
    bool person; // somebody waits for it, so it has every other turn
    bool alerts; // it brings alerts. These and a person's go to the spool if the cluster fails
    bool shows;  // end() reads the state, so the node catches up before if it can
    // The request is carried out even if its sender hangs up or its deadline passes. The state machine
    // skips what the sender has superseded since (state/integrations/late.h).
    bool outlives_sender;
    // A chat command. It goes to the spool only if it has certainly not reached the log, because the
    // spool may answer that nothing was done (NO_QUORUM).
    bool chat;
};

// The parts of a request's head that are needed to read its body. Missing headers are NULL.
struct wf_visit_head {
    const char *query, *authorization, *content_type, *content_encoding;
};
// Requires a connected client. The strings belong to its exchange.
struct wf_visit_head wf_visit_head_of(const struct wf_request *r);

struct wf_visit {
    struct wf_line_place place; // must be first
    struct wf_api *api;
    struct wf_request *http;
    const char *const *parts;
    struct wf_visit_head head; // a copy, which stays valid after the client has left
    struct wf_arena *arena;    // does not fail; emptied after begin() and end()
    uint64_t sender;           // tells senders apart; 0: a stranger
    uint64_t address;          // tells the clients' addresses apart
    const Wf__Caller *caller;  // during begin(): in whose name commands are; NULL: the node's
    const char *note;          // from begin() for end(), in memory of http
    void *kept;                // likewise, and for the next begin()
    struct wf_bytes response;  // of the last command
    bool current;              // the node has caught up since the request came and was carried out
    bool alone;                // the cluster is not asked
    bool spooled, unsynced;    // a command is only in the spool; and not on its disk
    // Set by begin(): end() is also called before the commands are sent. Requires outlives_sender.
    bool answer_early;
    // Set by a begin() that fails for now: the visit waits there for wf_visits_wake().
    struct wf_visit_queue *waits;
    // See wf_visit_offload().
    struct wf_pool_job job;
    void *work_state; // for the work, in memory of http
    bool worked;
    struct wf_buf output;

    // For visit.c only.
    const struct wf_visit_kind *kind;
    struct wf_visit_lane *lane;
    size_t bytes; // counted for the lane
    STAILQ_HEAD(, wf_visit_step) steps;
    struct wf_date date;
    unsigned under_way;
    Wf__Signer *signer;   // during begin()
    struct wf_pool *pool; // during begin(): where work is to run
    uint64_t caller_id;   // who is charged for it
    wf_visit_work *work;
    struct wf_markdown_wait markdown;
    bool begun;
    bool in_order; // a command must not pass the spool by
    struct wf_err err;
    STAILQ_ENTRY(wf_visit) others; // behind the same fence
};

struct wf_visits *wf_visits_new(void); // NULL: out of memory
bool wf_visits_idle(const struct wf_visits *all);
// Requires that they are idle.
void wf_visits_free(struct wf_visits *all);
// Call at both ends of a turn of the loop, and once a second.
void wf_visits_go_on(struct wf_api *api);
void wf_visits_tick(struct wf_api *api);

// Each of these may write WF_VISIT_RESERVE while disks are short.
enum wf_reserve { WF_RESERVE_ALERTS, WF_RESERVE_ANSWERS, WF_RESERVE_REVOCATIONS, WF_RESERVES };
// Takes bytes of a reserve. False if too few are left, of all or for this sender.
bool wf_visits_reserve(struct wf_visits *all, enum wf_reserve of, uint64_t sender, size_t bytes);

// Takes a whole request of a route over.
void wf_visit_run(struct wf_api *api, struct wf_request *r, const char *const *parts,
                  const struct wf_visit_kind *kind);
// The same for a request of wf_request_detached(). The kind must have outlives_sender, and its end()
// is called exactly once. False if memory runs out: nothing is called then.
bool wf_visit_run_detached(struct wf_api *api, struct wf_request *r, void *kept,
                           const struct wf_visit_kind *kind);

// For begin(): the commands rest on that provider's word. sealed is the secret that has signed, or
// empty if the proof was another.
void wf_visit_signed(struct wf_visit *v, const char *provider, struct wf_bytes sealed);
// For begin(): adds a command in this node's name, which makes so many changes.
int wf_visit_add(struct wf_visit *v, int request_case, const void *request, unsigned changes,
                 struct wf_err *err);

// For begin(), which must return the result: runs work on the pool, and charges the caller for it.
// begin() is then called again with v->worked set, and the outcome in v->job.rc and v->job.err. Until
// that call returns, the arena of the work is valid as api/core/pool.h describes.
int wf_visit_offload(struct wf_visit *v, enum wf_pool_kind kind, uint64_t caller,
                     wf_visit_work *work, struct wf_err *err);
// For that call: returns the outcome.
int wf_visit_outcome(const struct wf_visit *v, struct wf_err *err);

// Begins the visits of a queue again, in their order.
void wf_visits_wake(struct wf_visit_queue *queue);

// For end(): returns what the state has said to the visit's AnswerCommand, or "".
const char *wf_visit_said(struct wf_visit *v);

// Answers with the api's scratch buffer.
void wf_visit_reply(struct wf_api *api, struct wf_request *r, int status, const char *type);
// Answers 200 with v->output.
void wf_visit_reply_output(struct wf_visit *v, const char *type);

#endif
