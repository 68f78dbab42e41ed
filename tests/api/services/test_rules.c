// SPDX-License-Identifier: Apache-2.0
#include "api/methods.h"

#include <string.h>

#include "api/core/authorize.h"
#include "check.h"
#include "net/rpc/schema.h"
#include "state/core/methods.h"
#include "state/state.h"
#include "watchfire/internal/v1/command.pb-c.h"
#include "watchfire/v1/common.pb-c.h"

// Every method of ours has a rule, and every rule a method.
static void the_table_is_complete(void **state)
{
    (void)state;
    struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *schema = NULL;
    struct wf_err err;
    assert_int_equal(wf_schema_new(&source, &schema, &err), WF_OK);
    struct wf_method_table *methods = wf_method_table_new(schema);
    const struct wf_method *m;
    unsigned ours = 0, rules = 0;
    for (size_t i = 0; (m = wf_method_at(methods, i)); i++) {
        if (strncmp(m->path, "/watchfire.v1.", 14) != 0)
            continue;
        ours++;
        if (!wf_rule_find(m->path))
            fail_msg("%s has no rule", m->path);
        // What changes nothing is no command, and what is a command may not be fetched with GET.
        if (m->no_side_effects)
            assert_int_not_equal(wf_rule_find(m->path)->kind, WF_RULE_WRITE);
    }
    while (wf_rule_at(rules))
        rules++;
    assert_int_equal(ours, rules);
    assert_true(ours > 40);
    wf_method_table_free(methods);
    wf_schema_free(schema);
}

// A command's case belongs to the method of the same name: their request messages are one type.
static void commands_fit_their_methods(void **state)
{
    (void)state;
    const struct wf_rule *r;
    for (size_t i = 0; (r = wf_rule_at(i)); i++) {
        if (r->kind != WF_RULE_WRITE) {
            assert_true((r->kind == WF_RULE_HANDLER) == (r->handle != NULL));
            continue;
        }
        const ProtobufCFieldDescriptor *f = protobuf_c_message_descriptor_get_field(
            &wf__command__descriptor, (unsigned)r->command_case);
        assert_non_null(f);
        const ProtobufCMessageDescriptor *d = f->descriptor;
        const char *method = strrchr(r->path, '/') + 1;
        assert_int_equal(strncmp(d->short_name, method, strlen(method)), 0);
        assert_string_equal(d->short_name + strlen(method), "Request");
    }
}

// A node's certificate outlives the node's membership.
static void a_node_asks_for_the_status_alone(void **state)
{
    (void)state;
    struct wf_principal who = {
        .name = "fra-1", .kind = WF__ACTOR_KIND__NODE, .role = WF__ROLE__ADMIN};
    struct wf_err err;
    const struct wf_rule *r;
    for (size_t i = 0; (r = wf_rule_at(i)); i++) {
        bool status = strcmp(r->path, "/watchfire.v1.ClusterService/GetClusterStatus") == 0;
        bool self = strcmp(r->path, "/watchfire.v1.AccessService/WhoAmI") == 0;
        assert_int_equal(wf_permit(r, &who, NULL, &err),
                         status || self ? WF_OK : WF_PERMISSION_DENIED);
    }
}

static void roles_include_those_below(void **state)
{
    (void)state;
    assert_true(wf_role_suffices(WF__ROLE__ADMIN, WF__ROLE__VIEWER));
    assert_true(wf_role_suffices(WF__ROLE__VIEWER, WF__ROLE__VIEWER));
    assert_false(wf_role_suffices(WF__ROLE__VIEWER, WF__ROLE__RESPONDER));
    assert_false(wf_role_suffices(WF__ROLE__INGEST, WF__ROLE__VIEWER));
    assert_true(wf_role_suffices(WF__ROLE__INGEST, WF__ROLE__UNSPECIFIED));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_table_is_complete),
        cmocka_unit_test(commands_fit_their_methods),
        cmocka_unit_test(a_node_asks_for_the_status_alone),
        cmocka_unit_test(roles_include_those_below),
    };
    wf_rules_install(wf_api_methods);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
