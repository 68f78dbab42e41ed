// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/finding_groups.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/text/words.h"
#include "proto/arena.h"
#include "proto/time.h"

struct entry {
    const char *cause;
    size_t index; // in the response
    Wf__DoctorFinding *finding;
    Wf__DoctorGroup *group; // only in the first entry of a cause
};

const char *wf_finding_cause(struct wf_arena *a, const Wf__DoctorFinding *f)
{
    uint8_t hash[WF_HASH_SIZE];
    char hex[17];
    if (*f->cause)
        return f->cause;
    wf_hash_pair(f->code, strlen(f->code) + 1, f->fix, strlen(f->fix), hash);
    return wf_arena_text(a, wf_hex(hash, sizeof hex / 2, hex));
}

static int by_index(const struct entry *a, const struct entry *b)
{
    return (a->index > b->index) - (a->index < b->index);
}

static int by_cause(const void *a, const void *b)
{
    int order = strcmp(((const struct entry *)a)->cause, ((const struct entry *)b)->cause);
    return order ? order : by_index(a, b);
}

static int worst_first(const void *a, const void *b)
{
    const Wf__DoctorGroup *x = ((const struct entry *)a)->group;
    const Wf__DoctorGroup *y = ((const struct entry *)b)->group;
    if (x->severity != y->severity)
        return x->severity > y->severity ? -1 : 1;
    int later = (x->starts_at != NULL) - (y->starts_at != NULL);
    return later ? later : by_index(a, b);
}

static int by_text(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

const char *wf_finding_subject(struct wf_arena *a, const char *subject)
{
    size_t n = strlen("node ");
    return strncmp(subject, "node ", n) == 0 ? wf_arena_printf(a, "server %s", subject + n)
                                             : subject;
}

static const char *sentence(struct wf_arena *a, const Wf__DoctorFinding *f)
{
    const char *text = wf_text_or(f->description, f->problem);
    bool url = strncmp(f->subject, "url ", strlen("url ")) == 0; // the text has the URL
    // A description that begins with the subject's kind has the subject's display name.
    size_t word = strcspn(f->subject, " _");
    bool named = strcmp(text, f->problem) != 0 && f->subject[word] != '\0' &&
                 strncmp(text, f->subject, word) == 0 && text[word] == ' ';
    const char *subject = wf_finding_subject(a, f->subject);
    return *f->user || url || named || strstr(text, subject)
               ? text
               : wf_arena_printf(a, "%s: %s", subject, text);
}

static void sort_effects(Wf__DoctorGroup *g)
{
    size_t n = 0;
    qsort((void *)g->effects, g->n_effects, sizeof *g->effects, by_text);
    for (size_t i = 0; i < g->n_effects; i++)
        if (n == 0 || strcmp(g->effects[n - 1], g->effects[i]) != 0)
            g->effects[n++] = g->effects[i];
    g->n_effects = n;
}

static void list_effects(struct wf_arena *a, Wf__DoctorGroup *g, const struct entry *e, size_t n)
{
    size_t prefix = strlen(WF_CAUSE_ONE_PROVIDER);
    bool one_provider = strncmp(g->cause, WF_CAUSE_ONE_PROVIDER, prefix) == 0;
    g->effects = (const char **)wf_arena_calloc(a, n, sizeof *g->effects);
    for (size_t i = 0; i < n; i++) {
        const char *text = sentence(a, e[i].finding);
        if (one_provider || strcmp(text, g->summary) != 0)
            g->effects[g->n_effects++] = text;
        else if (*e[i].finding->user && *e[i].finding->subject)
            g->effects[g->n_effects++] = wf_arena_printf(a, "affects %s", e[i].finding->subject);
    }
    sort_effects(g);
    if (one_provider && g->n_effects == 1) {
        g->n_effects = 0;
    } else if (one_provider) {
        g->summary = wf_arena_printf(a, "%zu people depend on one provider, %s", g->n_effects,
                                     wf_text_or(g->finding->provider_name, g->cause + prefix));
        g->fix = "add a second provider with `watchfire provider create NAME CHANNEL`, or give "
                 "them contact methods on another channel";
    }
}

static Wf__DoctorGroup *make_group(struct wf_arena *a, const struct entry *e, size_t n)
{
    Wf__DoctorGroup *g = wf_arena_message(a, &wf__doctor_group__descriptor);
    g->cause = e->cause;
    g->finding = e->finding;
    g->starts_at = e->finding->starts_at;
    for (size_t i = 0; i < n; i++) {
        Wf__DoctorFinding *f = e[i].finding;
        if (f->severity > g->severity)
            g->severity = f->severity;
        if (f->severity > g->finding->severity && strcmp(f->code, g->finding->code) == 0)
            g->finding = f;
        if (wf_timestamp_ms(f->starts_at) < wf_timestamp_ms(g->starts_at))
            g->starts_at = f->starts_at;
    }
    g->summary = sentence(a, g->finding);
    g->fix = g->finding->fix;
    list_effects(a, g, e, n);
    return g;
}

void wf_group_findings(struct wf_arena *a, Wf__DiagnoseResponse *r)
{
    size_t n = r->n_findings;
    struct entry *all = wf_arena_calloc(a, n + 1, sizeof *all);
    for (size_t i = 0; i < n; i++)
        all[i] = (struct entry){wf_finding_cause(a, r->findings[i]), i, r->findings[i], NULL};
    qsort(all, n, sizeof *all, by_cause);
    r->n_groups = 0;
    for (size_t first = 0, end = 0; first < n; first = end) {
        while (end < n && strcmp(all[end].cause, all[first].cause) == 0)
            end++;
        all[first].group = make_group(a, all + first, end - first);
        all[r->n_groups++] = all[first];
    }
    qsort(all, r->n_groups, sizeof *all, worst_first);
    r->groups = (Wf__DoctorGroup **)wf_arena_calloc(a, r->n_groups + 1, sizeof(Wf__DoctorGroup *));
    for (size_t i = 0; i < r->n_groups; i++)
        r->groups[i] = all[i].group;
}
