// SPDX-License-Identifier: Apache-2.0
// Words the edit of a page's message in a chat (state/chat/messages/chat_pages.h). For a reader's thread.
#ifndef WF_STATE_WORDING_PAGE_EDIT_H
#define WF_STATE_WORDING_PAGE_EDIT_H

#include "state/state.h"

// For a delivery with the action EDIT_PAGE, returns the delivery of the page that is edited, with Delivery.edit. So the
// message keeps its link and its buttons. Returns d for any other delivery, and if that page is no longer stored.
const Wf__Delivery *wf_state_edited_page(struct wf_state_reader *r, const Wf__Delivery *d);

#endif
