// SPDX-License-Identifier: Apache-2.0
// Books, moves, extends, ends and corrects overlapping maintenance and outages at random. After each step, the pages,
// the status page, its CSV and the subscribers' emails must agree with a model that counts ten-minute slots.
//
// WF_SEED=N runs only that seed, and prints its steps.
#include "site_rig.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "html/site/render.h"

enum { SEEDS = 8, STEPS = 60, SLOT_S = 600, COMPONENTS = 3, SERVICES = 2, TEXT_SIZE = 256 };
enum { ALL = (1 << COMPONENTS) - 1, OPEN = 1 << 20 };

// Sets of components and of services are bit masks. Times are slots, and slot 0 is a month's last afternoon.
static const char *const components[COMPONENTS] = {"API", "Web", "Search"};
static const char *const services[SERVICES] = {"web", "db"};
static const char *const keys[SERVICES] = {KEY, "'AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgI='"};

enum stage { PLANNED, RUNNING, DONE, CANCELLED };
struct work {
    int name, starts, ends;
    int completed; // the slot in which it last ended by itself
    unsigned components, services, audience;
    bool announced;
    bool replaced; // its maintenance was deleted or booked again, so only its entry is left
    enum stage stage;
};

struct outage {
    int start, end; // end is OPEN until it is resolved
    unsigned named, audience;
    bool added_afterwards;
    struct post {
        int slot;
        enum wf_impact state[COMPONENTS];
    } posts[STEPS];
    int n_posts;
};

enum email { ANNOUNCEMENT, EXTENDED, RESCHEDULED, OVER, CALLED_OFF, OUTAGE, EMAILS };
static const char *const email_texts[EMAILS] = {"Work.",
                                                "This maintenance has been extended",
                                                "This maintenance has been rescheduled",
                                                "The maintenance is over.",
                                                "This maintenance will not take place.",
                                                "Outage."};

static struct {
    unsigned seed;
    uint64_t random;
    int now;
    struct work works[STEPS];
    struct outage outages[STEPS];
    int n_works, n_outages;
    int emails[COMPONENTS + 1]
              [EMAILS]; // still due to each component's subscriber, and to one of all
    bool firing[SERVICES], paged[SERVICES];
    int pages_due, alerts;
} model;

#define EXPECT(what, got, wanted)                                                                  \
    do {                                                                                           \
        if ((got) != (wanted))                                                                     \
            fail_msg("WF_SEED=%u, slot %d: %s is %lld, not %lld", model.seed, model.now, what,     \
                     (long long)(got), (long long)(wanted));                                       \
    } while (0)

static int below(int n)
{
    model.random = model.random * 6364136223846793005U + 1442695040888963407U;
    return (int)((model.random >> 33) % (unsigned)n);
}

static int64_t second_of(int slot)
{
    enum { FIRST_S = 31 * 86400 + 13 * 3600 }; // the rig begins on 30 June
    return FIRST_S + (int64_t)slot * SLOT_S;
}

static char *scratch(void)
{
    enum { TEXTS = 16 };
    static char texts[TEXTS][TEXT_SIZE];
    static unsigned next;
    char *text = texts[next++ % TEXTS];

    *text = '\0';
    return text;
}

static const char *at(int slot)
{
    return wf_rfc3339(rig.began + second_of(slot) * 1000, scratch());
}

// Returns "'API','Web'".
static const char *list(const char *const *names, unsigned mask)
{
    char *text = scratch();

    for (size_t i = 0, len = 0; mask >> i != 0; i++)
        if (mask & 1U << i)
            len +=
                (size_t)snprintf(text + len, TEXT_SIZE - len, "%s'%s'", len ? "," : "", names[i]);
    return text;
}

static void send_email(unsigned audience, enum email kind)
{
    for (int i = 0; i <= COMPONENTS; i++)
        model.emails[i][kind] += i == COMPONENTS || (audience & 1U << i);
}

// --- maintenance ---

