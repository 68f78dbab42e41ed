// SPDX-License-Identifier: Apache-2.0
// Datagrams on a socket of either family (wf_listener_bind_udp()). Every address is one of IPv6, with
// IPv4 mapped into it. Nothing blocks; any thread.
#ifndef WF_TLS_UDP_H
#define WF_TLS_UDP_H

#include <netinet/in.h>
#include <sys/types.h>

#include "base/buf.h"

// Parses "192.0.2.1:7411" or "[2001:db8::1]:7411". For anything else the port is 0.
struct sockaddr_in6 wf_udp_address(const char *ip_port);
// Sends a datagram, or loses it.
void wf_udp_send(int fd, const struct sockaddr_in6 *to, struct wf_bytes datagram);
// Returns the length of the next datagram, which is cut to cap bytes; -1: none waits.
ssize_t wf_udp_receive(int fd, struct sockaddr_in6 *from, uint8_t *out, size_t cap);

#endif
