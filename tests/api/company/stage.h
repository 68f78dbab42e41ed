// SPDX-License-Identifier: Apache-2.0
// What the player's files share: the cluster, its providers, and its server without a quorum.
#ifndef WF_TESTS_API_COMPANY_STAGE_H
#define WF_TESTS_API_COMPANY_STAGE_H

#include "api/core/context.h"
#include "checker.h"
#include "world.h"

extern struct stage {
    struct world *world;
    int64_t now;
    const char *caller;
    int servers;
    unsigned members_reported;
    bool verbose;
    bool has_real_senders;            // otherwise providers.c takes their place
    void (*serve)(void);              // in place of serve_spool(), or NULL
    struct wf_arena lasting, scratch; // for the story, and for one of its commands
} stage;
extern const char *const server_names[3];

#define SCRATCH(...) wf_arena_printf(&stage.scratch, __VA_ARGS__)
void narrate(const char *format, ...) G_GNUC_PRINTF(1, 2);

// --- stage.c ---

// An older schema has the rules of its release, which shows what the checker finds in them.
extern int stage_schema;

void stage_open(bool verbose);
void stage_close(void);
// Makes so many servers voters, with the first as their leader.
void stage_set_servers(int n);
// Parses JSON with ' for " into the scratch arena.
void *message_from(const ProtobufCMessageDescriptor *type, const char *json);
// Packs a command of command.proto in a server's name.
struct wf_bytes node_command(const char *node, const char *name, const char *json);
void commit_command(struct wf_bytes command);
// Runs a read on the cluster's state, or without a quorum on the private copy. NULL if it fails.
void *read_state(struct wf_arena *into, const ProtobufCMessage *request);
void *read_from(struct wf_state_reader *reader, struct wf_arena *into,
                const ProtobufCMessage *request);
#define READ(into, type, ...)                                                                      \
    read_state(into, message_from(&wf__##type##_request__descriptor, SCRATCH(__VA_ARGS__)))
// Calls the API, and returns the response in the scratch arena. NULL if the call is refused.
void *call_api(const char *user, const char *method, const char *json);
// Returns a method's request type.
const ProtobufCMessageDescriptor *request_type(const char *method);
// Waits for the response to a request, and closes it. Returns as request_page() does.
const char *finish_request(struct wf_exchange *ex);
// Makes a plain HTTP request. Returns the body, or NULL after an error status.
const char *request_page(const char *http_method, const char *path, const char *body);

// --- providers.c ---

void providers_open(void);
void providers_close(void);
void set_provider_health(const char *provider, const char *health);
// Reports the health checks, if the last report is old. changed: a provider's was just reset.
void run_health_checks(bool changed);
// Sends the attempts that a server has in hand, and reports outcomes and receipts. True if it reported any.
bool work_outbox(struct wf_state_reader *reader, const char *node, void (*report)(struct wf_bytes));
// The same for a server that is cut off from a working majority. offline: it reaches no provider. Its attempts join
// seen.attempts only with reveal_cut_off_attempts(), since the majority knows nothing of them until the merge.
void work_cut_off_outbox(struct wf_state_reader *reader, bool offline,
                         void (*report)(struct wf_bytes));
const GPtrArray *cut_off_attempts(void);
// open: the majority's alerts. since: when the server was cut off.
void reveal_cut_off_attempts(const Wf__ListAlertsResponse *open, int64_t since);
// Returns when the next receipt comes, or NEVER.
int64_t next_receipt(void);
// An alert message that has arrived.
struct inbox_message {
    const struct attempt *attempt;
    const char *link;
    uint32_t reply_code;
    const char *address;
    bool read;
};
// Returns the user's newest one, or NULL. channel UNSPECIFIED: any.
struct inbox_message *newest_message(const char *user, Wf__Channel channel);

// --- outage.c ---

void lose_quorum(void);
void regain_quorum(void);
// The other two servers keep working, and get the requests. offline: fra-1 reaches no provider either.
void cut_off_fra(bool offline);
// Sends a TriggerAlertRequest to fra-1, if it is cut off.
void trigger_at_fra(const char *json);
void reconnect_fra(void);
void outage_close(void);
// True from the loss of the quorum until the spool is merged, and the private copy is dropped.
bool spool_is_running(void);
bool has_quorum(void);
// Lets the server without a quorum work. Call at least once a second.
void run_spool(void);
// Answers what the API has asked of the spool.
void serve_spool(void);
// Returns the private copy's reader while there is no quorum, if there is a copy; otherwise the cluster's.
struct wf_state_reader *current_reader(void);

#endif
