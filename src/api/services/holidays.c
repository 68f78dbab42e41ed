// SPDX-License-Identifier: Apache-2.0
// ParseHolidays. A parser process reads the file, while a thread of the pool waits for it.
#include <stdlib.h>

#include "api/core/context.h"
#include "api/services/files.h"
#include "api/services/rules.h"
#include "proto/arena.h"
#include "proto/validate.h"
#include "watchfire/v1/holiday.pb-c.h"

struct parsing {
    struct wf_pool_call c; // must be first
    wf_unix_ms now;
};

// The state machine checks the dates when the client saves them.
static int respond(struct wf_pool_call *c, struct wf_parsed_file *f)
{
    const ProtobufCMessageDescriptor *type = &wf__parse_holidays_response__descriptor;
    Wf__ParseHolidaysResponse *response = NULL;

    if (wf_proto_check(type, f->result.p, f->result.left, WF_RESPONSE_MAX, &c->job.err) == WF_OK)
        response = wf_arena_unpack(&f->arena, type, f->result.left, f->result.p);
    if (!response)
        return wf_parsed_file_invalid(c);
    response->read = &c->info.m;
    wf_call_encode(c->call, &response->base, &c->response);
    return WF_OK;
}

static int parse(struct wf_pool_job *job, struct wf_state_reader *reader, struct wf_arena *arena)
{
    struct parsing *p = (struct parsing *)job;
    struct wf_parsed_file file;
    (void)reader, (void)arena;

    int rc = wf_parse_file(&p->c, WF_DOCUMENT_HOLIDAYS, p->now, &file);
    if (rc == WF_OK)
        rc = respond(&p->c, &file);
    wf_parsed_file_free(&file);
    return rc;
}

void wf_parse_holidays(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info)
{
    struct parsing *p = calloc(1, sizeof *p);
    if (p) {
        p->c.job.run = parse;
        p->c.job.done = wf_pool_call_done;
        p->now = wf_api_time(api);
    }
    wf_pool_call_submit(api, WF_POOL_FILES, p ? &p->c : NULL, call, who, info);
}
