// SPDX-License-Identifier: Apache-2.0
// A rotation is the same in any week, and an update puts the old pager's person on call.
#include "check.h"

#include "config/code/merge/fields.h"
#include "domain/pager/time/rota.h"

static const wf_unix_ms NOW = 1798178400000, HOUR = 3600000;
static const struct wf_zone UTC = {.n = 1};

static Wf__Schedule *random_schedule(struct wf_arena *a, GRand *random)
{
    static const char *people[] = {"ann", "bob", "cyd", "ann", "cyd", "bob", "dee"};
    Wf__Schedule *s = wf_arena_message(a, &wf__schedule__descriptor);
    Wf__Layer *l = wf_arena_message(a, &wf__layer__descriptor);

    l->users = people + g_rand_int_range(random, 0, 4);
    l->n_users = (size_t)g_rand_int_range(random, 1, 5);
    l->unit = (Wf__TurnUnit)g_rand_int_range(random, WF__TURN_UNIT__HOUR, WF__TURN_UNIT__MONTH);
    l->length = (uint32_t)g_rand_int_range(random, 0, 3);
    l->first_handover = wf_arena_printf(a, "2026-12-2%dT09:00", g_rand_int_range(random, 0, 4));
    s->layers = (Wf__Layer **)wf_arena_grow(a, NULL, s->n_layers++, l);
    return s;
}

static const char *on_call(const Wf__Schedule *s, wf_unix_ms at)
{
    struct wf_timeline t = {0};

    wf_rota_turns(s->layers[0], &UTC, at, at + 1, &t);
    const char *user = s->layers[0]->users[__builtin_ctz((unsigned)t.steps[0].who)];
    wf_timeline_free(&t);
    return user;
}

static void an_updated_rotation_is_the_imported_one(void **state)
{
    g_autoptr(GRand) random = g_rand_new_with_seed(1);
    struct wf_setup s = {0};
    (void)state;

    wf_arena_init_sure(&s.arena);
    for (int i = 0; i < 500; i++) {
        Wf__Schedule *stored = random_schedule(&s.arena, random),
                     *dump = random_schedule(&s.arena, random);
        Wf__Schedule *updated = (void *)wf_imported_update(&s, &stored->base, &dump->base);
        wf_unix_ms later = NOW + i * HOUR;
        updated->layers[0]->moved =
            wf_rota_moved(stored->layers[0], &UTC, updated->layers[0], &UTC, NOW);
        assert_string_equal(on_call(updated, later), on_call(dump, later));
        wf_rota_rebase(&s.arena, dump->layers[0], later);
        assert_int_equal(wf_imported_fingerprint(&s, &updated->base, NOW),
                         wf_imported_fingerprint(&s, &dump->base, later));
    }
    wf_arena_free(&s.arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(an_updated_rotation_is_the_imported_one)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
