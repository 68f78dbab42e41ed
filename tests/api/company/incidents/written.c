// SPDX-License-Identifier: Apache-2.0
// Stories that once failed, and that few seeds draw.
#include "company/story.h"
#include "incidents.h"

// clang-format off
static const char *const stories[] = {
    // An update that was sent again waited for a newer update, and the stakeholder never got another.
    "ricardo calls StakeholderService/CreateStakeholder "
        "{'stakeholder':{'name':'execs','chatProvider':'slack','chatChannel':'#execs'}}\n"
    "i1=bo calls IncidentService/DeclareIncident {'title':'text001'}\n"
    "fra-1 is cut\n"
    "time passes 6\n"
    "commander@fra-1 calls IncidentService/PostSitrep "
        "{'incidentId':'$i1','whatIsBroken':'text002','impact':'-','beingDone':'-','who':'-'}\n"
    "commander calls IncidentService/ChangeIncidentState "
        "{'incidentId':'$i1','to':'INCIDENT_STATE_RESOLVED'}\n"
    "time passes 3\n"
    "fra-1 is back\n"
    "i2=bo calls IncidentService/DeclareIncident {'title':'text003'}\n"
    "i3=bo calls IncidentService/DeclareIncident {'title':'text004'}\n"
    "i4=bo calls IncidentService/DeclareIncident {'title':'text005'}\n"
    "i5=bo calls IncidentService/DeclareIncident {'title':'text006'}\n",

    // A lower default state on the cut-off server overruled a state that the cluster had set.
    "i1=cy calls IncidentService/DeclareIncident {'title':'text001'}\n"
    "fra-1 is cut\n"
    "time passes 6\n"
    "commander@fra-1 calls StatusService/PostStatus "
        "{'incidentId':'$i1','kind':'STATUS_KIND_ISSUE','body':'text002','componentGroups':['Web']}\n"
    "commander calls StatusService/PostStatus "
        "{'incidentId':'$i1','kind':'STATUS_KIND_ISSUE','body':'text003','states':{'majorOutage':['Web']}}\n"
    "commander@fra-1 calls StatusService/PostStatus "
        "{'incidentId':'$i1','kind':'STATUS_KIND_INVESTIGATING','body':'text004','states':{'majorOutage':['API']}}\n",

    // An outage that a merge into a resolved incident had ended came back, and nobody was paged.
    "i1=di calls IncidentService/DeclareIncident {'title':'text001'}\n"
    "commander calls IncidentService/ChangeIncidentState "
        "{'incidentId':'$i1','to':'INCIDENT_STATE_RESOLVED'}\n"
    "i2=cy calls IncidentService/DeclareIncident {'title':'text002'}\n"
    "fra-1 is cut\n"
    "time passes 6\n"
    "i3=di calls IncidentService/DeclareIncident {'title':'text003'}\n"
    "commander calls StatusService/PostStatus "
        "{'incidentId':'$i3','kind':'STATUS_KIND_ISSUE','body':'text004','states':{'majorOutage':['Web']}}\n"
    "commander@fra-1 calls StatusService/PostStatus "
        "{'incidentId':'$i2','kind':'STATUS_KIND_ISSUE','body':'text005','states':{'majorOutage':['Web']}}\n"
    "commander calls IncidentService/MergeIncident "
        "{'incidentId':'$i3','into':'$i1'}\n",
};
// clang-format on

GPtrArray *written_incident_story(unsigned seed)
{
    return seed >= 1 && seed <= G_N_ELEMENTS(stories) ? story_from_text(stories[seed - 1]) : NULL;
}
