// SPDX-License-Identifier: Apache-2.0
// The list of the backups in a folder, from the file names alone: which backup to start with, which
// ones continue it, and which are no longer needed. The owner embeds it; one thread at a time.
#ifndef WF_DAEMON_BACKUP_SHELF_H
#define WF_DAEMON_BACKUP_SHELF_H

#include <stdbool.h>

#include "daemon/backup/backup_format.h"
#include "daemon/backup/backup_policy.h"

struct wf_backup_shelf {
    struct wf_backup_name *files; // the oldest first: by incarnation, then by index
    size_t n, room;
};

void wf_backup_shelf_free(struct wf_backup_shelf *s);

// Read the folder and ignore names that are not backups. The shelf must be empty before. The caller
// frees it, also after a failure.
int wf_backup_shelf_read(struct wf_backup_shelf *s, const char *folder, struct wf_err *err);

// Print on stdout how far a restore from the folder's shelf would reach. NO_BACKUP if it has no state.
int wf_backup_shelf_tell(const struct wf_backup_shelf *s, const char *folder, struct wf_err *err);

// Warn about a state of a later incarnation in the folder, because a restore would take it. It
// belongs to a cluster that was given up, or somebody has put it there.
void wf_backup_shelf_warn_of_later(const struct wf_backup_shelf *shelf,
                                   const struct wf_backup_name *stored, const char *folder);

// Read a folder that a command can do without. It may be on a machine that is lost, so a child
// process tries it first. If that hangs, this says so on stdout. The shelf stays empty after any failure.
void wf_backup_shelf_glance(struct wf_backup_shelf *s, const char *folder);

// Add a name. Call wf_backup_shelf_sort() afterwards. Returns RESOURCE_EXHAUSTED if out of memory.
int wf_backup_shelf_add(struct wf_backup_shelf *s, const struct wf_backup_name *name);
void wf_backup_shelf_sort(struct wf_backup_shelf *s);

// Returns the newest file of that kind and node (NULL: any node) that comes before the given file
// (NULL: the newest of all). Returns NULL if there is none.
const struct wf_backup_name *wf_backup_shelf_newest(const struct wf_backup_shelf *s,
                                                    enum wf_backup_kind kind, const char *node,
                                                    const struct wf_backup_name *before);

// Returns the last file that a restore reaches from this state before a hole in the log. state is a file
// of the shelf. If it is NULL, so is the result.
const struct wf_backup_name *wf_backup_shelf_reach(const struct wf_backup_shelf *s,
                                                   const struct wf_backup_name *state);

// True if the folder has that state, and logs that continue it up to the index.
bool wf_backup_folder_continues(const char *folder, const struct wf_backup_name *state,
                                uint64_t index);

// Returns a file of a lower incarnation whose time is later than that of the first file of this
// incarnation: the two may have lived side by side. It is the newest that comes before the given file
// (NULL: the newest of all). Returns NULL if there is none. A time after now is of a wrong clock and
// does not count, unless this incarnation has such times, too: then now may be what is wrong.
const struct wf_backup_name *wf_backup_shelf_rival(const struct wf_backup_shelf *s,
                                                   uint64_t incarnation, wf_unix_ms now,
                                                   const struct wf_backup_name *before);

// Returns NULL if the file is not in the list.
const struct wf_backup_name *wf_backup_shelf_find(const struct wf_backup_shelf *s,
                                                  const struct wf_backup_name *name);
void wf_backup_shelf_remove(struct wf_backup_shelf *s, const struct wf_backup_name *name);

// A node keeps a list of its full and differential backups. The list is outside the folder, because
// others may write to the folder. wf_backup_shelf_load() requires an empty shelf; a missing file is
// an empty list.
int wf_backup_shelf_load(struct wf_backup_shelf *s, const char *path, struct wf_err *err);
int wf_backup_shelf_save(const struct wf_backup_shelf *s, const char *path, struct wf_err *err);
// Drop the oldest names of a long list, because others may have removed their files.
void wf_backup_shelf_limit(struct wf_backup_shelf *s, const struct wf_backup_policy *policy);

// Call drop, oldest first, for each file that the node no longer needs after it has stored a full or
// differential backup: the backups that the policy does not keep and no kept one continues, the logs
// before the second newest state, and those that an earlier differential backup contains. Only backups
// that are both in own and in the folder count. Other states, and files newer than the stored one, are
// ignored. Nothing is dropped if the stored file is not in the folder, or if memory runs out
// (RESOURCE_EXHAUSTED).
int wf_backup_shelf_trim(const struct wf_backup_shelf *s, const struct wf_backup_shelf *own,
                         const struct wf_backup_name *stored, const struct wf_backup_policy *policy,
                         void (*drop)(void *ctx, const struct wf_backup_name *file), void *ctx);

// True if the file ends at that place of the log, or later.
static inline bool wf_backup_reaches(const struct wf_backup_name *file, uint64_t incarnation,
                                     uint64_t index)
{
    return file->incarnation != incarnation ? file->incarnation > incarnation : file->to >= index;
}

#endif
