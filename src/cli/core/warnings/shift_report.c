// SPDX-License-Identifier: Apache-2.0
#include "cli/core/warnings/shift_report.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/limits/schedules.h"
#include "base/text/span.h"
#include "cli/core/cli.h"
#include "cli/core/output/text.h"
#include "cli/core/output/wrap.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "watchfire/v1/schedule.pb-c.h"

enum { CHANGES_SHOWN = 5 };

struct output {
    FILE *file;
    unsigned width;
    struct wf_buf *line;
};

static void end_line(struct output *o, const char *prefix)
{
    wf_cli_put_clean(o->file, prefix, wf_buf_text(o->line), o->width);
    wf_buf_reset(o->line);
}

static void put_names(struct output *o, const char *prefix, const char *const *names, size_t n)
{
    wf_buf_printf(o->line, "%s%s", prefix, n > 0 ? "" : "nobody");
    for (size_t i = 0; i < n; i++)
        wf_buf_printf(o->line, "%s%s", i > 0 ? ", " : "", names[i]);
}

static void put_time(struct output *o, const char *prefix, const Google__Protobuf__Timestamp *t)
{
    wf_buf_puts(o->line, prefix);
    wf_text_time(o->line, wf_timestamp_ms(t), 0, WF_TIME_UTC);
}

static void put_duration(struct output *o, const char *prefix, const Google__Protobuf__Duration *d)
{
    if (!d)
        return;
    wf_buf_puts(o->line, prefix);
    wf_buf_puts(o->line, WF_SPAN_AS(wf_duration_ms(d), WF_SPAN_ROUGH));
}

static void print_changes(struct output *o, const Wf__ScheduleImpact *s)
{
    wf_buf_printf(o->line, "Shift changes in %s:", s->schedule);
    end_line(o, "");
    for (size_t i = 0; i < s->n_changes && i < CHANGES_SHOWN; i++) {
        const Wf__ShiftChange *c = s->changes[i];
        if (wf_timestamp_ms(c->starts_at) == wf_timestamp_ms(s->compared->starts_at))
            wf_buf_puts(o->line, "From NOW");
        else
            put_time(o, "", c->starts_at);
        put_time(o, " to ", c->ends_at);
        put_names(o, ": ", c->after, c->n_after);
        put_names(o, " (was ", c->before, c->n_before);
        wf_buf_puts(o->line, ")");
        end_line(o, "  ");
    }
    if (s->change_count <= CHANGES_SHOWN)
        return;
    wf_buf_printf(o->line, "and %u more.", s->change_count - CHANGES_SHOWN);
    put_time(o, " In total until ", s->compared->ends_at);
    wf_buf_puts(o->line, ":");
    end_line(o, "  ");
    for (size_t i = 0; i < s->n_users; i++) {
        const Wf__UserImpact *u = s->users[i];
        wf_buf_puts(o->line, u->user);
        put_duration(o, " gains ", u->gained);
        put_duration(o, u->gained ? " and loses " : " loses ", u->lost);
        put_time(o, ", starting ", u->first_change_at);
        end_line(o, "    ");
    }
}

static void print_ended_swap(struct output *o, const Wf__Override *half)
{
    wf_buf_printf(o->line,
                  "the swap %s in %s ends as a whole, and both people are told: %s was to take",
                  half->swap->id, half->schedule, half->user);
    put_time(o, " the shift from ", half->starts_at);
    wf_buf_printf(o->line, ", and %s", half->instead_of);
    put_time(o, " the shift from ", half->in_return->starts_at);
    end_line(o, "Warning: ");
}

static void print_override(struct output *o, const Wf__OverrideImpact *impact)
{
    const Wf__Override *v = impact->override;

    if (impact->swap_ends && v->swap && v->in_return) {
        print_ended_swap(o, v);
        return;
    }
    wf_buf_printf(o->line, "%s %s in %s (%s", v->offered ? "cover request" : "override", v->id,
                  v->schedule,
                  *v->user     ? v->user
                  : v->offered ? "anybody"
                               : "nobody");
    if (*v->instead_of)
        wf_buf_printf(o->line, " instead of %s", v->instead_of);
    put_time(o, " from ", v->starts_at);
    if (impact->remaining)
        put_duration(o, ") loses its effect for ", impact->lost);
    else
        wf_buf_puts(o->line, ") no longer has any effect");
    end_line(o, "Warning: ");
}

