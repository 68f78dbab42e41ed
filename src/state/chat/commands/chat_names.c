// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_names.h"

#include <glib.h>
#include <string.h>
#include <strings.h>

#include "base/text/words.h"
#include "domain/pager/delivery/chat_command.h"
#include "proto/wire.h"
#include "state/chat/commands/chat_brief.h"
#include "state/contact_methods/contacts.h"
#include "state/core/actors.h"
#include "state/core/refuse.h"

enum { NAME_SHOWN = 64, LABEL_MAX = 75 };

static const struct kind {
    enum wf_findable kind;
    const char *prefix; // also the field of ConfigChanged
    const char *noun;
} kinds_table[] = {{WF_FIND_PEOPLE, "user", "person"},
                   {WF_FIND_TEAMS, "team", "team"},
                   {WF_FIND_SCHEDULES, "schedule", "schedule"},
                   {WF_FIND_SERVICES, "service", "service"},
                   {WF_FIND_POLICIES, "policy", "escalation policy"}};

static const struct kind *kind_of(enum wf_findable kind)
{
    size_t i = 0;

    while (i + 1 < G_N_ELEMENTS(kinds_table) && kinds_table[i].kind != kind)
        i++;
    return &kinds_table[i];
}

// Returns the kind whose "KIND:" begins the text, or NULL.
static const struct kind *prefix_of(const char *text)
{
    for (size_t i = 0; i < G_N_ELEMENTS(kinds_table); i++) {
        size_t n = strlen(kinds_table[i].prefix);
        if (strncasecmp(text, kinds_table[i].prefix, n) == 0 && text[n] == ':' && text[n + 1] &&
            !g_ascii_isspace(text[n + 1]))
            return &kinds_table[i];
    }
    return nullptr;
}

// --- searching ----------------------------------------------------------------------------------

struct search {
    struct wf_op *op;
    const char *text;   // where the name begins
    const char *quote;  // what must follow it, or ""
    size_t skipped;     // the bytes before it
    bool prefers_exact; // also over a longer name
    struct wf_meanings found;
};

static bool ends_name(const char *p)
{
    return !*p || g_ascii_isspace(*p) || *p == ',' || (*p == ':' && (!p[1] || p[1] == ' '));
}

// Returns how many bytes the name takes of the command, or 0 if the text does not begin with it.
static size_t match(const struct search *s, const char *name, size_t len, bool is_id)
{
    const char *p = s->text;

    for (size_t i = 0; i < len; i++) {
        bool is_gap = name[i] == ' ' || (is_id && name[i] == '-');
        if (is_gap && g_ascii_isspace(*p))
            p += i + 1 < len && name[i + 1] == ' ' ? 0 : strspn(p, WF_BLANKS);
        else if (*p && g_ascii_tolower(*p) == g_ascii_tolower(name[i]))
            p++;
        else
            return 0;
    }
    if (len == 0 || !g_str_has_prefix(p, s->quote) || !ends_name(p + strlen(s->quote)))
        return 0;
    return s->skipped + (size_t)(p - s->text) + strlen(s->quote);
}

// Positive if a is the better match, and 0 if they are equally good.
static int compare(const struct search *s, const struct wf_meaning *a, const struct wf_meaning *b)
{
    if (a->length != b->length && !(s->prefers_exact && a->exact != b->exact))
        return a->length > b->length ? 1 : -1;
    return (int)a->exact - (int)b->exact;
}

static void consider(struct search *s, enum wf_findable kind, const char *id, const char *shown,
                     size_t shown_len)
{
    struct wf_meanings *found = &s->found;
    size_t by_id = match(s, id, strlen(id), true), by_name = match(s, shown, shown_len, false);
    bool exact = by_id > 0 && g_str_has_prefix(s->text, id);
    struct wf_meaning m = {.kind = kind,
                           .length = exact && s->prefers_exact ? by_id : MAX(by_id, by_name)};

    m.exact = exact && m.length == by_id;
    if (m.length == 0 ||
        (kind == WF_FIND_PEOPLE && !exact && wf_user_is_deactivated(&s->op->s->db, id)))
        return;
    int rank = found->n > 0 ? compare(s, &m, &found->all[0]) : 1;
    if (rank > 0)
        *found = (struct wf_meanings){};
    if (rank < 0 || (found->more = found->n == WF_MEANINGS_MAX))
        return;
    m.id = wf_arena_text(s->op->arena, id);
    m.shown = shown_len > 0 ? wf_arena_copy(s->op->arena, shown, shown_len) : m.id;
    found->all[found->n++] = m;
}

