// SPDX-License-Identifier: Apache-2.0
#include "cli/admin/code_plan.h"

#include <string.h>

#include "base/limits/state.h"
#include "cli/admin/code_probes.h"
#include "cli/admin/code_users.h"
#include "cli/admin/migration.h"
#include "cli/core/output/json_output.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "config/code/manual_changes.h"
#include "domain/pager/secret_header.h"
#include "proto/fields.h"
#include "proto/traits.h"

#define WARNING "Warning: "

Wf__ConfigAction wf_apply_plan_action(const struct wf_apply_plan *p, unsigned i)
{
    const Wf__Change *c = p->diff.changes->pdata[i];
    return c->config ? c->config->action
           : c->key  ? WF__CONFIG_ACTION__CREATED
                     : WF__CONFIG_ACTION__UNSPECIFIED;
}

// NULL unless the change renames its resource.
static const char *former_name(const struct wf_apply_plan *p, unsigned i)
{
    const Wf__Change *c = p->diff.changes->pdata[i];
    return c->config && *c->config->renamed_from ? c->config->renamed_from : NULL;
}

const ProtobufCMessage *wf_apply_plan_stored(const struct wf_apply_plan *p, unsigned i)
{
    const struct wf_item *item = p->diff.items->pdata[i];
    const struct wf_item *stored =
        g_hash_table_lookup(wf_setup_section(p->cluster, item->section->type)->named,
                            former_name(p, i) ? former_name(p, i) : item->name);
    return stored ? stored->m : NULL;
}

// --- warnings --------------------------------------------------------------------------------------

void wf_apply_plan_warn(struct wf_apply_plan *p, const char *code, const char *fmt, ...)
{
    va_list ap;
    va_start(ap, fmt);
    g_autofree char *text = g_strdup_vprintf(fmt, ap);
    va_end(ap);
    json_array_append_new(p->warnings,
                          json_pack("{ss so}", "code", code, "message", wf_cli_json_text(text)));
}

static void note_kept(void *plan, const char *phrase)
{
    json_array_append_new(((struct wf_apply_plan *)plan)->kept, wf_cli_json_text(phrase));
}

static void note_undone(void *plan, const char *phrase)
{
    wf_apply_plan_warn(plan, "MANUAL_CHANGE", "this %s. --keep-manual leaves it alone.", phrase);
}

// The server's dry run covers paging, but not the status page.
static void warn_of_losses(struct wf_apply_plan *p)
{
    const struct wf_diff *d = &p->diff;
    if (d->lost_components)
        wf_apply_plan_warn(
            p, "COMPONENTS",
            "this removes from the status page: %s\n"
            "A removed component's subscribers get no more updates, and its history is hidden.\n"
            "To rename a component, add renamed_groups: [{from: OLD_NAME, to: NEW_NAME}].",
            d->lost_components);
    if (d->site_deleted)
        wf_apply_plan_warn(
            p, "SUBSCRIBERS",
            "this deletes the status page's subscribers, even if it is only renamed.");
}

// Imported files match people by ID alone, so their login emails may be those of other people.
static int keep_logins(struct wf_apply_plan *p, struct wf_cli *cli)
{
    g_autofree char *notes =
        g_build_filename(wf_cli_args_get(&cli->args, "DIR"), WF_IMPORT_NOTES_FILE, NULL);
    Wf__ListAccountsRequest q = WF__LIST_ACCOUNTS_REQUEST__INIT;
    ProtobufCMessage *response = NULL;
    if (wf_setup_section(p->files, &wf__user_contacts__descriptor)->items->len == 0 ||
        !g_file_test(notes, G_FILE_TEST_EXISTS))
        return WF_CLI_EXIT_OK;
    q.page_size = WF_PAGE_SIZE_MAX;
    int code = wf_cli_call_pages(cli, "/watchfire.v1.AccountService/ListAccounts", &q.base,
                                 "accounts", &response);
    const Wf__ListAccountsResponse *all = (void *)response;
    for (size_t i = 0; all && i < all->n_accounts; i++) {
        const Wf__Account *account = all->accounts[i];
        Wf__UserContacts *c =
            wf_setup_find(p->files, &wf__user_contacts__descriptor, account->user->name);
        if (!c || !*c->login_email || !wf_import_account_in_use(account) ||
            g_ascii_strcasecmp(c->login_email, account->email) == 0)
            continue;
        wf_apply_plan_warn(p, "LOGIN_KEPT",
                           "%s does not get the imported login email %s, because the account is in "
                           "use. If it is their address, set it on their account.",
                           c->name, c->login_email);
        c->login_email = "";
    }
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}

