// SPDX-License-Identifier: Apache-2.0
// Turns the decrypted body of a backup into its content, piece by piece, and checks both against the
// label. Memory use is bounded, and the output never exceeds the label's size. No I/O.
#ifndef WF_DAEMON_BACKUP_DECODER_H
#define WF_DAEMON_BACKUP_DECODER_H

#include "daemon/backup/backup_format.h"

struct wf_backup_stream {
    // Supplies the next piece of the body, and sets *last with the final piece.
    int (*read)(void *ctx, struct wf_bytes *piece, bool *last, struct wf_err *err);
    // Receives the next piece of the content.
    int (*write)(void *ctx, const uint8_t *data, size_t n, struct wf_err *err);
    void *ctx;
};

// Returns DATA_LOSS if the body is damaged or truncated, or a callback's error. Discard the output
// after any error.
int wf_backup_decode(const struct wf_backup_label *label, const struct wf_backup_stream *stream,
                     struct wf_err *err);

#endif
