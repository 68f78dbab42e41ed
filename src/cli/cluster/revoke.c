// SPDX-License-Identifier: Apache-2.0
// watchfire cluster revoke: revokes one certificate, or all certificates of a name.
#include <openssl/bn.h>
#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text/name.h"
#include "cli/cluster/advice.h"
#include "cli/cluster/runs.h"
#include "cli/cluster/status.h"
#include "cli/core/cli.h"
#include "base/file_write.h"
#include "proto/time.h"
#include "net/tls/session.h"
#include "watchfire/v1/access.pb-c.h"
#include "watchfire/v1/cluster.pb-c.h"
#include "watchfire/v1/session.pb-c.h"
#include "watchfire/v1/user.pb-c.h"

enum { PEM_MAX = 64 * 1024, LOOK_MS = 5000 };

typedef Wf__RevokeCertificateRequest request;

static const Wf__ActorKind actor_kinds[WF_ID_REVOKED + 1] = {
    [WF_ID_USER] = WF__ACTOR_KIND__USER,
    [WF_ID_SERVICE] = WF__ACTOR_KIND__SERVICE,
    [WF_ID_NODE] = WF__ACTOR_KIND__NODE,
};

static int no_memory(struct wf_err *err)
{
    return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory");
}

// Take the serial number, the end and the name from the certificate. The serial number is copied,
// because OpenSSL allocates it in its own way.
static int take_certificate(X509 *cert, request *r, struct wf_err *err)
{
    struct wf_identity id;
    BIGNUM *n = ASN1_INTEGER_to_BN(X509_get0_serialNumber(cert), NULL);
    char *hex = n ? BN_bn2hex(n) : NULL;
    r->serial = hex ? strdup(hex) : NULL;
    OPENSSL_free(hex);
    BN_free(n);
    r->expires_at = wf_timestamp_new(wf_certificate_time(X509_get0_notAfter(cert)));
    if (!r->serial || !r->expires_at)
        return no_memory(err);
    if (wf_certificate_identity(cert, &id, NULL) != WF_OK)
        return WF_OK; // another kind of certificate: the serial number is enough
    r->kind = actor_kinds[id.kind];
    r->name = strdup(id.name);
    return r->name ? WF_OK : no_memory(err);
}

static int take_file(struct wf_cli *cli, const char *path, request *r, struct wf_err *err)
{
    struct wf_identity id;
    WF_SCOPED_BUF(pem, PEM_MAX);
    int rc = wf_file_read(path, cli->in, &pem, err);
    BIO *bio = rc == WF_OK ? BIO_new_mem_buf(pem.data, (int)pem.len) : NULL;
    X509 *cert = bio ? PEM_read_bio_X509(bio, NULL, NULL, NULL) : NULL;
    if (cert && (X509_get_extension_flags(cert) & EXFLAG_CA) &&
        wf_certificate_identity(cert, &id, NULL) != WF_OK)
        rc = wf_fail(err, WF_INVALID_ARGUMENT,
                     "%s is a CA certificate, and revoking it would have no effect: see "
                     "docs/operate/certificates.md",
                     path);
    else if (cert)
        rc = take_certificate(cert, r, err);
    else if (rc == WF_OK)
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "%s is not a PEM certificate", path);
    ERR_clear_error();
    X509_free(cert);
    BIO_free(bio);
    return rc;
}

static bool is_serial(const char *text)
{
    return *text && text[strspn(text, "0123456789abcdefABCDEF:")] == '\0' &&
           access(text, F_OK) != 0;
}

// Fill in what is revoked, which must be given in exactly one way.
static int fill(struct wf_cli *cli, request *r, struct wf_err *err)
{
    static const struct {
        const char *flag;
        enum wf_identity_kind kind;
    } flags[] = {{"user", WF_ID_USER}, {"service", WF_ID_SERVICE}, {"node", WF_ID_NODE}};
    const char *certificate = wf_cli_args_get(&cli->args, "CERTIFICATE"), *name = NULL;
    int given = certificate != NULL;
    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++) {
        const char *value = wf_cli_args_get(&cli->args, flags[i].flag);
        if (!value)
            continue;
        given++;
        name = value;
        r->kind = actor_kinds[flags[i].kind];
    }
    if (given != 1)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "specify one thing to revoke: a certificate's file or serial number, or "
                       "--user, --service or --node with a name");
    if (certificate && !is_serial(certificate)) {
        if (wf_name_ok(certificate) && access(certificate, F_OK) != 0)
            return wf_fail(err, WF_INVALID_ARGUMENT,
                           "there is no file %s; for all certificates of a name put --user, "
                           "--service or --node before it",
                           certificate);
        return take_file(cli, certificate, r, err);
    }
    const char **field = certificate ? &r->serial : &r->name;
    *field = strdup(certificate ? certificate : name);
    return *field ? WF_OK : no_memory(err);
}

