// SPDX-License-Identifier: Apache-2.0
// A member's list of the keys that it has believed. What decodes must encode to the same bytes again, and
// whoever takes it over loses none of its times, and none of his own.
// links: wf_replication
#include <string.h>

#include "base/assert.h"
#include "cluster/replication/log/source_list.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void check_bytes(const struct wf_source_list *l, const uint8_t *data, size_t size)
{
    struct wf_source_list back;
    WF_SCOPED_BUF(again, WF_SOURCE_LIST_BYTES);

    wf_source_list_pack(l, &again);
    WF_ASSERT(!again.failed && wf_source_list_unpack(&back, again.data, again.len));
    WF_ASSERT(!data || (again.len == size && memcmp(again.data, data, size) == 0));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct wf_node_key sender = {"syd-1", "a1", 5};
    struct wf_source_list theirs, ours = {0};

    if (size == 0 || !wf_source_list_unpack(&theirs, data, size))
        return 0;
    check_bytes(&theirs, data, size);
    for (wf_unix_ms i = 1; i < WF_SOURCES_MAX - 2; i++)
        (void)wf_source_note(&ours, &(struct wf_node_key){"fra-1", "b2", i}, i);
    (void)wf_source_note(&ours, &sender, 100);
    (void)wf_source_inherit(&ours, &theirs);
    WF_ASSERT(wf_source_time(&ours, &sender) >= 100 && ours.forgotten >= theirs.forgotten);
    for (const struct wf_source *s = theirs.all; s < theirs.all + theirs.n; s++)
        WF_ASSERT(wf_source_time(&ours, &s->key) >= s->at);
    check_bytes(&ours, NULL, 0);
    return 0;
}
