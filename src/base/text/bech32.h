// SPDX-License-Identifier: Apache-2.0
// Keys as text that people can copy. Bech32 (BIP 173) has a checksum that detects a misread letter.
// Pure.
#ifndef WF_BASE_BECH32_H
#define WF_BASE_BECH32_H

#include <stdint.h>

#include "base/result.h"

enum { WF_BECH32_BYTES = 32, WF_BECH32_PREFIX_MAX = 16, WF_BECH32_MAX = 16 + 1 + 52 + 6 + 1 };

// Writes "<prefix>1<data and checksum>" in lower case. The prefix must be in lower case, too.
void wf_bech32_write(const char *prefix, const uint8_t data[WF_BECH32_BYTES],
                     char out[WF_BECH32_MAX]);

// Reads text in upper or lower case, but not mixed. Returns INVALID_ARGUMENT if the prefix, the
// length or a letter is wrong.
int wf_bech32_read(const char *prefix, const char *text, uint8_t data[WF_BECH32_BYTES]);

#endif
