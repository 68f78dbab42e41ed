// SPDX-License-Identifier: Apache-2.0
// The quiet notices about alerts that wait, whose links can page for those alerts or keep them waiting. Pure, any thread.
#ifndef WF_PAGER_OUTAGE_NOTICE_H
#define WF_PAGER_OUTAGE_NOTICE_H

#include "watchfire/internal/v1/pager.pb-c.h"

// True if the notice tells a team's responder that the alerts of Page.held_services wait.
static inline bool wf_is_notice_to_team(const Wf__Page *p)
{
    return p->facts && p->n_held_services > 0;
}

// True if the notice tells whoever has the cause, or holds the place, what waits for it.
static inline bool wf_is_notice_to_holder(const Wf__Page *p)
{
    return p->facts && (p->notice_kind == WF__NOTICE_KIND__SYMPTOMS_WAITING ||
                        p->notice_kind == WF__NOTICE_KIND__SYMPTOMS_LEFT ||
                        p->notice_kind == WF__NOTICE_KIND__PLACE_NEWS ||
                        p->notice_kind == WF__NOTICE_KIND__PLACE_RECOVERING);
}

// The facts of such a notice have the ID of the cause or the place hold.
static inline bool wf_notice_has_outage_link(const Wf__Page *p)
{
    return wf_is_notice_to_team(p) || wf_is_notice_to_holder(p);
}

#endif
