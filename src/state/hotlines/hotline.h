// SPDX-License-Identifier: Apache-2.0
// The resource kind "hotline", and whom a call rings.
#ifndef WF_STATE_HOTLINE_H
#define WF_STATE_HOTLINE_H

#include "base/limits/hotlines.h"
#include "state/state.h"
#include "watchfire/v1/hotline.pb-c.h"

// What an API worker needs to route a call. It belongs to the reader, until the reader's next call.
struct wf_hotline_view {
    const Wf__Hotline *hotline;
    const Wf__Provider *provider;
    bool answered; // somebody has accepted the call
    size_t n;      // phones, in the order in which they ring
    int64_t contacts[WF_HOTLINE_RINGS_MAX];
    const char *phones[WF_HOTLINE_RINGS_MAX];
};

// call is a HotlineCall.id, which need not be known. With "", only the hotline and its provider are
// read. NOT_FOUND if there is no such hotline.
int wf_state_hotline(struct wf_state_reader *r, const char *name, const char *call, wf_unix_ms now,
                     struct wf_hotline_view *out, struct wf_err *err);
// NOT_FOUND if there is no such call.
int wf_state_hotline_call(struct wf_state_reader *r, const char *id, const Wf__HotlineCall **out,
                          struct wf_err *err);

// True for the kinds of providers that can deliver incoming calls.
bool wf_hotline_takes_calls(const Wf__Provider *p);

#endif
