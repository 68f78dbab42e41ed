// SPDX-License-Identifier: Apache-2.0
#include "open_letter.h"

#include <string.h>

#include "cluster/replication/transport/hello.h"

int open_letter_read(void *ctx, const uint8_t *data, size_t len, const uint8_t **words,
                     size_t *words_len, char by[WF_NODE_NAME_MAX + 1], struct wf_err *err)
{
    struct wf_msg m;
    (void)ctx;
    int rc = wf_msg_decode(&m, (struct wf_bytes){data, len}, err);
    if (rc != WF_OK)
        return rc;
    bool hello = m.kind == WF_MSG_HELLO;
    if (hello)
        strcpy(by, m.hello.name);
    wf_msg_free(&m);
    *words = data;
    *words_len = len;
    return hello ? WF_OK : wf_fail(err, WF_PERMISSION_DENIED, "this is no HELLO");
}

void open_letter_show(struct wf_link *link, const struct wf_node_identity *by)
{
    struct wf_msg hello;
    struct wf_buf words;
    wf_hello_make(&hello, by, "here:1", 0);
    wf_buf_init(&words, WF_SIGNED_MAX);
    if (wf_msg_encode(&hello, &words) == WF_OK)
        wf_hello_show(link, (struct wf_bytes){words.data, words.len});
    wf_buf_free(&words);
}
