// SPDX-License-Identifier: Apache-2.0
#include "base/file_write.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "check.h"

static char dir[] = "/tmp/wf-files-XXXXXX";
static char path[64];

static int files_in_dir(void)
{
    DIR *d = opendir(dir);
    assert_non_null(d);
    int n = -2; // . and ..
    while (readdir(d))
        n++;
    closedir(d);
    return n;
}

static void assert_holds(const char *text)
{
    struct wf_buf out;
    struct wf_err err;
    wf_buf_init(&out, 100);
    assert_int_equal(wf_file_read(path, NULL, &out, &err), WF_OK);
    assert_string_equal(wf_buf_cstr(&out), text);
    wf_buf_free(&out);
}

static void a_draft_is_nothing_until_it_is_committed(void **state)
{
    (void)state;
    struct wf_file_draft d;
    struct wf_err err;
    assert_int_equal(wf_file_begin(&d, path, 0600, &err), WF_OK);
    fputs("half", d.f);
    fflush(d.f);
    assert_int_equal(files_in_dir(), 0); // whatever ends the process now leaves nothing
    fputs(" and half", d.f);
    assert_int_equal(wf_file_commit(&d, false, &err), WF_OK);
    assert_holds("half and half");
    assert_int_equal(files_in_dir(), 1);
}

static void what_is_there_stays_unless_forced(void **state)
{
    (void)state;
    struct wf_err err;
    assert_int_equal(wf_file_write(path, "new", 3, 0600, false, &err), WF_ALREADY_EXISTS);
    assert_holds("half and half");
    assert_int_equal(wf_file_write(path, "new", 3, 0600, true, &err), WF_OK);
    assert_holds("new");
    assert_int_equal(files_in_dir(), 1);
}

static int make(void **state)
{
    (void)state;
    if (!mkdtemp(dir))
        return -1;
    snprintf(path, sizeof path, "%s/file", dir);
    return 0;
}

static int clear(void **state)
{
    (void)state;
    unlink(path);
    return rmdir(dir);
}

// As NFS does.
static bool refuse_unnamed_files(void)
{
    struct sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_openat, 0, 3),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args[2])),
        BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, O_TMPFILE & ~O_DIRECTORY, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EOPNOTSUPP),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
    struct sock_fprog program = {sizeof rules / sizeof *rules, rules};
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
           prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) == 0;
}

static void a_signal_leaves_no_named_draft(void **state)
{
    int before = files_in_dir(), status;
    (void)state;
    pid_t child = fork();
    if (child == 0) {
        struct wf_file_draft d;
        signal(SIGTERM, SIG_DFL);
        if (refuse_unnamed_files() && wf_file_begin(&d, path, 0600, NULL) == WF_OK && d.named)
            raise(SIGTERM);
        _exit(1);
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_true(WIFSIGNALED(status));
    assert_int_equal(files_in_dir(), before);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_draft_is_nothing_until_it_is_committed),
        cmocka_unit_test(a_signal_leaves_no_named_draft),
        cmocka_unit_test(what_is_there_stays_unless_forced),
    };
    return cmocka_run_group_tests(tests, make, clear);
}
