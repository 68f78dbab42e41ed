// SPDX-License-Identifier: Apache-2.0
// ExportPostmortem: the state's post-mortem as a document.
#include "api/core/context.h"
#include "api/core/read.h"
#include "api/core/zones.h"
#include "api/services/rules.h"
#include "documents/markdown/wait.h"
#include "html/postmortem/document.h"
#include "proto/arena.h"
#include "watchfire/v1/name.pb-c.h"

static int no_memory(struct wf_err *err)
{
    return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                          "the server has no memory for the document: try again");
}

// Returns the response in the arena, or NULL after setting err.
static void *ask(struct wf_api *api, struct wf_arena *a, const ProtobufCMessage *request,
                 const ProtobufCMessageDescriptor *type, Wf__ReadInfo *info, struct wf_err *err)
{
    if (wf_read_query(api, request, info, err) != WF_OK)
        return NULL;
    void *response = wf_arena_unpack(a, type, api->scratch.len, api->scratch.data);
    if (!response)
        no_memory(err);
    return response;
}

// Replaces the owners' user names with their display names. False after setting err.
static bool name_owners(struct wf_api *api, struct wf_arena *a, Wf__Postmortem *p,
                        Wf__ReadInfo info, struct wf_err *err)
{
    Wf__GetDisplayNamesRequest get = WF__GET_DISPLAY_NAMES_REQUEST__INIT;
    const char **owners[WF_ACTIONS_MAX + 1] = {&p->owner}, *ids[WF_ACTIONS_MAX + 1];
    size_t n = 1;

    for (size_t i = 0; i < p->n_actions && i < WF_ACTIONS_MAX; i++)
        owners[n++] = &p->actions[i]->owner;
    for (size_t i = 0; i < n; i++)
        ids[i] = wf_arena_printf(a, "user/%s", *owners[i]);
    get.resources = ids;
    get.n_resources = n;
    const Wf__GetDisplayNamesResponse *got =
        ask(api, a, &get.base, &wf__get_display_names_response__descriptor, &info, err);
    for (size_t i = 0; got && i < n && i < got->n_display_names; i++)
        if (*got->display_names[i])
            *owners[i] = got->display_names[i];
    return got != NULL;
}

// False after setting err.
static bool write_document(struct wf_api *api, struct wf_arena *a,
                           const Wf__ExportPostmortemRequest *q, Wf__ReadInfo *info,
                           struct wf_buf *out, struct wf_err *err)
{
    Wf__GetPostmortemRequest get = WF__GET_POSTMORTEM_REQUEST__INIT;
    struct wf_document_options options = {.format = q->format,
                                          .version = q->version,
                                          .zone = wf_zone_named(q->read ? q->read->time_zone : "")};

    get.incident_id = q->incident_id;
    get.with_alerts = get.with_tasks = true;
    if (q->published)
        get.published = q->version ? q->version : WF__POSTMORTEM_VERSION__INTERNAL;
    get.read = q->format == WF__DOCUMENT_FORMAT__HTML ? q->read : NULL; // for its time zone
    const Wf__GetPostmortemResponse *got =
        ask(api, a, &get.base, &wf__get_postmortem_response__descriptor, info, err);
    if (!got || !name_owners(api, a, got->postmortem, *info, err))
        return false;
    if (q->version == WF__POSTMORTEM_VERSION__PUBLIC) // the incident's title is internal
        got->postmortem->title = got->default_public_title;
    // Text that an older release stored for both versions is internal, unless customers can read it.
    if (q->version == WF__POSTMORTEM_VERSION__PUBLIC && !got->postmortem->on_status_site)
        got->postmortem->separate_versions = true;
    options.outage = got->outage_summary;
    wf_document_write(out, got->postmortem, &options);
    if (!wf_buf_cstr(out))
        no_memory(err);
    return wf_buf_cstr(out) != NULL;
}

void wf_export_postmortem(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                          const Wf__ReadInfo *info)
{
    const Wf__ExportPostmortemRequest *q = (const void *)wf_call_request(call);
    Wf__ExportPostmortemResponse answer = WF__EXPORT_POSTMORTEM_RESPONSE__INIT;
    Wf__ReadInfo now = *info;
    struct wf_arena arena;
    struct wf_err err;
    WF_SCOPED_BUF(document, WF_RESPONSE_MAX);
    bool written = false;
    (void)who;

    if (wf_arena_try_sure(&arena)) {
        written = write_document(api, &arena, q, &now, &document, &err);
        wf_arena_free(&arena);
    } else {
        no_memory(&err);
    }
    if (!written) {
        wf_api_fail(api, call, &err);
        return;
    }
    answer.document = wf_buf_cstr(&document);
    answer.read = &now;
    if (!wf_markdown_postpone())
        wf_call_reply(call, &answer.base);
}