// The cluster's setup omits the windows of services. A token that cannot read them compares the fields alone.
static void keep_adjusted_windows(struct wf_apply_plan *p, struct wf_cli *cli)
{
    Wf__ListMaintenancesRequest q = WF__LIST_MAINTENANCES_REQUEST__INIT;
    q.page_size = WF_PAGE_SIZE_MAX;
    do {
        Wf__ListMaintenancesResponse *page = NULL;
        if (wf_cli_look(cli, "/watchfire.v1.MaintenanceService/ListMaintenances", &q.base,
                        (ProtobufCMessage **)&page, NULL) != WF_CLIENT_OK)
            return;
        for (size_t i = 0; i < page->n_maintenances; i++)
            wf_keep_adjusted_window(p->files, p->cluster, page->maintenances[i], cli->printer.now);
        q.page_token = wf_arena_text(&p->files->arena, page->next_page_token);
        wf__list_maintenances_response__free_unpacked(page, NULL);
    } while (*q.page_token);
}

int wf_apply_plan_make(struct wf_apply_plan *p, struct wf_cli *cli, struct wf_setup *files,
                       struct wf_setup *cluster)
{
    bool keep = wf_cli_args_get(&cli->args, "keep-manual") != NULL;
    const struct wf_manual_options o = {.prune = wf_cli_args_get(&cli->args, "prune") != NULL,
                                        .keep = keep,
                                        .now = cli->printer.now,
                                        .report = keep ? note_kept : note_undone,
                                        .report_kept = note_kept,
                                        .ctx = p};
    *p = (struct wf_apply_plan){
        .files = files, .cluster = cluster, .warnings = json_array(), .kept = json_array()};
    int code = wf_apply_replace_leavers(p, cli, keep);
    if (code == WF_CLI_EXIT_OK)
        code = keep_logins(p, cli);
    if (code == WF_CLI_EXIT_OK && wf_service_windows_differ(files, cluster))
        keep_adjusted_windows(p, cli);
    if (code == WF_CLI_EXIT_OK)
        code = wf_apply_compare_headers(p, cli);
    wf_manual_changes(files, cluster, &o);
    if (o.prune)
        wf_apply_warn_of_named_leavers(p);
    wf_diff_make(&p->diff, files, cluster, o.prune, o.now);
    wf_apply_allow_credential_loss(p, cli);
    for (unsigned i = 0; i < p->diff.changes->len && wf_cli_args_get(&cli->args, "now"); i++)
        ((Wf__Change *)p->diff.changes->pdata[i])->immediately = true;
    warn_of_losses(p);
    return code;
}

void wf_apply_plan_free(struct wf_apply_plan *p)
{
    wf_diff_free(&p->diff);
    json_decref(p->warnings);
    json_decref(p->kept);
    wf__preview_changes_response__free_unpacked(p->preview, NULL);
}

// --- for people ------------------------------------------------------------------------------------

static const char *color_of(char mark)
{
    return mark == '+' ? "\033[32m" : mark == '-' ? "\033[31m" : mark == '~' ? "\033[1m" : "";
}

// Each line of text must end with a newline.
static void print_lines(FILE *out, const char *text, bool colored)
{
    WF_SCOPED_BUF(line, WF_CODE_FILE_MAX);
    for (const char *end; (end = strchr(text, '\n')); text = end + 1) {
        const char *color = colored ? color_of(*text) : "";
        wf_buf_reset(&line);
        wf_text_clean(&line, text, (size_t)(end - text), true);
        fprintf(out, "%s%s%s\n", color, wf_buf_text(&line), *color ? "\033[0m" : "");
    }
}

void wf_apply_plan_print(const struct wf_apply_plan *p, const struct wf_cli *cli, FILE *out)
{
    const struct wf_diff *d = &p->diff;
    print_lines(out, d->text->str, cli->printer.color);
    if (d->text->len > 0)
        fprintf(out, "%u to create, %u to change, %u to delete.\n", d->made, d->changed,
                d->deleted);
    else
        fputs("Nothing to change.\n", out);
    if (d->spared > 0)
        fprintf(out, "The cluster has %u more than the files, which --prune would delete.\n",
                d->spared);
    if (d->self_monitoring)
        wf_cli_put_clean(out, "Not pruned, because self-monitoring needs it: ", d->self_monitoring,
                         0);
    for (size_t i = 0; i < json_array_size(p->kept); i++)
        wf_cli_put_clean(out, "Kept: ", json_string_value(json_array_get(p->kept, i)), 0);
    fflush(out);
}

void wf_apply_plan_print_warnings(const struct wf_apply_plan *p, FILE *out)
{
    for (size_t i = 0; i < json_array_size(p->warnings); i++) {
        const json_t *message = json_object_get(json_array_get(p->warnings, i), "message");
        g_autofree char *text = g_strconcat(WARNING, json_string_value(message), "\n", NULL);
        print_lines(out, text, false);
    }
    fflush(out);
}

// --- as JSON ---------------------------------------------------------------------------------------

