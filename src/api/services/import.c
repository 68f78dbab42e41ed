// SPDX-License-Identifier: Apache-2.0
// PreviewImport. A parser process converts the dump, and the pool compares the result with the state.
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "api/core/context.h"
#include "api/services/files.h"
#include "api/services/rules.h"
#include "config/code/diff.h"
#include "config/code/import_backup.h"
#include "config/code/setup_transfer.h"
#include "proto/fields.h"
#include "proto/time.h"

enum { SHIFTS_MS = 7 * 24 * 3600 * 1000 };

struct import_call {
    struct wf_pool_call c; // must be first
    wf_unix_ms now;
};

// One import, and the state that it is compared with.
struct import {
    const struct wf_schema *schema;
    struct wf_setup *setup;
    struct wf_state_reader *reader;
    wf_unix_ms now;
};

// Adds the keys of a service, or the overrides that end with this one or later, to known.
static int read_neighbours(const struct import *im, const ProtobufCMessage *m,
                           struct wf_setup *known, struct wf_err *err)
{
    Wf__ListRoutingKeysRequest keys = WF__LIST_ROUTING_KEYS_REQUEST__INIT;
    Wf__GetShiftsRequest shifts = WF__GET_SHIFTS_REQUEST__INIT;
    bool is_key = m->descriptor == &wf__hashed_key__descriptor;
    ProtobufCMessage *response;

    keys.service = wf_field_text(m, "service");
    keys.page_size = WF_PAGE_SIZE_MAX;
    shifts.schedule = wf_field_text(m, "schedule");
    shifts.starts_at = wf_arena_time(
        &known->arena,
        MAX(wf_timestamp_ms((const void *)wf_field_message(m, "ends_at")) - 1, im->now));
    shifts.ends_at = wf_arena_time(&known->arena, wf_timestamp_ms(shifts.starts_at) + SHIFTS_MS);
    int rc = wf_state_query(im->reader, is_key ? &keys.base : &shifts.base, &response, err);
    if (rc != WF_OK)
        return rc;
    const Wf__ListRoutingKeysResponse *listed = is_key ? (void *)response : NULL;
    const Wf__GetShiftsResponse *planned = is_key ? NULL : (void *)response;
    for (size_t i = 0; listed && i < listed->n_keys; i++) {
        Wf__HashedKey *key = wf_arena_message(&known->arena, &wf__hashed_key__descriptor);
        key->name = wf_arena_text(&known->arena, listed->keys[i]->name);
        key->service = keys.service;
        wf_setup_add(known, &key->base);
    }
    for (size_t i = 0; planned && i < planned->n_overrides; i++)
        if (!planned->overrides[i]->offered)
            wf_setup_add(known, wf_arena_clone(&known->arena, &planned->overrides[i]->base));
    return WF_OK;
}

// Returns WF_OK if the cluster has the item, and WF_NOT_FOUND if not.
static int look_up(const struct import *im, const struct wf_item *item, struct wf_setup *known,
                   struct wf_err *err)
{
    const ProtobufCMessageDescriptor *type = item->section->type;
    GHashTable *names = wf_setup_section(known, type)->named;

    if (!item->section->list_method) {
        int rc = g_hash_table_contains(names, item->name)
                     ? WF_OK
                     : read_neighbours(im, item->m, known, err);
        return rc == WF_OK && !g_hash_table_contains(names, item->name) ? WF_NOT_FOUND : rc;
    }
    g_autofree char *name = g_strdup_printf("watchfire.v1.Get%sRequest", type->short_name);
    ProtobufCMessage *request =
        wf_arena_message(&known->arena, wf_schema_find(im->schema, name)->c);
    ProtobufCMessage *response;
    *(const char **)wf_field_at(request, "name") = item->name;
    return wf_state_query(im->reader, request, &response, err);
}

