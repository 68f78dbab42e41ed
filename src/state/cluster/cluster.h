// SPDX-License-Identifier: Apache-2.0
// Commands that nodes make: the birth of the cluster, backups, and ticks of time. The rules:
//
// - Genesis happens once, by the first node, and names at least one person as admin.
// - A tick settles what is due at its time (state/core/due.h). It has no events if nothing is due. It
//   deletes at most WF_EXPIRE_STEP remembered ids.
// - A migration changes the tables within its own transaction. A node whose program does not know
//   the new schema stops there. A state that already has the schema refuses the command, because
//   two leaders may have asked.
// - When time is set back, the record stays as it is. Future deadlines keep their remaining time,
//   and tokens made under the wrong time end earlier by the same amount. What fell due too early
//   stays done. Revocations stay as they are: the new time may be the wrong one.
// - Only nodes may make these commands, and nodes may make no others.
#ifndef WF_STATE_CLUSTER_H
#define WF_STATE_CLUSTER_H

#include "state/core/machine.h"

void wf_cluster_genesis(struct wf_op *op, const Wf__GenesisCommand *c);
// Records who takes a backup, before its first byte is sent, because a backup contains everything.
void wf_cluster_backup(struct wf_op *op, const Wf__TakeBackupCommand *c);
void wf_cluster_migrate(struct wf_op *op, const Wf__MigrateCommand *c);
void wf_cluster_tick(struct wf_op *op, const Wf__TickCommand *c);
// Adjusts deadlines after time was set back from before to op->time.
void wf_cluster_set_back(struct wf_op *op, wf_unix_ms before);

#endif
