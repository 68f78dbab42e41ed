// SPDX-License-Identifier: Apache-2.0
// A service with a primary pager, whose part the test plays.
#ifndef WF_TESTS_PRIMARY_RIG_H
#define WF_TESTS_PRIMARY_RIG_H

#include <stdio.h>
#include <string.h>

#include "domain/pager/forward_key.h"
#include "../outbound/next_job.h"
#include "paging_rig.h"
#include "proto/time.h"
#include "state/backup_pager/link.h"

#define SECRET_HASH      "'dcj9BK2Rauw+PVy3akUrEWs9TQkSoKSF6fuOPSQOIQw='" // of the bytes AQEB
#define ACCEPT           "'ok':true"
#define STATE(n, wanted) assert_int_equal(alert(n)->state, WF__ALERT_STATE__##wanted)
#define REASON(wanted)   assert_int_equal(last_reason(), WF__TAKEOVER_REASON__##wanted)

static inline void set_up_as(const char *admin, bool forward)
{
    contact("sam", "NTFY", AFTER(0));
    steps(STEP("sam", 3600));
    ok(admin, "create_primary_pager",
       "'primary_pager':{'name':'pd','type':1,'services':['web'],'forward':%s}",
       forward ? "true" : "false");
    ok(admin, "set_primary_pager_secret", "'name':'pd','sealed':'AQEB'");
    ok(admin, "set_primary_pager_secret", "'name':'pd','service':'web','sealed':'AgIC'");
}

static inline void forwarding(void)
{
    set_up_as("ada", true);
}

static inline void following(void)
{
    set_up_as("ada", false);
}

// Gives each request that is due this result, and asserts their actions: T, A or R.
static inline void sends(const char *wanted, const char *result)
{
    WF_SCOPED_BUF(actions, 64);
    struct wf_outbound_job job;
    char lane[WF_LANE_SIZE] = "";

    while (outbound_next_lane(rig.w.r, lane))
        while (outbound_next_job(rig.w.r, lane, rig.w.now, &job)) {
            const struct wf_primary_job *request = wf_primary_read_job(rig.w.r, &job);
            assert_int_equal(request->sealed.len, 3);
            wf_buf_putc(&actions, "TAR"[request->action - WF__PAGER_ACTION__FORWARD_TRIGGER]);
            ok(NULL, "outbound_result", "'id':%d,'attempts':%u,%s", (int)job.row.id,
               job.row.attempts, result);
        }
    assert_string_equal(wf_buf_text(&actions), wanted);
}

static inline const char *key_of(int number)
{
    static char key[64];
    struct wf_arena a;

    wf_arena_init_sure(&a);
    snprintf(key, sizeof key, "%s",
             wf_forward_key(&a, number, wf_timestamp_ms(alert(number)->triggered_at)));
    wf_arena_free(&a);
    return key;
}

static inline void webhook_of(const char *service, const char *action, const char *key,
                              int created_s, int at_s)
{
    ok(NULL, "primary_event",
       "'name':'pd','secret_hash':" SECRET_HASH ",'action':'PRIMARY_ACTION_%s','key':'%s',"
       "'service':'%s','title':'Same','created_ms':%lld,'at_ms':%lld",
       action, key, service, rig.began + created_s * 1000LL, rig.began + at_s * 1000LL);
}
#define WEBHOOK(...) webhook_of("Web", __VA_ARGS__)

static inline int last_reason(void)
{
    Wf__ListTakeoversRequest q = WF__LIST_TAKEOVERS_REQUEST__INIT;
    const Wf__ListTakeoversResponse *r = query(&rig.w, &q.base);

    return r->n_takeovers > 0 ? (int)r->takeovers[0]->reason : 0;
}

static inline void fire_as(const char *key, const char *severity)
{
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_TRIGGER','signal':{'key':'%s',"
       "'summary':'Same','severity':'ALERT_SEVERITY_%s'}}]",
       key, severity);
}

struct incident {
    const char *id, *title, *service, *key;
    int created_s;
};

static inline void report(const char *action, struct incident i)
{
    ok(NULL, "primary_event",
       "'name':'pd','secret_hash':" SECRET_HASH ",'action':'PRIMARY_ACTION_%s','incident_id':'%s',"
       "'title':'%s','service':'%s','service_id':'P1','key':'%s','created_ms':%lld,'at_ms':%lld",
       action, i.id, i.title ? i.title : "Same", i.service ? i.service : "Web", i.key ? i.key : "",
       rig.began + i.created_s * 1000LL, (long long)rig.w.now);
}
#define REPORT(action, ...) report(action, (struct incident){.id = __VA_ARGS__})

#endif
