// SPDX-License-Identifier: Apache-2.0
// Asks a person at a terminal. Answers can be edited (libedit). Pasted text is one answer, also if
// it has several lines. One thread.
#ifndef WF_CLI_PROMPT_H
#define WF_CLI_PROMPT_H

#include <stdbool.h>
#include <stdio.h>

#include "base/buf.h"

struct wf_prompt;

// in and out must be terminals. Returns NULL if out of memory or if the terminal cannot be used.
struct wf_prompt *wf_prompt_new(FILE *in, FILE *out);
void wf_prompt_free(struct wf_prompt *prompt);

// Ask a question. answer contains the initial text, and afterwards the person's answer without
// spaces at its ends. Returns false if the person left with Ctrl-C or Ctrl-D, or if the terminal is
// gone. answer then has the text so far.
bool wf_prompt_ask(struct wf_prompt *prompt, const char *question, struct wf_buf *answer);

// Discard what was typed before the next question can be read, because it answers something else.
void wf_prompt_forget(struct wf_prompt *prompt);

// Reads a line from the terminal without echo. Returns its length, or 0 after Ctrl-C or an error.
size_t wf_prompt_hidden(FILE *in, FILE *out, const char *label, char *text, size_t size);

#endif
