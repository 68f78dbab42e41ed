// SPDX-License-Identifier: Apache-2.0
// The addresses in the status page's settings.
#include <string.h>

#include "base/version.h"
#include "site_rig.h"

static int set_site(const char *field, const char *value)
{
    return ask("ada", "update_site", "'site':{'name':'s','%s':'%s'},'update_mask':'%s'", field,
               value, strcmp(field, "url") == 0 ? "url" : "supportUrl");
}

static void only_the_local_preview_has_a_plain_http_url(void **state)
{
    (void)state;
    SITE("");
    assert_int_equal(set_site("url", "http://status.localhost:8411"), WF_OK);
    assert_int_equal(set_site("url", "http://status.localhost.example.net"), WF_INVALID_ARGUMENT);
    assert_int_equal(set_site("url", "http://status.localhost:1@example.net"), WF_INVALID_ARGUMENT);
}

static void before_the_upgrade_the_url_is_https(void **state)
{
    (void)state;
    world_schema = 3;
    rig_open(NULL);
    world_schema = WF_SCHEMA_VERSION;
    SITE("");
    assert_int_equal(set_site("url", "http://status.localhost:8411"), WF_INVALID_ARGUMENT);
    rig_close(NULL);
}

static void the_support_link_is_a_web_or_email_address(void **state)
{
    (void)state;
    SITE("");
    assert_int_equal(set_site("support_url", "https://example.net/help?a=b"), WF_OK);
    assert_int_equal(set_site("support_url", "mailto:help@example.net"), WF_OK);
    assert_int_equal(set_site("support_url", "javascript:void(0)"), WF_INVALID_ARGUMENT);
    assert_int_equal(set_site("support_url", "https://"), WF_INVALID_ARGUMENT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        PAGING_TEST(only_the_local_preview_has_a_plain_http_url),
        cmocka_unit_test(before_the_upgrade_the_url_is_https),
        PAGING_TEST(the_support_link_is_a_web_or_email_address),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
