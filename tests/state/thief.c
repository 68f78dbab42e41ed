// SPDX-License-Identifier: Apache-2.0
#include "thief.h"

void steal(void)
{
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 86400));
    ok("tia", "create_token", "'secret_hash':" OTHER ",'request':{'name':'t'}");
}

void revoke_at(int64_t s)
{
    until(s);
    ok("ada", "revoke_token", "'id':'tok-1'");
    until(s);
}
