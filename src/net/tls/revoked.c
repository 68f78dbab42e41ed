// SPDX-License-Identifier: Apache-2.0
#include "net/tls/revoked.h"

#include <openssl/x509v3.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/assert.h"
#include "base/hash.h"
#include "base/limits.h"
#include "base/limits/state.h"
#include "net/tls/session.h"

struct wf_revoked {
    pthread_rwlock_t lock;            // guards entries and refused
    struct wf_revoked_entry *entries; // sorted
    size_t n;
    char refused[WF_LIST_MAX][WF_NODE_NAME_MAX + 1]; // by the configuration; also under the lock
    unsigned n_refused;
    ASN1_OCTET_STRING *dropped_ca; // its key ID, or NULL; also under the lock
    _Atomic uint64_t version;
    _Atomic wf_unix_ms time;
    _Atomic int64_t doubt_ms;
};

struct wf_revoked *wf_revoked_new(void)
{
    struct wf_revoked *r = calloc(1, sizeof *r);
    if (r && pthread_rwlock_init(&r->lock, NULL) != 0) {
        free(r);
        return NULL;
    }
    return r;
}

void wf_revoked_free(struct wf_revoked *r)
{
    if (!r)
        return;
    pthread_rwlock_destroy(&r->lock);
    ASN1_OCTET_STRING_free(r->dropped_ca);
    free(r->entries);
    free(r);
}

static int compare(const void *a, const void *b)
{
    const struct wf_revoked_entry *x = a, *y = b;
    int by = strcmp(x->serial, y->serial);
    if (by == 0)
        by = (int)x->kind - (int)y->kind;
    if (by == 0)
        by = strcmp(x->name, y->name);
    return by != 0 ? by : x->told - y->told;
}

void wf_revoked_set(struct wf_revoked *r, struct wf_revoked_entry *entries, size_t n)
{
    if (n > 0)
        qsort(entries, n, sizeof *entries, compare);
    size_t kept = 0;
    for (size_t i = 0; i < n; i++) {
        if (kept == 0 || compare(&entries[kept - 1], &entries[i]) != 0)
            entries[kept++] = entries[i];
        else if (entries[i].until > entries[kept - 1].until)
            entries[kept - 1].until = entries[i].until;
    }
    n = kept;
    pthread_rwlock_wrlock(&r->lock);
    struct wf_revoked_entry *old = r->entries;
    r->entries = entries;
    r->n = n;
    pthread_rwlock_unlock(&r->lock);
    atomic_fetch_add(&r->version, 1);
    free(old);
}

// --- as nodes tell each other --------------------------------------------------------------------

void wf_revoked_pack(const struct wf_revoked_entry *entries, size_t n, struct wf_buf *out)
{
    for (size_t i = 0; i < n; i++) {
        wf_buf_put_text(out, entries[i].serial);
        wf_buf_put_text(out, entries[i].name);
        wf_buf_put_u8(out, (uint8_t)entries[i].kind);
        wf_buf_put_u64(out, (uint64_t)entries[i].until);
    }
}

static void get_entry(struct wf_reader *r, struct wf_revoked_entry *e)
{
    wf_get_text(r, e->serial, sizeof e->serial);
    wf_get_text(r, e->name, sizeof e->name);
    e->told = true;
    e->kind = (enum wf_identity_kind)wf_get_u8(r);
    e->until = (wf_unix_ms)wf_get_u64(r);
    r->failed |= e->kind > WF_ID_SERVICE;
}

int wf_revoked_unpack(const uint8_t *data, size_t len, struct wf_revoked_entry **entries, size_t *n)
{
    struct wf_reader r = wf_reader_of(data, len);
    struct wf_revoked_entry each;
    *n = 0;
    while (r.left > 0 && !r.failed && *n <= WF_REVOKED_MAX) {
        get_entry(&r, &each);
        *n += 1;
    }
    if (r.failed || *n > WF_REVOKED_MAX)
        return WF_INVALID_ARGUMENT;
    *entries = calloc(*n + 1, sizeof **entries);
    if (!*entries)
        return WF_RESOURCE_EXHAUSTED;
    r = wf_reader_of(data, len);
    for (size_t i = 0; i < *n; i++)
        get_entry(&r, &(*entries)[i]);
    return WF_OK;
}

// --- the list ------------------------------------------------------------------------------------

uint64_t wf_revoked_version(const struct wf_revoked *r)
{
    return atomic_load_explicit(&r->version, memory_order_acquire);
}

bool wf_certificate_serial(const X509 *cert, char out[WF_SERIAL_MAX + 1])
{
    const ASN1_INTEGER *serial = X509_get0_serialNumber(cert);
    const uint8_t *p = ASN1_STRING_get0_data(serial);
    size_t len = (size_t)ASN1_STRING_length(serial);
    char hex[WF_SERIAL_MAX + 1];
    if (len > WF_SERIAL_MAX / 2)
        return false;
    wf_hex(p, len, hex);
    strcpy(out, hex + strspn(hex, "0"));
    return true;
}

static const struct wf_revoked_entry *find(const struct wf_revoked *r, const char *serial,
                                           enum wf_identity_kind kind, const char *name, bool told)
{
    struct wf_revoked_entry key = {.kind = kind, .told = told};
    snprintf(key.serial, sizeof key.serial, "%s", serial);
    snprintf(key.name, sizeof key.name, "%s", name);
    return r->n > 0 ? bsearch(&key, r->entries, r->n, sizeof key, compare) : NULL;
}

