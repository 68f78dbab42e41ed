// SPDX-License-Identifier: Apache-2.0
#include "api/http/scim.h"

#include <glib.h>
#include <openssl/rand.h>
#include <string.h>
#include <strings.h>

#include "api/core/refusals.h"
#include "api/core/visit.h"
#include "api/http/scim_reads.h"
#include "api/services/scim.h"
#include "base/limits/scim.h"
#include "inbound/scim/changes.h"
#include "inbound/scim/discovery.h"
#include "state/scim/scim.h"

// Patching a user takes time on the worker's loop, so its body is smaller than a group's.
enum { USER_BODY_MAX = 4 * WF_SCIM_USER_BYTES_MAX };
// Okta doubles the pause for each of its ten retries, so they last for hours.
#define RETRY_AFTER_S "30"

enum method { GET, POST, PUT, PATCH, DELETE };

// It lasts as long as the HTTP request, which may be tried more than once.
struct request {
    enum method method;
    struct wf_scim_read read; // of the response
    bool is_resource;         // a user or group, and not a description of the server
    int status;               // of an error, if its code does not tell
};

static int no_memory(struct wf_err *err)
{
    return wf_fail(err, WF_UNAVAILABLE, "the server is out of memory");
}

static int authenticate(struct wf_visit *v, uint8_t hash[WF_HASH_SIZE], struct wf_err *err)
{
    static const char scheme[] = "Bearer ";
    const char *header = v->head.authorization;

    if (!header || strncasecmp(header, scheme, strlen(scheme)) != 0)
        return wf_fail(err, WF_UNAUTHENTICATED,
                       "send the SCIM token as \"Authorization: Bearer TOKEN\"");
    header += strlen(scheme);
    wf_scim_token_hash(header + strspn(header, " "), hash);
    int rc = wf_state_scim_token(v->api->reader, hash, err);
    if (rc == WF_OK)
        memcpy(&v->sender, hash, sizeof v->sender);
    return rc;
}

static struct request *request_of(struct wf_visit *v)
{
    static const char *const methods[] = {"GET", "POST", "PUT", "PATCH", "DELETE"};
    struct request *q = v->kept;

    if (q)
        return q;
    g_autofree char *base = wf_scim_url(v->api, v->http);
    if (!(q = wf_arena_calloc(&v->http->arena, 1, sizeof *q)) ||
        !(q->read.base = wf_arena_text(&v->http->arena, base)))
        return NULL;
    for (enum method m = GET; m <= DELETE; m++)
        if (strcmp(wf_exchange_method(v->http->ex), methods[m]) == 0)
            q->method = m;
    q->read.is_group = strcasecmp(v->parts[0], "Groups") == 0;
    q->is_resource = q->read.is_group || strcasecmp(v->parts[0], "Users") == 0;
    return v->kept = q;
}

static int refuse_method(struct wf_visit *v, struct request *q, const char *allowed,
                         struct wf_err *err)
{
    q->status = 405;
    wf_request_set_header(v->http, "allow", allowed);
    return wf_fail(err, WF_INVALID_ARGUMENT, "this path accepts only %s", allowed);
}

static int not_found(const struct request *q, struct wf_err *err)
{
    return wf_fail(err, WF_NOT_FOUND, "there is no %s with this ID",
                   q->read.is_group ? "group" : "user");
}

// --- reading ---

static int describe(struct wf_visit *v, struct request *q, struct wf_err *err)
{
    if (strcasecmp(v->parts[0], "Bulk") == 0 || strcasecmp(v->parts[0], "Me") == 0 ||
        strcmp(v->parts[0], ".search") == 0)
        return wf_fail(err, WF_UNIMPLEMENTED, "Watchfire has no %s: use /Users and /Groups",
                       v->parts[0]);
    if (!wf_scim_describe(q->read.base, v->parts[0], v->parts[1], &v->output))
        return wf_fail(err, WF_NOT_FOUND, "there is no such SCIM endpoint: use /Users or /Groups");
    return q->method == GET ? WF_OK : refuse_method(v, q, "GET", err);
}

