// SPDX-License-Identifier: Apache-2.0
#include "cli/admin/code_users.h"

#include "cli/admin/code_send.h"
#include "base/limits/state.h"
#include "config/code/leavers.h"

#define LIST_USERS "/watchfire.v1.UserService/ListUsers"

static bool creates_users(const struct wf_apply_plan *p)
{
    const GPtrArray *wanted = wf_setup_section(p->files, &wf__user__descriptor)->items;
    GHashTable *stored = wf_setup_section(p->cluster, &wf__user__descriptor)->named;
    for (unsigned i = 0; i < wanted->len; i++)
        if (!g_hash_table_contains(stored, ((struct wf_item *)wanted->pdata[i])->name))
            return true;
    return false;
}

// The files bring back a user whom they have removed themselves. With another display name it is a namesake, whom the
// cluster refuses.
static bool stays_removed(const struct wf_apply_plan *p, const Wf__User *former, bool keep)
{
    const Wf__User *listed = wf_setup_find(p->files, &wf__user__descriptor, former->name);
    if (!listed || keep)
        return true;
    bool namesake = *listed->display_name && *former->display_name &&
                    g_ascii_strcasecmp(listed->display_name, former->display_name) != 0;
    return former->removal && former->removal->overrules_files && !namesake;
}

static void warn_of_leaver(void *plan, const struct wf_item *item, const char *leaver,
                           const char *outcome)
{
    g_autofree char *where =
        item->file ? g_strdup_printf("%s:%u: ", item->file, item->line) : g_strdup("");
    if (item->section->type == &wf__user__descriptor)
        wf_apply_plan_warn(plan, "LEAVER_STILL_NAMED",
                           "%suser %s stays removed. Take them out of the files. If they are back, "
                           "run `watchfire user restore %s`, or `user set --returning`.",
                           where, leaver, leaver);
    else if (item->section->type != &wf__user_contacts__descriptor)
        wf_apply_plan_warn(plan, "LEAVER_STILL_NAMED", "%s%s %s still names %s, who has left. %s.",
                           where, item->section->word, item->name, leaver,
                           outcome ? outcome : "It is skipped");
}

// A token that may not list users can still apply other sections. It must not give a removed user their role back.
int wf_apply_replace_leavers(struct wf_apply_plan *p, struct wf_cli *cli, bool keep)
{
    g_autoptr(GHashTable) leavers = g_hash_table_new(g_str_hash, g_str_equal);
    struct wf_arena *a = &p->files->arena;
    Wf__ListUsersRequest q = WF__LIST_USERS_REQUEST__INIT;
    int code = WF_CLI_EXIT_OK;
    q.removed = true;
    q.page_size = WF_PAGE_SIZE_MAX;
    do {
        Wf__ListUsersResponse *page = NULL;
        if (creates_users(p))
            code = wf_cli_call_unless(cli, LIST_USERS, &q.base, (ProtobufCMessage **)&page,
                                      WF_WHY_NONE);
        else
            (void)wf_cli_look(cli, LIST_USERS, &q.base, (ProtobufCMessage **)&page, NULL);
        if (!page)
            return code;
        for (size_t i = 0; i < page->n_users; i++) {
            Wf__User *former = wf_arena_clone(a, &page->users[i]->base);
            if (stays_removed(p, former, keep))
                g_hash_table_insert(leavers, (void *)former->name, former);
        }
        q.page_token = wf_arena_text(a, page->next_page_token);
        wf__list_users_response__free_unpacked(page, NULL);
    } while (*q.page_token);
    wf_replace_leavers(p->files, p->cluster, leavers, warn_of_leaver, p);
    return WF_CLI_EXIT_OK;
}

void wf_apply_warn_of_named_leavers(struct wf_apply_plan *p)
{
    const struct wf_section *listed = wf_setup_section(p->files, &wf__user__descriptor);
    const GPtrArray *stored = wf_setup_section(p->cluster, &wf__user__descriptor)->items;
    g_autoptr(GHashTable) leavers = g_hash_table_new(g_str_hash, g_str_equal);

    for (unsigned i = 0; listed->given && i < stored->len; i++) {
        const Wf__User *user = (const void *)((struct wf_item *)stored->pdata[i])->m;
        if (user->listed_in_files && !g_hash_table_contains(listed->named, user->name))
            g_hash_table_add(leavers, (void *)user->name);
    }
    for (size_t i = 0; g_hash_table_size(leavers) > 0 && i < p->files->n; i++)
        for (unsigned k = 0; k < p->files->sections[i].items->len; k++) {
            const struct wf_item *item = p->files->sections[i].items->pdata[k];
            const char *user = item->file ? wf_find_named_user(item->m, leavers) : NULL;
            if (user)
                wf_apply_plan_warn(
                    p, "LEAVER_STILL_NAMED",
                    "%s:%u: %s %s still names %s, whom this offboards. Name somebody else.",
                    item->file, item->line, item->section->word, item->name, user);
        }
}

void wf_apply_record_listed_users(const struct wf_apply_plan *p, struct wf_cli *cli)
{
    const GPtrArray *listed = wf_setup_section(p->files, &wf__user__descriptor)->items;
    struct wf_arena *a = &p->files->arena;
    g_autoptr(GPtrArray) changes = g_ptr_array_new();

    for (unsigned i = 0; i < listed->len; i++) {
        const char *name = ((struct wf_item *)listed->pdata[i])->name;
        const Wf__User *stored = wf_setup_find(p->cluster, &wf__user__descriptor, name);
        if (stored && stored->listed_in_files)
            continue;
        Wf__Change *c = wf_arena_message(a, &wf__change__descriptor);
        c->listed = true;
        c->config = wf_arena_message(a, &wf__config_changed__descriptor);
        c->config->thing_case = WF__CONFIG_CHANGED__THING_USER;
        c->config->user = wf_arena_message(a, &wf__user__descriptor);
        c->config->user->name = name;
        g_ptr_array_add(changes, c);
    }
    struct wf_client_error err = WF_CLIENT_ERROR_INIT;
    int rc = changes->len > 0 ? wf_cli_send_plainly(cli, changes, &err) : WF_CLIENT_OK;
    // Only an admin's files count, and only once every server is upgraded.
    if (rc != WF_CLIENT_OK && rc != WF_CLIENT_PERMISSION_DENIED &&
        !wf_reason_is(err.reason, WF_WHY_UPGRADE_PENDING) &&
        !wf_reason_is(err.reason, WF_WHY_UNKNOWN_FIELD))
        wf_cli_aside(cli,
                     "warning: --prune cannot offboard the new users until you run apply again: %s",
                     err.message);
    wf_client_error_clear(&err);
}
