// SPDX-License-Identifier: Apache-2.0
// The keyring as text and on disk. The text has one key per line, as 64 hexadecimal digits, and begins
// with the cluster's first key. So a keyring is also a valid pager.key.
//
// pager.key_file is never changed, because it may be read-only or managed by another tool. The keyring is
// stored in a file named "keyring" in the data directory, and beside pager.key_file if that is possible.
#ifndef WF_NOTIFY_KEY_FILES_H
#define WF_NOTIFY_KEY_FILES_H

#include "delivery/notify/key.h"

enum { WF_KEYRING_TEXT_MAX = WF_KEYRING_MAX * (2 * WF_HASH_SIZE + 2) };

// Adds the keys of a text to k, which may be all zeros. After an error, k has the keys before the bad line.
int wf_pager_key_parse(struct wf_pager_key *k, struct wf_bytes text, struct wf_err *err);
// Appends one key's line.
void wf_key_print(const struct wf_key *key, struct wf_buf *out);

// Makes a keyring from pager.key_file. A file that everybody can read is refused.
int wf_pager_key_load(struct wf_pager_key *k, const char *path, struct wf_err *err);
// Adds the keys of the keyring files that exist. After an error, k has the keys that could be read.
int wf_pager_key_load_stored(struct wf_pager_key *k, const char *key_file, const char *data_dir,
                             struct wf_err *err);
// Writes the keyring files. Only a failure in data_dir is an error. data_dir NULL: skip that file.
int wf_pager_key_store(const struct wf_pager_key *k, const char *key_file, const char *data_dir,
                       struct wf_err *err);

// Appends the whole keyring: at most WF_KEYRING_TEXT_MAX bytes, which the caller erases. Any thread.
// The text differs from an earlier export only if k->n or k->first does.
int wf_pager_key_export(const struct wf_pager_key *k, struct wf_buf *out, struct wf_err *err);
// Gives a stopped node the keys of an export, and keeps the keys that it has. Creates key_file if it is
// missing. Both directories must exist.
int wf_pager_key_import(struct wf_bytes text, const char *key_file, const char *data_dir,
                        struct wf_err *err);

#endif
