// SPDX-License-Identifier: Apache-2.0
// The pager in a run with --pager. Each alert has a service of its own, and each of its steps a
// person of their own, so that no limit holds a page back.
#ifndef WF_TESTS_SIM_PAGER_H
#define WF_TESTS_SIM_PAGER_H

#include "base/limits/delivery.h"
#include "delivery/notify/courier.h"
#include "cluster/port/ask.h"
#include "sim.h"
#include "watchfire/v1/log.pb-c.h"

enum { ALERTS = 6, STEPS = 3, PEOPLE = ALERTS * STEPS };

// An attempt.
struct wf_trip {
    // By the record.
    char node[16];
    bool sent, doubted, denied; // the provider has it, may have it, does not have it
    // By the network and the receiver.
    struct life *from; // NULL: no request was made
    bool labelled, arrived, called_off;
    bool update; // it belongs to posts.c
    uint64_t ends;
    struct wf_dispatch_end end;
    wf_trip_fn *done;
    void *ctx;
};

// In these two, due is the cluster's time at which something has to happen; 0: nothing has.
struct sim_page {
    char key[32], contact[24];
    wf_unix_ms due;
    bool failed; // its last attempt has
    unsigned n;
    struct wf_trip attempts[WF_ATTEMPTS_MAX];
};

struct sim_alert {
    char id[16]; // "": it is not on the record
    unsigned wait_s, step;
    wf_unix_ms due;
    bool acknowledged;
    uint64_t fires, answered; // when its source sends it, and somebody acknowledges it, ns
};

struct sim_pager {
    struct sim_alert alerts[ALERTS];
    struct sim_page pages[2 * PEOPLE]; // for alerts, and then for the contacts' codes
    int migrated_to;                   // the schema of the last migration, or 0
    // pager.c
    unsigned stage, asked; // of the setup, and its commands under way
    bool lost;             // one of them was
    bool probing;
    unsigned probes;
    uint64_t probed_term, probe_at, busy_at;
    wf_unix_ms probed_due;
};

// Requests that set the pager up, and an alert.
#define SIM_KEY "'%uQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define SIM_PROVIDER                                                                               \
    "'create_provider':{'provider':{'name':'h%u','channel':'CHANNEL_WEBHOOK','url':'https://h'}}"
#define SIM_PERSON "'grant_role':{'name':'p%u','kind':'ACTOR_KIND_USER','role':'ROLE_%s'}"
#define SIM_CONTACT                                                                                \
    "'create_contact':{'code':123456,'request':{'contact':{'user':'p%u',"                          \
    "'channel':'CHANNEL_WEBHOOK','address':'p%u','no_updates':true}}}"
#define SIM_VERIFY "'verify_contact':{'contact_id':'%s','code':'123456'}"
#define SIM_POLICY                                                                                 \
    "{'policy':{'name':'s%u','steps':[{'users':['p%u'],'wait':'%us'},"                             \
    "{'users':['p%u'],'wait':'%us'},{'users':['p%u'],'wait':'86400s'}]}}"
#define SIM_SERVICE     "'create_service':{'service':{'name':'s%u','policy':'s%u'}}"
#define SIM_ROUTING_KEY "'create_routing_key':{'service':'s%u','secret_hash':" SIM_KEY "}"
#define SIM_INTAKE      "'intake':{'key_hash':" SIM_KEY ",'items':[{'action':1,'signal':{'key':'k'}}]}"

// pager.c
// Proposes a command, as the admin or as the node. The request is JSON with ' for ".
void sim_propose(struct life *l, bool admin, wf_propose_cb cb, const char *request, ...)
    __attribute__((format(printf, 4, 5)));
enum { SIM_COMMAND_MAX = 400 };
struct wf_bytes sim_command(struct life *l, bool admin, const char *body,
                            uint8_t packed[SIM_COMMAND_MAX]); // only packs it
void sim_record_members(struct life *l);
void sim_pager_start(struct sim *s);
bool sim_pager_busy(const struct sim *s); // the run has to go on

// sender.c
void sim_port_take(void *life, struct wf_ask *ask);        // for a hub
struct wf_state_reader *sim_thread_reader(struct life *l); // a new one; NULL: the life ends
void sim_sender_start(struct life *l);
void sim_sender_applied(struct life *l);
void sim_sender_close(struct life *l); // its node has stopped

// pages.c
void sim_pages_event(struct sim *s, const Wf__Event *e);
// Returns the attempt that allows this request; NULL after a failure.
struct wf_trip *sim_pages_intent(struct life *l, const char *body);
wf_unix_ms sim_pages_due(const struct sim_pager *p); // the earliest; INT64_MAX: all is over
void sim_pages_check_end(struct sim *s);

#endif
