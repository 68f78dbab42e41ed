// SPDX-License-Identifier: Apache-2.0
// Which of a node's certificates ends, and how soon. Nodes tell each other, and the state has it: the numbers stay.
#ifndef WF_BASE_CERTIFICATE_END_H
#define WF_BASE_CERTIFICATE_END_H

#include <stdint.h>

enum wf_nearness { WF_ENDS_LATER, WF_ENDS_SOON, WF_ENDS_NOW };
enum { WF_NODE_CERTIFICATE, WF_CA_CERTIFICATE, WF_PUBLIC_CERTIFICATE };

// All zeros if none ends soon.
struct wf_certificate_end {
    uint32_t nearness, which;
};

#endif
