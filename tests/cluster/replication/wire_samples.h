// SPDX-License-Identifier: Apache-2.0
// One message of every kind with every field set, for the tests of the wire format and of the
// links.
#ifndef WF_TESTS_WIRE_SAMPLES_H
#define WF_TESTS_WIRE_SAMPLES_H

#include "cluster/replication/transport/wire.h"

enum { WIRE_SAMPLES = 25, WIRE_SAMPLES_OF_TWINS = 2 }; // the last ones are for a second connection

// The i-th message, 0 <= i < WIRE_SAMPLES. Its bytes and arrays are static.
void wire_sample(unsigned i, struct wf_msg *out);

#endif
