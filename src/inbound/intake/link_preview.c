// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/link_preview.h"

#include <string.h>

// A general word such as "bot" would also match users' jobs.
static const char *const agents[] = {
    "Slackbot-LinkExpanding",
    "Slackbot 1.0",
    "Slack-ImgProxy",
    "SkypeUriPreview", // Microsoft Teams
    "MicrosoftPreview",
    "Mattermost-Bot/",
    "Discordbot/",
    "TelegramBot (like",
    "WhatsApp/",           // also Signal
    "facebookexternalhit", // also iMessage
    "Google-PageRenderer", // Google Chat
    "Synapse (bot",        // Matrix
    "ZulipURLPreview",
};

bool wf_is_link_preview(const char *method, const char *user_agent)
{
    if (!user_agent || (strcmp(method, "GET") != 0 && strcmp(method, "HEAD") != 0))
        return false;
    for (size_t i = 0; i < sizeof agents / sizeof *agents; i++)
        if (strstr(user_agent, agents[i]))
            return true;
    return false;
}
