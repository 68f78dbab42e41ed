// SPDX-License-Identifier: Apache-2.0
#include "world.h"

#include <stdio.h>
#include <string.h>

#include "base/limits/state.h"

static void setup(struct world *w)
{
    world_open(w);
    assert_int_equal(declare(w, "ricardo", "x"), WF_OK);
}

static Wf__RoleAssignment *role_of(struct world *w, int role, const char *group)
{
    Wf__Incident *inc = incident(w, INC);

    for (size_t i = 0; i < inc->n_roles; i++)
        if ((int)inc->roles[i]->role == role && strcmp(inc->roles[i]->group, group) == 0)
            return inc->roles[i];
    return NULL;
}

static void command_is_offered_and_accepted(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "chris"), WF_OK);
    announced(&w, "");
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    assert_string_equal(role_of(&w, WF__INCIDENT_ROLE__COMMANDER, "")->offer->to, "chris");
    assert_int_equal(accept_role(&w, "sam", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "NO_OFFER", "offered to Chris Stolt, not to you");
    assert_int_equal(accept_role(&w, "ada", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    assert_int_equal(accept_role(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    announced(&w, "@all: IC -> Chris Stolt");
    assert_string_equal(newest_event(&w)->role->from, "ricardo");
    Wf__Incident *inc = incident(&w, INC);
    assert_string_equal(inc->commander, "chris");
    assert_int_equal(inc->command_epoch, 2);
    assert_null(inc->roles[0]->offer);
    w.epoch = 1;
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__CONFIRMED), WF_ABORTED);
    refused(&w, "STALE_EPOCH", "Chris Stolt commands it, epoch 2");
    w.epoch = 0;
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__CONFIRMED), WF_PERMISSION_DENIED);
    refused(&w, "NOT_COMMANDER", "Chris Stolt");
    world_close(&w);
}

static void who_may_offer_and_to_whom(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(offer(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "tia"), WF_PERMISSION_DENIED);
    refused(&w, "NOT_COMMANDER", "Ricardo");
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "vic"),
                     WF_FAILED_PRECONDITION);
    refused(&w, "RECIPIENT_ROLE", "vic has role VIEWER, but this needs RESPONDER");
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "vic"),
                     WF_FAILED_PRECONDITION);
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "bot"),
                     WF_INVALID_ARGUMENT);
    refused(&w, "NOT_A_PERSON", "bot is a service account");
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "zoe"), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_USER", "zoe");
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "ricardo"),
                     WF_FAILED_PRECONDITION);
    refused(&w, "ALREADY_HOLDER", "Ricardo holds IC already");
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "night", "sam"),
                     WF_INVALID_ARGUMENT);
    refused(&w, "NOT_A_GROUP_ROLE", "only operations has groups");
    assert_int_equal(offer(&w, "ricardo", 0, "", "sam"), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "role");
    assert_int_equal(offer(&w, "ada", WF__INCIDENT_ROLE__SCRIBE, "", "sam"), WF_OK);
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "sam"), WF_ALREADY_EXISTS);
    refused(&w, "OFFER_OPEN", "Scribe is offered to sam until 2012-06-30T03:28:00Z");
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "tia"), WF_ALREADY_EXISTS);
    assert_int_equal(accept_role(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK);
    announced(&w, "@all: Scribe -> sam");
    assert_int_equal(offer(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "tia"),
                     WF_OK); // a holder offers the own role
    w.epoch = 9;
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__LIAISON, "", "tia"), WF_ABORTED);
    refused(&w, "STALE_EPOCH", "Ricardo");
    world_close(&w);
}

