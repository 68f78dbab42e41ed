// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of the CA. They read only the replicated state, so all nodes report the same.
#include "api/doctor/diagnosis.h"
#include "state/members/ca.h"
#include "state/members/old_keys.h"

static void check_storage(struct wf_diagnosis *d, const struct wf_ca_state *s)
{
    const Wf__GetCaResponse *r = &s->shown;
    if (wf_ca_has_no_holder(s))
        wf_doctor_add(
            d, WF_PROBLEM_NO_CA_HOLDER, "",
            "no member holds the CA key, so no server can be invited and no certificate renewed",
            NULL);
    else if (!r->shared && r->n_holders > 0 && r->storage == WF__CA_STORAGE__UNSPECIFIED)
        wf_doctor_add(
            d, WF_PROBLEM_CA_NOT_SHARED, "",
            WF_DOCTOR_TEXT(d, "the CA key is not replicated, so invitations and renewals need %s",
                           r->holders[0]),
            NULL);
}

static void check_rotation(struct wf_diagnosis *d, const struct wf_ca_state *s)
{
    if (s->shown.rotation == WF__CA_ROTATION__READY)
        wf_doctor_add(d, WF_PROBLEM_CA_ROTATION_UNFINISHED, "",
                      "the old CA is still trusted, and its key can create admins", NULL);
    else if (s->shown.rotation != WF__CA_ROTATION__UNSPECIFIED && !s->can_advance)
        wf_doctor_add(
            d, WF_PROBLEM_CA_ROTATION_UNFINISHED, "",
            WF_DOCTOR_TEXT(d, "the CA rotation waits for %s", wf_ca_waiting(s, &d->arena)),
            "see `watchfire ca show`; start a member that is down, or replace it as `watchfire "
            "cluster status` says");
}

// Both problems end with the same rotations, so they share an alert and a fix.
static void add_old_keys(struct wf_diagnosis *d, enum wf_problem_code code,
                         const struct wf_old_keys *old, const char *problem)
{
    const char *fix = NULL;
    if (!old->held[WF_OLD_CA] && !old->restored[WF_OLD_CA])
        fix = "run `watchfire cluster rotate-key`; see docs/runbooks/old-keys.md";
    else if (!old->held[WF_OLD_ENCRYPTION_KEY] && !old->restored[WF_OLD_ENCRYPTION_KEY])
        fix = "run `watchfire ca add` and `watchfire ca drop`; see docs/runbooks/old-keys.md";
    wf_doctor_add(d, code, "", problem, fix)->cause = "old-keys";
}

static void check_old_keys(struct wf_diagnosis *d)
{
    struct wf_old_keys old;
    struct wf_err ignored;
    if (wf_state_old_keys(d->reader, &d->arena, &old, &ignored) != WF_OK)
        return;
    if (old.restored[WF_OLD_CA] || old.restored[WF_OLD_ENCRYPTION_KEY])
        add_old_keys(
            d, WF_PROBLEM_ROTATION_UNDONE, &old,
            old.restored[WF_OLD_CA]
                ? "a restore has undone a CA rotation, so old admin certificates work again"
                : "a restore has undone a rotation of the encryption key, so the old key "
                  "decrypts the secrets again");
    if (*old.holders)
        add_old_keys(d, WF_PROBLEM_REMOVED_SERVER_HAS_KEYS, &old,
                     WF_DOCTOR_TEXT(d, "the files of removed servers (%s) still %s", old.holders,
                                    old.held[WF_OLD_CA] ? "give admin rights"
                                                        : "decrypt the cluster's secrets"));
}

void wf_doctor_check_ca(struct wf_diagnosis *d)
{
    struct wf_ca_state s;
    struct wf_err ignored; // the checks of the lists report a state that cannot be read
    (void)wf_state_ca(d->api->reader, &d->arena, &s, &ignored);
    check_storage(d, &s);
    check_rotation(d, &s);
    check_old_keys(d);
    for (size_t i = 0; i < s.shown.n_members; i++) {
        const Wf__MemberCertificate *m = s.shown.members[i];
        if (*m->problem)
            wf_doctor_add(d, WF_PROBLEM_RENEWAL_FAILING, WF_DOCTOR_TEXT(d, "node %s", m->node),
                          m->problem, NULL);
    }
}
