// SPDX-License-Identifier: Apache-2.0
// The fields of a chat command. A chat may show them as a form, and a typed command has them as its words.
#ifndef WF_PAGER_CHAT_FORM_H
#define WF_PAGER_CHAT_FORM_H

#include <stdbool.h>

enum { WF_CHAT_FIELDS = 6 };

enum wf_chat_widget {
    WF_CHAT_LINE,
    WF_CHAT_TEXT,
    WF_CHAT_ONE,
    WF_CHAT_SEVERAL,
    WF_CHAT_CHECKBOX,
    WF_CHAT_PERSON, // its value is a mention, or a name where the chat has no picker
    WF_CHAT_TIME,   // its value is in seconds since 1970
};

// What a field takes from a typed command.
enum wf_chat_syntax {
    WF_TYPED_NEVER,
    WF_TYPED_WORD,
    WF_TYPED_MENTION,  // "@ada", or a person's name
    WF_TYPED_SERVICE,  // its ID or display name
    WF_TYPED_SCHEDULE, // likewise
    WF_TYPED_DURATION, // "30m", "1h30m", "2 hours"
    WF_TYPED_REST,
};

struct wf_chat_option {
    const char *value, *label; // a list ends with {0}
};

struct wf_chat_field {
    const char *name, *label; // without a label, the form omits the field
    enum wf_chat_widget widget;
    bool optional;
    const char *hint;
    const struct wf_chat_option *options; // NULL: the choices of the ChatForm
    const char *initial;                  // its default, or NULL
    enum wf_chat_syntax syntax;
    const char *keyword; // the word that must be typed before it, or NULL
};

struct wf_chat_form {
    const char *title, *submit;
    const char *main_field; // shows the errors that name no field
    bool shows_reply;       // after a submission; otherwise the form just closes
    struct wf_chat_field fields[WF_CHAT_FIELDS];
};

#endif
