// SPDX-License-Identifier: Apache-2.0
// Recognises a refusal for capacity by its text, where a vendor uses the same status code for
// permanent errors. Pure function, any thread.
#ifndef WF_NOTIFY_CAPACITY_H
#define WF_NOTIFY_CAPACITY_H

#include <stdbool.h>
#include <stddef.h>

// True for texts such as "User channel limit exceeded D1". The text may be any bytes.
bool wf_is_capacity_text(const void *text, size_t length);

#endif
