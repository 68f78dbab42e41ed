// SPDX-License-Identifier: Apache-2.0
// The set of addresses at which members of our cluster are: the addresses that we dial, and those
// from which members have dialled us. A node's certificate alone does not add an address, because
// it stays valid after the node was removed. An address proves nothing; it only decides who goes
// first when many clients want to connect. There is one set for the process, because one thread
// dials and others accept. Any thread.
#ifndef WF_TLS_NEIGHBOURS_H
#define WF_TLS_NEIGHBOURS_H

#include <stdbool.h>
#include <stdint.h>

// For wf_per_address_meet(). Above WF_NEIGHBOURS_MAX the oldest address is forgotten.
void wf_neighbours_add(uint64_t key);
bool wf_neighbours_has(uint64_t key);

#endif
