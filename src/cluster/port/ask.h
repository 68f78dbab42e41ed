// SPDX-License-Identifier: Apache-2.0
// One request to the cluster: to carry out a command, or for a read index. It is sent through a
// port (cluster/port/port.h), and answered on the thread that sent it.
#ifndef WF_PORT_ASK_H
#define WF_PORT_ASK_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "base/result.h"
#include "base/work/work.h"
#include "proto/command.h"

enum wf_ask_kind {
    WF_ASK_COMMAND, // -> index, result
    WF_ASK_READ,    // -> index: a state that has applied it has all that was acknowledged before
    WF_ASK_NODE,    // about the node itself: part of a struct wf_node_ask (api/core/node_ask.h)
};

enum { WF_ASK_INLINE = 128 }; // larger results need an allocation; a note's result has 20 bytes

struct wf_ask {
    enum wf_ask_kind kind;
    // Called exactly once, later, on the asking thread. Frees the ask.
    void (*done)(struct wf_ask *ask);
    void *user;              // the caller's data
    struct wf_bytes command; // packed; stored behind the struct
    bool own;                // a command about the cluster, accepted even if disks are short
    bool may_be_long;        // the command's limit is WF_LONG_COMMAND_MAX
    bool release;            // gives something back, and is never refused

    // The answer. err is NULL on success. err and result are freed with the ask.
    const struct wf_err *err;
    uint64_t index;
    struct wf_bytes result; // a packed Result (internal/v1/command.proto)
    bool unsynced;          // from the spool: the disk has not taken it

    // For the port only.
    STAILQ_ENTRY(wf_ask) others;
    struct wf_port *port;
    struct wf_work work; // done() continues it
    uint8_t inline_result[WF_ASK_INLINE];
};

// Create an ask. Return NULL if out of memory.
struct wf_ask *wf_ask_command(const struct wf_command *c, void (*done)(struct wf_ask *),
                              void *user);
struct wf_ask *wf_ask_read(void (*done)(struct wf_ask *), void *user);
void wf_ask_free(struct wf_ask *ask);

// Takes the answer off an ask, so that it can be sent again.
void wf_ask_clear(struct wf_ask *ask);

// For whoever answers: copy an error or a result into the ask. If memory runs out, the ask's error
// becomes UNKNOWN_OUTCOME.
void wf_ask_set_err(struct wf_ask *ask, const struct wf_err *err);
void wf_ask_set_result(struct wf_ask *ask, struct wf_bytes result);

#endif
