// SPDX-License-Identifier: Apache-2.0
// Certificates on the list, and who puts them there.
#include "world.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/state.h"

static int revoke_certificate(struct world *w, const char *who, const char *serial, int kind,
                              const char *name)
{
    Wf__RevokeCertificateRequest r = WF__REVOKE_CERTIFICATE_REQUEST__INIT;

    r.serial = serial;
    r.kind = (Wf__ActorKind)kind;
    r.name = name;
    r.reason = "laptop stolen";
    return world_do(w, who, &r.base);
}

static Wf__ListRevokedCertificatesResponse *list(struct world *w, uint32_t size, const char *page)
{
    Wf__ListRevokedCertificatesRequest r = WF__LIST_REVOKED_CERTIFICATES_REQUEST__INIT;

    r.page_size = size;
    r.page_token = page;
    return query(w, &r.base);
}

static void an_admin_revokes_by_serial_or_name(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    uint64_t before = wf_state_revocations(w.s), access = wf_state_access(w.s);
    assert_int_equal(revoke_certificate(&w, "sam", "0A:1b", 0, ""), WF_PERMISSION_DENIED);
    assert_true(wf_state_revocations(w.s) == before);
    assert_int_equal(revoke_certificate(&w, "ada", "0A:1b", 0, ""), WF_OK);
    assert_true(wf_state_revocations(w.s) != before && wf_state_access(w.s) != access);
    assert_int_equal(wf_state_revoked_at(w.s), wf_state_applied(w.s));
    uint64_t events = count_events(&w);
    assert_int_equal(newest_event(&w)->access->object, WF__ACCESS_OBJECT__CERTIFICATE);
    assert_string_equal(newest_event(&w)->text, "Ada revoked certificate a1b: laptop stolen");
    assert_int_equal(revoke_certificate(&w, "ada", "a1b", 0, ""), WF_OK); // again: as it stands
    assert_int_equal(count_events(&w), events);

    assert_int_equal(revoke_certificate(&w, "ada", "", WF__ACTOR_KIND__NODE, "fra-1"), WF_OK);
    assert_string_equal(
        newest_event(&w)->text,
        "Ada revoked all certificates of node fra-1 issued until now: laptop stolen");
    Wf__ListRevokedCertificatesResponse *l = list(&w, 1, "");
    assert_int_equal(l->n_certificates, 1);
    assert_string_equal(l->certificates[0]->name, "fra-1");
    assert_string_equal(l->certificates[0]->revoked_by, "ada");
    char page[24];
    strncpy(page, l->next_page_token, sizeof page - 1);
    l = list(&w, 1, page);
    assert_string_equal(l->certificates[0]->serial, "a1b");
    assert_string_equal(l->next_page_token, "");
    world_close(&w);
}

static wf_unix_ms revoked_now(struct world *w, const char *serial, int kind, const char *name)
{
    w->now += 1000;
    assert_int_equal(revoke_certificate(w, "ada", serial, kind, name), WF_OK);
    return w->now;
}

static void a_key_of_a_node_is_shut_out_by_the_first_revocation_that_names_it(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    wf_unix_ms issued = w.now;

    (void)revoked_now(&w, "", WF__ACTOR_KIND__USER, "fra-1");
    (void)revoked_now(&w, "a1", WF__ACTOR_KIND__NODE, "iad-1");
    assert_int_equal(wf_state_shut_out_at(w.s, "fra-1", "a1", issued), 0);
    wf_unix_ms by_serial = revoked_now(&w, "b2", 0, "");
    wf_unix_ms once = revoked_now(&w, "", WF__ACTOR_KIND__NODE, "fra-1");
    wf_unix_ms again = revoked_now(&w, "", WF__ACTOR_KIND__NODE, "fra-1");

    assert_int_equal(wf_state_shut_out_at(w.s, "fra-1", "b2", issued), by_serial);
    assert_int_equal(wf_state_shut_out_at(w.s, "fra-1", "a1", issued), once);
    assert_int_equal(wf_state_shut_out_at(w.s, "fra-1", "c3", once + 1), again);
    assert_int_equal(wf_state_shut_out_at(w.s, "fra-1", "d4", again + 1), 0);
    assert_int_equal(wf_state_shut_out_at(w.s, "syd-1", "a1", issued), 0);
    world_close(&w);
}

