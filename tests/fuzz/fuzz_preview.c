// SPDX-License-Identifier: Apache-2.0
// links: wf_api
// A PreviewChangesRequest, whose calls and compressed changes are messages inside bytes.
#include "api/methods.h"
#include "api/services/preview_commands.h"
#include "base/assert.h"
#include "base/version.h"
#include "proto/arena.h"
#include "proto/previewable.h"
#include "proto/wire.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct wf_state *state;
static struct wf_state_reader *reader;

static void read_parts(struct wf_arena *a, const Wf__PreviewChangesRequest *r)
{
    const struct wf_staging staging = {.reader = reader, .now = 1800000000000, .arena = a};
    ProtobufCMessage *change;
    Wf__Command command;
    struct wf_wire_field f;
    struct wf_bytes packed;
    struct wf_err err;

    for (size_t i = 0; i < r->n_calls; i++)
        if (wf_previewable_method(r->calls[i]->method) &&
            wf_preview_command(&staging, r->calls[i], WF_SCHEMA_4, &command, &err) == WF_OK)
            WF_ASSERT(wf_arena_pack(a, &command.base).len > 0);
    if (wf_preview_packed_changes(a, r, &packed, &err) != WF_OK)
        return;
    struct wf_wire rest = wf_wire_of(packed.data, packed.len);
    while (wf_wire_next(&rest, &f))
        wf_preview_unpack(a, &wf__change__descriptor, (struct wf_bytes){f.data, f.len}, WF_SCHEMA_4,
                          &change, &err);
    WF_ASSERT(rest.p == rest.end);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    ProtobufCMessage *request;
    struct wf_arena arena;
    struct wf_err err;

    if (!state) {
        bool opened = wf_state_open(&state, NULL, &err) == WF_OK &&
                      wf_state_reader_open(&reader, state, &err) == WF_OK;
        WF_ASSERT(opened);
        wf_rules_install(wf_api_methods);
    }
    wf_arena_init_sure(&arena);
    if (wf_preview_unpack(&arena, &wf__preview_changes_request__descriptor,
                          (struct wf_bytes){data, size}, WF_SCHEMA_VERSION, &request,
                          &err) == WF_OK)
        read_parts(&arena, (const void *)request);
    wf_arena_free(&arena);
    return 0;
}
