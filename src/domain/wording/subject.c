// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/subject.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text/utf8.h"
#include "base/text/words.h"
#include "domain/pager/alert_kind.h"
#include "domain/pager/match/labels.h"
#include "domain/pager/match/place.h"
#include "domain/wording/filter.h"
#include "domain/wording/senders.h"
#include "domain/wording/sensitive_names.h"
#include "proto/placeholder.h"

enum {
    CANDIDATES_MAX = 48, // an alert may have 1,024 labels, and each list of alerts reads them
    NAME_SIZE = 32,
    OTHER_VALUE_MAX = 40, // characters. A longer value is prose, unless it is known to be a place
    PLACE_MAX = 63,       // the longest name of a host or a pod
};

// These describe the rule or its recipients, even if the details mention their value.
static const char rule_labels[] =
    "alertname alertgroup alertstate rulename severity priority level team teams owner responders "
    "tags receiver oncall runbook runbook_url dashboard grafana_folder datasource_uid ref_id";
// These usually describe the exporter or the scraper, and not what is broken.
static const char scraper_labels[] =
    "prometheus prometheus_replica replica monitor job endpoint service container uid metrics_path";
static const char host_labels[] = "host hostname node entity";
static const char workload_labels[] =
    "namespace pod instance"; // in Kubernetes, often the exporter's
static const char environment_labels[] = "cluster env environment region";

// Why a value is taken, in order.
enum rank { IN_SUMMARY, IN_LEAD, PLACE, OTHER, ENVIRONMENT, LAST_RESORT, UNUSED };

struct candidate {
    char name[NAME_SIZE];
    char value[WF_SUBJECT_VALUE_SIZE - NAME_SIZE];
    const Wf__Label *label; // NULL: it comes from the summary, the details or the source
    enum rank rank;
    size_t position; // within its rank
    bool differs;
    bool is_cluster;
};

struct search {
    const Wf__Alert *m;
    const struct wf_sender_style *style;
    const char *summary;
    char lead[WF_LEAD_SIZE];
    struct candidate all[CANDIDATES_MAX];
    size_t n;
};

// --- what a value may be ------------------------------------------------------------------------

static bool contains_any(const char *name, const char *const *parts)
{
    while (*parts && !strcasestr(name, *parts))
        parts++;
    return *parts != NULL;
}

// True for a long run of letters and digits, as in a token or a hash.
static bool looks_random(const char *value)
{
    enum { RUN_MIN = 20 };
    size_t run = 0, digits = 0;

    for (const char *p = value; *p; p++) {
        run = isalnum((unsigned char)*p) ? run + 1 : 0;
        digits = run == 0 ? 0 : digits + (isdigit((unsigned char)*p) != 0);
        if (run >= RUN_MIN && digits > 0)
            return true;
    }
    return false;
}

// With these, a value could pass for one of Watchfire's lines, sentences or links.
static const char *const imitations[] = {": ", ". ", "  ", "://", "/a/", NULL};

static bool is_harmless(const char *value)
{
    const char *colon = strchr(value, ':');
    bool has_password = colon && strchr(colon, '@');
    uint32_t c;

    for (size_t n, at = 0, length = strlen(value); at < length; at += n) {
        n = wf_utf8_next(value + at, length - at, &c);
        if (wf_utf8_is_control(c) || wf_utf8_is_hidden(c))
            return false;
    }
    return !contains_any(value, imitations) && !has_password && !looks_random(value);
}

static bool is_ip_address(const char *value)
{
    unsigned char address[sizeof(struct in6_addr)];
    char host[INET6_ADDRSTRLEN];

    snprintf(host, sizeof host, "%.*s", (int)strcspn(value, ":"), value);
    return value[0] == '[' || inet_pton(AF_INET, host, address) == 1 ||
           inet_pton(AF_INET6, value, address) == 1;
}

static size_t characters(const char *text)
{
    return wf_utf8_length(text, strlen(text));
}

static bool is_word_character(char c)
{
    return isalnum((unsigned char)c) || c == '-' || c == '_';
}

