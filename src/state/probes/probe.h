// SPDX-License-Identifier: Apache-2.0
// Probes: a kind of thing (state/core/resources/things.h), and their verdicts (decision 0091). The rules:
//
// - The leader counts the votes (inbound/probe/poll.h). A verdict on an older revision changes nothing.
// - Another verdict is an event, and so are other failing regions of a partial one. Otherwise the
//   votes are only stored.
// - A probe has one alert, "probe/NAME". Each verdict raises it to what the probe asks for. Up,
//   partial and down lower it, too; unknown and flapping never do.
#ifndef WF_STATE_PROBE_H
#define WF_STATE_PROBE_H

#include "state/core/machine.h"

// A probe's URL in parts.
struct wf_probe_url {
    enum wf_scheme {
        WF_SCHEME_HTTP,
        WF_SCHEME_HTTPS,
        WF_SCHEME_TCP,
        WF_SCHEME_TLS,
        WF_SCHEME_GRPC,
        WF_SCHEME_GRPCS,
        WF_SCHEME_DNS,
        WF_SCHEME_ICMP,
        WF_SCHEMES, // none of them
    } scheme;
    const char *host; // with its port
    const char *path; // without the first slash
};
struct wf_probe_url wf_probe_url(struct wf_arena *a, const char *url);

int64_t wf_probe_every_ms(const Wf__Probe *p);
int64_t wf_probe_timeout_ms(const Wf__Probe *p);

// What the probe asks for in that condition, and the signal of its alert.
Wf__ProbeAction wf_probe_action(const Wf__Probe *p, const Wf__ProbeCondition *c);
Wf__Signal *wf_probe_signal(struct wf_arena *a, const Wf__Probe *p, const Wf__ProbeCondition *c);
// True if the verdict may lower an alert.
bool wf_probe_is_sure(Wf__ProbeVerdict v);

// Returns the condition on record, or NULL if there is no such probe.
Wf__ProbeCondition *wf_probe_condition(struct wf_db *db, struct wf_arena *a, const char *name);

void wf_probe_verdict(struct wf_op *op, const Wf__ProbeVerdictCommand *c);
// For struct wf_kind.
void wf_probe_changed(struct wf_op *op, const void *before, const void *after);
void wf_probe_complete(struct wf_state_reader *r, ProtobufCMessage *thing);
// The job (base/work/work.h) that runs all probes of a node.
#define WF_PROBE_SCHEDULER "probe-scheduler"
// Tells the readers of this process that it runs no probes. Call before threads start.
void wf_probes_note_parked(void);

void wf_probe_credentials_set(struct wf_op *op, const Wf__SetProbeCredentialsCommand *c);
// Refuses an update that would delete the credentials, unless it asks for that. Requires schema 10.
void wf_probe_credentials_check(struct wf_op *op, const Wf__Probe *before, const Wf__Probe *after);
// Deletes the credentials if the probe no longer wants them, or could disclose them.
void wf_probe_credentials_changed(struct wf_op *op, const Wf__Probe *before,
                                  const Wf__Probe *after);
// Returns the encrypted credentials, or NULL.
const Wf__SetProbeCredentialsCommand *wf_probe_credentials(struct wf_db *db, struct wf_arena *a,
                                                           const Wf__Probe *p);

int wf_query_probe(struct wf_state_reader *r, const Wf__GetProbeRequest *q, ProtobufCMessage **out,
                   struct wf_err *err);
int wf_query_probes(struct wf_state_reader *r, const Wf__ListProbesRequest *q,
                    ProtobufCMessage **out, struct wf_err *err);

// --- for other threads ---------------------------------------------------------------------------

struct wf_probe_record {
    const Wf__Probe *probe; // after wf_probe_headers_load()
    const Wf__ProbeCondition *condition;
    uint64_t made;        // its first revision
    Wf__ProbeAction open; // what its open alert is; NOTE: it has none
    const char *maker;
    const Wf__SetProbeCredentialsCommand *credentials; // may be NULL
};

struct wf_revoked_node {
    const char *name;
    wf_unix_ms at; // of the last revocation
};

// Unless stated otherwise, results are valid until the reader's next query.

// The regions that abstain, and the nodes that have had a certificate revoked. Creating, changing or
// deleting a probe changes count or newest.
struct wf_probe_overview {
    uint64_t count, newest; // of all probes; their highest revision
    const char **impaired;
    struct wf_revoked_node *revoked;
    size_t n_impaired, n_revoked;
};
int wf_state_probe_overview(struct wf_state_reader *r, struct wf_probe_overview *out,
                            struct wf_err *err);

struct wf_probe_name {
    const char *name;
    uint64_t revision;
};
// Lists all probes by revision. This result is in the caller's arena.
int wf_state_probe_names(struct wf_state_reader *r, struct wf_arena *a, struct wf_probe_name **out,
                         size_t *n, struct wf_err *err);
// out->probe is NULL if the probe does not exist or is paused.
int wf_state_probe(struct wf_state_reader *r, const char *name, struct wf_probe_record *out,
                   struct wf_err *err);
// Finds a probe's first revision; 0: there is no such probe.
int wf_state_probe_made(struct wf_state_reader *r, const char *name, uint64_t *made,
                        struct wf_err *err);

// Returns why no region checks the target, or NULL if a region does.
const char *wf_probe_why_not_running(const Wf__ProbeCondition *c);

#endif
