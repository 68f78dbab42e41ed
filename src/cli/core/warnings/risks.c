// SPDX-License-Identifier: Apache-2.0
#include "cli/core/warnings/risks.h"

#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/text/words.h"
#include "cli/core/runs.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "domain/pager/silenced_text.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "watchfire/v1/schedule.pb-c.h"

enum { SHOWN = 10 };

static bool has_name(const char *const *names, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (strcmp(names[i], name) == 0)
            return true;
    return false;
}

static bool is_new(const Wf__Risk *r, const Wf__PreviewChangesResponse *preview)
{
    const Wf__AffectedRisks *affected = preview ? preview->affected : NULL;

    if (!affected)
        return true;
    if (!*r->user)
        return *r->where ? has_name(affected->resources, affected->n_resources, r->where)
                         : affected->n_resources > 0;
    for (size_t i = 0; i < preview->n_consequences; i++) {
        const Wf__Consequence *c = preview->consequences[i];
        if (c->kind == WF__CONSEQUENCE_KIND__USER_UNPAGEABLE && !c->added &&
            strcmp(c->resource, r->user) == 0)
            return false;
    }
    for (size_t i = 0; preview->shift_report && i < preview->shift_report->n_conflicts; i++) {
        const Wf__Conflict *c = preview->shift_report->conflicts[i];
        if (c->kind == WF__CONFLICT_KIND__UNREACHABLE && strcmp(c->user, r->user) == 0)
            return true; // they get new shifts
    }
    return has_name(affected->users, affected->n_users, r->user);
}

bool wf_cli_may_have_new_risks(const Wf__PreviewChangesResponse *preview)
{
    const Wf__AffectedRisks *affected = preview ? preview->affected : NULL;
    return !affected || affected->n_users + affected->n_resources > 0 ||
           (preview->shift_report && preview->shift_report->n_conflicts > 0);
}

// Somebody who has only email may also depend on one provider, which matters less.
static bool is_outweighed(Wf__Risk *const *risks, size_t n, size_t i)
{
    return risks[i]->kind == WF__RISK_KIND__ONE_PROVIDER && i + 1 < n &&
           risks[i + 1]->kind == WF__RISK_KIND__ONLY_EMAIL &&
           strcmp(risks[i]->user, risks[i + 1]->user) == 0;
}

void wf_cli_warn_of_risks(struct wf_cli *cli, const ProtobufCMessage *response)
{
    wf_cli_warn_of_new_risks(cli, response, (const Wf__PreviewChangesResponse *)cli->preview);
}

void wf_cli_warn_of_new_risks(struct wf_cli *cli, const ProtobufCMessage *response,
                              const Wf__PreviewChangesResponse *preview)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "risks");
    if (!f || cli->quiet || cli->printer.format != WF_PRINT_HUMAN)
        return;
    Wf__Risk *const *risks = *(Wf__Risk *const *const *)((const char *)response + f->offset);
    size_t n = *(const size_t *)((const char *)response + f->quantifier_offset);
    g_autoptr(GHashTable) users = g_hash_table_new(g_str_hash, g_str_equal);
    size_t found = 0;
    fflush(cli->out);
    for (size_t i = 0; i < n; i++) {
        if (!is_new(risks[i], preview) || is_outweighed(risks, n, i) ||
            (*risks[i]->user && !g_hash_table_add(users, (void *)risks[i]->user)) ||
            found++ >= SHOWN)
            continue;
        struct wf_buf line;
        wf_buf_init(&line, WF_COMMAND_MAX);
        if (response->descriptor == &wf__list_risks_response__descriptor) { // of many things
            wf_text_clean(&line, risks[i]->where, strlen(risks[i]->where), true);
            wf_buf_puts(&line, ": ");
        }
        const char *text = wf_text_or(risks[i]->description, risks[i]->text);
        wf_text_clean(&line, text, strlen(text), true);
        if (risks[i]->kind == WF__RISK_KIND__GAP && risks[i]->starts_at)
            wf_text_fill(&line, " at {starts_at}", &risks[i]->base, &cli->args, cli->printer.now);
        const char *s = wf_buf_cstr(&line);
        wf_cli_say(cli, "Warning: ", s ? s : "");
        wf_buf_free(&line);
    }
    if (found > SHOWN)
        fprintf(cli->err, "and %zu more: watchfire oncall check\n", found - SHOWN);
}

