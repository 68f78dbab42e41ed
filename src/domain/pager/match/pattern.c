// SPDX-License-Identifier: Apache-2.0
// Thompson's construction: all ways through the program are followed side by side.
#include "domain/pager/match/pattern.h"

#include <stdlib.h>
#include <string.h>

#include "base/limits/alerts.h"

// x is a CHARACTER's code, a SET's place in the pattern, or how far to JUMP. A FORK goes both ways.
enum operation { CHARACTER, SET, ANY, FORK, JUMP, BEGIN, END };
struct instruction {
    enum operation op;
    int x;
};

struct program {
    const char *pattern, *at, *fault;
    bool any_case;
    int64_t work;
    int n, written; // the second one with those that {0} has dropped
    struct instruction code[WF_PATTERN_MAX];
};

// --- characters ---------------------------------------------------------------------------------

static bool between(int c, int low, int high)
{
    return low <= c && c <= high;
}

static int other_case(int c)
{
    return between(c | 0x20, 'a', 'z') ? c ^ 0x20 : c;
}

static int take_character(const char **s)
{
    int c = (unsigned char)*(*s)++, more = (c >= 0xc0) + (c >= 0xe0) + (c >= 0xf0);

    for (c &= more ? 0x3f >> more : 0xff; more > 0 && (**s & 0xc0) == 0x80; more--)
        c = c << 6 | (*(*s)++ & 0x3f);
    return c;
}

static bool take(struct program *p, const char *text)
{
    bool there = *p->at == *text && strncmp(p->at, text, strlen(text)) == 0;

    p->at += there ? strlen(text) : 0;
    return there;
}

static void fail(struct program *p, const char *fault)
{
    p->fault = p->fault ? p->fault : fault;
}

static int take_literal(struct program *p)
{
    bool escaped = take(p, "\\");
    int c = *p->at ? take_character(&p->at) : 0;

    if (c == 0)
        fail(p, escaped ? "it ends with a backslash" : "a ] is missing");
    if (escaped && (c == 'n' || c == 't'))
        return c == 'n' ? '\n' : '\t';
    if (escaped && (other_case(c) != c || between(c, '0', '9')))
        fail(p, "only \\d, \\w, \\s, their capitals, \\n and \\t are known");
    return c;
}

static bool is_class(const char *s)
{
    return s[0] == '\\' && s[1] && strchr("dDwWsS", s[1]);
}

// Takes "a", "a-z" or "\d". True if c is in it.
static bool take_range(struct program *p, int c)
{
    if (is_class(p->at)) {
        int letter = p->at[1], small = letter | 0x20;
        bool in = small == 's'
                      ? c == ' ' || (between(c, '\t', '\r') && c != '\v')
                      : between(c, '0', '9') || (small == 'w' && (c == '_' || other_case(c) != c));
        p->at += 2;
        return in == (letter == small);
    }
    if (take(p, "[:"))
        fail(p, "classes like [:alpha:] are not known");
    int low = take_literal(p), high = low;
    if (p->at[0] == '-' && p->at[1] != ']' && take(p, "-"))
        high = take_literal(p);
    if (high < low)
        fail(p, "a range ends before it begins");
    return between(c, low, high) || (p->any_case && between(other_case(c), low, high));
}

// Takes "[^a-z_]" or "\d". True if c is in it.
static bool take_set(struct program *p, int c)
{
    if (!take(p, "["))
        return take_range(p, c);
    bool negated = take(p, "^"), in = false;
    do {
        in = take_range(p, c) || in;
        p->work++;
    } while (!p->fault && !take(p, "]"));
    return in != negated;
}

// --- compiling ----------------------------------------------------------------------------------

static void insert(struct program *p, int at, enum operation op, int x)
{
    if (p->written++ >= WF_PATTERN_MAX) {
        fail(p, "it is too long, with its repetitions written out");
        return;
    }
    memmove(p->code + at + 1, p->code + at, (size_t)(p->n - at) * sizeof *p->code);
    p->code[at] = (struct instruction){op, x};
    p->work += 1 + (p->n++ - at) / 16;
}

// Repeats the code from start on. max -1: without end.
static void repeat(struct program *p, int start, int min, int max)
{
    int len = p->n - start, copies = max < 0 ? min : max;

    if (max == 0 || len == 0) {
        p->n = start;
        return;
    }
    for (int i = 1; i < copies && !p->fault; i++) {
        if (i >= min)
            insert(p, p->n, FORK, len + 1);
        for (int k = start; k < start + len; k++)
            insert(p, p->n, p->code[k].op, p->code[k].x);
    }
    if (max < 0)
        insert(p, p->n, FORK, -len);
    if (min == 0)
        insert(p, start, FORK, p->n - start + 1);
}

