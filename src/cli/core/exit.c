// SPDX-License-Identifier: Apache-2.0
#include "cli/core/exit.h"

#include "base/assert.h"
#include "base/result.h"

enum wf_cli_exit wf_cli_exit_of_call(int code, const char *reason)
{
    WF_ASSERT(code != WF_OK);
    if (wf_reason_is(reason, WF_WHY_STALE_EPOCH))
        return WF_CLI_EXIT_CONFLICT;
    if (wf_reason_is(reason, WF_WHY_DRAFT_FINDINGS))
        return WF_CLI_EXIT_FINDINGS;
    switch (code) {
    case WF_UNAVAILABLE:
    case WF_DEADLINE_EXCEEDED:
        return WF_CLI_EXIT_UNREACHABLE;
    case WF_NOT_FOUND:
        return WF_CLI_EXIT_NOT_FOUND;
    case WF_PERMISSION_DENIED:
    case WF_UNAUTHENTICATED:
        return WF_CLI_EXIT_PERMISSION;
    case WF_ABORTED:
    case WF_ALREADY_EXISTS:
        return WF_CLI_EXIT_CONFLICT;
    default:
        return WF_CLI_EXIT_REFUSED;
    }
}

enum wf_cli_exit wf_cli_exit_of_local(int code)
{
    WF_ASSERT(code != WF_OK);
    return code == WF_INVALID_ARGUMENT ? WF_CLI_EXIT_USAGE
           : code == WF_DATA_LOSS      ? WF_CLI_EXIT_INVALID
                                       : WF_CLI_EXIT_LOCAL;
}
