// SPDX-License-Identifier: Apache-2.0
#include "daemon/runtime/secret.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

// Read one line, a byte at a time, because the bytes after it are not ours. Returns false if the
// byte end has cancelled the line.
static bool read_line(int end, char *out, size_t size)
{
    size_t n = 0;
    for (char c; read(STDIN_FILENO, &c, 1) == 1 && c != '\n';) {
        if (c == end)
            return false;
        if (n + 1 < size)
            out[n++] = c;
    }
    out[n] = '\0';
    return true;
}

// Read a line that the terminal does not show. A normal Ctrl-C would leave the terminal without
// echo. Here it is a byte that ends the line.
static bool read_hidden(const char *question, const struct termios *shown, char *out, size_t size)
{
    struct termios hidden = *shown;
    hidden.c_lflag &= ~(tcflag_t)(ECHO | ISIG);
    hidden.c_cc[VEOL] = shown->c_cc[VINTR];
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &hidden);
    fputs(question, stderr);
    bool done = read_line(shown->c_cc[VINTR], out, size);
    tcsetattr(STDIN_FILENO, TCSAFLUSH, shown);
    fputc('\n', stderr);
    return done;
}

int wf_secret_ask(const char *question, char *out, size_t size, struct wf_err *err)
{
    struct termios shown;
    bool terminal = tcgetattr(STDIN_FILENO, &shown) == 0;
    bool done = terminal ? read_hidden(question, &shown, out, size) : read_line(-1, out, size);
    size_t n = done ? strlen(out) : 0, skip = 0;
    while (n > 0 && isspace((unsigned char)out[n - 1]))
        n--;
    while (skip < n && isspace((unsigned char)out[skip]))
        skip++;
    memmove(out, out + skip, n - skip);
    out[n - skip] = '\0';
    if (!*out)
        return wf_fail_reason(err, WF_CANCELLED, WF_WHY_WRONG_KEY,
                              "nothing was changed: no key was given");
    return WF_OK;
}