static void print_kept(struct output *o, const Wf__ScheduleImpact *s, bool dry_run)
{
    put_names(o, "", s->kept->users, s->kept->n_users);
    wf_buf_printf(o->line, " %s on call in %s. The edit takes effect",
                  s->kept->n_users > 1 ? "stay" : "stays", s->schedule);
    put_time(o, " at the next handoff, ", s->kept->ends_at);
    wf_buf_puts(o->line, dry_run ? ". To apply it at once, add --now." : ".");
    end_line(o, "");
    if (dry_run)
        return;
    wf_buf_printf(o->line, "watchfire schedule update %s --now", s->schedule);
    end_line(o, "To apply it at once: ");
}

static void print_schedule(struct output *o, const Wf__ScheduleImpact *s, bool dry_run)
{
    if (s->kept)
        print_kept(o, s, dry_run);
    if (s->n_changes > 0)
        print_changes(o, s);
    for (size_t i = 0; i < s->n_overrides; i++)
        if (s->overrides[i]->override)
            print_override(o, s->overrides[i]);
    if (s->n_never_on_call == 0)
        return;
    put_names(o, "", s->never_on_call, s->n_never_on_call);
    wf_buf_printf(o->line, " %s listed in %s, but never on call",
                  s->n_never_on_call > 1 ? "are" : "is", s->schedule);
    put_time(o, " (checked until ", s->compared->ends_at);
    wf_buf_puts(o->line, ")");
    end_line(o, "Warning: ");
}

static bool is_unreachable(const Wf__Conflict *c)
{
    return c->kind == WF__CONFLICT_KIND__UNREACHABLE;
}

// One line for all who cannot be paged, since a new team has many.
static void print_unreachable(struct output *o, Wf__Conflict *const *list, size_t n)
{
    size_t people = 0;

    for (size_t i = 0; i < n; i++) {
        size_t first = 0;
        while (first < i &&
               !(is_unreachable(list[first]) && strcmp(list[first]->user, list[i]->user) == 0))
            first++;
        if (is_unreachable(list[i]) && first == i)
            wf_buf_printf(o->line, "%s%s", people++ > 0 ? ", " : "", list[i]->user);
    }
    if (people == 0)
        return;
    wf_buf_puts(o->line, " would be on call, but cannot be paged");
    end_line(o, "Warning: ");
}

// in_risks: the response's risks name those who cannot be paged.
static void print_conflicts(struct output *o, Wf__Conflict *const *list, size_t n, bool in_risks)
{
    size_t found = 0;

    for (size_t i = 0; i < 2 * n; i++) { // time off first, because the other kind repeats
        const Wf__Conflict *c = list[i < n ? i : i - n];
        if (is_unreachable(c) || (c->kind == WF__CONFLICT_KIND__TIME_OFF) != (i < n) ||
            found++ >= CHANGES_SHOWN)
            continue;
        if (*c->request)
            wf_buf_printf(o->line, "if %s is accepted, ", c->request);
        wf_buf_puts(o->line, c->description);
        put_time(o, ", from ", c->starts_at);
        put_time(o, " to ", c->ends_at);
        end_line(o, "Warning: ");
    }
    if (found > CHANGES_SHOWN) {
        wf_buf_printf(o->line, "there are %s%zu more conflicts",
                      n == WF_CONFLICTS_SHOWN ? "at least " : "", found - CHANGES_SHOWN);
        end_line(o, "Warning: ");
    }
    if (!in_risks)
        print_unreachable(o, list, n);
}

static bool has_risks(const ProtobufCMessage *response)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "risks");

    return f && wf_field_is_set(f, response);
}

