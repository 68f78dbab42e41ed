// SPDX-License-Identifier: Apache-2.0
// A cluster without faults, as its leader fra-1 sees it. The state machine, the API and the jobs that
// open alerts are real. The test plays the rest: Raft, gossip, and everything that uses the network.
//
// The voters are fra-1, iad-1 and syd-1, and iad-2 is a standby. The providers are sms, voice and
// email. The admin ricardo has SMS and email. The responder ada has SMS and voice, and policy p pages
// her for the service runtime. All JSON is a format string, with ' for ".
#ifndef WF_TESTS_API_CODES_CLUSTER_H
#define WF_TESTS_API_CODES_CLUSTER_H

#include <glib.h>

#include "api/core/context.h"
#include "check.h"
#include "outside.h"
#include "cluster/port/settings.h"

#define MINUTE_MS INT64_C(60000)
#define DAY_MS    (1440 * MINUTE_MS)

enum { FRA, IAD, SYD, STANDBY, MEMBERS };

struct cluster {
    struct world *world;
    struct wf_arena arena;   // holds everything that the functions below return
    struct wf_node_ask node; // its status and gossip
    struct wf_settings settings;
    struct wf_backup_ages backups;
    struct wf_pulse_metrics heartbeat;
    wf_unix_ms certificate_end;
    unsigned trusted_cas;
    const char *receiver_failure; // the outcome of requests to webhooks and primary pagers, or NULL
    const char *refusing_provider;          // refuses all messages; or NULL
    bool (*accepts)(const Wf__Delivery *d); // if set, decides about each message to a person
    bool refuses_posts;                     // chat channels do
    bool refuses_groups;                    // Slack refuses to update user groups
    const char *ada_sms, *ada_voice, *admin_sms, *admin_email; // IDs of contact methods
    char token[64], token_id[32];                              // an admin's token
    uint64_t skipped_ms;                                       // to be added to the loop's clock
    void *problem_job, *crash_job;
};
extern struct cluster cluster;

void cluster_open(void);
void cluster_close(void);

#define TEXT(...) wf_arena_printf(&cluster.arena, __VA_ARGS__)
const char *json_bool(bool value);
void *parse_json(const ProtobufCMessageDescriptor *type, const char *json);
wf_unix_ms cluster_now(void);
// Returns the RFC 3339 time that lies so far ahead.
const char *time_in(int64_t ms);

// Calls the API as ricardo. Like all calls and commands, it must succeed.
#define call(...) outside_call(cluster.world, __VA_ARGS__)
void call_with_token(const char *method, const char *json);
void revoke_token(void);
const char *id_in(const char *response);
// Commits a command of command.proto. by is a member's or a user's name.
void command(const char *by, const char *name, const char *json, ...) G_GNUC_PRINTF(3, 4);

// Adds a verified contact method, and returns its ID.
const char *add_contact(const char *user, const char *channel, const char *address);
void disable_contact(const char *id, bool disabled);
void disable_provider(const char *name, bool disabled);
void update_service(const char *field, const char *value);
void trigger_alert(void);
// Commits the membership of cluster.node.
void report_members(void);
// Commits the leader's verdict on a member that is up.
void report_verdict(const char *member, const char *field, const char *value);
void report_health_checks(const char *provider, const char *state, const char *failure);
void post(const char *path, const char *body, int status);

// Returns the newest open alert whose key has that prefix, or NULL.
const Wf__Alert *open_alert(const char *prefix);
void resolve_alert(const char *prefix);

// Advances all clocks, runs the timers that fall due, and reports the results of notifications.
void pass_time(int64_t ms);
// Runs the jobs before and after the three minutes in which an alert must open or resolve.
void settle(void);

#endif
