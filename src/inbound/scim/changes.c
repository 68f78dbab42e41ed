// SPDX-License-Identifier: Apache-2.0
#include "inbound/scim/changes.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/limits/scim.h"
#include "base/text/zone_name.h"
#include "inbound/scim/patch.h"

static int read_text(const json_t *resource, const char *name, bool required, struct wf_arena *a,
                     const char **out, struct wf_err *err)
{
    const json_t *value = wf_scim_get(resource, name);

    *out = wf_arena_text(a, wf_scim_text(resource, name));
    if (value && !json_is_string(value) && !json_is_null(value))
        return wf_scim_fail(err, "invalidValue", "%s must be a string", name);
    if (strlen(*out) > WF_SCIM_TEXT_MAX)
        return wf_scim_fail(err, "invalidValue", "%s has more than %d bytes", name,
                            WF_SCIM_TEXT_MAX);
    return **out || !required ? WF_OK : wf_scim_fail(err, "invalidValue", "%s is required", name);
}

// --- users ---

// Okta sends a dummy password. The server sets the others.
static void drop_unstored(json_t *user)
{
    static const char *const names[] = {"password", "id", "meta", "schemas", "groups"};
    const char *key;
    json_t *value;
    void *next;

    json_object_foreach_safe(user, next, key, value)
    {
        bool unstored = json_is_null(value);
        for (size_t i = 0; i < sizeof names / sizeof *names; i++)
            unstored |= strcasecmp(key, names[i]) == 0;
        if (unstored)
            json_object_del(user, key);
    }
}

// A request that leaves `active` out changes nothing about it, and a new user is active.
static int read_active(json_t *user, const json_t *before, bool *out, struct wf_err *err)
{
    const json_t *value = wf_scim_get(user, "active");

    *out = !json_is_false(wf_scim_get(before, "active"));
    if (value && !wf_scim_boolean(value, out))
        return wf_scim_fail(err, "invalidValue", "active must be true or false");
    return json_object_set(user, wf_scim_key(user, "active"), json_boolean(*out)) == 0
               ? WF_OK
               : wf_fail(err, WF_UNAVAILABLE, "the server is out of memory");
}

static int rank_of_email(const json_t *email)
{
    bool primary;

    if (wf_scim_boolean(wf_scim_get(email, "primary"), &primary) && primary)
        return 0;
    return strcasecmp(wf_scim_text(email, "type"), "work") == 0 ? 1 : 2;
}

static int read_emails(const json_t *user, struct wf_arena *a, Wf__ScimUserChange *out,
                       struct wf_err *err)
{
    const json_t *emails = wf_scim_get(user, "emails");

    if (emails && (!json_is_array(emails) || json_array_size(emails) > WF_SCIM_EMAILS_MAX))
        return wf_scim_fail(err, "invalidValue", "emails must be a list of at most %d addresses",
                            WF_SCIM_EMAILS_MAX);
    out->emails = wf_arena_calloc(a, json_array_size(emails) + 1, sizeof *out->emails);
    for (int rank = 0; rank <= 2; rank++)
        for (size_t i = 0; i < json_array_size(emails); i++) {
            const json_t *email = json_array_get(emails, i);
            if (!json_is_object(email))
                return wf_scim_fail(err, "invalidValue",
                                    "each of emails must be an object with a value");
            if (rank_of_email(email) != rank)
                continue;
            if (read_text(email, "value", false, a, &out->emails[out->n_emails], err) != WF_OK)
                return WF_INVALID_ARGUMENT;
            out->n_emails += *out->emails[out->n_emails] != '\0';
        }
    return WF_OK;
}