// --- does the quorum need the node? -------------------------------------------------------------

static bool is_there(const Wf__Member *m)
{
    return m->connected && m->health != WF__MEMBER_HEALTH__DOWN;
}

// Returns true if the voters that are there are a majority only with this node. *absent is then a
// voter that is not there, or NULL.
static bool quorum_needs(const Wf__GetClusterStatusResponse *s, const char *name,
                         const char **absent)
{
    size_t voters = 0, there = 0;
    bool among = false;
    *absent = NULL;
    for (size_t i = 0; i < s->n_members; i++) {
        const Wf__Member *m = s->members[i];
        if (m->role != WF__MEMBER_ROLE__VOTER)
            continue;
        voters++;
        there += is_there(m);
        among |= is_there(m) && strcmp(m->name, name) == 0;
        if (!is_there(m) && wf_name_ok(m->name))
            *absent = m->name;
    }
    return among && voters > 1 && there == voters / 2 + 1;
}

// Warn if the revocation takes the quorum away, and return true then. It is not refused: a stolen
// key may be worse. One certificate of a node may be one that the node has given up.
static bool warn_of_quorum(struct wf_cli *cli, const ProtobufCMessage *status, const request *r)
{
    const char *absent;
    char text[400];
    if (!quorum_needs((const void *)status, r->name, &absent))
        return false;
    snprintf(text, sizeof text,
             "%sthe cluster will lose its quorum.\n"
             "The voters that are up are not a majority without %s.\n"
             "Writes and server replacements will fail.",
             r->serial[0] ? "if the server still uses it, " : "", r->name);
    wf_cli_say(cli, "Warning: ", text);
    if (absent) {
        WF_SCOPED_BUF(commands, 4096);
        wf_cli_put_replacement(&commands, (const void *)status, absent, false);
        fprintf(cli->err, "First start %s again, or replace it:\n", absent);
        wf_cli_say(cli, "      ", wf_buf_text(&commands));
    } else {
        fputs("First add a voter: see docs/operate/membership.md\n", cli->err);
    }
    fprintf(cli->err,
            "Or, if the machine is still yours, keep its node.pem, and give it a new one:\n"
            "      watchfire init --ca DIR --renew %s\n"
            "      Copy node.pem and node.key there; systemctl reload watchfired\n"
            "      watchfire cluster revoke OLD.pem\n",
            r->name);
    return true;
}

static void tell_way_back(struct wf_cli *cli, const char *name, bool sure)
{
    fflush(cli->out);
    fprintf(cli->err,
            "Next: %sthe cluster has no quorum now.\n"
            "      Start a voter that is down, or give this one a new certificate:\n"
            "      watchfire init --ca DIR --renew %s\n"
            "      Copy node.pem and node.key there; systemctl reload watchfired\n"
            "      If neither can be done, see docs/runbooks/lost-quorum.md\n",
            sure ? "" : "if the revocation succeeded, ", name);
}

// --- is there such a name? -----------------------------------------------------------------------

static bool is_member(const ProtobufCMessage *response, const char *name)
{
    const Wf__GetClusterStatusResponse *r = (const void *)response;
    for (size_t i = 0; i < r->n_members; i++)
        if (strcmp(r->members[i]->name, name) == 0)
            return true;
    return false;
}

