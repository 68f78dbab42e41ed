// SPDX-License-Identifier: Apache-2.0
// The parts of sentences that name resources.
#include "proto/kinds.h"
#include "domain/wording/rules.h"

#define WHERE(K, Ks, kind, KIND, role, generic, noun, ...) {#kind " $", noun " {1:" #kind "}"},
#define OWNED(K, Ks, kind, KIND, role, generic, noun, ...) {#kind "/*", noun " {1:" #kind "}"},
#define NOUN(K, Ks, kind, KIND, role, generic, noun, ...)  {#kind, noun},

// A kind and an ID, as in Risk.where.
static const struct wf_phrase where[] = {{"the *", "the {1:where}"},
                                         {"policy $", "policy {1:policy}"},
                                         {"user $", "user {1:user}"},
                                         {"node $", "server {1}"},
                                         WF_KINDS(WHERE, ){0}};

// "probe web, heartbeat backup and 3 more"
static const struct wf_phrase resources[] = {
    {"*, *", "{1:resources}, {2:resources}"},
    {"* and *", "{1:resources} and {2:resources}"},
    {"health metric $", "health metric {1:vital}"},
    {"the test of provider $", "the test of provider {1:provider}"},
    {"*", "{1:where}"},
    {0}};

static const struct wf_phrase services[] = {
    {"$, *", "{1:service}, {2:services}"}, {"$", "{1:service}"}, {0}};

static const struct wf_phrase nouns[] = {WF_KINDS(NOUN, ){0}};

// An integration key's ID.
static const struct wf_phrase keys[] = {
    {"*", "the integration key {1:integration!}"}, {"*", "an integration key"}, {0}};

// A note of an incident, after its author. Watchfire writes one when an alert is attached, and at a merge.
static const struct wf_phrase notes[] = {
    {"ALT-$ of $ belongs to this: *", "attached ALT-{1} on {2:service}: {3:summary}"},
    {"Moved * from INC-$ to INC-$", "moved {1} from INC-{2} to INC-{3}"},
    {"*", "added a note: {1}"},
    {0}};

// What follows from a user's removal or demotion.
static const struct wf_phrase effects[] = {
    {"; still named by *; *", "; still named by {1:resources}; {2:effects}"},
    {"; still named by *", "; still named by {1:resources}"},
    {"; *", "; {1:effects}"},
    {"nobody is on call in $ from $ until $; *",
     "nobody is on call in {1:schedule} from {2:time} until {3:time}; {4:effects}"},
    {"nobody is on call in $ from $ until $",
     "nobody is on call in {1:schedule} from {2:time} until {3:time}"},
    {0}};

static const struct wf_phrase roles[] = {
    {"$; *", "{1:lower}; {2:effects}"}, {"$", "{1:lower}"}, {0}};

static const struct wf_phrase sessions[] = {
    {"; $ has made room", "; an older session ({1}) was ended to stay within the limit"}, {0}};

static const struct wf_phrase which[] = {{"*tok-$", "a session (tok-{2})"}, {0}};

// Grant.id, where it has the form KIND/NAME.
static const struct wf_phrase owned[] = {{"role/*", "access level of {1:user}"},
                                         {"email/*", "login email address of {1:user}"},
                                         {"secret/*", "secret of the provider {1:provider}"},
                                         {"oidc/*", "single sign-on"},
                                         {"scim/*", "SCIM token"},
                                         {"webhook/*", "outgoing webhook {1:webhook}"},
                                         WF_KINDS(OWNED, ){"*/*", "{1} {2}"},
                                         {0}};

// Grant.what.
static const struct wf_phrase grants[] = {{"routing key of $", "integration key of {1:service}"},
                                          {"token of $: *", "token of {1:user}: {2}"},
                                          {"calendar of $", "calendar feed of {1:user}"},
                                          {"$ of $", "{1:channel} of {2:user}"},
                                          {0}};

const struct wf_phrase_list wf_resource_phrase_lists[] = {{"where", where},
                                                          {"resources", resources},
                                                          {"services", services},
                                                          {"noun", nouns},
                                                          {"key", keys},
                                                          {"note", notes},
                                                          {"effects", effects},
                                                          {"role", roles},
                                                          {"session", sessions},
                                                          {"which", which},
                                                          {"owned", owned},
                                                          {"resource", grants},
                                                          {0}};
