// SPDX-License-Identifier: Apache-2.0
// links: wf_probe
// A secret header, or a client certificate. Accepted credentials decrypt for their own probe only.
#include <stdlib.h>
#include <string.h>

#include "base/assert.h"
#include "inbound/probe/credentials.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static char plain[WF_PROBE_CREDENTIALS_MAX + 1];
    Wf__SetProbeCredentialsRequest request = WF__SET_PROBE_CREDENTIALS_REQUEST__INIT;
    Wf__SetProbeCredentialsCommand command;
    struct wf_pager_key key;
    struct wf_arena arena;
    struct wf_err err;

    wf_pager_key_init(&key, (uint8_t[WF_HASH_SIZE]){1});
    wf_arena_init_sure(&arena);
    const char *text = size ? wf_arena_copy(&arena, data, size) : "";
    request.name = "shop";
    request.headers = &text;
    request.n_headers = *text != '-';
    request.client_certificate = *text == '-' ? text : "";
    if (wf_probe_credentials_encrypt(&key, &request, &arena, &command, &err) == WF_OK) {
        WF_ASSERT(wf_probe_credentials_decrypt(&key, &command, plain) && strstr(plain, text));
        command.name = "other";
        WF_ASSERT(!wf_probe_credentials_decrypt(&key, &command, plain));
    }
    wf_arena_free(&arena);
    return 0;
}
