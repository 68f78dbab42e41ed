// SPDX-License-Identifier: Apache-2.0
// What the page behind a link shows beside its delivery. It owns nothing.
#ifndef WF_PAGER_BESIDE_H
#define WF_PAGER_BESIDE_H

#include <stdbool.h>

#include "watchfire/v1/alert.pb-c.h"

enum { WF_BESIDE_ALERTS = 8 };
struct wf_beside {
    const Wf__Alert *others[WF_BESIDE_ALERTS]; // open, and answered with the page
    size_t n_others;
    bool more;
    const char *next; // who is paged if nobody answers: "sam and 2 more"; NULL: not known
};

#endif
