// SPDX-License-Identifier: Apache-2.0
// The statements of each schema version, which schema.c has and schema_version.c runs.
#ifndef WF_STATE_SCHEMA_STEPS_H
#define WF_STATE_SCHEMA_STEPS_H

#include "base/version.h"
#include "state/core/db/migration.h"

extern wf_migration_step wf_schema_steps[WF_SCHEMA_VERSION];

#endif