static void tell(struct work *w, enum email kind)
{
    w->audience |= w->components != 0 ? w->components : ALL;
    if (w->announced)
        send_email(w->audience, kind);
}

static enum stage stage_now(const struct work *w)
{
    return w->ends <= model.now ? DONE : w->starts <= model.now ? RUNNING : PLANNED;
}

static void follow_the_clock(void)
{
    for (struct work *w = model.works; w < model.works + model.n_works; w++)
        if (w->stage < DONE && stage_now(w) != w->stage) {
            w->stage = stage_now(w);
            w->completed = w->stage == DONE ? model.now : w->completed;
            tell(w, w->stage == DONE ? OVER : ANNOUNCEMENT);
        }
}

static void add_work(struct work w)
{
    w.stage = stage_now(&w);
    w.audience = 0;
    tell(&w, ANNOUNCEMENT);
    model.works[model.n_works++] = w;
}

static void book(void)
{
    struct work w = {.name = model.now, .starts = model.now + below(5) - 1};

    w.ends = MAX(w.starts, model.now) + 1 + below(5);
    w.announced = below(5) > 0;
    w.components = w.announced ? (unsigned)below(ALL + 1) : 0;
    w.services = (unsigned)(w.announced ? below(4) : 1 + below(3));
    ok("ada", "create_maintenance",
       "'maintenance':{'name':'m%d','display_name':'m%d','body':'%s','groups':[%s],"
       "'services':[%s],'starts_at':'%s','ends_at':'%s'}",
       w.name, w.name, w.announced ? "Work." : "", list(components, w.components),
       list(services, w.services), at(w.starts), at(w.ends));
    add_work(w);
}

static void set_times(struct work *w, int starts, int ends)
{
    const struct work old = *w;

    if (old.stage == DONE && starts >= old.ends && ends > model.now) {
        struct work again = old;
        w->replaced = true;
        again.starts = starts;
        again.ends = ends;
        add_work(again);
        return;
    }
    w->starts = starts;
    w->ends = ends;
    w->stage = stage_now(w);
    if (w->stage == DONE && old.stage != DONE)
        tell(w, OVER);
    else if (w->stage == RUNNING)
        tell(w, old.stage != PLANNED && ends > old.ends ? EXTENDED : ANNOUNCEMENT);
    else if (w->stage == PLANNED)
        tell(w, starts == old.starts && ends > old.ends ? EXTENDED : RESCHEDULED);
}

