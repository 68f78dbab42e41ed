// SPDX-License-Identifier: Apache-2.0
#include "proto/post_label.h"

const char *wf_numbered(struct wf_arena *a, const char *noun, uint32_t number)
{
    return number != 0 ? wf_arena_printf(a, "%s %u", noun, number) : noun;
}

const char *wf_post_label(struct wf_arena *a, const Wf__NoQuorumPost *mark)
{
    const char *label = mark ? wf_arena_printf(a, " [no quorum, region %s%s]", mark->region,
                                               mark->superseded ? ", superseded" : "")
                             : NULL;

    return label ? label : "";
}
