// SPDX-License-Identifier: Apache-2.0
// Dates and times as text, in a format of strftime(). Any thread. For a reader's time zone, see
// domain/wording/times.h.
#ifndef WF_BASE_DATE_H
#define WF_BASE_DATE_H

#include "base/clock.h"

enum { WF_DATE_TEXT_SIZE = 80 };
enum wf_date_zone { WF_DATE_UTC, WF_DATE_PROCESS_ZONE };

#define WF_DATE_EMAIL "%a, %d %b %Y %H:%M:%S +0000" // RFC 5322, also for RSS
#define WF_DATE_ICAL  "%Y%m%dT%H%M%SZ"

// Returns out, which is empty if the text does not fit.
char *wf_date_text(wf_unix_ms t, enum wf_date_zone zone, const char *format,
                   char out[WF_DATE_TEXT_SIZE]);

// The text is valid until the end of the enclosing block.
#define WF_UTC_TEXT(t, format) wf_date_text(t, WF_DATE_UTC, format, (char[WF_DATE_TEXT_SIZE]){0})
#define WF_LOCAL_TEXT(t, format)                                                                   \
    wf_date_text(t, WF_DATE_PROCESS_ZONE, format, (char[WF_DATE_TEXT_SIZE]){0})

#endif