// Removes the fields that the diff ignores from a message or a list of messages.
static void strip(const struct wf_type *type, json_t *value)
{
    for (size_t i = 0; i < json_array_size(value); i++)
        strip(type, json_array_get(value, i));
    for (unsigned i = 0; json_is_object(value) && i < type->c->n_fields; i++) {
        const struct wf_field *f = &type->fields[i];
        if (wf_field_has(type->c, f->c, WF_SET_BY_CLUSTER))
            json_object_del(value, f->json);
        else if (f->type && !f->map)
            strip(f->type, json_object_get(value, f->json));
    }
}

static json_t *resource_json(const struct wf_cli *cli, const ProtobufCMessage *m)
{
    if (!m)
        return json_null();
    json_t *value = wf_cli_json_of(cli, m);
    strip(wf_schema_type(cli->schema, m->descriptor), value);
    if (*wf_field_text(m, "heartbeat_url")) // a secret: see config/code/diff_settings.h
        json_object_set_new(value, "heartbeatUrl", json_string("(hidden)"));
    return value;
}

static json_t *changed_fields(const struct wf_type *type, const json_t *before, const json_t *after)
{
    json_t *names = json_array();
    for (const struct wf_field *f = type->fields; f < type->fields + type->c->n_fields; f++) {
        const json_t *a = json_object_get(before, f->json), *b = json_object_get(after, f->json);
        if ((a || b) && !json_equal(a, b))
            json_array_append_new(names, json_string(f->json));
    }
    return names;
}

static void hide_secret_headers(json_t *probe)
{
    json_t *headers = json_object_get(probe, "headers"), *header;
    size_t i;

    json_array_foreach(headers, i, header)
    {
        const char *line = json_string_value(header);
        if (line && wf_header_form(line) == WF_HEADER_IS_PLAIN)
            json_array_set_new(
                headers, i, json_sprintf("%.*s: " WF_HEADER_HIDDEN, (int)strcspn(line, ":"), line));
    }
}

static json_t *change_json(const struct wf_apply_plan *p, const struct wf_cli *cli, unsigned i)
{
    const struct wf_item *item = p->diff.items->pdata[i];
    const ProtobufCMessage *stored = wf_apply_plan_stored(p, i);
    bool deleted = wf_apply_plan_action(p, i) == WF__CONFIG_ACTION__DELETED;
    json_t *before = resource_json(cli, stored);
    json_t *after = resource_json(cli, deleted ? NULL : item->m);
    const char *action = deleted ? "delete" : stored ? "update" : "create";
    json_t *change = json_pack("{ss ss ss ss*}", "action", action, "kind", item->section->word,
                               "name", item->name, "renamedFrom", former_name(p, i));
    if (item->file) {
        json_object_set_new(change, "file", wf_cli_json_text(item->file));
        json_object_set_new(change, "line", json_integer(item->line));
    }
    json_object_set_new(
        change, "fields",
        changed_fields(wf_schema_type(cli->schema, item->section->type), before, after));
    if (item->section->type == &wf__probe__descriptor) {
        hide_secret_headers(before);
        hide_secret_headers(after);
    }
    json_object_set_new(change, "before", before);
    json_object_set_new(change, "after", after);
    return change;
}

static void add_preview(json_t *plan, const struct wf_cli *cli, const Wf__PreviewChangesResponse *r)
{
    json_t *list = json_array();
    for (size_t i = 0; i < r->n_consequences; i++)
        json_array_append_new(list, wf_cli_json_of(cli, &r->consequences[i]->base));
    json_object_set_new(plan, "consequences", list);
    if (r->n_departures > 0) {
        json_t *departures = json_array();
        for (size_t i = 0; i < r->n_departures; i++)
            json_array_append_new(departures, wf_cli_json_of(cli, &r->departures[i]->base));
        json_object_set_new(plan, "departures", departures);
    }
    json_object_set_new(plan, "unpageable", json_boolean(r->unpageable));
    if (r->shift_report && protobuf_c_message_get_packed_size(&r->shift_report->base) > 0)
        json_object_set_new(plan, "shiftReport", wf_cli_json_of(cli, &r->shift_report->base));
}

json_t *wf_apply_plan_json(const struct wf_apply_plan *p, const struct wf_cli *cli,
                           const ProtobufCMessage *response)
{
    const struct wf_diff *d = &p->diff;
    json_t *changes = json_array();
    for (unsigned i = 0; i < d->changes->len; i++)
        if (wf_apply_plan_action(p, i) != WF__CONFIG_ACTION__UNSPECIFIED)
            json_array_append_new(changes, change_json(p, cli, i));
    json_t *summary = json_pack("{si si si si}", "create", (int)d->made, "update", (int)d->changed,
                                "delete", (int)d->deleted, "notInFiles", (int)d->spared);
    const char *validator = p->viewer ? "client" : response ? "cluster" : NULL;
    json_t *plan = json_pack("{so so sO sO ss*}", "summary", summary, "changes", changes,
                             "warnings", p->warnings, "kept", p->kept, "validatedBy", validator);
    if (p->preview)
        add_preview(plan, cli, p->preview);
    if (response)
        json_object_update_new(plan, wf_cli_json_of(cli, response));
    return plan;
}
