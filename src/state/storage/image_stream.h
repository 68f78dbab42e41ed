// SPDX-License-Identifier: Apache-2.0
// Reading a pinned state without writing a copy of it.
#ifndef WF_STATE_IMAGE_STREAM_H
#define WF_STATE_IMAGE_STREAM_H

#include "state/state.h"
#include "cluster/vfs/page_stream.h"

// Passes on the pages as wf_page_stream() does. Call off the consensus thread. The state must be on
// disk, and err must not be NULL.
int wf_state_image_pages(struct wf_state_image *image, wf_page_fn *each, void *ctx,
                         struct wf_err *err);
// The same, and then checks the state as wf_state_image_check() does.
int wf_state_image_stream(struct wf_state_image *image, wf_page_fn *each, void *ctx,
                          struct wf_err *err);

#endif
