// SPDX-License-Identifier: Apache-2.0
#include "api/http/opsgenie_reads.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/words.h"
#include "inbound/intake/key_mask.h"
#include "inbound/intake/opsgenie/output.h"
#include "inbound/intake/opsgenie/query.h"
#include "inbound/intake/opsgenie/request.h"
#include "proto/time.h"
#include "state/integrations/key_access.h"
#include "query/alerts/lookups.h"

enum { LIMIT_DEFAULT = 20, LIMIT_MAX = 100 };

static int refuse_scope(const char *scope, struct wf_err *err)
{
    return wf_fail_reason(err, WF_PERMISSION_DENIED, WF_WHY_OUT_OF_SCOPE,
                          "this integration key needs the scope %s, which an admin can grant",
                          scope);
}

// --- paging -------------------------------------------------------------------------------------

struct window {
    int64_t offset, limit;
    bool ascending;
};

static int read_window(struct wf_og_call *c, struct window *w, struct wf_err *err)
{
    const char *order = wf_og_param(&c->in, "order");
    *w = (struct window){.limit = LIMIT_DEFAULT, .ascending = wf_word_among(order, "asc") != 0};
    if (*order && !wf_word_among(order, "asc desc"))
        return wf_fail(err, WF_INVALID_ARGUMENT, "'order' must be asc or desc");
    int rc = wf_og_number_param(&c->in, "limit", 1, LIMIT_MAX, &w->limit, err);
    return rc == WF_OK ? wf_og_number_param(&c->in, "offset", 0, INT64_MAX / 2, &w->offset, err)
                       : rc;
}

// Appends the request's own URL with another offset.
static void put_link(struct wf_og_call *c, const char *name, int64_t offset)
{
    struct wf_arena *a = c->in.arena;
    WF_SCOPED_BUF(url, WF_COMMAND_MAX);
    wf_buf_printf(&url, "%s?offset=%" PRId64, c->url, offset);
    for (char *rest = wf_arena_text(a, c->in.query), *part; (part = strsep(&rest, "&"));)
        if (*part && !g_str_has_prefix(part, "offset="))
            wf_buf_printf(&url, "&%s", part);
    wf_og_put_text(c->out, name, wf_text_of_bytes(a, url.data, url.len));
}

// next is 0 on the last page.
static void end_page(struct wf_og_call *c, int64_t next)
{
    wf_buf_puts(c->out, "],\"paging\":{");
    put_link(c, "first", 0);
    if (next != 0)
        put_link(c, "next", next);
    wf_buf_putc(c->out, '}');
}

// --- alerts -------------------------------------------------------------------------------------

#define SORTS "createdAt tinyId updatedAt lastOccurredAt count status acknowledged"
enum { BY_TINY_ID = 2 };

struct hits {
    const struct wf_og_query *query;
    const atomic_bool *stop;
    int sort;       // place in SORTS
    int64_t enough; // the search ends with this many
    struct hit {
        int64_t key, number;
    } * all;
    int64_t n;
};

static bool collect(void *ctx, const Wf__Alert *m)
{
    struct hits *h = ctx;
    if (atomic_load(h->stop))
        return false;
    if (!wf_og_query_matches(h->query, m))
        return true;
    const int64_t keys[] = {[BY_TINY_ID + 1] = wf_og_updated_at(m),
                            wf_timestamp_ms(m->repeated_at),
                            (int64_t)m->count,
                            !m->resolved_at,
                            *m->acknowledged_by != '\0'};
    h->all[h->n++] = (struct hit){keys[h->sort], wf_og_tiny_id(m)};
    return h->n != h->enough;
}

static int compare_hits(const void *a, const void *b)
{
    const struct hit *x = a, *y = b;
    if (x->key != y->key)
        return x->key < y->key ? -1 : 1;
    return (x->number > y->number) - (x->number < y->number);
}

static int search(struct wf_og_call *c, struct hits *h, struct wf_err *err)
{
    h->all = wf_arena_alloc(c->in.arena, WF_ALERT_SCAN_MAX * sizeof *h->all);
    h->stop = c->stop;
    (void)wf_state_give_way(c->reader, err); // if others hold the WAL, they give way next
    if (*wf_og_param(&c->in, "searchIdentifier"))
        return wf_fail(err, WF_INVALID_ARGUMENT, "saved searches are not supported: use 'query'");
    int rc = wf_og_query_parse(c->in.arena, wf_og_param(&c->in, "query"), &h->query, err);
    return rc == WF_OK
               ? wf_lookup_alerts(c->reader, c->key, wf_og_query_is_open(h->query), collect, h, err)
               : rc;
}

int wf_og_count_alerts(void *call, struct wf_err *err)
{
    struct wf_og_call *c = call;
    struct hits h = {0};
    int rc = search(c, &h, err);
    wf_buf_printf(c->out, "{\"count\":%" PRId64 "}", h.n);
    return rc;
}

