// SPDX-License-Identifier: Apache-2.0
#include "api/doctor/path_results.h"

#include <string.h>

bool wf_path_failed(const Wf__PathTest *t)
{
    return t->outcome >= WF__PATH_OUTCOME__DNS_FAILED;
}

bool wf_path_certificate_failed(const Wf__PathTest *t)
{
    return t->outcome == WF__PATH_OUTCOME__CERTIFICATE_INVALID ||
           t->outcome == WF__PATH_OUTCOME__CERTIFICATE_UNTRUSTED;
}

bool wf_path_same(const Wf__PathTest *a, const Wf__PathTest *b)
{
    if (a->kind != b->kind)
        return false;
    if (a->kind != WF__PATH_KIND__URL)
        return strcmp(a->server, b->server) == 0;
    // A failed lookup has no address.
    return strcmp(a->url, b->url) == 0 &&
           (!*a->address || !*b->address || strcmp(a->address, b->address) == 0);
}

static bool passes_elsewhere(const Wf__PathTest *t, Wf__MemberReport *const *reports, size_t n,
                             wf_unix_ms since)
{
    for (size_t i = 0; i < n; i++)
        for (size_t k = 0; reports[i] && k < reports[i]->n_tests; k++) {
            const Wf__PathTest *other = reports[i]->tests[k];
            if (reports[i]->tested_ms >= since && other->outcome == WF__PATH_OUTCOME__OK &&
                strcmp(other->from, t->from) != 0 && strcmp(other->from, t->server) != 0 &&
                wf_path_same(t, other))
                return true;
        }
    return false;
}

const char *wf_path_cause(struct wf_arena *a, const Wf__PathTest *t,
                          Wf__MemberReport *const *reports, size_t n, wf_unix_ms since)
{
    if (passes_elsewhere(t, reports, n, since))
        return wf_arena_printf(a, "from/%s", t->from);
    if (t->kind == WF__PATH_KIND__ADDRESS)
        return wf_arena_printf(a, "address/%s", t->server);
    if (wf_path_certificate_failed(t))
        return "public-certificate";
    if (t->outcome == WF__PATH_OUTCOME__DNS_FAILED)
        return "dns";
    return *t->server ? wf_arena_printf(a, "public/%s", t->server) : "url";
}

const char *wf_path_problem(struct wf_arena *a, const Wf__PathTest *t, const char *from)
{
    const char *to =
        t->kind == WF__PATH_KIND__URL
            ? t->url
            : wf_arena_printf(a, "%snode %s",
                              t->kind == WF__PATH_KIND__PUBLIC ? "the public port of " : "",
                              t->server);
    if (t->outcome == WF__PATH_OUTCOME__DNS_FAILED)
        return wf_arena_printf(a, "%s cannot resolve the hostname of %s: %s", from, to, t->detail);
    const char *verb = wf_path_certificate_failed(t)                 ? "verify the certificate of"
                       : t->outcome == WF__PATH_OUTCOME__UNREACHABLE ? "connect to"
                                                                     : "deliver a test alert to";
    return wf_arena_printf(a, "%s cannot %s %s at %s: %s", from, verb, to, t->address, t->detail);
}
