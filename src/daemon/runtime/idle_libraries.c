// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/idle_libraries.h"

#include <link.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

// What libcurl loads for LDAP and Kerberos. They are named because an
// unknown library, such as a profiler, may have changed its own code.
static bool is_idle(const char *path)
{
    static const char *const names[] = {"/libgnutls.", "/libp11-kit.", "/libkrb5."};

    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        if (strstr(path, names[i]))
            return true;
    return false;
}

static int release(struct dl_phdr_info *library, size_t size, void *unused)
{
    const uintptr_t page = (uintptr_t)sysconf(_SC_PAGESIZE);
    // Of the others, only read-only data goes. It includes the relocations, which are read once.
    const ElfW(Word) kept = is_idle(library->dlpi_name) ? PF_W : PF_W | PF_X;

    (void)size;
    (void)unused;
    for (size_t i = 0; i < library->dlpi_phnum; i++) {
        const ElfW(Phdr) *segment = &library->dlpi_phdr[i];
        uintptr_t start = library->dlpi_addr + segment->p_vaddr;
        uintptr_t end = (start + segment->p_filesz) / page * page;
        start = (start + page - 1) / page * page;
        if (segment->p_type == PT_LOAD && !(segment->p_flags & kept) && start < end)
            (void)madvise((void *)start, end - start, MADV_DONTNEED);
    }
    return 0;
}

void wf_idle_libraries_release(void)
{
    (void)dl_iterate_phdr(release, NULL);
}
