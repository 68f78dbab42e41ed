// SPDX-License-Identifier: Apache-2.0
// The context of one front thread, shared by the files of api/. Not for other folders.
#ifndef WF_API_CONTEXT_H
#define WF_API_CONTEXT_H

#include "api/core/api.h"
#include "api/core/pool.h"
#include "api/core/streams.h"
#include "base/buf.h"
#include "base/limits/state.h"
#include "base/limits/outbound.h"
#include "base/ratelimit.h"
#include "base/telemetry/log_limit.h"
#include "base/text/line.h"
#include "net/http/routes.h"
#include "net/rpc/call.h"
#include "watchfire/v1/access.pb-c.h"

enum { WF_SUBSCRIBE_BUCKETS = 1021, WF_OIDC_BUCKETS = 4093 };

struct wf_api {
    struct wf_api_options o;
    struct wf_state_reader *reader;
    struct wf_identities *identities; // authorize.c
    struct wf_refusals *refusals;     // refusals.c
    struct wf_reads *reads;           // read.c
    struct wf_watches *watches;       // watch.c
    struct wf_indexer *indexer;       // search.c
    struct wf_fetches *fetches;       // fetches.c; NULL until the first one
    struct wf_teams_keys *teams_keys; // chat/teams_keys.c; NULL until the first activity
    unsigned provider_tests;          // under way; provider_test.c
    struct wf_turns *turns;           // turns.c
    struct wf_visits *visits;         // visit.c
    struct wf_intakes *intakes;       // intake.c
    struct wf_turns *local;           // the same for calls that this node answers by itself
    wf_mono_ns worked;                // on calls that came in during this turn of the loop
    struct wf_buf scratch;            // for one packed message at a time
    struct wf_ratelimit calendars;    // bytes of feeds
    struct wf_ratelimit calendars_of[WF_CALENDAR_BUCKETS];
    struct wf_ratelimit updates; // updates.c: bytes of pages, in all and by stakeholder
    struct wf_ratelimit updates_of[WF_UPDATE_LINK_BUCKETS];
    struct wf_ratelimit update_misses[WF_UPDATE_LINK_BUCKETS]; // wrong links, by address

    struct wf_ratelimit drafts_of[WF_DRAFT_BUCKETS];       // status.c
    struct wf_ratelimit posts_of[WF_DRAFT_BUCKETS];        // apart: no draft keeps a post back
    struct wf_ratelimit subscribing[WF_SUBSCRIBE_BUCKETS]; // site.c
    struct wf_ratelimit codes_of[2][WF_OIDC_BUCKETS];      // oidc.c, by address and by user
    struct wf_ratelimit logins_of[WF_OIDC_BUCKETS];        // login.c: emailed links, by address
    struct wf_seldom doubted[WF_MEMBERS_MAX];              // spooling.c, by rank
    uint64_t certified;                                    // see wf_api_certified()
    struct wf_rpc_server *rpc;                             // the server of the calls
    struct wf_routes pages;                                // pages.c
    wf_unix_ms review_at; // when the first token of an open stream expires
    uint64_t reviewed;    // the board's access value at the last check of streams
    uint64_t judged;      // the access value before the newest call was checked
    bool current;         // this node has caught up with a leader since its start
    bool draining;
    struct wf_verify *verifying; // log.c: the check of the chain that runs, then those that wait
    bool backing_up;             // one at a time: each needs a pool thread, as images do
    unsigned jobs;               // running checks, backups and searches on the pool
    wf_mono_ns began;            // when this front was made
    struct wf_ratelimit looks;   // second lookups of unknown callers in this second

    struct wf_pool *pools[WF_POOL_KINDS];

    struct wf_line exports; // those that may send; log.c
    struct wf_streams exporters;

    // Request ids for callers that send none: a random prefix of this process and a number.
    char id_prefix[40];
    uint64_t id_next;

    uv_timer_t second;   // fires every second
    uv_prepare_t before; // at both ends of a loop turn,
    uv_check_t after;    // collected reads are sent together
    uv_idle_t more;      // keeps the loop turning while calls wait only for the front's time
    int handles;         // open handles
    void (*closed)(void *ctx);
    void *closed_ctx;

    struct wf_api_metrics m;
};

// Ends a call with an error. Adds the reason as ErrorDetail, and the leader's address where it
// helps.
void wf_api_fail(struct wf_api *api, struct wf_call *call, const struct wf_err *err);
// Initialises an arena as wf_arena_try_sure() does. If that fails, refuses the call and returns false.
struct wf_arena;
bool wf_api_arena(struct wf_call *call, struct wf_arena *a);

// Sends an ask through the port. If the port is full or ask is NULL (out of memory), the call fails,
// the ask is freed, and the result is not WF_OK.
int wf_api_ask(struct wf_api *api, struct wf_call *call, struct wf_ask *ask);
int wf_api_ask_at(struct wf_api *api, struct wf_port *port, struct wf_call *call,
                  struct wf_ask *ask);

// Has rpc pass the calls of all services with rules to this worker.
void wf_api_take_calls(struct wf_api *api, struct wf_rpc_server *rpc);
// Starts the calls whose turn has come. Returns false if the time for that ran out.
bool wf_api_start_waiting(struct wf_api *api, struct wf_turns *queue);

// Keeps the loop from sleeping: something waits for the front's time only.
void wf_api_turn_again(struct wf_api *api);

// Puts an accepted call back into its caller's lane. It begins anew when its turn comes.
void wf_api_put_back(struct wf_api *api, struct wf_call *call);

// True if the local state is known to be wrong. Then it must not be used even for stale answers;
// err has the reason.
bool wf_api_fenced(const struct wf_api *api, struct wf_err *err);

// Checks again whether an accepted call is permitted. *who is valid until the next lookup of a
// caller.
int wf_api_judge_again(struct wf_api *api, struct wf_call *call, const struct wf_principal **who,
                       struct wf_err *err);
// Checks a call again after access has changed. False only if its access was taken away; err has
// the reason.
bool wf_api_may_still(struct wf_api *api, struct wf_call *call, struct wf_err *err);

// Returns the loop's monotonic time.
wf_mono_ns wf_api_now(const struct wf_api *api);
// Returns the cluster's time.
wf_unix_ms wf_api_time(const struct wf_api *api);
// Returns another time that may be the true one. A node that has started alone goes on from its last entry: it is
// its machine's then. For a parked node it is a member's, if that is later.
wf_unix_ms wf_api_other_time(const struct wf_api *api);
// Returns the time by which tokens expire. It is the later of the two until the node has caught up once.
wf_unix_ms wf_api_expiry_time(const struct wf_api *api);
// When a request came: see Command.said_ms and the two fields behind it.
struct wf_date {
    wf_unix_ms said;
    uint32_t waited, queued;
};
struct wf_date wf_api_date(const struct wf_api *api, const struct wf_request *r);
void wf_date_command(Wf__Command *c, struct wf_date date);

#endif
