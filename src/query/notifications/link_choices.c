// SPDX-License-Identifier: Apache-2.0
#include "query/notifications/link_choices.h"

#include <glib.h>
#include <string.h>

#include "query/actions/actions.h"
#include "state/auth/principal.h"
#include "state/core/methods.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/display_names.h"

// As in wf_act_for_contact(), a link has no admin's rights.
static struct wf_principal reader_of(struct wf_state_reader *r, const Wf__Delivery *d)
{
    struct wf_principal who;

    wf_principal_certificate(r->db, d->page->user, WF__ACTOR_KIND__USER, &who);
    who.role = who.role == WF__ROLE__ADMIN ? WF__ROLE__COMMANDER : who.role;
    who.credential = WF_TRAIT_LINK;
    return who;
}

static const char *object_of(struct wf_state_reader *r, const Wf__Delivery *d)
{
    return wf_arena_printf(&r->arena, "alert/%s", d->alert->id);
}

const Wf__ObjectActions *wf_state_link_actions(struct wf_state_reader *r, const Wf__Delivery *d)
{
    const struct wf_principal who = reader_of(r, d);
    const Wf__ObjectActions *actions = wf_allowed_actions(r, &who, object_of(r, d), false);
    struct wf_err why;

    return wf_reader_finish(r, WF_OK, &why) == WF_OK ? actions : nullptr;
}

// One kind of an action's targets.
struct choices {
    const char *prefix, *kind, *noun;
    const char *except;
};

static void add(struct wf_state_reader *r, GArray *list, const Wf__ObjectAction *action,
                struct choices c)
{
    for (size_t i = 0; action && i < action->n_targets; i++) {
        const char *target = action->targets[i];
        if (!g_str_has_prefix(target, c.prefix) || strcmp(target + strlen(c.prefix), c.except) == 0)
            continue;
        const char *shown = wf_display_name_of(r->db, &r->arena, c.kind, target + strlen(c.prefix));
        const struct wf_chat_option option = {target,
                                              wf_arena_printf(&r->arena, "%s%s", c.noun, shown)};
        g_array_append_val(list, option);
    }
}

static int by_label(const void *left, const void *right)
{
    const struct wf_chat_option *a = left, *b = right;

    return g_ascii_strcasecmp(a->label, b->label);
}

static const struct wf_chat_option *options_of(struct wf_state_reader *r, const Wf__Delivery *d,
                                               const Wf__ObjectAction *action,
                                               const struct wf_chat_field *f)
{
    g_autoptr(GArray) list = g_array_new(true, true, sizeof(struct wf_chat_option));

    if (f->widget == WF_CHAT_PERSON) {
        add(r, list, action, (struct choices){"user:", "user", "", d->page->user});
    } else if (strcmp(f->name, "service") == 0) {
        add(r, list, action, (struct choices){"", "service", "", "watchfire"});
    } else {
        add(r, list, action, (struct choices){"team:", "team", "Team ", ""});
        add(r, list, action, (struct choices){"schedule:", "schedule", "Schedule ", ""});
    }
    g_array_sort(list, by_label);
    size_t size = (list->len + 1) * sizeof(struct wf_chat_option);
    return memcpy(wf_arena_alloc(&r->arena, size), list->data, size);
}

static int fill_choices(struct wf_state_reader *r, const Wf__Delivery *d, const char *action,
                        struct wf_chat_form *form, struct wf_err *err)
{
    const struct wf_principal who = reader_of(r, d);
    const Wf__ObjectAction *allowed = wf_allowed_targets(r, &who, object_of(r, d), action);

    for (size_t i = 0; i < WF_CHAT_FIELDS && form->fields[i].name; i++)
        if (!form->fields[i].options)
            form->fields[i].options = options_of(r, d, allowed, &form->fields[i]);
    return wf_reader_finish(r, WF_OK, err);
}

// Without a pin, each of the candidates' thousands of lookups would lock and unlock the file.
int wf_state_link_choices(struct wf_state_reader *r, const Wf__Delivery *d, const char *action,
                          struct wf_chat_form *form, struct wf_err *err)
{
    struct wf_state_view view;

    if (wf_state_reader_pinned(r))
        return fill_choices(r, d, action, form, err);
    int rc = wf_state_reader_pin(r, &view, err);
    if (rc == WF_OK)
        rc = fill_choices(r, d, action, form, err);
    wf_state_reader_unpin(r);
    return rc;
}
