// SPDX-License-Identifier: Apache-2.0
#include "cli/parser/serve.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/parser/documents.h"
#include "cli/parser/sandbox.h"

static bool write_all(const uint8_t *data, size_t len)
{
    for (ssize_t n; len > 0; data += n, len -= (size_t)n) {
        n = write(STDIN_FILENO, data, len);
        if (n <= 0)
            return false;
    }
    return true;
}

static bool send_frame(const void *data, size_t len)
{
    uint8_t head[sizeof(uint32_t)];

    wf_put_le(head, len, sizeof head);
    return write_all(head, sizeof head) && write_all(data, len);
}

static bool answer_request(enum wf_document_kind kind, struct wf_arena *a)
{
    const struct wf_document_limits limits = wf_document_limits(kind);
    WF_SCOPED_BUF(response, WF_PARSER_FRAME_MAX);
    uint8_t head[sizeof(uint32_t)];

    if (fread(head, sizeof head, 1, stdin) != 1)
        return false;
    struct wf_reader r = wf_reader_of(head, sizeof head);
    size_t len = wf_get_u32(&r);
    uint8_t *request = len <= WF_PARSER_FRAME_MAX ? wf_arena_calloc(a, len + 1, 1) : NULL;
    if (!request || fread(request, 1, len, stdin) != len || !wf_sandbox_start_timer(limits.cpu_ms))
        return false;
    wf_document_parsers[kind].parse(wf_reader_of(request, len), a, &response);
    return !response.failed && !wf_sandbox_was_short_of_memory(limits) &&
           send_frame(response.data, response.len);
}

static int serve(enum wf_document_kind kind)
{
    struct wf_arena arena;

    if (wf_document_parsers[kind].prepare)
        wf_document_parsers[kind].prepare();
    if (!wf_sandbox_limit(wf_document_limits(kind)))
        return EXIT_FAILURE;
    const char *greeting = wf_sandbox_confine() ? WF_PARSER_CONFINED : WF_PARSER_UNCONFINED;
    if (!send_frame(greeting, strlen(greeting)))
        return EXIT_FAILURE;
    wf_arena_init_sure(&arena);
    while (answer_request(kind, &arena))
        wf_arena_reset(&arena);
    wf_arena_free(&arena);
    return feof(stdin) ? EXIT_SUCCESS : EXIT_FAILURE;
}

int wf_parser_serve(const char *kind)
{
    for (enum wf_document_kind k = 0; k < WF_DOCUMENT_KINDS; k++)
        if (strcmp(kind, wf_document_limits(k).kind) == 0)
            return serve(k);
    (void)fprintf(stderr, "watchfire: there is no parser for \"%s\"\n", kind);
    return EXIT_FAILURE;
}
