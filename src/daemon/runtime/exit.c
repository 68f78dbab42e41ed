// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/exit.h"

#include "base/memory.h"

_Static_assert(WF_EXIT_INTERNAL == (int)WF_OUT_OF_MEMORY_EXIT, "one code for both");

enum wf_exit wf_exit_of(const struct wf_err *err)
{
    static const struct {
        enum wf_reason reason;
        enum wf_exit code;
    } reasons[] = {
        {WF_WHY_CONFIG, WF_EXIT_CONFIG},
        {WF_WHY_IN_USE, WF_EXIT_DIR_LOCKED},
        {WF_WHY_PERMISSIONS, WF_EXIT_PERMISSIONS},
        {WF_WHY_ADDRESS_IN_USE, WF_EXIT_PORT_IN_USE},
        {WF_WHY_NO_DATA, WF_EXIT_NO_DATA},
        {WF_WHY_NOT_EMPTY, WF_EXIT_REFUSED},
        {WF_WHY_CLUSTER_RUNNING, WF_EXIT_REFUSED},
        {WF_WHY_NOT_A_MEMBER, WF_EXIT_REFUSED},
        {WF_WHY_SCHEMA_NEWER, WF_EXIT_REFUSED},
        {WF_WHY_NO_BACKUP, WF_EXIT_REFUSED},
        {WF_WHY_TWO_STORIES, WF_EXIT_REFUSED},
        {WF_WHY_WRONG_KEY, WF_EXIT_REFUSED},
        {WF_WHY_BACKUP_UNSIGNED, WF_EXIT_REFUSED},
        {WF_WHY_BACKUP_OTHER_VERSION, WF_EXIT_REFUSED},
        {WF_WHY_OTHER_TABLES, WF_EXIT_REFUSED},
        {WF_WHY_NO_SUMS, WF_EXIT_REFUSED},
        {WF_WHY_WRONG_IDENTITY, WF_EXIT_WRONG_IDENTITY},
        {WF_WHY_TLS, WF_EXIT_TLS},
        {WF_WHY_DISK_FULL, WF_EXIT_DISK_FULL},
        {WF_WHY_NO_ROOM, WF_EXIT_DISK_FULL},
        {WF_WHY_DISK_FAILED, WF_EXIT_DISK_FAILED},
        {WF_WHY_STATE_DAMAGED, WF_EXIT_DISK_FAILED},
        {WF_WHY_IMAGE_DAMAGED, WF_EXIT_DISK_FAILED},
        {WF_WHY_UNREADABLE_LOG, WF_EXIT_LOG_UNREADABLE},
        {WF_WHY_REMOVED, WF_EXIT_REMOVED},
        {WF_WHY_LEFT_BEHIND, WF_EXIT_REMOVED},
        {WF_WHY_MISLED, WF_EXIT_REMOVED},
        {WF_WHY_FENCED, WF_EXIT_FENCED},
    };
    for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++)
        if (wf_reason_is(err->reason, reasons[i].reason))
            return reasons[i].code;
    switch (err->code) {
    case WF_DATA_LOSS:
        return WF_EXIT_LOG_UNREADABLE;
    case WF_PERMISSION_DENIED:
        return WF_EXIT_PERMISSIONS;
    default:
        return WF_EXIT_INTERNAL;
    }
}
