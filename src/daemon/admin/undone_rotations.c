// SPDX-License-Identifier: Apache-2.0
#include "daemon/admin/undone_rotations.h"

#include <openssl/crypto.h>
#include <stdio.h>
#include <string.h>

#include "daemon/backup/recovery_bundle.h"
#include "delivery/notify/key_files.h"
#include "cluster/pki/pem.h"
#include "api/services/authority.h"
#include "state/members/ca.h"
#include "state/members/key_rotation.h"
#include "state/members/old_keys.h"

// Returns the ID of the newest trusted CA that the bundle's writer had dropped, or 0. CAs are dropped in order.
static uint32_t dropped_by(const Wf__GetCaResponse *known, const struct wf_recovery_bundle *bundle)
{
    gsize len;
    const char *pem = g_bytes_get_data(bundle->ca, &len);
    uint32_t dropped = 0;
    for (size_t i = known->n_cas; i-- > 0;) {
        const Wf__ClusterCa *ca = known->cas[i];
        if (memmem(pem, len, ca->certificate, strlen(ca->certificate)))
            break;
        dropped = ca->retired ? dropped : ca->id;
    }
    return dropped;
}

static bool has_unknown_issuer(const Wf__GetCaResponse *known, const char *path)
{
    g_autoptr(X509) certificate = wf_pem_load_cert(path);
    for (size_t i = 0; certificate && i < known->n_cas; i++) {
        g_autoptr(X509) ca = wf_pem_cert(known->cas[i]->certificate);
        if (ca && wf_pki_has_issued(ca, certificate))
            return false;
    }
    return certificate != NULL;
}

// Returns the ID of the newest CA that is trusted again, or 0.
static uint32_t revived_ca(const struct wf_ca_state *s, const struct wf_config *config,
                           const GArray *bundles, wf_unix_ms until)
{
    uint32_t revived = 0;
    if (s->newest && has_unknown_issuer(&s->shown, config->tls.cert))
        return s->newest->shown->id;
    for (unsigned i = 0; bundles && i < bundles->len; i++) {
        const struct wf_recovery_bundle *b = &g_array_index(bundles, struct wf_recovery_bundle, i);
        uint32_t dropped = b->time > until ? dropped_by(&s->shown, b) : 0;
        revived = MAX(revived, dropped);
    }
    return revived;
}

// A keyring only grows, so its last key is from the latest rotation.
static bool has_later_key(const struct wf_key_rotation *known, const struct wf_config *config)
{
    const char *path = config->pager.key_file;
    g_autofree struct wf_pager_key *keyring = g_new0(struct wf_pager_key, 1);
    struct wf_err ignored; // the node reports unreadable keys when it starts
    bool later = path && wf_pager_key_load(keyring, path, &ignored) == WF_OK &&
                 wf_pager_key_load_stored(keyring, path, config->data_dir, &ignored) == WF_OK &&
                 keyring->n > 1;
    for (size_t i = 0; later && i < known->n_keys; i++)
        later = strcmp(known->keys[i].id, keyring->keys[keyring->n - 1].id) != 0;
    OPENSSL_cleanse(keyring, sizeof *keyring);
    return later;
}

int wf_note_undone_rotations(struct wf_state *state, const struct wf_config *config,
                             const GArray *bundles, wf_unix_ms until, struct wf_err *err)
{
    struct wf_state_reader *reader;
    struct wf_key_rotation rotation;
    struct wf_ca_state cas;
    struct wf_arena arena;
    int rc = wf_state_reader_open(&reader, state, err);
    if (rc != WF_OK)
        return rc;
    wf_arena_init_sure(&arena);
    rc = wf_state_ca(reader, &arena, &cas, err);
    if (rc == WF_OK)
        rc = wf_state_key_rotation(reader, "", until, &rotation, err);
    uint32_t ca = rc == WF_OK ? revived_ca(&cas, config, bundles, until) : 0;
    bool key = rc == WF_OK && has_later_key(&rotation, config);
    wf_arena_free(&arena);
    wf_state_reader_close(reader);
    if (ca != 0) {
        puts("Warning: this backup is from before a CA rotation. The restored cluster trusts\n"
             "the old CA again, including its admin certificates. Repeat the rotation there\n"
             "with `watchfire ca add` and `watchfire ca drop`.");
        rc = wf_state_note_undone_rotation(state, WF_OLD_CA, ca, err);
    }
    if (key && rc == WF_OK) {
        puts("Warning: this backup is from before a rotation of the encryption key. The\n"
             "restored cluster uses the old key again. Run `watchfire cluster rotate-key` there.");
        rc = wf_state_note_undone_rotation(state, WF_OLD_ENCRYPTION_KEY,
                                           (int64_t)rotation.number + 1, err);
    }
    return rc;
}