// Returns true if there is no such user or service. A certificate names its kind, so --user revokes nothing
// that a service has, and the reverse.
static bool doubt_user(struct wf_cli *cli, const ProtobufCMessage *response, const request *asked)
{
    const Wf__ListUsersResponse *r = (const void *)response;
    for (size_t i = 0; i < r->n_users; i++) {
        if (strcmp(r->users[i]->name, asked->name) != 0)
            continue;
        const char *kind = r->users[i]->kind == WF__ACTOR_KIND__SERVICE ? "service" : "user";
        if (r->users[i]->kind != asked->kind)
            fprintf(cli->err,
                    "Warning: %s is a %s, whose certificates this does NOT revoke. Use:\n"
                    "      watchfire cluster revoke --%s %s\n",
                    asked->name, kind, kind, asked->name);
        return r->users[i]->kind != asked->kind;
    }
    wf_cli_aside(cli, "there is no user %s: the name is misspelt or was removed", asked->name);
    return true;
}

enum finding {
    USUAL,
    NEEDED,  // all certificates of a node are revoked that the quorum needs
    UNKNOWN, // the cluster has no such user or service
};

// Returns NULL if there is no answer at once. The revocation then fails, too, and reports the reason.
static ProtobufCMessage *glance(struct wf_cli *cli, const char *method,
                                const ProtobufCMessage *asked)
{
    const struct wf_client_call_options o = {.size = sizeof o, .timeout_ms = LOOK_MS};
    ProtobufCMessage *response = NULL;
    int rc = wf_client_call(cli->client, method, asked, &response, &o, NULL);
    return rc == WF_CLIENT_OK ? response : NULL;
}

static bool is_unknown_user(struct wf_cli *cli, const request *r)
{
    Wf__ListUsersRequest asked = WF__LIST_USERS_REQUEST__INIT;
    Wf__ReadOptions anyhow = WF__READ_OPTIONS__INIT;
    asked.page_size = 1000;
    anyhow.stale = true;
    asked.read = &anyhow;
    ProtobufCMessage *users = NULL;
    do { // up to the page on which the name belongs
        ProtobufCMessage *page = glance(cli, "/watchfire.v1.UserService/ListUsers", &asked.base);
        protobuf_c_message_free_unpacked(users, NULL);
        users = page;
        asked.page_token = page ? ((Wf__ListUsersResponse *)page)->next_page_token : "";
    } while (*asked.page_token && strcmp(asked.page_token, r->name) < 0);
    bool unknown = users && doubt_user(cli, users, r);
    protobuf_c_message_free_unpacked(users, NULL);
    return unknown;
}

static void warn_of_clocks(struct wf_cli *cli, const ProtobufCMessage *status, const request *r)
{
    const Wf__GetClusterStatusResponse *s = (const void *)status;
    if (wf_cli_compare_clock(cli, s->time) > 0)
        wf_cli_say(
            cli, "Warning: ",
            "the cluster's time is ahead of this machine's. If the servers' clocks are wrong, "
            "this also revokes certificates issued later. Set the clocks first, or revoke "
            "each stolen certificate by its file.");
    else if (r->kind == WF__ACTOR_KIND__NODE && !r->time_is_right &&
             wf_cli_compare_clock(cli, s->set_back_from) > 0)
        wf_cli_say(
            cli, "Warning: ",
            "the servers' clocks had been ahead, so this also revokes certificates issued later. "
            "That cannot be undone. If the server is to get a new one, add --time-is-right.");
    if (r->time_is_right)
        wf_cli_say(cli, "Note: ",
                   "a certificate that was made while the CA's clock was ahead is NOT covered, by "
                   "this or by later revocations of any name. It becomes valid on its start date. "
                   "Revoke it by its file, or remove its owner.");
}

// Warn about an unknown name, but refuse nothing. A misspelt name is revoked without an error, and
// a thief can still use the certificate of the right name. A user or node that was removed is
// unknown, too, but may be revoked.
static enum finding look_first(struct wf_cli *cli, const request *r)
{
    Wf__GetClusterStatusRequest asked = WF__GET_CLUSTER_STATUS_REQUEST__INIT;
    bool node = r->kind == WF__ACTOR_KIND__NODE, all = !r->serial[0];
    int code = WF_CLI_EXIT_OK;
    if ((!all && !node) || !wf_cli_client(cli, &code))
        return USUAL;
    ProtobufCMessage *status =
        glance(cli, "/watchfire.v1.ClusterService/GetClusterStatus", &asked.base);
    bool needed = status && node && warn_of_quorum(cli, status, r);
    if (status && all)
        warn_of_clocks(cli, status, r);
    if (status && all && node && !is_member(status, r->name))
        wf_cli_aside(cli, "there is no member %s: the name is misspelt or was removed", r->name);
    protobuf_c_message_free_unpacked(status, NULL);
    return !node && is_unknown_user(cli, r) ? UNKNOWN : needed && all ? NEEDED : USUAL;
}

