// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/delivery/reply.h"

#include <string.h>

enum { WORD_MAX = 16, DIGITS_MAX = 12 };

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static bool is_letter(char c)
{
    return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
}

// True if the byte begins a letter beyond ASCII in UTF-8. Quotation marks and emoji begin otherwise.
static bool begins_other_letter(char c)
{
    unsigned char u = (unsigned char)c;

    return u >= 0xc3 && u <= 0xed && u != 0xe2 && u != 0xe3;
}

// Reads the word at *p into out, in lower case between two spaces. A long word is cut.
static void read_word(const char **p, char out[WORD_MAX + 3])
{
    size_t n = 0;

    out[n++] = ' ';
    for (; is_letter(**p); ++*p)
        if (n <= WORD_MAX)
            out[n++] = (char)(**p | 0x20);
    strcpy(out + n, " ");
}

static bool take_word(struct wf_sms_reply *r, const char *word)
{
    static const struct {
        const char *words;
        int kind, answer;
    } known[] = {
        {" a ack acknowledge ", WF_REPLY_ANSWER, WF__ANSWER__ACKNOWLEDGE},
        {" c close r resolve ", WF_REPLY_ANSWER, WF__ANSWER__RESOLVE},
        {" e esc escalate ", WF_REPLY_ANSWER, WF__ANSWER__ESCALATE},
        {" s snooze later ", WF_REPLY_ANSWER, WF__ANSWER__SNOOZE},
        {" stop stopall unsubscribe cancel end quit ", WF_REPLY_STOP, 0}, // as carriers have them
        {" start unstop ", WF_REPLY_START, 0},
    };

    for (size_t i = 0; i < sizeof known / sizeof *known && r->kind == WF_REPLY_NONSENSE; i++)
        if (strstr(known[i].words, word)) {
            r->kind = known[i].kind;
            r->answer = (Wf__Answer)known[i].answer;
            return true;
        }
    return false;
}

struct wf_sms_reply wf_reply_parse(const char *p)
{
    static const struct wf_sms_reply nonsense = {.kind = WF_REPLY_NONSENSE};
    struct wf_sms_reply r = nonsense;
    char word[WORD_MAX + 3] = "";

    while (*p) {
        if (is_letter(*p)) {
            read_word(&p, word);
            if (strcmp(word, " alt ") == 0)
                r.named = true;
            else if (!take_word(&r, word))
                return nonsense;
        } else if (begins_other_letter(*p)) {
            return nonsense;
        } else if (is_digit(*p)) {
            if (r.number != 0)
                return nonsense;
            r.code = word[0] == '\0';
            for (int n = 0; n < DIGITS_MAX && is_digit(*p); n++)
                r.number = r.number * 10 + (*p++ - '0');
            if (r.number == 0)
                return nonsense;
        } else {
            p++; // spaces, and quotation marks of any keyboard
        }
    }
    return r.kind == WF_REPLY_ANSWER || r.number == 0 ? r : nonsense;
}

bool wf_reply_is_yes(const char *p)
{
    static const char ignored[] = " \t\r\n.!";
    char word[WORD_MAX + 3];

    p += strspn(p, ignored);
    read_word(&p, word);
    return strcmp(word, " yes ") == 0 && p[strspn(p, ignored)] == '\0';
}

const char *wf_reply_without_false_start(const char *text)
{
    static const char spaces[] = " \t\r\n";
    const char *p = text + strspn(text, spaces);
    char word[WORD_MAX + 3];

    read_word(&p, word);
    bool one_word = p[strspn(p, spaces)] == '\0';
    bool starts = wf_reply_parse(text).kind == WF_REPLY_START;
    return wf_reply_is_yes(text) || (starts && !one_word) ? "" : text;
}
