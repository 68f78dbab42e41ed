// SPDX-License-Identifier: Apache-2.0
#include "daemon/threads/acme_issuer.h"

#include <glib.h>

#include "state/members/acme.h"

static char *issuer_of(const char *directory, const struct wf_key *key)
{
    return g_strdup_printf("%s %.*s", directory, WF_KEY_FINGERPRINT, key->id);
}

char *wf_acme_issuer(struct wf_state_reader *r, const char *directory,
                     const struct wf_pager_key *keyring)
{
    unsigned first = keyring->first, n = keyring->n;
    for (unsigned i = 0; i < n; i++) {
        g_autofree char *issuer = issuer_of(directory, &keyring->keys[(first + i) % n]);
        if (wf_state_acme_has_certificate(r, issuer))
            return g_steal_pointer(&issuer);
    }
    return issuer_of(directory, &keyring->keys[first]);
}
