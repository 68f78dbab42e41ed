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
      .low_urgency = WF_LOW_EMAIL, \
      .label = "Email", .address_label = "Email address", \
      .hint = "Email rarely wakes anybody, so add a second contact method.", \
      .required = "url sender", .secret = "password or OAuth2 client secret", \
      .optional = "account no_tls oauth_token_url oauth_client_id oauth_scope", \
      .quiet = true, .slow = true) \
    X(SMS, sms, .valid = is_phone, .address = "phone number", .example = "+15551230100", \
      .label = "SMS", .address_label = "Phone number", \
      .hint = "Include the country code.", \
      .required = "account sender", .optional = "vendor url api_key no_receipts", .secret = CARRIER_SECRET, \
      .receipt = WF_RECEIPT_DELIVERY, .throttle = {5, 11, WF_THROTTLE_KEPT}, .reply_codes = true) \
    X(VOICE, voice, .valid = is_phone, .address = "phone number", .example = "+15551230100", \
      .label = "Voice call", .address_label = "Phone number", \
      .hint = "Include the country code.", \
      .required = "account sender", .optional = "vendor url api_key language voice", \
      .secret = CARRIER_SECRET, .receipt = WF_RECEIPT_PICKUP, .throttle = {3, 7, 15}, .spoken = true) \
    X(NTFY, ntfy, .valid = is_key, .address = "topic", .example = KEY_EXAMPLE, \
      .low_urgency = WF_LOW_QUIET_PUSH, \
      .label = "ntfy", .address_label = "Topic", \
      .hint = "Choose a name that is hard to guess, and subscribe to it in the ntfy app.", \
      .optional = "url account", .secret = "token or password, if any") \
    X(PUSHOVER, pushover, .valid = is_key, .address = "user key", .example = KEY_EXAMPLE, \
      .low_urgency = WF_LOW_QUIET_PUSH, \
      .label = "Pushover", .address_label = "User key", \
      .hint = "The Pushover app shows the key in its settings.", \
      .optional = "url", .secret = "application token", .receipt = WF_RECEIPT_ACK, .concurrency = 2) \
    X(BARK, bark, .valid = is_key, .address = "device key, or the URL that the app shows", \
      .low_urgency = WF_LOW_QUIET_PUSH, \
      .label = "Bark", .address_label = "Device key", .example = KEY_EXAMPLE, \
      .hint = "Paste the key, or a whole example URL from the Bark app.", \
      .optional = "url account", .secret = "password, if any") \
    X(SLACK, slack, .valid = is_name, .address = "member ID or channel", .example = "U012AB3CD, or #ops", \
      .low_urgency = WF_LOW_DIRECT_MESSAGE, .is_shared = is_slack_channel, \
      .label = "Slack", .address_label = "Member ID", \
      .hint = "Open your Slack profile and choose Copy member ID.", \
      .optional = "url chat_channel incident_channels create_incident_channels incident_channel_prefix " \
                  "report_service", \
      .secret = "bot token or webhook URL", \
      .chat = true, .workplace = true, .chat_prefix = "slack:", .is_member = is_slack_member, \
      .command = "/watchfire", .incident_room = WF_ROOM_CHANNEL, .matches_members = true, .page_buttons = true, \
      .signs_requests = true, .forms = true, .message_shortcuts = true, .home_tab = true, .user_groups = true, \
      .service = "Slack", .needs_scopes = true, .webhook_ignores_address = true, \
      .edit_interval_ms = 1500, .edit_burst = 10 /* Slack promises 50 a minute */) \
    X(MATTERMOST, mattermost, .valid = is_name, .address = "@name or channel", \
      .low_urgency = WF_LOW_DIRECT_MESSAGE, .is_shared = is_mattermost_channel, \
      .label = "Mattermost", .address_label = "Username", \
      .hint = "Start the name with @.", \
      .example = "@ada, or ops", .optional = "url chat_channel incident_channels report_service", \
      .secret = "bot token or webhook URL", .chat = true, .workplace = true, .chat_prefix = "mattermost:", \
      .service = "Mattermost", .is_member = is_mattermost_member, .command = "/watchfire", .only_webhooks_reach_people = true, \
      .edit_interval_ms = 200, .edit_burst = 10 /* half of its optional rate limit */) \
    X(WEBHOOK, webhook, .valid = is_name, .address = "a name that the receiver knows", \
      .low_urgency = WF_LOW_PROGRAM, .is_shared = is_channel_name, \
      .label = "Webhook", .address_label = "Recipient", \
      .hint = "The webhook receives this name with each notification.", \
      .example = NAME_EXAMPLE, .optional = "url", .secret = "signing key, if any") \
    X(EXEC, exec, .valid = is_name, .address = "a name that the program knows", \
      .low_urgency = WF_LOW_PROGRAM, .is_shared = is_channel_name, \
      .label = "Script", .address_label = "Recipient", \
      .hint = "The script receives this name with each notification.", \
      .example = NAME_EXAMPLE, .required = "program") \
    X(WEB_PUSH, web_push, .valid = is_label, .address = "device; add it in the console", \
      .low_urgency = WF_LOW_QUIET_PUSH, \
      .label = "Browser push", .address_label = "Device name", \
      .hint = "Enable notifications in the console on the device itself.", \
      .example = "Work phone", .required = "sender", .optional = "url", .check_needs_url = true) \
    X(TEAMS, teams, .valid = is_sign_in, .address = "[PROVIDER:]sign-in name to mention", \
      .label = "Microsoft Teams", .address_label = "Sign-in name", .hint = MENTION_HINT, .is_shared = always, \
      .example = "ada@example.com", .optional = "chat_channel incident_channels", \
      .secret = "workflow URL", .workplace = true, .chat_prefix = "teams:", .chat_pause_ms = 12000, .per_webhook = true) \
    X(TELEGRAM, telegram, .valid = is_chat_id, .address = "chat ID; send /start to the bot to get it", \
      .low_urgency = WF_LOW_DIRECT_MESSAGE, .is_shared = is_telegram_group, \
      .label = "Telegram", .address_label = "Chat ID", \
      .hint = "Send /start to your team's bot in Telegram. It replies with your chat ID.", \
      .example = "123456789", .optional = "url chat_channel incident_channels", \
      .secret = "bot token", .chat_prefix = "telegram:", .chat_pause_ms = 3000) \
    X(DISCORD, discord, .valid = is_name, .address = "[PROVIDER:]user ID to mention", \
      .label = "Discord", .address_label = "User ID", .is_shared = always, \
      .hint = "Turn on Developer Mode and choose Copy User ID. " MENTION_HINT, \
      .example = "80351110224678912", .optional = "chat_channel incident_channels", \
      .secret = "webhook URL", .workplace = true, .chat_prefix = "discord:", .chat_pause_ms = 2000, .per_webhook = true) \
    X(GOOGLE_CHAT, google_chat, .valid = is_name, .address = "[PROVIDER:]user ID to mention", \
      .label = "Google Chat", .address_label = "User ID", .is_shared = always, \
      .hint = "Your Google account's numeric ID. " MENTION_HINT, \
      .example = "123456789012345678901", .optional = "chat_channel incident_channels", \
      .secret = "webhook URL", .workplace = true, .chat_prefix = "google-chat:", .per_webhook = true) \
    X(MATRIX, matrix, .valid = is_room_id, .address = "room ID", \
      .low_urgency = WF_LOW_DIRECT_MESSAGE, .is_shared = always, \
      .label = "Matrix", .address_label = "Room ID", \
      .hint = "A room that your team's bot has joined. Element shows the ID in Settings > Advanced.", \
      .example = "!abc123:example.org", .required = "url", .optional = "chat_channel incident_channels", \
      .secret = "access token", .chat_prefix = "matrix:") \
    X(TEAMS_BOT, teams_bot, .valid = is_teams_member, .address = "member ID; leave it out to use your matched account", \
      .low_urgency = WF_LOW_DIRECT_MESSAGE, .is_shared = is_teams_channel, \
      .label = "Microsoft Teams bot", .address_label = "Member ID", .example = "29:1AbC-dEf", \
      .hint = "Send any message to the bot in Teams. It finds you by your email address, or replies with your member ID.", \
      .required = "tenant_id client_id", .secret = "client secret", \
      .optional = "url secret_expires_on chat_channel incident_channels report_service", \
      .chat = true, .workplace = true, .chat_prefix = "teams-bot:", .is_member = is_teams_member, \
      .command = "@Watchfire", .incident_room = WF_ROOM_THREAD, .matches_members = true, .page_buttons = true, \
      .service = "Microsoft Teams", .signs_requests = true, .forms = true, .has_places = true, .concurrency = 4, \
      .chat_pause_ms = 2000, .edit_interval_ms = 1000, .edit_burst = 4 /* a channel takes 8 in 2 seconds, 1,800 an hour */)

// Further vendors of a channel: X(channel, value of enum Vendor, driver, required fields, optional fields)
#define WF_VENDORS(X) \
    X(SMS, GAMMU, gammu, "nodes", "vendor sender") \
    X(SMS, TELNYX, telnyx_sms, "sender", "vendor url no_receipts messaging_profile_id") \
    X(VOICE, SIP, sip, "url sender", "vendor account sip_domain dial_format sip_register sip_extension language voice") \
    X(VOICE, TELNYX, telnyx_voice, "account application_id sender", "vendor url language voice")
// clang-format on

#endif