void wf_cli_warn_of_conflicts(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const ProtobufCFieldDescriptor *f =
        protobuf_c_message_descriptor_get_field_by_name(response->descriptor, "conflicts");
    WF_SCOPED_BUF(line, WF_COMMAND_MAX);
    struct output o = {cli->err, cli->width_err, &line};

    if (!f || f->descriptor != &wf__conflict__descriptor || !wf_cli_for_people(cli))
        return;
    fflush(cli->out);
    print_conflicts(&o, *(Wf__Conflict *const *const *)((const char *)response + f->offset),
                    *(const size_t *)((const char *)response + f->quantifier_offset),
                    has_risks(response));
}

bool wf_cli_is_dry_run(const struct wf_cli *cli)
{
    return wf_cli_args_get(&cli->args, "dry-run") != NULL;
}

static bool includes_users(const Wf__Layer *all, const Wf__Layer *some)
{
    for (size_t i = 0; i < some->n_users; i++) {
        size_t k = 0;
        while (k < all->n_users && strcmp(all->users[k], some->users[i]) != 0)
            k++;
        if (k == all->n_users)
            return false;
    }
    return true;
}

// True if nobody has the same turn in both rotations when b is so many places ahead.
static bool are_separate(const Wf__Layer *a, const Wf__Layer *b, size_t ahead)
{
    for (size_t i = 0; i < a->n_users; i++)
        if (*a->users[i] && strcmp(a->users[i], b->users[(i + ahead) % b->n_users]) == 0)
            return false;
    return true;
}

// Rotations with cycles of different lengths drift, and meet again wherever they start. If their handoffs differ,
// each shift overlaps two shifts of the other rotation.
static bool can_advance(const Wf__Layer *a, const Wf__Layer *b)
{
    size_t overlap = strcmp(a->first_handover, b->first_handover) != 0;

    if (a->n_users != b->n_users || a->unit != b->unit || MAX(a->length, 1) != MAX(b->length, 1))
        return false;
    for (size_t ahead = 0; ahead < b->n_users; ahead++)
        if (are_separate(a, b, ahead) && are_separate(a, b, ahead + overlap))
            return true;
    return false;
}

// backup_edited: the primary should get the backup's new people.
static void print_repair(struct output *o, const Wf__Schedule *primary, const Wf__Schedule *backup,
                         bool backup_edited)
{
    const Wf__Layer *a = primary->layers[0], *b = backup->layers[0];
    bool same_people = includes_users(a, b) && includes_users(b, a);

    wf_buf_printf(o->line,
                  "To keep the two rotations apart, let %s follow the people of %s:", backup->name,
                  primary->name);
    end_line(o, "");
    if (backup_edited && !same_people) {
        wf_buf_printf(o->line, "watchfire schedule update %s -u ", primary->name);
        for (size_t i = 1; i <= b->n_users; i++) {
            const char *user = b->users[i % b->n_users];
            wf_buf_printf(o->line, "%s%s", i > 1 ? "," : "", *user ? user : "-");
        }
        end_line(o, "  ");
    }
    wf_buf_printf(o->line, "watchfire schedule follow %s %s", backup->name, primary->name);
    end_line(o, "  ");
    if (same_people && can_advance(a, b)) {
        wf_buf_printf(o->line, "watchfire schedule advance %s", backup->name);
        end_line(o, "To separate the two rotations once: ");
    }
}

// Returns the schedule if it is a single rotation, or NULL. The caller frees *found.
static const Wf__Schedule *rotation_named(struct wf_cli *cli, const char *name,
                                          const Wf__Schedule *edited, ProtobufCMessage **found)
{
    Wf__GetScheduleRequest get = WF__GET_SCHEDULE_REQUEST__INIT;
    const Wf__Schedule *s = edited && strcmp(edited->name, name) == 0 ? edited : NULL;

    get.name = name;
    if (!s && wf_cli_look(cli, "/watchfire.v1.ScheduleService/GetSchedule", &get.base, found,
                          NULL) == WF_CLIENT_OK)
        s = ((const Wf__GetScheduleResponse *)*found)->schedule;
    return s && s->n_layers == 1 ? s : NULL;
}

