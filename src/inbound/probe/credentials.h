// SPDX-License-Identifier: Apache-2.0
// Encrypts and decrypts a probe's credentials with the cluster's encryption key. Any thread.
//
// The plain text has one line per header, an empty line, and the client certificate and key in PEM.
// It is encrypted in parts of WF_SECRET_MAX bytes, each bound to the probe's name and its position.
#ifndef WF_PROBE_CREDENTIALS_H
#define WF_PROBE_CREDENTIALS_H

#include "base/arena.h"
#include "base/limits/probes.h"
#include "delivery/notify/key.h"
#include "watchfire/internal/v1/monitoring.pb-c.h"
#include "watchfire/v1/probe.pb-c.h"

// Begins the line of a header that only the proxy receives.
#define WF_PROXY_HEADER_MARK "@"

// Validates the request and fills in the command. Requires an arena that does not fail. key may be
// NULL, which only allows removal. Errors never quote a credential.
int wf_probe_credentials_encrypt(const struct wf_pager_key *key,
                                 const Wf__SetProbeCredentialsRequest *request,
                                 struct wf_arena *arena, Wf__SetProbeCredentialsCommand *out,
                                 struct wf_err *err);

// False if stored or key is NULL, or the key is wrong. The caller erases out.
bool wf_probe_credentials_decrypt(const struct wf_pager_key *key,
                                  const Wf__SetProbeCredentialsCommand *stored,
                                  char out[WF_PROBE_CREDENTIALS_MAX + 1]);

// The same for one of a probe's secret headers (domain/pager/secret_header.h). Both require an arena that
// does not fail, and return other headers as they are. key may be NULL.

// A header stays plain without a current key, or if it is invalid, which the state machine then reports.
const char *wf_probe_header_encrypt(const struct wf_pager_key *key, struct wf_arena *arena,
                                    const char *probe, const char *line);
// Returns NULL if the value is missing, or cannot be decrypted.
const char *wf_probe_header_decrypt(const struct wf_pager_key *key, struct wf_arena *arena,
                                    const char *probe, const char *line);

#endif
