// SPDX-License-Identifier: Apache-2.0
// Words a recipient who lacks an incident's update, for the briefs of the CLI and of chat. Any thread.
#ifndef WF_PAGER_UNREACHED_TEXT_H
#define WF_PAGER_UNREACHED_TEXT_H

#include "watchfire/v1/incident.pb-c.h"

static inline const char *wf_unreached_word(Wf__UnreachedState state)
{
    return state == WF__UNREACHED_STATE__FAILED     ? "not delivered"
           : state == WF__UNREACHED_STATE__RETRYING ? "retrying"
                                                    : "sending";
}

#endif
