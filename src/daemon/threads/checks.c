// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/checks.h"

struct wf_peer_reports *wf_checks_open(const struct wf_config *config, struct wf_tls *tls,
                                       bool serve)
{
    const char *mode = config->checks.public ? config->checks.public : "auto";
    const struct wf_check_options options = {
        .interval_ms = config->checks.interval_seconds * UINT64_C(1000),
        .skips_public = strcmp(mode, "off") == 0,
        .skips_reserved = strcmp(mode, "auto") == 0,
        .serve = serve,
        .cas = {config->checks.ca, config->pager.provider_ca, config->probes.ca,
                config->public ? config->public->acme_ca : NULL}};
    struct wf_peer_reports *reports = wf_peer_reports_new(&options);
    wf_peer_reports_set_tls(reports, tls);
    return reports;
}