// Lists the section's items in the response, and removes those that exist from the section.
static int keep_new(const struct import *im, struct wf_section *section, struct wf_setup *known,
                    GPtrArray *resources, struct wf_err *err)
{
    unsigned kept = 0;

    for (unsigned i = 0; i < section->items->len; i++) {
        struct wf_item *item = section->items->pdata[i];
        int rc = look_up(im, item, known, err);
        if (rc != WF_OK && rc != WF_NOT_FOUND)
            return rc;
        Wf__ImportedResource *r =
            wf_arena_message(&im->setup->arena, &wf__imported_resource__descriptor);
        r->kind = section->word;
        r->name = wf_field_text(item->m,
                                section->type == &wf__override__descriptor ? "schedule" : "name");
        r->display_name = wf_field_text(item->m, "display_name");
        r->exists = rc == WF_OK;
        g_ptr_array_add(resources, r);
        if (r->exists)
            g_hash_table_remove(section->named, item->name);
        else
            section->items->pdata[kept++] = item;
    }
    g_ptr_array_set_size(section->items, (int)kept);
    return WF_OK;
}

static int respond(const struct import *im, unsigned agreeing, struct wf_pool_call *c)
{
    Wf__PreviewImportResponse response = WF__PREVIEW_IMPORT_RESPONSE__INIT;
    struct wf_setup *s = im->setup, *known = wf_setup_like(s), *empty = wf_setup_like(s);
    const GPtrArray *people = wf_setup_section(s, &wf__user_contacts__descriptor)->items;
    g_autoptr(GPtrArray) resources = g_ptr_array_new();
    struct wf_diff diff;
    int rc = WF_OK;

    response.schedules_agreeing = agreeing;
    response.schedules_compared =
        wf_setup_section(s, &wf__schedule__descriptor)->items->len - s->derived;
    for (size_t i = 0; rc == WF_OK && i < s->n; i++)
        if (s->sections[i].type != &wf__user_contacts__descriptor)
            rc = keep_new(im, &s->sections[i], known, resources, &c->job.err);
    if (rc == WF_OK) {
        wf_diff_make(&diff, s, empty, false, im->now);
        response.resources = (Wf__ImportedResource **)resources->pdata;
        response.n_resources = resources->len;
        response.changes = (Wf__Change **)diff.changes->pdata;
        response.n_changes = diff.changes->len;
        response.remarks = (const char **)s->remarks->pdata;
        response.n_remarks = s->remarks->len;
        response.contacts =
            (Wf__UserContacts **)wf_arena_calloc(&s->arena, people->len + 1, sizeof(void *));
        for (; response.n_contacts < people->len; response.n_contacts++)
            response.contacts[response.n_contacts] =
                (Wf__UserContacts *)((struct wf_item *)people->pdata[response.n_contacts])->m;
        response.n_primary_pager_keys =
            wf_import_backup_keys(s, NULL, &response.primary_pager_keys);
        response.read = &c->info.m;
        wf_call_encode(c->call, &response.base, &c->response);
        wf_diff_free(&diff);
    }
    wf_setup_free(empty);
    wf_setup_free(known);
    return rc;
}

static int run_import(struct wf_pool_job *job, struct wf_state_reader *reader,
                      struct wf_arena *arena)
{
    struct import_call *call = (struct import_call *)job;
    const struct wf_schema_source source = wf_schema_embedded();
    struct wf_schema *schema = NULL;
    struct wf_parsed_file file;
    unsigned agreeing = 0;
    (void)arena;

    int rc = wf_schema_new(&source, &schema, &job->err);
    if (rc != WF_OK)
        return rc;
    const struct import im = {schema, wf_setup_new(schema), reader, call->now};
    rc = wf_parse_file(&call->c, WF_DOCUMENT_IMPORT, call->now, &file);
    if (rc == WF_OK)
        rc = wf_setup_decode(im.setup, &file.result, &file.arena, &agreeing)
                 ? respond(&im, agreeing, &call->c)
                 : wf_parsed_file_invalid(&call->c);
    wf_setup_free(im.setup);
    wf_parsed_file_free(&file);
    wf_schema_free(schema);
    return rc;
}

void wf_preview_import(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                       const Wf__ReadInfo *info)
{
    static const char *const pagers[] = {"opsgenie", "pagerduty", "grafana-oncall", NULL};
    const Wf__PreviewImportRequest *request = (const void *)wf_call_request(call);

    if (!g_strv_contains(pagers, request->pager)) {
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                       "pager: must be opsgenie, pagerduty or grafana-oncall");
        return;
    }
    struct import_call *c = calloc(1, sizeof *c);
    if (c) {
        c->c.job.run = run_import;
        c->c.job.done = wf_pool_call_done;
        c->now = wf_api_time(api);
    }
    wf_pool_call_submit(api, WF_POOL_FILES, c ? &c->c : NULL, call, who, info);
}
