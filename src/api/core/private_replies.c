// SPDX-License-Identifier: Apache-2.0
#include "api/core/private_replies.h"

#include "api/core/old_clients.h"
#include "api/core/spooling.h"
#include "base/text/utf8.h"
#include "net/rpc/envelope.h"
#include "proto/fields.h"
#include "proto/wire.h"
#include "state/core/private_texts.h"

const char *wf_call_member_name(const struct wf_api *api, struct wf_call *call,
                                const struct wf_principal *who)
{
    // MCP also accepts ordinary tokens.
    return wf_call_is_enveloped(call) || wf_client_is_too_old(api, call) ? "" : wf_member_name(who);
}

static const char *current_member_name(struct wf_api *api, struct wf_call *call)
{
    const struct wf_principal *who;
    struct wf_err err;

    return !wf_call_over(call) && wf_api_judge_again(api, call, &who, &err) == WF_OK
               ? wf_call_member_name(api, call, who)
               : "";
}

static const char *incident_of(struct wf_call *call)
{
    return wf_field_text(wf_call_request(call), "incident_id");
}

int wf_reveal_packed(struct wf_state_reader *reader, struct wf_call *call, const char *member,
                     struct wf_buf *response, struct wf_err *err)
{
    struct wf_arena a;
    int rc = WF_OK;

    if (!wf_may_have_placeholder(response->data, response->len))
        return WF_OK;
    if (!wf_arena_try_sure(&a))
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY, "out of memory");
    ProtobufCMessage *m =
        wf_arena_unpack(&a, wf_call_method(call)->response, response->len, response->data);
    wf_buf_reset(response);
    if (!m || !wf_state_reveal(reader, &a, member, incident_of(call), m))
        rc = wf_fail(err, WF_UNAVAILABLE, "this server cannot read its state: try another server");
    else if (wf_wire_pack(response, m) != WF_OK)
        rc = wf_fail(err, WF_RESOURCE_EXHAUSTED, "the response is too large: ask for fewer rows");
    wf_arena_free(&a);
    return rc;
}

int wf_reveal_scratch(struct wf_api *api, struct wf_call *call, struct wf_err *err)
{
    if (!wf_may_have_placeholder(api->scratch.data, api->scratch.len))
        return WF_OK;
    return wf_reveal_packed(api->reader, call, current_member_name(api, call), &api->scratch, err);
}

void wf_reveal_error(struct wf_api *api, struct wf_call *call, struct wf_err *refusal)
{
    Wf__Violation holder = WF__VIOLATION__INIT;
    struct wf_arena a;

    if (!strstr(refusal->msg, WF_PLACEHOLDER_PREFIX) || !wf_arena_try_sure(&a))
        return;
    holder.message = wf_arena_text(&a, refusal->msg);
    // Denied requests are logged and audited with their message.
    const char *member =
        refusal->code == WF_PERMISSION_DENIED ? "" : current_member_name(api, call);
    if (wf_state_reveal(api->reader, &a, member, incident_of(call), &holder.base))
        wf_utf8_copy(refusal->msg, sizeof refusal->msg, holder.message);
    wf_drop_placeholder_hashes(refusal->msg);
    wf_arena_free(&a);
}

void wf_drop_placeholder_hashes(char *text)
{
    for (char *p = text; (p = strstr(p, WF_PLACEHOLDER_PREFIX)); p++)
        if (wf_starts_with_placeholder(p))
            memmove(p + strlen(WF_PRIVATE_TEXT), p + WF_PLACEHOLDER_LEN,
                    strlen(p + WF_PLACEHOLDER_LEN) + 1);
}

// NOLINTNEXTLINE(misc-no-recursion): the API's messages do not contain themselves
void wf_drop_all_placeholder_hashes(ProtobufCMessage *m)
{
    for (struct wf_field_iter it = wf_fields_of(m); wf_field_next(&it);)
        if (it.text)
            wf_drop_placeholder_hashes((char *)(uintptr_t)*it.text);
        else
            wf_drop_all_placeholder_hashes(it.nested);
}

void wf_warn_of_unreadable_page(struct wf_api *api, struct wf_call *call,
                                ProtobufCMessage *response)
{
    bool pages = response->descriptor == &wf__call_people_response__descriptor ||
                 response->descriptor == &wf__trigger_alert_response__descriptor;

    if (pages && wf_spool_stranded(api) && wf_state_is_private(api->reader, incident_of(call)))
        *(const char **)wf_field_at(response, "warning") =
            "The incident is private and there is no quorum, so nobody can read your message, and "
            "new responders cannot read the incident, until the quorum is back. The page says only "
            "\"" WF_PRIVATE_TEXT "\": phone them.";
}
