// SPDX-License-Identifier: Apache-2.0
// What stands in a backup that was opened, and is not proved to be a node's yet, and the names of
// files that somebody has put beside it. The first byte says which of the three it is.
// links: wf_daemon
#include <string.h>

#include "base/assert.h"
#include "daemon/backup/backup_format.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void read_name(const uint8_t *data, size_t size)
{
    char text[300], again[WF_BACKUP_NAME_MAX];
    struct wf_backup_name name;
    size_t n = size < sizeof text ? size : sizeof text - 1;
    memcpy(text, data, n);
    text[n] = '\0';
    if (wf_backup_name_read(text, &name) == WF_OK)
        wf_backup_name_write(&name, again);
    else if (wf_backup_marker_read(text, &name) == WF_OK)
        wf_backup_marker_write(&name, again);
    else
        return;
    WF_ASSERT(strcmp(text, again) == 0 && !strchr(text, '/'));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct wf_bytes commands[WF_ENTRY_COMMANDS_MAX];
    static uint64_t via[WF_ENTRY_COMMANDS_MAX];
    struct wf_backup_record record;
    struct wf_backup_label label;
    if (size == 0)
        return 0;
    struct wf_reader r = wf_reader_of(data + 1, size - 1);
    if (data[0] == 'n')
        read_name(data + 1, size - 1);
    else if (data[0] == 'l')
        (void)wf_backup_label_read(data + 1, size - 1, &label);
    else
        while (r.left > 0 && wf_backup_record_read(&r, commands, via, &record) == WF_OK)
            WF_ASSERT(record.batch.n <= WF_ENTRY_COMMANDS_MAX);
    return 0;
}
