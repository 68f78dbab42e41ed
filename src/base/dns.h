// SPDX-License-Identifier: Apache-2.0
// Settings of the C library's resolver.
#ifndef WF_BASE_DNS_H
#define WF_BASE_DNS_H

// Makes every lookup of this process try the next name server after one second. The default of
// five seconds is longer than our connect timeouts. Options in RES_OPTIONS take precedence.
// It changes the environment: call it before any thread starts, and never from the client library.
void wf_dns_fail_over_quickly(void);

#endif
