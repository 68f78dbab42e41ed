// SPDX-License-Identifier: Apache-2.0
// Runs an in-memory state machine for the compatibility tests. This file is compiled against both
// the current sources and the release, so it may use only what both provide.
//
// Each line on standard input gets one line on standard output. Commands and results are in hex.
//
//   apply TERM TIME [VIA COMMAND]...   ->  DIGEST NEXT_DUE [RESULT]...
//   sql QUERY                          ->  the first column of the first row
//   generate SEED                      ->  SECONDS_LATER [COMMAND]...  (the next random batch)
#include <inttypes.h>
#include <openssl/crypto.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "generate.h"
#include "proto/validate.h"
#if __has_include("state/core/machine.h")
#include "state/core/machine.h"
#else // release 8e970c2b
#include "state/machine.h"
#endif
#include "state/state.h"

#ifndef WF_LONG_COMMAND_MAX // older releases have one limit for all commands
#define WF_LONG_COMMAND_MAX WF_COMMAND_MAX
#endif

static _Noreturn void die(const char *what, const char *why)
{
    fprintf(stderr, "state_driver: %s: %s\n", what, why);
    exit(1);
}

static char *next_word(char **line)
{
    char *word = strsep(line, " ");

    if (!word)
        die("input", "the line ends too early");
    return word;
}

static uint64_t next_number(char **line)
{
    return strtoull(next_word(line), NULL, 10);
}

static void print_hex(const char *before, struct wf_bytes bytes)
{
    fputs(before, stdout);
    for (size_t i = 0; i < bytes.len; i++)
        printf("%02x", bytes.data[i]);
}

static void apply(struct wf_state *state, char *line)
{
    static struct wf_bytes commands[WF_ENTRY_COMMANDS_MAX], results[WF_ENTRY_COMMANDS_MAX];
    static uint64_t via[WF_ENTRY_COMMANDS_MAX];
    struct wf_state_batch batch = {
        .index = wf_state_applied(state) + 1, .commands = commands, .via = via};
    uint8_t digest[WF_HASH_SIZE];
    struct wf_err err;

    batch.term = next_number(&line);
    batch.time = (wf_unix_ms)next_number(&line);
    for (; line && batch.n < WF_ENTRY_COMMANDS_MAX; batch.n++) {
        long len = 0;

        via[batch.n] = next_number(&line);
        const uint8_t *data = OPENSSL_hexstr2buf(next_word(&line), &len);
        if (!data)
            die("apply", "a command is not hexadecimal");
        commands[batch.n] = (struct wf_bytes){data, (size_t)len};
    }
    if (wf_state_apply(state, &batch, results, &err) != WF_OK)
        die("apply", err.msg);
    wf_state_digest(state, digest);
    print_hex("", (struct wf_bytes){digest, sizeof digest});
    printf(" %" PRId64, (int64_t)wf_state_next_due(state));
    for (unsigned i = 0; i < batch.n; i++) {
        print_hex(" ", results[i]);
        OPENSSL_free((void *)commands[i].data);
    }
}

static void query(struct wf_state *state, const char *sql)
{
    sqlite3_stmt *q = NULL;

    if (sqlite3_prepare_v2(state->db.conn, sql, -1, &q, NULL) != SQLITE_OK ||
        sqlite3_step(q) != SQLITE_ROW)
        die("sql", sqlite3_errmsg(state->db.conn));
    fputs(wf_db_text(q, 0), stdout);
    sqlite3_finalize(q);
}

static void generate(struct generator *generator, char *line)
{
    struct generated batch;
    struct wf_err err;

    if (generator->made == 0)
        generate_begin(generator, next_number(&line));
    generate_batch(generator, &batch);
    printf("%" PRId64, batch.later_s);
    for (unsigned i = 0; i < batch.n; i++) {
        struct wf_bytes c = batch.commands[i];

        // No node proposes a malformed command, and a later version may define its enum values.
        if (wf_proto_check(&wf__command__descriptor, c.data, c.len, WF_LONG_COMMAND_MAX, &err) ==
            WF_OK)
            print_hex(" ", c);
    }
}

int main(void)
{
    struct generator generator = {.made = 0};
    struct wf_state *state = NULL;
    struct wf_err err;
    char *line = NULL;
    size_t capacity = 0;

    if (wf_state_open(&state, NULL, &err) != WF_OK)
        die("open", err.msg);
    while (getline(&line, &capacity, stdin) > 0) {
        char *rest = line;

        line[strcspn(line, "\n")] = '\0';
        const char *verb = next_word(&rest);
        if (strcmp(verb, "apply") == 0)
            apply(state, rest);
        else if (strcmp(verb, "sql") == 0)
            query(state, rest);
        else if (strcmp(verb, "generate") == 0)
            generate(&generator, rest);
        else
            die(verb, "unknown request");
        putchar('\n');
        fflush(stdout);
    }
    if (generator.made > 0)
        generate_end(&generator);
    free(line);
    wf_state_close(state);
    return 0;
}
