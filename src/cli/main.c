// SPDX-License-Identifier: Apache-2.0
// The main function of watchfire(1).
#include <signal.h>

#include "base/dns.h"
#include "base/streams.h"
#include "cli/core/cli.h"

int main(int argc, char *argv[])
{
    wf_streams_open();
    wf_dns_fail_over_quickly();
    // If the reader is gone ("| head"), a write fails, but the process is not killed.
    signal(SIGPIPE, SIG_IGN);
    return wf_cli_main(argc, argv, stdin, stdout, stderr);
}
