// SPDX-License-Identifier: Apache-2.0
#include "cluster/replication/raft/configuration.h"

#include <stdio.h>
#include <string.h>

#include "base/address.h"
#include "base/assert.h"
#include "base/buf.h"
#include "base/text/name.h"

// --- members -----------------------------------------------------------------------------------

void wf_member_address(const struct wf_member *m, char out[WF_MEMBER_ADDRESS_MAX])
{
    int n = snprintf(out, WF_MEMBER_ADDRESS_MAX, "%s|%s|%s", m->name, m->region, m->address);

    WF_ASSERT(n > 0 && n < WF_MEMBER_ADDRESS_MAX);
}

int wf_member_check(const struct wf_member *m, struct wf_err *err)
{
    bool named = wf_name_ok(m->name);

    if (!named || !wf_name_ok(m->region))
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_NAME,
                              "\"%s\" is not a valid name for a %s: " WF_NAME_RULE,
                              named ? m->region : m->name, named ? "region" : "node");
    if (!wf_address_ok(m->address, 1))
        return wf_fail_reason(
            err, WF_INVALID_ARGUMENT, WF_WHY_BAD_ADDRESS,
            "\"%s\" is not an address HOST:PORT (an IPv6 address goes in brackets)", m->address);
    if (m->id == 0)
        return wf_fail(err, WF_INVALID_ARGUMENT, "member %s has no id", m->name);
    return WF_OK;
}

// Copies up to the next '|' into out, or up to the end if last is true.
static const char *take_field(const char *p, char *out, size_t max, bool last)
{
    const char *end = last ? p + strlen(p) : strchr(p, '|');

    if (!end || (size_t)(end - p) > max)
        return NULL;
    memcpy(out, p, (size_t)(end - p));
    out[end - p] = '\0';
    return last ? end : end + 1;
}

int wf_member_parse(const struct raft_server *server, struct wf_member *out)
{
    const char *p = server->address;

    memset(out, 0, sizeof *out);
    out->id = server->id;
    out->role = (enum wf_role)server->role;
    p = take_field(p, out->name, WF_NODE_NAME_MAX, false);
    if (p)
        p = take_field(p, out->region, WF_NODE_NAME_MAX, false);
    if (p)
        p = take_field(p, out->address, WF_ADDRESS_MAX, true);
    return p ? WF_OK : WF_INVALID_ARGUMENT;
}

// --- bytes -------------------------------------------------------------------------------------

static int decode_server(struct wf_reader *r, struct raft_configuration *out)
{
    uint64_t id = wf_get_u64(r);
    const char *address = (const char *)r->p;
    size_t len = r->failed ? 0 : strnlen(address, r->left);
    int role;

    if (r->failed || len == r->left)
        return WF_INVALID_ARGUMENT;
    (void)wf_get_bytes(r, len + 1);
    role = wf_get_u8(r);
    if (r->failed || id == 0 || role > RAFT_SPARE)
        return WF_INVALID_ARGUMENT;
    switch (raft_configuration_add(out, id, address, role)) {
    case 0:
        return WF_OK;
    case RAFT_NOMEM:
        return WF_RESOURCE_EXHAUSTED;
    default:
        return WF_INVALID_ARGUMENT;
    }
}

int wf_configuration_decode(struct wf_bytes in, struct raft_configuration *out)
{
    struct wf_reader r = wf_reader_of(in.data, in.len);
    uint8_t version = wf_get_u8(&r);
    uint64_t n = wf_get_u64(&r);
    int rc = WF_OK;

    raft_configuration_init(out);
    if (r.failed || version != 1 || n > WF_MEMBERS_MAX)
        return WF_INVALID_ARGUMENT;
    for (uint64_t i = 0; i < n && rc == WF_OK; i++)
        rc = decode_server(&r, out);
    if (rc != WF_OK) {
        raft_configuration_close(out);
        raft_configuration_init(out);
    }
    return rc;
}

int wf_configuration_pack(const struct raft_configuration *c, struct raft_buffer *out)
{
    size_t len = 1 + 8; // the format and the number of servers
    int rv = raft_configuration_encode(c, out);

    if (rv != 0)
        return rv;
    for (unsigned i = 0; i < c->n; i++)
        len += 8 + strlen(c->servers[i].address) + 1 + 1;
    WF_ASSERT(len <= out->len && out->len - len < 8);
    memset((uint8_t *)out->base + len, 0, out->len - len);
    return 0;
}

int wf_configuration_encode(const struct wf_member *members, unsigned n, struct wf_bytes *out,
                            struct wf_err *err)
{
    struct raft_configuration c;
    struct raft_buffer buf;
    char address[WF_MEMBER_ADDRESS_MAX];
    int rv = 0, rc = WF_OK;

    raft_configuration_init(&c);
    for (unsigned i = 0; i < n && rc == WF_OK && rv == 0; i++) {
        rc = wf_member_check(&members[i], err);
        if (rc != WF_OK)
            break;
        wf_member_address(&members[i], address);
        rv = raft_configuration_add(&c, members[i].id, address, (int)members[i].role);
    }
    if (rc == WF_OK && rv == 0)
        rv = wf_configuration_pack(&c, &buf);
    raft_configuration_close(&c);
    if (rc != WF_OK)
        return rc;
    if (rv != 0)
        return wf_fail(err, rv == RAFT_NOMEM ? WF_RESOURCE_EXHAUSTED : WF_INVALID_ARGUMENT,
                       "cannot encode the membership: %s", raft_strerror(rv));
    *out = (struct wf_bytes){buf.base, buf.len};
    return WF_OK;
}

// --- access ------------------------------------------------------------------------------------

const struct raft_server *wf_configuration_get(const struct raft_configuration *c, uint64_t id)
{
    for (unsigned i = 0; i < c->n; i++) {
        if (c->servers[i].id == id)
            return &c->servers[i];
    }
    return NULL;
}

unsigned wf_configuration_voters(const struct raft_configuration *c)
{
    unsigned n = 0;

    for (unsigned i = 0; i < c->n; i++)
        n += c->servers[i].role == RAFT_VOTER;
    return n;
}