// Returns where the value stands in the text as a whole word, or NULL.
static const char *find_word(const char *text, const char *value)
{
    size_t n = strlen(value);

    for (const char *p = text; (p = strstr(p, value)); p++)
        if ((p == text || !is_word_character(p[-1])) && !is_word_character(p[n]))
            return p;
    return NULL;
}

// --- candidates ---------------------------------------------------------------------------------

// Of a URL, such as a probed one, only the host and the path are kept. Returns NULL for an unfit value.
static struct candidate *add(struct search *s, const char *name, size_t name_length,
                             const char *value, size_t length)
{
    struct candidate *c = &s->all[s->n];
    const char *scheme =
        strncmp(value, "http", strlen("http")) == 0 ? memmem(value, length, "://", 3) : NULL;

    if (scheme) {
        const char *end = value + length;
        value = scheme + strlen("://");
        if (strncmp(value, WF_HIDDEN "@", strlen(WF_HIDDEN "@")) == 0)
            value += strlen(WF_HIDDEN "@");
        for (length = 0; value + length < end && !strchr("?#", value[length]);)
            length++;
    }
    if (s->n == CANDIDATES_MAX || length == 0 || length >= sizeof c->value ||
        (scheme && memchr(value, '@', length)))
        return NULL;
    *c = (struct candidate){.rank = UNUSED};
    memcpy(c->value, value, length);
    memcpy(c->name, name, name_length < NAME_SIZE ? name_length : NAME_SIZE - 1);
    wf_utf8_mend(c->name);
    if (!is_harmless(c->value) || !is_harmless(c->name) || characters(c->value) > PLACE_MAX ||
        wf_name_is_sensitive(c->name) || strstr(c->value, WF_HIDDEN))
        return NULL;
    s->n++;
    return c;
}

// Adds "name:value" or "Name: value".
static struct candidate *add_pair(struct search *s, const char *pair, size_t length)
{
    const char *colon = memchr(pair, ':', length), *end = pair + length;
    if (!colon)
        return NULL;
    const char *name_end = colon, *value = colon + 1;
    while (name_end > pair && isspace((unsigned char)name_end[-1]))
        name_end--;
    while (value < end && isspace((unsigned char)*value))
        value++;
    while (end > value && isspace((unsigned char)end[-1]))
        end--;
    return add(s, pair, (size_t)(name_end - pair), value, (size_t)(end - value));
}

static void add_labels(struct search *s)
{
    const Wf__Signal *signal = s->m->signal;

    for (size_t i = 0; i < signal->n_labels && s->n < CANDIDATES_MAX; i++) {
        const Wf__Label *l = signal->labels[i];
        if (l->cut || l->n_more_values > 0 || l->name[0] == '_' ||
            wf_word_among(l->name, rule_labels) || wf_name_is_sensitive(l->name) ||
            (s->style->ignored && wf_word_among(l->name, s->style->ignored)))
            continue;
        struct candidate *c = add(s, l->name, strlen(l->name), l->value, strlen(l->value));
        if (c)
            c->label = l;
    }
}

// The monitor's scope in the title says exactly where.
static void add_datadog_scope(struct search *s)
{
    const char *scope = strstr(s->summary, " on {"), *end = scope ? strchr(scope, '}') : NULL;

    for (const char *p = end ? scope + strlen(" on {") : NULL; p && p < end;) {
        size_t length = strcspn(p, ",}");
        add_pair(s, p, length);
        p += length + 1;
    }
}

// A tag's label may have several values, and alerts from before 0.8.0 have no such labels.
static void add_datadog_tags(struct search *s)
{
    const Wf__Label *tags = wf_label_find(s->m->signal, "tags");

    for (size_t i = 0; tags && i <= tags->n_more_values; i++) {
        const char *tag = wf_label_value(tags, i);
        if (!strchr(tag, ','))
            add_pair(s, tag, strlen(tag));
    }
}

