// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/privileges.h"

#include <errno.h>
#include <glib.h>
#include <grp.h>
#include <pwd.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

static int become(const struct passwd *pw, struct wf_err *err)
{
    if (initgroups(pw->pw_name, pw->pw_gid) != 0 || setgid(pw->pw_gid) != 0 ||
        setuid(pw->pw_uid) != 0)
        return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_PERMISSIONS,
                              "cannot become user %s: %s", pw->pw_name, strerror(errno));
    if (setuid(0) == 0)
        return wf_fail_reason(err, WF_INTERNAL, WF_WHY_PERMISSIONS,
                              "became user %s, but could become root again", pw->pw_name);
    return WF_OK;
}

int wf_privileges_drop(const char *user, struct wf_err *err)
{
    int rc = WF_OK;
    umask(077); // otherwise SQLite makes files that others can read
    (void)prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    if (user) {
        errno = 0;
        const struct passwd *pw = getpwnam(user);
        if (!pw)
            return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_CONFIG,
                                  "user: there is no user %s: create it "
                                  "(docs/start/installing.md), or correct the line",
                                  user);
        if (geteuid() == 0 && pw->pw_uid != 0)
            rc = become(pw, err);
        else if (geteuid() != pw->pw_uid)
            rc = wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_PERMISSIONS,
                                "user: watchfired runs as user %u, not as root, and cannot become "
                                "%s",
                                (unsigned)geteuid(), user);
    }
    // This must come after setuid(), which resets it.
    (void)prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
    return rc;
}

int wf_privileges_become_owner(const char *dir, struct wf_err *err)
{
    struct stat st;
    const struct passwd *owner =
        geteuid() == 0 && stat(dir, &st) == 0 && st.st_uid != 0 ? getpwuid(st.st_uid) : NULL;
    g_autofree char *name = owner ? g_strdup(owner->pw_name) : NULL;
    return name ? wf_privileges_drop(name, err) : WF_OK;
}
