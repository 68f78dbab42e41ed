// SPDX-License-Identifier: Apache-2.0
#include "api/services/teams_app/package.h"

#include <glib.h>
#include <jansson.h>
#include <stdint.h>
#include <string.h>
#include <zlib.h>

#include "base/assert.h"
#include "base/buf.h"
#include "base/version.h"
#include "state/chat/commands/chat_verbs.h"

// From 1.25 on, an app for teams must also support shared channels, which other tenants can read.
#define MANIFEST_VERSION "1.24"

extern const uint8_t wf_teams_color_icon[], wf_teams_outline_icon[];
extern const size_t wf_teams_color_icon_size, wf_teams_outline_icon_size;

// Teams suggests at most twelve commands, of which "help" is the last.
static const char *const suggested[] = {"status", "who",  "page",    "ack",  "resolve", "snooze",
                                        "cover",  "swap", "declare", "note", "sitrep"};

static json_t *describe_command(const char *name)
{
    const struct wf_verb *v = wf_verb_find(name, WF_SCHEMA_VERSION);
    WF_ASSERT(v && v->summary && v->usage);
    return json_pack(
        "{ss so}", "title", name, "description",
        json_sprintf("%c%s: %s %s", g_ascii_toupper(*v->summary), v->summary + 1, name, v->usage));
}

static json_t *describe_bot(const char *client_id)
{
    json_t *commands = json_array();
    int failed = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(suggested); i++)
        failed |= json_array_append_new(commands, describe_command(suggested[i]));
    failed |= json_array_append_new(
        commands, json_pack("{ss ss}", "title", "help", "description", "List all commands"));
    if (failed) {
        json_decref(commands);
        return NULL;
    }
    return json_pack("{ss s[ss] s[{s[ss] so}]}", "botId", client_id, "scopes", "personal", "team",
                     "commandLists", "scopes", "personal", "team", "commands", commands);
}

// Teams refuses a version that begins with 0, and updates an app only to a higher version. The
// commands change with the schema version.
static json_t *manifest(const char *client_id, const char *site_url)
{
    // clang-format off
    return json_pack("{ss ss so ss s{ss ss ss ss} s{ss ss} s{ss ss} s{ss ss} ss s[o] s[ss] ss}",
        "$schema", "https://developer.microsoft.com/json-schemas/teams/v" MANIFEST_VERSION "/MicrosoftTeams.schema.json",
        "manifestVersion", MANIFEST_VERSION,
        "version", json_sprintf("1.%d.0", WF_SCHEMA_VERSION),
        "id", client_id,
        "developer", "name", "Watchfire", "websiteUrl", site_url, "privacyUrl", site_url,
                     "termsOfUseUrl", "https://www.apache.org/licenses/LICENSE-2.0",
        "name", "short", "Watchfire", "full", "Watchfire: on-call and incidents",
        "description", "short", "Be on call and run incidents from Teams.",
                       "full", "Acknowledge and resolve alerts, page colleagues, arrange cover and run incidents. "
                               "This app talks only to your organisation's own Watchfire servers.",
        "icons", "color", "color.png", "outline", "outline.png",
        "accentColor", "#BD320A",
        "bots", describe_bot(client_id),
        "permissions", "identity", "messageTeamMembers",
        "defaultInstallScope", "team");
    // clang-format on
}

// --- an uncompressed ZIP file -------------------------------------------------------------------

enum {
    ZIP_LOCAL_HEADER = 0x04034b50,
    ZIP_CENTRAL_HEADER = 0x02014b50,
    ZIP_END = 0x06054b50,
    ZIP_VERSION = 20,
    ZIP_FIRST_DAY = 1 << 5 | 1, // 1980-01-01
};

struct zip_file {
    const char *name;
    struct wf_bytes content;
    size_t offset; // of its local header
};

// The fields that a file's two headers share.
static void put_header_fields(struct wf_buf *b, const struct zip_file *f)
{
    wf_buf_put_le(b, ZIP_VERSION, 2);
    wf_buf_put_le(b, 0, 6); // flags, compression and time of day
    wf_buf_put_le(b, ZIP_FIRST_DAY, 2);
    wf_buf_put_le(b, crc32_z(0, f->content.data, f->content.len), 4);
    wf_buf_put_le(b, f->content.len, 4); // stored
    wf_buf_put_le(b, f->content.len, 4); // original
    wf_buf_put_le(b, strlen(f->name), 2);
    wf_buf_put_le(b, 0, 2); // no extra field
}

static void put_zip(struct wf_buf *b, struct zip_file *files, size_t n)
{
    for (struct zip_file *f = files; f < files + n; f++) {
        f->offset = b->len;
        wf_buf_put_u32(b, ZIP_LOCAL_HEADER);
        put_header_fields(b, f);
        wf_buf_puts(b, f->name);
        wf_buf_append(b, f->content.data, f->content.len);
    }
    size_t directory = b->len;
    for (const struct zip_file *f = files; f < files + n; f++) {
        wf_buf_put_u32(b, ZIP_CENTRAL_HEADER);
        wf_buf_put_le(b, ZIP_VERSION, 2);
        put_header_fields(b, f);
        wf_buf_put_le(b, 0, 4); // no comment, first disk
        wf_buf_put_le(b, 0, 6); // attributes
        wf_buf_put_le(b, f->offset, 4);
        wf_buf_puts(b, f->name);
    }
    size_t directory_size = b->len - directory;
    wf_buf_put_u32(b, ZIP_END);
    wf_buf_put_le(b, 0, 4); // disk numbers
    wf_buf_put_le(b, n, 2); // on this disk
    wf_buf_put_le(b, n, 2); // in all
    wf_buf_put_le(b, directory_size, 4);
    wf_buf_put_le(b, directory, 4);
    wf_buf_put_le(b, 0, 2); // no comment
}

bool wf_teams_package(struct wf_buf *out, const char *client_id, const char *site_url)
{
    json_auto_t *json = manifest(client_id, site_url ? site_url : "https://localhost");
    char text[WF_TEAMS_PACKAGE_MAX / 4];
    size_t len = json ? json_dumpb(json, text, sizeof text, JSON_INDENT(2)) : 0;
    if (len == 0 || len > sizeof text)
        return false;
    struct zip_file files[] = {
        {.name = "manifest.json", .content = {(const uint8_t *)text, len}},
        {.name = "color.png", .content = {wf_teams_color_icon, wf_teams_color_icon_size}},
        {.name = "outline.png", .content = {wf_teams_outline_icon, wf_teams_outline_icon_size}},
    };
    put_zip(out, files, G_N_ELEMENTS(files));
    return !out->failed;
}
