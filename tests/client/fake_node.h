// SPDX-License-Identifier: Apache-2.0
// A node that answers as a test tells it to: the real TLS listener, HTTP and RPC on a thread and
// port of its own. Everything that fails here aborts the test.
#ifndef WF_TESTS_FAKE_NODE_H
#define WF_TESTS_FAKE_NODE_H

#include "net/http/routes.h"
#include "net/rpc/call.h"
#include "testcert.h"

struct fake_node;

// Calls of the services that tests need go to fn, on the node's thread. certs holds a CA "ca" and a leaf
// "node".
struct fake_node *fake_node_start(const struct testcert_dir *certs,
                                  void (*fn)(void *ctx, struct wf_call *call), void *ctx);

// Wait until no node is in its fn. What either side has written before, the other one sees after: a
// test calls it before and after a client's calls, if both use the same variables.
void fake_node_meet(void);

// "127.0.0.1:PORT".
const char *fake_node_address(const struct fake_node *n);

// Close the port and break every connection, as a kill does; joins the thread. Calls that fn still
// holds must have been let go.
void fake_node_stop(struct fake_node *n);

// Have run(ctx) called on the node's thread, soon, and wait for it.
void fake_node_do(struct fake_node *n, void (*run)(void *ctx), void *ctx);

// Serve this route, too, whose function gets the node's ctx. Before the first connection.
void fake_node_route(struct fake_node *n, const struct wf_http_route *route);

// Connections grow so old from now on. Before the first one.
void fake_node_age(struct fake_node *n, unsigned ms);

// A CA "ca", a leaf "node" of cluster acme and a leaf "user" (ricardo).
struct testcert_dir fake_node_certs(void);

#endif
