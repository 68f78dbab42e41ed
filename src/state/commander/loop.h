// SPDX-License-Identifier: Apache-2.0
// The commander's loop. The rules:
//
// - One prompt stands at a time: a sitrep that is due, else a turn that is nearly over, else key
//   customers who are waiting, else the next of six questions. It follows from the incident and the
//   time, so asking makes no event.
// - A question comes an interval after the last one was answered or put off, and waits for its
//   answer. The next question may be answered before its time.
// - What is put off comes again after the interval. So does a sitrep that is not posted. A hand-over
//   that was answered is asked for again after an hour, and key customers after three intervals.
// - Where incidents have chat channels, the commander gets each prompt in a direct message.
#ifndef WF_STATE_LOOP_H
#define WF_STATE_LOOP_H

#include "state/core/machine.h"

// The prompt that stands, and the first that is still to come. Each may be NULL.
struct wf_prompts {
    Wf__Prompt *now, *next;
};
struct wf_prompts wf_loop_prompts(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                                  wf_unix_ms at);

void wf_loop_answer(struct wf_op *op, const Wf__AnswerPromptRequest *r);
void wf_loop_set(struct wf_op *op, const Wf__SetLoopRequest *r);

// The incident has changed, and its commander may have to get a prompt in chat.
void wf_loop_look(struct wf_op *op, const Wf__Incident *inc);
void wf_loop_fall_due(struct wf_op *op, const char *incident);

int wf_query_prompt(struct wf_state_reader *r, const Wf__GetPromptRequest *q,
                    ProtobufCMessage **out, struct wf_err *err);

#endif
