// SPDX-License-Identifier: Apache-2.0
// One row for each notification channel (docs/internals/adding-a-channel.md):
//
//     X(value of enum Channel, NAME of its driver wf_carrier_NAME, members of struct wf_channel_info)
//
// The state machine reads these rows, so a change to a released one may need a new schema version.
#ifndef WF_PAGER_CHANNEL_TABLE_H
#define WF_PAGER_CHANNEL_TABLE_H

// clang-format off
#define WF_CHANNELS(X) \
    X(EMAIL, email, .valid = is_email, .address = "email address", .example = "ada@example.com", \
      .required = "url sender", .secret = "password or OAuth2 client secret", \
      .optional = "account no_tls oauth_token_url oauth_client_id oauth_scope", \
      .quiet = true, .slow = true) \
    X(SMS, sms, .valid = is_phone, .address = "phone number", .example = "+15551230100", \
      .required = "account sender", .optional = "url api_key no_receipts", .secret = "auth token", \
      .receipt = WF_RECEIPT_DELIVERY, .throttle = {5, 11, WF_THROTTLE_KEPT}, .reply_codes = true) \
    X(VOICE, voice, .valid = is_phone, .address = "phone number", .example = "+15551230100", \
      .required = "account sender", .optional = "url api_key language voice", \
      .secret = "auth token", .receipt = WF_RECEIPT_PICKUP, .throttle = {3, 7, 15}, .spoken = true) \
    X(NTFY, ntfy, .valid = is_key, .address = "topic", .example = KEY_EXAMPLE, \
      .optional = "url account", .secret = "token or password, if any") \
    X(PUSHOVER, pushover, .valid = is_key, .address = "user key", .example = KEY_EXAMPLE, \
      .optional = "url", .secret = "application token", .receipt = WF_RECEIPT_ACK, .concurrency = 2) \
    X(SLACK, slack, .valid = is_name, .address = "member ID or channel", .example = NAME_EXAMPLE, \
      .optional = "url chat_channel incident_channels", .secret = "bot token or webhook URL", \
      .chat = true) \
    X(MATTERMOST, mattermost, .valid = is_name, .address = "@name or channel", \
      .example = NAME_EXAMPLE, .optional = "url chat_channel incident_channels", \
      .secret = "bot token or webhook URL", .chat = true) \
    X(WEBHOOK, webhook, .valid = is_name, .address = "a name that the receiver knows", \
      .example = NAME_EXAMPLE, .optional = "url", .secret = "signing key, if any") \
    X(EXEC, exec, .valid = is_name, .address = "a name that the program knows", \
      .example = NAME_EXAMPLE, .required = "program") \
    X(WEB_PUSH, web_push, .valid = is_label, .address = "device; add it in the console", \
      .example = "Work phone", .required = "sender", .optional = "url", .check_needs_url = true)
// clang-format on

#endif
