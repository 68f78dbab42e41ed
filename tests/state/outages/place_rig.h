// SPDX-License-Identifier: Apache-2.0
// Alerts with places, and a log of all messages, for the tests of places, place holds and maintenance as a cause.
#ifndef WF_TESTS_STATE_PLACE_RIG_H
#define WF_TESTS_STATE_PLACE_RIG_H

#include "outage_rig.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "state/core/machine.h"

#define CASE(name) static void name([[maybe_unused]] void **state)
#define EU         "region=eu"
#define US         "region=us"
#define NEVER      (-1)

static GPtrArray *heard;
static ProtobufCMessage *response;

static inline void hear(void)
{
    for (const struct message *m; (m = next_message());)
        g_ptr_array_add(heard, g_strdup(m->line));
}

static inline int place_rig_open(void **state)
{
    heard = g_ptr_array_new_with_free_func(g_free);
    return rig_open(state);
}

static inline int place_rig_open_at_schema_9(void **state)
{
    world_schema = WF_SCHEMA_9;
    int rc = place_rig_open(state);
    world_schema = WF_SCHEMA_VERSION;
    return rc;
}

static inline int place_rig_close(void **state)
{
    hear();
    g_clear_pointer(&heard, g_ptr_array_unref);
    if (response)
        protobuf_c_message_free_unpacked(g_steal_pointer(&response), NULL);
    return rig_close(state);
}

#define PLACE_TEST(name) cmocka_unit_test_setup_teardown(name, place_rig_open, place_rig_close)
#define UPGRADE_TEST(name)                                                                         \
    cmocka_unit_test_setup_teardown(name, place_rig_open_at_schema_9, place_rig_close)

// Returns the last command's response. It lasts until the next call.
static inline void *response_of(const ProtobufCMessageDescriptor *type)
{
    if (response)
        protobuf_c_message_free_unpacked(response, NULL);
    return response = protobuf_c_message_unpack(type, NULL, rig.w.result->response.len,
                                                rig.w.result->response.data);
}

// Returns the time of the user's message number n, from 0 on, with that passage; or NEVER.
static inline int64_t nth_told(const char *user, const char *passage, unsigned n)
{
    g_autofree char *to = g_strdup_printf(" %s NTFY ", user);

    hear();
    for (unsigned i = 0; i < heard->len; i++) {
        g_autofree char *line = g_strconcat(heard->pdata[i], "$", NULL);
        if (strstr(line, to) && strstr(line, passage) && n-- == 0)
            return strtoll(line, NULL, 10);
    }
    return NEVER;
}

static inline int64_t told(const char *user, const char *passage)
{
    return nth_told(user, passage, 0);
}

// Returns when the alert first paged the user by itself, or NEVER.
static inline int64_t paged(const char *user, int number)
{
    g_autofree char *page = g_strdup_printf("NTFY ALT-%d$", number);

    return told(user, page);
}

static inline void forget_messages(void)
{
    hear();
    g_ptr_array_set_size(heard, 0);
}

static inline int last_alert(void)
{
    return (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM alerts", "");
}

// labels: "env=prod region=eu". Returns the number of the newest alert.
static inline int raise_at(const char *service, const char *key, const char *labels)
{
    g_auto(GStrv) all = g_strsplit(labels, " ", 0);
    g_autoptr(GString) json = g_string_new(",'labels':[");

    for (size_t i = 0; all[i]; i++) {
        char *value = all[i];
        const char *name = strsep(&value, "=");
        g_string_append_printf(json, "%s{'name':'%s','value':'%s'}", i > 0 ? "," : "", name, value);
    }
    raise_with(service, key, "CRITICAL", g_string_append_c(json, ']')->str);
    return last_alert();
}

// The rig's contact methods take no quiet messages otherwise.
static inline void with_notices(void)
{
    for (int64_t id = 0;
         (id = wf_db_int(&rig.w.s->db, 0, "SELECT min(id) FROM contacts WHERE id > ?", "i", id));)
        ok("ada", "update_contact",
           "'contact':{'id':'con-%d','no_updates':false},'update_mask':'noUpdates'", (int)id);
    rig.shows_symptom_news = true;
}

static inline void act_in_incident(const char *commander)
{
    ok(commander, "add_note", "'incident_id':'INC-1','text':'Still on it'");
}

// The commander writes a note every 20 minutes.
static inline void commanded_until(const char *commander, int64_t s)
{
    for (int64_t at = (rig.w.now - rig.began) / 1000 + 1200; at < s; at += 1200) {
        until(at);
        act_in_incident(commander);
    }
    until(s);
}

static inline int64_t simulated_in(const char *service, const char *region)
{
    Wf__SimulateAlertRequest q = WF__SIMULATE_ALERT_REQUEST__INIT;
    Wf__Signal signal = WF__SIGNAL__INIT;
    Wf__Label label = WF__LABEL__INIT;
    Google__Protobuf__Timestamp at;

    label.name = "region";
    label.value = region;
    signal.labels = (Wf__Label *[]){&label};
    signal.n_labels = 1;
    wf_timestamp_init(q.at = &at, rig.w.now);
    q.service = service;
    q.signal = &signal;
    const Wf__SimulateAlertResponse *r = query(&rig.w, &q.base);
    return seconds_of(r->people[0]->paged_at);
}

static inline const Wf__GetOutageResponse *outage_of(const char *id)
{
    Wf__GetOutageRequest q = WF__GET_OUTAGE_REQUEST__INIT;

    *(g_str_has_prefix(id, "INC-") ? &q.incident_id : &q.alert_id) = id;
    return query(&rig.w, &q.base);
}

#endif