// "Device Name: ups-2" counts as "device".
static void add_text_fields(struct search *s)
{
    for (const char *line = wf_alert_details(s->m); *line && s->n < CANDIDATES_MAX;) {
        line += strspn(line, " \t\r\n");
        size_t length = strcspn(line, "\r\n");
        struct candidate *c = add_pair(s, line, length);
        char *space = c ? strchr(c->name, ' ') : NULL;
        if (space && wf_word_among(space + 1, "name location"))
            *space = '\0';
        line += length;
    }
}

// --- ranking ------------------------------------------------------------------------------------

static void set_rank(struct candidate *c, enum rank rank, size_t position)
{
    c->rank = rank;
    c->position = position;
}

// Ranks the values that the rule's author wrote into the summary or the lead. True if there is one.
static bool rank_named(struct search *s)
{
    bool any = false;

    for (struct candidate *c = s->all; c < s->all + s->n; c++) {
        const char *in_summary = find_word(s->summary, c->value);
        const char *in_lead = in_summary || s->style->places ? NULL : find_word(s->lead, c->value);
        if (in_summary && (!s->style->places || s->style->datadog_title))
            set_rank(c, IN_SUMMARY, (size_t)(in_summary - s->summary));
        else if (in_lead)
            set_rank(c, IN_LEAD, (size_t)(in_lead - s->lead));
        any |= c->rank != UNUSED && !wf_word_among(c->name, environment_labels);
    }
    return any;
}

static void rank_unnamed(const struct search *s, struct candidate *c, bool any_named)
{
    const Wf__Signal *signal = s->m->signal;
    bool kubernetes = wf_label_find(signal, "pod") || wf_label_find(signal, "namespace");
    int host = wf_word_among(c->name, host_labels);
    int workload = wf_word_among(c->name, workload_labels);
    int environment = wf_word_among(c->name, environment_labels);

    if (s->style->places) {
        int place = wf_word_among(c->name, s->style->places);
        if (place)
            set_rank(c, PLACE, (size_t)place);
    } else if (host) {
        set_rank(c, PLACE, (size_t)host);
    } else if (workload) {
        bool address = is_ip_address(c->value);
        if (!kubernetes || (!any_named && !address))
            set_rank(c, address ? LAST_RESORT : PLACE, CANDIDATES_MAX + (size_t)workload);
    } else if (environment) {
        set_rank(c, ENVIRONMENT, (size_t)environment);
        c->is_cluster = kubernetes && strcmp(c->name, "cluster") == 0;
    } else if (strcmp(c->name, "service") == 0) {
        if (!kubernetes && strcasecmp(c->value, s->m->service) != 0)
            set_rank(c, ENVIRONMENT, 0);
    } else if (!wf_word_among(c->name, scraper_labels) && !strpbrk(c->value, "@=") &&
               (s->style->ignored || characters(c->value) <= OTHER_VALUE_MAX)) {
        set_rank(c, OTHER, 0);
    }
}

// Many senders have no labels, and name the host only as the source.
static void add_source(struct search *s)
{
    const Wf__Signal *signal = s->m->signal;
    const Wf__Label *job = wf_label_find(signal, "job");

    if (s->style->vague_source || wf_label_find(signal, "instance") ||
        (job && strcmp(job->value, signal->source) == 0))
        return;
    struct candidate *c =
        add(s, "source", strlen("source"), signal->source, strlen(signal->source));
    const char *in_summary = c ? find_word(s->summary, c->value) : NULL;
    if (in_summary)
        set_rank(c, IN_SUMMARY, (size_t)(in_summary - s->summary));
    else if (c)
        set_rank(c, PLACE, 0);
}

// --- telling similar alerts apart ---------------------------------------------------------------

static bool differs(const struct search *s, const struct candidate *c, const Wf__Alert *other)
{
    if (!c->label)
        return strcmp(c->name, "source") == 0
                   ? strcmp(s->m->signal->source, other->signal->source) != 0
                   : !find_word(wf_alert_title(other), c->value) &&
                         !find_word(wf_alert_details(other), c->value);
    const Wf__Label *l = wf_label_find(other->signal, c->label->name);
    return !l || strcmp(l->value, c->label->value) != 0;
}

