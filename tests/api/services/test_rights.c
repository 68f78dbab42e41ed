// SPDX-License-Identifier: Apache-2.0
// Tries every cell of docs/spec/rights.md: each method with each kind of credential.
#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "api/core/authorize.h"
#include "check.h"
#include "outside.h"
#include "proto/previewable.h"
#include "state/contact_methods/contact_requests.h"
#include "state/core/db/marks.h"
#include "state/core/db/undo.h"
#include "state/core/refuse.h"

struct row {
    int least;
    char **open_to;
};

static GHashTable *rows; // by the method's path

static void free_row(void *row)
{
    g_strfreev(((struct row *)row)->open_to);
    g_free(row);
}

static int role_named(const char *name)
{
    static const char *const names[] = {[WF__ROLE__UNSPECIFIED] = "any",
                                        [WF__ROLE__VIEWER] = "viewer",
                                        [WF__ROLE__RESPONDER] = "responder",
                                        [WF__ROLE__COMMANDER] = "commander",
                                        [WF__ROLE__ADMIN] = "admin"};

    for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
        if (names[i] && strcmp(names[i], name) == 0)
            return (int)i;
    fail_msg("\"%s\" is no role", name);
    return 0;
}

static void add_row(const char *line)
{
    g_auto(GStrv) cells = g_regex_split_simple(" *\\| *", line, 0, 0);
    g_auto(GStrv) methods = g_strsplit_set(cells[2], "`, ", 0);

    for (char **m = methods; *m; m++) {
        if (!**m)
            continue;
        struct row *row = g_new(struct row, 1);
        *row = (struct row){role_named(cells[3]), g_strsplit(cells[4], ", ", 0)};
        if (!g_hash_table_insert(
                rows, g_strdup_printf(WF_RULE_PACKAGE "%sService/%s", cells[1], *m), row))
            fail_msg("%s has two rows", *m);
    }
}

static int read_table(void **state)
{
    g_autofree char *text = nullptr;

    assert_true(g_file_get_contents(WF_RIGHTS, &text, nullptr, nullptr));
    g_auto(GStrv) lines = g_strsplit(strstr(text, "\n## Methods\n"), "\n", 0);
    rows = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_row);
    for (char **line = lines; strcmp(*line, "## Tests") != 0; line++)
        if (**line == '|' && strchr(*line, '`'))
            add_row(*line);
    return outside_make(state);
}

static int free_table(void **state)
{
    g_hash_table_unref(rows);
    return outside_end(state);
}

static const struct row *row_of(const struct wf_rule *rule)
{
    const struct row *row = g_hash_table_lookup(rows, rule->path + 1);

    if (!row)
        fail_msg("%s has no row in docs/spec/rights.md", rule->path);
    return row;
}

static bool is_open_to(const struct wf_rule *rule, const char *credential)
{
    return g_strv_contains((const char *const *)row_of(rule)->open_to, credential);
}

static bool role_allows(const struct wf_rule *rule, int role)
{
    int least = row_of(rule)->least;

    return least == WF__ROLE__UNSPECIFIED || (role != WF__ROLE__INGEST && role >= least);
}

static void expect(const struct wf_rule *rule, const char *credential, bool allowed, bool wanted)
{
    if (allowed != wanted)
        fail_msg("%s is %s to \"%s\", but docs/spec/rights.md says otherwise", rule->path,
                 allowed ? "open" : "closed", credential);
}

#define EACH_RULE(rule) for (size_t i_ = 0; ((rule) = wf_rule_at(i_)); i_++)

static void each_method_has_one_row(void **state)
{
    static const char *const known[] = {"no quorum", "auditor", "mcp:read", "mcp:write",
                                        "chat",      "button",  "link",     "shared link",
                                        "reply",     "held",    "server",   nullptr};
    const struct wf_rule *rule;
    unsigned n = 0;

    (void)state;
    EACH_RULE(rule)
    {
        for (char **name = row_of(rule)->open_to; *name; name++)
            if (!g_strv_contains(known, *name))
                fail_msg("%s names \"%s\", which no test tries", rule->path, *name);
        n++;
    }
    assert_int_equal(g_hash_table_size(rows), n);
}

// --- tokens, sessions and certificates ---

