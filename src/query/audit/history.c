// SPDX-License-Identifier: Apache-2.0
#include "query/audit/history.h"

#include <string.h>

#include "domain/wording/filter.h"
#include "state/core/db/schema.h"
#include "state/core/events/audit.h"
#include "state/core/events/events.h"

// A page takes some tens of milliseconds.
enum { PAGE_WORK = 16 * 1024 * 1024, ENTRY_WORK = 4096 };

int wf_audit_history_open(struct wf_audit_history *h, struct wf_state_reader *r, struct wf_err *err)
{
    *h = (struct wf_audit_history){.reader = r,
                                   .db = r->db,
                                   .arena = &r->arena,
                                   .archive = {.db = r->db},
                                   .indexed = wf_schema_version(r->db) >= WF_SCHEMA_9};
    if (!wf_arena_try_sure(&h->scratch))
        return wf_fail_reason(err, WF_RESOURCE_EXHAUSTED, WF_WHY_NO_MEMORY,
                              "the server is out of memory: try again");
    wf_state_audience_init(&h->audience, r->db, &h->scratch);
    return WF_OK;
}

void wf_audit_history_close(struct wf_audit_history *h)
{
    wf_archive_close(&h->archive);
    wf_arena_free(&h->scratch);
}

bool wf_audit_history_is_spent(const struct wf_audit_history *h)
{
    return h->work >= PAGE_WORK || h->db->broken;
}

void wf_audit_history_discard(struct wf_audit_history *h, struct wf_arena_mark mark)
{
    size_t before = h->scratch.total;

    wf_arena_back(&h->scratch, mark);
    h->work += before - h->scratch.total;
}

struct wf_past_change wf_audit_history_entry(struct wf_audit_history *h, int64_t id)
{
    struct wf_past_change c = {.id = id, .entry = wf_audit_read(h->db, &h->scratch, id)};

    if (c.entry && c.entry->seq != 0)
        c.event = wf_event_read_with(&h->archive, &h->scratch, c.entry->seq);
    h->work += ENTRY_WORK + (c.event ? wf__event__get_packed_size(c.event) : 0);
    return c;
}

static bool move_to(struct wf_audit_history *h, int64_t id, struct wf_past_change *c)
{
    if (id == 0)
        return false;
    *c = wf_audit_history_entry(h, id);
    return c->entry != NULL;
}

bool wf_audit_history_next(struct wf_audit_history *h, const char *target, struct wf_past_change *c)
{
    return move_to(h,
                   wf_db_int(h->db, 0,
                             "SELECT id FROM audit INDEXED BY audit_targets"
                             " WHERE target = ? AND code = 0 AND id > ? ORDER BY id LIMIT 1",
                             "si", target, c->id),
                   c);
}

bool wf_audit_history_previous(struct wf_audit_history *h, const char *target,
                               struct wf_past_change *c)
{
    return move_to(h,
                   wf_db_int(h->db, 0,
                             "SELECT id FROM audit INDEXED BY audit_targets"
                             " WHERE target = ? AND code = 0 AND id < ? ORDER BY id DESC LIMIT 1",
                             "si", target, c->id != 0 ? c->id : INT64_MAX),
                   c);
}

const Wf__AccessChanged *wf_access_in(const Wf__Event *e, Wf__AccessObject object)
{
    return e && e->what_case == WF__EVENT__WHAT_ACCESS && e->access->object == object ? e->access
                                                                                      : NULL;
}

const Wf__ConfigChanged *wf_config_in(const Wf__Event *e, Wf__ConfigChanged__ThingCase kind)
{
    return e && e->what_case == WF__EVENT__WHAT_CONFIG && e->config->thing_case == kind ? e->config
                                                                                        : NULL;
}

const char *wf_audit_history_author(const struct wf_past_change *c)
{
    const Wf__AuditEntry *e = c->entry;

    if (e->code == 0 && strcmp(e->method, "node/scim") == 0)
        return "SCIM";
    if (e->code == 0 && strcmp(e->method, "node/oidc_session") == 0 &&
        !wf_access_in(c->event, WF__ACCESS_OBJECT__SESSION))
        return "single sign-on";
    return e->code == 0 && e->actor->kind == WF__ACTOR_KIND__NODE ? "Watchfire" : e->actor->name;
}

// wf_audit_change() appends " [tok-17]" to the event's sentence.
const char *wf_audit_history_credential(struct wf_audit_history *h, const struct wf_past_change *c)
{
    const char *mark = c->event ? strrchr(c->entry->message, '[') : NULL;

    if (!mark || strcmp(c->entry->message, c->event->text) == 0 ||
        (strncmp(mark, "[tok-", strlen("[tok-")) != 0 &&
         strncmp(mark, "[scim", strlen("[scim")) != 0))
        return "";
    return wf_arena_copy(&h->scratch, mark + 1, strcspn(mark + 1, "]"));
}

const char *wf_audit_history_without_secrets(struct wf_audit_history *h,
                                             const struct wf_past_change *c, const char *text)
{
    struct wf_arena *a = &h->scratch;
    const char *mark = *wf_audit_history_credential(h, c) ? strrchr(text, '[') : NULL;

    // The filter would take "the claim email: NAME@example.org" for somebody's address.
    if (c->event && c->event->what_case == WF__EVENT__WHAT_ACCESS &&
        c->event->access->object == WF__ACCESS_OBJECT__OIDC &&
        c->event->access->action == WF__ACCESS_ACTION__CREATED)
        return text;
    if (!mark || mark == text)
        return wf_text_without_secrets(a, text);
    const char *sentence = wf_arena_copy(a, text, (size_t)(mark - 1 - text));
    return wf_arena_printf(a, "%s %s", wf_text_without_secrets(a, sentence), mark);
}

const char *wf_audit_history_reason(struct wf_audit_history *h, const struct wf_past_change *c)
{
    return c->event ? wf_text_without_secrets(&h->scratch, c->event->change_reason) : "";
}

const char *wf_audit_history_display_name(struct wf_audit_history *h, const char *user,
                                          uint64_t seq)
{
    struct wf_audience *to = &h->audience.to;

    to->seq = seq;
    const char *name = to->display_name(to->ctx, user);
    to->seq = 0;
    return name && strcmp(name, user) != 0 ? wf_arena_text(&h->scratch, name) : "";
}
