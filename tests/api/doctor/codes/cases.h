// SPDX-License-Identifier: Apache-2.0
// How to cause and repair each problem of domain/wording/problem_table.inc.
#ifndef WF_TESTS_API_CODES_CASES_H
#define WF_TESTS_API_CODES_CASES_H

#include "cluster.h"

struct problem_case {
    const char *code;
    Wf__DoctorAlerting alerting;
    void (*set)(bool broken); // called with true, then with false; never adds a finding itself
    const char *words;        // in the finding's subject or description
    void (*prepare)(void);    // may be NULL
    bool only_alert;          // the doctor does not list it, and the words are in its summary
    bool no_commits;          // no alert can be stored: the nodes page in degraded mode instead
    bool ends_by_itself;      // within ten minutes, so that its cause may get an alert instead
};

#define CASE(name, told, ...)                                                                      \
    {                                                                                              \
        .code = #name, WF__DOCTOR_ALERTING__##told, __VA_ARGS__                                    \
    }

// Each list ends with a case without a code.
extern const struct problem_case people_cases[], sending_cases[], receiving_cases[],
    address_cases[], key_cases[], quorum_cases[], server_cases[];
// Second causes of a problem.
extern const struct problem_case hung_order_case, hung_upload_case;

// For cmocka's group: runs the Markdown renderer with a mock of the parser process.
int mock_parser_start(void **state);
int mock_parser_remove(void **state);

#endif
