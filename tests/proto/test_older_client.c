// SPDX-License-Identifier: Apache-2.0
// What an older client's message keeps of the stored message. Layer.time_zone is from schema 4.
#include <string.h>

#include "base/version.h"
#include "check.h"
#include "proto/arena.h"
#include "proto/downgrade.h"
#include "proto/older_client.h"
#include "proto/traits.h"
#include "watchfire/v1/schedule.pb-c.h"
#include "watchfire/v1/stakeholder.pb-c.h"

struct layer {
    const char *name, *user, *start, *zone;
};
#define LAYERS(...) ((const struct layer[]){__VA_ARGS__, {0}})

static Wf__Schedule *schedule_of(struct wf_arena *a, const struct layer *layers)
{
    Wf__Schedule *s = wf_arena_message(a, &wf__schedule__descriptor);
    for (; layers->name; layers++) {
        Wf__Layer *l = wf_arena_message(a, &wf__layer__descriptor);
        l->name = layers->name;
        l->users = wf_arena_grow(a, NULL, l->n_users++, wf_arena_text(a, layers->user));
        l->unit = WF__TURN_UNIT__WEEK;
        l->first_handover = layers->start;
        l->time_zone = layers->zone;
        s->layers = wf_arena_grow(a, s->layers, s->n_layers++, l);
    }
    return s;
}

static void assert_zones(int client_schema, const struct layer *layers, const char *wanted)
{
    struct wf_arena a;
    const char *zones = "";
    wf_arena_init_sure(&a);
    Wf__Schedule *given = schedule_of(&a, layers);
    Wf__Schedule *stored =
        schedule_of(&a, LAYERS({"east", "ada", "mon", "Tokyo"}, {"", "bo", "tue", "Lima"}));
    wf_keep_newer_fields(&a, &given->base, &stored->base, client_schema);
    for (size_t i = 0; i < given->n_layers; i++)
        zones = wf_arena_printf(&a, "%s[%s]", zones, given->layers[i]->time_zone);
    assert_string_equal(zones, wanted);
    wf_arena_free(&a);
}

static void a_value_follows_its_element(void **state)
{
    const struct layer east = {"east", "ada", "mon", ""}, unnamed = {"", "bo", "tue", ""};
    (void)state;
    assert_zones(WF_SCHEMA_3, LAYERS(unnamed, east), "[Lima][Tokyo]");
    assert_zones(WF_SCHEMA_3, LAYERS(unnamed), "[Lima]");
    assert_zones(WF_SCHEMA_3, LAYERS(unnamed, {"east", "cy", "wed", ""}), "[Lima][Tokyo]");
    assert_zones(WF_SCHEMA_3, LAYERS({"", "cy", "tue", ""}), "[Lima]");
    assert_zones(WF_SCHEMA_2, LAYERS(east, {"west", "cy", "wed", ""}), "[Tokyo][Lima]");
}

static void a_new_element_inherits_nothing(void **state)
{
    (void)state;
    assert_zones(WF_SCHEMA_3,
                 LAYERS({"", "cy", "tue", ""}, {"east", "ada", "mon", ""}, {"", "bo", "tue", ""}),
                 "[][Tokyo][Lima]");
    assert_zones(WF_SCHEMA_3, LAYERS({"west", "cy", "wed", ""}), "[]");
}

static void a_client_that_knows_the_field_decides(void **state)
{
    (void)state;
    assert_zones(WF_SCHEMA_4, LAYERS({"east", "ada", "mon", ""}), "[]");
    assert_zones(0, LAYERS({"east", "ada", "mon", ""}), "[]");
    assert_zones(WF_SCHEMA_3, LAYERS({"east", "ada", "mon", "Oslo"}), "[Oslo]");
}

static void each_field_is_judged_by_its_own_release(void **state)
{
    Wf__Stakeholder given = WF__STAKEHOLDER__INIT, stored = WF__STAKEHOLDER__INIT;
    struct wf_arena a;
    (void)state;
    wf_arena_init_sure(&a);
    stored.no_links = stored.no_internal_postmortems = true;
    wf_keep_newer_fields(&a, &given.base, &stored.base, WF_SCHEMA_4);
    assert_false(given.no_links);
    assert_true(given.no_internal_postmortems);
    wf_arena_free(&a);
}

static void assert_known_to_supported_clients(const ProtobufCMessageDescriptor *type)
{
    for (unsigned i = 0; i < type->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &type->fields[i];
        if (wf_proto_since(type->name, f->id) > WF_SCHEMA_SUPPORTED &&
            !wf_field_has(type, f, WF_SET_BY_CLUSTER)) // no client can send it
            fail_msg("%s.%s is new: plan shifts after wf_keep_newer_fields()", type->name, f->name);
    }
}

// The API plans a schedule's shifts from the request alone, and not from what the state machine keeps.
static void supported_clients_know_all_that_shifts_depend_on(void **state)
{
    (void)state;
    assert_known_to_supported_clients(&wf__schedule__descriptor);
    assert_known_to_supported_clients(&wf__layer__descriptor);
    assert_known_to_supported_clients(&wf__hours__descriptor);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_value_follows_its_element),
        cmocka_unit_test(a_new_element_inherits_nothing),
        cmocka_unit_test(a_client_that_knows_the_field_decides),
        cmocka_unit_test(each_field_is_judged_by_its_own_release),
        cmocka_unit_test(supported_clients_know_all_that_shifts_depend_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