static const int roles[] = {WF__ROLE__UNSPECIFIED, WF__ROLE__INGEST,    WF__ROLE__VIEWER,
                            WF__ROLE__RESPONDER,   WF__ROLE__COMMANDER, WF__ROLE__ADMIN};

static bool permits(const struct wf_rule *rule, const struct wf_principal *who)
{
    struct wf_rule table_only = *rule;
    struct wf_err err;

    table_only.allow = nullptr; // that looks at the request
    return wf_permit(&table_only, who, nullptr, &err) == WF_OK;
}

static void try_logins(const struct wf_rule *rule, int role)
{
    struct wf_principal who = {.name = "ada", .kind = WF__ACTOR_KIND__USER, .role = role};
    bool by_role = role_allows(rule, role);

    expect(rule, "certificate", permits(rule, &who), by_role);
    who.session = true;
    expect(rule, "session", permits(rule, &who), by_role);
    who.provisional = true;
    expect(rule, "no quorum", permits(rule, &who), by_role && is_open_to(rule, "no quorum"));
    who.session = who.provisional = false;
    who.auditor = true;
    expect(rule, "auditor", permits(rule, &who),
           by_role || (is_open_to(rule, "auditor") && role != WF__ROLE__INGEST && role != 0));
    who.auditor = false;
    who.n_scopes = 1;
    g_strlcpy(who.scopes[0], "mcp:read", sizeof who.scopes[0]);
    expect(rule, "mcp:read", permits(rule, &who), by_role && is_open_to(rule, "mcp:read"));
    g_strlcpy(who.scopes[0], "mcp:write", sizeof who.scopes[0]);
    expect(rule, "mcp:write", permits(rule, &who),
           by_role && (is_open_to(rule, "mcp:read") || is_open_to(rule, "mcp:write")));
    who.kind = WF__ACTOR_KIND__NODE;
    who.n_scopes = 0;
    expect(rule, "server", permits(rule, &who), is_open_to(rule, "server"));
}

static void logins_have_the_rights_of_their_rows(void **state)
{
    const struct wf_rule *rule;

    (void)state;
    EACH_RULE(rule)
    {
        for (size_t i = 0; i < G_N_ELEMENTS(roles); i++)
            try_logins(rule, roles[i]);
    }
}

static void a_scope_covers_only_its_service(void **state)
{
    struct wf_principal who = {
        .kind = WF__ACTOR_KIND__USER, .role = WF__ROLE__ADMIN, .n_scopes = 1};
    const struct wf_rule *rule, *scoped;

    (void)state;
    for (size_t k = 0; (scoped = wf_rule_at(k)); k++) {
        const char *scope = scoped->service + strlen(WF_RULE_PACKAGE);
        g_strlcpy(who.scopes[0], scope, sizeof who.scopes[0]);
        EACH_RULE(rule)
        {
            bool previews =
                g_str_has_suffix(rule->path, "/PreviewChanges") && wf_previewable_service(scope);
            expect(rule, scope, permits(rule, &who), wf_rule_is_of(rule, scope) || previews);
        }
    }
}

// Only what must be refused is really called, because the rest would change the world.
static void call_what_is_closed(struct world *w, const char *name, const char *secret, int role)
{
    const struct wf_rule *rule;

    EACH_RULE(rule)
    {
        if (role >= 0 && role_allows(rule, role))
            continue;
        int status;
        const char *text =
            world_text(w, rule->path + strlen("/" WF_RULE_PACKAGE), secret, "{}", &status);
        // Streams need another content type, and refuse that first.
        if (status != (role < 0 ? 401 : 403) && status != 415)
            fail_msg("%s with %s: %d %s", rule->path, name, status, text);
    }
}

static void real_tokens_and_keys_are_refused(void **state)
{
    static const char *const names[] = {[WF__ROLE__INGEST] = "ROLE_INGEST",
                                        [WF__ROLE__VIEWER] = "ROLE_VIEWER",
                                        [WF__ROLE__RESPONDER] = "ROLE_RESPONDER",
                                        [WF__ROLE__COMMANDER] = "ROLE_COMMANDER"};
    struct world *w = *state;
    char secret[128], id[32];

    for (size_t role = 0; role < G_N_ELEMENTS(names); role++)
        if (names[role]) {
            world_token(w, names[role], secret, id);
            call_what_is_closed(w, names[role], secret, (int)role);
        }
    call_what_is_closed(w, "an integration key", OUTSIDE_KEY, -1);
    world_value(outside_call(w, "ScimService/CreateScimToken", "{}"), "secret", secret,
                sizeof secret);
    call_what_is_closed(w, "the SCIM token", secret, -1);
}

