// SPDX-License-Identifier: Apache-2.0
// The main function of the parser process, `watchfire --parser KIND` (documents/parser/protocol.h).
#ifndef WF_CLI_PARSER_SERVE_H
#define WF_CLI_PARSER_SERVE_H

// Answers requests until standard input ends. Returns a code for _exit(): exit handlers may need
// system calls that the process no longer has.
int wf_parser_serve(const char *kind);

#endif
