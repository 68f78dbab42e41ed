// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/secret.h"

#include <pty.h>
#include <stdio.h>
#include <string.h>

#include "check.h"

// What the terminal shows when this is typed at it, and the exit code of who asks: 0 if the answer
// is "the key", 1 if there is none.
static int type(const char *keys, char *shown, size_t size)
{
    int terminal, status;
    size_t n = 0;
    pid_t pid = forkpty(&terminal, NULL, NULL, NULL);
    assert_true(pid >= 0);
    if (pid == 0) {
        char answer[64];
        struct wf_err err;
        int rc = wf_secret_ask("Key? ", answer, sizeof answer, &err);
        _exit(rc == WF_CANCELLED ? 1 : strcmp(answer, "the key") == 0 ? 0 : 2);
    }
    for (ssize_t r; n + 1 < size && (r = read(terminal, shown + n, size - n - 1)) > 0;) {
        n += (size_t)r;
        shown[n] = '\0';
        // The question comes when it is hidden already.
        if (keys && strstr(shown, "Key? ")) {
            assert_int_equal(write(terminal, keys, strlen(keys)), strlen(keys));
            keys = NULL;
        }
    }
    assert_int_equal(waitpid(pid, &status, 0), pid);
    close(terminal);
    assert_true(WIFEXITED(status));
    return WEXITSTATUS(status);
}

static void it_is_not_shown(void **state)
{
    char shown[200];
    (void)state;
    assert_int_equal(type("  the key \r", shown, sizeof shown), 0);
    assert_null(strstr(shown, "the key"));
}

static void it_can_be_left(void **state)
{
    char shown[200];
    (void)state;
    assert_int_equal(type("the k\x03", shown, sizeof shown), 1); // Ctrl-C
    assert_int_equal(type("\x04", shown, sizeof shown), 1);      // Ctrl-D
    assert_int_equal(type("\r", shown, sizeof shown), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_is_not_shown),
        cmocka_unit_test(it_can_be_left),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
