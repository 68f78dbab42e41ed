// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/overlay.h"

#include "check.h"

static struct wf_arena arena;
static struct wf_config config;
static Wf__ClusterSettings cluster;

static char *text(const char *s)
{
    return wf_arena_text(&arena, s);
}

static int reset(void **state)
{
    (void)state;
    wf_arena_init_sure(&arena);
    wf__cluster_settings__init(&cluster);
    config = (struct wf_config){.listen = text("[::]:7411"), .advertise = text("fra.example:7411")};
    return 0;
}

static int release(void **state)
{
    (void)state;
    wf_arena_free(&arena);
    return 0;
}

static struct wf_settings now(void)
{
    return wf_overlay(&arena, &config, &cluster, "secret").settings;
}

static void a_local_value_wins(void **state)
{
    (void)state;
    assert_null(now().public_url);
    cluster.public_url = "https://cluster.example";
    cluster.log_level = "debug";
    assert_string_equal(now().log_level, "debug");
    assert_int_equal(now().source.public_url, WF_SETTING_CLUSTER);
    config.pager.public_url = text("https://own.example");
    config.origins.log_level = true;
    assert_string_equal(now().log_level, "info");
    assert_string_equal(now().public_url, "https://own.example");
    assert_int_equal(now().source.public_url, WF_SETTING_LOCAL);
}

static void a_domain_brings_its_defaults(void **state)
{
    (void)state;
    cluster.domain = "page.example";
    assert_string_equal(now().public_url, "https://page.example");
    assert_string_equal(now().public_listen, "[::]:443");
    assert_string_equal(now().acme_directory, WF_LETS_ENCRYPT);
    assert_int_equal(now().source.acme_directory, WF_SETTING_DEFAULT);
    assert_string_equal(now().console_url, "https://page.example:7411");
    cluster.public_console = true;
    assert_string_equal(now().console_url, "https://page.example");
    config.origins.no_public_listen = true;
    assert_null(now().public_listen);
}

static void the_defaults_of_serve_are_not_local(void **state)
{
    struct wf_config_public public = {.name = text("page.example"),
                                      .acme_directory = text(WF_LETS_ENCRYPT)};
    (void)state;
    config.public = &public;
    config.origins = (struct wf_config_origins){.serve = true, .default_acme_directory = true};
    cluster.acme_directory = "https://acme.example";
    assert_string_equal(now().acme_directory, "https://acme.example");
    public.cert = text("public.pem");
    assert_null(now().acme_directory);
    assert_string_equal(now().public_url, "https://page.example:7411");
}

static void proxy_mode_moves_only_a_default_listener(void **state)
{
    (void)state;
    cluster.public_url = "https://Page.Example:443";
    cluster.behind_proxy = true;
    assert_string_equal(now().proxy_url, "https://page.example");
    assert_string_equal(now().http_listen, "[::]:8411");
    config.http.listen = text("127.0.0.1:9000");
    assert_string_equal(now().http_listen, "127.0.0.1:9000");
    config.origins.default_http_listen = true;
    cluster.proxy_listen = "advertised";
    assert_string_equal(now().http_listen, "fra.example:9000");
    cluster.behind_proxy = false;
    assert_string_equal(now().http_listen, "127.0.0.1:9000");
}

static void a_node_leaves_out_its_own_hostname(void **state)
{
    (void)state;
    cluster.domain = "fra.example";
    assert_null(now().public_name);
    assert_string_equal(wf_overlay(&arena, &config, &cluster, "").unusable, "public.name");
}

static void the_s3_secret_needs_its_key_id(void **state)
{
    (void)state;
    cluster.s3_url = "s3://bucket";
    assert_null(now().s3_secret_access_key);
    cluster.s3_access_key_id = "id";
    assert_string_equal(now().s3_secret_access_key, "secret");
}

#define OVERLAY_TEST(name) cmocka_unit_test_setup_teardown(name, reset, release)

int main(void)
{
    const struct CMUnitTest tests[] = {
        OVERLAY_TEST(a_local_value_wins),
        OVERLAY_TEST(a_domain_brings_its_defaults),
        OVERLAY_TEST(the_defaults_of_serve_are_not_local),
        OVERLAY_TEST(proxy_mode_moves_only_a_default_listener),
        OVERLAY_TEST(a_node_leaves_out_its_own_hostname),
        OVERLAY_TEST(the_s3_secret_needs_its_key_id),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