static const char *full_name(const json_t *user, struct wf_arena *a)
{
    const json_t *name = wf_scim_get(user, "name");
    const char *given = wf_scim_text(name, "givenName"), *family = wf_scim_text(name, "familyName");
    const char *text = wf_scim_text(user, "displayName");

    if (!*text)
        text = *given || *family
                   ? wf_arena_printf(a, "%s%s%s", given, *given && *family ? " " : "", family)
                   : wf_scim_text(name, "formatted");
    return wf_arena_cut(a, text, WF_SCIM_TEXT_MAX);
}

static int describe_user(json_t *user, const json_t *before, struct wf_arena *a,
                         Wf__ScimUserChange *out, struct wf_err *err)
{
    WF_SCOPED_BUF(json, WF_SCIM_USER_BYTES_MAX);
    bool active;
    int rc;

    drop_unstored(user);
    if ((rc = read_text(user, "userName", true, a, &out->user_name, err)) != WF_OK ||
        (rc = read_text(user, "externalId", false, a, &out->external_id, err)) != WF_OK ||
        (rc = read_active(user, before, &active, err)) != WF_OK ||
        (rc = read_emails(user, a, out, err)) != WF_OK)
        return rc;
    out->active = active;
    out->display_name = full_name(user, a);
    const char *zone = wf_zone_name(wf_scim_text(user, "timezone"));
    out->time_zone = zone ? zone : ""; // an unknown zone must not keep a person out
    wf_scim_write(user, &json);
    if (json.failed)
        return wf_scim_fail(err, "invalidValue",
                            "the user's attributes have more than %d KiB: map fewer",
                            WF_SCIM_USER_BYTES_MAX / 1024);
    out->json = wf_arena_copy(a, json.data, json.len);
    return WF_OK;
}

int wf_scim_read_user(struct wf_bytes body, bool patch, const char *stored, struct wf_arena *a,
                      Wf__ScimUserChange *out, struct wf_err *err)
{
    json_auto_t *sent = NULL;
    json_auto_t *before = stored ? json_loads(stored, 0, NULL) : NULL;
    json_auto_t *patched = patch ? json_deep_copy(before) : NULL;
    int rc = wf_scim_parse(body, &sent, err);

    wf__scim_user_change__init(out);
    if (rc == WF_OK && ((stored && !before) || (patch && !patched)))
        return wf_fail(err, WF_UNAVAILABLE, "the server cannot read the stored user");
    if (rc == WF_OK && patch)
        rc = wf_scim_patch_each(sent, a, wf_scim_patch_apply, patched, err);
    return rc == WF_OK ? describe_user(patch ? patched : sent, before, a, out, err) : rc;
}

// --- groups ---

struct member_step {
    int64_t id;
    size_t order;
    bool add;
};

// A group's members are not loaded to patch it. The operations on them become steps instead.
struct group_patch {
    json_t *attributes;
    bool replace;
    struct member_step *steps; // WF_SCIM_MEMBERS_MAX
    size_t n_steps;
};

// An ID that is not ours is that of a nested group, or of a user from another server.
static int add_step(struct group_patch *g, const char *id_text, bool add, struct wf_err *err)
{
    int64_t id = wf_scim_id(id_text);

    if (id == 0)
        return WF_OK;
    if (g->n_steps == WF_SCIM_MEMBERS_MAX)
        return wf_scim_fail(err, "invalidValue", "one request can name at most %d members",
                            WF_SCIM_MEMBERS_MAX);
    g->steps[g->n_steps] = (struct member_step){id, g->n_steps, add};
    g->n_steps++;
    return WF_OK;
}

static int add_steps(struct group_patch *g, const json_t *members, bool add, struct wf_err *err)
{
    size_t n = json_is_array(members) ? json_array_size(members) : 1;
    int rc = WF_OK;

    for (size_t i = 0; i < n && rc == WF_OK; i++) {
        const json_t *member = json_is_array(members) ? json_array_get(members, i) : members;
        const char *id = json_string_value(wf_scim_get(member, "value"));
        rc = id ? add_step(g, id, add, err)
                : wf_scim_fail(err, "invalidValue",
                               "each of members must be an object with a user's ID as its value");
    }
    return rc;
}

