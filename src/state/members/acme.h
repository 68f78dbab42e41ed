// SPDX-License-Identifier: Apache-2.0
// The replicated public certificate (internal/v1/acme.proto). The rules:
//
// - A record is replaced by compare-and-swap on its revision, so one node orders at a time.
// - The owners get an alert after WF_ACME_ALERT_ATTEMPTS failed orders in a row, and an urgent alert
//   when orders fail in the last twelfth of the certificate's lifetime. A success resolves both.
// - The status page's certificate has alerts of its own, and only once it has been issued: its
//   hostname may lead elsewhere on purpose. From schema 5, the public hostname's first orders also
//   open no alert here, because the doctor's findings open one.
#ifndef WF_STATE_ACME_H
#define WF_STATE_ACME_H

#include <stdbool.h>

#include "base/clock.h"
#include "watchfire/internal/v1/acme.pb-c.h"

enum { WF_ACME_ALERT_ATTEMPTS = 3 };

struct wf_arena;
struct wf_db;
struct wf_op;
struct wf_state_reader;

void wf_acme_store(struct wf_op *op, const Wf__AcmeRecord *record);

// As wf_state_acme_valid(), with the result in the arena.
const Wf__AcmeRecord *wf_acme_valid(struct wf_db *db, struct wf_arena *a, const char *hostname,
                                    wf_unix_ms now);

// Results are valid until the reader's next query.

// Returns the record, with revision 0 if none is stored. NULL: the state cannot be read.
const Wf__AcmeRecord *wf_state_acme(struct wf_state_reader *r, const char *hostname,
                                    const char *issuer);
// Returns the record with the newest unexpired certificate for hostname, from any CA, or NULL.
// A hostname of NULL stands for every public hostname that the cluster has had.
const Wf__AcmeRecord *wf_state_acme_valid(struct wf_state_reader *r, const char *hostname,
                                          wf_unix_ms now);
// Lists the newest unexpired certificate of each public hostname other than hostname, the newest
// first. Returns how many there are, at most max.
size_t wf_state_acme_old_names(struct wf_state_reader *r, const char *hostname, wf_unix_ms now,
                               const Wf__AcmeRecord **out, size_t max);
// True if a certificate from that issuer is stored, for any hostname. "" matches every issuer.
bool wf_state_acme_has_certificate(struct wf_state_reader *r, const char *issuer);
// Returns a warning if the last order for hostname failed, or else NULL. hostname may be NULL.
const char *wf_state_acme_problem(struct wf_state_reader *r, const char *hostname, wf_unix_ms now);

#endif
