// SPDX-License-Identifier: Apache-2.0
PROBLEM(CONNECTIONS_EXHAUSTED, INTAKE, WARNING, LOW, "runbooks/broken-path",
    "A server refuses connections, because it is out of file descriptors or one address has too many connections",
    "find the client that leaks connections with `ss -tn` on that server, or raise LimitNOFILE= of its service")