#define ADJUST(w, action, fields, ...)                                                             \
    ok("ada", "adjust_maintenance",                                                                \
       "'name':'m%d','action':'MAINTENANCE_ACTION_" action "'" fields, (w)->name, ##__VA_ARGS__)

// True if finished work would run on. That must be refused.
static bool is_refused(const struct work *w, int starts, int ends)
{
    if (w->stage != DONE || ends <= model.now || starts >= w->ends)
        return false;
    ask("ada", "update_maintenance", "'maintenance':{'name':'m%d','starts_at':'%s','ends_at':'%s'}",
        w->name, at(starts), at(ends));
    refused(&rig.w, "OUT_OF_RANGE", "cannot be extended");
    return true;
}

static void extend(struct work *w)
{
    int ends = MAX(w->ends, model.now) + 1 + below(4);

    if (is_refused(w, w->starts, ends))
        return;
    ADJUST(w, "EXTEND", ",'ends_at':'%s'", at(ends));
    set_times(w, w->starts, ends);
}

// Work that was booked again is not moved back onto its earlier entry.
static void move(struct work *w)
{
    int starts = w->starts + below(7) - 3, ends = starts + 1 + below(5);

    for (const struct work *other = model.works; other < w; other++)
        if (other->name == w->name && starts < other->ends)
            return;
    if ((starts == w->starts && ends == w->ends) || is_refused(w, starts, ends))
        return;
    if (below(2))
        ADJUST(w, "CORRECT", ",'starts_at':'%s','ends_at':'%s'", at(starts), at(ends));
    else
        ok("ada", "update_maintenance",
           "'maintenance':{'name':'m%d','starts_at':'%s','ends_at':'%s'}", w->name, at(starts),
           at(ends));
    set_times(w, starts, ends);
}

static void end_or_cancel(struct work *w)
{
    if (w->stage == PLANNED) {
        ADJUST(w, "CANCEL", "");
        w->stage = CANCELLED;
        w->replaced = true;
        tell(w, CALLED_OFF);
    } else if (w->stage == RUNNING && w->starts < model.now) {
        ADJUST(w, "END", "");
        set_times(w, w->starts, model.now);
    }
}

static void change_components(struct work *w)
{
    unsigned chosen = 1 + (unsigned)below(ALL);

    if (!w->announced || chosen == w->components)
        return;
    ok("ada", "update_maintenance", "'maintenance':{'name':'m%d','groups':[%s]}", w->name,
       list(components, chosen));
    w->components = chosen;
    if (w->stage != DONE) {
        tell(w, ANNOUNCEMENT);
    } else if (w->completed == model.now) { // the closing email has not left yet
        for (int i = 0; i < COMPONENTS; i++)
            model.emails[i][OVER] += (chosen & ~w->audience & 1U << i) != 0;
    }
}

// --- outages ---

static int number_of(const struct outage *o)
{
    return (int)(o - model.outages) + 1;
}

static unsigned having(const struct post *p, enum wf_impact state)
{
    unsigned mask = 0;

    for (int i = 0; i < COMPONENTS; i++)
        mask |= (unsigned)(p->state[i] == state) << i;
    return mask;
}

static const char *states_field(const struct post *p)
{
    char *text = scratch();

    (void)snprintf(text, TEXT_SIZE,
                   ",'states':{'degraded':[%s],'partial_outage':[%s],'major_outage':[%s],"
                   "'operational':[%s]}",
                   list(components, having(p, WF_IMPACT_DEGRADED)),
                   list(components, having(p, WF_IMPACT_PARTIAL)),
                   list(components, having(p, WF_IMPACT_MAJOR)),
                   list(components, having(p, WF_IMPACT_NONE)));
    return text;
}

static struct post draw_post(unsigned affected)
{
    struct post p = {.slot = model.now};

    for (int i = 0; i < COMPONENTS; i++)
        if (affected & 1U << i)
            p.state[i] = (enum wf_impact)(WF_IMPACT_DEGRADED + below(3));
    return p;
}

static void record_post(struct outage *o, struct post p)
{
    o->posts[o->n_posts++] = p;
    o->audience |= ALL & ~having(&p, WF_IMPACT_NONE);
    if (!o->added_afterwards)
        send_email(o->audience, OUTAGE);
}

static struct outage *declare_outage(void)
{
    struct outage *o = &model.outages[model.n_outages++];

    *o = (struct outage){.start = model.now, .end = OPEN, .named = 1U << below(COMPONENTS)};
    ok("ricardo", "declare_incident", "'title':'T','severity':3,'component_groups':[%s]",
       list(components, o->named));
    return o;
}

static void begin_outage(void)
{
    struct outage *o = declare_outage();
    struct post p = draw_post(o->named);

    POST(number_of(o), "ISSUE", "Outage.", states_field(&p));
    record_post(o, p);
}

static void add_past_outage(void)
{
    struct outage *o = declare_outage();
    struct post p = draw_post(1 + (unsigned)below(ALL));
    char fields[2 * TEXT_SIZE];

    o->added_afterwards = true;
    o->end = model.now - below(4);
    o->start = o->end - 1 - below(4);
    TURN(number_of(o), "RESOLVED");
    (void)snprintf(fields, sizeof fields, "%s,'outage':{'started_at':'%s','ended_at':'%s'}",
                   states_field(&p), at(o->start), at(o->end));
    POST(number_of(o), "RESOLVED", "Outage.", fields);
    record_post(o, p);
}

// Each text differs, because subscribers are not sent a repeated post.
static void post_update(const struct outage *o, const char *fields)
{
    char body[TEXT_SIZE];

    (void)snprintf(body, sizeof body, "Outage. %d", model.now);
    POST(number_of(o), "UPDATE", body, fields);
}

static void change_states(struct outage *o)
{
    struct post p = draw_post(below(3) == 0 ? 0 : (unsigned)below(ALL + 1));

    post_update(o, states_field(&p));
    record_post(o, p);
}

static void add_component(struct outage *o)
{
    struct post p = o->posts[o->n_posts - 1];
    int i = below(COMPONENTS);

    if (o->named & 1U << i)
        return;
    o->named |= 1U << i;
    ok("ricardo", "update_incident", "'incident':{'id':'INC-%d','component_groups':[%s]}",
       number_of(o), list(components, o->named));
    post_update(o, "");
    p.slot = model.now;
    p.state[i] = p.state[i] != WF_IMPACT_NONE ? p.state[i] : WF_IMPACT_PARTIAL;
    record_post(o, p);
}

static void resolve(struct outage *o)
{
    TURN(number_of(o), "RESOLVED");
    POST(number_of(o), "RESOLVED", "Outage. Over.", "");
    o->end = model.now;
    send_email(o->audience, OUTAGE);
}

static void correct_times(struct outage *o)
{
    int end = o->end + below(5) - 2, start = o->start + below(5) - 2;

    o->end = MIN(end, o->added_afterwards ? o->posts[0].slot : model.now);
    o->start = MIN(start, o->end - 1);
    ok("ricardo", "edit_status_post",
       "'request':{'incident_id':'INC-%d','number':1,'outage':{'started_at':'%s','ended_at':'%s'}}",
       number_of(o), at(o->start), at(o->end));
}

static void correct_states(struct outage *o)
{
    struct post *last = &o->posts[o->n_posts - 1];
    struct post p = draw_post(1 + (unsigned)below(ALL));

    ok("ricardo", "edit_status_post", "'request':{'incident_id':'INC-%d','number':%d%s}",
       number_of(o), o->n_posts, states_field(&p));
    memcpy(last->state, p.state, sizeof p.state);
}

// --- what the model expects ---

static enum wf_impact state_in(int component, int slot)
{
    enum wf_impact worst = WF_IMPACT_NONE;

    for (const struct work *w = model.works; w < model.works + model.n_works; w++)
        if (w->stage != CANCELLED && (w->components & 1U << component) && w->starts <= slot &&
            slot < w->ends)
            worst = WF_IMPACT_MAINTENANCE;
    for (const struct outage *o = model.outages; o < model.outages + model.n_outages; o++) {
        int i = o->n_posts - 1;
        while (i > 0 && o->posts[i].slot > slot)
            i--;
        if (o->start <= slot && slot < o->end)
            worst = MAX(worst, o->posts[i].state[component]);
    }
    return worst;
}

static bool is_held(int service)
{
    for (const struct work *w = model.works; w < model.works + model.n_works; w++)
        if (w->stage == RUNNING && (w->services & 1U << service))
            return true;
    return false;
}

static void expect_pages(void)
{
    for (int i = 0; i < SERVICES; i++)
        if (model.firing[i] && !model.paged[i] && !is_held(i)) {
            model.paged[i] = true;
            model.pages_due++;
        }
}

static void signal_alert(int service, bool fires)
{
    ok(NULL, "intake",
       "'key_hash':%s,'items':[{'action':'INTAKE_ACTION_%s','signal':{'key':'k%d',"
       "'summary':'down'}}]",
       keys[service], fires ? "TRIGGER" : "RESOLVE", service);
    model.firing[service] = fires;
    model.paged[service] = false;
}

// --- comparisons ---

static void check_messages(void)
{
    for (const struct message *m; (m = next_message());) {
        const char *text = strstr(m->line, "@x.example: ");
        model.pages_due -= strstr(m->line, " sam NTFY ALT-") != NULL;
        for (int kind = 0; text && kind < EMAILS; kind++)
            if (strncmp(strchr(text, ' ') + 1, email_texts[kind], strlen(email_texts[kind])) == 0)
                model.emails[m->line[0] - '0'][kind]--;
    }
    EXPECT("the number of missing pages", model.pages_due, 0);
    for (int i = 0; i <= COMPONENTS; i++)
        for (int kind = 0; kind < EMAILS; kind++)
            EXPECT(email_texts[kind], model.emails[i][kind], 0);
}

static const char *file_of(const struct wf_edition *e, const char *path)
{
    const struct wf_site_file *f = wf_edition_find(e, path);

    assert_non_null(f);
    return (const char *)f->body.data;
}

static const char *text_of(const json_t *object, const char *field)
{
    return json_string_value(json_object_get(object, field));
}

// The CSV's columns, summed over the months.
static void check_totals(const char *csv, int component)
{
    enum { EARLIEST = -8 * STEPS };
    long long wanted[WF_IMPACTS] = {0}, outage = 0, degraded = 0, maintenance = 0;
    char name[TEXT_SIZE];

    for (int slot = EARLIEST; slot <= model.now; slot++)
        wanted[state_in(component, slot)] += slot < model.now ? SLOT_S : SLOT_S / 2;
    (void)snprintf(name, sizeof name, ",%s,", components[component]);
    for (const char *row = csv; (row = strstr(row, name)); row++) {
        char *rest = strchr(row + strlen(name), ',');
        outage += strtoll(rest + 1, &rest, 10);
        degraded += strtoll(rest + 1, &rest, 10);
        maintenance += strtoll(rest + 1, &rest, 10);
    }
    EXPECT("outage_seconds", outage, wanted[WF_IMPACT_PARTIAL] + wanted[WF_IMPACT_MAJOR]);
    EXPECT("degraded_seconds", degraded, wanted[WF_IMPACT_DEGRADED]);
    EXPECT("maintenance_seconds", maintenance, wanted[WF_IMPACT_MAINTENANCE]);
}

static void check_component(const char *front, int component)
{
    char heading[TEXT_SIZE];
    const char *words = wf_impact_words(state_in(component, model.now));

    (void)snprintf(heading, sizeof heading, "<h3 dir=auto>%s</h3>", components[component]);
    const char *shown = strchr(strstr(strstr(front, heading), "<span class=\"state"), '>') + 1;
    EXPECT(words, strncmp(shown, words, strlen(words)) == 0, true);
}

static bool lists_work(const json_t *entries, const struct work *w)
{
    static const char *const statuses[] = {"scheduled", "in_progress", "completed", "completed"};
    char name[TEXT_SIZE];

    (void)snprintf(name, sizeof name, "m%d", w->name);
    for (size_t i = 0; i < json_array_size(entries); i++) {
        const json_t *entry = json_array_get(entries, i);
        if (strcmp(text_of(entry, "name"), name) == 0 &&
            strcmp(text_of(entry, "status"), statuses[w->stage]) == 0 &&
            strncmp(text_of(entry, "scheduled_for"), at(w->starts), strlen("2012-07-31T16:18")) ==
                0 &&
            strncmp(text_of(entry, "scheduled_until"), at(w->ends), strlen("2012-07-31T16:18")) ==
                0)
            return true;
    }
    return false;
}

static void check_entries(const char *json)
{
    json_t *all = json_loads(json, 0, NULL);
    const json_t *entries = json_object_get(all, "scheduled_maintenances");
    size_t announced = 0, listed = json_array_size(entries), found = 0;

    for (const struct work *w = model.works; w < model.works + model.n_works; w++) {
        announced += w->announced;
        found += w->announced && lists_work(entries, w);
    }
    json_decref(all);
    EXPECT("the number of entries", listed, announced);
    EXPECT("the number of right entries", found, announced);
}

static void check_site(void)
{
    assert_int_equal(wf_state_site(rig.w.r, &facts, NULL), WF_OK);
    facts.now = facts.as_of = rig.w.now;
    struct wf_edition *e = wf_site_render(&facts);
    assert_non_null(e);
    for (int i = 0; i < COMPONENTS; i++) {
        check_totals(file_of(e, "/uptime.csv"), i);
        check_component(file_of(e, "/"), i);
    }
    check_entries(file_of(e, "/api/v2/scheduled-maintenances.json"));
    wf_edition_unref(e);
}

// --- a run ---

// Recent work and outages are changed most, so that their times overlap.
static const char *take_step(void)
{
    struct work *w =
        &model.works[model.n_works > 0 ? model.n_works - 1 - below(MIN(model.n_works, 3)) : 0];
    struct outage *o =
        &model.outages[model.n_outages > 0 ? model.n_outages - 1 - below(MIN(model.n_outages, 2))
                                           : 0];
    int choice = below(6);

    if (below(5) < 3) {
        static void (*const changes[])(struct work *) = {extend, move, move, end_or_cancel,
                                                         change_components};
        static const char *const names[] = {"extend", "move", "move", "end", "components"};
        bool books = choice == 5 || model.n_works == 0 || w->replaced;
        books ? book() : changes[choice](w);
        return books ? "book" : names[choice];
    }
    if (model.n_outages == 0 || (o->end != OPEN && choice < 3)) {
        choice == 0 ? add_past_outage() : begin_outage();
        return "new outage";
    }
    if (o->end != OPEN) {
        choice == 3 ? correct_states(o) : correct_times(o);
        return "correct outage";
    }
    choice < 2 ? change_states(o) : choice < 4 ? add_component(o) : resolve(o);
    return "post";
}

static void set_up(void)
{
    rig_open_in_memory();
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 3600));
    ok("ada", "create_service", "'service':{'name':'db','policy':'p'}");
    ok("ada", "create_routing_key", "'service':'db','secret_hash':%s", keys[1]);
    ok("ada", "create_provider",
       "'provider':{'name':'mail','channel':'CHANNEL_EMAIL','url':'smtp://"
       "m','sender':'s@s.example'}");
    ok("ada", "create_site",
       "'site':{'name':'s','url':'https://s.example','groups':[%s],'mail_provider':'mail'}",
       list(components, ALL));
    for (int i = 0; i <= COMPONENTS; i++)
        ok("ada", "create_subscriber", "'subscriber':{'address':'%d@x.example','groups':[%s]}", i,
           list(components, ALL & 1U << i));
}

