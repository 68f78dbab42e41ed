// SPDX-License-Identifier: Apache-2.0
// links: wf_code
// A parser process's response for an email or an import dump. fuzz_markdown.c covers Markdown.
#include <string.h>

#include "base/assert.h"
#include "base/text/utf8.h"
#include "config/code/import_backup.h"
#include "config/code/merge/merge.h"
#include "config/code/setup_transfer.h"
#include "documents/parser/email.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static bool is_valid(const char *text)
{
    return wf_utf8_valid(text, strlen(text));
}

static struct wf_setup *empty_setup(void)
{
    static struct wf_schema *schema;
    static struct wf_setup *empty;
    const struct wf_schema_source source = wf_schema_embedded();

    if (!empty && wf_schema_new(&source, &schema, NULL) == WF_OK)
        empty = wf_setup_new(schema);
    return empty;
}

static void *read_empty_list(void *ctx, const char *method, const ProtobufCMessage *request,
                             struct wf_arena *a)
{
    (void)ctx, (void)method, (void)request;
    return wf_arena_message(a, &wf__list_teams_response__descriptor);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct wf_setup *setup = wf_setup_like(empty_setup());
    struct wf_reader r = wf_reader_of(data, size);
    Wf__SetPrimaryPagerSecretRequest **keys;
    struct wf_arena arena;
    struct wf_import_merge merge = {setup, "opsgenie", .read = read_empty_list};
    struct wf_mail m;
    struct wf_err err;
    unsigned agreeing;

    if (wf_mail_decode((struct wf_bytes){data, size}, &m))
        WF_ASSERT(is_valid(m.subject) && is_valid(m.from) && is_valid(m.address) &&
                  is_valid(m.text));
    wf_arena_init(&arena, WF_PARSER_FRAME_MAX);
    if (wf_parser_get_status(&r, &arena, &err) != WF_OK) {
        WF_ASSERT(err.code == WF_INVALID_ARGUMENT && is_valid(err.msg));
    } else if (wf_report_decode(setup, &r, &arena) &&
               wf_setup_decode(setup, &r, &arena, &agreeing)) {
        wf_import_merge(&merge);
        wf_import_backup_keys(setup, NULL, &keys);
        wf_import_merge_free(&merge);
    }
    wf_setup_free(setup);
    wf_arena_free(&arena);
    return 0;
}
