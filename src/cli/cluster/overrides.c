// SPDX-License-Identifier: Apache-2.0
#include "cli/cluster/overrides.h"

#include <glib.h>

#include "proto/fields.h"
#include "watchfire/v1/settings.pb-c.h"

void wf_cli_warn_of_overrides(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "overridden");
    g_autoptr(GString) keys = g_string_new("");
    for (struct wf_field_iter it = wf_field_values(f, response); wf_field_next(&it);)
        g_string_append_printf(keys, "%s%s", keys->len > 0 ? ", " : "", *it.text);
    if (keys->len == 0)
        return;
    g_autofree char *text = g_strdup_printf(
        "server %s overrides the cluster's settings with its own %s. To follow the cluster, remove "
        "that from the server's watchfired.yaml and send SIGHUP, or from its flags and restart it.",
        wf_field_text(response, "node"), keys->str);
    wf_cli_say(cli, "warning: ", text);
}

void wf_cli_check_overrides(struct wf_cli *cli)
{
    Wf__GetSettingsRequest request = WF__GET_SETTINGS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    if (wf_cli_look(cli, "/watchfire.v1.SettingsService/GetSettings", &request.base, &response,
                    NULL) == WF_CLIENT_OK)
        wf_cli_warn_of_overrides(cli, response);
    protobuf_c_message_free_unpacked(response, NULL);
}