static void search_people(struct search *s)
{
    struct wf_db *db = &s->op->s->db;
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT name, display_name FROM users WHERE kind = ? ORDER BY name", "i",
                    (int64_t)WF__ACTOR_KIND__USER);

    while (wf_db_next(db, q))
        consider(s, WF_FIND_PEOPLE, wf_db_text(q, 0), wf_db_text(q, 1), strlen(wf_db_text(q, 1)));
}

// This runs on the consensus thread, so it unpacks no resource.
static void search_resources(struct search *s, const struct kind *k)
{
    struct wf_db *db = &s->op->s->db;
    const ProtobufCFieldDescriptor *holder =
        protobuf_c_message_descriptor_get_field_by_name(&wf__config_changed__descriptor, k->prefix);
    const ProtobufCFieldDescriptor *display_name =
        protobuf_c_message_descriptor_get_field_by_name(holder->descriptor, "display_name");
    sqlite3_stmt *q = wf_db_query(db, "SELECT name, doc FROM things WHERE kind = ? ORDER BY name",
                                  "i", (int64_t)holder->id);

    while (wf_db_next(db, q)) {
        const uint8_t *doc = sqlite3_column_blob(q, 1);
        struct wf_wire wire = wf_wire_of(doc, (size_t)sqlite3_column_bytes(q, 1));
        struct wf_wire_field f;
        bool has_name = false;
        while (!has_name && wf_wire_next(&wire, &f))
            has_name = f.number == display_name->id && f.data;
        consider(s, k->kind, wf_db_text(q, 0), has_name ? (const char *)f.data : "",
                 has_name ? f.len : 0);
    }
}

struct wf_meanings wf_typed_meanings(struct wf_typed *t, const char *text, unsigned kinds)
{
    static const char *const quotes[][2] = {{"\"", "\""}, {"“", "”"}};
    const struct kind *only = prefix_of(text);
    // A button has IDs: "cover night shift 1800000000" is not about the schedule "Night shift".
    bool has_ids = only || (t->command->pressed && !wf_typed_answers_which(t));
    struct search s = {.op = t->op, .quote = "", .prefers_exact = has_ids};

    if (!*text || !wf_has_schema(t->op, WF_SCHEMA_10))
        return s.found;
    s.skipped = only ? strlen(only->prefix) + 1 : (size_t)(*text == '@');
    for (size_t i = 0; i < G_N_ELEMENTS(quotes) && !*s.quote; i++)
        if (g_str_has_prefix(text + s.skipped, quotes[i][0])) {
            s.skipped += strlen(quotes[i][0]);
            s.quote = quotes[i][1];
        }
    s.text = text + s.skipped;
    for (size_t i = 0; i < G_N_ELEMENTS(kinds_table); i++) {
        const struct kind *k = &kinds_table[i];
        if (!(kinds & k->kind) || (only && only != k))
            continue;
        if (k->kind == WF_FIND_PEOPLE)
            search_people(&s);
        else
            search_resources(&s, k);
    }
    return s.found;
}

struct wf_meanings wf_typed_whole_meanings(struct wf_typed *t, const char *text, unsigned kinds)
{
    struct wf_meanings found = wf_typed_meanings(t, text, kinds);
    const char *rest = text + found.all[0].length;

    return rest[strspn(rest, WF_BLANKS)] ? (struct wf_meanings){} : found;
}

// --- asking -------------------------------------------------------------------------------------

const char *wf_meaning_target(struct wf_arena *a, const struct wf_meaning *m)
{
    return wf_arena_printf(a, "%s:%s", kind_of(m->kind)->prefix, m->id);
}

// text is the end of the command, or a copy of some of its words. Returns NULL if the command lacks it.
static const char *place_in(const char *command, const char *text)
{
    if (g_str_has_suffix(command, text))
        return command + strlen(command) - strlen(text);
    for (const char *p = command; *p && (p = strstr(p + 1, text));)
        if (g_ascii_isspace(p[-1]) && ends_name(p + strlen(text)))
            return p;
    return nullptr;
}

static void offer(struct wf_typed *t, const char *text, const struct wf_meaning *m)
{
    struct wf_arena *a = t->op->arena;
    const char *command = wf_typed_repeated(t), *at = place_in(command, text);
    const char *target = wf_meaning_target(a, m);

    wf_typed_say(t, "• %s for the %s %s", target, kind_of(m->kind)->noun, m->shown);
    if (at && strlen(command) + strlen(target) < WF_CHAT_BUTTON_MAX)
        wf_chat_button(a, wf_typed_card(t), wf_arena_cut(a, target, LABEL_MAX), "%.*s%s%s",
                       (int)(at - command), command, target, at + m->length);
}

