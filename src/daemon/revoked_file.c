// SPDX-License-Identifier: Apache-2.0
// The file has the index, the packed entries, and the hash of both.
#include "daemon/revoked_file.h"

#include <string.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/log.h"
#include "daemon/node_dir.h"
#include "replication/env.h"

enum { INDEX = 8, FILE_MAX = WF_PEER_FRAME_MAX }; // nodes send the list in one message

static bool parse(const struct wf_buf *file, struct wf_revoked_file *out)
{
    uint8_t hash[WF_HASH_SIZE];
    if (file->len < INDEX + sizeof hash)
        return false;
    size_t len = file->len - sizeof hash;
    struct wf_reader r = wf_reader_of(file->data, len);
    wf_hash_pair(file->data, len, "", 0, hash);
    out->index = wf_get_u64(&r);
    return memcmp(hash, file->data + len, sizeof hash) == 0 &&
           wf_revoked_unpack(file->data + INDEX, len - INDEX, &out->entries, &out->n) == WF_OK;
}

struct wf_revoked_file wf_revoked_file_load(const char *dir)
{
    WF_SCOPED_BUF(file, FILE_MAX);
    char path[WF_DIR_PATH_MAX];
    struct wf_revoked_file list;
    struct wf_err err;
    snprintf(path, sizeof path, "%s/revoked", dir);
    int rc = wf_file_load(path, &file, &err);
    if (rc == WF_OK && parse(&file, &list))
        return list;
    if (rc != WF_NOT_FOUND)
        wf_log(WF_LOG_WARN, "the copy of the revoked certificates is lost: see to the disk", "file",
               path, "why", rc == WF_OK ? "it is damaged" : err.msg, NULL);
    return (struct wf_revoked_file){0};
}

static int replace(const char *dir, const struct wf_buf *file, struct wf_err *err)
{
    const struct wf_files *files = &wf_files_posix;
    char path[WF_DIR_PATH_MAX], part[WF_DIR_PATH_MAX];
    snprintf(path, sizeof path, "%s/revoked", dir);
    snprintf(part, sizeof part, "%s/revoked.new", dir);
    int rc = files->remove(files->ctx, part, err);
    if (rc == WF_OK)
        rc = files->write(files->ctx, part, 0, file->data, file->len, err);
    return rc == WF_OK ? files->publish(files->ctx, part, path, err) : rc;
}

bool wf_revoked_file_store(const char *dir, const struct wf_revoked_file *list)
{
    WF_SCOPED_BUF(file, FILE_MAX);
    uint8_t hash[WF_HASH_SIZE];
    struct wf_err err;
    wf_buf_put_u64(&file, list->index);
    wf_revoked_pack(list->entries, list->n, &file);
    wf_hash_pair(file.data, file.len, "", 0, hash);
    wf_buf_append(&file, hash, sizeof hash);
    if (!file.failed && replace(dir, &file, &err) == WF_OK)
        return true;
    wf_log(WF_LOG_WARN, "the copy of the revoked certificates cannot be stored: see to the disk",
           "why", file.failed ? "out of memory" : err.msg, NULL);
    return false;
}
