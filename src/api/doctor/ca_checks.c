// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of the CA. They read only the replicated state, so all nodes report the same.
#include "api/doctor/diagnosis.h"
#include "state/members/ca.h"

static void add(struct wf_diagnosis *d, const char *code, const char *subject, const char *problem,
                const char *fix)
{
    wf_doctor_add(d, WF__DOCTOR_CHECK__CERTIFICATES, code, false, subject, problem, fix);
}

static void check_storage(struct wf_diagnosis *d, const struct wf_ca_state *s)
{
    const Wf__GetCaResponse *r = &s->shown;
    if (wf_ca_has_no_holder(s))
        add(d, "NO_CA_HOLDER", "",
            "no member holds the CA key, so no server can be invited and no certificate renewed",
            "if the key is lost, run `watchfire ca add`; if you keep it offline, run `watchfire ca "
            "keep offline`; see docs/operate/offline-ca.md");
    else if (!r->shared && r->n_holders > 0 && r->storage == WF__CA_STORAGE__UNSPECIFIED)
        add(d, "CA_NOT_SHARED", "",
            WF_DOCTOR_TEXT(d, "the CA key is not replicated, so invitations and renewals need %s",
                           r->holders[0]),
            "run `watchfire ca share`, or `watchfire ca keep server` to leave the key there");
}

static void check_rotation(struct wf_diagnosis *d, const struct wf_ca_state *s)
{
    if (s->shown.rotation == WF__CA_ROTATION__READY)
        add(d, "CA_ROTATION_UNFINISHED", "",
            "the old CA is still trusted, and its key can create admins",
            "give your senders the output of `watchfire ca show -q`, then run `watchfire ca drop`");
    else if (s->shown.rotation != WF__CA_ROTATION__UNSPECIFIED && !s->can_advance)
        add(d, "CA_ROTATION_UNFINISHED", "",
            WF_DOCTOR_TEXT(d, "the CA rotation waits for %s", wf_ca_waiting(s, &d->arena)),
            "see `watchfire ca show`; start a member that is down, or replace it as `watchfire "
            "cluster status` says");
}

void wf_doctor_check_ca(struct wf_diagnosis *d)
{
    struct wf_ca_state s;
    struct wf_err ignored; // the checks of the lists report a state that cannot be read
    (void)wf_state_ca(d->api->reader, &d->arena, &s, &ignored);
    check_storage(d, &s);
    check_rotation(d, &s);
    for (size_t i = 0; i < s.shown.n_members; i++) {
        const Wf__MemberCertificate *m = s.shown.members[i];
        if (*m->problem)
            add(d, "RENEWAL_FAILING", WF_DOCTOR_TEXT(d, "node %s", m->node), m->problem,
                "correct this, and the node tries again; see docs/runbooks/certificate-expiry.md");
    }
}
