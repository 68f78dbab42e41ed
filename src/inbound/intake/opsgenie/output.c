// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/opsgenie/output.h"

#include <glib.h>
#include <string.h>

#include "inbound/intake/reading.h"
#include "domain/pager/match/labels.h"
#include "domain/pager/match/signal.h"
#include "proto/names.h"
#include "proto/page_reason.h"
#include "proto/time.h"

int64_t wf_og_alert_number(const char *id)
{
    int64_t number;
    return g_str_has_prefix(id, WF_OG_ID_PREFIX) &&
                   g_ascii_string_to_signed(id + strlen(WF_OG_ID_PREFIX), 10, 1, INT64_MAX, &number,
                                            NULL)
               ? number
               : 0;
}

int64_t wf_og_tiny_id(const Wf__Alert *m)
{
    return (int64_t)wf_id_number("ALT-", m->id);
}

Wf__AlertSeverity wf_og_severity(const char *priority)
{
    return wf_intake_severity(wf_word_among(priority, "p1 p2 p3 p4 p5") ? priority : "");
}

bool wf_og_is_snoozed(const Wf__Alert *m)
{
    if (!m->ack_ends_at)
        return false;
    for (size_t i = 0; i < m->n_people; i++)
        if (strcmp(m->people[i]->user, m->acknowledged_by) == 0)
            return m->people[i]->answer == WF__ANSWER__SNOOZE;
    return wf_timestamp_ms(m->key_snooze_ends_at) == wf_timestamp_ms(m->ack_ends_at);
}

// Only the reason for a page records a reassignment.
const char *wf_og_owner(const Wf__Alert *m)
{
    struct wf_page_reason_buffer buffer;

    for (size_t i = 0; i < m->n_people && !*m->acknowledged_by; i++) {
        const Wf__PageReason *why = wf_page_reason_of(m->people[i], &buffer);
        if (!m->people[i]->relieved && why && *why->reassigned_by)
            return m->people[i]->user;
    }
    return m->acknowledged_by;
}

wf_unix_ms wf_og_updated_at(const Wf__Alert *m)
{
    wf_unix_ms answered = MAX(wf_timestamp_ms(m->acknowledged_at), wf_timestamp_ms(m->resolved_at));
    return MAX(answered, wf_timestamp_ms(m->repeated_at));
}

bool wf_og_is_detail(const Wf__Label *l)
{
    return !wf_word_among(l->name, "tags responder note");
}

void wf_og_put_comma(struct wf_buf *out)
{
    if (out->len > 0 && !strchr("[{:", out->data[out->len - 1]))
        wf_buf_putc(out, ',');
}

void wf_og_put_text(struct wf_buf *out, const char *name, const char *text)
{
    wf_og_put_comma(out);
    if (name)
        wf_intake_quote(out, "", name, ":");
    wf_intake_quote(out, "", text, "");
}

static void put_time(struct wf_buf *out, const char *name, wf_unix_ms at)
{
    char text[WF_RFC3339_SIZE];
    wf_og_put_text(out, name, wf_rfc3339(at, text));
}

static void put_flag(struct wf_buf *out, const char *name, bool value)
{
    wf_buf_printf(out, ",\"%s\":%s", name, value ? "true" : "false");
}

static void put_report(struct wf_buf *out, const Wf__Alert *m)
{
    wf_unix_ms created = wf_timestamp_ms(m->triggered_at);
    wf_buf_puts(out, ",\"report\":{");
    if (*m->acknowledged_by) {
        wf_og_put_text(out, "acknowledgedBy", m->acknowledged_by);
        wf_buf_printf(out, ",\"ackTime\":%" PRId64, wf_timestamp_ms(m->acknowledged_at) - created);
    }
    if (m->resolved_at) {
        wf_og_put_text(out, "closedBy", m->resolved_by);
        wf_buf_printf(out, ",\"closeTime\":%" PRId64, wf_timestamp_ms(m->resolved_at) - created);
    }
    wf_buf_putc(out, '}');
}

