// SPDX-License-Identifier: Apache-2.0
// The doctor's checks of logins: who could not log in without a quorum, and whose role no group confirms.
#include "api/doctor/diagnosis.h"
#include "query/accounts/locked_out.h"
#include "state/login.h"

enum { NAMED_MAX = 20 };

static const char *names_of(struct wf_diagnosis *d, const char *const *users, size_t n)
{
    const char *names = "";

    for (size_t i = 0; i < n && i < NAMED_MAX; i++)
        names = WF_DOCTOR_TEXT(d, "%s%s%s", names, i > 0 ? ", " : "", users[i]);
    return n > NAMED_MAX ? WF_DOCTOR_TEXT(d, "%s and %zu more", names, n - NAMED_MAX) : names;
}

// Entra ID and Okta omit the claim for a user in no group, so these users may have lost their access there.
static int check_groups(struct wf_diagnosis *d, struct wf_err *err)
{
    const char **users;
    size_t n;

    int rc = wf_state_roles_without_groups(d->reader, &d->arena, &users, &n, err);
    if (rc == WF_OK && n > 0)
        wf_doctor_add(d, WF_PROBLEM_ROLE_WITHOUT_GROUPS, "",
                      WF_DOCTOR_TEXT(d, "single sign-on sent no groups for %s, who kept their %s",
                                     names_of(d, users, n), n == 1 ? "role" : "roles"),
                      NULL);
    return rc;
}

static int check_quorum_loss(struct wf_diagnosis *d, struct wf_err *err)
{
    struct wf_locked_out people;

    int rc = wf_state_locked_out(d->reader, &d->arena, d->now, &people, err);
    if (rc != WF_OK || people.n == 0)
        return rc;
    const char *names = names_of(d, people.users, people.n);
    wf_doctor_add(d, WF_PROBLEM_NO_LOGIN_WITHOUT_QUORUM, "",
                  WF_DOCTOR_TEXT(d, "%s %s on call, and could not log in if the quorum were lost",
                                 names, people.n == 1 ? "is" : "are"),
                  people.provisional_logins
                      ? NULL
                      : "have them log in now, or allow logins without a quorum with `watchfire "
                        "settings set --provisional-logins`");
    return WF_OK;
}

int wf_doctor_check_logins(struct wf_diagnosis *d, const char **token, struct wf_err *err)
{
    int rc = check_quorum_loss(d, err);

    *token = "";
    return rc == WF_OK ? check_groups(d, err) : rc;
}
