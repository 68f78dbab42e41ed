// SPDX-License-Identifier: Apache-2.0
// Chooses a text-to-speech language. A pure function, any thread.
#ifndef WF_NOTIFY_LANGUAGE_H
#define WF_NOTIFY_LANGUAGE_H

// Returns the most common language of the text's non-Latin script, such as "ru-RU", or else "en-US".
const char *wf_language_of(const char *text);

#endif
