// SPDX-License-Identifier: Apache-2.0
// Draws the stories of shifts.h. r0 is a rotation, r1 follows it, and r2 has its own rotation.
#include <string.h>

#include "../generator.h"
#include "shifts.h"

const char *const shift_users[SHIFT_USERS] = {"ricardo", "bo", "cy", "di", "ed", "fay"};

enum { EVENTS = 40 };

// In a row, %u is a user other than the admin, %i their number, %v another user, %l a list of users, %k a digit, %n a
// new number, and <a|b> a choice. A semicolon separates commands.
// clang-format off
#define ADMIN(method) "ricardo calls " method " "
#define SCHEDULE      " calls ScheduleService/"
#define EDIT          "ricardo" SCHEDULE "UpdateSchedule "
#define OVERRIDE      "ricardo" SCHEDULE "CreateOverride "
#define WHEN          "'startsAt':'$from%k','endsAt':'$to%k'"
#define ACCEPT        ";$asked" SCHEDULE "AcceptShift {'id':'$offer'}"
#define NOW           "<|||,'immediately':true>"
#define LAYERS(users)                                                                              \
    "'layers':[{'users':['" users "'],'unit':'TURN_UNIT_DAY','length':<2|2|2|7>,"                  \
    "'firstHandover':'2027-02-20T09:00'<|||||,'hours':[{'starts':'09:00','ends':'20:00'}]>}]"
#define CREATE(name, fields)                                                                       \
    "ricardo" SCHEDULE "CreateSchedule {'schedule':{'name':'" name "','displayName':'" name        \
    "','timeZone':'UTC','notices':<true|true|false><|,'ownerTeam':'u'|,'manager':'%v'>," fields "}}"
#define FOLLOWER CREATE("r1", "'follows':'$r0','turnsAhead':1")
#define APPLY(n, changes)                                                                          \
    ADMIN("ConfigService/StageChanges") "{'name':'s%n','changes':[" changes "]};"                  \
    ADMIN("ConfigService/ApplyChanges") "{'name':'s%n','staged':" #n "}"
#define CONTACT(channel, address)                                                                  \
    "%u calls ContactService/CreateContact {'contact':{'channel':'CHANNEL_" channel                \
    "','address':'" address "'}};%u calls ContactService/VerifyContact {'contactId':'$contact',"   \
    "'code':'$code'}"
#define PROVIDERS                                                                                  \
    ADMIN("ProviderService/CreateProvider") "{'provider':{'name':'push','channel':'CHANNEL_NTFY'}};" \
    ADMIN("ProviderService/CreateProvider") "{'provider':{'name':'slack','channel':'CHANNEL_SLACK'}};" \
    ADMIN("ProviderService/SetProviderSecret") "{'name':'slack','secret':'token'}"
#define RESPONDER ADMIN("AccessService/GrantRole") "{'name':'%u','role':'ROLE_RESPONDER'}"
#define TEAM      ADMIN("TeamService/CreateTeam") "{'team':{'name':'u','manager':'%u','members':['%l']}}"
#define CONTACTS CONTACT("NTFY", "phone-of-%u") ";" CONTACT("SLACK", "U0000000%i")

