// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/credentials.h"

#include <glib.h>
#include <openssl/ssl.h>
#include <stdio.h>
#include <string.h>

#include "base/text/base64.h"
#include "domain/pager/secret_header.h"
#include "inbound/probe/client_certificate.h"
#include "state/members/sealed_values.h"

enum { LABEL_SIZE = WF_USER_NAME_MAX + 64 };

static const char *label_of(const Wf__SetProbeCredentialsCommand *c, size_t part,
                            char out[LABEL_SIZE])
{
    snprintf(out, LABEL_SIZE, "probe/%.*s/%zu/%zu", WF_USER_NAME_MAX, c->name, part, c->n_parts);
    return out;
}

static bool has_basic(const Wf__SetProbeCredentialsRequest *r)
{
    return *r->username || *r->password;
}

static bool has_proxy_login(const Wf__SetProbeCredentialsRequest *r)
{
    return *r->proxy_username || *r->proxy_password;
}

static bool is_header(const char *line)
{
    size_t name = strspn(
        line, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789!#$%&'*+-.^_`|~");
    return name > 0 && line[name] == ':' && line[name + 1 + strspn(line + name + 1, " \t")] &&
           !strpbrk(line, "\r\n");
}

static const char *header_error(const Wf__SetProbeCredentialsRequest *r)
{
    if (strchr(r->username, ':') || strchr(r->proxy_username, ':'))
        return "the user name cannot contain a colon: enter the password separately";
    for (size_t i = 0; i < r->n_headers; i++) {
        if (!is_header(r->headers[i]))
            return "each header must be one line such as \"Authorization: Bearer TOKEN\"";
        if (has_basic(r) && strncasecmp(r->headers[i], "Authorization:", 14) == 0)
            return "use either basic authentication or an Authorization header";
    }
    return NULL;
}

static const char *certificate_error(const char *pem)
{
    SSL_CTX *ctx = SSL_CTX_new(TLS_client_method());
    const char *error = ctx ? wf_client_certificate_use(ctx, pem) : "the server is out of memory";
    SSL_CTX_free(ctx);
    return error;
}

static void write_basic(struct wf_buf *text, struct wf_arena *arena, const char *header,
                        const char *username, const char *password)
{
    char *pair = wf_arena_printf(arena, "%s:%s", username, password);
    wf_buf_printf(text, "%s: Basic ", header);
    wf_base64_put(text, (const uint8_t *)pair, strlen(pair), true);
    wf_buf_putc(text, '\n');
    OPENSSL_cleanse(pair, strlen(pair));
}

static int write_text(const Wf__SetProbeCredentialsRequest *r, struct wf_arena *arena,
                      struct wf_buf *text, struct wf_err *err)
{
    for (size_t i = 0; i < r->n_headers; i++)
        wf_buf_printf(text, "%s\n", r->headers[i]);
    if (has_basic(r))
        write_basic(text, arena, "Authorization", r->username, r->password);
    if (has_proxy_login(r))
        write_basic(text, arena, WF_PROXY_HEADER_MARK "Proxy-Authorization", r->proxy_username,
                    r->proxy_password);
    wf_buf_putc(text, '\n');
    size_t pem = text->len;
    if (*r->client_certificate || *r->client_key)
        wf_buf_printf(text, "%s\n%s\n", r->client_certificate, r->client_key);
    if (!wf_buf_cstr(text) || r->n_headers > WF_PROBE_HEADERS_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "credentials can have at most %d headers and %d KiB",
                              WF_PROBE_HEADERS_MAX, WF_PROBE_CREDENTIALS_MAX / 1024);
    const char *error = header_error(r);
    if (!error && text->len > pem)
        error = certificate_error(wf_buf_text(text) + pem);
    return error ? wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_MALFORMED, "%s", error) : WF_OK;
}

static int encrypt_text(const struct wf_pager_key *key, const char *text, struct wf_arena *arena,
                        Wf__SetProbeCredentialsCommand *c, struct wf_err *err)
{
    c->n_parts = (strlen(text) + WF_SECRET_MAX - 1) / WF_SECRET_MAX;
    c->parts = wf_arena_calloc(arena, c->n_parts, sizeof *c->parts);
    for (size_t i = 0; i < c->n_parts; i++) {
        char part[WF_SECRET_MAX + 1], label[LABEL_SIZE];
        snprintf(part, sizeof part, "%.*s", WF_SECRET_MAX, text + i * WF_SECRET_MAX);
        c->parts[i].data = wf_arena_alloc(arena, WF_SEALED_SECRET_MAX);
        c->parts[i].len = wf_pager_key_seal(key, label_of(c, i, label), part, c->parts[i].data);
        OPENSSL_cleanse(part, sizeof part);
        if (c->parts[i].len == 0)
            return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                                  "the server is out of memory: try again");
    }
    return WF_OK;
}