void wf_og_put_alert(struct wf_buf *out, const Wf__Alert *m, bool whole)
{
    const Wf__Signal s = wf_signal_current(m);
    const Wf__Label *tags = wf_label_find(&s, "tags");
    wf_og_put_comma(out);
    wf_buf_printf(out,
                  "{\"id\":\"" WF_OG_ID_FORMAT "\",\"tinyId\":\"%" PRId64
                  "\",\"priority\":\"P%d\",\"count\":%" PRIu64,
                  wf_og_tiny_id(m), wf_og_tiny_id(m), (int)s.severity, m->count);
    wf_og_put_text(out, "alias", s.key);
    wf_og_put_text(out, "message", s.summary);
    wf_og_put_text(out, "status", m->state == WF__ALERT_STATE__RESOLVED ? "closed" : "open");
    wf_og_put_text(out, "source", s.source);
    wf_og_put_text(out, "owner", wf_og_owner(m));
    put_flag(out, "acknowledged", *m->acknowledged_by != '\0');
    put_flag(out, "isSeen", m->acknowledged_at != NULL);
    put_flag(out, "snoozed", wf_og_is_snoozed(m));
    if (wf_og_is_snoozed(m))
        put_time(out, "snoozedUntil", wf_timestamp_ms(m->ack_ends_at));
    put_time(out, "createdAt", wf_timestamp_ms(m->triggered_at));
    put_time(out, "updatedAt", wf_og_updated_at(m));
    put_time(out, "lastOccurredAt", wf_timestamp_ms(m->repeated_at));
    wf_intake_quote(out, ",\"responders\":[{\"type\":\"team\",\"id\":", m->service, "}]");
    wf_intake_quote(out, ",\"integration\":{\"type\":\"API\",\"name\":", m->service, "");
    wf_og_put_text(out, "id", m->n_routing_key_ids > 0 ? m->routing_key_ids[0] : "");
    wf_buf_puts(out, "},\"tags\":[");
    for (size_t i = tags ? wf_tags_start(tags) : 0; tags && i <= tags->n_more_values; i++)
        wf_og_put_text(out, NULL, wf_label_value(tags, i));
    wf_buf_putc(out, ']');
    put_report(out, m);
    if (whole) {
        wf_og_put_text(out, "entity", s.source);
        wf_og_put_text(out, "description", s.details);
        wf_buf_puts(out, ",\"actions\":[],\"details\":{");
        for (size_t i = 0; i < s.n_labels; i++)
            if (wf_og_is_detail(s.labels[i]))
                wf_og_put_text(out, s.labels[i]->name, s.labels[i]->value);
        wf_buf_putc(out, '}');
    }
    wf_buf_putc(out, '}');
}

void wf_og_put_note(struct wf_buf *out, const Wf__AlertNote *note)
{
    wf_og_put_comma(out);
    wf_buf_printf(out, "{\"offset\":\"%" PRIu64 "\"", note->seq);
    wf_og_put_text(out, "note", note->text);
    wf_og_put_text(out, "owner", wf_text_or(note->on_behalf_of, note->author));
    put_time(out, "createdAt", wf_timestamp_ms(note->created_at));
    wf_buf_putc(out, '}');
}

void wf_og_put_heartbeat(struct wf_buf *out, const Wf__Heartbeat *h)
{
    const Wf__HeartbeatCondition *c = h->condition;
    wf_og_put_comma(out);
    wf_buf_printf(out, "{\"intervalUnit\":\"minutes\",\"interval\":%" PRId64,
                  h->every ? (h->every->seconds + 59) / 60 : 0);
    wf_og_put_text(out, "name", wf_text_or(h->display_name, h->name));
    put_flag(out, "enabled", !h->paused);
    put_flag(
        out, "expired",
        c && (c->state == WF__HEARTBEAT_STATE__MISSING || c->state == WF__HEARTBEAT_STATE__FAILED));
    if (c && c->pinged_at)
        put_time(out, "lastPingTime", wf_timestamp_ms(c->pinged_at));
    wf_buf_putc(out, '}');
}