static int write_response(struct wf_visit *v, struct wf_state_reader *reader,
                          struct wf_arena *arena, struct wf_err *err)
{
    const struct request *q = v->kept;
    struct wf_scim_read read = q->read;
    int rc = wf_scim_read_query(v->head.query, arena, &read.query, err);

    read.stop = q->method == GET ? &v->job.stop : NULL;
    return rc == WF_OK ? wf_scim_read(reader, &read, &v->output, err) : rc;
}

// --- changing ---

struct stored {
    struct wf_arena *arena;
    struct wf_scim_row row; // with id 0 if there is none
};

static bool keep_row(void *ctx, const struct wf_scim_row *row)
{
    struct stored *s = ctx;

    s->row = (struct wf_scim_row){.id = row->id,
                                  .revision = row->revision,
                                  .name = wf_arena_text(s->arena, row->name),
                                  .external_id = wf_arena_text(s->arena, row->external_id),
                                  .json = wf_arena_text(s->arena, row->json)};
    return false;
}

// IDs are random, so that none stands for another person after a backup was restored.
static int draw_id(int64_t *id, struct wf_err *err)
{
    if (RAND_bytes((uint8_t *)id, sizeof *id) != 1)
        return wf_fail(err, WF_UNAVAILABLE, "cannot generate an ID");
    *id = (*id & INT64_MAX) | 1;
    return WF_OK;
}

static int find_stored(struct wf_visit *v, struct request *q, struct stored *s, struct wf_err *err)
{
    const struct wf_scim_selection which = {.is_group = q->read.is_group, .id = q->read.id};

    *s = (struct stored){v->arena, {.name = "", .external_id = ""}};
    if (q->method == POST)
        return draw_id(&q->read.id, err);
    int rc = wf_state_scim_each(v->api->reader, &which, keep_row, s, err);
    return rc != WF_OK || s->row.id != 0 ? rc : not_found(q, err);
}

static int propose(struct wf_visit *v, struct request *q, ProtobufCBinaryData token_hash,
                   struct wf_err *err)
{
    Wf__ScimCommand c = WF__SCIM_COMMAND__INIT;
    Wf__ScimUserChange user = WF__SCIM_USER_CHANGE__INIT;
    Wf__ScimGroupChange group = WF__SCIM_GROUP_CHANGE__INIT;
    struct wf_bytes body = {v->http->body.data, v->http->body.len};
    struct wf_scim_query unused;
    struct stored old;
    int rc;

    if (!q->read.is_group && body.len > USER_BODY_MAX) {
        q->status = 413;
        return wf_fail(err, WF_INVALID_ARGUMENT, "the body has more than %d KiB",
                       USER_BODY_MAX / 1024);
    }
    if ((rc = wf_scim_read_query(v->head.query, v->arena, &unused, err)) != WF_OK ||
        (rc = find_stored(v, q, &old, err)) != WF_OK)
        return rc;
    group.display_name = old.row.name;
    group.external_id = old.row.external_id;
    if (q->method != DELETE)
        rc = q->read.is_group
                 ? wf_scim_read_group(body, q->method == PATCH, v->arena, &group, err)
                 : wf_scim_read_user(body, q->method == PATCH, old.row.json, v->arena, &user, err);
    if (rc != WF_OK)
        return rc;
    c.token_hash = token_hash;
    c.id = (uint64_t)q->read.id;
    c.revision = (uint64_t)old.row.revision;
    c.create = q->method == POST;
    c.deleted = q->method == DELETE;
    c.group = q->read.is_group ? &group : NULL;
    c.user = q->read.is_group ? NULL : &user;
    return wf_visit_add(v, WF__COMMAND__REQUEST_SCIM, &c, 1, err);
}

// --- the request ---

