// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/secret_loss.h"

#include <string.h>

#include "domain/pager/origin.h"
#include "domain/pager/primary_url.h"
#include "domain/pager/secret_header.h"
#include "proto/fields.h"
#include "proto/traits.h"
#include "watchfire/v1/tracker.pb-c.h"
#include "watchfire/v1/webhook.pb-c.h"

// The exceptions, for a field with WF_LOSES_SECRETS that has changed.
static bool is_harmless(const ProtobufCFieldDescriptor *f, const ProtobufCMessage *before,
                        const ProtobufCMessage *after)
{
    if (before->descriptor == &wf__probe__descriptor)
        return !wf_field_flag(before, "authenticated");
    if (before->descriptor == &wf__webhook__descriptor ||
        before->descriptor == &wf__tracker__descriptor)
        return wf_same_origin(wf_field_text(before, f->name), wf_field_text(after, f->name));
    if (before->descriptor == &wf__primary_pager__descriptor)
        return wf_primary_keeps_keys((const void *)before, (const void *)after);
    return strcmp(f->name, "s3_url") == 0 && wf_field_is_set(f, after); // another bucket
}

bool wf_loses_secrets(const ProtobufCMessage *before, const ProtobufCMessage *after)
{
    const ProtobufCMessageDescriptor *d = before->descriptor;
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++)
        if (wf_field_has(d, f, WF_LOSES_SECRETS) && !wf_field_equal(f, before, after) &&
            !is_harmless(f, before, after))
            return true;
    return false;
}

// Returns the next header from *i on that can affect where a request goes or what it does, or NULL.
static const char *next_directing_header(const Wf__Probe *p, size_t *i)
{
    while (*i < p->n_headers) {
        const char *line = p->headers[(*i)++];
        if (wf_header_form(line) == WF_HEADER_IS_PUBLIC &&
            !wf_headers_have_same_name(line, "User-Agent") &&
            !wf_headers_have_same_name(line, "Accept-Language") &&
            !wf_headers_have_same_name(line, "Cache-Control"))
            return line;
    }
    return NULL;
}

static bool has_same_directing_headers(const Wf__Probe *a, const Wf__Probe *b)
{
    for (size_t i = 0, k = 0;;) {
        const char *x = next_directing_header(a, &i), *y = next_directing_header(b, &k);
        if (!x || !y || strcmp(x, y) != 0)
            return x == y;
    }
}

// A redirect from http:// to https:// on the default ports keeps the credentials, too.
static bool only_adds_tls(const char *before, const char *after)
{
    const char *rest = before + strlen("http");

    return strncmp(before, "http://", strlen("http://")) == 0 &&
           strncmp(after, "https", strlen("https")) == 0 &&
           strcmp(after + strlen("https"), rest) == 0;
}

static bool is_safe_for_probe(const char *field, const Wf__Probe *before, const Wf__Probe *after)
{
    if (strcmp(field, "url") == 0)
        return only_adds_tls(before->url, after->url);
    if (strcmp(field, "headers") == 0)
        return has_same_directing_headers(before, after);
    if (strcmp(field, "insecure") == 0)
        return !after->insecure;
    return strcmp(field, "authenticated") == 0;
}

bool wf_probe_may_disclose(const Wf__Probe *before, const Wf__Probe *after)
{
    const ProtobufCMessageDescriptor *d = before->base.descriptor;
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++)
        if (wf_field_has(d, f, WF_LOSES_SECRETS) &&
            !wf_field_equal(f, &before->base, &after->base) &&
            !is_safe_for_probe(f->name, before, after))
            return true;
    return false;
}