// Returns -1 if there is no number.
static int take_number(struct program *p)
{
    int n = -1;

    while (between(*p->at, '0', '9') && n <= WF_PATTERN_MAX)
        n = (n < 0 ? 0 : 10 * n) + *p->at++ - '0';
    return n;
}

static bool is_repetition(const char *s)
{
    return *s == '*' || *s == '+' || *s == '?' || (*s == '{' && between(s[1], '0', '9'));
}

static void take_repetition(struct program *p, int start)
{
    char sign = *p->at++;
    int min = sign == '+', max = sign == '?' ? 1 : -1;

    if (sign == '{') {
        min = take_number(p);
        max = take(p, ",") ? take_number(p) : min;
        if (!take(p, "}") || (max >= 0 && max < min))
            fail(p, "a repetition is {2}, {2,} or {2,5}");
    }
    take(p, "?"); // a lazy one matches the same texts
    repeat(p, start, min, max);
}

static void take_choice(struct program *p, int depth);

static void take_atom(struct program *p, int depth)
{
    if (take(p, "(?:") || take(p, "(")) {
        if (*p->at == '?')
            fail(p, "only (?: is known, and (?i) at the beginning");
        if (depth == WF_PATTERN_DEPTH)
            fail(p, "its groups are nested too deeply");
        take_choice(p, depth + 1);
        if (!take(p, ")"))
            fail(p, "a ) is missing");
    } else if (is_repetition(p->at)) {
        fail(p, "a repetition has nothing to repeat; any text is .*");
    } else if (*p->at == '[' || is_class(p->at)) {
        insert(p, p->n, SET, (int)(p->at - p->pattern));
        take_set(p, 0);
    } else {
        enum operation op = take(p, ".")   ? ANY
                            : take(p, "^") ? BEGIN
                            : take(p, "$") ? END
                                           : CHARACTER;
        insert(p, p->n, op, op == CHARACTER ? take_literal(p) : 0);
    }
}

static void take_sequence(struct program *p, int depth)
{
    while (!p->fault && *p->at && *p->at != '|' && *p->at != ')') {
        int start = p->n;
        take_atom(p, depth);
        if (is_repetition(p->at))
            take_repetition(p, start);
    }
}

static void take_choice(struct program *p, int depth)
{
    int start = p->n;

    take_sequence(p, depth);
    while (!p->fault && take(p, "|")) {
        insert(p, start, FORK, p->n - start + 2);
        int second = p->n;
        take_sequence(p, depth);
        insert(p, second, JUMP, p->n - second + 1);
    }
}

static void compile(struct program *p, const char *pattern)
{
    p->pattern = p->at = pattern;
    p->fault = NULL;
    p->work = p->n = p->written = 0;
    p->any_case = take(p, "(?i)");
    take_choice(p, 0);
    if (*p->at)
        fail(p, "a ( is missing");
}

const char *wf_pattern_fault(const char *pattern)
{
    struct program p;

    compile(&p, pattern);
    return p.fault;
}

// --- matching -----------------------------------------------------------------------------------

// The instructions that are reached at one place of the text.
struct reached {
    int n;
    short list[WF_PATTERN_MAX + 1];
    bool has[WF_PATTERN_MAX + 1];
};

static void reach(struct reached *r, int i)
{
    if (!r->has[i])
        r->list[r->n++] = (short)i;
    r->has[i] = true;
}

static bool accepts(struct program *p, struct instruction in, int c)
{
    if (in.op == SET) {
        p->at = p->pattern + in.x;
        return take_set(p, c);
    }
    return in.op == ANY ||
           (in.op == CHARACTER && (in.x == c || (p->any_case && in.x == other_case(c))));
}

// Goes over one character, or the end (-1), and empties now. True if the program's end is reached.
static bool advance(struct program *p, struct reached *now, struct reached *next, bool first, int c)
{
    for (int k = 0; k < now->n; k++) {
        int i = now->list[k];
        if (i == p->n)
            continue;
        struct instruction in = p->code[i];
        if (in.op == FORK || in.op == JUMP)
            reach(now, i + in.x);
        if (in.op == FORK || (in.op == BEGIN && first) || (in.op == END && c < 0))
            reach(now, i + 1);
        else if (c >= 0 && accepts(p, in, c))
            reach(next, i + 1);
    }
    bool done = now->has[p->n];
    p->work += now->n;
    while (now->n > 0)
        now->has[now->list[--now->n]] = false;
    return done;
}