static int remove_matches(struct group_patch *g, const struct wf_scim_filter *f, struct wf_err *err)
{
    if (f->op == WF_SCIM_OR) {
        int rc = remove_matches(g, f->left, err);
        return rc == WF_OK ? remove_matches(g, f->right, err) : rc;
    }
    const char *id = f->op == WF_SCIM_EQ ? wf_scim_filter_requires(f, "value") : NULL;
    return id ? add_step(g, id, false, err)
              : wf_scim_fail(err, "invalidFilter", "select members with members[value eq \"ID\"]");
}

static int patch_group(void *ctx, const struct wf_scim_operation *op, struct wf_err *err)
{
    struct group_patch *g = ctx;
    bool add = op->verb != WF_SCIM_REMOVE;
    int rc = WF_OK;

    if (op->path.extension || strcasecmp(op->path.attribute, "members") != 0)
        return wf_scim_patch_apply(g->attributes, op, err);
    if (op->path.sub)
        return wf_scim_fail(err, "mutability", "a member can only be added or removed as a whole");
    if (op->path.filter) {
        if ((rc = remove_matches(g, op->path.filter, err)) != WF_OK || !add)
            return rc;
    } else if (op->verb == WF_SCIM_REPLACE || !op->value) {
        g->replace = true;
        g->n_steps = 0;
    }
    return op->value ? add_steps(g, op->value, add, err) : WF_OK;
}

static int compare_steps(const void *left, const void *right)
{
    const struct member_step *a = left, *b = right;

    return a->id != b->id ? (a->id > b->id) - (a->id < b->id)
                          : (a->order > b->order) - (a->order < b->order);
}

// The last step for each member counts.
static void list_members(struct group_patch *g, struct wf_arena *a, Wf__ScimGroupChange *out)
{
    qsort(g->steps, g->n_steps, sizeof *g->steps, compare_steps);
    out->replace_members = g->replace;
    out->added = wf_arena_calloc(a, g->n_steps + 1, sizeof *out->added);
    out->removed = wf_arena_calloc(a, g->n_steps + 1, sizeof *out->removed);
    out->n_added = out->n_removed = 0;
    for (size_t i = 0; i < g->n_steps; i++) {
        if (i + 1 < g->n_steps && g->steps[i + 1].id == g->steps[i].id)
            continue;
        if (g->steps[i].add)
            out->added[out->n_added++] = (uint64_t)g->steps[i].id;
        else
            out->removed[out->n_removed++] = (uint64_t)g->steps[i].id;
    }
}

// A PUT without members leaves them as they are.
int wf_scim_read_group(struct wf_bytes body, bool patch, struct wf_arena *a,
                       Wf__ScimGroupChange *out, struct wf_err *err)
{
    json_auto_t *sent = NULL;
    json_auto_t *patched =
        json_pack("{ssss}", "displayName", out->display_name, "externalId", out->external_id);
    struct group_patch g = {.attributes = patched,
                            .steps = wf_arena_alloc(a, WF_SCIM_MEMBERS_MAX * sizeof *g.steps)};
    int rc = wf_scim_parse(body, &sent, err);
    const json_t *members = wf_scim_get(sent, "members");

    if (rc == WF_OK && patch) {
        rc = wf_scim_patch_each(sent, a, patch_group, &g, err);
    } else if (rc == WF_OK && members && !json_is_null(members)) {
        g.replace = true;
        rc = add_steps(&g, members, true, err);
    }
    const json_t *group = patch ? patched : sent;
    if (rc != WF_OK ||
        (rc = read_text(group, "displayName", true, a, &out->display_name, err)) != WF_OK ||
        (rc = read_text(group, "externalId", false, a, &out->external_id, err)) != WF_OK)
        return rc;
    list_members(&g, a, out);
    return WF_OK;
}
