// SPDX-License-Identifier: Apache-2.0
// What stands for a signed HELLO where there is no TLS: the HELLO itself, believed from anybody.
#ifndef WF_TESTS_OPEN_LETTER_H
#define WF_TESTS_OPEN_LETTER_H

#include "cluster/replication/io/link.h"
#include "cluster/replication/log/log_store.h"

// As struct wf_dialer has it.
int open_letter_read(void *ctx, const uint8_t *data, size_t len, const uint8_t **words,
                     size_t *words_len, char by[WF_NODE_NAME_MAX + 1], struct wf_err *err);

// That of this node.
void open_letter_show(struct wf_link *link, const struct wf_node_identity *by);

#endif
