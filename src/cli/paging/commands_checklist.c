// SPDX-License-Identifier: Apache-2.0
// The table: checklists.
#include "cli/core/commands/command_params.h"
#include "watchfire/v1/checklist.pb-c.h"

#define CHECKLIST_CALL(m) .service = &wf__checklist_service__descriptor, .method = m
#define POINT_FLAG                                                                                 \
    CLEARABLE_FLAG("point", "checklist.points", FORM, "none",                                      \
                   "one per item: \"tls: It enforces TLS\", or none")

static const struct wf_cli_command commands[] = {
    {.noun = "checklist",
     LIST_VERB("checklists", "name"),
     .summary = "List custom checklists; production has a built-in checklist",
     CHECKLIST_CALL("ListChecklists"),
     .params = PARAMS(PAGE_FLAGS)},
    {.noun = "checklist",
     SHOW_VERB("checklist", "name"),
     .summary = "Show a custom checklist",
     CHECKLIST_CALL("GetChecklist"),
     .params = PARAMS(ARG("STAGE", "name", STRING, "its stage"), STALE_FLAG)},
    {.noun = "checklist",
     CREATE_VERB("checklist", "name"),
     .summary = "Create the checklist for a lifecycle stage",
     CHECKLIST_CALL("CreateChecklist"),
     .params = PARAMS(ARG("STAGE", "checklist.name", STRING, "its stage: \"sunset\""), POINT_FLAG),
     .done = "The stage {checklist.name} has its checklist"},
    {.noun = "checklist",
     UPDATE_VERB("checklist", "name"),
     .summary = "Replace the items of a checklist",
     CHECKLIST_CALL("UpdateChecklist"),
     .params = PARAMS(KEY_ARG("STAGE", "checklist.name", STRING, "its stage"), POINT_FLAG)},
    {.noun = "checklist",
     DELETE_VERB("The checklist of {STAGE} will be deleted; services keep their evidence"),
     .summary = "Delete a checklist; production gets the built-in one",
     CHECKLIST_CALL("DeleteChecklist"),
     .params = PARAMS(ARG("STAGE", "name", STRING, "its stage")),
     .done = "The checklist of {STAGE} is deleted"},
    {0},
};

const struct wf_cli_part wf_cli_checklist = {
    .nouns = NOUNS({"checklist", NULL, "Readiness checklists for service lifecycle stages"}),
    .commands = commands,
    .tables = TABLES(
        {&wf__checklist__descriptor,
         COLUMNS(TEXT("STAGE", "name"), AGO("CHANGED", "updated_at"), TEXT("POINTS", "points"))},
        {&wf__checklist_point__descriptor, COLUMNS(TEXT("POINT", "name"), TEXT("WHAT", "text"))})};
