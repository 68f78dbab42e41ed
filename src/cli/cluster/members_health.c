// SPDX-License-Identifier: Apache-2.0
#include "cli/cluster/members_health.h"

#include <string.h>

#include "cli/core/output/table.h"
#include "cli/core/output/text.h"
#include "proto/time.h"

enum { TEXT_MAX = 256, GAP = 2, SIGHT_WIDTH = sizeof "290 ms 25%" - 1 };

static void put(struct wf_table *t, const char *template, const ProtobufCMessage *m)
{
    WF_SCOPED_BUF(text, TEXT_MAX);
    wf_text_fill(&text, template, m, NULL, 0);
    wf_table_cell(t, wf_buf_text(&text));
}

static void finish(const struct wf_printer *p, struct wf_table *t)
{
    fputc('\n', p->out);
    if (!wf_table_print(t, p->out, 0, 0, p->color))
        fputs("out of memory\n", p->out);
    wf_table_free(t);
}

static void put_sight(struct wf_table *t, const Wf__RegionSight *s)
{
    char text[TEXT_MAX];
    if (s && s->round_trip) {
        snprintf(text, sizeof text, "%lld ms %2u%%", (long long)wf_duration_ms(s->round_trip),
                 s->loss_percent);
        wf_table_cell(t, text);
    } else {
        put(t, s && s->hearing ? "{hearing}" : "-", s ? &s->base : NULL);
    }
}

// Prints the regions of `like` from that one on, as many as fit. Returns the next.
static size_t put_regions(const struct wf_printer *p, const Wf__GetClusterStatusResponse *s,
                          const Wf__Member *like, size_t from)
{
    static const char corner[] = "SEEN FROM";
    char headers[WF_TABLE_COLUMNS_MAX][TEXT_MAX];
    size_t to = from, used = strlen(corner);
    struct wf_table t;
    wf_table_init(&t);
    wf_table_column(&t, corner, false);
    for (size_t i = 0; i < s->n_members; i++)
        used = strlen(s->members[i]->name) > used ? strlen(s->members[i]->name) : used;
    for (; to < like->n_seen_from && t.columns < WF_TABLE_COLUMNS_MAX; to++) {
        WF_SCOPED_BUF(name, TEXT_MAX);
        wf_text_fill(&name, "{region}", &like->seen_from[to]->base, NULL, 0);
        used += GAP + (name.len > SIGHT_WIDTH ? name.len : SIGHT_WIDTH);
        if (to > from && p->width > 0 && used > p->width)
            break;
        snprintf(headers[t.columns], TEXT_MAX, "%s", wf_buf_text(&name));
        wf_table_column(&t, headers[t.columns], true);
    }
    for (size_t i = 0; i < s->n_members; i++) {
        const Wf__Member *m = s->members[i];
        put(&t, "{name}", &m->base);
        for (size_t r = from; r < to; r++)
            put_sight(&t, r < m->n_seen_from ? m->seen_from[r] : NULL);
    }
    finish(p, &t);
    return to;
}

void wf_print_members_health(const struct wf_printer *p, const Wf__GetClusterStatusResponse *s)
{
    static const char *const headers[] = {"NAME", "HEALTH", "CLOCK", "DIGEST", "STARTS", "NOTE"};
    const Wf__Member *like = NULL;
    struct wf_table t;
    for (size_t i = 0; i < s->n_members; i++)
        like = s->members[i]->n_seen_from > 0 ? s->members[i] : like;
    if (!like || s->n_members < 2)
        return;
    wf_table_init(&t);
    for (unsigned i = 0; i < sizeof headers / sizeof *headers; i++)
        wf_table_column(&t, headers[i], i == 2 || i == 4);
    for (size_t i = 0; i < s->n_members; i++) {
        const Wf__Member *m = s->members[i];
        put(&t, "{name}", &m->base);
        put(&t, m->health ? "{health}" : "unknown", &m->base);
        put(&t, m->clock_offset ? "{clock_offset}" : "-", &m->base);
        put(&t, m->digest ? "{digest}" : "-", &m->base);
        put(&t, m->boot ? "{boot}" : "-", &m->base);
        wf_table_cell(&t, m->doubts_itself ? "isolated or stalled" : "");
    }
    finish(p, &t);
    for (size_t next = 0; next < like->n_seen_from;)
        next = put_regions(p, s, like, next);
    fputs("(UDP round-trip time and loss; link: reachable over TLS only)\n", p->out);
}