void wf_revoked_refuse_nodes(struct wf_revoked *r, char *const *nodes, unsigned n)
{
    WF_ASSERT(n <= WF_LIST_MAX);
    pthread_rwlock_wrlock(&r->lock);
    for (unsigned i = 0; i < n; i++)
        snprintf(r->refused[i], sizeof r->refused[i], "%s", nodes[i]);
    r->n_refused = n;
    pthread_rwlock_unlock(&r->lock);
    atomic_fetch_add(&r->version, 1);
}

void wf_revoked_drop_ca(struct wf_revoked *r, X509 *ca)
{
    const ASN1_OCTET_STRING *id = X509_get0_subject_key_id(ca);
    pthread_rwlock_wrlock(&r->lock);
    if (id && (!r->dropped_ca || ASN1_OCTET_STRING_cmp(id, r->dropped_ca) != 0)) {
        ASN1_OCTET_STRING_free(r->dropped_ca);
        r->dropped_ca = ASN1_OCTET_STRING_dup(id);
        atomic_fetch_add(&r->version, 1);
    }
    pthread_rwlock_unlock(&r->lock);
}

static bool is_of_dropped_ca(const struct wf_revoked *r, const X509 *cert)
{
    AUTHORITY_KEYID *issuer =
        r->dropped_ca ? X509_get_ext_d2i(cert, NID_authority_key_identifier, NULL, NULL) : NULL;
    bool is = issuer && issuer->keyid && ASN1_OCTET_STRING_cmp(issuer->keyid, r->dropped_ca) == 0;
    AUTHORITY_KEYID_free(issuer);
    return is;
}

static bool is_refused(const struct wf_revoked *r, const char *serial, const struct wf_identity *id)
{
    bool is = false;
    for (unsigned i = 0; i < r->n_refused && id->kind == WF_ID_NODE; i++) {
        const char *each = r->refused[i];
        is |= strcmp(each, id->name) == 0 || strcasecmp(each + strspn(each, "0"), serial) == 0;
    }
    return is;
}

bool wf_revoked_has_node(struct wf_revoked *r, const char *name, wf_unix_ms *until)
{
    bool refused = false;
    pthread_rwlock_rdlock(&r->lock);
    for (unsigned i = 0; i < r->n_refused; i++)
        refused |= strcmp(r->refused[i], name) == 0;
    const struct wf_revoked_entry *all = find(r, "", WF_ID_NODE, name, false);
    const struct wf_revoked_entry *told = find(r, "", WF_ID_NODE, name, true);
    all = !all || (told && told->until > all->until) ? told : all;
    *until = all && !refused ? all->until : INT64_MAX;
    pthread_rwlock_unlock(&r->lock);
    return all || refused;
}

static bool names(const struct wf_revoked *r, const struct wf_identity *id, const char *serial,
                  wf_unix_ms begins, bool told)
{
    const struct wf_revoked_entry *all = find(r, "", id->kind, id->name, told);
    return (all && begins <= all->until) || (!told && is_refused(r, serial, id)) ||
           (*serial &&
            (find(r, serial, WF_ID_NONE, "", told) || find(r, serial, id->kind, id->name, told)));
}

bool wf_revoked_has(struct wf_revoked *r, const X509 *cert, const struct wf_identity *id)
{
    char serial[WF_SERIAL_MAX + 1] = "";
    wf_unix_ms begins = wf_certificate_time(X509_get0_notBefore(cert));
    (void)wf_certificate_serial(cert, serial);
    pthread_rwlock_rdlock(&r->lock);
    bool has = names(r, id, serial, begins, false) || names(r, id, serial, begins, true) ||
               is_of_dropped_ca(r, cert);
    pthread_rwlock_unlock(&r->lock);
    return has;
}

enum wf_revoked_by wf_revoked_by(struct wf_revoked *r, const struct wf_identity *id)
{
    pthread_rwlock_rdlock(&r->lock);
    enum wf_revoked_by by = names(r, id, id->serial, id->begins, false)  ? WF_REVOKED_HERE
                            : names(r, id, id->serial, id->begins, true) ? WF_REVOKED_TOLD
                                                                         : WF_REVOKED_NOT;
    pthread_rwlock_unlock(&r->lock);
    return by;
}

void wf_revoked_set_time(struct wf_revoked *r, wf_unix_ms now)
{
    if (atomic_exchange(&r->time, now) == 0 && now != 0)
        atomic_fetch_add(&r->version, 1);
}

void wf_revoked_set_doubt(struct wf_revoked *r, int64_t ms)
{
    if (ms >= -WF_CLOCK_SKEW_MS && ms <= WF_CLOCK_SKEW_MS)
        ms = 0;
    if (atomic_exchange(&r->doubt_ms, ms) > 0 && ms <= 0)
        atomic_fetch_add(&r->version, 1); // a link that it let in may be dated ahead after all
}

wf_unix_ms wf_revoked_time(const struct wf_revoked *r, bool node_link)
{
    wf_unix_ms now = r ? atomic_load_explicit(&r->time, memory_order_relaxed) : 0;
    if (now == 0)
        return wf_clock_unix_ms();
    int64_t doubt = node_link ? atomic_load(&r->doubt_ms) : 0;
    return doubt < 0 ? now + doubt : now;
}

bool wf_revoked_misses(const struct wf_revoked *r, const X509 *cert, bool node_link)
{
    wf_unix_ms now = r ? atomic_load_explicit(&r->time, memory_order_relaxed) : 0;
    int64_t doubt = now != 0 && node_link ? atomic_load(&r->doubt_ms) : 0;
    wf_unix_ms latest = now + (doubt > 0 ? doubt : 0) + WF_CLOCK_SKEW_MS;
    return now != 0 && wf_certificate_time(X509_get0_notBefore(cert)) > latest;
}
