// SPDX-License-Identifier: Apache-2.0
// The format of a node's backup files (decision 0033). Pure functions.
//
// A file is encrypted (base/seal.h). It contains the length of the label (u32), the label, which
// the node has signed (net/tls/signed.h), and the body. The body of a state is the SQLite file that
// `cluster backup` produces. The body of a log has one record for each applied entry: the term
// (u64), the digest of the state after the entry, the length (u32), and the entry as in
// cluster/replication/log/batch.h. If the label says so, the body is compressed into Zstandard frames.
//
// The file name has the main facts of the label, for readers without the key:
//   20261217T130510Z.fra-1.1.1200-1260.log.age
// These are the time, the node, the incarnation of the cluster and the indexes. A restore trusts
// the label and not the name. Backups are not ordered by time, because clocks may be wrong.
#ifndef WF_DAEMON_BACKUP_FORMAT_H
#define WF_DAEMON_BACKUP_FORMAT_H

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/limits.h"
#include "cluster/replication/log/batch.h"

enum wf_backup_kind { WF_BACKUP_STATE = 1, WF_BACKUP_LOG = 2 };

// --- names ---------------------------------------------------------------------------------------

enum { WF_BACKUP_NAME_MAX = 160 };

struct wf_backup_name {
    enum wf_backup_kind kind;
    wf_unix_ms time; // whole seconds
    char node[WF_NODE_NAME_MAX + 1];
    uint64_t incarnation; // of the cluster
    uint64_t from, to;    // indexes; equal for a state
};

void wf_backup_name_write(const struct wf_backup_name *name, char out[WF_BACKUP_NAME_MAX]);
// Returns INVALID_ARGUMENT if text is not the name of a backup.
int wf_backup_name_read(const char *text, struct wf_backup_name *name);

// The same for a marker: an empty object that shows that a node still runs (prefix_guard.h). Its name is
// that of a log, with the ending ".running".
void wf_backup_marker_write(const struct wf_backup_name *name, char out[WF_BACKUP_NAME_MAX]);
int wf_backup_marker_read(const char *text, struct wf_backup_name *name);

// --- labels --------------------------------------------------------------------------------------

// A place in the log, with the digest of the state there.
struct wf_backup_place {
    uint64_t index;
    uint8_t digest[WF_HASH_SIZE];
};

// The last event of the record.
struct wf_backup_event {
    uint64_t seq; // 0: not known
    uint8_t hash[WF_HASH_SIZE];
};

struct wf_backup_label {
    enum wf_backup_kind kind;
    wf_unix_ms time;                 // everything applied up to then is in the backup
    uint64_t incarnation;            // of the cluster
    struct wf_backup_place from, to; // for a log: before its first record and after its last
    uint64_t size;                   // of the body after decompression
    uint8_t hash[WF_HASH_SIZE];      // SHA-256 of the body as it is stored
    struct wf_backup_event last;     // at `to`
    bool compressed;                 // versions before schema 3 cannot read such a backup
};

// Append a label to out.
void wf_backup_label_write(const struct wf_backup_label *l, struct wf_buf *out);
// Returns DATA_LOSS if data is not a label.
int wf_backup_label_read(const uint8_t *data, size_t len, struct wf_backup_label *l);
// Write the name of the file with this label, signed by this node.
void wf_backup_label_name(const struct wf_backup_label *l, const char *node,
                          char out[WF_BACKUP_NAME_MAX]);

// --- records -------------------------------------------------------------------------------------

struct wf_backup_record {
    struct wf_batch batch;
    uint8_t digest[WF_HASH_SIZE]; // of the state after the batch
};

// Append a record. Returns WF_OK, or RESOURCE_EXHAUSTED with out unchanged.
int wf_backup_record_write(struct wf_buf *out, const struct wf_batch *batch,
                           const uint8_t digest[WF_HASH_SIZE]);

// Read the next record. commands and via are as for wf_batch_decode(). *out points into the
// reader's bytes. Returns DATA_LOSS if the record is not valid. Requires that the reader has bytes
// left.
int wf_backup_record_read(struct wf_reader *r, struct wf_bytes *commands, uint64_t *via,
                          struct wf_backup_record *out);

#endif
