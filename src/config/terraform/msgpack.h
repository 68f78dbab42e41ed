// SPDX-License-Identifier: Apache-2.0
// Values (config/terraform/value.h) in MessagePack, as the plugin protocol carries them. Any thread.
#ifndef WF_TERRAFORM_MSGPACK_H
#define WF_TERRAFORM_MSGPACK_H

#include "config/terraform/catalog.h"

// Returns a new value, or NULL if the bytes are malformed.
json_t *wf_tf_decode(const uint8_t *data, size_t len);

// Appends an object with exactly these attributes. NULL is written as null.
void wf_tf_encode(GString *out, const struct wf_tf_attribute *attributes, const json_t *object);

#endif
