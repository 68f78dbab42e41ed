// SPDX-License-Identifier: Apache-2.0
#include "query/wording/own_addresses.h"

#include <string.h>

#include "domain/wording/email_addresses.h"
#include "state/auth/oidc.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"

// Takes "ada@example.com", "@example.com" or "Pager <pager@example.com>".
static void add_domain_of(struct wf_own_addresses *own, const char *address)
{
    const char *at = strrchr(address, '@');
    char *domain = at ? wf_arena_copy(&own->arena, at + 1, strcspn(at + 1, "> ")) : NULL;

    if (domain && strchr(domain, '.') && !wf_is_public_mail_domain(domain))
        own->domains = wf_arena_grow(&own->arena, own->domains, own->n_domains++, domain);
}

static void load_domains(struct wf_own_addresses *own)
{
    struct wf_db *db = own->db;

    wf_arena_init_sure(&own->arena);
    own->loaded = true;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT DISTINCT lower(substr(email, instr(email, '@'))) FROM login_emails", "");
    while (wf_db_next(db, q))
        add_domain_of(own, wf_db_text(q, 0));
    q = wf_db_query(db, "SELECT name FROM providers WHERE channel = ?", "i",
                    (int64_t)WF__CHANNEL__EMAIL);
    while (wf_db_next(db, q)) {
        const Wf__Provider *p =
            (void *)wf_thing_find(db, &own->arena, &wf_kind_provider, wf_db_text(q, 0));
        add_domain_of(own, p ? p->sender : "");
    }
    const Wf__Oidc *sso = wf_oidc_read(db, &own->arena, NULL);
    add_domain_of(own, sso ? sso->suffix : "");
}

static bool belongs_to_a_user(struct wf_db *db, const char *address)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM login_emails WHERE email = ?1 UNION ALL SELECT 1 FROM contacts"
                     " WHERE address = ?1 COLLATE NOCASE AND code = 0",
                     "s", address) != 0;
}

bool wf_address_is_outsiders(void *context, const char *address)
{
    struct wf_own_addresses *own = context;

    if (wf_schema_version(own->db) < WF_SCHEMA_3) // has no login addresses
        return true;
    if (!own->loaded)
        load_domains(own);
    for (size_t i = 0; i < own->n_domains; i++)
        if (wf_domain_is_within(strchr(address, '@') + 1, own->domains[i]))
            return false;
    return !belongs_to_a_user(own->db, address);
}

void wf_own_addresses_free(struct wf_own_addresses *own)
{
    if (own->loaded)
        wf_arena_free(&own->arena);
}
