// SPDX-License-Identifier: Apache-2.0
// Who was asked to join an incident, for the reply to `brief`. The pinned brief leaves that out,
// because it is not updated when somebody responds.
#ifndef WF_STATE_CHAT_RESPONDERS_H
#define WF_STATE_CHAT_RESPONDERS_H

#include "state/core/machine.h"

// Returns the card with the brief's responders added, in the arena. For a reader's thread.
const Wf__ChatCard *wf_state_chat_responders(struct wf_state_reader *r, struct wf_arena *a,
                                             const Wf__ChatCard *card,
                                             const Wf__GetBriefResponse *brief);
// Returns the card as that member of the chat sees it: only responders get its buttons.
const Wf__ChatCard *wf_state_chat_card_for(struct wf_state_reader *r, struct wf_arena *a,
                                           const Wf__ChatCard *card, Wf__Channel chat,
                                           const char *member);

#endif
