// SPDX-License-Identifier: Apache-2.0
// watchfire cluster rotate-key and key-status. The nodes do the rotation, and the CLI only watches it.
#include <glib.h>

#include "base/limits/keys.h"
#include "cli/cluster/runs.h"
#include "cli/core/cli.h"
#include "watchfire/v1/encryption.pb-c.h"

#define GET_KEY_ROTATION "/watchfire.v1.EncryptionService/GetKeyRotation"
enum { POLL_US = 250000, COMMAND_MAX = 4096 };

typedef Wf__GetKeyRotationResponse rotation;

static void show_secrets(struct wf_cli *cli, const rotation *r, bool unreadable, const char *title)
{
    for (size_t i = 0; i < r->n_secrets; i++) {
        if ((r->secrets[i]->unreadable != 0) != unreadable)
            continue;
        if (title) {
            fputc('\n', cli->out);
            wf_cli_line(cli, title, &r->base);
        }
        title = NULL;
        WF_SCOPED_BUF(line, COMMAND_MAX);
        wf_buf_puts(&line, r->secrets[i]->command);
        for (size_t at = 0; at < line.len; at++) // a node's text must not control the terminal
            line.data[at] = g_ascii_isprint(line.data[at]) ? line.data[at] : '?';
        fprintf(cli->out, "  %s\n", wf_buf_text(&line));
    }
}

static const char *describe(const rotation *r)
{
    switch (r->phase) {
    case WF__KEY_ROTATION_PHASE__DISTRIBUTING:
        return "The members are storing the new encryption key";
    case WF__KEY_ROTATION_PHASE__REENCRYPTING:
        return "Re-encrypting the stored secrets with the new key";
    case WF__KEY_ROTATION_PHASE__FINISHED:
        return "The encryption key was rotated; its fingerprint is {fingerprint}";
    default:
        return "The encryption key was never rotated";
    }
}

int wf_cli_show_key_status(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const rotation *r = (const void *)response;
    if (!wf_cli_for_people(cli))
        return wf_cli_show(cli, response);
    wf_cli_line(cli, describe(r), response);
    if (r->n_members_without_key > 0)
        wf_cli_line(
            cli, "Not stored yet on {members_without_key}: a member fetches the key when it runs",
            response);
    if (r->phase == WF__KEY_ROTATION_PHASE__FINISHED)
        wf_cli_line(
            cli,
            "Backups with a recovery bundle include the new key. Otherwise, keep a copy of "
            "the file keyring from a server's data directory (docs/operate/backups.md).\n"
            "If a removed server had the CA key, its files still give admin access: run "
            "`watchfire ca add`, then `watchfire ca drop` (docs/operate/encryption-key.md).",
            response);
    show_secrets(cli, r, true, "No server can decrypt these secrets. Set them again:");
    show_secrets(cli, r, false,
                 "A removed server's files still have these secrets. If the files left your "
                 "control, change each secret at its vendor, and set the new value:");
    return WF_CLI_EXIT_OK;
}

static int give_up(struct wf_cli *cli)
{
    struct wf_client_error err = {.size = sizeof err, .code = WF_CLIENT_DEADLINE_EXCEEDED};
    g_strlcpy(err.message,
              "the rotation makes no progress. It continues when a majority of the voters can "
              "store the key: check their logs, and `watchfire cluster key-status`",
              sizeof err.message);
    return wf_cli_report_call(cli, &err, NULL);
}

// A rotation that somebody started later is just as good.
static int await_end(struct wf_cli *cli, const ProtobufCMessage *started)
{
    Wf__GetKeyRotationRequest request = WF__GET_KEY_ROTATION_REQUEST__INIT;
    wf_mono_ns patience = ((wf_mono_ns)WF_KEY_WAIT_MS + cli->config.timeout_ms) * 1000000;
    wf_mono_ns moved = wf_clock_mono_ns();
    rotation seen = WF__GET_KEY_ROTATION_RESPONSE__INIT;
    int code = -1;
    (void)started;
    for (; code < 0; g_usleep(code < 0 ? POLL_US : 0)) {
        ProtobufCMessage *response = NULL;
        int result =
            wf_cli_call_unless(cli, GET_KEY_ROTATION, &request.base, &response, WF_WHY_NONE);
        if (!response) {
            wf_cli_say(cli, "watchfire: ",
                       "the rotation has started, and continues when the cluster has a quorum: "
                       "follow it with `watchfire cluster key-status`");
            return result;
        }
        const rotation *r = (const void *)response;
        if (r->phase != seen.phase || r->values_left != seen.values_left)
            moved = wf_clock_mono_ns();
        if (r->phase == WF__KEY_ROTATION_PHASE__FINISHED)
            code = wf_cli_show_key_status(cli, response);
        else if (wf_clock_mono_ns() - moved > patience)
            code = give_up(cli);
        else if (r->phase != seen.phase && cli->printer.format == WF_PRINT_HUMAN)
            wf_cli_aside(cli, "%s", describe(r));
        seen.phase = r->phase;
        seen.values_left = r->values_left;
        protobuf_c_message_free_unpacked(response, NULL);
    }
    return code;
}

int wf_cli_run_rotate_key(struct wf_cli *cli)
{
    return wf_cli_args_get(&cli->args, "no-wait") ? wf_cli_default_run(cli)
                                                  : wf_cli_run_shown(cli, await_end);
}