// A revocation by name goes by the cluster's time. This machine's clock is a second opinion.
static void doubt_time(struct wf_cli *cli, const Wf__RevokedCertificate *c)
{
    char until[WF_RFC3339_SIZE], text[400];
    int side = c && !c->serial[0] ? wf_cli_compare_clock(cli, c->revoked_at) : 0;
    if (side == 0)
        return;
    snprintf(text, sizeof text, "this covers certificates issued until %s. %s",
             wf_rfc3339(wf_timestamp_ms(c->revoked_at), until),
             side < 0 ? "This machine's clock is later than that. If it is right, newer "
                        "certificates are NOT revoked: fix the servers' clocks, and revoke again."
             : c->kind == WF__ACTOR_KIND__NODE
                 ? "This machine's clock is earlier than that, so a new certificate may be "
                   "refused, too. Nothing shortens a server's revocation: replace the server."
                 : "This machine's clock is earlier than that, so a new certificate may be "
                   "refused, too. If the servers' clocks had been ahead and are right now, "
                   "revoke again with --time-is-right.");
    wf_cli_say(cli, "Warning: ", text);
}

// --- what else lets the owner in? ----------------------------------------------------------------

// Returns NULL if the list cannot be read, as after the revocation of one's own certificate.
static void *list(struct wf_cli *cli, const char *method, ProtobufCMessage *asked)
{
    ProtobufCMessage *response = NULL;
    int rc = wf_cli_look(cli, method, asked, &response, NULL);
    return rc == WF_CLIENT_OK ? response : NULL;
}

static void tell_of_tokens(struct wf_cli *cli, const char *owner)
{
    Wf__ListTokensRequest asked = WF__LIST_TOKENS_REQUEST__INIT;
    asked.owner = owner;
    asked.page_size = 1000;
    Wf__ListTokensResponse *r = list(cli, "/watchfire.v1.AccessService/ListTokens", &asked.base);
    size_t told = 0;
    for (size_t i = 0; r && i < r->n_tokens; i++) {
        const Wf__Token *t = r->tokens[i];
        if (t->revoked || t->orphaned || !wf_name_ok(t->id) ||
            (t->expires_at && wf_timestamp_ms(t->expires_at) < wf_clock_unix_ms()))
            continue;
        if (told++ == 0)
            fprintf(cli->err,
                    "Warning: tokens of %s still work. Revoke those that may be stolen:\n", owner);
        fprintf(cli->err, "      watchfire token revoke %s\n", t->id);
    }
    if (!r || r->next_page_token[0])
        fprintf(cli->err,
                "Warning: tokens of %s may still work. To see them all:\n"
                "      watchfire token list --owner %s\n",
                owner, owner);
    protobuf_c_message_free_unpacked((ProtobufCMessage *)r, NULL);
}

static void tell_of_sessions(struct wf_cli *cli, const char *owner)
{
    Wf__ListSessionsRequest asked = WF__LIST_SESSIONS_REQUEST__INIT;
    asked.owner = owner;
    asked.page_size = 1000;
    Wf__ListSessionsResponse *r =
        list(cli, "/watchfire.v1.SessionService/ListSessions", &asked.base);
    if (!r || r->n_sessions > 0 || r->next_page_token[0]) {
        fprintf(cli->err, "Warning: sessions of %s may still work. Revoke them all, or one:\n",
                owner);
        fprintf(cli->err, "      watchfire session revoke --all --user %s\n", owner);
    }
    for (size_t i = 0; r && i < r->n_sessions; i++)
        if (wf_name_ok(r->sessions[i]->id))
            fprintf(cli->err, "      watchfire session revoke %s\n", r->sessions[i]->id);
    protobuf_c_message_free_unpacked((ProtobufCMessage *)r, NULL);
}