// Returns the alert that differs in the fewest values, or NULL if none differs.
static const Wf__Alert *most_similar(const struct search *s, Wf__Alert *const *similar, size_t n)
{
    const Wf__Alert *best = NULL;
    size_t fewest = SIZE_MAX;

    for (size_t i = 0; i < n; i++) {
        size_t count = 0;
        for (size_t k = 0; similar[i]->signal && k < s->n; k++)
            count += differs(s, &s->all[k], similar[i]);
        if (count > 0 && count < fewest) {
            fewest = count;
            best = similar[i];
        }
    }
    return best;
}

// A value that would not be shown otherwise is taken only if nothing better differs.
static void mark_differences(struct search *s, const Wf__Alert *other)
{
    bool any = false;

    for (struct candidate *c = s->all; c < s->all + s->n; c++) {
        c->differs = c->rank != UNUSED && differs(s, c, other);
        any |= c->differs;
    }
    for (struct candidate *c = s->all; !any && !s->style->places && c < s->all + s->n; c++) {
        if (strpbrk(c->value, "@=") || !differs(s, c, other))
            continue;
        c->differs = true;
        set_rank(c, LAST_RESORT, is_ip_address(c->value) ? 1 : 0);
    }
}

// --- the subject --------------------------------------------------------------------------------

static int by_rank(const void *a, const void *b)
{
    const struct candidate *x = a, *y = b;

    if (x->rank != y->rank)
        return x->rank < y->rank ? -1 : 1;
    if (x->position != y->position)
        return x->position < y->position ? -1 : 1;
    int order = strcmp(x->name, y->name);
    return order != 0 ? order : strcmp(x->value, y->value);
}

static bool needs_its_name(const struct candidate *c)
{
    const char *p = c->value;

    while (*p && !isalpha((unsigned char)*p) && (unsigned char)*p < 0x80)
        p++;
    return (!*p && !is_ip_address(c->value)) || wf_word_among(c->value, "true false yes no");
}

static void take(struct wf_subject *out, const struct candidate *c, unsigned order)
{
    for (size_t i = 0; i < out->n; i++)
        if (strcmp(out->values[i].text + out->values[i].value_at, c->value) == 0)
            return;
    if (out->n == WF_SUBJECT_CANDIDATES)
        return;
    struct wf_subject_value *v = &out->values[out->n++];
    *v = (struct wf_subject_value){
        .order = order, .differs = c->differs, .is_cluster = c->is_cluster};
    v->value_at = needs_its_name(c) ? strlen(c->name) + 1 : 0;
    snprintf(v->text, sizeof v->text, "%s%s%s", v->value_at ? c->name : "", v->value_at ? " " : "",
             c->value);
}

// The labels of a private incident's alert are kept only for routing.
static bool has_subject(const Wf__Alert *m)
{
    return m->signal && *m->service && !m->kind &&
           strncmp(m->signal->summary, WF_PRIVATE_TEXT, strlen(WF_PRIVATE_TEXT)) != 0;
}

void wf_subject_of_alert(struct wf_subject *out, const Wf__Alert *m, Wf__Alert *const *similar,
                         size_t n_similar)
{
    struct search s;

    out->n = out->alerts = 0;
    if (!has_subject(m))
        return;
    s.m = m;
    s.style = wf_sender_style_of(m->signal->key, strlen(m->signal->key));
    s.summary = wf_alert_title(m);
    s.n = 0;
    wf_alert_lead(m, s.lead);
    if (s.style->datadog_title)
        add_datadog_scope(&s);
    add_labels(&s);
    if (s.style->datadog_title)
        add_datadog_tags(&s);
    if (s.style->fields_in_text)
        add_text_fields(&s);
    bool any_named = rank_named(&s);
    for (struct candidate *c = s.all; c < s.all + s.n; c++)
        if (c->rank == UNUSED)
            rank_unnamed(&s, c, any_named);
    add_source(&s);
    const Wf__Alert *other = most_similar(&s, similar, n_similar);
    if (other)
        mark_differences(&s, other);
    qsort(s.all, s.n, sizeof *s.all, by_rank);
    for (unsigned i = 0; i < s.n; i++)
        if (s.all[i].differs)
            take(out, &s.all[i], i);
    for (unsigned i = 0; i < s.n && s.all[i].rank < LAST_RESORT; i++)
        take(out, &s.all[i], i);
    if (s.n > 0 && s.all[0].rank == LAST_RESORT)
        take(out, &s.all[0], 0);
}