static void all_of_a_name_again_moves_the_time(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(revoke_certificate(&w, "ada", "", WF__ACTOR_KIND__USER, "sam"), WF_OK);
    world_pass(&w, 100);
    assert_int_equal(revoke_certificate(&w, "ada", "", WF__ACTOR_KIND__USER, "sam"), WF_OK);
    Wf__ListRevokedCertificatesResponse *l = list(&w, 0, "");
    assert_int_equal(l->n_certificates, 1);
    assert_int_equal(wf_timestamp_ms(l->certificates[0]->revoked_at), w.now);
    world_close(&w);
}

static int revoke_until(struct world *w, unsigned serial, wf_unix_ms end)
{
    Wf__RevokeCertificateRequest r = WF__REVOKE_CERTIFICATE_REQUEST__INIT;
    Google__Protobuf__Timestamp at;
    char text[WF_SERIAL_MAX + 1];

    snprintf(text, sizeof text, "%x", serial);
    wf_timestamp_init(&at, end);
    r.serial = text;
    r.expires_at = &at;
    return world_do(w, "ada", &r.base);
}

// A clock that is ahead for a moment brings no certificate back.
static void what_has_ended_leaves_a_full_list_only(void **state)
{
    struct world w;
    enum { AHEAD_S = 2 * 86400 };

    (void)state;
    world_open(&w);
    for (unsigned i = 1; i <= WF_REVOKED_MAX - WF_REVOKED_NAMES; i++)
        assert_int_equal(
            revoke_until(&w, i, w.now + (i <= 2 ? 86400 * 1000 - i : 5 * AHEAD_S * 1000)), WF_OK);
    assert_int_equal(revoke_certificate(&w, "ada", "abcdef", 0, ""), WF_RESOURCE_EXHAUSTED);
    refused(&w, "TOO_MANY", "is reached");
    world_pass(&w, AHEAD_S);
    assert_int_equal(revoke_certificate(&w, "ada", "abcdef", 0, ""), WF_OK);
    uint64_t events = count_events(&w);
    assert_int_equal(revoke_certificate(&w, "ada", "1", 0, ""), WF_OK); // it is there, and stays
    assert_int_equal(count_events(&w), events);
    assert_int_equal(revoke_certificate(&w, "ada", "2", 0, ""), WF_RESOURCE_EXHAUSTED);
    assert_int_equal(revoke_certificate(&w, "ada", "", WF__ACTOR_KIND__USER, "u1"),
                     WF_RESOURCE_EXHAUSTED);
    assert_int_equal(revoke_certificate(&w, "ada", "", WF__ACTOR_KIND__USER, "sam"), WF_OK);
    world_close(&w);
}

static void what_has_ended_stays_while_there_is_room(void **state)
{
    struct world w;
    Wf__RevokeCertificateRequest r = WF__REVOKE_CERTIFICATE_REQUEST__INIT;
    Google__Protobuf__Timestamp end;

    (void)state;
    world_open(&w);
    r.serial = "17";
    r.expires_at = &end;
    wf_timestamp_init(&end, w.now - 60000); // what was made with it lives on
    assert_int_equal(world_do(&w, "ada", &r.base), WF_OK);
    world_pass(&w, 61);
    assert_int_equal(revoke_certificate(&w, "ada", "18", 0, ""), WF_OK);
    Wf__ListRevokedCertificatesResponse *l = list(&w, 0, "");
    assert_int_equal(l->n_certificates, 2);
    assert_string_equal(l->certificates[1]->serial, "17");
    world_close(&w);
}

