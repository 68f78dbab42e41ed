// SPDX-License-Identifier: Apache-2.0
// links: wf_pki
// Join tokens and public keys from unauthenticated clients. The input is also tried as the packed
// content of a token, to get past the checksum.
#include <stdlib.h>
#include <string.h>

#include "cluster/pki/join_token.h"
#include "cluster/pki/pem.h"
#include "proto/arena.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char text[WF_JOIN_REQUEST_MAX] = "";
    struct wf_arena arena;
    struct wf_err err;
    if (size == 0 || size >= sizeof text)
        return 0;
    memcpy(text, data, size);
    wf_arena_init_sure(&arena);
    EVP_PKEY_free(wf_pem_public_key(text));
    const Wf__JoinToken *parsed = wf_join_token_parse(&arena, text, &err);
    const Wf__JoinToken *t =
        parsed ? parsed : wf_arena_unpack(&arena, &wf__join_token__descriptor, size, data);
    if (t && wf_join_token_format(t, text)) {
        const Wf__JoinToken *again = wf_join_token_parse(&arena, text, &err);
        if (again ? strcmp(again->address, t->address) != 0 : parsed != NULL)
            abort();
    }
    wf_arena_free(&arena);
    return 0;
}
