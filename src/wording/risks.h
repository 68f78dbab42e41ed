// SPDX-License-Identifier: Apache-2.0
// The kinds of risks. state/paging/rules/risks.c finds them, and wf_describe_risk() words them.
#ifndef WF_WORDING_RISKS_H
#define WF_WORDING_RISKS_H

#include "watchfire/v1/common.pb-c.h"

enum wf_risk_code {
    WF_RISK_NO_CONTACT_METHOD,
    WF_RISK_NOT_A_RESPONDER,
    WF_RISK_NO_PROVIDER_FOR_USER,
    WF_RISK_ONE_PROVIDER,
    WF_RISK_NO_STEPS,
    WF_RISK_EMPTY_STEP,
    WF_RISK_GAP,
    WF_RISK_SHIFTS_END,
    WF_RISK_MATCHER,
    WF_RISK_CODES,
};

extern const struct wf_risk_type {
    const char *code; // released, and listed in docs/reference/findings.md
    Wf__RiskKind kind;
    const char *shown;  // a template for the risk's fields (wording/rules.h); NULL: its text
    const char *stored; // the format of its text, which identifies a risk from before schema 5
} wf_risk_types[WF_RISK_CODES];

#endif
