// SPDX-License-Identifier: Apache-2.0
#include "daemon/serve/inventory.h"

#include <openssl/crypto.h>
#include <string.h>

#include "state/paging.h"
#include "watchfire/v1/policy.pb-c.h"
#include "watchfire/v1/provider.pb-c.h"
#include "watchfire/v1/schedule.pb-c.h"
#include "watchfire/v1/service.pb-c.h"
#include "watchfire/v1/user.pb-c.h"

static char **text_field(const ProtobufCMessage *m, const char *name)
{
    return G_STRUCT_MEMBER_P(
        m, protobuf_c_message_descriptor_get_field_by_name(m->descriptor, name)->offset);
}

// Appends the names from all pages of a List method, whose results are field 1. keep may be NULL.
static int list(struct wf_state_reader *reader, const ProtobufCMessageDescriptor *request_type,
                bool (*keep)(const ProtobufCMessage *item), GPtrArray *names, struct wf_err *err)
{
    g_autofree ProtobufCMessage *request = g_malloc(request_type->sizeof_message);
    g_autoptr(GString) token = g_string_new(NULL);
    protobuf_c_message_init(request_type, request);
    do {
        ProtobufCMessage *page;
        *text_field(request, "page_token") = token->str;
        int rc = wf_state_query(reader, request, &page, err);
        if (rc != WF_OK)
            return rc;
        const ProtobufCFieldDescriptor *field =
            protobuf_c_message_descriptor_get_field(page->descriptor, 1);
        ProtobufCMessage **items = G_STRUCT_MEMBER(ProtobufCMessage **, page, field->offset);
        for (size_t i = 0; i < G_STRUCT_MEMBER(size_t, page, field->quantifier_offset); i++)
            if (!keep || keep(items[i]))
                g_ptr_array_add(names, g_strdup(*text_field(items[i], "name")));
        g_string_assign(token, *text_field(page, "next_page_token"));
    } while (token->len > 0);
    return WF_OK;
}

int wf_inventory_describe(struct wf_state_reader *reader, GString *out, struct wf_err *err)
{
    static const struct {
        const char *label;
        const ProtobufCMessageDescriptor *request;
    } kinds[] = {{"Users", &wf__list_users_request__descriptor},
                 {"Services", &wf__list_services_request__descriptor},
                 {"Schedules", &wf__list_schedules_request__descriptor},
                 {"Policies", &wf__list_policies_request__descriptor},
                 {"Providers", &wf__list_providers_request__descriptor}};
    int rc = WF_OK;
    for (size_t i = 0; rc == WF_OK && i < G_N_ELEMENTS(kinds); i++) {
        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
        rc = list(reader, kinds[i].request, NULL, names, err);
        g_string_append_printf(out, "  %-13s %u\n", kinds[i].label, names->len);
    }
    return rc;
}

int wf_inventory_try_key(struct wf_state_reader *reader, const struct wf_pager_key *key,
                         unsigned *secrets, GPtrArray *failed, struct wf_err *err)
{
    char secret[WF_SECRET_MAX + 1];
    g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
    int rc = list(reader, &wf__list_providers_request__descriptor, NULL, names, err);
    *secrets = 0;
    for (unsigned i = 0; rc == WF_OK && i < names->len; i++) {
        const Wf__Provider *provider;
        struct wf_bytes sealed;
        rc = wf_state_provider(reader, names->pdata[i], &provider, &sealed, err);
        if (rc != WF_OK || sealed.len == 0)
            continue;
        ++*secrets;
        if (wf_pager_key_unseal(key, names->pdata[i], sealed, secret, NULL) != WF_OK)
            g_ptr_array_add(failed, g_strdup(names->pdata[i]));
    }
    OPENSSL_cleanse(secret, sizeof secret);
    return rc;
}

static bool is_admin(const ProtobufCMessage *item)
{
    const Wf__User *user = (const void *)item;
    return user->kind == WF__ACTOR_KIND__USER && user->role == WF__ROLE__ADMIN;
}

int wf_inventory_admin(struct wf_state_reader *reader, const char *wanted,
                       char out[WF_USER_NAME_MAX + 1], struct wf_err *err)
{
    unsigned at = 0;
    g_autoptr(GPtrArray) admins = g_ptr_array_new_with_free_func(g_free);
    int rc = list(reader, &wf__list_users_request__descriptor, is_admin, admins, err);
    if (rc != WF_OK)
        return rc;
    if (admins->len == 0)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_NO_BACKUP,
                              "the backup has no admin");
    if (!g_ptr_array_find_with_equal_func(admins, wanted ? wanted : "admin", g_str_equal, &at) &&
        wanted)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_CONFIG,
                              "%s is not an admin in the backup: omit --admin, or use --admin %s",
                              wanted, (const char *)admins->pdata[0]);
    g_strlcpy(out, admins->pdata[at], WF_USER_NAME_MAX + 1);
    return WF_OK;
}
