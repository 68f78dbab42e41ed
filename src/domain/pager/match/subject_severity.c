// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/match/subject_severity.h"

#include <string.h>

#include "base/text/words.h"
#include "domain/pager/match/labels.h"

// The mildest first. Words such as "info" and "ok" rank like no word.
static const char *const levels[] = {
    "warning warn minor degraded average p3 sev3",
    "error err failed failure fault alarm major high p2 sev2",
    "critical crit severe urgent down p1 sev1",
    "emergency emerg fatal disaster panic p0 sev0",
};

bool wf_signal_is_email(const Wf__Signal *s)
{
    const Wf__Label *class = wf_label_find(s, "class");

    return (strncmp(s->key, "mailbox/", strlen("mailbox/")) == 0 && wf_label_find(s, "mailbox")) ||
           (class && strcmp(class->value, WF_EMAIL_CLASS) == 0);
}

uint64_t wf_subject_rank(const char *subject)
{
    enum { WORD_MAX = 15, LEVEL_BITS = 16 }; // a summary has far fewer than 2^16 words
    uint64_t rank = 0;

    for (const char *p = subject; *p;) {
        char word[WORD_MAX + 1] = "";
        size_t n = strspn(p, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789");
        if (n <= WORD_MAX)
            memcpy(word, p, n);
        for (size_t i = 0; *word && i < sizeof levels / sizeof *levels; i++)
            if (wf_word_among(word, levels[i]))
                rank += UINT64_C(1) << (LEVEL_BITS * i);
        p += n > 0 ? n : 1;
    }
    return rank;
}
