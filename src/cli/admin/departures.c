// SPDX-License-Identifier: Apache-2.0
#include "cli/admin/departures.h"

#include <glib.h>
#include <string.h>

#include "cli/core/output/wrap.h"
#include "proto/names.h"

#define STATE(name) WF__DEPARTURE_STATE__##name

static void append_names(GString *text, const char *const *names, size_t n, size_t total)
{
    for (size_t i = 0; i < n; i++)
        g_string_append_printf(text, "%s%s", i > 0 ? ", " : "", names[i]);
    if (total > n)
        g_string_append_printf(text, " and %zu more", total - n);
}

static void print_transfers(FILE *out, Wf__Transfer *const *transfers, size_t n)
{
    g_autoptr(GString) line = g_string_new("");

    for (size_t i = 0; i < n; i++) {
        const Wf__Transfer *t = transfers[i];
        g_string_printf(line, "%-16s ", t->kind);
        append_names(line, t->names, t->n_names, t->count);
        if (*t->to)
            g_string_append_printf(line, " -> %s", t->to);
        wf_cli_put_clean(out, "  ", line->str, 0);
    }
}

static void print_duties(FILE *out, const Wf__RevokeRoleResponse *r)
{
    g_autoptr(GString) line = g_string_new("");

    print_transfers(out, r->transfers, r->n_transfers);
    if (r->alert_count > 0)
        (void)fputs("Open alerts that page again at once:\n", out);
    for (size_t i = 0; i < r->n_alerts; i++) {
        const Wf__HeldAlert *a = r->alerts[i];
        g_string_printf(line, "%s (%s, %s urgency) %s -> %s", a->id,
                        a->unanswered ? "triggered" : "acknowledged", a->urgent ? "high" : "low",
                        a->summary, a->n_pages > 0 ? "" : "nobody");
        append_names(line, a->pages, a->n_pages, a->n_pages);
        wf_cli_put_clean(out, "  ", line->str, 0);
    }
    if (r->alert_count > r->n_alerts)
        (void)fprintf(out, "  and %zu more\n", r->alert_count - r->n_alerts);
    for (size_t i = 0; i < r->n_left; i++)
        wf_cli_put_clean(out, "Reassign by hand: ", r->left[i], 0);
}

void wf_cli_print_offboarding(FILE *out, const Wf__RevokeRoleResponse *r)
{
    (void)fputs(r->n_transfers > 0 ? "To transfer:\n" : "There is nothing to transfer.\n", out);
    print_duties(out, r);
}

static bool has_schedule(Wf__Transfer *const *all, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (g_str_equal(all[i]->kind, "schedule"))
            return true;
    return false;
}

void wf_cli_print_restoration(FILE *out, const Wf__RestoreUserResponse *r)
{
    g_autofree char *role =
        g_ascii_strdown(wf_enum_name(&wf__role__descriptor, (int)r->user->role), -1);

    (void)fprintf(out, "%s will have the access level %s%s\n", r->user->name, role,
                  r->n_restored > 0 ? ", and gets back:" : ".");
    print_transfers(out, r->restored, r->n_restored);
    if (r->more)
        (void)fputs("  and more than the preview can list\n", out);
    else if (r->user->role >= WF__ROLE__RESPONDER && !has_schedule(r->restored, r->n_restored))
        (void)fprintf(out,
                      "%s returns to no rotation. If an edit or `apply` took them out of one, add "
                      "them again.\n",
                      r->user->name);
    if (r->n_skipped > 0)
        (void)fputs("Not restored, because they were changed, deleted or suspended since:\n", out);
    print_transfers(out, r->skipped, r->n_skipped);
    for (size_t i = 0; i < r->n_skipped; i++)
        if (strcmp(r->skipped[i]->kind, "login by email") == 0)
            (void)fprintf(
                out,
                "%s is disabled at the identity provider, and cannot log in. Activate them there, "
                "and check their groups.\n",
                r->user->name);
}

// Returns the names of the users in that state, or NULL. The caller frees them.
static char *names_in(Wf__Departure *const *all, size_t n, Wf__DepartureState state)
{
    GString *names = g_string_new("");

    for (size_t i = 0; i < n; i++)
        if (all[i]->state == state)
            g_string_append_printf(names, "%s%s", names->len > 0 ? ", " : "", all[i]->user);
    return g_string_free(names, names->len == 0);
}

void wf_cli_print_departures(FILE *out, Wf__Departure *const *all, size_t n)
{
    g_autofree char *held = names_in(all, n, STATE(HELD));
    g_autofree char *admin = names_in(all, n, STATE(LAST_ADMIN));

    for (size_t i = 0; i < n; i++) {
        const Wf__Departure *d = all[i];
        if (d->state == STATE(HELD) || d->state == STATE(LAST_ADMIN))
            continue;
        (void)fprintf(out, "%s loses all access, and is offboarded%s\n", d->user,
                      d->offboarding && d->offboarding->n_transfers > 0 ? ":" : ".");
        if (d->offboarding)
            print_duties(out, d->offboarding);
    }
    if (held)
        (void)fprintf(
            out,
            "Over a fifth of the responders leave within an hour. These users lose access, "
            "but keep their duties and pages until an admin confirms: %s\n",
            held);
    if (admin)
        (void)fprintf(out, "%s is the last admin, and stays.\n", admin);
    (void)fflush(out);
}

void wf_cli_warn_of_staying(struct wf_cli *cli, Wf__Departure *const *all, size_t n)
{
    g_autofree char *held = names_in(all, n, STATE(HELD));
    g_autofree char *admin = names_in(all, n, STATE(LAST_ADMIN));

    if (held)
        wf_cli_aside(cli,
                     "warning: not offboarded yet: %s. Run `watchfire user confirm-deactivation "
                     "--all`, or put "
                     "them back into the files",
                     held);
    if (admin)
        wf_cli_aside(
            cli, "warning: %s is the last admin, and keeps all access: make somebody else admin",
            admin);
}
