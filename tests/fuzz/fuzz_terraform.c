// SPDX-License-Identifier: Apache-2.0
// A configuration from Terraform: one byte that selects the resource type, then MessagePack. It is
// planned against itself, which must replace nothing, and the plan must be valid MessagePack.
// links: wf_terraform_plugin
#include "base/assert.h"
#include "config/terraform/lifecycle.h"
#include "config/terraform/msgpack.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct wf_tf_provider *provider(void)
{
    static struct wf_tf_provider p;
    static struct wf_schema *schema;
    if (!schema) {
        const struct wf_schema_source source = wf_schema_embedded();
        int rc = wf_schema_new(&source, &schema, NULL);
        WF_ASSERT(rc == WF_OK);
        p.catalog = wf_tf_catalog_new(schema);
    }
    return &p;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    json_auto_t *config = size > 0 ? wf_tf_decode(data + 1, size - 1) : NULL;
    if (!json_is_object(config))
        return 0;
    struct wf_tf_op op;
    wf_tf_op_begin(&op, provider());
    for (unsigned i = 0; i <= data[0]; i++)
        op.type = op.type->next ? op.type->next : op.provider->catalog->resources;
    json_auto_t *replace = json_array();
    g_autoptr(GString) bytes = g_string_new("");
    wf_tf_encode(bytes, op.type->attributes, wf_tf_plan(&op, config, config, replace));
    WF_ASSERT(json_array_size(replace) == 0 || wf_tf_has_unknown(config));
    json_auto_t *again = wf_tf_decode((const uint8_t *)bytes->str, bytes->len);
    WF_ASSERT(json_is_object(again));
    wf_tf_op_end(&op);
    return 0;
}
