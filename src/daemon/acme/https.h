// SPDX-License-Identifier: Apache-2.0
// The transport of an ACME order, on libcurl. It blocks, so it needs a thread of its own.
#ifndef WF_ACME_HTTPS_H
#define WF_ACME_HTTPS_H

#include <stdatomic.h>

#include "daemon/acme/order.h"

struct wf_acme_https {
    const char *ca; // a file of additional CAs, or NULL
    wf_mono_ns deadline;
    atomic_bool cancelled; // set by any thread; takes effect within a second
};

// https must outlive the transport.
struct wf_acme_transport wf_acme_https_transport(struct wf_acme_https *https);

#endif