bool wf_pattern_matches(const char *pattern, const char *text, int64_t *steps)
{
    struct reached r[2] = {{.n = 0}, {.n = 0}};
    struct program p;
    bool matches = false;

    compile(&p, pattern);
    reach(&r[0], 0);
    for (size_t i = 0; !p.fault && r[i % 2].n > 0 && p.work <= *steps; i++) {
        int c = *text ? take_character(&text) : -1;
        matches = advance(&p, &r[i % 2], &r[1 - i % 2], i == 0, c) && c < 0;
    }
    *steps -= p.work;
    return matches && *steps >= 0;
}

// --- searching a stream -------------------------------------------------------------------------

// A lazy DFA. A state is a set of reached instructions, and remembers which state each character
// has led to. Only new transitions cost steps, so the length of a text hardly matters.
enum { STATES = 64, CLASSES = 256, ASCII = 128, START = 0 };

struct search_state {
    uint64_t set[WF_PATTERN_MAX / 64 + 1];
    uint8_t next[CLASSES]; // START: not yet known
};

struct wf_pattern_search {
    struct program program;
    struct reached now, next;
    int64_t steps;
    bool found;
    int current, n_states, n_wide;
    struct search_state states[STATES];
    int wide[]; // the pattern's characters beyond ASCII
};

struct wf_pattern_search *wf_pattern_search_new(const char *pattern, int64_t steps)
{
    struct wf_pattern_search *s = calloc(1, sizeof *s + strlen(pattern) * sizeof *s->wide);

    if (!s)
        return NULL;
    compile(&s->program, pattern);
    s->steps = s->program.fault ? -1 : steps;
    s->n_states = START + 1;
    while (*pattern) {
        int c = take_character(&pattern);
        if (c >= ASCII)
            s->wide[s->n_wide++] = c;
    }
    return s;
}

// Characters that compare alike with all of the pattern's characters share their transitions.
static int class_of(const struct wf_pattern_search *s, int c)
{
    int class = c < ASCII ? c : ASCII;

    for (int i = 0; c >= ASCII && i < s->n_wide; i++)
        class += (s->wide[i] < c) + (s->wide[i] <= c);
    return class;
}

// Runs the program over one character or the end (-1), and leaves the result in s->next.
static void search_step(struct wf_pattern_search *s, int c)
{
    reach(&s->now, 0); // a match may begin anywhere
    for (int word = 0; word <= s->program.n / 64; word++)
        for (uint64_t bits = s->states[s->current].set[word]; bits; bits &= bits - 1)
            reach(&s->now, word * 64 + __builtin_ctzll(bits));
    s->found = advance(&s->program, &s->now, &s->next, s->current == START, c);
}

// Moves to the state for s->next, which it empties. A full cache starts over.
static void enter_state(struct wf_pattern_search *s, int class)
{
    struct search_state state = {.set = {0}};
    int to = START + 1;

    while (s->next.n > 0) {
        int i = s->next.list[--s->next.n];
        s->next.has[i] = false;
        state.set[i / 64] |= UINT64_C(1) << i % 64;
    }
    while (to < s->n_states && memcmp(s->states[to].set, state.set, sizeof state.set) != 0)
        to++;
    if (to == STATES)
        to = s->n_states = START + 1;
    else if (class < CLASSES)
        s->states[s->current].next[class] = (uint8_t)to;
    if (to == s->n_states)
        s->states[s->n_states++] = state;
    s->current = to;
}

void wf_pattern_search_feed(struct wf_pattern_search *s, const char *text, size_t len)
{
    for (const char *end = text + len; text < end && !s->found && s->program.work <= s->steps;) {
        int c = take_character(&text), class = class_of(s, c);
        int to = class < CLASSES ? s->states[s->current].next[class] : START;
        if (to != START) {
            s->current = to;
        } else {
            search_step(s, c);
            enter_state(s, class);
        }
    }
}

bool wf_pattern_search_end(struct wf_pattern_search *s)
{
    bool complete = s->found || s->program.work <= s->steps;

    if (complete && !s->found)
        search_step(s, -1);
    return complete;
}

bool wf_pattern_search_found(const struct wf_pattern_search *s)
{
    return s->found;
}
