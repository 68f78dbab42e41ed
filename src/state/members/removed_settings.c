// SPDX-License-Identifier: Apache-2.0
#include "state/members/removed_settings.h"

#include <string.h>

#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/members/acme.h"
#include "state/self_monitoring/owners.h"
#include "domain/wording/problems.h"

#define REMOVED "removed setting" // a name of WF_MARK_WORKED

static bool has_worked(struct wf_op *op, const char *subject, const char *value)
{
    return wf_mark(&op->s->db, WF_MARK_WORKED, wf_arena_printf(op->arena, "%s%s", subject, value),
                   "") != 0;
}

// True if the proxy of one configuration has the other's hostname, so that senders keep their URLs.
static bool same_hostname(struct wf_op *op, const Wf__ClusterSettings *proxied,
                          const Wf__ClusterSettings *direct)
{
    const char *origin = wf_arena_printf(op->arena, "https://%s", direct->domain);
    size_t n = strlen(origin);

    return proxied->behind_proxy && *direct->domain &&
           strncmp(proxied->public_url, origin, n) == 0 && strchr(":/", proxied->public_url[n]);
}

static bool loses_domain(struct wf_op *op, const Wf__ClusterSettings *before,
                         const Wf__ClusterSettings *after)
{
    return *before->domain && !*after->domain && !same_hostname(op, after, before) &&
           (has_worked(op, WF_SUBJECT_HOSTNAME, before->domain) ||
            wf_acme_valid(&op->s->db, op->arena, before->domain, op->time));
}

static bool loses_proxy(struct wf_op *op, const Wf__ClusterSettings *before,
                        const Wf__ClusterSettings *after)
{
    return before->behind_proxy && !after->behind_proxy && !same_hostname(op, before, after) &&
           wf_db_int(&op->s->db, 0, "SELECT 1 FROM routing_keys WHERE id > 0 AND used_at <> 0", "");
}

// A bucket that the doctor has not seen yet counts if it has a secret, and no alert says that it fails.
static bool loses_bucket(struct wf_op *op, const Wf__ClusterSettings *before,
                         const Wf__ClusterSettings *after)
{
    return *before->s3_url && !*after->s3_url &&
           (has_worked(op, WF_SUBJECT_BUCKET, before->s3_url) ||
            (before->has_s3_secret &&
             !wf_owners_have_alert_like(op, wf_problems[WF_PROBLEM_BACKUPS_UNSAFE].alert.prefix)));
}

bool wf_settings_lose_hostname(struct wf_op *op, const Wf__ClusterSettings *before,
                               const Wf__ClusterSettings *after)
{
    return loses_domain(op, before, after) || loses_proxy(op, before, after);
}

static void note(struct wf_op *op, const char *field, bool lost, bool restored)
{
    if (lost || restored)
        wf_mark_set(&op->s->db, WF_MARK_WORKED, REMOVED, field, lost ? op->time : 0);
}

void wf_settings_note_removals(struct wf_op *op, const Wf__ClusterSettings *before,
                               const Wf__ClusterSettings *after)
{
    bool new_address =
        (*after->domain && !*before->domain) || (after->behind_proxy && !before->behind_proxy);

    if (!wf_has_schema(op, WF_SCHEMA_6))
        return;
    note(op, "domain", loses_domain(op, before, after), new_address);
    note(op, "behind_proxy", loses_proxy(op, before, after), new_address);
    note(op, "s3_url", loses_bucket(op, before, after), *after->s3_url);
}

bool wf_state_setting_was_removed(struct wf_state_reader *r, const char *field, wf_unix_ms now)
{
    const wf_unix_ms reported_ms = 30 * INT64_C(86400000);
    wf_unix_ms at = wf_mark(r->db, WF_MARK_WORKED, REMOVED, field);
    struct wf_err ignored; // the next query reports a damaged state

    (void)wf_reader_finish(r, WF_OK, &ignored);
    return at != 0 && now < at + reported_ms;
}