// A revocation ends only what was set up with the certificates. The stolen machine may also have a
// token that somebody else made, or a session from a login.
static void tell_what_is_left(struct wf_cli *cli, const Wf__RevokedCertificate *c)
{
    if (c->serial[0] || c->kind == WF__ACTOR_KIND__NODE || !wf_name_ok(c->name))
        return;
    fflush(cli->out);
    tell_of_tokens(cli, c->name);
    tell_of_sessions(cli, c->name);
}

static bool is_for_people(const struct wf_cli *cli, const Wf__RevokeCertificateResponse *r)
{
    return wf_cli_for_people(cli) && r->certificate;
}

static int show_revoked(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__RevokeCertificateResponse *r = (const void *)response;
    doubt_time(cli, r->certificate);
    if (!is_for_people(cli, r))
        return wf_cli_show(cli, response);
    bool all = !r->certificate->serial[0], named = r->certificate->name[0];
    wf_cli_line(cli,
                all     ? "All certificates of {certificate.kind} {certificate.name} issued until "
                          "now are revoked"
                : named ? "Certificate {certificate.serial} ({certificate.name}) is revoked"
                        : "Certificate {certificate.serial} is revoked",
                response);
    tell_what_is_left(cli, r->certificate);
    return WF_CLI_EXIT_OK;
}

static int show_and_advise(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__RevokeCertificateResponse *r = (const void *)response;
    int code = show_revoked(cli, response);
    if (!is_for_people(cli, r))
        return code;
    bool all = !r->certificate->serial[0];
    bool node = r->certificate->kind == WF__ACTOR_KIND__NODE;
    char of_node[800];
    snprintf(of_node, sizeof of_node,
             "take that server out of your load balancer, and stop it a minute later.\n"
             "Replace it: watchfire cluster invite NEW@REGION=HOST:PORT, then\n"
             "watchfire cluster remove {certificate.name}. With an offline CA:\n"
             "watchfire cluster replace {certificate.name} NEW --dir DIR --address HOST:PORT\n"
             "%sChanges made through it remain. An attacker can read the credentials\n"
             "that clients send there: see docs/runbooks/stolen-node-key.md",
             wf_cli_compare_clock(cli, r->certificate->revoked_at) > 0
                 ? ""
                 : "or, if the machine is still yours, give it a new certificate:\n"
                   "watchfire init --ca DIR --renew {certificate.name}\n");
    wf_cli_hint(cli,
                all && node ? of_node
                : all
                    ? "if they still need access, issue a new certificate, on the CA's machine:\n"
                      "watchfire init --ca DIR --add-{certificate.kind} {certificate.name} --force"
                    : "watchfire cluster revoked",
                response);
    return WF_CLI_EXIT_OK;
}

static void say_what(struct wf_cli *cli, const request *r)
{
    char text[400];
    const char *kind = r->kind == WF__ACTOR_KIND__NODE      ? "node"
                       : r->kind == WF__ACTOR_KIND__SERVICE ? "service"
                                                            : "user";
    if (!r->serial[0])
        snprintf(text, sizeof text, "each certificate that %s %s has now", kind, r->name);
    else if (r->name[0])
        snprintf(text, sizeof text, "certificate %s of %s %s", r->serial, kind, r->name);
    else
        snprintf(text, sizeof text, "certificate %s", r->serial);
    wf_cli_say(cli, "To be revoked: ", text);
}

int wf_cli_send_revoke(struct wf_cli *cli, ProtobufCMessage *asked)
{
    struct wf_err err;
    if (fill(cli, (request *)asked, &err) != WF_OK)
        return wf_cli_report_local(cli, &err);
    enum finding found = look_first(cli, (const request *)asked);
    if (!cli->yes)
        say_what(cli, (const request *)asked);
    int code = wf_cli_send(cli, asked, found == USUAL ? show_and_advise : show_revoked);
    if (found == NEEDED && (code == WF_CLI_EXIT_OK || code == WF_CLI_EXIT_UNREACHABLE))
        tell_way_back(cli, wf_cli_args_get(&cli->args, "node"), code == WF_CLI_EXIT_OK);
    return code;
}
