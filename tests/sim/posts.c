// SPDX-License-Identifier: Apache-2.0
// An incident during a second outage. Sitreps and status updates are posted at any node, and the incident may be
// resolved wherever there is a quorum. A webhook receives them. After the heal:
//
// - Each accepted post is in the log once, and a refused post is neither there nor at the receiver.
// - The receiver has each post that is not superseded, and at most one copy of it without a label.
// - The receiver's last sitrep or resolution, and its last status update, are the current ones.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "dark.h"

#define TITLE  "Posts without a quorum"
#define MARKER "marker"

enum { POSTS = 40, MESSAGES = 1024, RESOLUTION = POSTS + 1 };

struct sim_posts {
    char incident[24];
    struct post {
        bool accepted, refused, superseded;
        unsigned logged, arrived, unlabelled;
    } posts[RESOLUTION + 1]; // from 1 on; even numbers are status updates
    struct update {
        struct wf_trip trip; // first
        int post;
        bool repeat;
    } messages[MESSAGES];
    int n_posts, n_messages;
    int current[2], received[2]; // by a post's number modulo 2
};

static int post_in(const char *text)
{
    const char *marker = strstr(text, MARKER);

    return marker ? (int)strtol(marker + strlen(MARKER), NULL, 10) : 0;
}

static void ignore(void *life, const struct wf_err *err, uint64_t index, struct wf_bytes result)
{
    (void)life, (void)err, (void)index, (void)result;
}

void sim_posts_begin(struct life *leader)
{
    if (!(leader->sim->posts = calloc(1, sizeof(struct sim_posts))))
        abort();
    sim_propose(leader, true, ignore,
                "'create_webhook':{'webhook':{'name':'w','url':'https://w.example','events':"
                "['incident.sitrep','incident.status_posted','incident.resolved']}}");
    sim_propose(leader, true, ignore, "'declare_incident':{'title':'" TITLE "'}");
}

void sim_posts_act(struct sim *s)
{
    struct sim_posts *p = s->posts;
    struct life *l = s->servers[sim_random(s, 0, s->n_servers - 1)].life;
    uint8_t packed[SIM_COMMAND_MAX];
    char json[SIM_COMMAND_MAX];

    if (!l || l->fatal || l->server->paused_until > s->now || p->n_posts == POSTS)
        return;
    int n = ++p->n_posts;
    snprintf(json, sizeof json,
             n % 2 ? "'post_sitrep':{'incident_id':'%s','what_is_broken':'" MARKER "%d',"
                     "'impact':'i','being_done':'d','who':'w'}"
                   : "'post_status':{'request':{'incident_id':'%s','kind':3,'body':'" MARKER
                     "%d'}}",
             p->incident, n);
    if (sim_lifeboat_cut_off(l)) {
        p->posts[n].accepted = sim_lifeboat_take(l, sim_command(l, true, json, packed));
        p->posts[n].refused = !p->posts[n].accepted;
        sim_trace(s, "%s %s post %d", l->server->name, p->posts[n].accepted ? "ACCEPTS" : "REFUSES",
                  n);
    } else if (sim_chance(s, 100)) {
        sim_propose(l, true, ignore, "'change_incident_state':{'incident_id':'%s','to':4}",
                    p->incident);
    } else {
        sim_propose(l, true, ignore, "%s", json);
    }
}

void sim_posts_event(struct sim *s, const Wf__Event *e)
{
    struct sim_posts *p = s->posts;
    int n = e->what_case == WF__EVENT__WHAT_STATE_CHANGED ? RESOLUTION : post_in(e->text);

    if (e->what_case == WF__EVENT__WHAT_DECLARED && strcmp(e->declared->title, TITLE) == 0)
        snprintf(p->incident, sizeof p->incident, "%s", e->incident_id);
    if (n == 0 || strcmp(e->incident_id, p->incident) != 0)
        return;
    struct post *post = &p->posts[n];
    post->logged++;
    post->superseded = e->no_quorum && e->no_quorum->superseded;
    sim_trace(s, "post %d is LOGGED%s", n, post->superseded ? " as superseded" : "");
    if (post->accepted != (e->no_quorum != NULL))
        sim_fail(s, "post %d has the wrong mark", n);
    if (!post->superseded && p->current[n % 2] == RESOLUTION)
        sim_fail(s, "sitrep %d counts after the resolution", n);
    if (!post->superseded)
        p->current[n % 2] = n;
}

struct wf_trip *sim_posts_trip(struct life *l, const char *body)
{
    struct sim_posts *p = l->sim->posts;

    if (p->n_messages == MESSAGES) {
        sim_fail(l->sim, "more than %d updates were sent", MESSAGES);
        return NULL;
    }
    struct update *m = &p->messages[p->n_messages++];
    m->post = strstr(body, "incident.resolved") ? RESOLUTION : post_in(body);
    m->repeat = strstr(body, "\"repeat\"") != NULL;
    m->trip.update = true;
    snprintf(m->trip.node, sizeof m->trip.node, "%s", l->server->name);
    return &m->trip;
}

void sim_posts_arrives(const struct wf_trip *t)
{
    const struct update *m = (const void *)t;
    struct sim *s = t->from->sim;
    struct post *post = &s->posts->posts[m->post];

    sim_trace(s, "post %d ARRIVES from %s%s", m->post, t->node, m->repeat ? ", labelled" : "");
    post->arrived++;
    s->posts->received[m->post % 2] = m->post;
    if (!m->repeat && ++post->unlabelled > 1)
        sim_fail(s, "%s repeats post %d without a label", t->node, m->post);
}

void sim_posts_check(struct sim *s)
{
    const struct sim_posts *p = s->posts;

    if (!*p->incident)
        sim_fail(s, "the incident for posts was not declared");
    for (int n = 1; n <= RESOLUTION; n++) {
        const struct post *post = &p->posts[n];
        if (post->accepted && post->logged != 1)
            sim_fail(s, "post %d was accepted, and is in the log %u times", n, post->logged);
        if (post->refused && post->logged + post->arrived > 0)
            sim_fail(s, "post %d was refused, and is logged or sent", n);
        if (post->logged && !post->superseded && !post->arrived)
            sim_fail(s, "post %d has not reached the webhook", n);
    }
    for (int i = 0; i < 2; i++)
        if (p->current[i] != 0 && p->received[i] != p->current[i])
            sim_fail(s, "the webhook ends at post %d instead of %d", p->received[i], p->current[i]);
}
