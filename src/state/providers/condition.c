// SPDX-License-Identifier: Apache-2.0
#include "state/providers/condition.h"

#include <string.h>

#include "domain/pager/delivery/way.h"
#include "state/chat/messages/chat_places.h"
#include "state/core/db/marks.h"
#include "state/core/due.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/oncall/shifts.h"
#include "state/escalation/escalation.h"
#include "state/alerts/ledger.h"
#include "state/self_monitoring/owners.h"
#include "state/chat/messages/chat_matches.h"
#include "state/contact_methods/contacts.h"
#include "state/outbox/outbox.h"
#include "state/providers/provider.h"
#include "state/providers/soundings.h"
#include "domain/wording/problems.h"

// An attempt may end after its provider was deleted, and then finds no row.
void wf_condition_note(struct wf_op *op, const char *provider, const char *failure)
{
    if (failure)
        wf_db_run(
            &op->s->db,
            "UPDATE conditions SET failing = 1, failed_at = ?, failure = ? WHERE provider = ?",
            "iss", op->time, failure, provider);
    else
        wf_db_run(&op->s->db,
                  "UPDATE conditions SET failing = 0, succeeded_at = ? WHERE provider = ?", "is",
                  op->time, provider);
}

void wf_condition_accepted(struct wf_op *op, const Wf__Page *p)
{
    const char *provider = p->attempts[p->n_attempts - 1]->provider;
    bool disproves = wf_way_arrived(p);

    // A carrier may still filter the message, so being accepted only makes up for not having been reached.
    for (size_t i = 0; i + 1 < p->n_attempts; i++)
        disproves |= p->attempts[i]->outcome == WF__OUTCOME__UNREACHABLE &&
                     strcmp(p->attempts[i]->provider, provider) == 0;
    if (disproves && wf_has_schema(op, WF_SCHEMA_7))
        wf_db_run(&op->s->db, "UPDATE conditions SET failing = 0 WHERE provider = ? AND failing",
                  "s", provider);
}

// --- synthetic pages ----------------------------------------------------------------------------

static bool is_tested(const Wf__Provider *p)
{
    return p && !p->disabled && p->test_schedule[0] != '\0';
}

Wf__Signal wf_synthetic_signal(struct wf_arena *a, const Wf__Provider *p, const char *failure)
{
    Wf__Signal s = WF__SIGNAL__INIT;

    s.key = wf_arena_printf(a, "provider/%s", p->name);
    s.severity = WF__ALERT_SEVERITY__ERROR;
    s.summary = wf_arena_printf(a, "The test of provider %s: %s", p->name, failure);
    return s;
}

// unreached: the schedule in which nobody can get the test, or NULL.
static void judge(struct wf_op *op, const Wf__Provider *p, const char *failure,
                  const char *unreached)
{
    struct wf_db *db = &op->s->db;
    const void *service = wf_thing_find(db, op->arena, &wf_kind_service, p->test_service);
    Wf__Actor source = wf_the_pager;
    Wf__Signal s = wf_synthetic_signal(op->arena, p, failure ? failure : "");
    struct wf_alert a;

    source.role = WF__ROLE__INGEST;
    if (failure && service) {
        s.runbook_text = wf_has_schema(op, WF_SCHEMA_3) ? wf_self_alert_runbook(s.key) : "";
        wf_owners_signal(op, &source, service, &s,
                         WF_FACTS(.other_id = unreached, .detail = failure));
    } else if (wf_alert_load(op, wf_alert_open(db, p->test_service, s.key), &a)) {
        wf_alert_answer(op, &a, &source, WF__ANSWER__RESOLVE, 0);
    }
}

void wf_synthetic_over(struct wf_op *op, const char *provider, const char *failure)
{
    const void *p = wf_thing_find(&op->s->db, op->arena, &wf_kind_provider, provider);

    if (is_tested(p))
        judge(op, p, failure, NULL);
}

// Returns the first contact on the provider's channel among those on call, or NULL.
static const Wf__Contact *receiver(struct wf_op *op, const Wf__Provider *p)
{
    const struct wf_shifts_asked now = {.from = op->time, .until = op->time + 1, .max = 1};
    Wf__Shift **shift;
    size_t found = wf_shifts_find(&op->s->db, op->arena, p->test_schedule, &now, &shift);

    for (size_t u = 0; found > 0 && u < shift[0]->n_users; u++, op->work++) {
        Wf__Contact *all[WF_CONTACTS_MAX];
        size_t n = wf_contacts_of(&op->s->db, op->arena, shift[0]->users[u], all);
        for (size_t i = 0; i < n; i++)
            if (all[i]->channel == p->channel)
                return all[i];
    }
    return NULL;
}

