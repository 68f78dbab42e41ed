// SPDX-License-Identifier: Apache-2.0
#include "state/chat/commands/chat_targets.h"

#include <glib.h>
#include <string.h>
#include <strings.h>

#include "base/text/words.h"
#include "state/chat/commands/chat_names.h"

#define EVERY_MEMBER   "all:"
#define NO_BREAK_SPACE "\u00a0"

enum { PAGEABLE = WF_FIND_PEOPLE | WF_FIND_TEAMS | WF_FIND_SCHEDULES | WF_FIND_SERVICES };

struct reader {
    struct wf_typed *t;
    const char *text;
    bool has_sentence; // after the names
    struct wf_targets *list;
};

void wf_targets_add(struct wf_targets *list, const char *target)
{
    for (size_t i = 0; i < list->n; i++)
        if (strcmp(list->all[i], target) == 0)
            return;
    if (list->n < G_N_ELEMENTS(list->all))
        list->all[list->n++] = target;
}

static const char *word_at(const struct reader *r, const char *text)
{
    return wf_arena_copy(r->t->op->arena, text, strcspn(text, "," WF_BLANKS));
}

// "page db replica is gone" may be for db, or for DB Replica.
static void add_first_word(const struct reader *r, unsigned kinds, struct wf_meanings *found)
{
    const char *word = word_at(r, r->text);

    if (found->n == 0 || found->all[0].length <= strlen(word))
        return;
    const struct wf_meanings alone = wf_typed_whole_meanings(r->t, word, kinds);
    for (size_t i = 0; i < alone.n && found->n < WF_MEANINGS_MAX; i++) {
        const struct wf_meaning *m = &alone.all[i];
        bool is_new = m->exact;
        for (size_t k = 0; k < found->n; k++)
            is_new &= found->all[k].kind != m->kind || strcmp(found->all[k].id, m->id) != 0;
        if (is_new)
            found->all[found->n++] = *m;
    }
}

// A mention means a person, even if a team has the same name.
static bool read_mention(struct reader *r, size_t length)
{
    struct wf_arena *a = r->t->op->arena;
    const char *user = wf_typed_need_user(r->t, wf_arena_copy(a, r->text, length));

    if (user)
        wf_targets_add(r->list, wf_arena_printf(a, "user:%s", user));
    r->text += length;
    return user != nullptr;
}

// An unknown word goes into the list, so that the request refuses it. It may also be "oncall:ic".
static bool read_name(struct reader *r)
{
    struct wf_arena *a = r->t->op->arena;
    bool everybody = strncasecmp(r->text, EVERY_MEMBER, strlen(EVERY_MEMBER)) == 0;
    unsigned kinds = everybody ? WF_FIND_TEAMS : PAGEABLE;

    r->text += everybody ? strlen(EVERY_MEMBER) : 0;
    struct wf_meanings found = wf_typed_meanings(r->t, r->text, kinds);
    if (r->has_sentence)
        add_first_word(r, kinds, &found);
    if (found.n > 1) {
        wf_typed_ask_which(r->t, r->text, &found);
        return false;
    }
    const char *word = word_at(r, r->text), *id = found.n ? found.all[0].id : word + (*word == '@');
    wf_targets_add(r->list, everybody ? wf_arena_printf(a, EVERY_MEMBER "%s", id)
                            : found.n ? wf_meaning_target(a, &found.all[0])
                                      : id);
    r->text += found.n ? found.all[0].length : strlen(word);
    return true;
}

// True if the text begins with something that can only be a target.
static bool is_marked(const struct reader *r, const char *text)
{
    const char *word = word_at(r, text), *colon = strchr(word, ':');

    return *text == '@' || wf_typed_mention_length(r->t, text) > 0 ||
           (colon && colon[1] &&
            wf_word_among(wf_arena_copy(r->t->op->arena, word, (size_t)(colon - word)),
                          "user team schedule service all oncall"));
}

// Skips what stands between two names. False if no name follows.
static bool skip_to_name(struct reader *r, bool after_mention)
{
    const char *next = r->text + strspn(r->text, ",:" WF_BLANKS);

    while (g_str_has_prefix(next, NO_BREAK_SPACE)) // some clients put it after a mention
        next += strlen(NO_BREAK_SPACE) + strspn(next + strlen(NO_BREAK_SPACE), WF_BLANKS);
    size_t gap = (size_t)(next - r->text);
    bool has_comma = memchr(r->text, ',', gap) != nullptr;
    bool has_colon = memchr(r->text, ':', gap) != nullptr;
    bool has_and = wf_word_among(word_at(r, next), "and &") != 0;

    r->text = next;
    if (has_and) {
        next += strcspn(next, WF_BLANKS);
        next += strspn(next, WF_BLANKS);
    }
    if (!*next || (has_colon && r->has_sentence))
        return false;
    // After a comma, a mistyped name must not pass as the sentence. But "@ada, the disk is full" is common.
    bool is_name = !r->has_sentence || is_marked(r, next) || (has_comma && !after_mention) ||
                   ((has_comma || has_and) && wf_typed_meanings(r->t, next, PAGEABLE).n > 0);
    r->text = is_name ? next : r->text;
    return is_name;
}

static bool read_all(struct reader *r)
{
    r->text += strspn(r->text, "," WF_BLANKS);
    // Each name costs a search, and a repeated name does not fill the list.
    for (int left = 2 * WF_TARGETS_MAX; *r->text; left--) {
        size_t mention = wf_typed_mention_length(r->t, r->text);
        if (left == 0) {
            wf_typed_refuse(r->t, "the command has too many names: name a team instead");
            return false;
        }
        if (!(mention > 0 ? read_mention(r, mention) : read_name(r)))
            return false;
        if (!skip_to_name(r, mention > 0))
            break;
    }
    return true;
}

bool wf_typed_read_targets(struct wf_typed *t, const char *text, struct wf_targets *list)
{
    return read_all(&(struct reader){.t = t, .text = text, .list = list});
}

bool wf_typed_take_targets(struct wf_typed *t, struct wf_targets *list)
{
    struct reader r = {.t = t, .text = t->rest, .has_sentence = true, .list = list};
    bool ok = read_all(&r);

    t->rest += r.text - t->rest;
    return ok;
}
