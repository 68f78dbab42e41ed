// SPDX-License-Identifier: Apache-2.0
// The state that all connections of one loop share: the list of connections with work at the end of
// the turn, the line of those that wait to be read, and the read buffers. It is made with the
// loop's first connection and freed with the last. Loop thread only, except wf_turn_acquire(),
// which may be called before the loop runs.
#ifndef WF_TLS_TURN_H
#define WF_TLS_TURN_H

#include <sys/queue.h>
#include <stdbool.h>
#include <stdint.h>
#include <uv.h>

#include "base/clock.h"
#include "base/text/line.h"

enum {
    WF_TURN_READ_SIZE = 64 * 1024,
    // A read and the record that it completes. So no whole record stays in a paused session, and loses its age.
    WF_TURN_PLAIN_SIZE = WF_TURN_READ_SIZE + 16 * 1024,
};

// An entry of the list, embedded in its connection. Not a TAILQ: an entry leaves without knowing
// whether the list of this turn or of the next holds it.
struct wf_turn_entry {
    struct wf_turn_entry *prev, *next; // NULL when not listed
    void (*run)(struct wf_turn_entry *e);
};

struct wf_turn {
    uv_loop_t *loop;
    uv_prepare_t prepare;
    uv_idle_t idle; // active while the list is not empty, so that the loop neither waits nor ends
    int handles;
    SLIST_ENTRY(wf_turn) next_turn;
    unsigned refs;
    struct wf_turn_entry head;    // head of the circular list
    struct wf_line readers;       // clients whose sockets wait to be read (conn_turns.c)
    struct wf_turn_entry reading; // listed while readers is not empty
    uint64_t read_until; // uv_hrtime() at which reading stops; 0: nothing was read in this turn
    // When the loop last began to poll its sockets, and the time before. That poll has shown all that had come.
    wf_mono_ns polling, polled;
    uint8_t cipher_in[WF_TURN_READ_SIZE]; // ciphertext from one read of a socket
    uint8_t plain_in[WF_TURN_PLAIN_SIZE]; // plaintext of that ciphertext
};

// Returns NULL if memory runs out.
struct wf_turn *wf_turn_acquire(uv_loop_t *loop);
void wf_turn_release(struct wf_turn *t);

// Makes the loop call e->run once before it waits again, however often this is called.
void wf_turn_add(struct wf_turn *t, struct wf_turn_entry *e);
void wf_turn_remove(struct wf_turn_entry *e);

#endif
