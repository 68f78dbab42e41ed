// SPDX-License-Identifier: Apache-2.0
// The output of the commands about causes and symptoms.
#ifndef WF_CLI_PAGING_OUTAGE_H
#define WF_CLI_PAGING_OUTAGE_H

#include "cli/core/cli.h"
#include "watchfire/v1/alert.pb-c.h"

int wf_cli_show_hold(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_release(struct wf_cli *cli, const ProtobufCMessage *response);
int wf_cli_show_outage(struct wf_cli *cli, const ProtobufCMessage *response);

// Prints each cause, and below it a line for each service with symptoms.
void wf_cli_put_outages(struct wf_cli *cli, Wf__Outage *const *outages, size_t n);
// Prints what is broken, recovered and unknown, with a line for each service. summary may be NULL.
void wf_cli_put_outage_summary(struct wf_cli *cli, const Wf__OutageSummary *summary);
// Prints a line for each hold that has not ended.
void wf_cli_put_place_holds(struct wf_cli *cli, Wf__PlaceHold *const *holds, size_t n);
// Prints the command that holds the place. place may be NULL.
void wf_cli_offer_place(struct wf_cli *cli, const char *incident_id, const Wf__SharedPlace *place);
// Prints what is still broken in an incident that was just resolved, and when it pages.
void wf_cli_put_still_broken(struct wf_cli *cli, const char *incident_id);
void wf_cli_put_skipped(struct wf_cli *cli, Wf__SkippedAlert *const *skipped, size_t n);
// Prints a line that is no template, and may have text from a server.
void wf_cli_put_sentence(struct wf_cli *cli, const char *text);

// Returns the incident's outage, which the caller frees; or NULL if no server answers quickly.
Wf__GetOutageResponse *wf_cli_outage_of(struct wf_cli *cli, const char *incident_id);

#endif
