// SPDX-License-Identifier: Apache-2.0
#include "query/notifications/link_choices.h"

#include <glib.h>
#include <string.h>

#include "base/text/words.h"
#include "proto/fields.h"
#include "state/alerts/move.h"
#include "state/core/actors.h"
#include "state/core/db/marks.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"

static void add(GArray *list, const char *value, const char *label)
{
    const struct wf_chat_option option = {value, label};

    g_array_append_val(list, option);
}

static void add_people(struct wf_state_reader *r, GArray *list, const char *reader)
{
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT name, display_name FROM users WHERE kind = ? AND role IN"
                                  " (?, ?, ?) AND name <> ? AND NOT EXISTS (SELECT 1 FROM marks m"
                                  " WHERE m.kind = ? AND m.name = users.name)",
                                  "iiiisi", (int64_t)WF__ACTOR_KIND__USER,
                                  (int64_t)WF__ROLE__RESPONDER, (int64_t)WF__ROLE__COMMANDER,
                                  (int64_t)WF__ROLE__ADMIN, reader, (int64_t)WF_MARK_DEACTIVATED);

    while (wf_db_next(r->db, q))
        add(list, wf_arena_printf(&r->arena, "user:%s", wf_db_text(q, 0)),
            wf_arena_text(&r->arena, wf_text_or(wf_db_text(q, 1), wf_db_text(q, 0))));
}

// For services, `own` is left out, and so are those that cannot take an alert.
static void add_resources(struct wf_state_reader *r, GArray *list, const struct wf_kind *kind,
                          const char *prefix, const char *noun, const char *own)
{
    struct wf_arena *a = &r->arena;

    for (const char *name = ""; (name = wf_thing_after(r->db, a, kind, name));) {
        struct wf_arena_mark mark = wf_arena_here(a);
        const ProtobufCMessage *thing = wf_thing_find(r->db, a, kind, name);
        bool is_offered = thing && (kind != &wf_kind_service ||
                                    (strcmp(name, own) != 0 && strcmp(name, "watchfire") != 0 &&
                                     wf_can_take_alerts(r->db, a, (const Wf__Service *)thing)));
        g_autofree char *shown =
            is_offered ? g_strdup(wf_text_or(wf_field_text(thing, "display_name"), name)) : nullptr;
        wf_arena_back(a, mark);
        if (shown)
            add(list, wf_arena_printf(a, "%s%s", prefix, name),
                wf_arena_printf(a, "%s%s", noun, shown));
    }
}

static int by_label(const void *left, const void *right)
{
    const struct wf_chat_option *a = left, *b = right;

    return g_ascii_strcasecmp(a->label, b->label);
}

static const struct wf_chat_option *options_of(struct wf_state_reader *r, const Wf__Delivery *d,
                                               const struct wf_chat_field *f)
{
    g_autoptr(GArray) list = g_array_new(true, true, sizeof(struct wf_chat_option));

    if (f->widget == WF_CHAT_PERSON) {
        add_people(r, list, d->page->user);
    } else if (strcmp(f->name, "service") == 0) {
        add_resources(r, list, &wf_kind_service, "", "", d->alert->service);
    } else {
        add_resources(r, list, &wf_kind_team, "team:", "Team ", "");
        add_resources(r, list, &wf_kind_schedule, "schedule:", "Schedule ", "");
    }
    g_array_sort(list, by_label);
    size_t size = (list->len + 1) * sizeof(struct wf_chat_option);
    return memcpy(wf_arena_alloc(&r->arena, size), list->data, size);
}

int wf_state_link_choices(struct wf_state_reader *r, const Wf__Delivery *d,
                          struct wf_chat_form *form, struct wf_err *err)
{
    for (size_t i = 0; i < WF_CHAT_FIELDS && form->fields[i].name; i++)
        if (!form->fields[i].options)
            form->fields[i].options = options_of(r, d, &form->fields[i]);
    return wf_reader_finish(r, WF_OK, err);
}
