// SPDX-License-Identifier: Apache-2.0
#include "cli/parser/sandbox.h"

#include <dlfcn.h>
#include <errno.h>
#include <glib.h>
#include <glob.h>
#include <link.h>
#include <malloc.h>
#include <seccomp.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <unistd.h>

#include "base/text/zone_name.h"

enum { MIB = 1 << 20 };

static int find_charset_folder(struct dl_phdr_info *library, size_t size, void *folder)
{
    (void)size;
    if (!g_str_has_suffix(library->dlpi_name, "/UTF-16.so"))
        return 0;
    *(char **)folder = g_path_get_dirname(library->dlpi_name);
    return 1;
}

// glibc has a module for each character set. The first conversion shows where they are.
void wf_sandbox_load_charsets(void)
{
    g_autofree char *folder = NULL;
    glob_t modules;

    (void)g_iconv_open("UTF-8", "UTF-16");
    if (!dl_iterate_phdr(find_charset_folder, (void *)&folder))
        return;
    g_autofree char *pattern = g_build_filename(folder, "*.so", NULL);
    if (glob(pattern, GLOB_NOSORT, NULL, &modules) != 0)
        return;
    for (size_t i = 0; i < modules.gl_pathc; i++)
        (void)dlopen(modules.gl_pathv[i], RTLD_LAZY);
    globfree(&modules);
}

// GLib does not read a zone again while a reference to it exists. The names of zones begin with a capital.
void wf_sandbox_load_time_zones(void)
{
    const char *folder = wf_zone_directory();
    g_autofree char *pattern = g_strconcat(folder, "/[A-Z]*{,/*,/*/*}", NULL);
    glob_t zones;

    (void)wf_zone_name("Europe/Prague");
    if (glob(pattern, GLOB_NOSORT | GLOB_BRACE, NULL, &zones) != 0)
        return;
    for (size_t i = 0; i < zones.gl_pathc; i++)
        (void)g_time_zone_new_identifier(zones.gl_pathv[i] + strlen(folder) + 1);
    globfree(&zones);
}

static bool lower_limit(int resource, rlim_t value)
{
    struct rlimit limit;

    if (getrlimit(resource, &limit) != 0)
        return false;
    limit.rlim_cur = limit.rlim_max = MIN(value, limit.rlim_max);
    return setrlimit(resource, &limit) == 0;
}

static bool limit_memory(rlim_t bytes)
{
    g_autofree char *pages = NULL;

    // The heap then holds every allocation and never shrinks, so its size is the peak.
    mallopt(M_MMAP_MAX, 0);
    mallopt(M_TRIM_THRESHOLD, -1);
    if (!g_file_get_contents("/proc/self/statm", &pages, NULL, NULL))
        return lower_limit(RLIMIT_DATA, bytes);
    return lower_limit(RLIMIT_AS,
                       g_ascii_strtoull(pages, NULL, 10) * (rlim_t)getpagesize() + bytes);
}

bool wf_sandbox_limit(struct wf_document_limits limits)
{
    FILE *score = fopen("/proc/self/oom_score_adj", "we");

    if (score) { // the OOM killer should choose this process, and not the node
        (void)fputs("1000", score);
        (void)fclose(score);
    }
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    // The process could stop its own timer, but it cannot raise RLIMIT_CPU.
    return (WF_PARSER_SANITIZED || limit_memory((rlim_t)limits.memory_mib * MIB)) &&
           lower_limit(RLIMIT_CPU, 2 + 2 * limits.cpu_ms / 1000) && lower_limit(RLIMIT_CORE, 0) &&
           (WF_PARSER_SANITIZED || lower_limit(RLIMIT_FSIZE, 0)) && lower_limit(RLIMIT_NOFILE, 0) &&
           lower_limit(RLIMIT_NPROC, 0) && prctl(PR_SET_DUMPABLE, 0) == 0;
}

// systemd's @system-service can lack seccomp(2). libseccomp then loads the filter with prctl(2), as long
// as the filter uses no newer action or flag.
bool wf_sandbox_confine(void)
{
    static const int allowed[] = {
        SCMP_SYS(read),         SCMP_SYS(write),       SCMP_SYS(brk),
        SCMP_SYS(mmap),         SCMP_SYS(mremap),      SCMP_SYS(munmap),
        SCMP_SYS(madvise),      SCMP_SYS(futex),       SCMP_SYS(clock_gettime),
        SCMP_SYS(gettimeofday), SCMP_SYS(setitimer),   SCMP_SYS(getrandom),
        SCMP_SYS(getpid),       SCMP_SYS(gettid),      SCMP_SYS(rt_sigprocmask),
        SCMP_SYS(rt_sigreturn), SCMP_SYS(sigaltstack), SCMP_SYS(restart_syscall),
        SCMP_SYS(exit),         SCMP_SYS(exit_group)};
    const struct scmp_arg_cmp to_itself = {0, SCMP_CMP_EQ, (scmp_datum_t)getpid(),
                                           0}; // for abort()
    scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ERRNO(EPERM));
    bool ok = filter &&
              seccomp_rule_add_array(filter, SCMP_ACT_ALLOW, SCMP_SYS(tgkill), 1, &to_itself) == 0;

    for (size_t i = 0; ok && i < G_N_ELEMENTS(allowed); i++)
        ok = seccomp_rule_add(filter, SCMP_ACT_ALLOW, allowed[i], 0) == 0;
    ok = ok && seccomp_load(filter) == 0;
    seccomp_release(filter);
    return ok;
}

bool wf_sandbox_start_timer(unsigned cpu_ms)
{
    const struct itimerval timer = {.it_value = {cpu_ms / 1000, cpu_ms % 1000 * 1000L}};

    return setitimer(ITIMER_PROF, &timer, NULL) == 0;
}

bool wf_sandbox_was_short_of_memory(struct wf_document_limits limits)
{
    return !WF_PARSER_SANITIZED && mallinfo2().arena > (size_t)limits.memory_mib * MIB / 8 * 7;
}
