// SPDX-License-Identifier: Apache-2.0
#include "base/telemetry/tcp_stats.h"

#include <linux/tcp.h> // the C library's struct tcp_info ends before these members
#include <netinet/in.h>
#include <sys/param.h>
#include <sys/socket.h>

void wf_tcp_stats_read(int fd, struct wf_tcp_stats *out)
{
    struct tcp_info info = {0};
    (void)getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &(socklen_t){sizeof info}); // else all is 0
    *out = (struct wf_tcp_stats){
        .shortest_us = info.tcpi_min_rtt == UINT32_MAX ? 0 : info.tcpi_min_rtt,
        .usual_us = info.tcpi_rtt,
        .varies_us = info.tcpi_rttvar,
        .sent = info.tcpi_data_segs_out,
        .repeated = info.tcpi_total_retrans,
        .needless = info.tcpi_dsack_dups,
        .in_flight = info.tcpi_unacked,
        .silent_ms = MIN(info.tcpi_last_data_recv, info.tcpi_last_ack_recv),
    };
}
