// SPDX-License-Identifier: Apache-2.0
#include "state/services/computed_points.h"

#include <string.h>

#include "base/text/words.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/services/checklist.h"
#include "state/services/runbook.h"

// Who is on call, and whether they can be reached, changes by the hour. The doctor checks that.
static void compute_alerts(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                           Wf__ReadinessPoint *p)
{
    const Wf__Policy *policy = (void *)wf_thing_find(db, a, &wf_kind_policy, s->policy);

    if (!policy)
        p->missing = "It has no escalation policy";
    else if (policy->n_steps == 0)
        p->missing = "Its escalation policy has no steps";
    else if (s->shadow)
        p->missing = "It is in shadow mode, and pages nobody";
    else
        p->evidence = wf_arena_printf(a, "It pages through the escalation policy %s",
                                      wf_text_or(policy->display_name, policy->name));
}

static void compute_docs(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                         Wf__ReadinessPoint *p)
{
    int64_t n = wf_runbooks_count(db, s->name);

    if (n > 0)
        p->evidence = wf_arena_printf(a, "It has %d runbook%s", (int)n, n == 1 ? "" : "s");
    else if (*s->runbook_url)
        p->evidence = s->runbook_url;
    else
        p->missing = "It has no runbook";
}

static void compute_board(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                          Wf__ReadinessPoint *p)
{
    (void)db;
    if (s->stage == WF__STAGE__UNSPECIFIED)
        p->missing = "It has no stage";
    else
        p->evidence = wf_arena_printf(a, "Its stage is %s", wf_stage_word((int)s->stage));
}

void wf_point_compute(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                      const Wf__Checklist *c, Wf__ReadinessPoint *p)
{
    static const struct {
        const char *point;
        void (*compute)(struct wf_db *db, struct wf_arena *a, const Wf__Service *s,
                        Wf__ReadinessPoint *p);
    } all[] = {{"alerts", compute_alerts}, {"docs", compute_docs}, {"board", compute_board}};

    if (strcmp(c->name, wf_stage_word(WF__STAGE__PRODUCTION)) != 0)
        return;
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        if (strcmp(p->point, all[i].point) != 0 || wf_schema_version(db) < WF_SCHEMA_4)
            continue;
        const char *typed = p->evidence;
        p->computed = true;
        p->evidence = "";
        all[i].compute(db, a, s, p);
        p->waived = *p->missing && *typed && wf_schema_version(db) >= WF_SCHEMA_5;
        if (p->waived)
            p->evidence = typed;
    }
}
