// SPDX-License-Identifier: Apache-2.0
// Which updates a plan announces as deleting secrets. Such a plan has an unknown ID.
#include "check.h"

#include "config/terraform/lifecycle.h"

// In these values, single quotes stand for double quotes, and 0.5 for an unknown value.
static const struct {
    const char *type, *prior, *config;
    bool loses;
} cases[] = {
    {"webhook", "'url':'https://a.example/x'", "'url':'https://A.example:443/y'", false},
    {"webhook", "'url':'https://a.example/x'", "'url':'https://b.example/x'", true},
    {"mailbox", "'url':'imaps://a.example'", "'url':'imaps://a.example','folder':'x'", false},
    {"mailbox", "'url':'imaps://a.example'", "'url':'imaps://b.example'", true},
    {"mailbox", "'oauth_token_url':''", "'oauth_token_url':'https://b.example'", true},
    {"mailbox", "'oauth_token_url':''", "'oauth_token_url':0.5", true},
    {"primary_pager", "'url':''", "'url':'https://events.eu.pagerduty.com'", false},
    {"primary_pager", "'url':''", "'url':'https://b.example'", true},
    {"probe", "'authenticated':true", "'display_name':'Shop'", false},
    {"probe", "'authenticated':true", "'insecure':true", true},
    {"probe", "'authenticated':true", "'authenticated':false", true},
    {"probe", "'authenticated':true", "'send':0.5", true},
    {"probe", "'authenticated':false", "'url':0.5", false},
    {"settings", "'s3_url':'s3://a'", "'s3_url':'s3://b'", false},
    {"settings", "'s3_url':'s3://a'", "'s3_url':''", true},
    {"settings", "'s3_url':'s3://a'", "'s3_endpoint':'https://b.example'", true},
    {"provider", "'url':'https://a.example'", "'url':'https://b.example'", false},
};

static json_t *resource(struct wf_tf_op *op, const char *attributes)
{
    g_autofree char *text = g_strdup_printf("{'id':'x','name':'x',%s}", attributes);
    json_t *value = json_loads(g_strdelimit(text, "'", '"'), 0, NULL);
    assert_non_null(value);
    return wf_tf_keep(op, value);
}

static void a_plan_announces_exactly_the_updates_that_delete_secrets(void **state)
{
    const struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *schema;
    unsigned wrong = 0;
    (void)state;
    assert_int_equal(wf_schema_new(&source, &schema, NULL), WF_OK);
    struct wf_tf_catalog *catalog = wf_tf_catalog_new(schema);
    struct wf_tf_provider provider = {.catalog = catalog};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        g_autofree char *type = g_strconcat("watchfire_", cases[i].type, NULL);
        struct wf_tf_op op;
        wf_tf_op_begin(&op, &provider);
        op.type = wf_tf_find_type(catalog->resources, type);
        json_t *planned = wf_tf_plan(&op, resource(&op, cases[i].prior),
                                     resource(&op, cases[i].config), wf_tf_keep(&op, json_array()));
        assert_false(op.failed);
        if (wf_tf_is_unknown(json_object_get(planned, "id")) != cases[i].loses) {
            print_error("%s: from %s to %s\n", type, cases[i].prior, cases[i].config);
            wrong++;
        }
        wf_tf_op_end(&op);
    }
    wf_tf_catalog_free(catalog);
    wf_schema_free(schema);
    assert_int_equal(wrong, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_plan_announces_exactly_the_updates_that_delete_secrets),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