int wf_og_list_alerts(void *call, struct wf_err *err)
{
    struct wf_og_call *c = call;
    struct hits h = {
        .sort = wf_word_among(wf_text_or(wf_og_param(&c->in, "sort"), "createdAt"), SORTS)};
    struct window w;
    const Wf__Alert *m;
    int rc = read_window(c, &w, err);
    if (rc != WF_OK)
        return rc;
    if (!h.sort)
        return wf_fail(err, WF_INVALID_ARGUMENT, "'sort' must be one of: " SORTS);
    int64_t end = w.offset + w.limit;
    h.enough = h.sort <= BY_TINY_ID && !w.ascending ? end + 1 : 0;
    rc = search(c, &h, err);
    qsort(h.all, (size_t)h.n, sizeof *h.all, compare_hits);
    wf_buf_putc(c->out, '[');
    for (int64_t i = w.offset; rc == WF_OK && i < MIN(end, h.n); i++) {
        rc = wf_lookup_alert(c->reader, c->in.arena, c->key,
                             h.all[w.ascending ? i : h.n - 1 - i].number, "", &m, err);
        if (rc == WF_OK)
            wf_og_put_alert(c->out, m, false);
    }
    end_page(c, end < h.n ? end : 0);
    return rc;
}

static int find_alert(struct wf_og_call *c, const Wf__Alert **m, struct wf_err *err)
{
    int64_t number;
    int rc = wf_og_read_identifier(&c->in, &number, err);
    if (rc != WF_OK)
        return rc;
    // An alias that contains the request's key is stored masked, unless an older version stored it.
    const char *alias = wf_key_mask_text(c->in.arena, c->in.routing_key, c->in.key);
    if (alias != c->in.key &&
        !wf_lookup_has_open_alert(c->reader, c->in.arena, c->hash, c->in.key) &&
        wf_lookup_alert(c->reader, c->in.arena, c->key, number, alias, m, err) == WF_OK)
        return WF_OK;
    return wf_lookup_alert(c->reader, c->in.arena, c->key, number, c->in.key, m, err);
}

int wf_og_get_alert(void *call, struct wf_err *err)
{
    struct wf_og_call *c = call;
    const Wf__Alert *m;
    int rc = find_alert(c, &m, err);
    if (rc == WF_OK)
        wf_og_put_alert(c->out, m, true);
    return rc;
}

// Reads the notes beyond the window's offset, which is a note's number, newest first.
static int read_notes(struct wf_og_call *c, const char *id, const struct window *w,
                      const Wf__AlertNote **notes, int64_t *n, struct wf_err *err)
{
    Wf__ListAlertNotesRequest q = WF__LIST_ALERT_NOTES_REQUEST__INIT;
    ProtobufCMessage *found;
    q.alert_id = id;
    do {
        int rc = wf_state_query(c->reader, &q.base, &found, err);
        if (rc != WF_OK)
            return rc;
        const Wf__ListAlertNotesResponse *page = wf_arena_clone(c->in.arena, found);
        for (size_t i = 0; i < page->n_notes && *n < WF_ALERT_NOTES_MAX; i++) {
            int64_t seq = (int64_t)page->notes[i]->seq;
            if (w->offset == 0 || (w->ascending ? seq > w->offset : seq < w->offset))
                notes[(*n)++] = page->notes[i];
        }
        q.page_token = page->next_page_token;
    } while (*q.page_token);
    return WF_OK;
}

int wf_og_list_notes(void *call, struct wf_err *err)
{
    struct wf_og_call *c = call;
    const Wf__AlertNote *notes[WF_ALERT_NOTES_MAX];
    const Wf__Alert *m;
    struct window w;
    int64_t n = 0, last = 0;
    int rc = read_window(c, &w, err);
    if (rc == WF_OK)
        rc = find_alert(c, &m, err);
    if (rc != WF_OK)
        return rc;
    if (!wf_key_covers(c->key, WF_SCOPE_ALERTS_READ, m->service)) // another team has written them
        return refuse_scope(WF_SCOPE_ALERTS_READ, err);
    if (wf_word_among(wf_og_param(&c->in, "direction"), "prev"))
        return wf_fail(err, WF_INVALID_ARGUMENT, "direction=prev is not supported: change 'order'");
    rc = read_notes(c, m->id, &w, notes, &n, err);
    wf_buf_putc(c->out, '[');
    for (int64_t i = 0; i < MIN(n, w.limit); i++) {
        const Wf__AlertNote *note = notes[w.ascending ? n - 1 - i : i];
        wf_og_put_note(c->out, note);
        last = (int64_t)note->seq;
    }
    end_page(c, n > w.limit ? last : 0);
    return rc;
}

// --- heartbeats ---------------------------------------------------------------------------------

int wf_og_get_heartbeat(void *call, struct wf_err *err)
{
    struct wf_og_call *c = call;
    Wf__GetHeartbeatRequest q = WF__GET_HEARTBEAT_REQUEST__INIT;
    ProtobufCMessage *found;
    q.name = c->in.parts[0];
    int rc = wf_lookup_heartbeat(c->reader, c->in.arena, c->key, &q.name, err);
    if (rc == WF_OK)
        rc = wf_state_query(c->reader, &q.base, &found, err);
    if (rc == WF_OK)
        wf_og_put_heartbeat(c->out, ((Wf__GetHeartbeatResponse *)found)->heartbeat);
    return rc;
}

