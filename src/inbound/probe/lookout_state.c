// SPDX-License-Identifier: Apache-2.0
// The probe scheduler's copy of the state. A busy cluster applies entries all the time, and almost none
// concern a probe. So the list is rebuilt only when a definition changes, and records are read in turns.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "inbound/probe/lookout_internal.h"
#include "proto/time.h"

// Records that match their votes are read again at this rate per call: 5,000 take ten seconds. Such a
// record changes when, for example, a user resolves the alert.
enum { ROUTINE_READS = 250 };

// Returns a deep copy on the heap, or NULL if memory has run out.
static void *copy_message(struct wf_arena *scratch, const ProtobufCMessage *m)
{
    struct wf_arena_mark mark = wf_arena_here(scratch);
    struct wf_bytes packed = wf_arena_pack(scratch, m);
    void *copy = protobuf_c_message_unpack(m->descriptor, NULL, packed.len, packed.data);
    wf_arena_back(scratch, mark);
    return copy;
}

static void free_message(const void *m)
{
    if (m)
        protobuf_c_message_free_unpacked((void *)(uintptr_t)m, NULL);
}

static void free_watch(struct wf_probe_watch *w)
{
    wf_lookout_cancel(w);
    free_message(w->record.probe);
    free_message(w->record.condition);
    free_message(w->record.credentials);
    free(w);
}

void wf_lookout_free_watches(struct wf_lookout *l)
{
    for (size_t i = 0; i < l->poll.n; i++)
        free_watch(watch_at(l, i));
    free(l->poll.targets);
}

static uint8_t maker_number(struct wf_lookout *l, const char *maker)
{
    for (uint8_t i = 0; i < l->n_makers; i++)
        if (strcmp(l->makers[i], maker) == 0)
            return i;
    if (l->n_makers < WF_POLL_MAKERS)
        snprintf(l->makers[l->n_makers++], sizeof *l->makers, "%s", maker);
    return (uint8_t)(l->n_makers - 1);
}

// Copies what can change without a new revision. Returns false if memory has run out.
static bool update_watch(struct wf_lookout *l, struct wf_probe_watch *w,
                         const struct wf_probe_record *r)
{
    Wf__ProbeCondition down = WF__PROBE_CONDITION__INIT, partial = down;
    const Wf__ProbeCondition *condition = copy_message(&l->arena, &r->condition->base);
    const Wf__SetProbeCredentialsCommand *credentials =
        r->credentials ? copy_message(&l->arena, &r->credentials->base) : NULL;
    bool copied = condition && (credentials || !r->credentials);
    free_message(copied ? w->record.condition : condition);
    free_message(copied ? w->record.credentials : credentials);
    if (!copied)
        return false;
    // Whoever has fixed the target and resolved its alert is paged only if it crashes again.
    if (w->record.open == WF__PROBE_ACTION__PAGE && r->open != WF__PROBE_ACTION__PAGE)
        w->target.ruling.crashing = false;
    snprintf(w->maker, sizeof w->maker, "%s", r->maker);
    w->record = (struct wf_probe_record){w->record.probe, condition, r->made,
                                         r->open,         w->maker,  credentials};
    partial.verdict = WF__PROBE_VERDICT__PARTIAL;
    down.verdict = WF__PROBE_VERDICT__DOWN;
    w->target.maker = maker_number(l, w->maker);
    w->target.canary = r->probe->canary && condition->verdict != WF__PROBE_VERDICT__DOWN;
    w->target.ruling.down_is_told = r->open >= wf_probe_action(r->probe, &down) &&
                                    r->open >= wf_probe_action(r->probe, &partial);
    w->read_index = l->applied;
    return true;
}

// Leaves *out NULL for a probe that is paused, or has changed since it was listed. False on an error.
static bool load_watch(struct wf_lookout *l, const struct wf_probe_name *listed,
                       struct wf_probe_watch **out)
{
    struct wf_probe_record r;
    struct wf_err err;
    if (wf_state_probe(l->o.reader, listed->name, &r, &err) != WF_OK)
        return false;
    if (!r.probe || r.probe->revision != listed->revision)
        return true;
    struct wf_probe_watch *w = calloc(1, sizeof *w);
    if (!w)
        return false;
    w->record.probe = copy_message(&l->arena, &r.probe->base);
    if (!w->record.probe || !update_watch(l, w, &r)) {
        free_watch(w);
        return false;
    }
    w->lookout = l;
    w->target.revision = r.probe->revision;
    w->target.made = r.made;
    w->target.every_ms = w->target.ruling.every_ms = wf_probe_every_ms(r.probe);
    w->target.ruling.all = r.probe->down_from == WF__PROBE_QUORUM__ALL;
    w->target.ruling.timeout_ms = wf_probe_timeout_ms(r.probe);
    w->target.ruling.down_after_ms = r.probe->down_after ? wf_duration_ms(r.probe->down_after) : 0;
    w->target.ruling.flapping = r.condition->verdict == WF__PROBE_VERDICT__FLAPPING;
    *out = w;
    return true;
}

