// SPDX-License-Identifier: Apache-2.0
// What a confined process can and cannot do. Each case runs in a child process.
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <seccomp.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cli/parser/sandbox.h"

// Returns the wait status, which is 0 if check returns true.
static int in_child(bool (*check)(void))
{
    int status = -1;
    pid_t pid = fork();

    if (pid == 0)
        _exit(!check());
    assert_true(pid > 0);
    assert_int_equal(waitpid(pid, &status, 0), pid);
    return status;
}

static bool refused(int result)
{
    return result < 0 && errno == EPERM;
}

static bool is_cut_off(void)
{
    pid_t test = getppid();

    return wf_sandbox_limit(wf_document_limits(WF_DOCUMENT_EMAIL)) && wf_sandbox_confine() &&
           refused(open("/dev/null", O_RDONLY)) && refused(socket(AF_INET, SOCK_STREAM, 0)) &&
           refused(socket(AF_UNIX, SOCK_STREAM, 0)) && refused(kill(test, 0)) &&
           refused(tgkill(test, test, 0)) && refused(execl("/bin/false", "false", NULL));
}

// The calls that the packaged unit refuses under systemd 252, of those that a sandbox might use.
static bool is_cut_off_under_the_unit(void)
{
    static const int calls[] = {SCMP_SYS(seccomp), SCMP_SYS(setrlimit), SCMP_SYS(setpriority),
                                SCMP_SYS(unshare), SCMP_SYS(chroot)};
    scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);

    for (size_t i = 0; i < G_N_ELEMENTS(calls); i++)
        seccomp_rule_add(filter, SCMP_ACT_ERRNO(EPERM), calls[i], 0);
    // The reset makes libseccomp forget that seccomp(2) has worked.
    return seccomp_load(filter) == 0 && seccomp_reset(NULL, 0) == 0 && is_cut_off();
}

static void has_no_files_network_or_signals(void **state)
{
    (void)state;
    assert_int_equal(in_child(is_cut_off), 0);
    assert_int_equal(in_child(is_cut_off_under_the_unit), 0);
}

static bool can_map(size_t mib)
{
    return mmap(NULL, mib << 20, PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0) != MAP_FAILED;
}

static bool runs_out_of_memory(void)
{
    return is_cut_off() && can_map(WF_PARSE_EMAIL_MIB / 2) && !can_map(WF_PARSE_EMAIL_MIB);
}

static bool spins(void)
{
    volatile bool running = is_cut_off() && wf_sandbox_start_timer(20);

    while (running)
        continue;
    return false;
}

static void has_limits(void **state)
{
    (void)state;
    assert_int_equal(WTERMSIG(in_child(spins)), SIGPROF);
    if (!WF_PARSER_SANITIZED)
        assert_int_equal(in_child(runs_out_of_memory), 0);
}

static bool converts(void)
{
    wf_sandbox_load_charsets();
    wf_sandbox_load_time_zones();
    return is_cut_off() && g_time_zone_new_identifier("America/Argentina/Salta") &&
           g_strcmp0(g_convert("\xb0\xa1", -1, "UTF-8", "EUC-KR", NULL, NULL, NULL), "가") == 0;
}

static void keeps_charsets_and_time_zones(void **state)
{
    (void)state;
    assert_int_equal(in_child(converts), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(has_no_files_network_or_signals),
        cmocka_unit_test(has_limits),
        cmocka_unit_test(keeps_charsets_and_time_zones),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
