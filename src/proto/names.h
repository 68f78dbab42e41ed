// SPDX-License-Identifier: Apache-2.0
// Names as people write them: "MAJOR" for INCIDENT_STATE_MAJOR, "INC-42" for incident 42. Pure
// functions, any thread.
#ifndef WF_PROTO_NAMES_H
#define WF_PROTO_NAMES_H

#include <protobuf-c/protobuf-c.h>
#include <stdint.h>

// Returns the value's name without the enum's prefix, or "UNKNOWN". The text is static.
const char *wf_enum_name(const ProtobufCEnumDescriptor *e, int value);

// Returns the value with that name, or -1. The prefix is optional, case does not matter, and "-"
// equals "_".
int wf_enum_value(const ProtobufCEnumDescriptor *e, const char *name);

// Returns 42 for "INC-42" with the prefix "INC-". Returns 0 for other texts, also for leading
// zeros.
uint64_t wf_id_number(const char *prefix, const char *id);

enum { WF_ID_SIZE = 48 }; // a prefix of up to 27 bytes, 20 digits and a NUL

// Returns "INC-42" for 42 with the prefix "INC-". The text is somewhere in out.
const char *wf_id_text(const char *prefix, uint64_t n, char out[WF_ID_SIZE]);

#endif
