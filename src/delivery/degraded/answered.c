// SPDX-License-Identifier: Apache-2.0
#include "delivery/degraded/answered.h"

#include <sys/param.h>

#include "base/limits/state.h"
#include "delivery/degraded/gasp_internal.h"
#include "state/degraded/awaited.h"

enum { NUMBER_BYTES = 6 }; // of a packed alert number, at most

struct answered_alert {
    uint64_t number;
    uint64_t place; // of its answer
};

static void add(struct wf_gasp *g, const uint64_t *numbers, size_t n, uint64_t place)
{
    if (!g->answered.alerts)
        g->answered.alerts = g_array_new(false, false, sizeof(struct answered_alert));
    for (size_t k = 0; k < n; k++)
        g_array_append_vals(g->answered.alerts, &(struct answered_alert){numbers[k], place}, 1);
}

// The state answers a large page's alerts over several ticks, so they are named even in the answer's own part.
static uint64_t place_for(const struct wf_backlog_item *answer, size_t alerts)
{
    return alerts > WF_DUE_STEP ? UINT64_MAX : answer->place;
}

// The state has the page if it is the cluster's, or has been merged. Otherwise the spool has it.
static void add_page(struct wf_gasp *g, const struct wf_backlog_item *answer)
{
    struct wf_arena_mark mark = wf_arena_here(&g->arena);
    uint64_t *numbers;
    size_t n = wf_state_page_alerts(g->o.sender.reader, &g->arena, answer->answered_page, &numbers);

    add(g, numbers, n, place_for(answer, n));
    for (const struct wf_backlog_item *i = g->backlog.unmerged; i != answer;
         i = TAILQ_NEXT(i, others)) {
        if (i->page != answer->answered_page)
            continue;
        const Wf__SpoolItem *item =
            wf_arena_unpack(&g->arena, &wf__spool_item__descriptor, i->len, i->packed);
        add(g, item->page->alerts, item->page->n_alerts,
            place_for(answer, item->page->page->alerts));
    }
    wf_arena_back(&g->arena, mark);
}

// A source's resolve or acknowledgement names no alert. The ID of the firing before it does.
static void add_firing(struct wf_gasp *g, const struct wf_backlog_item *answer)
{
    const struct wf_backlog_item *firing = answer->earlier;

    if (firing && firing->action == WF__INTAKE_ACTION__TRIGGER) {
        while (firing->earlier && firing->earlier->action == WF__INTAKE_ACTION__TRIGGER)
            firing = firing->earlier;
        add(g, &firing->id, 1, answer->place);
    }
}

static size_t count(const struct wf_gasp_answered *a)
{
    return a->alerts ? a->alerts->len : 0;
}

size_t wf_gasp_list_answered(struct wf_gasp *g)
{
    struct wf_gasp_answered *a = &g->answered;
    const struct wf_backlog_item *i = g->backlog.unmerged;

    if (!i || !wf_state_awaits_answers(g->o.sender.reader))
        return 0;
    for (i = wf_backlog_after(&g->backlog, MAX(a->listed, i->place - 1)); i;
         i = TAILQ_NEXT(i, others)) {
        if (i->ousted)
            continue;
        if (i->answered_page)
            add_page(g, i);
        else if (i->answered_alert)
            add(g, &i->answered_alert, 1, i->place);
        else if (i->source_answers)
            add_firing(g, i);
    }
    a->listed = g->backlog.last;
    if (g->now - a->named_at > WF_AWAITED_MS / 2) // the cluster may have stopped waiting
        a->named = 0;
    return MIN(count(a) - a->named, WF_AWAITED_PER_PART) * NUMBER_BYTES;
}

void wf_gasp_name_answered(struct wf_gasp *g, struct wf_gasp_way *way, Wf__SpoolCommand *part)
{
    const struct wf_gasp_answered *a = &g->answered;
    size_t used = wf__spool_command__get_packed_size(part);
    size_t room = used < WF_PART_BYTES ? (WF_PART_BYTES - used) / NUMBER_BYTES : 0;

    way->named = a->named;
    if (part->n_items == 0 || a->named == count(a)) // a part without items is not committed
        return;
    room = MIN(room, WF_AWAITED_PER_PART);
    part->answered_alerts = wf_arena_calloc(&g->arena, room + 1, sizeof *part->answered_alerts);
    for (; way->named < count(a) && part->n_answered_alerts < room; way->named++) {
        struct answered_alert alert = g_array_index(a->alerts, struct answered_alert, way->named);
        if (alert.place > way->offered && alert.number < 10 * WF_PROVISIONAL)
            part->answered_alerts[part->n_answered_alerts++] = alert.number;
    }
}

void wf_gasp_answered_named(struct wf_gasp *g, const struct wf_gasp_way *way)
{
    g->answered.named = MIN(way->named, count(&g->answered));
    g->answered.named_at = g->now;
    if (!g->backlog.unmerged)
        wf_gasp_forget_answered(g);
}

void wf_gasp_forget_answered(struct wf_gasp *g)
{
    g_clear_pointer(&g->answered.alerts, g_array_unref);
    g->answered.named = 0;
}
