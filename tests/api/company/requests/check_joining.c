// SPDX-License-Identifier: Apache-2.0
// Nobody goes on being asked to join an incident in which they have worked since the request.
#include "proto/fields.h"
#include "requests.h"

static GHashTable *worked; // by "INCIDENT USER": when they last did

void joining_open(void)
{
    worked = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
}

void joining_close(void)
{
    g_hash_table_unref(worked);
}

void joining_note_call(const char *user, const ProtobufCMessage *request)
{
    const char *incident = wf_field_text(request, "incident_id");

    if (*incident && request->descriptor != &wf__decline_role_request__descriptor)
        g_hash_table_insert(worked, g_strdup_printf("%s %s", incident, user),
                            g_memdup2(&seen.now, sizeof seen.now));
}

void joining_see_alert(const Wf__Alert *m)
{
    if (m->kind != WF__ALERT_KIND__RESPONDER_REQUEST || m->resolved_at)
        return;
    EACH (p, m, people) {
        g_autofree char *key = g_strdup_printf("%s %s", m->incident_id, p->user);
        const int64_t *at = g_hash_table_lookup(worked, key);
        int64_t asked = MAX(time_of(p->paged_at), p->answered_at ? time_of(p->answered_at) : 0);
        if (p->paged_at && at && *at > asked && *at < seen.now && !p->relieved &&
            (!p->answer || p->answer == WF__ANSWER__SNOOZE))
            answers_violate("J/asked-while-working", key);
    }
}
