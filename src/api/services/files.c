// SPDX-License-Identifier: Apache-2.0
#include "api/services/files.h"

#include "api/core/context.h"
#include "documents/parser/process.h"
#include "proto/wire.h"

static int parser_failed(struct wf_pool_call *c, const char *why)
{
    return wf_fail_reason(&c->job.err, WF_FAILED_PRECONDITION, WF_WHY_CONFIG,
                          "server %s cannot read the file, because its parser process failed (%s): "
                          "run `watchfire doctor`, or use another server",
                          c->api->o.node, why);
}

int wf_parsed_file_invalid(struct wf_pool_call *c)
{
    return parser_failed(c, "the process returned an invalid result");
}

static int too_complex(enum wf_document_kind kind, struct wf_err *err)
{
    struct wf_document_limits limits = wf_document_limits(kind);
    bool dump = kind == WF_DOCUMENT_IMPORT;

    return wf_fail_reason(err, WF_INVALID_ARGUMENT, dump ? WF_WHY_TOO_LONG : WF_WHY_BAD_RULE,
                          "the %s is too complex to read in %u seconds and %u MiB of memory: %s",
                          dump ? "dump" : "calendar", limits.cpu_ms / 1000, limits.memory_mib,
                          dump ? "use the command line, as the migration guide describes"
                               : "export only the holidays");
}

int wf_parse_file(struct wf_pool_call *c, enum wf_document_kind kind, wf_unix_ms now,
                  struct wf_parsed_file *out)
{
    struct wf_parser parser = {.kind = kind, .stop = &c->job.stop};
    WF_SCOPED_BUF(request, WF_PARSER_FRAME_MAX);

    wf_buf_init(&out->response, WF_PARSER_FRAME_MAX);
    wf_arena_init(&out->arena, 4 * (size_t)WF_PARSER_FRAME_MAX);
    wf_buf_put_u64(&request, (uint64_t)now);
    if (wf_wire_pack(&request, wf_call_request(c->call)) != WF_OK)
        return parser_failed(c, "the server is out of memory");
    enum wf_parse_outcome outcome =
        wf_parser_ask(&parser, (struct wf_bytes){request.data, request.len}, &out->response);
    wf_parser_close(&parser);
    if (outcome == WF_PARSE_TOO_COMPLEX)
        return too_complex(kind, &c->job.err);
    if (outcome != WF_PARSE_OK)
        return parser_failed(c, parser.failure);
    out->result = wf_reader_of(out->response.data, out->response.len);
    int rc = wf_parser_get_status(&out->result, &out->arena, &c->job.err);
    return out->result.failed ? wf_parsed_file_invalid(c) : rc;
}

void wf_parsed_file_free(struct wf_parsed_file *f)
{
    wf_arena_free(&f->arena);
    wf_buf_free(&f->response);
}