// Two rotations that have fallen into step conflict again and again.
static void suggest_repair(struct wf_cli *cli, struct output *o, const ProtobufCMessage *response,
                           const Wf__ShiftReport *r)
{
    enum { RECURRING = 3 };
    const Wf__Schedule *edited = response->descriptor == &wf__update_schedule_response__descriptor
                                     ? ((const Wf__UpdateScheduleResponse *)response)->schedule
                                     : NULL;
    const Wf__Conflict *c = NULL;
    ProtobufCMessage *found[2] = {0};

    for (size_t i = 0, n = 0; i < r->n_conflicts && !c; i++)
        if (*r->conflicts[i]->other_schedule && ++n == RECURRING)
            c = r->conflicts[i];
    if (!c || (!edited && wf_cli_is_dry_run(cli))) // the stored schedules lack the change
        return;
    const Wf__Schedule *primary = rotation_named(cli, c->other_schedule, edited, &found[0]);
    const Wf__Schedule *backup = rotation_named(cli, c->schedule, edited, &found[1]);
    if (primary && backup)
        print_repair(o, primary, backup, backup == edited);
    protobuf_c_message_free_unpacked(found[0], NULL);
    protobuf_c_message_free_unpacked(found[1], NULL);
}

void wf_cli_tell_if_no_shift_changes(struct wf_cli *cli, const ProtobufCMessage *response,
                                     const char *schedule)
{
    const Wf__ShiftReport *r = (const void *)wf_field_message(response, "shift_report");
    bool changes = !r || r->omitted_count > 0;

    for (size_t i = 0; !changes && i < r->n_schedules; i++)
        changes = strcmp(r->schedules[i]->schedule, schedule) == 0 &&
                  (r->schedules[i]->n_users > 0 || r->schedules[i]->kept);
    if (changes || !wf_cli_for_people(cli))
        return;
    fflush(cli->out);
    fprintf(cli->err,
            "No shift changes in %s: whoever is on call stays on call.\n"
            "To move the rotation on by one person: watchfire schedule advance %s\n",
            schedule, schedule);
}

void wf_cli_print_shift_report(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__ShiftReport *r = (const void *)wf_field_message(response, "shift_report");
    bool dry_run = wf_cli_is_dry_run(cli);
    WF_SCOPED_BUF(line, WF_COMMAND_MAX);
    struct output o = {dry_run ? cli->out : cli->err, dry_run ? cli->printer.width : cli->width_err,
                       &line};

    if (!r || !wf_cli_for_people(cli))
        return;
    fflush(cli->out);
    for (size_t i = 0; i < r->n_schedules; i++)
        if (r->schedules[i]->compared)
            print_schedule(&o, r->schedules[i], dry_run);
    print_conflicts(&o, r->conflicts, r->n_conflicts, has_risks(response));
    suggest_repair(cli, &o, response, r);
    if (r->conflicts_incomplete && r->omitted_count == 0) {
        wf_buf_puts(&line, "the change is too large to check for all conflicts");
        end_line(&o, "Warning: ");
    }
    if (r->omitted_count > 0) {
        wf_buf_printf(
            &line, "the report is too large to include %u more schedules whose shifts may change",
            r->omitted_count);
        put_names(&o, ": ", r->omitted_schedules, r->n_omitted_schedules);
        end_line(&o, "Warning: ");
    }
    fflush(o.file);
}

int wf_cli_show_with_shift_report(struct wf_cli *cli, const ProtobufCMessage *response)
{
    const Wf__ShiftReport *r = (const void *)wf_field_message(response, "shift_report");
    int code = WF_CLI_EXIT_OK;

    if (!wf_cli_is_dry_run(cli) || !wf_cli_for_people(cli))
        code = wf_cli_show(cli, response);
    else if (!r)
        fputs("Dry run: nothing was changed. Finish the cluster's upgrade to see shift changes.\n",
              cli->out);
    else
        fprintf(cli->out, "Dry run: nothing was changed.%s\n",
                r->n_schedules + r->omitted_count == 0 ? " No shifts would change." : "");
    wf_cli_print_shift_report(cli, response);
    return code;
}
