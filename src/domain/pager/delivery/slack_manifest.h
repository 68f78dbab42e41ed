// SPDX-License-Identifier: Apache-2.0
#ifndef WF_PAGER_DELIVERY_SLACK_MANIFEST_H
#define WF_PAGER_DELIVERY_SLACK_MANIFEST_H

// The JSON from which users create their Slack app. docs/spec/chat-setup.md has a copy, which
// system.slack_socket compares.
extern const char wf_slack_manifest[];

#endif
