// SPDX-License-Identifier: Apache-2.0
#include "api/http/helpdesk.h"

#include <string.h>

#include "api/core/visit.h"
#include "api/http/intake.h"
#include "inbound/intake/helpdesk.h"
#include "state/paging.h"
#include "state/integrations/key_access.h"
#include "query/alerts/lookups.h"

struct admission {
    struct wf_visit *visit;
    uint8_t hash[WF_HASH_SIZE];
};

// The state machine checks the same. This keeps what it would refuse out of the log.
static int admit(void *ctx, const char *secret, struct wf_err *err)
{
    struct admission *a = ctx;
    struct wf_visit *v = a->visit;
    const Wf__RoutingKey *key = NULL;
    bool spent = false;

    wf_hash_pair(secret, strlen(secret), "", 0, a->hash);
    int rc = wf_lookup_key(v->api->reader, v->arena, a->hash, &key, err);
    if (key)
        memcpy(&v->sender, a->hash, sizeof v->sender);
    else if (!v->current) // not again after the node has caught up
        wf_intake_note_refused_key(v->api, v->http, a->hash, NULL, err);
    if (rc == WF_OK)
        rc = wf_state_routing_key(v->api->reader, a->hash, wf_api_time(v->api), &spent, err);
    if (rc != WF_OK)
        return rc;
    rc = wf_key_check_tickets(key, spent, err);
    if (rc == WF_PERMISSION_DENIED && !v->current) // the scope may be new
        return wf_fail(err, WF_NOT_FOUND, "the server must catch up");
    return rc;
}

static int begin(struct wf_visit *v, struct wf_err *err)
{
    struct wf_intake in = wf_intake_of(v->http, v->parts, v->head, v->arena);
    struct admission a = {.visit = v};
    Wf__HelpdeskCommand command;

    in.admit = admit;
    in.ctx = &a;
    int rc = wf_helpdesk_read(&in, &command, err);
    if (rc != WF_OK)
        return rc;
    command.key_hash = (ProtobufCBinaryData){sizeof a.hash, a.hash};
    return wf_visit_add(v, WF__COMMAND__REQUEST_HELPDESK, &command, 1, err);
}

static void end(struct wf_visit *v, const struct wf_err *err)
{
    const Wf__ReportSupportTicketResponse *result =
        err ? NULL
            : wf_arena_unpack(v->arena, &wf__report_support_ticket_response__descriptor,
                              v->response.len, v->response.data);

    wf_buf_reset(&v->api->scratch);
    int status = wf_helpdesk_answer(result, err, &v->api->scratch);
    if (!err)
        wf_intake_note_hostname(v->api, v->http);
    if (err && v->sender != 0 && status < 500)
        wf_intake_note_rejection(v->api, v->http, v->sender, status, err);
    wf_visit_reply(v->api, v->http, status, "application/json");
}

void wf_on_helpdesk(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {.begin = begin, .end = end};

    wf_visit_run(api, r, parts, &kind);
}
