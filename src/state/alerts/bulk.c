// SPDX-License-Identifier: Apache-2.0
#include "state/alerts/bulk.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "state/core/db/undo.h"
#include "state/core/refuse.h"
#include "state/alerts/alert_requests.h"
#include "state/alerts/move.h"
#include "state/integrations/late.h"
#include "state/alert_rules/merging.h"

static void update_one(struct wf_op *op, const Wf__BulkUpdateAlertsRequest *r, const char *id)
{
    switch (r->action) {
    case WF__BULK_ACTION__ACKNOWLEDGE:
        if (wf_need_unchanged(op, id, false))
            wf_alert_acknowledge(op, &(Wf__AcknowledgeAlertRequest){.alert_id = id});
        break;
    case WF__BULK_ACTION__RESOLVE:
        if (wf_need_unchanged(op, id, true))
            wf_alert_resolve(op,
                             &(Wf__ResolveAlertRequest){.alert_id = id, .no_action = r->no_action});
        break;
    case WF__BULK_ACTION__SNOOZE:
        if (wf_need_unchanged(op, id, false))
            wf_alert_snooze(op, &(Wf__SnoozeAlertRequest){.alert_id = id, .duration = r->duration});
        break;
    case WF__BULK_ACTION__ESCALATE:
        wf_alert_escalate(op, &(Wf__EscalateAlertRequest){.alert_id = id});
        break;
    case WF__BULK_ACTION__REASSIGN:
        wf_alert_reassign(op, &(Wf__ReassignAlertRequest){.alert_id = id,
                                                          .targets = r->targets,
                                                          .n_targets = r->n_targets});
        break;
    case WF__BULK_ACTION__MOVE:
        wf_alert_move(op, &(Wf__MoveAlertRequest){.alert_id = id, .service = r->service});
        break;
    default:
        wf_alert_merge(op, &(Wf__MergeAlertRequest){.alert_id = id, .into = r->into});
    }
}

// Moves the refusal out of the command's result.
static Wf__BulkFailure *take_failure(struct wf_op *op, const char *id, const Wf__Result *before)
{
    Wf__BulkFailure *f = WF_NEW(op->arena, Wf__BulkFailure, wf__bulk_failure__init);

    f->alert_id = wf_arena_cut(op->arena, id, WF_USER_NAME_MAX);
    f->reason = op->detail.reason;
    f->message = op->result.messages[0];
    op->result = *before;
    wf__error_detail__init(&op->detail);
    return f;
}

static bool is_skipped(const Wf__BulkUpdateAlertsRequest *r, size_t i)
{
    for (size_t k = 0; k < i; k++)
        if (strcmp(r->alert_ids[k], r->alert_ids[i]) == 0)
            return true;
    return r->action == WF__BULK_ACTION__MERGE && strcmp(r->alert_ids[i], r->into) == 0;
}

void wf_alerts_bulk_update(struct wf_op *op, const Wf__BulkUpdateAlertsRequest *r)
{
    Wf__BulkUpdateAlertsResponse *out =
        WF_NEW(op->arena, Wf__BulkUpdateAlertsResponse, wf__bulk_update_alerts_response__init);
    size_t i;

    wf_need_range(op, "alert_ids", r->n_alert_ids, 1, WF_INTAKE_MAX);
    wf_need_range(op, "action", r->action, WF__BULK_ACTION__ACKNOWLEDGE,
                  wf_has_schema(op, WF_SCHEMA_8) ? WF__BULK_ACTION__MOVE : WF__BULK_ACTION__MERGE);
    if (!wf_fits(op))
        return;
    out->updated = wf_arena_calloc(op->arena, r->n_alert_ids, sizeof(void *));
    out->failures = wf_arena_calloc(op->arena, r->n_alert_ids, sizeof(void *));
    for (i = 0; i < r->n_alert_ids && (i == 0 || op->s->people < WF_ENTRY_PEOPLE); i++) {
        const Wf__Result before = op->result;
        if (is_skipped(r, i))
            continue;
        struct wf_undo undo;
        wf_undo_begin(op, &undo, false);
        update_one(op, r, r->alert_ids[i]);
        wf_undo_end_part(op);
        if (wf_fits(op))
            out->updated[out->n_updated++] = r->alert_ids[i];
        else if (out->n_updated == 0 && (op->result.code == WF_INVALID_ARGUMENT ||
                                         wf_reason_is(op->detail.reason, WF_WHY_UNKNOWN_NAME)))
            return; // the duration or the targets are wrong for every alert
        else
            out->failures[out->n_failures++] = take_failure(op, r->alert_ids[i], &before);
    }
    out->remaining = r->alert_ids + i;
    out->n_remaining = r->n_alert_ids - i;
    op->response = &out->base;
}