// Header names are left out: a token with a colon, entered without a name, would be published.
static const char *describe(const Wf__SetProbeCredentialsRequest *r, struct wf_arena *arena)
{
    const char *list = wf_arena_printf(
        arena, "%s%s%s%s",
        r->n_headers == 0   ? ""
        : r->n_headers == 1 ? ", secret header"
                            : ", secret headers",
        has_basic(r) ? ", basic authentication" : "", has_proxy_login(r) ? ", proxy password" : "",
        *r->client_certificate || *r->client_key ? ", client certificate" : "");
    return list + strspn(list, ", ");
}

int wf_probe_credentials_encrypt(const struct wf_pager_key *key,
                                 const Wf__SetProbeCredentialsRequest *request,
                                 struct wf_arena *arena, Wf__SetProbeCredentialsCommand *out,
                                 struct wf_err *err)
{
    wf__set_probe_credentials_command__init(out);
    out->name = request->name;
    out->revision = request->revision;
    out->description = describe(request, arena);
    out->has_headers = request->n_headers > 0 || has_basic(request) || has_proxy_login(request);
    if (!*out->description)
        return WF_OK;
    if (!key)
        return wf_fail(
            err, WF_FAILED_PRECONDITION,
            "this server has no encryption key: set pager.key_file, or use another server");
    WF_SCOPED_BUF(text, WF_PROBE_CREDENTIALS_MAX);
    int rc = write_text(request, arena, &text, err);
    if (rc == WF_OK)
        rc = encrypt_text(key, wf_buf_text(&text), arena, out, err);
    if (text.data)
        OPENSSL_cleanse(text.data, text.len);
    return rc;
}

bool wf_probe_credentials_decrypt(const struct wf_pager_key *key,
                                  const Wf__SetProbeCredentialsCommand *stored,
                                  char out[WF_PROBE_CREDENTIALS_MAX + 1])
{
    if (!stored || stored->n_parts == 0 ||
        stored->n_parts > WF_PROBE_CREDENTIALS_MAX / WF_SECRET_MAX)
        return false;
    for (size_t i = 0; i < stored->n_parts; i++) {
        struct wf_bytes part = {stored->parts[i].data, stored->parts[i].len};
        char label[LABEL_SIZE];
        struct wf_err err;
        if (wf_pager_key_unseal(key, label_of(stored, i, label), part, out, &err) != WF_OK)
            return false;
        out += strlen(out);
    }
    return true;
}

static const char *header_label(struct wf_arena *arena, const char *probe)
{
    return wf_arena_printf(arena, WF_PROBE_HEADER_LABEL "%s", probe);
}

static bool is_valid_line(const char *line)
{
    for (const char *p = line; *p; p++)
        if (g_ascii_iscntrl(*p))
            return false;
    return strlen(line) <= WF_PROBE_TEXT_MAX;
}

const char *wf_probe_header_encrypt(const struct wf_pager_key *key, struct wf_arena *arena,
                                    const char *probe, const char *line)
{
    uint8_t sealed[WF_SEALED_SECRET_MAX];
    if (!key || key->behind || wf_header_form(line) != WF_HEADER_IS_PLAIN || !is_valid_line(line))
        return line;
    size_t len = wf_pager_key_seal(key, header_label(arena, probe), line, sealed);
    return len > 0 ? wf_header_with_sealed(arena, line, (struct wf_bytes){sealed, len}) : line;
}

const char *wf_probe_header_decrypt(const struct wf_pager_key *key, struct wf_arena *arena,
                                    const char *probe, const char *line)
{
    enum wf_header_form form = wf_header_form(line);
    char text[WF_SECRET_MAX + 1];
    struct wf_err err;
    if (form != WF_HEADER_IS_ENCRYPTED)
        return form == WF_HEADER_IS_HIDDEN ? NULL : line;
    int rc = wf_pager_key_unseal(key, header_label(arena, probe), wf_header_sealed(arena, line),
                                 text, &err);
    const char *plain = rc == WF_OK && *text ? wf_arena_text(arena, text) : NULL;
    OPENSSL_cleanse(text, sizeof text);
    return plain;
}
