// SPDX-License-Identifier: Apache-2.0
// jansson's tree of a JSON text, in memory with a limit: "[{},{},...]" takes 71 times its size. Any
// thread.
#ifndef WF_RPC_JSON_TREE_H
#define WF_RPC_JSON_TREE_H

#include <jansson.h>

#include "base/arena.h"
#include "base/result.h"

// Parses with the flags of json_loadb(). The tree is freed with a, and must not be changed. Returns
// WF_INVALID_ARGUMENT and fills e if the text is no JSON, WF_RESOURCE_EXHAUSTED if a is full.
int wf_json_tree(const char *text, size_t len, size_t flags, struct wf_arena *a, json_t **out,
                 json_error_t *e);

#endif