static void offer_seconds_are_bounded(void **state)
{
    struct world w;
    Wf__OfferRoleRequest r = WF__OFFER_ROLE_REQUEST__INIT;
    static const uint32_t bad[] = {1, 9, 86401, UINT32_MAX}, good[] = {10, 86400};

    (void)state;
    setup(&w);
    r.incident_id = INC;
    r.role = WF__INCIDENT_ROLE__COMMANDER;
    r.to = "chris";
    for (int i = 0; i < 4; i++) {
        r.expires_in = SECONDS(bad[i]);
        assert_int_equal(world_do(&w, "ricardo", &r.base), WF_INVALID_ARGUMENT);
        refused(&w, "OUT_OF_RANGE", "must be 10s to 1d");
    }
    for (int i = 0; i < 2; i++) {
        r.expires_in = SECONDS(good[i]);
        assert_int_equal(world_do(&w, "ricardo", &r.base), WF_OK);
        assert_int_equal(withdraw(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    }
    world_close(&w);
}

static void every_role_is_announced(void **state)
{
    static const struct {
        int role;
        const char *group, *line;
    } all[] = {{WF__INCIDENT_ROLE__COMMUNICATIONS, "", "@all: Comms -> Chris Stolt"},
               {WF__INCIDENT_ROLE__OPS_LEAD, "", "@all: Ops -> Chris Stolt"},
               {WF__INCIDENT_ROLE__OPS_LEAD, "database", "@all: Ops (database) -> Chris Stolt"},
               {WF__INCIDENT_ROLE__SCRIBE, "", "@all: Scribe -> Chris Stolt"},
               {WF__INCIDENT_ROLE__LIAISON, "", "@all: Liaison -> Chris Stolt"}};
    struct world w;

    (void)state;
    setup(&w);
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        assert_int_equal(offer(&w, "ricardo", all[i].role, all[i].group, "chris"), WF_OK);
        assert_int_equal(accept_role(&w, "chris", all[i].role, all[i].group), WF_OK);
        announced(&w, all[i].line);
        assert_int_equal(role_of(&w, all[i].role, all[i].group)->epoch, 1);
    }
    world_close(&w);
}

static void declining_and_withdrawing(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(decline(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "NO_OFFER", "is not offered to you: ask Ricardo to offer it");
    assert_int_equal(withdraw(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "NO_OFFER", "offered to nobody");
    offer(&w, "ricardo", WF__INCIDENT_ROLE__OPS_LEAD, "network", "sam");
    assert_int_equal(accept_role(&w, "sam", WF__INCIDENT_ROLE__OPS_LEAD, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "NO_OFFER", "Ops of INC-1 is not offered to you, but ops/network is");
    assert_int_equal(decline(&w, "sam", WF__INCIDENT_ROLE__OPS_LEAD, "network"), WF_OK);
    offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "sam");
    assert_non_null(role_of(&w, WF__INCIDENT_ROLE__SCRIBE, ""));
    assert_int_equal(decline(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK);
    assert_int_equal(newest_event(&w)->role->action, WF__ROLE_ACTION__DECLINED);
    assert_null(role_of(&w, WF__INCIDENT_ROLE__SCRIBE, "")); // was never held
    offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "chris");
    assert_int_equal(withdraw(&w, "sam", WF__INCIDENT_ROLE__COMMANDER, ""), WF_PERMISSION_DENIED);
    refused(&w, "NOT_COMMANDER", "only they can withdraw");
    assert_int_equal(withdraw(&w, "ada", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    assert_int_equal(newest_event(&w)->role->action, WF__ROLE_ACTION__WITHDRAWN);
    assert_int_equal(accept_role(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    world_close(&w);
}

static void offers_lapse(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_true(wf_state_next_due(w.s) == INT64_MAX);
    offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "chris");
    assert_true(wf_state_next_due(w.s) == w.now + 600000);
    world_pass(&w, 599);
    uint64_t before = count_events(&w);
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(count_events(&w), before);
    world_pass(&w, 1); // lapsed, though no tick has said so
    assert_int_equal(accept_role(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "OFFER_LAPSED", "expired at 2012-06-30T03:28:00Z");
    assert_string_equal(w.result->detail->holder, "ricardo");
    assert_int_equal(world_tick(&w), WF_OK);
    assert_int_equal(newest_event(&w)->role->action, WF__ROLE_ACTION__EXPIRED);
    assert_int_equal(newest_event(&w)->actor->kind, WF__ACTOR_KIND__NODE);
    assert_true(wf_state_next_due(w.s) == INT64_MAX);
    assert_int_equal(decline(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "OFFER_LAPSED", "expired at 2012-06-30T03:28:00Z");
    assert_int_equal(accept_role(&w, "sam", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "NO_OFFER", "not offered to you");
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "chris"), WF_OK);
    world_pass(&w, 601); // a new offer over a lapsed one records both
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "ada"), WF_OK);
    assert_int_equal(accept_role(&w, "ada", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    announced(&w, "@all: IC -> Ada");
    world_close(&w);
}

static void vacant_roles_are_taken_at_once(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(claim(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", ""), WF_OK);
    announced(&w, "@all: Scribe -> sam");
    assert_int_equal(newest_event(&w)->role->action, WF__ROLE_ACTION__TAKEN);
    assert_int_equal(claim(&w, "sam", WF__INCIDENT_ROLE__OPS_LEAD, "database", ""), WF_NOT_FOUND);
    refused(&w, "UNKNOWN_GROUP", "database");
    assert_int_equal(claim(&w, "bot", WF__INCIDENT_ROLE__LIAISON, "", ""), WF_INVALID_ARGUMENT);
    refused(&w, "NOT_A_PERSON", "bot");
    offer(&w, "ricardo", WF__INCIDENT_ROLE__LIAISON, "", "tia");
    assert_int_equal(claim(&w, "sam", WF__INCIDENT_ROLE__LIAISON, "", ""), WF_ALREADY_EXISTS);
    refused(&w, "OFFER_OPEN", "tia");
    assert_int_equal(claim(&w, "tia", WF__INCIDENT_ROLE__LIAISON, "", ""), WF_OK);
    announced(&w, "@all: Liaison -> tia");
    world_close(&w);
}

static void a_claim_waits_and_holds(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", ""), WF_INVALID_ARGUMENT);
    refused(&w, "REQUIRED", "reason");
    assert_int_equal(claim(&w, "vic", WF__INCIDENT_ROLE__COMMANDER, "", "gone"),
                     WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "vic");
    assert_int_equal(claim(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "gone"),
                     WF_FAILED_PRECONDITION);
    refused(&w, "ALREADY_HOLDER", "you hold IC");
    offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "",
          "ada"); // an open offer ends when the role changes hands
    assert_int_equal(
        claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "no answer for ten minutes"), WF_OK);
    announced(&w, "");
    assert_true(wf_state_next_due(w.s) == w.now + 300000);
    assert_int_equal(claim(&w, "ada", WF__INCIDENT_ROLE__COMMANDER, "", "me too"),
                     WF_ALREADY_EXISTS);
    refused(&w, "CLAIM_OPEN",
            "Chris Stolt claims IC of INC-1 already, valid at 2012-06-30T03:23:00Z");
    world_pass(&w, 299);
    world_tick(&w);
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    world_pass(&w, 1);
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    world_tick(&w);
    announced(&w, "@all: IC -> Chris Stolt");
    assert_string_equal(newest_event(&w)->role->from, "ricardo");
    assert_string_equal(incident(&w, INC)->commander, "chris");
    assert_int_equal(incident(&w, INC)->command_epoch, 2);
    assert_int_equal(accept_role(&w, "ada", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    assert_true(wf_state_next_due(w.s) == INT64_MAX);
    world_close(&w);
}

static void claims_are_refused(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(refuse_claim(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "NO_CLAIM", "nobody claims IC");
    claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone");
    assert_int_equal(refuse_claim(&w, "sam", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_PERMISSION_DENIED);
    refused(&w, "NOT_HOLDER", "Ricardo holds IC");
    assert_int_equal(refuse_claim(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    assert_int_equal(newest_event(&w)->role->action, WF__ROLE_ACTION__REFUSED);
    world_pass(&w, 1000);
    world_tick(&w);
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    claim(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "");
    claim(&w, "tia", WF__INCIDENT_ROLE__SCRIBE, "", "asleep");
    assert_int_equal(refuse_claim(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, ""),
                     WF_OK); // the commander, for others
    claim(&w, "tia", WF__INCIDENT_ROLE__SCRIBE, "", "asleep");
    assert_int_equal(refuse_claim(&w, "ada", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK);
    world_close(&w);
}

static void a_claimant_without_rights_gets_nothing(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone");
    set_user(&w, "ada", "chris", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER);
    world_pass(&w, 300);
    world_tick(&w);
    assert_int_equal(newest_event(&w)->role->action, WF__ROLE_ACTION__REFUSED);
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    world_close(&w);
}

static void releasing(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(release(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "COMMAND_NEVER_VACANT", "offer the role to someone");
    assert_int_equal(release(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, ""), WF_FAILED_PRECONDITION);
    refused(&w, "NOT_HELD", "nobody holds Scribe");
    claim(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "");
    assert_int_equal(release(&w, "tia", WF__INCIDENT_ROLE__SCRIBE, ""), WF_PERMISSION_DENIED);
    refused(&w, "NOT_HOLDER", "sam holds Scribe");
    assert_int_equal(release(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK);
    assert_string_equal(newest_event(&w)->text, "sam gave up Scribe");
    announced(&w, "@all: Scribe -> nobody");
    assert_string_equal(role_of(&w, WF__INCIDENT_ROLE__SCRIBE, "")->holder, "");
    assert_int_equal(role_of(&w, WF__INCIDENT_ROLE__SCRIBE, "")->epoch, 2);
    claim(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "");
    assert_int_equal(release(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK); // relieved
    assert_string_equal(newest_event(&w)->text, "Ricardo took Scribe from sam");
    announced(&w, "@all: Scribe -> nobody");
    claim(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "");
    claim(&w, "tia", WF__INCIDENT_ROLE__SCRIBE, "", "asleep");
    assert_int_equal(release(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, ""),
                     WF_OK); // who waited has it now
    announced(&w, "@all: Scribe -> tia");
    world_close(&w);
}

static void a_stale_role_epoch_names_the_holder(void **state)
{
    struct world w;
    Wf__ClaimRoleRequest c = WF__CLAIM_ROLE_REQUEST__INIT;
    Wf__AcceptRoleRequest a = WF__ACCEPT_ROLE_REQUEST__INIT;

    (void)state;
    setup(&w);
    c.incident_id = a.incident_id = INC;
    c.role = a.role = WF__INCIDENT_ROLE__COMMANDER;
    c.role_epoch = a.role_epoch = 7;
    c.reason = "gone";
    assert_int_equal(world_do(&w, "chris", &c.base), WF_ABORTED);
    refused(&w, "STALE_EPOCH", "Ricardo holds it, epoch 1");
    assert_string_equal(w.result->detail->holder, "ricardo");
    offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "chris");
    assert_int_equal(world_do(&w, "chris", &a.base), WF_ABORTED);
    a.role_epoch = 1;
    assert_int_equal(world_do(&w, "chris", &a.base), WF_OK);
    c.role_epoch = 2;
    c.wait = SECONDS(59);
    assert_int_equal(world_do(&w, "ricardo", &c.base), WF_INVALID_ARGUMENT);
    refused(&w, "OUT_OF_RANGE", "must be 1m to 10m");
    world_close(&w);
}

static void groups_are_bounded(void **state)
{
    struct world w;
    char group[16];

    (void)state;
    setup(&w);
    for (int i = 0; i < WF_OPS_GROUPS_MAX; i++) {
        snprintf(group, sizeof group, "g%d", i);
        assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__OPS_LEAD, group, "sam"), WF_OK);
    }
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__OPS_LEAD, "one more", "sam"),
                     WF_INVALID_ARGUMENT);
    refused(&w, "TOO_MANY", "at most 32");
    world_close(&w);
}

// An incident that had 32 groups, all closed, took no more.
static void a_vacant_group_gives_way(void **state)
{
    struct world w;
    char group[16];

    (void)state;
    setup(&w);
    for (int i = 0; i < 2 * WF_OPS_GROUPS_MAX; i++) {
        snprintf(group, sizeof group, "g%d", i);
        assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__OPS_LEAD, group, "sam"), WF_OK);
        assert_int_equal(accept_role(&w, "sam", WF__INCIDENT_ROLE__OPS_LEAD, group), WF_OK);
        assert_int_equal(release(&w, "sam", WF__INCIDENT_ROLE__OPS_LEAD, group), WF_OK);
        world_pass(&w, 1);
    }
    assert_null(role_of(&w, WF__INCIDENT_ROLE__OPS_LEAD, "g0")); // the first to be vacant
    assert_null(role_of(&w, WF__INCIDENT_ROLE__OPS_LEAD, "g31"));
    assert_non_null(role_of(&w, WF__INCIDENT_ROLE__OPS_LEAD, "g32"));
    uint64_t epoch = role_of(&w, WF__INCIDENT_ROLE__OPS_LEAD, "g63")->epoch;
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__OPS_LEAD, "g0", "sam"), WF_OK);
    assert_int_equal(accept_role(&w, "sam", WF__INCIDENT_ROLE__OPS_LEAD, "g0"), WF_OK);
    assert_int_equal(role_of(&w, WF__INCIDENT_ROLE__OPS_LEAD, "g0")->epoch,
                     epoch + 1); // none that it has had
    world_close(&w);
}

static void resolving_settles_offers_and_claims(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "sam");
    claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone");
    uint64_t before = count_events(&w);
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__RESOLVED), WF_OK);
    assert_int_equal(count_events(&w), before + 3);
    assert_null(role_of(&w, WF__INCIDENT_ROLE__SCRIBE, ""));
    assert_null(role_of(&w, WF__INCIDENT_ROLE__COMMANDER, "")->claim);
    assert_true(wf_state_next_due(w.s) == w.now + 86400000); // only its post-mortem
    assert_int_equal(claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone"),
                     WF_FAILED_PRECONDITION);
    refused(&w, "INCIDENT_RESOLVED", "reopen");
    world_close(&w);
}

// Who is first on the spot commands: no admin has to be awake for it.
static void a_responder_is_handed_and_takes_command(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", "sam"), WF_OK);
    assert_int_equal(accept_role(&w, "sam", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    announced(&w, "@all: IC -> sam");
    assert_int_equal(change(&w, "sam", WF__INCIDENT_STATE__CONFIRMED), WF_OK);
    assert_int_equal(sitrep(&w, "sam", "x"), WF_OK);
    assert_int_equal(claim(&w, "tia", WF__INCIDENT_ROLE__COMMANDER, "", "no answer"), WF_OK);
    world_pass(&w, 300);
    world_tick(&w);
    announced(&w, "@all: IC -> tia");
    world_close(&w);
}

static void a_claim_is_withdrawn_by_who_made_it(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone");
    assert_int_equal(refuse_claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""), WF_OK);
    assert_string_equal(newest_event(&w)->text, "Chris Stolt withdrew the claim on IC");
    assert_null(role_of(&w, WF__INCIDENT_ROLE__COMMANDER, "")->claim);
    world_pass(&w, 600);
    world_tick(&w);
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    world_close(&w);
}

static void a_claim_waits_ten_minutes_at_most(void **state)
{
    struct world w;
    Wf__ClaimRoleRequest c = WF__CLAIM_ROLE_REQUEST__INIT;

    (void)state;
    setup(&w);
    c.incident_id = INC;
    c.role = WF__INCIDENT_ROLE__COMMANDER;
    c.reason = "gone";
    c.wait = SECONDS(601);
    assert_int_equal(world_do(&w, "chris", &c.base), WF_INVALID_ARGUMENT);
    refused(&w, "OUT_OF_RANGE", "must be 1m to 10m");
    c.wait = SECONDS(600);
    assert_int_equal(world_do(&w, "chris", &c.base), WF_OK);
    c.role = WF__INCIDENT_ROLE__SCRIBE; // vacant: the wait has no meaning
    c.wait = SECONDS(1);
    assert_int_equal(world_do(&w, "chris", &c.base), WF_OK);
    world_close(&w);
}

// A claim unseated a commander who had posted a sitrep meanwhile.
static void whatever_the_commander_does_ends_a_claim(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    for (int what = 0; what < 5; what++) {
        assert_int_equal(claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone"), WF_OK);
        assert_int_equal(note(&w, "sam", "I am not the commander"), WF_OK);
        assert_non_null(role_of(&w, WF__INCIDENT_ROLE__COMMANDER, "")->claim);
        int rc = what == 0   ? note(&w, "ricardo", "looking")
                 : what == 1 ? sitrep(&w, "ricardo", "x")
                 : what == 2 ? change(&w, "ricardo", WF__INCIDENT_STATE__CONFIRMED)
                 : what == 3 ? status(&w, "ricardo", WF__STATUS_KIND__UPDATE, "x")
                             : offer(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, "", "sam");
        assert_int_equal(rc, WF_OK);
        assert_string_equal(newest_event(&w)->text,
                            "The claim of Chris Stolt on IC ended: Ricardo is there");
        assert_int_equal(w.result->seq, newest_event(&w)->seq);
        assert_null(role_of(&w, WF__INCIDENT_ROLE__COMMANDER, "")->claim);
    }
    world_pass(&w, 300);
    world_tick(&w);
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    world_close(&w);
}

// They refused every claim, and could do nothing else.
static void who_lost_access_commands_no_more(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone");
    assert_int_equal(set_user(&w, "ada", "ricardo", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    assert_true(wf_state_next_due(w.s) <= w.now);
    world_tick(&w);
    announced(&w, "@all: IC -> Chris Stolt"); // the claim that waited
    assert_int_equal(set_user(&w, "ada", "chris", WF__ACTOR_KIND__USER, WF__ROLE__VIEWER), WF_OK);
    assert_int_equal(claim(&w, "sam", WF__INCIDENT_ROLE__COMMANDER, "", "has left us"), WF_OK);
    announced(&w, "@all: IC -> sam"); // at once
    world_close(&w);
}

// In a strict cluster who is demoted is still a responder.
static void all_rights_of_command_end_together(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    assert_int_equal(command_role(&w, "ada", WF__ROLE__COMMANDER), WF_OK);
    assert_int_equal(claim(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", ""), WF_OK);
    assert_int_equal(claim(&w, "tia", WF__INCIDENT_ROLE__SCRIBE, "", "asleep"), WF_OK);
    assert_int_equal(set_user(&w, "ada", "ricardo", WF__ACTOR_KIND__USER, WF__ROLE__RESPONDER),
                     WF_OK);
    assert_int_equal(change(&w, "ricardo", WF__INCIDENT_STATE__CONFIRMED), WF_PERMISSION_DENIED);
    assert_int_equal(sitrep(&w, "ricardo", "x"), WF_PERMISSION_DENIED);
    assert_int_equal(status(&w, "ricardo", WF__STATUS_KIND__UPDATE, "x"), WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "needs COMMANDER");
    assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__LIAISON, "", "tia"),
                     WF_PERMISSION_DENIED);
    refused(&w, "ROLE_TOO_LOW", "needs COMMANDER");
    assert_int_equal(refuse_claim(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, ""),
                     WF_PERMISSION_DENIED);
    assert_int_equal(release(&w, "ricardo", WF__INCIDENT_ROLE__SCRIBE, ""), WF_PERMISSION_DENIED);
    assert_int_equal(note(&w, "ricardo", "x"), WF_OK);
    assert_int_equal(claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "demoted"), WF_OK);
    announced(&w, "@all: IC -> Chris Stolt");
    world_close(&w);
}

static void declare_for(struct world *w, const char *who, const char *first)
{
    Wf__DeclareIncidentRequest r = WF__DECLARE_INCIDENT_REQUEST__INIT;

    r.title = "x";
    r.first_responder = first;
    assert_int_equal(world_do(w, who, &r.base), WF_OK);
}

static void who_was_named_commander_and_is_not_there_is_relieved_at_once(void **state)
{
    struct world w;

    (void)state;
    world_open(&w);
    declare_for(&w, "auto", "ricardo");
    assert_true(role_of(&w, WF__INCIDENT_ROLE__COMMANDER, "")->awaited);
    note(&w, "sam", "Where is Ricardo?");
    assert_int_equal(claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "Ricardo is asleep"),
                     WF_OK);
    announced(&w, "@all: IC -> Chris Stolt");
    assert_false(role_of(&w, WF__INCIDENT_ROLE__COMMANDER, "")->awaited);
    assert_int_equal(claim(&w, "sam", WF__INCIDENT_ROLE__COMMANDER, "", "x"), WF_OK);
    assert_string_equal(incident(&w, INC)->commander, "chris"); // who took it is there
    world_close(&w);

    world_open(&w);
    declare_for(&w, "auto", "ricardo");
    note(&w, "ricardo", "I am here");
    assert_false(role_of(&w, WF__INCIDENT_ROLE__COMMANDER, "")->awaited);
    assert_int_equal(claim(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, "", "gone"), WF_OK);
    assert_string_equal(incident(&w, INC)->commander, "ricardo");
    world_close(&w);

    world_open(&w);
    declare_for(&w, "ricardo", "ricardo"); // naming oneself is no news
    assert_false(role_of(&w, WF__INCIDENT_ROLE__COMMANDER, "")->awaited);
    world_close(&w);
}

static void an_offer_ends_when_the_role_is_released(void **state)
{
    struct world w;

    (void)state;
    setup(&w);
    claim(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "");
    offer(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "", "tia");
    assert_int_equal(release(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, ""), WF_OK);
    assert_null(role_of(&w, WF__INCIDENT_ROLE__SCRIBE, "")->offer);
    assert_int_equal(claim(&w, "vic", WF__INCIDENT_ROLE__SCRIBE, "", ""), WF_PERMISSION_DENIED);
    assert_int_equal(claim(&w, "chris", WF__INCIDENT_ROLE__SCRIBE, "", ""),
                     WF_OK); // nobody has to wait for it
    world_close(&w);
}

static void a_lapsed_offer_is_remembered_whoever_is_offered_the_role_next(void **state)
{
    static const char *const others[] = {"chris", "ada"};
    struct world w;

    (void)state;
    setup(&w);
    for (int i = 0; i < 2; i++) {
        assert_int_equal(offer(&w, "ricardo", WF__INCIDENT_ROLE__COMMANDER, "", others[i]), WF_OK);
        world_pass(&w, 600);
        world_tick(&w);
    }
    assert_int_equal(accept_role(&w, "chris", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "OFFER_LAPSED", "expired at 2012-06-30T03:28:00Z");
    assert_int_equal(accept_role(&w, "ada", WF__INCIDENT_ROLE__COMMANDER, ""),
                     WF_FAILED_PRECONDITION);
    refused(&w, "OFFER_LAPSED", "expired at 2012-06-30T03:38:00Z");
    world_close(&w);
}

static void the_epoch_of_a_role_nobody_had_is_checked(void **state)
{
    struct world w;
    Wf__ClaimRoleRequest c = WF__CLAIM_ROLE_REQUEST__INIT;

    (void)state;
    setup(&w);
    c.incident_id = INC;
    c.role = WF__INCIDENT_ROLE__SCRIBE;
    c.role_epoch = 3;
    assert_int_equal(world_do(&w, "sam", &c.base), WF_ABORTED);
    refused(&w, "STALE_EPOCH", "nobody holds it, epoch 0");
    c.role_epoch = 0;
    assert_int_equal(world_do(&w, "sam", &c.base), WF_OK);
    release(&w, "sam", WF__INCIDENT_ROLE__SCRIBE, "");
    c.role_epoch = 2;
    assert_int_equal(world_do(&w, "tia", &c.base), WF_OK);
    world_close(&w);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(command_is_offered_and_accepted),
        cmocka_unit_test(who_may_offer_and_to_whom),
        cmocka_unit_test(offer_seconds_are_bounded),
        cmocka_unit_test(every_role_is_announced),
        cmocka_unit_test(declining_and_withdrawing),
        cmocka_unit_test(offers_lapse),
        cmocka_unit_test(vacant_roles_are_taken_at_once),
        cmocka_unit_test(a_claim_waits_and_holds),
        cmocka_unit_test(claims_are_refused),
        cmocka_unit_test(a_claimant_without_rights_gets_nothing),
        cmocka_unit_test(releasing),
        cmocka_unit_test(a_stale_role_epoch_names_the_holder),
        cmocka_unit_test(groups_are_bounded),
        cmocka_unit_test(a_vacant_group_gives_way),
        cmocka_unit_test(resolving_settles_offers_and_claims),
        cmocka_unit_test(a_responder_is_handed_and_takes_command),
        cmocka_unit_test(a_claim_is_withdrawn_by_who_made_it),
        cmocka_unit_test(a_claim_waits_ten_minutes_at_most),
        cmocka_unit_test(whatever_the_commander_does_ends_a_claim),
        cmocka_unit_test(who_lost_access_commands_no_more),
        cmocka_unit_test(all_rights_of_command_end_together),
        cmocka_unit_test(who_was_named_commander_and_is_not_there_is_relieved_at_once),
        cmocka_unit_test(an_offer_ends_when_the_role_is_released),
        cmocka_unit_test(a_lapsed_offer_is_remembered_whoever_is_offered_the_role_next),
        cmocka_unit_test(the_epoch_of_a_role_nobody_had_is_checked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