static int begin(struct wf_visit *v, struct wf_err *err)
{
    uint8_t hash[WF_HASH_SIZE];
    int rc = authenticate(v, hash, err);

    if (rc != WF_OK)
        return rc;
    if (!v->current)
        return wf_fail(err, WF_NOT_FOUND, "the server must catch up");
    if (v->worked)
        return wf_visit_outcome(v, err);
    struct request *q = request_of(v);
    if (!q)
        return no_memory(err);
    if (!q->is_resource)
        return describe(v, q, err);
    if (v->parts[1] ? q->method == POST : q->method > POST)
        return refuse_method(v, q, v->parts[1] ? "GET, PUT, PATCH, DELETE" : "GET, POST", err);
    if (v->parts[1] && (q->read.id = wf_scim_id(v->parts[1])) == 0)
        return not_found(q, err);
    if (q->method == GET)
        return wf_visit_offload(v, WF_POOL_LISTS, v->sender, write_response, err);
    return propose(v, q, (ProtobufCBinaryData){sizeof hash, hash}, err);
}

static void refuse(struct wf_api *api, struct wf_request *r, const struct wf_err *err, int status)
{
    wf_buf_reset(&api->scratch);
    status = wf_scim_write_error(err, status, &api->scratch);
    if (status == 401)
        wf_request_set_header(r, "www-authenticate", "Bearer");
    if (status == 429)
        wf_request_set_header(r, "retry-after", RETRY_AFTER_S);
    wf_visit_reply(api, r, status, WF_SCIM_MEDIA_TYPE);
}

void wf_scim_refuse(struct wf_api *api, struct wf_request *r, const struct wf_err *err)
{
    refuse(api, r, err, wf_reason_is(err->reason, WF_WHY_TOO_LONG) ? 413 : 0);
}

// The change is stored, but this server may not have applied it yet.
static int write_changed(struct wf_visit *v, struct wf_err *err)
{
    int rc = v->current ? write_response(v, v->api->reader, v->arena, err) : WF_UNAVAILABLE;

    return rc != WF_UNAVAILABLE
               ? rc
               : wf_fail(err, WF_UNAVAILABLE,
                         "the change is stored, but this server cannot read it back: try again");
}

static void reply(struct wf_visit *v, const struct request *q)
{
    char id[WF_SCIM_ID_SIZE];
    struct wf_err why;

    if (q->method == DELETE || (q->method == PATCH && q->read.is_group)) {
        wf_request_reply(v->http, 204, WF_SCIM_MEDIA_TYPE, "", 0);
    } else if (q->method != GET && write_changed(v, &why) != WF_OK) {
        refuse(v->api, v->http, &why, 0);
    } else if (q->method == POST) {
        wf_request_set_header(v->http, "location",
                              wf_arena_printf(v->arena, "%s/%s/%s", q->read.base,
                                              q->read.is_group ? "Groups" : "Users",
                                              wf_scim_id_text(q->read.id, id)));
        wf_buf_append(&v->api->scratch, v->output.data, v->output.len);
        wf_visit_reply(v->api, v->http, 201, WF_SCIM_MEDIA_TYPE);
    } else {
        wf_visit_reply_output(v, WF_SCIM_MEDIA_TYPE);
    }
}

static void end(struct wf_visit *v, const struct wf_err *err)
{
    const struct request *q = v->kept;

    if (!err) {
        reply(v, q);
    } else if (wf_reason_is(err->reason, WF_WHY_STALE_REVISION)) {
        wf_on_scim(v->api, v->http,
                   v->parts); // patches the resource as another request has left it
    } else {
        if (err->code == WF_UNAUTHENTICATED && v->head.authorization)
            wf_refused(v->api, NULL, WF_SCIM_PATH, "", err);
        refuse(v->api, v->http, err, q ? q->status : 0);
    }
}

void wf_on_scim(void *api, struct wf_request *r, const char *const *parts)
{
    static const struct wf_visit_kind kind = {.begin = begin, .end = end, .shows = true};

    wf_visit_run(api, r, parts, &kind);
}