// Each seed turns on some of the groups.
static const struct {
    char group;
    int weight;
    const char *text;
} rows[] = {
    {'*', 6, "time passes <40|700|3700|3700|90000>"},
    {'*', 1, "push becomes <refusing|working>"},
    {'*', 1, ADMIN("ProviderService/UpdateProvider") "{'provider':{'name':'push','disabled':<true|false>},'updateMask':'disabled'}"},
    // The identity provider.
    {'I', 4, "okta deactivates <%u|$user%k>"},
    {'I', 2, "okta activates <%u|$gone>"},
    {'I', 1, "okta deletes %u"},
    {'I', 2, "okta deactivates %u;" ADMIN("AccountService/ConfirmDeactivations") "{'users':['$gone']}"},
    {'I', 1, ADMIN("AccountService/ReactivateUsers") "{'users':['$gone']}"},
    {'I', 2, ADMIN("AccountService/RestoreUser") "{'name':'$removed'}"},
    // Offboarding and roles.
    {'O', 3, ADMIN("AccessService/RevokeRole") "{'name':'<%u|$user%k>'<|,'successor':'%v'|,'successor':'%v'>}"},
    {'O', 1, ADMIN("AccessService/GrantRole") "{'name':'%u','role':'ROLE_VIEWER'<|,'successor':'%v'>}"},
    {'O', 2, ADMIN("AccessService/GrantRole") "{'name':'%u','role':'ROLE_RESPONDER','returning':true};" CONTACTS},
    {'O', 3, ADMIN("AccountService/RestoreUser") "{'name':'$removed'}"},
    // Rotations.
    {'R', 5, EDIT "{'schedule':{'name':'$r<0|0|2>'," LAYERS("%l") "},'updateMask':'layers'" NOW "}"},
    {'R', 1, EDIT "{'schedule':{'name':'$r0'," LAYERS("bo','cy','di','ed") "},'advanceLayer':1,'updateMask':'layers'}"},
    {'R', 1, EDIT "{'schedule':{'name':'$r1','turnsAhead':<1|2|-1>},'updateMask':'turnsAhead'" NOW "}"},
    {'R', 1, "ricardo" SCHEDULE "RenameSchedule {'name':'$r<0|1>','newName':'n%n'}"},
    {'R', 1, "ricardo" SCHEDULE "DeleteSchedule {'name':'$r<0|1|1|2>'}"},
    {'R', 1, APPLY(2, "{'config':{'action':'CONFIG_ACTION_UPDATED','schedule':{'name':'$r0','displayName':'r0','timeZone':'UTC'," LAYERS("%l") "}}" NOW "},"
                      "{'config':{'action':'CONFIG_ACTION_UPDATED','user':{'name':'%u','role':'ROLE_<RESPONDER|VIEWER>'}}}")},
    // Cover, swaps and overrides.
    {'C', 3, "$user%k" SCHEDULE "OfferShift {'schedule':'$r0'," WHEN "<|,'to':'%u'>}<|" ACCEPT "|" ACCEPT ">"},
    {'C', 4, "$user<0|1>" SCHEDULE "OfferShift {'schedule':'$r0','startsAt':'$from0','endsAt':'$to1','to':'$user3',"
             "'inReturn':{'startsAt':'$from3','endsAt':'$to3'}}" ACCEPT},
    {'C', 1, "$user%k" SCHEDULE "OfferShift {'schedule':'$r0'," WHEN "};$asked" SCHEDULE "DeclineShift {'id':'$offer'}"},
    {'C', 1, "$asked" SCHEDULE "AcceptShift {'id':'$offer'}"},
    {'C', 1, "%u" SCHEDULE "RequestTimeOff {'startsAt':'@<600|90000>','endsAt':'@<200000|900000>'}"},
    {'C', 1, ADMIN("AvailabilityService/DeleteTimeOff") "{'id':'$off'}"},
    {'C', 3, OVERRIDE "{'override':{'schedule':'$r0'," WHEN ",'user':'%u','insteadOf':'$user%k'}}"},
    {'C', 2, OVERRIDE "{'override':{'schedule':'$r<0|1>','endsAt':'$to%k','user':'%u'},'replace':true}"},
    {'C', 1, OVERRIDE "{'override':{'schedule':'$r<0|1>','endsAt':'@<7200|300000>','<user|insteadOf>':'%u'}}"},
    {'C', 3, "<ricardo|ricardo|%u>" SCHEDULE "DeleteOverride {'id':'$override%k'}"},
    {'C', 2, "%u" SCHEDULE "TakePager {'schedule':'$r<0|1>','endsAt':'@<3600|300000>'}"},
};
// clang-format on

// Returns some users in some order, for a JSON list.
static const char *some_list(void)
{
    const char *list = "";
    int first = below(3) ? 0 : below(SHIFT_USERS - 1);

    for (int i = 0; i < SHIFT_USERS - 1; i++)
        if (below(4) || (i == SHIFT_USERS - 2 && !*list))
            list = drawn_text("%s%s%s", list, *list ? "','" : "",
                              shift_users[1 + (first + i) % (SHIFT_USERS - 1)]);
    return list;
}

static void tell_row_about(const char *text, int user)
{
    g_autoptr(GString) s = g_string_new(text);
    int other = 1 + (user + below(SHIFT_USERS - 2)) % (SHIFT_USERS - 1);

    for (const char *open; (open = strchr(s->str, '<'));) {
        gssize at = open - s->str, length = strchr(open, '>') - open;
        const char *choice = one_of(drawn_text("%.*s", (int)length - 1, open + 1));
        g_string_insert(g_string_erase(s, at, length + 1), at, choice);
    }
    g_string_replace(s, "%u", shift_users[user], 0);
    g_string_replace(s, "%i", drawn_text("%d", user), 0);
    g_string_replace(s, "%v", shift_users[other], 0);
    g_string_replace(s, "%l", some_list(), 0);
    g_string_replace(s, "%k", drawn_text("%d", below(4)), 0);
    g_string_replace(s, "%n", drawn_text("%u", generator.story->len), 0);
    g_auto(GStrv) lines = g_strsplit(s->str, ";", 0);
    for (char **line = lines; *line; line++)
        TELL("%s", *line);
}

static void tell_row(const char *text)
{
    tell_row_about(text, 1 + below(SHIFT_USERS - 1));
}

static void tell_event(const char *groups)
{
    int total = 0;

    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++)
        total += strchr(groups, rows[i].group) ? rows[i].weight : 0;
    for (int i = 0, left = below(total); left >= 0; i++)
        if (strchr(groups, rows[i].group) && (left -= rows[i].weight) < 0)
            tell_row(rows[i].text);
}

static void tell_company(void)
{
    tell_row(PROVIDERS);
    for (int user = 0; user < SHIFT_USERS; user++) {
        if (user > 0)
            tell_row_about(RESPONDER, user);
        tell_row_about(CONTACTS, user);
    }
    TELL("time passes %d", 1 + below(3 * 86400));
    tell_row(TEAM);
    tell_row(CREATE("r0", LAYERS("bo','cy','di','ed")) ";" FOLLOWER);
    if (below(2))
        tell_row(CREATE("r2", LAYERS("%l")));
}

GPtrArray *generate_shifts_story(unsigned seed)
{
    const char *groups = "*";

    generator_open(seed, 0);
    for (const char *g = "IORC"; *g; g++)
        groups = below(4) ? drawn_text("%s%c", groups, *g) : groups;
    tell_company();
    for (int i = 0; i < EVENTS; i++)
        tell_event(groups);
    TELL("time passes 3700");
    GPtrArray *story = g_ptr_array_ref(generator.story);
    generator_close();
    return story;
}
