// SPDX-License-Identifier: Apache-2.0
#include "cluster/pki/endpoints.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/address.h"
#include "base/file.h"
#include "base/file_write.h"

enum { CONFIG_MAX = 64 * 1024 };
static const char HEAD[] = "endpoints: [\"", TAIL[] = "] # updated automatically";

// Places in the text of the file.
struct endpoint_list {
    const char *first, *first_end; // the first entry, without its quotes
    const char *end;               // the closing bracket
    mode_t mode;
};

// Replacing a symbolic link or another user's file would change its type or owner.
static bool load(const char *path, struct wf_buf *text, struct endpoint_list *list)
{
    struct stat st;
    struct wf_err ignored;
    if (lstat(path, &st) != 0 || !S_ISREG(st.st_mode) || st.st_uid != geteuid() ||
        wf_file_load(path, text, &ignored) != WF_OK)
        return false;
    const char *start = wf_buf_text(text), *line = strstr(start, TAIL);
    list->mode = st.st_mode & 0777;
    list->end = line;
    while (line && line > start && line[-1] != '\n')
        line--;
    if (!line || strncmp(line, HEAD, strlen(HEAD)) != 0)
        return false;
    list->first = line + strlen(HEAD);
    list->first_end = memchr(list->first, '"', (size_t)(list->end - list->first));
    return list->first_end != NULL;
}

bool wf_endpoints_are_automatic(const char *path)
{
    WF_SCOPED_BUF(text, CONFIG_MAX);
    struct endpoint_list list;
    return load(path, &text, &list);
}

int wf_endpoints_update(const char *path, const struct wf_cluster_file *cluster, struct wf_err *err)
{
    WF_SCOPED_BUF(old, CONFIG_MAX);
    WF_SCOPED_BUF(text, CONFIG_MAX);
    struct endpoint_list list;
    if (cluster->n_members == 0 || !load(path, &old, &list))
        return WF_OK;
    size_t first_len = (size_t)(list.first_end - list.first);
    wf_buf_append(&text, old.data, (size_t)(list.first_end + 1 - (const char *)old.data));
    for (unsigned i = 0; i < cluster->n_members; i++) {
        const char *address = cluster->members[i].address;
        if (wf_address_ok(address, 1) &&
            (strlen(address) != first_len || memcmp(address, list.first, first_len) != 0))
            wf_buf_printf(&text, ", \"%s\"", address);
    }
    wf_buf_puts(&text, list.end);
    if (text.failed)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "%s is too large", path);
    if (text.len == old.len && memcmp(text.data, old.data, old.len) == 0)
        return WF_OK;
    return wf_file_write(path, text.data, text.len, list.mode, true, err);
}

void wf_endpoints_add(struct wf_cluster_file *cluster, const char *name, const char *region,
                      const char *address)
{
    if (cluster->n_members == WF_MEMBERS_MAX)
        return;
    struct wf_cluster_member *m = &cluster->members[cluster->n_members++];
    for (; m > cluster->members && strcmp(m[-1].name, name) > 0; m--)
        *m = m[-1];
    snprintf(m->name, sizeof m->name, "%s", name);
    snprintf(m->region, sizeof m->region, "%s", region);
    snprintf(m->address, sizeof m->address, "%s", address);
}
