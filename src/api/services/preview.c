// SPDX-License-Identifier: Apache-2.0
// PreviewChanges. Builds the commands that the real writes would become, and has the state try them
// on a copy (state/dry_run.h). All of it runs on the pool.
#include <stdlib.h>
#include <string.h>

#include "api/core/clocks.h"
#include "api/core/pool_call.h"
#include "api/core/write.h"
#include "api/services/changes.h"
#include "api/services/rules.h"
#include "api/services/schedule.h"
#include "base/limits/previews.h"
#include "pager/normalize.h"
#include "proto/fields.h"
#include "proto/previewable.h"
#include "proto/validate.h"
#include "state/dry_run.h"
#include "state/wording/descriptions.h"

struct preview {
    struct wf_pool_call c; // must be first
    struct wf_arena arena, scratch;
    struct wf_staging staging;
    Wf__Caller *caller;
    struct wf_principal as_admin;
    bool elevated; // a caller who is no admin reviews an admin's changes
    wf_mono_ns deadline;
    struct wf_dry_run run;
    size_t bytes;         // of its commands
    const char *position; // of the change that cannot become a command
    size_t caller_len;
    uint8_t packed_caller[];
};

static bool is_over(void *ctx)
{
    const struct preview *p = ctx;

    return atomic_load_explicit(&p->c.job.stop, memory_order_relaxed) ||
           wf_clock_mono_ns() >= p->deadline;
}

static int add_command(struct preview *p, Wf__Command *m, bool personal, struct wf_err *err)
{
    struct wf_dry_command *c = wf_arena_alloc(&p->arena, sizeof *c);

    m->caller = p->caller;
    *c = (struct wf_dry_command){wf_arena_pack(&p->arena, &m->base), p->position,
                                 p->elevated && !personal ? &p->as_admin : NULL};
    p->run.commands = wf_arena_grow(&p->arena, p->run.commands, p->run.n++, c);
    p->bytes += c->packed.len;
    wf_arena_reset(&p->scratch);
    return p->bytes <= WF_PREVIEW_BYTES && !is_over(p)
               ? WF_OK
               : wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY,
                                "these changes are too large for one dry run: try fewer at once");
}

static int add_change_set(struct preview *p, const Wf__PreviewChangesRequest *r, struct wf_err *err)
{
    Wf__ApplyChangesRequest apply = WF__APPLY_CHANGES_REQUEST__INIT;
    struct wf_command c;
    int rc = WF_OK;

    apply.name = r->n_changes > 0 ? "(dry run)" : r->change_set;
    apply.staged = r->n_changes > 0 ? 0 : r->staged;
    for (size_t i = 0; i < r->n_changes; i++)
        if (p->elevated && r->changes[i]->contacts) // a refusal would tell whose address it is
            wf__user_contacts__init(r->changes[i]->contacts);
    while (rc == WF_OK && apply.staged < r->n_changes) {
        Wf__StageChangesCommand stage = WF__STAGE_CHANGES_COMMAND__INIT;
        stage.name = apply.name;
        stage.staged = apply.staged;
        rc = wf_staging_fill(&p->staging, r->changes + stage.staged, r->n_changes - stage.staged,
                             &stage, err);
        apply.staged += (uint32_t)stage.n_changes;
        wf_command_init(&c, WF__COMMAND__REQUEST_STAGE_CHANGES, &stage);
        if (rc == WF_OK)
            rc = add_command(p, &c.m, false, err);
        else
            p->position = wf_arena_printf(&p->arena, "changes[%u]", apply.staged);
    }
    wf_command_init(&c, WF__COMMAND__REQUEST_APPLY_CHANGES, &apply);
    return rc == WF_OK && *apply.name ? add_command(p, &c.m, r->n_changes == 0, err) : rc;
}

// The command of a Set...Secret method has the request's fields, with the secret encrypted.
static ProtobufCMessage *with_placeholder(struct wf_arena *a,
                                          const ProtobufCMessageDescriptor *type,
                                          ProtobufCMessage *request)
{
    enum { PLACEHOLDER_BYTES = 64 };
    ProtobufCMessage *command = wf_arena_message(a, type);

    for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields; f++)
        if (protobuf_c_message_descriptor_get_field_by_name(request->descriptor, f->name))
            memcpy(wf_field_at(command, f->name), wf_field_at(request, f->name), wf_field_width(f));
    if (*wf_field_text(request, "secret"))
        *(ProtobufCBinaryData *)wf_field_at(command, "sealed") =
            (ProtobufCBinaryData){PLACEHOLDER_BYTES, wf_arena_calloc(a, PLACEHOLDER_BYTES, 1)};
    return command;
}

