// SPDX-License-Identifier: Apache-2.0
// The work of sending a page (base/work/work.h). Composing is apart from the provider, so that one
// alert's text cannot set every provider aside in turn.
#ifndef WF_NOTIFY_PAGE_WORK_H
#define WF_NOTIFY_PAGE_WORK_H

#include "base/arena.h"
#include "base/work/set_aside.h"
#include "watchfire/internal/v1/pager.pb-c.h"

struct wf_work wf_provider_work(const Wf__Provider *provider);
// Reading a page's envelope (wf_state_envelope()), and then the rest.
struct wf_work wf_envelope_work(uint64_t page);
struct wf_work wf_reading_work(const Wf__Delivery *envelope);
// WF_WORK_PAGE_TEXT for a page about an alert, and otherwise WF_WORK_MESSAGE.
struct wf_work wf_composing_work(const Wf__Delivery *d);
// Returns the work that follows composing. For a page with text, it is the provider with the service as
// its subject: either may be at fault, and a page without the text tells which.
struct wf_work wf_sending_work(const Wf__Delivery *d, struct wf_work composing);
// Returns a page about an alert with nothing that the alert's sender or a user wrote.
const Wf__Delivery *wf_delivery_without_text(struct wf_arena *a, const Wf__Delivery *d);

#endif
