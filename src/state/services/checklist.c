// SPDX-License-Identifier: Apache-2.0
#include "state/services/checklist.h"

#include <string.h>

#include "base/limits.h"
#include "base/limits/state.h"
#include "state/auth/access.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"

// Whether a service may advance follows from these names: change them with WF_SCHEMA_VERSION.
static const struct {
    const char *name, *text;
} production[] = {
    {"code", "Its code is visible to all"},
    {"docs", "Operations docs have instructions to run for common tasks"},
    {"staging", "Its staging is as close to production as can be"},
    {"alerts", "It alerts a human if it is down"},
    {"logs", "Its logs are structured"},
    {"tls", "It enforces TLS"},
    {"credentials", "Its credentials are listed, with how to rotate them"},
    {"launch", "A launch message was sent"},
    {"board", "It is on the lifecycle board"},
    {"scaling", "It scales by itself to the instances that it needs"},
    {"healing", "Unhealthy instances are terminated"},
};

const char *wf_stage_word(int stage)
{
    static const char *const words[] = {"",           "prototype",   "development", "production",
                                        "deprecated", "deactivated", "sunset"};

    return stage >= 0 && stage <= WF__STAGE__SUNSET ? words[stage] : "";
}

const Wf__Checklist *wf_checklist_of(struct wf_db *db, struct wf_arena *a, int stage)
{
    Wf__Checklist *c = (void *)wf_thing_find(db, a, &wf_kind_checklist, wf_stage_word(stage));

    if (c)
        return c;
    c = WF_NEW(a, Wf__Checklist, wf__checklist__init);
    c->name = wf_stage_word(stage);
    c->n_points = stage == WF__STAGE__PRODUCTION ? sizeof production / sizeof *production : 0;
    c->points = wf_arena_calloc(a, c->n_points + 1, sizeof *c->points);
    for (size_t i = 0; i < c->n_points; i++) {
        c->points[i] = WF_NEW(a, Wf__ChecklistPoint, wf__checklist_point__init);
        c->points[i]->name = production[i].name;
        c->points[i]->text = production[i].text;
    }
    return c;
}

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    const Wf__Checklist *c = (Wf__Checklist *)thing;
    const char *names[WF_CHECKLIST_POINTS_MAX];
    int stage = WF__STAGE__SUNSET;

    while (stage > 0 && strcmp(wf_stage_word(stage), c->name) != 0)
        stage--;
    if (stage == 0 && wf_fits(op))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "name", 0,
                        "a checklist has the name of its stage: prototype, development, "
                        "production, deprecated, deactivated or sunset");
    if (!wf_need_range(op, "points", c->n_points, 0, WF_CHECKLIST_POINTS_MAX))
        return;
    for (size_t i = 0; i < c->n_points; i++) {
        names[i] = c->points[i]->name;
        wf_need_user_name(op, "points.name", names[i]);
        wf_need_line(op, "points.text", c->points[i]->text, 1, WF_TITLE_MAX);
    }
    if (wf_fits(op))
        wf_need_names(op, "points", names, c->n_points);
}

const struct wf_kind wf_kind_checklist = {
    .service = &wf__checklist_service__descriptor,
    .type = &wf__checklist__descriptor,
    .check = check,
};