int wf_og_list_heartbeats(void *call, struct wf_err *err)
{
    struct wf_og_call *c = call;
    Wf__ListHeartbeatsRequest q = WF__LIST_HEARTBEATS_REQUEST__INIT;
    ProtobufCMessage *found;
    wf_buf_puts(c->out, "{\"heartbeats\":[");
    do {
        int rc = wf_state_query(c->reader, &q.base, &found, err);
        if (rc != WF_OK)
            return rc;
        const Wf__ListHeartbeatsResponse *page = (void *)found;
        for (size_t i = 0; i < page->n_heartbeats; i++)
            if (wf_key_covers(c->key, WF_SCOPE_HEARTBEATS, page->heartbeats[i]->service))
                wf_og_put_heartbeat(c->out, page->heartbeats[i]);
        q.page_token = wf_arena_text(c->in.arena, page->next_page_token);
    } while (*q.page_token);
    wf_buf_puts(c->out, "]}");
    return WF_OK;
}

// --- who is on call -----------------------------------------------------------------------------

static void put_users(struct wf_og_call *c, const char *field, const char **users, size_t n,
                      bool flat)
{
    struct wf_buf *out = c->out;
    wf_buf_printf(out, ",\"%s\":[", field);
    for (size_t i = 0; i < n; i++) {
        const char *name =
            c->sees_addresses ? wf_lookup_email(c->reader, c->in.arena, users[i]) : users[i];
        if (flat) {
            wf_og_put_text(out, NULL, name);
            continue;
        }
        wf_og_put_comma(out);
        wf_buf_puts(out, "{\"type\":\"user\"");
        wf_og_put_text(out, "id", users[i]);
        wf_og_put_text(out, "name", name);
        wf_buf_putc(out, '}');
    }
    wf_buf_putc(out, ']');
}

// Opsgenie swaps the meaning of "participants" and "recipients" between the two requests.
static void put_on_call(struct wf_og_call *c, const Wf__OnCall *o, bool next, bool flat)
{
    struct wf_buf *out = c->out;
    struct wf_arena_mark mark = wf_arena_here(c->in.arena);
    wf_og_put_comma(out);
    wf_buf_puts(out, "{\"_parent\":{\"enabled\":true");
    wf_og_put_text(out, "id", o->schedule);
    wf_og_put_text(out, "name", wf_lookup_schedule_title(c->reader, c->in.arena, o->schedule));
    wf_buf_putc(out, '}');
    if (next) {
        put_users(c, flat ? "nextOnCallParticipants" : "nextOnCallRecipients", o->next, o->n_next,
                  flat);
        put_users(c, flat ? "exactNextOnCallParticipants" : "exactNextOnCallRecipients", o->next,
                  o->n_next, flat);
    } else {
        put_users(c, flat ? "onCallRecipients" : "onCallParticipants", o->users, o->n_users, flat);
    }
    wf_buf_putc(out, '}');
    wf_arena_back(c->in.arena, mark);
}

// schedule "" means all.
static int put_on_calls(struct wf_og_call *c, const char *schedule, bool next, struct wf_err *err)
{
    Wf__GetOnCallRequest q = WF__GET_ON_CALL_REQUEST__INIT;
    // An unescaped "+" of the offset arrives as a space.
    const char *date =
        g_strdelimit(wf_arena_text(c->in.arena, wf_og_param(&c->in, "date")), " ", '+');
    bool flat = wf_word_among(wf_og_param(&c->in, "flat"), "true") != 0;
    wf_unix_ms at = c->now;
    ProtobufCMessage *found;
    if (!wf_key_has_scope(c->key, WF_SCOPE_ON_CALL))
        return refuse_scope(WF_SCOPE_ON_CALL, err);
    if (*date && wf_rfc3339_parse(date, &at) != WF_OK)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "'date' must be a time such as 2027-04-05T18:00:00Z");
    if (*schedule && wf_lookup_schedule(c->reader, c->in.arena, &schedule, err) != WF_OK)
        return (int)err->code;
    q.schedule = schedule;
    q.at = wf_arena_time(c->in.arena, at);
    do {
        int rc = wf_state_query(c->reader, &q.base, &found, err);
        if (rc != WF_OK)
            return rc;
        const Wf__GetOnCallResponse *page = (void *)found;
        for (size_t i = 0; i < page->n_on_call; i++)
            put_on_call(c, page->on_call[i], next, flat);
        q.page_token = wf_arena_text(c->in.arena, page->next_page_token);
    } while (*q.page_token);
    return WF_OK;
}

int wf_og_get_on_call(void *call, struct wf_err *err)
{
    struct wf_og_call *c = call;
    return put_on_calls(c, c->in.parts[0], strcmp(c->in.parts[1], "next-on-calls") == 0, err);
}

int wf_og_list_on_calls(void *call, struct wf_err *err)
{
    struct wf_og_call *c = call;
    wf_buf_putc(c->out, '[');
    int rc = put_on_calls(c, "", false, err);
    wf_buf_putc(c->out, ']');
    return rc;
}
