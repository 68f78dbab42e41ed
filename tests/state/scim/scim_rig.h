// SPDX-License-Identifier: Apache-2.0
// The paging rig with an identity provider. Its group "ops" gives the responder role and the team "sre", and "leads"
// gives the admin role.
#ifndef WF_TESTS_STATE_SCIM_RIG_H
#define WF_TESTS_STATE_SCIM_RIG_H

#include "paging_rig.h"

#include <stdio.h>

#include "state/core/actors.h"
#include "state/self_monitoring/owners.h"

#define HASH  "'%04dAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define TOKEN "'token_hash':" KEY
#define OIDC  "'issuer':'https://id.example','client_id':'c','suffix':'@example.org'"
#define MAPPING                                                                                    \
    ",'group_roles':[{'group':'ops','role':'ROLE_RESPONDER'},{'group':'leads','role':'ROLE_ADMIN'" \
    "}],"                                                                                          \
    "'group_teams':[{'group':'ops','team':'sre'}]"
#define NO_CLAIM "'sent':{'groups_claim':'GROUPS_CLAIM_MISSING'}"
#define IN_LEADS                                                                                   \
    "'group_role':'ROLE_ADMIN','groups':['leads'],'sent':{'groups_claim':'GROUPS_CLAIM_SENT'}"
#define REFRESH              "'refresh_token':{'parts':['AQID']}"
#define IS(actual, expected) assert_string_equal(actual, expected)

enum { OPS = 100, LEADS = 101, HOUR = 3600 };

static int secrets;

static inline int number(const char *sql, const char *text)
{
    return (int)wf_db_int(&rig.w.s->db, 0, sql, "s", text);
}

static inline const char *text_of(const char *sql, const char *parameter)
{
    static char text[300];
    sqlite3_stmt *q = wf_db_query(&rig.w.s->db, sql, "s", parameter);

    (void)snprintf(text, sizeof text, "%s", wf_db_next(&rig.w.s->db, q) ? wf_db_text(q, 0) : "");
    wf_db_done(q);
    return text;
}

#define role_of(user)  number("SELECT role FROM users WHERE name = ?", user)
#define email_of(user) text_of("SELECT email FROM login_emails WHERE user = ?", user)
#define user_of(id)    text_of("SELECT user FROM scim_links WHERE id = CAST(? AS INTEGER)", #id)
#define in_team(user)  number("SELECT 1 FROM named WHERE user = ? AND thing = 'sre'", user)

static inline bool is_deactivated(const char *user)
{
    return wf_user_is_deactivated(&rig.w.s->db, user);
}

static inline int send_user(int id, const char *email, bool active, const char *more)
{
    bool create =
        !wf_db_int(&rig.w.s->db, 0, "SELECT 1 FROM scim_resources WHERE id = ?", "i", (int64_t)id);

    return ask(NULL, "scim",
               TOKEN ",'id':%d,'create':%s,'user':{'user_name':'%d "
                     "%s','emails':['%s'],'json':'{}','active':%s%s}",
               id, create ? "true" : "false", id, email, email, active ? "true" : "false", more);
}

#define user(id, email, active) assert_int_equal(send_user(id, email, active, ""), WF_OK)

static inline void group(int id, const char *name, const char *members)
{
    bool create =
        !wf_db_int(&rig.w.s->db, 0, "SELECT 1 FROM scim_resources WHERE id = ?", "i", (int64_t)id);

    ok(NULL, "scim", TOKEN ",'id':%d,'create':%s,'group':{'display_name':'%s'%s}", id,
       create ? "true" : "false", name, members);
}

static inline const Wf__GetOidcResponse *settings(void)
{
    Wf__GetOidcRequest request = WF__GET_OIDC_REQUEST__INIT;

    return query(&rig.w, &request.base);
}

// Returns the new session's number, or 0.
static inline int sign_on(int account, const char *name, const char *more)
{
    return ask(NULL, "oidc_session",
               "'secret_hash':" HASH ",'subject_hash':" HASH
               ",'browser':'Edge','revision':%d,'user':'%s',%s",
               ++secrets, account, (int)settings()->oidc->revision, name, more) == WF_OK
               ? (int)rig.w.s->meta.tokens
               : 0;
}

static inline bool works(int token)
{
    rig.w.token = (uint64_t)token;
    return ask("-", "revoke_token", "'id':'none'") == WF_NOT_FOUND;
}

static inline int open_with_scim(void **state)
{
    rig_open(state);
    ok("ada", "create_team", "'team':{'name':'sre'}");
    ok("ada", "set_oidc", "'oidc':{" OIDC MAPPING "}");
    ok("ada", "create_scim_token", "'secret_hash':" KEY);
    return 0;
}

static inline bool has_alert(const char *key)
{
    return wf_owners_find(&rig.w.s->db, key) != 0;
}

static inline int close_with_messages(void **state)
{
    (void)state;
    while (next_message())
        continue;
    rig_discard();
    return 0;
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, open_with_scim, close_with_messages)

#endif
