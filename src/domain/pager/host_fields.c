// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/host_fields.h"

#include <string.h>

#include "base/text/host.h"
#include "base/text/words.h"

enum form {
    HOST,
    RECIPIENT, // has a host only after an "@". Otherwise it is a number, a name or a chat channel
    AS_TYPED,  // is converted when it is used, because its spelling is shown or compared
};

static const struct host_fields {
    const char *message, *fields;
    enum form form;
} table[] = {
    {"AddMemberRequest", "address", HOST},
    {"ClusterSettings", "public_url domain acme_directory acme_email s3_endpoint heartbeat_url",
     HOST},
    {"Contact", "address", RECIPIENT},
    {"Customer", "contact_email", RECIPIENT},
    {"InviteMemberRequest", "address", HOST},
    {"InviteUserRequest", "email", RECIPIENT},
    {"Mailbox", "url oauth_token_url", HOST},
    {"MoveMemberRequest", "address", HOST},
    {"Oidc", "hosted_domain", HOST},
    {"Oidc", "issuer", AS_TYPED},
    {"PrimaryPager", "url", HOST},
    {"Probe", "url address proxy", AS_TYPED},
    {"Provider", "url oauth_token_url sip_domain", HOST},
    {"Provider", "sender", RECIPIENT},
    {"SetLoginEmailRequest", "email", RECIPIENT},
    {"Site", "url support_url", HOST},
    {"Stakeholder", "emails", RECIPIENT},
    {"TestProviderRequest", "address", RECIPIENT},
    {"UserContacts", "login_email", RECIPIENT},
    {"Webhook", "url", HOST},
};

static bool is_ascii(const char *text)
{
    while (*text && (unsigned char)*text < 0x80)
        text++;
    return !*text;
}

static const struct host_fields *find(const ProtobufCMessageDescriptor *type, const char *field)
{
    for (size_t i = 0; i < sizeof table / sizeof *table; i++)
        if (strcmp(table[i].message, type->short_name) == 0 &&
            wf_word_among(field, table[i].fields))
            return &table[i];
    return NULL;
}

bool wf_host_field_convert(const ProtobufCMessageDescriptor *type, const char *field,
                           const char **value, struct wf_arena *arena)
{
    const struct host_fields *row = !*value || is_ascii(*value) ? NULL : find(type, field);

    if (!row || (row->form == RECIPIENT && !strchr(*value + 1, '@')))
        return true;
    const char *ascii = row->form == AS_TYPED ? NULL : wf_arena_text(arena, WF_HOST_ASCII(*value));
    if (ascii)
        *value = ascii;
    return wf_host_converts(*value);
}
