// SPDX-License-Identifier: Apache-2.0
// What imports from other pagers have stored. A record (WF_MARK_IMPORTED) outlives its resource,
// so that the next import knows of the deletion.
#ifndef WF_STATE_IMPORT_RECORDS_H
#define WF_STATE_IMPORT_RECORDS_H

#include "state/core/machine.h"
#include "watchfire/v1/migration.pb-c.h"

// Refuses an invalid record, and a caller who is not an admin.
bool wf_need_import_record(struct wf_op *op, const Wf__ImportRecord *record);
void wf_import_record_store(struct wf_op *op, const Wf__ImportRecord *record);
// True if the service has that very key, so that an import, which cannot read secrets, need not add it.
bool wf_import_has_key(struct wf_op *op, const Wf__HashedKey *key);

int wf_query_import_records(struct wf_state_reader *r, const Wf__ListImportRecordsRequest *q,
                            ProtobufCMessage **out, struct wf_err *err);

#endif
