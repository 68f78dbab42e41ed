// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/time/ical.h"

#include <stdio.h>
#include <string.h>

#include "base/text/date.h"
#include "base/text/utf8.h"
#include "proto/time.h"

enum { LINE_BYTES = 75 };

// Appends a text to a line that has so many bytes. Returns how many it has afterwards.
static size_t put(struct wf_buf *out, size_t column, const char *s)
{
    uint32_t c;

    for (size_t n, left = strlen(s); left > 0; s += n, left -= n) {
        n = wf_utf8_next(s, left, &c);
        size_t escaped = strchr("\\;,", *s) != NULL;
        if (wf_utf8_is_control(c))
            continue;
        if (column + escaped + n > LINE_BYTES) {
            wf_buf_puts(out, "\r\n ");
            column = 1;
        }
        if (escaped)
            wf_buf_putc(out, '\\');
        wf_buf_append(out, s, n);
        column += escaped + n;
    }
    return column;
}

void wf_ical_line(struct wf_buf *out, const char *name, const char *text)
{
    wf_buf_printf(out, "%s:", name);
    put(out, strlen(name) + 1, text);
    wf_buf_puts(out, "\r\n");
}

static void put_time(struct wf_buf *out, const char *name, wf_unix_ms at)
{
    wf_buf_printf(out, "%s:%s\r\n", name, WF_UTC_TEXT(at, WF_DATE_ICAL));
}

// A shift is known by its schedule and its beginning.
static void put_event(struct wf_buf *out, const char *feed, const struct wf_ical_schedule *s,
                      const Wf__Shift *shift, wf_unix_ms now)
{
    wf_unix_ms from = wf_timestamp_ms(shift->starts_at), until = wf_timestamp_ms(shift->ends_at);
    char uid[160];

    if (shift->n_users == 0 || from / 1000 == until / 1000)
        return;
    snprintf(uid, sizeof uid, "%lld.%s.%s@watchfire", (long long)from / 1000, s->name, feed);
    wf_buf_puts(out, "BEGIN:VEVENT\r\n");
    wf_ical_line(out, "UID", uid);
    put_time(out, "DTSTAMP", now);
    put_time(out, "DTSTART", from);
    put_time(out, "DTEND", until);
    size_t column = put(out, put(out, 0, "SUMMARY:On call in "), s->title);
    for (size_t i = 0; i < shift->n_users; i++)
        column = put(out, put(out, column, i == 0 ? ": " : ", "), shift->users[i]);
    wf_buf_printf(out, "\r\nSEQUENCE:%lld\r\nTRANSP:TRANSPARENT\r\nEND:VEVENT\r\n",
                  (long long)s->sequence);
}

void wf_ical_write(struct wf_buf *out, const struct wf_ical *c, wf_unix_ms now)
{
    wf_buf_puts(out, "BEGIN:VCALENDAR\r\nVERSION:2.0\r\nPRODID:-//Watchfire//On call//EN\r\n"
                     "METHOD:PUBLISH\r\nREFRESH-INTERVAL;VALUE=DURATION:PT1H\r\n"
                     "X-PUBLISHED-TTL:PT1H\r\n");
    size_t column = put(out, put(out, 0, "X-WR-CALNAME:On call: "), c->name);
    put(out, column, c->more ? " (INCOMPLETE: too many schedules)" : "");
    wf_buf_puts(out, "\r\n");
    for (size_t i = 0; i < c->n; i++)
        for (size_t k = 0; k < c->schedules[i].n_shifts; k++)
            put_event(out, c->id, &c->schedules[i], c->schedules[i].shifts[k], now);
    wf_buf_puts(out, "END:VCALENDAR\r\n");
}
