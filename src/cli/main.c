// SPDX-License-Identifier: Apache-2.0
// The main function of watchfire(1).
#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "base/dns.h"
#include "base/streams.h"
#include "cli/core/cli.h"
#include "cli/event/event_mail.h"
#include "cli/parser/serve.h"

int main(int argc, char *argv[])
{
    if (argc == 3 && strcmp(argv[1], WF_PARSER_FLAG) == 0)
        _exit(wf_parser_serve(argv[2]));
    wf_cli_parser_program = "/proc/self/exe";
    wf_streams_open();
    wf_dns_fail_over_quickly();
    // If the reader is gone ("| head"), a write fails, but the process is not killed.
    signal(SIGPIPE, SIG_IGN);
    return wf_cli_main(argc, argv, stdin, stdout, stderr);
}
