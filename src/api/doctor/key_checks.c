// SPDX-License-Identifier: Apache-2.0
// The doctor's check of integration keys.
#include <string.h>

#include "api/doctor/diagnosis.h"
#include "state/integrations/key_access.h"

static void report(struct wf_diagnosis *d, const Wf__RoutingKey *key)
{
    const char *scopes = "";
    for (size_t i = 0; i < key->n_scopes; i++)
        if (strcmp(key->scopes[i], WF_SCOPE_ALERTS_SEND) != 0)
            scopes = WF_DOCTOR_TEXT(d, "%s%s%s", scopes, *scopes ? "," : "", key->scopes[i]);
    wf_doctor_add(
        d, WF_PROBLEM_DEPLOY_KEY_SENDS_ALERTS, WF_DOCTOR_TEXT(d, "service %s", key->service),
        WF_DOCTOR_TEXT(d, "the deploy key %s%s can also trigger, read and resolve alerts", key->id,
                       *key->name ? WF_DOCTOR_TEXT(d, " (%s)", key->name) : ""),
        WF_DOCTOR_TEXT(
            d,
            "if nothing sends alerts or pings with it, run `watchfire key update %s "
            "--scope %s --remove-added-scope`; otherwise use `--scope " WF_SCOPE_ALERTS_SEND
            "` in place of the last flag",
            key->id, scopes));
}

int wf_doctor_check_keys(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    Wf__ListRoutingKeysRequest request = WF__LIST_ROUTING_KEYS_REQUEST__INIT;
    ProtobufCMessage *response;

    request.search = WF_SCOPE_ALERTS_SEND;
    request.page_token = wf_arena_text(&d->arena, *token);
    int rc = wf_state_query(d->reader, &request.base, &response, err);
    if (rc != WF_OK)
        return rc;
    const Wf__ListRoutingKeysResponse *list = (const void *)response;
    for (size_t i = 0; i < list->n_keys; i++)
        if (list->keys[i]->scope_added)
            report(d, list->keys[i]);
    *token = list->next_page_token;
    return WF_OK;
}
