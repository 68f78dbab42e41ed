// SPDX-License-Identifier: Apache-2.0
#include "config/code/runbook_files.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file_write.h"
#include "base/limits/state.h"
#include "base/text/bom.h"
#include "base/text/name.h"
#include "base/text/utf8.h"
#include "domain/pager/runbook_text.h"

int wf_runbook_decode(struct wf_arena *a, struct wf_bytes file, const char **out,
                      struct wf_err *err)
{
    WF_SCOPED_BUF(utf8, 2 * file.len + 1);

    (void)wf_buf_append(&utf8, file.data, file.len);
    wf_bom_decode(&utf8);
    const char *text = wf_buf_cstr(&utf8);
    if (!text)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
    size_t valid = wf_utf8_valid_prefix(text, utf8.len);
    if (valid < utf8.len) {
        unsigned line = 1;
        for (size_t i = 0; i < valid; i++)
            line += text[i] == '\n';
        return wf_fail(err, WF_INVALID_ARGUMENT, "line %u is not UTF-8: save the file as UTF-8",
                       line);
    }
    char *copy = wf_arena_copy(a, text, utf8.len);
    wf_runbook_tidy(copy);
    *out = copy;
    return *copy ? wf_runbook_check_size(strlen(copy), err)
                 : wf_fail(err, WF_INVALID_ARGUMENT, "the runbook has no text");
}

int wf_runbook_file_read(struct wf_arena *a, const char *path, FILE *in, const char **out,
                         struct wf_err *err)
{
    WF_SCOPED_BUF(file, WF_CODE_FILE_MAX);
    int rc = wf_file_read(path, in, &file, err);

    if (rc != WF_OK)
        return rc;
    rc = wf_runbook_decode(a, (struct wf_bytes){file.data, file.len}, out, err);
    return rc == WF_OK ? rc : wf_wrap(err, rc, "%s", strcmp(path, "-") == 0 ? "the input" : path);
}

static bool is_markdown(const char *path)
{
    const char *dot = strrchr(path, '.');

    return dot &&
           (g_ascii_strcasecmp(dot, ".md") == 0 || g_ascii_strcasecmp(dot, ".markdown") == 0);
}

// The plan shows the text, so a pull request must not be able to name the token of the job that applies it.
static int load_file(struct wf_setup *s, const struct wf_item *item, const char *name,
                     GHashTable *unused, struct wf_err *err)
{
    g_autofree char *folder = g_path_get_dirname(item->file);
    g_autofree char *path =
        g_path_is_absolute(name) ? g_strdup(name) : g_build_filename(folder, name, NULL);
    char real[PATH_MAX];

    if (!realpath(path, real))
        return wf_fail_errno(err, errno, "cannot read %s", path);
    if (!is_markdown(real))
        return wf_fail(err, WF_INVALID_ARGUMENT, WF_BODY_FILE " must be a .md file, and %s is not",
                       real);
    g_hash_table_remove(unused, real);
    return wf_runbook_file_read(&s->arena, path, NULL, &((Wf__Runbook *)item->m)->body, err);
}

static const struct wf_spot *spot_of(const struct wf_item *item, const char *path)
{
    const struct wf_spot *spot = item->spots;

    while (spot && strcmp(spot->path, path) != 0)
        spot = spot->next;
    return spot;
}

static int load(struct wf_setup *s, const struct wf_item *item, const struct wf_spot *file,
                GHashTable *unused, struct wf_err *err)
{
    Wf__Runbook *r = (Wf__Runbook *)item->m;

    if (file && *r->body)
        return wf_fail(err, WF_INVALID_ARGUMENT, "give body or " WF_BODY_FILE ", not both");
    if (file)
        return load_file(s, item, file->text, unused, err);
    if (!*r->body)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "it has no text: add \"" WF_BODY_FILE ": " WF_RUNBOOK_FOLDER "/%.63s.md\"",
                       r->name);
    return wf_runbook_decode(
        &s->arena, (struct wf_bytes){(const uint8_t *)r->body, strlen(r->body)}, &r->body, err);
}

void wf_runbook_files_load(struct wf_setup *s, GHashTable *unused)
{
    const GPtrArray *items = wf_setup_section(s, &wf__runbook__descriptor)->items;
    struct wf_err err;

    for (unsigned i = 0; i < items->len; i++) {
        const struct wf_item *item = items->pdata[i];
        const struct wf_spot *file = spot_of(item, WF_BODY_FILE);
        if (item->file && load(s, item, file, unused, &err) != WF_OK)
            g_ptr_array_add(s->remarks,
                            g_strdup_printf("%s:%u: runbook %.200s: %s", item->file,
                                            file ? file->line : item->line, item->name, err.msg));
    }
}

int wf_runbook_files_write(const struct wf_setup *s, const char *dir, bool only_check,
                           struct wf_err *err)
{
    const GPtrArray *items = wf_setup_section(s, &wf__runbook__descriptor)->items;
    g_autofree char *folder = g_build_filename(dir, WF_RUNBOOK_FOLDER, NULL);
    int rc = items->len == 0 || only_check ? WF_OK : wf_file_mkdirs(folder, 0755, err);

    for (unsigned i = 0; rc == WF_OK && i < items->len; i++) {
        const Wf__Runbook *r = (void *)((struct wf_item *)items->pdata[i])->m;
        g_autofree char *path = g_strdup_printf("%s/%s.md", folder, r->name);
        g_autofree char *text = g_strconcat(r->body, "\n", NULL);
        if (!wf_name_ok(r->name))
            rc = wf_fail(err, WF_INVALID_ARGUMENT, "the server has sent an invalid runbook name");
        else if (!only_check)
            rc = wf_file_write(path, text, strlen(text), 0644, true, err);
        else if (access(path, F_OK) == 0)
            rc = wf_fail(err, WF_ALREADY_EXISTS, "%s already exists: use --force to replace it",
                         path);
    }
    return rc;
}
