// SPDX-License-Identifier: Apache-2.0
#include "base/text/bech32.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>

#include "base/assert.h"

static const char letters[] = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";

enum { GROUPS = 52, CHECKS = 6 }; // 256 bits, five in a letter

// One step of the checksum, as BIP 173 gives it.
static uint32_t step(uint32_t sum, uint8_t value)
{
    static const uint32_t generator[] = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd,
                                         0x2a1462b3};
    uint32_t top = sum >> 25;
    sum = (sum & 0x1ffffff) << 5 ^ value;
    for (int i = 0; i < 5; i++)
        sum ^= top >> i & 1 ? generator[i] : 0;
    return sum;
}

static uint32_t checksum(const char *prefix, const uint8_t *groups, int n)
{
    uint32_t sum = 1;
    for (const char *p = prefix; *p; p++)
        sum = step(sum, (uint8_t)*p >> 5);
    sum = step(sum, 0);
    for (const char *p = prefix; *p; p++)
        sum = step(sum, *p & 31);
    for (int i = 0; i < n; i++)
        sum = step(sum, groups[i]);
    return sum;
}

void wf_bech32_write(const char *prefix, const uint8_t data[WF_BECH32_BYTES],
                     char out[WF_BECH32_MAX])
{
    uint8_t groups[GROUPS + CHECKS] = {0};
    size_t head = strlen(prefix);
    WF_ASSERT(head <= WF_BECH32_PREFIX_MAX);
    for (int bit = 0; bit < 8 * WF_BECH32_BYTES; bit++)
        groups[bit / 5] |= (data[bit / 8] >> (7 - bit % 8) & 1) << (4 - bit % 5);
    uint32_t sum = checksum(prefix, groups, GROUPS + CHECKS) ^ 1;
    for (int i = 0; i < CHECKS; i++)
        groups[GROUPS + i] = sum >> 5 * (CHECKS - 1 - i) & 31;
    memcpy(out, prefix, head);
    out[head++] = '1';
    for (int i = 0; i < GROUPS + CHECKS; i++)
        out[head++] = letters[groups[i]];
    out[head] = '\0';
}

int wf_bech32_read(const char *prefix, const char *text, uint8_t data[WF_BECH32_BYTES])
{
    uint8_t groups[GROUPS + CHECKS];
    size_t head = strlen(prefix);
    bool lower = false, upper = false;
    if (strlen(text) != head + 1 + GROUPS + CHECKS || strncasecmp(text, prefix, head) != 0 ||
        text[head] != '1')
        return WF_INVALID_ARGUMENT;
    for (const char *p = text; *p; p++) {
        lower |= islower((unsigned char)*p) != 0;
        upper |= isupper((unsigned char)*p) != 0;
    }
    for (int i = 0; i < GROUPS + CHECKS; i++) {
        const char *at = strchr(letters, tolower((unsigned char)text[head + 1 + (size_t)i]));
        if (!at)
            return WF_INVALID_ARGUMENT;
        groups[i] = (uint8_t)(at - letters);
    }
    // The last group has four bits more than the data.
    if ((lower && upper) || checksum(prefix, groups, GROUPS + CHECKS) != 1 ||
        (groups[GROUPS - 1] & 15) != 0)
        return WF_INVALID_ARGUMENT;
    memset(data, 0, WF_BECH32_BYTES);
    for (int bit = 0; bit < 8 * WF_BECH32_BYTES; bit++)
        data[bit / 8] |= (uint8_t)((groups[bit / 5] >> (4 - bit % 5) & 1) << (7 - bit % 8));
    return WF_OK;
}
