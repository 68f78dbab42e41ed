// SPDX-License-Identifier: Apache-2.0
#include "base/text/name.h"

#include <string.h>

#include "base/limits.h"

_Static_assert(WF_NODE_NAME_MAX == 63 && WF_USER_NAME_MAX == 63, "WF_NAME_RULE says 63");

bool wf_name_ok(const char *name)
{
    size_t n = strlen(name);
    return n >= 1 && n <= WF_NODE_NAME_MAX &&
           strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-_.") == n && strcmp(name, ".") != 0 &&
           strcmp(name, "..") != 0;
}
