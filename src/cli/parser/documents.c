// SPDX-License-Identifier: Apache-2.0
#include "cli/parser/documents.h"

#include <gmime/gmime.h>
#include <time.h>
#define ZLIB_CONST
#include <zlib.h>

#include "base/assert.h"
#include "base/hash.h"
#include "cli/event/mail.h"
#include "cli/parser/sandbox.h"
#include "config/code/import.h"
#include "config/code/import_backup.h"
#include "config/code/setup_transfer.h"
#include "documents/commonmark/render.h"
#include "documents/holidays/file.h"
#include "domain/pager/time/dates.h"
#include "proto/wire.h"

enum { GZIP_WINDOW = 16 + MAX_WBITS };

static void parse_markdown(struct wf_reader request, struct wf_arena *a, struct wf_buf *response)
{
    (void)a;
    wf_commonmark_render((const char *)request.p, response);
}

static void prepare_email(void)
{
    wf_sandbox_load_charsets();
    g_mime_init();
}

static void parse_email(struct wf_reader request, struct wf_arena *a, struct wf_buf *response)
{
    struct wf_mail *mail = wf_arena_alloc(a, sizeof *mail);
    bool with_body = wf_get_u8(&request);

    (with_body ? wf_mail_read : wf_mail_read_headers)((struct wf_bytes){request.p, request.left},
                                                      mail);
    wf_mail_encode(mail, response);
}

// Stops before the hard limit, so that the refusal can name the event.
static bool is_nearly_out_of_time(void *unused)
{
    (void)unused;
    return clock() / (CLOCKS_PER_SEC / 1000) >
           wf_document_limits(WF_DOCUMENT_HOLIDAYS).cpu_ms * 9 / 10;
}

static void parse_holidays(struct wf_reader request, struct wf_arena *a, struct wf_buf *response)
{
    wf_unix_ms now = (wf_unix_ms)wf_get_u64(&request);
    const Wf__ParseHolidaysRequest *q =
        wf_arena_unpack(a, &wf__parse_holidays_request__descriptor, request.left, request.p);
    const struct wf_holidays_limit limit = {is_nearly_out_of_time, NULL};
    Wf__ParseHolidaysResponse found;
    struct wf_err err;

    WF_ASSERT(q);
    int rc = wf_holidays_read(q, now / WF_DAY_MS, limit, a, &found, &err);
    wf_parser_put_status(response, rc == WF_OK ? NULL : &err);
    if (rc == WF_OK)
        wf_wire_pack(response, &found.base);
}

static void prepare_import(void)
{
    uint8_t hash[WF_HASH_SIZE];

    wf_sandbox_load_time_zones();
    wf_hash_pair("", 0, "", 0, hash); // OpenSSL loads its configuration and providers
}

static int decompress(ProtobufCBinaryData gzip, struct wf_arena *a, struct wf_bytes *out,
                      struct wf_err *err)
{
    uint8_t *dump = wf_arena_alloc(a, WF_IMPORT_DUMP_MAX);
    z_stream z = {.next_in = gzip.data,
                  .avail_in = (uInt)gzip.len,
                  .next_out = dump,
                  .avail_out = WF_IMPORT_DUMP_MAX};
    bool complete = inflateInit2(&z, GZIP_WINDOW) == Z_OK &&
                    inflate(&z, Z_FINISH) == Z_STREAM_END && z.avail_in == 0;

    *out = (struct wf_bytes){dump, z.total_out};
    inflateEnd(&z);
    if (complete)
        return WF_OK;
    if (out->len == WF_IMPORT_DUMP_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "dump: a server imports at most 8 MiB: use the command line, as the "
                              "migration guide describes");
    return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_MALFORMED,
                          "dump: must be compressed with gzip");
}

static void parse_import(struct wf_reader request, struct wf_arena *a, struct wf_buf *response)
{
    wf_unix_ms now = (wf_unix_ms)wf_get_u64(&request);
    const Wf__PreviewImportRequest *q =
        wf_arena_unpack(a, &wf__preview_import_request__descriptor, request.left, request.p);
    const struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *schema = NULL;
    struct wf_bytes dump;
    unsigned agreeing = 0;
    struct wf_err err;

    int rc = wf_schema_new(&source, &schema, &err);
    WF_ASSERT(q && rc == WF_OK);
    struct wf_setup *setup = wf_setup_new(schema);
    setup->import_max = WF_IMPORT_RESOURCES_MAX;
    rc = decompress(q->dump, a, &dump, &err);
    if (rc == WF_OK)
        rc = wf_import(setup, q->pager, dump, now, &agreeing, &err);
    if (rc == WF_OK && q->backup)
        rc = wf_import_backup(setup, q->pager, &err);
    wf_parser_put_status(response, rc == WF_OK ? NULL : &err);
    if (rc == WF_OK) {
        wf_report_encode(setup, response);
        wf_setup_encode(setup, agreeing, response);
    }
    wf_setup_free(setup);
    wf_schema_free(schema);
}

const struct wf_document_parser wf_document_parsers[WF_DOCUMENT_KINDS] = {
    [WF_DOCUMENT_MARKDOWN] = {NULL, parse_markdown},
    [WF_DOCUMENT_EMAIL] = {prepare_email, parse_email},
    [WF_DOCUMENT_HOLIDAYS] = {wf_sandbox_load_charsets, parse_holidays},
    [WF_DOCUMENT_IMPORT] = {prepare_import, parse_import},
};
