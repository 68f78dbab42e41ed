// SPDX-License-Identifier: Apache-2.0
// watchfire-sip makes one call or one health check for a node, and exits. It has one thread, and
// its modules keep their state in static variables.
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sysexits.h>
#include <unistd.h>

#include "base/limits/sip.h"
#include "delivery/sip/call.h"
#include "delivery/sip/check.h"
#include "delivery/sip/menu.h"

int main(int argc, char **argv)
{
    static struct wf_sip_request request;
    static struct wf_sip_agent agent;
    if (argc > 1 && strcmp(argv[1], "--version") == 0)
        return puts("watchfire-sip " WF_VERSION) < 0;
    (void)signal(SIGPIPE, SIG_IGN);
    alarm(WF_SIP_PROCESS_S);
    json_t *message = wf_sip_control_receive();
    if (!message) {
        (void)fputs("watchfire-sip is started by watchfired. To make a test call, run: "
                    "watchfire provider test PROVIDER\n",
                    stderr);
        return EX_USAGE;
    }
    request = wf_sip_request_of(message);
    if (!wf_menu_open(&request, wf_sip_hang_up))
        wf_sip_report_status("no-speech", 0);
    else if (libre_init() != 0 || wf_sip_agent_open(&agent, &request) != 0)
        wf_sip_report_status(wf_sip_agent_failure(&agent, NULL), 0);
    else if (request.check)
        wf_sip_run_check(&agent);
    else
        wf_sip_run_call(&agent);
    json_decref(message);
    return EX_OK;
}
