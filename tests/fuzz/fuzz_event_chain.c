// SPDX-License-Identifier: Apache-2.0
// links: wf_proto
// The events of an export, each after a two-byte length. The target supplies the hashes, so that
// mutated events reach the checks of pins. A redacted event gets the hash of all zeros.
#include "base/assert.h"
#include "proto/event_chain.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_reader in = wf_reader_of(data, size);
    struct wf_event_chain chain = {0};
    int rc = WF_OK;

    while (rc == WF_OK) {
        size_t len = wf_get_u16(&in);
        struct wf_bytes event = {wf_get_bytes(&in, len), len};
        uint8_t hash[WF_HASH_SIZE] = {0};
        if (in.failed)
            break;
        if (wf_event_header(event).redacted_by == 0)
            wf_hash_pair(chain.head, WF_HASH_SIZE, event.data, event.len, hash);
        rc = wf_event_chain_next(&chain, event, (struct wf_bytes){hash, sizeof hash}, NULL);
    }
    if (rc == WF_OK)
        rc = wf_event_chain_finish(&chain, NULL);
    WF_ASSERT((rc == WF_OK) == (chain.broken_seq == 0));
    WF_ASSERT(rc != WF_OK || (chain.n_gaps > 0) == (chain.n_redactions > 0));
    wf_event_chain_free(&chain);
    return 0;
}
