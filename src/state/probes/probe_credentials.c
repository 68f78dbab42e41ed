// SPDX-License-Identifier: Apache-2.0
// The encrypted credentials of probes. They are stored outside the probe's document, so no response,
// event or export contains them.
#include "domain/pager/secret_loss.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/core/resources/update.h"
#include "state/probes/probe.h"

static bool loses_credentials(struct wf_op *op, const Wf__Probe *before, const Wf__Probe *after)
{
    return wf_has_schema(op, WF_SCHEMA_10)
               ? !after->authenticated || wf_probe_may_disclose(before, after)
               : wf_loses_secrets(&before->base, &after->base);
}

void wf_probe_credentials_check(struct wf_op *op, const Wf__Probe *before, const Wf__Probe *after)
{
    bool from_file = op->bulk != NULL; // which clears `authenticated` merely by omitting it
    bool asked = (op->cmd->request_case == WF__COMMAND__REQUEST_UPDATE_PROBE &&
                  op->cmd->update_probe->delete_credentials) ||
                 (!after->authenticated && !from_file);

    if (asked || !loses_credentials(op, before, after) ||
        !wf_probe_credentials(&op->s->db, op->arena, before))
        return;
    if (after->authenticated)
        wf_refuse(
            op, WF_FAILED_PRECONDITION, WF_WHY_CREDENTIALS_NEEDED,
            "this change to the target or request of probe %s could disclose its "
            "credentials, and it runs no checks without them: use %s, and then set them again "
            "with watchfire probe credentials",
            after->name, from_file ? "--delete-in-use" : "--delete-credentials");
    else
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_CREDENTIALS_NEEDED,
                  "this would delete the credentials of probe %s: add \"authenticated: true\" to "
                  "keep them, or use --delete-in-use",
                  after->name);
}

void wf_probe_credentials_changed(struct wf_op *op, const Wf__Probe *before, const Wf__Probe *after)
{
    if (before && before->authenticated && wf_has_schema(op, WF_SCHEMA_3) &&
        (!after || loses_credentials(op, before, after)))
        wf_db_run(&op->s->db, "DELETE FROM probe_credentials WHERE name = ?", "s", before->name);
}

const Wf__SetProbeCredentialsCommand *wf_probe_credentials(struct wf_db *db, struct wf_arena *a,
                                                           const Wf__Probe *p)
{
    if (!p->authenticated) // always so before schema 3, which adds the table
        return NULL;
    return wf_rows_doc(
        db, a, &wf__set_probe_credentials_command__descriptor,
        wf_db_query(db, "SELECT doc FROM probe_credentials WHERE name = ?", "s", p->name));
}

static bool need_support(struct wf_op *op, const Wf__Probe *p,
                         const Wf__SetProbeCredentialsCommand *c)
{
    enum wf_scheme scheme = wf_probe_url(op->arena, p->url).scheme;

    if (scheme == WF_SCHEME_TCP || scheme == WF_SCHEME_DNS || scheme == WF_SCHEME_ICMP)
        return wf_refuse_field(
            op, WF_WHY_MALFORMED, "name", 0,
            "probe %s cannot send credentials: only HTTP, gRPC and TLS probes can", p->name);
    return scheme != WF_SCHEME_TLS || !c->has_headers ||
           wf_refuse_field(op, WF_WHY_MALFORMED, "headers", 0,
                           "a TLS probe sends no headers or password: use a client certificate");
}

void wf_probe_credentials_set(struct wf_op *op, const Wf__SetProbeCredentialsCommand *c)
{
    bool set = c->n_parts > 0;

    if (!wf_has_schema(op, WF_SCHEMA_3)) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_UPGRADE_PENDING, "finish the upgrade first");
        return;
    }
    Wf__Probe *p = (Wf__Probe *)wf_need_own_thing(op, &wf_kind_probe, "name", c->name);
    if (!p || (p->canary && !wf_need_role(op, WF__ROLE__ADMIN)) ||
        !wf_need_revision(op, c->revision, p->revision) ||
        !wf_need_line(op, "description", c->description, set, WF_NAME_MAX) ||
        (set && !need_support(op, p, c)))
        return;
    // The new revision makes all regions check again at once.
    p->authenticated = set;
    wf_thing_replace(op, &wf_kind_probe, &p->base,
                     wf_arena_printf(op->arena, "%s %s the credentials of the probe %s",
                                     op->display, set ? "set" : "removed", p->name));
    if (set) {
        struct wf_bytes doc = wf_row_pack(op->arena, &c->base);
        wf_db_run(&op->s->db,
                  "INSERT INTO probe_credentials VALUES(?, ?) ON CONFLICT DO UPDATE SET doc = "
                  "excluded.doc",
                  "sb", p->name, doc.data, doc.len);
    }
    Wf__SetProbeCredentialsResponse *response =
        WF_ANSWER(op, Wf__SetProbeCredentialsResponse, wf__set_probe_credentials_response__init);
    response->probe = p;
}