static int add_call(struct preview *p, const Wf__PreviewedCall *call, struct wf_err *err)
{
    const struct wf_previewable *method = wf_previewable_method(call->method);
    struct wf_arena *a = &p->scratch;
    struct wf_zone_clock clock;
    struct wf_command c;
    int rc = wf_proto_check_request(method->request, call->request.data, call->request.len,
                                    WF_COMMAND_MAX, err);

    if (rc != WF_OK)
        return rc;
    ProtobufCMessage *m =
        wf_arena_unpack(a, method->request, call->request.len, call->request.data);
    wf_normalize(m, a);
    *(const char **)wf_field_at(m, "request_id") = "";
    if (wf_field_flag(m, "dry_run"))
        *(protobuf_c_boolean *)wf_field_at(m, "dry_run") = false;
    int request_case =
        wf_rule_find(wf_arena_printf(a, "/" WF_RULE_PACKAGE "%s", call->method))->command_case;
    const ProtobufCMessageDescriptor *type =
        protobuf_c_message_descriptor_get_field(&wf__command__descriptor, (unsigned)request_case)
            ->descriptor;
    wf_command_init(&c, request_case, type == m->descriptor ? m : with_placeholder(a, type, m));
    c.m.clock = wf_clock_for(p->run.now, m, &clock);
    rc = wf_plan_request(p->staging.reader, m, p->run.now, a, &c.m.plan, err);
    return rc == WF_OK ? add_command(p, &c.m, method->personal, err) : rc;
}

static int dry_run(struct preview *p, const Wf__PreviewChangesRequest *r,
                   Wf__PreviewChangesResponse **out, struct wf_err *err)
{
    int rc = add_change_set(p, r, err);

    for (size_t i = 0; i < r->n_calls && rc == WF_OK; i++) {
        p->position = wf_arena_printf(&p->arena, "calls[%zu]", i);
        rc = add_call(p, r->calls[i], err);
    }
    if (rc != WF_INVALID_ARGUMENT)
        return rc == WF_OK ? wf_state_dry_run(p->staging.reader, &p->run, out, err) : rc;
    *out = wf_arena_message(&p->arena, &wf__preview_changes_response__descriptor);
    wf_dry_run_refuse(&p->arena, *out, (uint32_t)rc, err->reason, p->position, err->msg);
    return WF_OK;
}

static int run(struct wf_pool_job *job, struct wf_state_reader *reader, struct wf_arena *unused)
{
    struct preview *p = (struct preview *)job;
    const Wf__PreviewChangesRequest *r = (const void *)wf_call_request(p->c.call);
    Wf__PreviewChangesResponse *response = NULL;
    int rc = wf_state_give_way(reader, &job->err);

    (void)unused;
    wf_arena_init_sure(&p->arena);
    wf_arena_init_sure(&p->scratch);
    p->staging.reader = reader;
    p->caller =
        wf_arena_unpack(&p->arena, &wf__caller__descriptor, p->caller_len, p->packed_caller);
    p->run.limit = &(struct wf_state_limit){is_over, p};
    if (rc == WF_OK && (rc = dry_run(p, r, &response, &job->err)) == WF_OK) {
        wf_state_describe(reader, &p->arena, &response->base,
                          wf_zone_named(r->read ? r->read->time_zone : ""));
        response->read = &p->c.info.m;
        wf_call_encode(p->c.call, &response->base, &p->c.response);
    }
    p->run.limit = NULL;
    wf_arena_free(&p->scratch);
    wf_arena_free(&p->arena);
    return rc;
}

static bool check_request(struct wf_call *call, const Wf__PreviewChangesRequest *r)
{
    size_t i = 0;

    while (i < r->n_calls && wf_previewable_method(r->calls[i]->method))
        i++;
    if (i < r->n_calls)
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_NOT_CHANGEABLE,
                       "calls[%zu].method has no dry run: name a method that changes "
                       "configuration, such as ServiceService/DeleteService",
                       i);
    else if (r->n_changes > 0 && *r->change_set)
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                       "the request has both changes and change_set: remove one of them");
    else
        return true;
    return false;
}

void wf_preview_changes(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                        const Wf__ReadInfo *info)
{
    const Wf__PreviewChangesRequest *r = (const void *)wf_call_request(call);
    bool admin = who->role == WF__ROLE__ADMIN && who->n_scopes == 0;
    Wf__Caller caller = WF__CALLER__INIT;

    if (!check_request(call, r))
        return;
    wf_write_caller(api, who, wf_call_peer(call), &caller);
    caller.client_schema = (uint32_t)wf_call_client_schema(call);
    struct preview *p = calloc(1, sizeof *p + wf__caller__get_packed_size(&caller));
    if (p) {
        p->c.job.run = run;
        p->c.job.done = wf_pool_call_done;
        p->caller_len = wf__caller__pack(&caller, p->packed_caller);
        p->run.now = wf_api_time(api);
        p->staging = (struct wf_staging){NULL, p->run.now, (int)caller.client_schema, &p->scratch};
        p->position = "";
        p->deadline =
            wf_clock_mono_ns() + (wf_mono_ns)(admin ? WF_DEADLINE_MAX_MS : WF_PREVIEW_MS) * 1000000;
        p->elevated = r->as_admin && !admin;
        p->as_admin = *who;
        p->as_admin.role = WF__ROLE__ADMIN;
        p->as_admin.n_scopes = 0;
        p->as_admin.lesser = false;
        p->as_admin.held_until = 0;
    }
    wf_pool_call_submit(api, WF_POOL_PREVIEWS, p ? &p->c : NULL, call, who, info);
}
