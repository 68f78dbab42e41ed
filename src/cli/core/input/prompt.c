// SPDX-License-Identifier: Apache-2.0
#include "cli/core/input/prompt.h"

#include <histedit.h>
#include <locale.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>
#include <wchar.h>

// Terminals send these before and after pasted text if they are asked to (xterm's "bracketed
// paste").
#define PASTE_BEGINS "\033[200~"
static const wchar_t PASTE_ENDS[] = L"\033[201~";
enum { PASTE_END_LEN = 6 };

struct wf_prompt {
    EditLine *line;
    FILE *in, *out;
    const char *question;
    bool left;
    struct sigaction before; // the earlier handler of SIGHUP
};

static char *question_of(EditLine *line)
{
    struct wf_prompt *p;
    el_get(line, EL_CLIENTDATA, &p);
    return (char *)p->question;
}

static unsigned char leave(EditLine *line, int key)
{
    struct wf_prompt *p;
    (void)key;
    el_get(line, EL_CLIENTDATA, &p);
    p->left = true;
    return CC_NEWLINE;
}

// Ctrl-D leaves the question if the line is empty, and otherwise deletes a character.
static unsigned char leave_or_delete(EditLine *line, int key)
{
    const LineInfo *now = el_line(line);
    if (now->buffer == now->lastchar)
        return leave(line, key);
    if (now->cursor < now->lastchar) {
        el_cursor(line, 1);
        el_deletestr(line, 1);
    }
    return CC_REFRESH;
}

// Ctrl-Z suspends the program. The question continues afterwards.
static unsigned char suspend(EditLine *line, int key)
{
    (void)key;
    el_set(line, EL_PREP_TERM, 0);
    raise(SIGTSTP);
    el_set(line, EL_PREP_TERM, 1);
    return CC_REDISPLAY;
}

// Take pasted text as a whole. Its newlines are part of the text and do not submit the answer.
static unsigned char paste(EditLine *line, int key)
{
    size_t n = 0, cap = 256;
    wchar_t *text = malloc(cap * sizeof *text), *grown;
    (void)key;
    while (text && el_wgetc(line, &text[n]) == 1) {
        if (text[n] == L'\r')
            text[n] = L'\n';
        n++;
        if (n >= PASTE_END_LEN &&
            wmemcmp(text + n - PASTE_END_LEN, PASTE_ENDS, PASTE_END_LEN) == 0) {
            text[n - PASTE_END_LEN] = L'\0';
            el_winsertstr(line, text);
            break;
        }
        if (n == cap) {
            grown = realloc(text, 2 * cap * sizeof *text);
            if (!grown)
                break;
            text = grown;
            cap *= 2;
        }
    }
    free(text);
    return CC_REFRESH;
}

// Keys that terminals send as "ESC [" and more (ECMA-48 5.4, a control sequence). Each one has a
// short sequence of our own, PRIVATE and its position here, which libedit binds to the command.
#define PRIVATE "\033\037"
static const struct {
    const char *sent, *command;
} SEQUENCES[] = {
    {"C", "ed-next-char"},         {"D", "ed-prev-char"},    {"H", "ed-move-to-beg"},
    {"F", "ed-move-to-end"},       {"1~", "ed-move-to-beg"}, {"4~", "ed-move-to-end"},
    {"3~", "ed-delete-next-char"}, {"1;5C", "em-next-word"}, {"1;5D", "ed-prev-word"},
    {"1;3C", "em-next-word"},      {"1;3D", "ed-prev-word"},
};
enum { N_SEQUENCES = sizeof SEQUENCES / sizeof SEQUENCES[0] };

// Read a control sequence to its end. An unknown sequence types nothing.
static unsigned char take_sequence(EditLine *line, int key)
{
    char sent[16] = "";
    wchar_t c;
    for (size_t n = 0; el_wgetc(line, &c) == 1; n++) {
        if (n < sizeof sent - 1)
            sent[n] = (char)(c < 0x80 ? c : '?');
        if (n == 0 && c == L'[') // the Linux console's F1 to F5: one more
            continue;
        if (c < 0x20 || c > 0x3f)
            break;
    }
    if (strcmp(sent, "200~") == 0)
        return paste(line, key);
    for (int i = 0; i < N_SEQUENCES; i++)
        if (strcmp(sent, SEQUENCES[i].sent) == 0) {
            const char ours[] = {PRIVATE[0], PRIVATE[1], (char)('a' + i), '\0'};
            el_push(line, ours);
        }
    return CC_NORM;
}

