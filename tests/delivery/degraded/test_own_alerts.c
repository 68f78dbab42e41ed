// SPDX-License-Identifier: Apache-2.0
// Without a quorum too, a silence covers the alerts of the service "watchfire" only if it names them.
#include <string.h>

#include "gasp_rig.h"

static bool pages_under_silence(const char *matcher)
{
    char ends[WF_RFC3339_SIZE];

    ok("ada", "create_service", "'service':{'name':'watchfire','policy':'p'}");
    ok("sam", "create_silence", "'silence':{'name':'s','matchers':['%s'],'ends_at':'%s'}", matcher,
       wf_rfc3339(rig.began + 3600000, ends));
    nodes[IAD].dead = nodes[SYD].dead = true;
    AT(FRA);
    ok("ada", "trigger_alert",
       "'service':'watchfire','signal':{'key':'k','summary':'It fails','severity':1}");
    run(60);
    bool paged = false;
    for (; n_seen < n_sent; n_seen++) // the node also tells the operators that it has no quorum
        paged |= strstr(sent[n_seen].text, "It fails") != NULL;
    return paged;
}

static void a_broad_silence_spares_them(void **state)
{
    (void)state;
    assert_true(pages_under_silence("severity=critical"));
}

static void a_silence_that_names_them_holds(void **state)
{
    (void)state;
    assert_false(pages_under_silence("service=watchfire"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_broad_silence_spares_them),
        CASE(a_silence_that_names_them_holds),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