// A note by somebody whose certificate was looked at as of that index.
static int note_with(struct world *w, uint64_t good_at, const char *serial, wf_unix_ms issued)
{
    Wf__AddNoteRequest r = WF__ADD_NOTE_REQUEST__INIT;
    size_t len;

    r.incident_id = INC;
    r.text = "note";
    uint8_t *packed = world_pack(w, "sam", &r.base, &len);
    Wf__Command *c = wf__command__unpack(NULL, len, packed);
    free(packed);
    assert_non_null(c);
    const char *none = c->caller->serial;
    c->caller->good_at = good_at;
    c->caller->serial = serial;
    c->caller->issued_ms = issued;
    packed = malloc(wf__command__get_packed_size(c));
    assert_non_null(packed);
    len = wf__command__pack(c, packed);
    c->caller->serial = none;
    wf__command__free_unpacked(c, NULL);
    int code = world_apply(w, packed, len);
    free(packed);
    return code;
}

#define note_at(w, good_at) note_with(w, good_at, "", 0)

// Else a thief who revokes without a pause could not be revoked.
static void a_caller_with_a_serial_waits_for_no_others_revocation(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare(&w, "ricardo", "EU is down");
    uint64_t before = wf_state_applied(w.s);
    wf_unix_ms issued = w.now;
    assert_int_equal(revoke_certificate(&w, "ada", "17", 0, ""), WF_OK);
    assert_int_equal(revoke_certificate(&w, "ada", "18", WF__ACTOR_KIND__USER, "sam"), WF_OK);
    assert_int_equal(revoke_certificate(&w, "ada", "19", WF__ACTOR_KIND__USER, "nobody"), WF_OK);
    assert_int_equal(revoke_certificate(&w, "ada", "", WF__ACTOR_KIND__SERVICE, "sam"), WF_OK);
    assert_int_equal(note_with(&w, before, "17", issued), WF_UNAVAILABLE);
    assert_int_equal(note_with(&w, before, "18", issued), WF_UNAVAILABLE);
    assert_int_equal(note_with(&w, before, "19", issued), WF_OK);
    assert_int_equal(revoke_certificate(&w, "ada", "", WF__ACTOR_KIND__USER, "sam"), WF_OK);
    assert_int_equal(note_with(&w, before, "19", issued), WF_UNAVAILABLE);
    assert_int_equal(note_with(&w, before, "1a", w.now + 1000), WF_OK);
    world_close(&w);
}

static void what_was_let_in_before_a_revocation_is_looked_at_again(void **state)
{
    struct world w;

    (void)state;
    world_open_dir(&w);
    declare(&w, "ricardo", "EU is down");
    uint64_t before = wf_state_applied(w.s);
    assert_int_equal(note_at(&w, before), WF_OK);
    assert_int_equal(revoke_certificate(&w, "ada", "17", 0, ""), WF_OK);
    uint64_t after = wf_state_applied(w.s);
    assert_int_equal(note_at(&w, before), WF_UNAVAILABLE);
    refused(&w, "ACCESS_CHANGED", "try again");
    world_reopen(&w);
    assert_int_equal(note_at(&w, after - 1), WF_UNAVAILABLE);
    assert_int_equal(note_at(&w, after), WF_OK);
    assert_int_equal(note_at(&w, 0), WF_OK); // a token
    world_close(&w);
}

static void nonsense_is_refused(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    assert_int_equal(revoke_certificate(&w, "ada", "user.pem", 0, ""), WF_INVALID_ARGUMENT);
    refused(&w, "BAD_SERIAL", "hexadecimal");
    assert_int_equal(revoke_certificate(&w, "ada", "00", 0, ""), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "serial");
    assert_int_equal(revoke_certificate(&w, "ada", "", 0, ""), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "kind");
    assert_int_equal(revoke_certificate(&w, "ada", "", WF__ACTOR_KIND__USER, "Sam"),
                     WF_INVALID_ARGUMENT);
    refused(&w, "BAD_NAME", "name");
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_admin_revokes_by_serial_or_name),
        cmocka_unit_test(a_key_of_a_node_is_shut_out_by_the_first_revocation_that_names_it),
        cmocka_unit_test(all_of_a_name_again_moves_the_time),
        cmocka_unit_test(what_has_ended_stays_while_there_is_room),
        cmocka_unit_test(what_has_ended_leaves_a_full_list_only),
        cmocka_unit_test(a_caller_with_a_serial_waits_for_no_others_revocation),
        cmocka_unit_test(what_was_let_in_before_a_revocation_is_looked_at_again),
        cmocka_unit_test(nonsense_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
