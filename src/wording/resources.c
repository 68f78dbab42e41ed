// SPDX-License-Identifier: Apache-2.0
// The parts of sentences that name resources.
#include "wording/rules.h"

// A kind and an ID, as in Risk.where.
static const struct wf_phrase where[] = {{"the *", "the {1:where}"},
                                         {"service $", "service {1:service}"},
                                         {"team $", "team {1:team}"},
                                         {"schedule $", "schedule {1:schedule}"},
                                         {"policy $", "escalation policy {1:policy}"},
                                         {"route $", "route {1:route}"},
                                         {"probe $", "probe {1:probe}"},
                                         {"heartbeat $", "heartbeat {1:heartbeat}"},
                                         {"vital $", "health metric {1:vital}"},
                                         {"provider $", "provider {1:provider}"},
                                         {"stakeholder $", "stakeholder {1:stakeholder}"},
                                         {"webhook $", "webhook {1:webhook}"},
                                         {"checklist $", "checklist {1:checklist}"},
                                         {"silence $", "silence {1:silence}"},
                                         {"maintenance $", "maintenance {1:maintenance}"},
                                         {"site $", "status page {1:site}"},
                                         {"user $", "user {1:user}"},
                                         {0}};

const struct wf_phrase_list wf_resource_phrase_lists[] = {{"where", where}, {0}};
