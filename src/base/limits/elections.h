// SPDX-License-Identifier: Apache-2.0
// Raft's default timers, for a WAN across continents.
#ifndef WF_BASE_LIMITS_ELECTIONS_H
#define WF_BASE_LIMITS_ELECTIONS_H

// 10 to 20 times the one-way delay, as in the Raft dissertation, chapter 9.
#define WF_ELECTION_TIMEOUT_MS 1000
#define WF_HEARTBEAT_MS        100

#endif