void wf_subject_of_alerts(struct wf_subject *out, Wf__Alert *const *examples, size_t n,
                          unsigned alerts)
{
    struct wf_subject one;

    out->n = 0;
    out->alerts = alerts;
    for (size_t i = 0; i < n && i < WF_SUBJECT_VALUES; i++) {
        wf_subject_of_alert(&one, examples[i], examples, n);
        bool usable = one.n > 0 && one.values[0].differs;
        for (size_t k = 0; usable && k < out->n; k++)
            usable = strcmp(out->values[k].text, one.values[0].text) != 0;
        if (usable)
            out->values[out->n++] = one.values[0];
    }
    if (out->n == 0)
        wf_subject_of_alert(out, examples[0], NULL, 0);
}

// Returns the values that fit, as a set with a bit for each.
static unsigned choose(const struct wf_subject *s, const char *shown, size_t room, size_t gap)
{
    unsigned chosen = 0, count = 0;
    size_t used = 0;

    for (size_t i = 0; i < s->n; i++) {
        const struct wf_subject_value *v = &s->values[i];
        size_t size = characters(v->text) + (count > 0 ? gap : 0);
        if (count >= WF_SUBJECT_VALUES + (unsigned)v->is_cluster ||
            (s->alerts == 0 && find_word(shown, v->text + v->value_at)) ||
            (count > 0 && used + size > room))
            continue;
        chosen |= 1U << i;
        used += size;
        count++;
    }
    return chosen;
}

// Removes the value that is written next from the set, and returns it.
static const struct wf_subject_value *pop_first(const struct wf_subject *s, unsigned *chosen)
{
    size_t first = s->n;

    for (size_t i = 0; i < s->n; i++)
        if (*chosen & 1U << i &&
            (first == s->n || (s->alerts == 0 && s->values[i].order < s->values[first].order)))
            first = i;
    *chosen &= ~(1U << first);
    return &s->values[first];
}

const char *wf_subject_text(struct wf_arena *a, const struct wf_subject *s, const char *shown,
                            size_t room)
{
    enum { REST = sizeof " and 99 more" - 1 };
    char text[(WF_SUBJECT_VALUES + 1) * (WF_SUBJECT_VALUE_SIZE + sizeof ", ") +
              sizeof " and 4294967295 more"];
    const char *gap = s->alerts > 0 ? ", " : " ";
    unsigned chosen = choose(s, shown, room, strlen(gap)), count = 0;
    char *to = text;

    if ((unsigned)__builtin_popcount(chosen) < s->alerts)
        chosen = choose(s, shown, room > REST ? room - REST : 0, strlen(gap));
    for (; chosen; count++)
        to = stpcpy(stpcpy(to, count > 0 ? gap : ""), pop_first(s, &chosen)->text);
    if (count == 0)
        return "";
    if (count < s->alerts)
        snprintf(to, sizeof text - (size_t)(to - text), " and %u more", s->alerts - count);
    const char *copy = wf_arena_text(a, text);
    return copy ? copy : "";
}

const char *wf_subject_place(struct wf_arena *a, const Wf__Alert *m, const char *shown)
{
    char text[WF_PLACE_PARTS * (PLACE_MAX + 1)] = "", *to = text;

    for (enum wf_place_part part = 0; has_subject(m) && part < WF_PLACE_PARTS; part++) {
        const Wf__Label *l = wf_place_label(m->signal, part);
        if (l && *l->value && strlen(l->value) <= PLACE_MAX && is_harmless(l->value) &&
            !find_word(shown, l->value) && !find_word(text, l->value))
            to = stpcpy(stpcpy(to, to > text ? " " : ""), l->value);
    }
    const char *copy = *text ? wf_arena_text(a, text) : NULL;
    return copy ? copy : "";
}