static void bind(EditLine *line)
{
    static const char *const keys[][2] = {
        {"^C", "wf-leave"},      {"^Z", "wf-suspend"},       {"^D", "wf-leave-or-delete"},
        {"\\e[", "wf-sequence"}, {"\\e\\e[", "wf-sequence"}, // some terminals send this with Alt
    };
    el_set(line, EL_ADDFN, "wf-leave", "Leave the question", leave);
    el_set(line, EL_ADDFN, "wf-leave-or-delete", "Leave, or delete a character", leave_or_delete);
    el_set(line, EL_ADDFN, "wf-suspend", "Stop for a while", suspend);
    el_set(line, EL_ADDFN, "wf-sequence", "Take a key or what is pasted", take_sequence);
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++)
        el_set(line, EL_BIND, keys[i][0], keys[i][1], NULL);
    for (int i = 0; i < N_SEQUENCES; i++) {
        const char ours[] = {PRIVATE[0], PRIVATE[1], (char)('a' + i), '\0'};
        el_set(line, EL_BIND, ours, SEQUENCES[i].command, NULL);
    }
}

// Does nothing: libedit restores the terminal and raises the signal again. This handler stays until
// the prompt is freed. The terminal may be gone before the signal comes, and the typed text must be
// saved first.
static void on_hang_up(int signal)
{
    (void)signal;
}

struct wf_prompt *wf_prompt_new(FILE *in, FILE *out)
{
    struct wf_prompt *p = calloc(1, sizeof *p);
    // The text is written as UTF-8, whatever the locale is.
    if (!p || !setlocale(LC_CTYPE, "C.UTF-8") || !(p->line = el_init("watchfire", in, out, out))) {
        free(p);
        return NULL;
    }
    const struct sigaction stay = {.sa_handler = on_hang_up};
    sigaction(SIGHUP, &stay, &p->before);
    p->in = in;
    p->out = out;
    el_set(p->line, EL_CLIENTDATA, p);
    el_set(p->line, EL_PROMPT, question_of);
    el_set(p->line, EL_EDITOR, "emacs");
    el_set(p->line, EL_SIGNAL, 1);
    el_source(p->line, NULL); // ~/.editrc, for those who like vi
    bind(p->line);
    el_set(p->line, EL_SETTY, "-d", "-isig", NULL); // Ctrl-C is a key: typed text is kept
    return p;
}

void wf_prompt_free(struct wf_prompt *p)
{
    if (!p)
        return;
    el_end(p->line);
    sigaction(SIGHUP, &p->before, NULL);
    free(p);
}

static void trim(struct wf_buf *text)
{
    size_t space = 0;
    while (text->len > 0 && strchr(" \t\r\n", text->data[text->len - 1]))
        text->len--;
    while (space < text->len && strchr(" \t\r\n", text->data[space]))
        space++;
    memmove(text->data, text->data + space, text->len - space);
    text->len -= space;
}

// Put the initial text into the line, as if it were pasted.
static void offer(struct wf_prompt *p, struct wf_buf *answer)
{
    WF_SCOPED_BUF(keys, answer->max + 2 * sizeof PASTE_BEGINS);
    wf_buf_printf(&keys, PASTE_BEGINS "%s\033[201~", wf_buf_cstr(answer));
    const char *s = wf_buf_cstr(&keys);
    if (s)
        el_push(p->line, s);
}

// Take the text in the line, also if the terminal is gone.
static void take_line(struct wf_prompt *p, struct wf_buf *answer)
{
    const LineInfo *now = el_line(p->line);
    wf_buf_append(answer, now->buffer, (size_t)(now->lastchar - now->buffer));
}

bool wf_prompt_ask(struct wf_prompt *p, const char *question, struct wf_buf *answer)
{
    int n = 0;
    p->question = question;
    p->left = false;
    if (answer->len > 0)
        offer(p, answer);
    fputs("\033[?2004h", p->out);
    el_set(p->line, EL_PREP_TERM, 1); // before the question is visible: Ctrl-C is a key from now on
    const char *said = el_gets(p->line, &n);
    fputs(p->left ? "\n\033[?2004l" : "\033[?2004l", p->out);
    fflush(p->out);
    wf_buf_reset(answer);
    if (said && n > 0)
        wf_buf_append(answer, said, (size_t)n);
    else if (!said)
        take_line(p, answer);
    trim(answer);
    return said && !p->left;
}

void wf_prompt_forget(struct wf_prompt *p)
{
    tcflush(fileno(p->in), TCIFLUSH);
}

size_t wf_prompt_hidden(FILE *in, FILE *out, const char *label, char *text, size_t size)
{
    struct termios before, hidden;
    int fd = fileno(in);
    if (tcgetattr(fd, &before) != 0)
        return 0;
    // Ctrl-C ends the line: as a signal it would leave the terminal without echo.
    hidden = before;
    hidden.c_lflag &= ~(tcflag_t)(ECHO | ISIG);
    hidden.c_cc[VEOL] = before.c_cc[VINTR];
    if (tcsetattr(fd, TCSAFLUSH, &hidden) != 0)
        return 0;
    fprintf(out, "%s (not shown): ", label);
    fflush(out);
    ssize_t n = read(fd, text, size);
    tcsetattr(fd, TCSAFLUSH, &before);
    fputc('\n', out);
    return n > 0 && (cc_t)text[n - 1] != before.c_cc[VINTR] ? (size_t)n : 0;
}
