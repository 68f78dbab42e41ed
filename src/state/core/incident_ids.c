// SPDX-License-Identifier: Apache-2.0
#include "state/core/incident_ids.h"

#include "state/core/db/schema.h"

uint64_t wf_incident_resolve(struct wf_db *db, uint64_t number)
{
    if (number < WF_PROVISIONAL)
        return number;
    if (wf_schema_version(db) < WF_SCHEMA_6)
        return 0;
    return (uint64_t)wf_db_int(db, 0, "SELECT incident FROM spooled_posts WHERE id = ?", "i",
                               (int64_t)number);
}
