// SPDX-License-Identifier: Apache-2.0
// A note of cluster/port/grapevine.h as a packet: u8 WF_RUMOR_TYPE plus its topic, u32 boot, its bytes. Pure.
#ifndef WF_PORT_RUMOR_H
#define WF_PORT_RUMOR_H

#include "base/buf.h"
#include "cluster/port/grapevine.h"

enum { WF_RUMOR_TYPE = 16, WF_RUMOR_HEAD = 1 + 4 };

struct wf_bytes wf_rumor_write(const struct wf_rumor *r, uint8_t out[WF_RUMOR_HEAD + WF_RUMOR_MAX]);
// False if it is no note. The caller fills in the member.
bool wf_rumor_read(struct wf_bytes packet, struct wf_rumor *out);

#endif
