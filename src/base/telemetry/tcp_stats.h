// SPDX-License-Identifier: Apache-2.0
// What the kernel knows about the line below a TCP connection. Any thread.
#ifndef WF_BASE_TCP_STATS_H
#define WF_BASE_TCP_STATS_H

#include <stdint.h>

struct wf_tcp_stats {
    uint32_t shortest_us; // the shortest round trip of the last minutes: the line without queues
    uint32_t usual_us;    // the smoothed round trip
    uint32_t varies_us;   // by how much round trips differ from that, on average
    // Packets with data since the connection began. All three numbers wrap around.
    uint32_t sent;
    uint32_t repeated;  // sent again
    uint32_t needless;  // sent again, and the peer had them already
    uint32_t in_flight; // packets that wait for an acknowledgement
    uint32_t silent_ms; // since the last data or acknowledgement from the peer's kernel
};

// Reads the figures of a socket. Those that the kernel does not know are 0.
void wf_tcp_stats_read(int fd, struct wf_tcp_stats *out);

#endif