// Unchanged probes keep their votes and running checks. Returns false if the list is incomplete.
static bool rebuild_list(struct wf_lookout *l)
{
    struct wf_probe_name *names;
    struct wf_err err;
    size_t listed, old = 0, n = 0;
    bool complete = true;
    if (wf_state_probe_names(l->o.reader, &l->arena, &names, &listed, &err) != WF_OK)
        return false;
    struct wf_poll_target **targets = calloc(listed + 1, sizeof *targets);
    if (!targets)
        return false;
    l->n_makers = 0;
    for (const struct wf_probe_name *name = names; name < names + listed; name++) {
        struct wf_probe_watch *w = NULL;
        while (old < l->poll.n && l->poll.targets[old]->revision < name->revision)
            free_watch(watch_at(l, old++));
        if (old < l->poll.n && l->poll.targets[old]->revision == name->revision) {
            w = watch_at(l, old++);
            w->target.maker = maker_number(l, w->maker);
        } else {
            complete &= load_watch(l, name, &w);
        }
        if (w)
            targets[n++] = &w->target;
    }
    while (old < l->poll.n)
        free_watch(watch_at(l, old++));
    free(l->poll.targets);
    l->poll.targets = targets;
    l->poll.n = n;
    l->probe_count = listed;
    l->newest_revision = listed > 0 ? names[listed - 1].revision : 0;
    return complete;
}

static void refresh_records(struct wf_lookout *l)
{
    for (size_t i = 0; i < l->poll.n; i++) {
        struct wf_probe_watch *w = watch_at(l, (l->next_refresh + i) % l->poll.n);
        struct wf_probe_record r;
        struct wf_err err;
        Wf__ProbeVerdict verdict = w->target.ruling.verdict;
        bool differs = w->differs || (verdict && verdict != w->record.condition->verdict);
        if (w->read_index == l->applied || (i >= ROUTINE_READS && !differs))
            continue;
        if (wf_state_probe(l->o.reader, w->record.probe->name, &r, &err) != WF_OK)
            break;
        if (r.probe && r.probe->revision == w->target.revision)
            update_watch(l, w, &r);
    }
    l->next_refresh += ROUTINE_READS;
}

static bool read_vitals(struct wf_lookout *l)
{
    struct wf_vital_alert alerts[WF_VITALS_MAX];
    struct wf_vital_watch old[WF_VITALS_MAX];
    struct wf_err err;
    int rc = wf_state_vital_alerts(l->o.reader, &l->kept, alerts, &l->n_vitals, &err);
    memcpy(old, l->vitals, sizeof old);
    memset(l->vitals, 0, sizeof old);
    for (size_t i = 0; i < l->n_vitals; i++) {
        for (size_t k = 0; k < WF_VITALS_MAX; k++)
            if (old[k].revision == alerts[i].vital->revision)
                l->vitals[i] = old[k];
        l->vitals[i].alert = alerts[i];
        l->vitals[i].revision = alerts[i].vital->revision;
    }
    if (rc == WF_OK)
        rc = wf_state_vitals(l->o.reader, &l->kept, l->gauges, &l->n_gauges, &err);
    if (rc != WF_OK)
        l->n_gauges = 0;
    return rc == WF_OK;
}

// Returns false if it has to be tried again.
static bool read_definitions(struct wf_lookout *l)
{
    struct wf_probe_overview o;
    struct wf_err err;
    if (wf_state_probe_overview(l->o.reader, &o, &err) != WF_OK)
        return false;
    wf_arena_reset(&l->kept);
    for (l->n_impaired = 0; l->n_impaired < o.n_impaired; l->n_impaired++)
        l->impaired[l->n_impaired] = wf_arena_text(&l->kept, o.impaired[l->n_impaired]);
    for (size_t i = 0; i < o.n_revoked; i++)
        wf_history_doubt(&l->history, o.revoked[i].name, o.revoked[i].at);
    bool same = !l->read_failed && o.count == l->probe_count && o.newest == l->newest_revision;
    bool complete = same || rebuild_list(l);
    return read_vitals(l) && complete;
}

void wf_lookout_read_state(struct wf_lookout *l)
{
    uint64_t applied = l->o.port->board->applied;
    if (l->view.fenced)
        return;
    if (applied != l->applied || l->read_failed) {
        l->applied = applied;
        l->read_failed = !read_definitions(l);
    }
    refresh_records(l);
}