void wf_typed_ask_which(struct wf_typed *t, const char *text, const struct wf_meanings *found)
{
    struct wf_op *op = t->op;
    const char *name =
        wf_arena_cut(op->arena, wf_arena_copy(op->arena, text, found->all[0].length), NAME_SHOWN);

    // A form shows no buttons, and nobody reads the reply to a command that is merged.
    if (t->command->from_form || (op->spooled && !op->s->alone)) {
        wf_refuse(op, WF_INVALID_ARGUMENT, WF_WHY_AMBIGUOUS_NAME,
                  "\"%s\" has several meanings. Instead, write an ID, such as %s or %s", name,
                  wf_meaning_target(op->arena, &found->all[0]),
                  wf_meaning_target(op->arena, &found->all[1]));
        return;
    }
    t->reply->rejected = true;
    wf_typed_say(
        t, "Nothing was done yet. Which \"%s\" do you mean? Choose, or type it like this:", name);
    for (size_t i = 0; i < found->n; i++)
        offer(t, text, &found->all[i]);
    if (found->more)
        wf_typed_say(t, "There are more with that name. The console shows their IDs.");
}

bool wf_typed_answers_which(const struct wf_typed *t)
{
    if (!t->command->pressed || !wf_has_schema(t->op, WF_SCHEMA_10))
        return false;
    for (const char *p = t->command->text; (p = strchr(p, ' ')); p++)
        if (prefix_of(p + 1))
            return true;
    return false;
}

// --- one name -----------------------------------------------------------------------------------

const char *wf_typed_take_name(struct wf_typed *t, unsigned kinds)
{
    const struct wf_meanings found = wf_typed_meanings(t, t->rest, kinds);

    if (found.n == 0)
        return wf_typed_word(t);
    const char *name = wf_arena_copy(t->op->arena, t->rest, found.all[0].length);
    t->rest += found.all[0].length;
    t->rest += strspn(t->rest, ",:" WF_BLANKS);
    return name;
}

const char *wf_typed_need_id(struct wf_typed *t, const char *name, enum wf_findable kind)
{
    const struct wf_meanings found = wf_typed_whole_meanings(t, name, kind);

    if (found.n == 1)
        return found.all[0].id;
    if (found.n > 1)
        wf_typed_ask_which(t, name, &found);
    else if (!strpbrk(name, WF_BLANKS) || !wf_has_schema(t->op, WF_SCHEMA_10))
        return name;
    else
        wf_refuse(t->op, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME,
                  "there is no %s \"%s\": write the name as the console shows it",
                  kind_of(kind)->noun, wf_arena_cut(t->op->arena, name, NAME_SHOWN));
    return nullptr;
}

// --- one person ---------------------------------------------------------------------------------

size_t wf_typed_mention_length(struct wf_typed *t, const char *text)
{
    struct wf_arena *a = t->op->arena;
    size_t n = strcspn(text, *text == '@' ? ",:" WF_BLANKS : ">" WF_BLANKS);

    if (*text == '@')
        return wf_contact_at(t->op, t->chat, wf_arena_copy(a, text, n)) ? n : 0;
    return text[n] == '>' && wf_mention_member(a, wf_arena_copy(a, text, n + 1)) ? n + 1 : 0;
}

bool wf_typed_names_person(struct wf_typed *t)
{
    return *t->rest == '@' || wf_mention_member(t->op->arena, wf_typed_peek(t)) ||
           wf_typed_meanings(t, t->rest, WF_FIND_PEOPLE).n > 0;
}

const char *wf_typed_take_person(struct wf_typed *t)
{
    return wf_typed_mention_length(t, t->rest) > 0 ? wf_typed_word(t)
                                                   : wf_typed_take_name(t, WF_FIND_PEOPLE);
}

const char *wf_typed_need_person(struct wf_typed *t, const char *name)
{
    size_t n = wf_typed_mention_length(t, name);

    if (!wf_has_schema(t->op, WF_SCHEMA_10))
        return wf_typed_need_user(t, name);
    if (n > 0)
        return wf_typed_need_user(t, wf_arena_copy(t->op->arena, name, n));
    const char *id = wf_typed_need_id(t, name, WF_FIND_PEOPLE);
    return id && *id == '@' ? id + 1 : id;
}

const char *wf_typed_take_user(struct wf_typed *t)
{
    return wf_has_schema(t->op, WF_SCHEMA_10) ? wf_typed_need_person(t, wf_typed_take_person(t))
                                              : wf_typed_user(t, wf_typed_word(t));
}
