// SPDX-License-Identifier: Apache-2.0
// The dialogue of a call to a hotline, in Twilio's TwiML and Telnyx's TeXML. The call's progress
// travels in the URLs of its steps, so that any node can answer any request. Pure functions, any
// thread; the form's arena must not fail.
#ifndef WF_REPLIES_HOTLINE_H
#define WF_REPLIES_HOTLINE_H

#include "base/limits/hotlines.h"
#include "inbound/replies/callback.h"
#include "watchfire/internal/v1/hotline_report.pb-c.h"

enum wf_hotline_step {
    WF_HOTLINE_START,      // a call has come in
    WF_HOTLINE_STATUS,     // the number's status callback
    WF_HOTLINE_SCREEN,     // a responder's phone has picked up; from here on, URLs have a token
    WF_HOTLINE_KEY,        // the responder has pressed a key
    WF_HOTLINE_NEXT,       // the call to the responder has ended
    WF_HOTLINE_RECORDED,   // recording has ended, with or without a message
    WF_HOTLINE_MESSAGE,    // the recording is ready
    WF_HOTLINE_TRANSCRIPT, // its text is ready
    WF_HOTLINE_STEPS,
};

// Must not be moved after wf_hotline_read().
struct wf_hotline_request {
    const struct wf_callback *form;
    enum wf_hotline_step step;
    const char *token;        // proves that the cluster has written the URL
    Wf__HotlineReport report; // its state stays UNSPECIFIED if there is nothing to report
    int64_t contacts[WF_HOTLINE_RINGS_MAX];
};

struct wf_hotline_context {
    const Wf__Hotline *hotline;
    const Wf__Provider *provider;
    const char *url;           // of the hotline's webhook
    const char *recording_url; // where the cluster plays this call's message
    bool answered;             // the state says that somebody has accepted the call
    size_t n;                  // phones, in the order in which they ring
    const int64_t *contacts;
    const char *const *phones;
};

// step is the part of the path after the hotline's name, or "". INVALID_ARGUMENT for a request that
// belongs to no call.
int wf_hotline_read(struct wf_hotline_request *r, const struct wf_callback *form,
                    const char *hotline, const char *step, const char *query, struct wf_err *err);

// Appends the XML document to out, and completes r->report.
void wf_hotline_respond(struct wf_hotline_request *r, const struct wf_hotline_context *c,
                        struct wf_buf *out);

#endif
