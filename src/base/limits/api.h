// SPDX-License-Identifier: Apache-2.0
// Limits of the API workers: connections, requests and queues.
#ifndef WF_BASE_LIMITS_API_H
#define WF_BASE_LIMITS_API_H

#define WF_CONNECTIONS_MAX 20000 // sockets of one node: 39 KB each when idle
// Connections from one address, if the configuration sets no other limit. This is a quarter of all,
// so one client cannot take all, and more than an office behind one address needs.
#define WF_CONNECTIONS_PER_ADDRESS 5000
// Pause after a failed accept, mostly caused by a lack of file descriptors. Long enough for other
// connections to proceed, short enough for waiting clients.
#define WF_ACCEPT_PAUSE_MS 100
// TLS handshakes begun in one turn of the loop, about five milliseconds of work, so that a flood of
// new connections does not starve existing ones. Handshakes that wait for the peer do not count.
#define WF_HANDSHAKES_TURN 16
// Timeout for the client's greeting, and again for the handshake once its turn has come.
#define WF_HANDSHAKE_MS 10000
// Bytes of each list in a client's TLS greeting. As decoded names, that is as much memory as an idle
// connection takes.
#define WF_HELLO_LIST_MAX 1024
// Bytes that a client may send before its handshake is done: two greetings, and a chain of certificates.
#define WF_HANDSHAKE_BYTES (16 * 1024)
// Greetings of several TLS records that a node waits for at once. OpenSSL sets aside what each one
// announces, up to 128 KB. Usual clients greet in one record.
#define WF_SPLIT_HELLOS_MAX 32
// Resident MiB above which a node sheds connections: WF_CONNECTIONS_MAX idle ones, and a large state.
#define WF_MEMORY_MIB 1024
#define WF_SHED_KEPT  4 // connections that each address keeps even then: a person's, or a proxy's
#define WF_SHED_MS    10000 // so long after that, crowds may come back
// File descriptors that clients never get: for the log, images, other nodes and providers.
#define WF_DESCRIPTORS_KEPT 512
// Time for reading from clients in one turn of the loop: about five hundred requests. Connections
// that are not read by then wait in a queue in which addresses take turns. So a client with one
// request waits this long, not for thousands of requests of others.
#define WF_READING_MS 10
// Time for answering the reads that shared a read index. Those that are left need another round
// trip, so this is more than WF_CALLS_AT_WORK common reads take.
#define WF_ANSWERING_MS 50
// A connection that has sent less than this is read before the others of its address: one or two
// calls with a token.
#define WF_READING_FEW 2048
// Addresses of other nodes that are remembered, so that links between nodes do not wait behind
// unknown clients: two for each member, and their /64s.
#define WF_NEIGHBOURS_MAX 128
// Extra connections beyond the two limits above, for links from other nodes only.
#define WF_CONNECTIONS_RESERVED 64
#define WF_DIAL_MS              5000 // resolve, connect, handshake: many round trips of a long link
// If an address of a name has not connected after this time, the next one is tried in parallel (RFC 8305).
#define WF_DIAL_NEXT_MS 250
// If a node has not connected after this time, a client dials the next one in parallel: two round
// trips of the farthest caller, and the handshake of a busy node.
#define WF_DIAL_NODE_MS 500
// An outgoing connection ends if its data stays unacknowledged for this long. TCP alone retries for
// a quarter of an hour, at growing intervals: after a cut of 20 s a link stays silent for 20 s
// more. The limit leaves time for retransmissions on a link with heavy loss, and for TCP to detect,
// in four to nine seconds, a hop that drops large packets.
#define WF_UNCONFIRMED_MS 10000
#define WF_LINGER_MS      1000 // reading on after our last byte, so that no reset overtakes it
// `watchfire init` dates certificates this far ahead and ends when they are valid. A revocation of
// all certificates of a name compares dates in full seconds. A certificate made right after the
// revocation must be valid, even if a clock is a second behind.
#define WF_CERTIFICATE_AHEAD_S 2
#define WF_TICKET_MS           (3600 * 1000LL) // a session ticket lives this long, its key twice
#define WF_TLS_QUEUE_HIGH      (256 * 1024) // queued on one connection before producers must wait
// Bytes queued on one connection at most: more than WF_PEER_QUEUE_MAX and one connection's answers together.
#define WF_TLS_QUEUE_MAX (16 * 1024 * 1024)
#define WF_STREAMS_MAX   128           // concurrent HTTP/2 streams of one connection
#define WF_STREAM_WINDOW (256 * 1024)  // request bytes in flight on one HTTP/2 stream
#define WF_CONN_WINDOW   (1024 * 1024) // the same on all streams of a connection
// Request and response bytes held for one connection. Beyond this, new streams are refused (clients
// may retry them), and so are large answers.
#define WF_CONN_BUFFERED_MAX (4 * 1024 * 1024)
// Response bytes that clients have not read yet, over all connections of one front. One address may
// hold at most as much as is left for the others (base/budget.h). Those that hold little share half as
// much again.
#define WF_RESPONSE_BYTES_MAX (128 * 1024 * 1024)
// Memory of a stream, counted in addition to its bytes while an HTTP/2 client has not read the answer.
#define WF_ANSWER_COST    (4 * 1024)
#define WF_RESPONSE_SMALL 1024 // errors up to this size are sent regardless of the limits
// Bytes per millisecond that a client must send or read once the base time below has passed: a
// phone with a poor signal. A node holds 1 MiB for such a client for at most five minutes.
#define WF_SLOWEST            4
#define WF_RESPONSE_BODY_MS   30000 // to read a body; WF_SLOWEST adds time for long ones
#define WF_RESPONSE_QUEUE_MAX (16 * 1024 * 1024) // bytes of one response not yet sent on
#define WF_RESPONSE_QUEUE_LOW (16 * 1024)        // at this level the handler is asked for more
#define WF_RESET_BURST        500  // RST_STREAM frames a client may send at once (rapid reset) ...
#define WF_RESET_RATE         50   // ... and per second
#define WF_CONTROL_BURST      1000 // the same for frames that carry no request, such as PING
#define WF_CONTROL_RATE       100
#define WF_PING_MIN_MS        10000 // data-free pings at shorter intervals are strikes
#define WF_PING_STRIKES       3
#define WF_KEEPALIVE_MS       30000 // silence before a connection with open calls is pinged
#define WF_KEEPALIVE_WAIT_MS  20000 // timeout for the answer to that ping
// The same for our clients, which detect a dead server sooner. Above WF_PING_MIN_MS, so these pings
// are no strikes.
#define WF_CLIENT_PING_MS      15000
#define WF_CLIENT_PING_WAIT_MS 10000
#define WF_IDLE_MS             300000 // then an HTTP/2 connection without streams is closed
// A connection of this age is drained. The client connects again, which spreads clients over nodes
// that joined later. A connection ends earlier if the client's certificate expires.
#define WF_CONNECTION_AGE_MS 3600000
// Calls still running on a drained connection are cut after this time: long enough for a backup of
// the largest state over a slow line.
#define WF_CONNECTION_GRACE_MS 3600000
#define WF_H1_IDLE_MS          75000 // what browsers expect between two HTTP/1.1 requests
#define WF_REQUEST_HEAD_MS     10000 // from a request's first byte to the end of its header fields
#define WF_REQUEST_BODY_MS     30000 // base time for a body; WF_SLOWEST adds time for long ones
#define WF_HEADERS_MAX         (16 * 1024)          // one header list, counted as in RFC 9113 6.5.2
#define WF_HEADERS_MEMORY      (8 * WF_HEADERS_MAX) // of a list, its index, and trailers
#define WF_MESSAGE_MAX         (1024 * 1024)        // one request message
#define WF_JSON_MAX            (256 * 1024) // a JSON body; parsing takes 16 to 71 times its size
#define WF_JSON_DEPTH_MAX      32
#define WF_JSON_MEMORY_MAX     (8 * 1024 * 1024)  // jansson's tree of one body while it is parsed
#define WF_CALL_MEMORY_MAX     (16 * 1024 * 1024) // a decoded request; may be 50 times its size
// The same for the request of a stream, which is kept as long as that lasts. It has a name or two.
#define WF_STREAM_REQUEST_MAX (16 * 1024)
// Bytes of incomplete requests, over all calls of one front. One address may hold at most as much
// as is left for the others (base/budget.h). Those that hold little share half as much again.
#define WF_REQUEST_BYTES_MAX   (64 * 1024 * 1024)
#define WF_CALL_COST           (6 * 1024)         // memory of a call whose request is incomplete
#define WF_RESPONSE_MAX        (4 * 1024 * 1024)  // gRPC clients take no larger message by default
#define WF_STREAM_QUEUE_MAX    (256 * 1024)       // bytes queued to one slow reader of a stream
#define WF_DEADLINE_MAX_MS     (10 * 60 * 1000LL) // a unary call's deadline is cut to this
#define WF_DEADLINE_DEFAULT_MS 30000LL
#define WF_HEALTH_SERVICES_MAX 64   // service names that grpc.health.v1 answers for
#define WF_SUBSCRIBERS_MAX     4096 // watch streams of one node
// Calls of one front in progress, weighted as changes. Further calls wait, and callers take turns.
// A caller with one call waits for at most this many calls of others: about thirty milliseconds of
// full load. This is twice what keeps a cluster in one region busy, and enough for 6,000 changes
// per second at each node if a majority is 150 ms away.
#define WF_CALLS_AT_WORK 1024
// Of these, changes of schedules. Each works out up to WF_HANDOVERS_MAX shifts on the consensus
// thread of every node, and people make a few in a day.
#define WF_SHIFT_CHANGES_AT_WORK 2
// Of all changes but notes, new alerts and vitals. A thousand that take 30 ms each would be one entry.
#define WF_CHANGES_AT_WORK 32
// Of firings by TriggerAlert. Each reads, writes and answers with an alert, which may have 64 KiB.
#define WF_FIRINGS_AT_WORK 128
// Calls that wait for their turn. One caller may have at most as many as are left for the others. A
// request that takes much memory counts as several, one for each WF_CALL_COST.
#define WF_CALLS_WAITING 65536
// Searches that wait at one front. One runs at a time, because it takes a thread of the pool that
// images and backups need, too. More would wait past their deadline.
#define WF_SEARCHES_MAX 32
// Timeout of a search for the index, and again for its hits, because a person waits at a screen. A
// search for words that occur in millions of events takes a tenth of this.
#define WF_SEARCH_MS 1000
// Of the state's write-ahead log, before searches, reports and checks of the chain give way. Without them it stays near 64 MiB.
#define WF_WAL_BYTES (80 * 1024 * 1024)
// A node that has received nothing new from the cluster for this long ends its watches, so that
// clients continue at another node. So they see a hand-off within seconds, whichever region is
// down. An election takes less time; if it takes more, the clients only open their watches again.
#define WF_WATCH_AGE_MS 5000
// An idle watch sends a sign of life at this interval. A client considers its node lost after three
// intervals. 4096 watches of a node cost at most a thousand small messages a second.
#define WF_WATCH_ALIVE_MS 5000
// Callers unknown to a follower that one front looks up again per second, after it has caught up
// with the leader. This covers all tokens made in a second many times over, and keeps a flood of
// wrong tokens from loading the cluster.
#define WF_SECOND_LOOKS 200
#define WF_DRAIN_MS     10000 // time for running calls to finish when a node stops

#endif
