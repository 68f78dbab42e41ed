// SPDX-License-Identifier: Apache-2.0
// A listener that echoes, and its clients, on one real loop.
#ifndef WF_TESTS_TLS_ECHO_H
#define WF_TESTS_TLS_ECHO_H

#include "check.h"
#include "testcert.h"
#include "net/tls/listener.h"

extern struct testcert_dir dir;
extern uv_loop_t loop;

struct world {
    struct wf_tls *server_tls, *client_tls;
    struct wf_listener *listener;
    char address[32];
    unsigned opened, closed, drained; // on the server's side
    struct wf_conn *last;
    struct wf_identity last_peer;
    struct wf_err last_err;
    char refused[256];
    struct wf_identity named; // by the refused certificate
    bool done;                // the listener's
    struct wf_conn_parcel *parcel;
    bool take; // detach what opens
    unsigned per_address_max;
};

// A client that sends a pattern and checks that it comes back.
struct client {
    struct wf_conn *conn;
    size_t to_send, sent, got;
    bool opened, closed, all;
    bool hold;      // stay open when all has come
    bool to_member; // dial as a node dials a member
    struct wf_err err;
};

void server_read(struct wf_conn *conn, void *user, const uint8_t *data, size_t len);
void server_writable(struct wf_conn *conn, void *user);
void set_done(void *ctx);
void open_world(struct world *w);
void run_until(const bool *flag);
void close_world(struct world *w);
void send_more(struct client *c);
void dial(struct client *c, struct wf_tls *t, const char *address, const char *alpn);
int set_up(void **state);
int tear_down(void **state);

#endif
