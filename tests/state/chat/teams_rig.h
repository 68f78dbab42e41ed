// SPDX-License-Identifier: Apache-2.0
// A Teams bot for paging_rig.h. It is in the team "Ops" (19:ops), which has the channels "Alerts" (19:alerts) and
// "Incidents" (19:inc). A user's member ID is "29:" and their name. slack_rig.h's `fault` applies here too.
#ifndef WF_TESTS_STATE_CHAT_TEAMS_RIG_H
#define WF_TESTS_STATE_CHAT_TEAMS_RIG_H

#include <stdio.h>
#include <string.h>

#include "state/chat/slack_rig.h"

#define TEAMS_IDS                                                                                  \
    "'tenant_id':'00001111-aaaa-2222-bbbb-3333cccc4444',"                                          \
    "'client_id':'55556666-aaaa-2222-bbbb-3333cccc4444'"
#define TEAM(id, name)          "{'kind':1,'id':'" id "','name':'" name "'}"
#define CHANNEL(id, name, team) "{'kind':2,'id':'" id "','name':'" name "','team':'" team "'}"
#define OPS                                                                                        \
    TEAM("19:ops", "Ops")                                                                          \
    "," CHANNEL("19:alerts", "Alerts", "19:ops") "," CHANNEL("19:inc", "Incidents", "19:ops")

// The first message of INC-n's thread has the ID n. Other messages have "m" and their page's number.
static inline const char *teams_outcome(const char *node, const char *provider)
{
    static char sent[128];
    const char *line = rig.sending->line, *creates = strstr(line, " create INC-");
    const char *address = strchr(line, ' ') + 1;

    if (strcmp(provider, "bot") != 0)
        return slack_outcome(node, provider);
    if (fault.passage && strstr(line, fault.passage))
        return fault.outcome;
    if (creates)
        (void)snprintf(sent, sizeof sent, "SENT','message':'%.*s;messageid=%c",
                       (int)(creates - address), address, creates[strlen(" create INC-")]);
    else
        (void)snprintf(sent, sizeof sent, "SENT','message':'m%u", rig.sending->page);
    return sent;
}

static inline void report_places(const char *places)
{
    ok(NULL, "chat_places", "'provider':'bot','places':[%s]", places);
}

// more: further fields of the provider.
static inline void connect_teams(const char *more)
{
    fault.passage = NULL;
    ok("ada", "create_provider",
       "'provider':{'name':'bot','channel':'CHANNEL_TEAMS_BOT'," TEAMS_IDS "%s}", more);
    rig.outcome = teams_outcome;
    report_places(OPS);
}

static inline void match_in_teams(const char *user)
{
    ok("ada", "set_login_email", "'user':'%s','email':'%s@example.org'", user, user);
    ok(NULL, "chat_members",
       "'provider':'bot','members':[{'id':'29:%s','full':true,'email':'%s@example.org'}]", user,
       user);
}

static inline void add_teams_contact(const char *user)
{
    match_in_teams(user);
    ok(user, "create_contact",
       "'code':123456,'request':{'contact':{'channel':'CHANNEL_TEAMS_BOT'}}");
}

static inline int type_in(const char *conversation, const char *user, const char *text)
{
    static unsigned id;

    return ask(NULL, "chat",
               "'provider':'bot','member':'29:%s','id':'%u','channel_id':'%s','text':'%s'", user,
               ++id, conversation, text);
}

#endif
