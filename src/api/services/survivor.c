// SPDX-License-Identifier: Apache-2.0
#include "api/services/survivor.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "api/core/context.h"
#include "api/core/visit.h"
#include "base/file_write.h"
#include "base/limits/api.h"
#include "delivery/degraded/closing.h"
#include "proto/validate.h"
#include "proto/wire.h"
#include "state/degraded/alone.h"
#include "watchfire/internal/v1/survivor.pb-c.h"

enum { PIECE_BYTES = 256 * 1024 };

static bool is_member(const struct wf_api *api, const struct wf_identity *peer)
{
    struct wf_pulse member = {0};
    return peer->kind == WF_ID_NODE &&
           wf_state_pulse(api->reader, peer->name, &member, NULL) == WF_OK && member.rank > 0;
}

static int close_spool(struct wf_api *api, struct wf_err *err)
{
    return wf_gasp_close(api->o.gasp, WF_CLOSED_S * 1000)
               ? WF_OK
               : wf_fail(err, WF_UNAVAILABLE, "its spool has items that are not on its disk yet");
}

static int note_taken(struct wf_api *api, struct wf_arena *a, const Wf__SurvivorRequest *request,
                      struct wf_err *err)
{
    (void)wf_gasp_close(api->o.gasp, WF_LEAVING_S * 1000);
    if (request->n_taken == 0)
        return WF_OK;
    return wf_file_write(wf_arena_printf(a, "%s/" WF_TAKEN_FILE, api->o.data_dir), request->taken,
                         request->n_taken * sizeof *request->taken, 0600, true, err);
}

static int answer(struct wf_api *api, struct wf_arena *a, const char *query,
                  const Wf__SurvivorRequest *request, struct wf_err *err)
{
    Wf__SurvivorResponse response = WF__SURVIVOR_RESPONSE__INIT;
    struct wf_acquaintance known;
    struct wf_believed sources;
    if (strcmp(query, WF_SURVIVOR_CLOSE) == 0)
        return close_spool(api, err);
    if (strcmp(query, WF_SURVIVOR_TAKEN) == 0)
        return note_taken(api, a, request, err);
    uint8_t *piece = wf_arena_alloc(a, PIECE_BYTES);
    int fd = open(wf_arena_printf(a, "%s/spool", api->o.data_dir), O_RDONLY | O_CLOEXEC);
    ssize_t n = fd < 0 ? -1 : pread(fd, piece, PIECE_BYTES, (off_t)request->offset);
    int rc = n < 0 ? wf_fail_errno(err, errno, "cannot read the spool") : WF_OK;
    if (fd >= 0)
        close(fd);
    if (rc != WF_OK)
        return rc;
    wf_board_acquaintance(api->o.port->board, &known, &sources);
    response.spool = (ProtobufCBinaryData){(size_t)n, piece};
    response.sources = (ProtobufCBinaryData){sources.len, sources.list};
    return wf_wire_pack(&api->scratch, &response.base) == WF_OK
               ? WF_OK
               : wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
}

void wf_on_survivor(void *ctx, struct wf_request *r, const char *const *parts)
{
    struct wf_api *api = ctx;
    ProtobufCMessage *request = NULL;
    struct wf_arena arena;
    struct wf_err err;
    (void)parts;
    wf_buf_reset(&api->scratch);
    int rc = api->o.data_dir && api->o.spool && is_member(api, wf_request_peer(r))
                 ? wf_proto_unpack(&wf__survivor_request__descriptor, r->body.data, r->body.len,
                                   WF_MESSAGE_MAX, &request, &err)
                 : wf_fail(&err, WF_PERMISSION_DENIED, "this path is for members of the cluster");
    if (rc == WF_OK && request) {
        wf_arena_init_sure(&arena);
        rc = answer(api, &arena, r->ex ? wf_exchange_query(r->ex) : "",
                    (const Wf__SurvivorRequest *)request, &err);
        wf_arena_free(&arena);
        protobuf_c_message_free_unpacked(request, NULL);
    }
    if (rc == WF_OK)
        wf_visit_reply(api, r, 200, "application/proto");
    else
        wf_request_reply_text(r, wf_http_status(rc), err.msg);
}