// --- chat, links and replies ---

// An empty request may be refused for what it lacks. Only the table refuses with these reasons.
static bool passes_table(struct wf_op *op, const struct wf_answerer *by, int command_case)
{
    const ProtobufCMessageDescriptor *type =
        protobuf_c_message_descriptor_get_field(&wf__command__descriptor, (unsigned)command_case)
            ->descriptor;
    void *request = wf_arena_alloc(op->arena, type->sizeof_message);

    protobuf_c_message_init(type, request);
    wf_ask_for_contact(op, by, (Wf__Command__RequestCase)command_case, request);
    bool passed = !wf_reason_is(op->detail.reason, WF_WHY_OUT_OF_SCOPE) &&
                  !wf_reason_is(op->detail.reason, WF_WHY_NO_ROLE) &&
                  !wf_reason_is(op->detail.reason, WF_WHY_ROLE_TOO_LOW);
    wf__result__init(&op->result);
    wf__error_detail__init(&op->detail);
    return passed;
}

static void try_contact(struct wf_op *op, const char *user, int role, bool held)
{
    static const struct {
        const char *name;
        uint32_t trait;
    } kinds[] = {{"chat", WF_TRAIT_CHAT},
                 {"button", WF_TRAIT_BUTTON},
                 {"link", WF_TRAIT_LINK},
                 {"shared link", WF_TRAIT_SHARED_LINK},
                 {"reply", WF_TRAIT_REPLY}};
    Wf__Contact contact = WF__CONTACT__INIT;
    const struct wf_rule *rule;

    contact.id = "con-1";
    contact.user = user;
    EACH_RULE(rule)
    {
        for (size_t k = 0; k < G_N_ELEMENTS(kinds); k++) {
            const struct wf_answerer by = {&contact, kinds[k].trait, nullptr};
            expect(rule, kinds[k].name,
                   rule->command_case != 0 && passes_table(op, &by, rule->command_case),
                   is_open_to(rule, kinds[k].name) && role_allows(rule, role) &&
                       (!held || is_open_to(rule, "held")));
        }
    }
}

static bool has_tried_contacts;

static void deactivate(struct wf_op *op, const char *user, Wf__DepartureState how)
{
    wf_mark_set(&op->s->db, WF_MARK_DEACTIVATED, user, "", how);
    op->s->access++;
}

// Runs inside a command, where the state machine takes requests.
static void try_contacts(struct wf_op *op)
{
    op->s->after_rule = nullptr;
    try_contact(op, "vic", WF__ROLE__VIEWER, false);
    try_contact(op, "sam", WF__ROLE__RESPONDER, false);
    try_contact(op, "ada", WF__ROLE__COMMANDER, false); // an admin
    deactivate(op, "ada", WF__DEPARTURE_STATE__HELD);
    try_contact(op, "ada", WF__ROLE__COMMANDER, true);
    deactivate(op, "sam", WF__DEPARTURE_STATE__DEACTIVATED);
    try_contact(op, "sam", WF__ROLE__UNSPECIFIED, false);
    has_tried_contacts = true;
}

static void chat_links_and_replies_have_the_rights_of_their_rows(void **state)
{
    struct world *w = *state;

    outside_call(w, "AccessService/GrantRole", "{'name':'vic','role':'ROLE_VIEWER'}");
    outside_call(w, "AccessService/GrantRole", "{'name':'sam','role':'ROLE_RESPONDER'}");
    outside_call(w, "AccessService/GrantRole", "{'name':'ada','role':'ROLE_ADMIN'}");
    w->state->after_rule = try_contacts;
    outside_call(w, "AccessService/GrantRole", "{'name':'eve','role':'ROLE_VIEWER'}");
    assert_true(has_tried_contacts);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_method_has_one_row),
        cmocka_unit_test(logins_have_the_rights_of_their_rows),
        cmocka_unit_test(a_scope_covers_only_its_service),
        cmocka_unit_test(real_tokens_and_keys_are_refused),
        cmocka_unit_test(chat_links_and_replies_have_the_rights_of_their_rows),
    };

    return cmocka_run_group_tests(tests, read_table, free_table);
}
