// SPDX-License-Identifier: Apache-2.0
#include "base/node_condition.h"

#include <stddef.h>

const char *wf_node_exit_text(unsigned conditions)
{
    static const struct {
        unsigned conditions;
        const char *text;
    } causes[] = {
        {WF_NODE_DATA_DELETED, "has exited, because its data directory was deleted or replaced"},
        {WF_NODE_DISK_FULL | WF_NODE_NO_INODES, "has exited, because its disk has no free inodes"},
        {WF_NODE_DISK_FULL, "has exited, because its disk is full"},
        {WF_NODE_SHUT_DOWN, "was shut down, and has not returned"},
    };
    for (size_t i = 0; i < sizeof causes / sizeof causes[0]; i++)
        if ((conditions & causes[i].conditions) == causes[i].conditions)
            return causes[i].text;
    return NULL;
}