static void warn_of_skipped(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "skipped");
    if (!f || f->descriptor != &wf__skipped_services__descriptor ||
        cli->printer.format != WF_PRINT_HUMAN)
        return;
    const Wf__SkippedServices *skipped = (const void *)wf_field_message(response, f->name);
    if (!skipped)
        return;
    WF_SCOPED_BUF(line, WF_COMMAND_MAX);
    size_t shown = skipped->n_services < SHOWN ? skipped->n_services : SHOWN;
    wf_buf_puts(&line, "the silence skips these services, because their teams restrict them: ");
    for (size_t i = 0; i < shown; i++)
        wf_buf_printf(&line, "%s%s", i > 0 ? ", " : "", skipped->services[i]);
    if (skipped->total > shown)
        wf_buf_printf(&line, " and %zu more", skipped->total - shown);
    wf_buf_puts(&line, ". Their alerts still page");
    fflush(cli->out);
    wf_cli_put_clean(cli->err, "Warning: ", wf_buf_text(&line), cli->width_err);
}

void wf_cli_warn_of_silenced(struct wf_cli *cli, const ProtobufCMessage *response)
{
    warn_of_skipped(cli, response);
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "silenced");
    if (!f || f->descriptor != &wf__silenced_monitors__descriptor ||
        cli->printer.format != WF_PRINT_HUMAN)
        return;
    const Wf__SilencedMonitors *found = (const void *)wf_field_message(response, f->name);
    struct wf_arena a;
    if (!found)
        return;
    wf_arena_init_sure(&a);
    fflush(cli->out);
    for (size_t first = 0, end = 0; first < found->n_monitors; first = end) {
        const char *silence = found->monitors[first]->silence;
        while (end < found->n_monitors && strcmp(found->monitors[end]->silence, silence) == 0)
            end++;
        wf_cli_put_clean(cli->err, "Warning: ",
                         wf_arena_printf(&a, "the silence %s would cover the alerts of %s", silence,
                                         wf_silenced_list(&a, found->monitors + first, end - first,
                                                          end - first)),
                         cli->width_err);
    }
    if (found->incomplete || found->total > found->n_monitors)
        wf_cli_say(cli, "Warning: ",
                   "silences may cover heartbeats or probes that are not listed here: run "
                   "watchfire doctor");
    wf_arena_free(&a);
}

// Leaves one risk for each person: the one that matters first, with the number of their other duties.
static void fold_people(struct wf_arena *a, Wf__ListRisksResponse *r)
{
    struct row {
        Wf__Risk risk;
        size_t more;
    } *rows = wf_arena_calloc(a, r->n_risks + 1, sizeof *rows);
    g_autoptr(GHashTable) by_user = g_hash_table_new(g_str_hash, g_str_equal);
    size_t n = 0;

    for (size_t i = 0; i < r->n_risks; i++) {
        const Wf__Risk *risk = r->risks[i];
        struct row *row = *risk->user ? g_hash_table_lookup(by_user, risk->user) : NULL;
        if (is_outweighed(r->risks, r->n_risks, i))
            continue;
        if (!row) {
            rows[n].risk = *risk;
            g_hash_table_insert(by_user, (void *)risk->user, &rows[n++]);
            continue;
        }
        row->more++;
        if (MAX(wf_timestamp_ms(risk->starts_at), wf_clock_unix_ms()) <
            wf_timestamp_ms(row->risk.starts_at))
            row->risk = *risk;
    }
    r->risks = wf_arena_calloc(a, n + 1, sizeof(Wf__Risk *));
    r->n_risks = n;
    for (size_t i = 0; i < n; i++) {
        r->risks[i] = &rows[i].risk;
        if (rows[i].more > 0)
            rows[i].risk.where =
                wf_arena_printf(a, "%s and %zu more", rows[i].risk.where, rows[i].more);
    }
}

int wf_cli_run_risks(struct wf_cli *cli)
{
    ProtobufCMessage *request, *response = NULL;
    int code = wf_cli_request(cli, &request);
    if (code != WF_CLI_EXIT_OK)
        return code;
    code = wf_cli_call_pages(cli, "/watchfire.v1.ScheduleService/ListRisks", request, "risks",
                             &response);
    if (code == WF_CLI_EXIT_OK) {
        Wf__ListRisksResponse all = *(Wf__ListRisksResponse *)response;
        all.next_page_token = "";
        struct wf_arena arena;
        wf_arena_init_sure(&arena);
        if (wf_cli_for_people(cli))
            fold_people(&arena, &all);
        code = wf_cli_show(cli, &all.base);
        wf_arena_free(&arena);
        const Wf__ListRisksResponse *found = (Wf__ListRisksResponse *)response;
        for (size_t i = 0; code == WF_CLI_EXIT_OK && i < found->n_risks; i++)
            if (found->risks[i]->kind != WF__RISK_KIND__ONLY_EMAIL) // that is only advice
                code = WF_CLI_EXIT_INVALID;
    }
    protobuf_c_message_free_unpacked(request, NULL);
    protobuf_c_message_free_unpacked(response, NULL);
    return code;
}
