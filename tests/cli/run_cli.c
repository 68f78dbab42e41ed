// SPDX-License-Identifier: Apache-2.0
#include "run_cli.h"

#include "check.h"

#include <pty.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/core/cli.h"
#include "fake_node.h"

char *out, *errors;
char screen[64 * 1024];

static const struct testcert_dir *certs;
static const char *endpoints;

void run_cli_ask(const struct testcert_dir *shown, const char *asked)
{
    certs = shown;
    endpoints = asked;
    setenv("WATCHFIRE_CONFIG", "/dev/null", 1); // not of whoever runs the tests
}

static struct testcert_dir own_certs;
static struct fake_node *own_node;

void run_cli_begin(void (*fn)(void *ctx, struct wf_call *call))
{
    own_certs = fake_node_certs();
    own_node = fake_node_start(&own_certs, fn, NULL);
    run_cli_ask(&own_certs, fake_node_address(own_node));
}

void run_cli_end(void)
{
    fake_node_stop(own_node);
    testcert_remove(&own_certs);
    run_cli_free();
}

static int run(const char *const *words, FILE *in, FILE *to, FILE *err)
{
    const char *argv[48] = {"watchfire",
                            "--endpoint",
                            endpoints,
                            "--ca",
                            testcert_file(certs, "ca", ".pem"),
                            "--cert",
                            testcert_file(certs, "user", ".pem"),
                            "--key",
                            testcert_file(certs, "user", ".key")};
    int argc = 9;
    while (*words)
        argv[argc++] = *words++;
    return wf_cli_main(argc, (char *const *)argv, in, to, err);
}

int run_cli(const char *in, const char *const *words)
{
    run_cli_free();
    size_t n, m;
    FILE *fi = in ? fmemopen((void *)in, strlen(in), "r") : fopen("/dev/null", "r");
    FILE *fo = open_memstream(&out, &n), *fe = open_memstream(&errors, &m);
    fake_node_meet();
    int code = run(words, fi, fo, fe);
    fake_node_meet();
    fclose(fi);
    fclose(fo);
    fclose(fe);
    return code;
}

int run_at_terminal(const char *const *words, const char *const (*script)[2])
{
    int terminal, status;
    struct winsize size = {.ws_row = 24, .ws_col = 80};
    pid_t pid = forkpty(&terminal, NULL, NULL, &size);
    assert_true(pid >= 0);
    if (pid == 0) {
        setenv("TERM", "xterm", 1);
        setenv("NO_COLOR", "1", 1);
        _exit(run(words, stdin, stdout, stderr));
    }
    size_t len = 0, seen = 0;
    ssize_t n;
    while (terminal >= 0 && (n = read(terminal, screen + len, sizeof screen - len - 1)) > 0) {
        len += (size_t)n;
        screen[len] = '\0';
        while ((*script)[0] && strstr(screen + seen, (*script)[0])) {
            seen = len;
            const char *typed = (*script)[1];
            script++;
            if (!*typed) {
                close(terminal);
                terminal = -1;
                break;
            }
            assert_int_equal(write(terminal, typed, strlen(typed)), strlen(typed));
        }
    }
    assert_int_equal(waitpid(pid, &status, 0), pid);
    if (terminal >= 0)
        close(terminal);
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

void run_cli_free(void)
{
    free(out);
    free(errors);
    out = errors = NULL;
}
