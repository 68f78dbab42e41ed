// SPDX-License-Identifier: Apache-2.0
#include "state/core/resources/change_refusal.h"

#include "proto/fields.h"
#include "state/core/actors.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "watchfire/v1/maintenance.pb-c.h"

void wf_refuse_change(struct wf_op *op, const ProtobufCMessage *thing, const char *word,
                      const char *name)
{
    const char *manager = wf_field_text(thing, "manager");
    bool has_services = thing->descriptor == &wf__maintenance__descriptor &&
                        ((const Wf__Maintenance *)thing)->n_services > 0;

    if (wf_has_schema(op, WF_SCHEMA_9) && has_services)
        wf_refuse_holder(
            op, WF_PERMISSION_DENIED, WF_WHY_NOT_MANAGER, manager, 0,
            "only %s%sthe owners and the team of its services, or an admin, can change "
            "the maintenance %s: ask them",
            *manager ? wf_display_name(op, manager) : "", *manager ? ", " : "",
            wf_named(op, word, name));
    else if (wf_has_schema(op, WF_SCHEMA_9) && !*manager)
        wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_NOT_MANAGER, manager, 0,
                         "nobody owns %s %s: only an admin can change it", word,
                         wf_named(op, word, name));
    else
        wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_NOT_MANAGER, manager, 0,
                         "%s %s %s %s: only they, or an admin, can change it",
                         manager[0] != '\0' ? wf_display_name(op, manager) : "nobody",
                         wf_has_schema(op, WF_SCHEMA_4) ? "owns" : "manages", word,
                         wf_named(op, word, name));
}
