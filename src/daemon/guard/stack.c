// SPDX-License-Identifier: Apache-2.0
#include "daemon/guard/stack.h"

#include <execinfo.h>
#include <link.h>
#include <string.h>

#include "base/hash.h"
#include "base/text/utf8.h"

enum { MODULES_MAX = 128 };

static struct module {
    char name[WF_MODULE_NAME_SIZE];
    uintptr_t base, begin, end; // the load address, and the range of the code
} modules[MODULES_MAX];
static unsigned n_modules;
static char build_id[WF_BUILD_ID_SIZE];

static size_t padded(size_t size)
{
    return (size + 3) & ~(size_t)3;
}

static void find_build_id(const uint8_t *notes, size_t size)
{
    ElfW(Nhdr) note;
    for (size_t at = 0; at + sizeof note <= size; at += padded(note.n_descsz)) {
        memcpy(&note, notes + at, sizeof note);
        at += sizeof note + padded(note.n_namesz);
        if (note.n_type == NT_GNU_BUILD_ID && note.n_descsz <= sizeof build_id / 2)
            wf_hex(notes + at, note.n_descsz, build_id);
    }
}

static int add_module(struct dl_phdr_info *info, size_t size, void *unused)
{
    const char *slash = strrchr(info->dlpi_name, '/'), *name = slash ? slash + 1 : info->dlpi_name;
    (void)size, (void)unused;
    for (const ElfW(Phdr) *h = info->dlpi_phdr; h < info->dlpi_phdr + info->dlpi_phnum; h++) {
        uintptr_t begin = info->dlpi_addr + h->p_vaddr;
        if (h->p_type == PT_NOTE && !*name)
            find_build_id((const uint8_t *)begin, h->p_memsz);
        if (h->p_type != PT_LOAD || !(h->p_flags & PF_X) || n_modules == MODULES_MAX)
            continue;
        struct module *m = &modules[n_modules++];
        *m = (struct module){.base = info->dlpi_addr, .begin = begin, .end = begin + h->p_memsz};
        wf_utf8_copy(m->name, sizeof m->name, *name ? name : "watchfired");
    }
    return 0;
}

void wf_stack_prepare(void)
{
    void *address;
    backtrace(&address, 1);
    dl_iterate_phdr(add_module, NULL);
}

// An address outside all modules is left out: on a damaged stack, it could be users' text.
void wf_stack_trace(struct wf_stack *out)
{
    void *addresses[WF_STACK_FRAMES];
    int n = backtrace(addresses, WF_STACK_FRAMES);
    out->n = 0;
    for (int i = 0; i < n; i++) {
        uintptr_t address = (uintptr_t)addresses[i];
        for (const struct module *m = modules; m < modules + n_modules; m++)
            if (address >= m->begin && address < m->end) {
                memcpy(out->frames[out->n].module, m->name, sizeof m->name);
                out->frames[out->n++].offset = address - m->base;
                break;
            }
    }
}

const char *wf_stack_build_id(void)
{
    return build_id;
}