void wf_synthetic_fall_due(struct wf_op *op, const char *name)
{
    const Wf__Provider *p = (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_provider, name);

    if (!is_tested(p))
        return;
    const Wf__Contact *c = receiver(op, p);
    const char *text =
        wf_arena_printf(op->arena, "This tests the provider %s. There is nothing to do.", name);
    if (c)
        wf_outbox_notice(op, c, WF__PAGE_KIND__SYNTHETIC, name,
                         WF_NOTICE(PROVIDER_TEST, text, .id = name));
    else
        judge(op, p,
              wf_arena_printf(op->arena, "nobody on call in %s has a contact on its channel",
                              p->test_schedule),
              p->test_schedule);
}

void wf_condition_changed(struct wf_op *op, const Wf__Provider *old, const Wf__Provider *p)
{
    if (!old)
        wf_db_run(&op->s->db, "REPLACE INTO conditions VALUES(?, 0, 0, 0, '')", "s", p->name);
    else if (!p)
        wf_db_run(&op->s->db, "DELETE FROM conditions WHERE provider = ?", "s", old->name);
    if (is_tested(old) && (!is_tested(p) || strcmp(old->test_service, p->test_service) != 0))
        judge(op, old, NULL, NULL);
    if (is_tested(p))
        wf_due_by(op, WF_DUE_ON_CALL, p->test_schedule, op->time);
}

// --- reading ------------------------------------------------------------------------------------

static Wf__ProviderCondition *condition_of(struct wf_state_reader *r, const char *name)
{
    Wf__ProviderCondition *c =
        WF_NEW(&r->arena, Wf__ProviderCondition, wf__provider_condition__init);
    sqlite3_stmt *q = wf_db_query(
        r->db,
        "SELECT failing, succeeded_at, failed_at, failure FROM conditions WHERE provider = ?", "s",
        name);

    c->provider = name;
    c->cannot_match_members = wf_chat_matches_lack_scope(r->db, name);
    wf_chat_places_describe(r->db, &r->arena, c);
    c->no_compliance_profile = wf_mark(r->db, WF_MARK_NO_COMPLIANCE_PROFILE, name, "") != 0;
    while (wf_db_next(r->db, q)) {
        wf_unix_ms good = sqlite3_column_int64(q, 1), bad = sqlite3_column_int64(q, 2);
        c->failing = sqlite3_column_int(q, 0);
        c->succeeded_at = good != 0 ? wf_arena_time(&r->arena, good) : NULL;
        c->failed_at = bad != 0 ? wf_arena_time(&r->arena, bad) : NULL;
        c->failure = wf_arena_text(&r->arena, wf_db_text(q, 3));
    }
    return c;
}

int wf_query_provider(struct wf_state_reader *r, const Wf__GetProviderRequest *q,
                      ProtobufCMessage **out, struct wf_err *err)
{
    int rc = wf_things_query(r, &q->base, out, err);
    Wf__GetProviderResponse *answer = (void *)*out;

    if (rc != WF_OK)
        return rc;
    answer->condition = condition_of(r, answer->provider->name);
    answer->no_secret = wf_provider_secret(r->db, &r->arena, answer->provider->name).len == 0;
    answer->n_soundings = wf_soundings_read(r, &answer->provider, 1, &answer->soundings);
    return WF_OK;
}

int wf_query_providers(struct wf_state_reader *r, const Wf__ListProvidersRequest *q,
                       ProtobufCMessage **out, struct wf_err *err)
{
    int rc = wf_things_query(r, &q->base, out, err);
    Wf__ListProvidersResponse *answer = (void *)*out;

    if (rc != WF_OK)
        return rc;
    answer->conditions = wf_reader_rows(r, answer->n_providers + 1);
    for (size_t i = 0; i < answer->n_providers; i++)
        answer->conditions[answer->n_conditions++] = condition_of(r, answer->providers[i]->name);
    answer->n_soundings =
        wf_soundings_read(r, answer->providers, answer->n_providers, &answer->soundings);
    return WF_OK;
}