// Alerts fire in the middle of a slot, each service's at its own time, and are resolved once they have paged.
static void run(unsigned seed, bool verbose)
{
    memset(&model, 0, sizeof model);
    model.random = model.seed = seed;
    set_up();
    for (; model.now < STEPS; model.now++) {
        int64_t second = second_of(model.now);
        until(second);
        follow_the_clock();
        expect_pages();
        const char *step = take_step();
        if (verbose)
            printf("slot %d: %s\n", model.now, step);
        expect_pages();
        for (int i = 0; i < SERVICES; i++) {
            until(second + 90 * (i + 1));
            if (!model.firing[i] && below(2))
                signal_alert(i, true);
        }
        expect_pages();
        until(second + SLOT_S / 2);
        check_messages();
        check_site();
        for (int i = 0; i < SERVICES; i++)
            if (model.paged[i])
                signal_alert(i, false);
    }
    rig_discard();
}

static void pages_page_csv_and_emails_agree_with_the_model(void **state)
{
    const char *only = getenv("WF_SEED");

    (void)state;
    if (only)
        run((unsigned)strtoul(only, NULL, 10), true);
    for (unsigned seed = 1; !only && seed <= SEEDS; seed++)
        run(seed, false);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(pages_page_csv_and_emails_agree_with_the_model),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
