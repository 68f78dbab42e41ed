// SPDX-License-Identifier: Apache-2.0
#include "inbound/imap/poll.h"

#include <glib.h>
#include <string.h>
#include <time.h>

#include "base/hash.h"
#include "base/limits/intake.h"
#include "base/text/words.h"
#include "inbound/imap/rules.h"
#include "inbound/imap/syntax.h"
#include "proto/arena.h"

enum {
    DAY_S = 86400,
    BATCH_MS = 3000, // after which a slow server's first emails are stored
};

struct listed {
    uint32_t uid;
    int64_t arrived;
};

// Returns the highest number among the responses of a kind, or 0.
static uint32_t highest(struct wf_bytes responses, enum wf_imap_kind kind)
{
    struct wf_imap_response r;
    uint32_t n = 0;

    while (wf_imap_next(&responses, &r))
        if (r.kind == kind)
            n = MAX(n, r.number);
    return n;
}

static Wf__MailboxCommand *add_step(struct wf_imap_poll *p, uint32_t uid)
{
    Wf__MailboxCommand *step = &p->steps[p->n_steps++];

    wf__mailbox_command__init(step);
    step->name = p->mailbox->name;
    step->generation = p->generation;
    step->from_validity = p->cursor->validity;
    step->from_uid = p->cursor->uid;
    step->to = wf_arena_clone(&p->arena, &p->cursor->base);
    step->to->uid = uid;
    p->cursor = step->to;
    return step;
}

// The folder is new, or the server has renumbered it. Puts the cursor before the first email that may
// be new. SEARCH compares whole days, in any time zone.
static bool restart(struct wf_imap_poll *p, struct wf_imap *c, uint32_t validity, bool empty)
{
    struct wf_bytes responses;
    uint32_t first = 0, last = 0;
    struct tm day = {0};
    char search[64] = "";

    gmtime_r(&(time_t){p->cursor->newest - DAY_S}, &day);
    (void)strftime(search, sizeof search, "UID SEARCH SINCE %d-%b-%Y", &day);
    if (!empty) {
        if (!wf_imap_run(c, "FETCH * (UID)", &responses))
            return false;
        last = highest(responses, WF_IMAP_FETCH);
        if (!wf_imap_run(c, search, &responses))
            return false;
        first = highest(responses, WF_IMAP_SEARCH);
    }
    Wf__MailboxCursor *to = add_step(p, first ? MIN(first - 1, last) : last)->to;
    to->validity = validity;
    to->old_until = last;
    to->old_before = to->newest;
    return true;
}

// Remembers the email in its cursor. False if it was handled under another UID.
static bool remember(struct wf_arena *a, Wf__MailboxCursor *to, struct wf_bytes raw)
{
    uint64_t *all = wf_arena_calloc(a, WF_MAILBOX_FINGERPRINTS, sizeof *all);
    uint8_t hash[WF_HASH_SIZE];

    wf_hash_pair(raw.data, raw.len, "", 0, hash);
    struct wf_reader reader = wf_reader_of(hash, sizeof hash);
    all[0] = wf_get_u64(&reader);
    for (size_t i = 0; i < to->n_fingerprints; i++) {
        if (to->fingerprints[i] == all[0])
            return to->uid > to->old_until;
        if (i + 1 < WF_MAILBOX_FINGERPRINTS)
            all[i + 1] = to->fingerprints[i];
    }
    to->n_fingerprints = MIN(to->n_fingerprints + 1, WF_MAILBOX_FINGERPRINTS);
    to->fingerprints = all;
    return true;
}

// False if the connection has failed or the server is busy. Otherwise raw->data is NULL if the server
// does not return the email.
static bool download(struct wf_imap_poll *p, struct wf_imap *c, uint32_t uid, struct wf_bytes *raw)
{
    const char *command =
        wf_arena_printf(&p->arena, "UID FETCH %u (BODY.PEEK[]<0.%d>)", uid, WF_MAIL_BYTES_MAX);
    struct wf_bytes responses;
    struct wf_imap_response r;

    *raw = (struct wf_bytes){NULL, 0};
    if (!wf_imap_run(c, command, &responses) && !c->refused)
        return false;
    while (wf_imap_next(&responses, &r))
        if (r.body.data && r.number == uid && (r.body.len > 0 || !c->refused))
            *raw = r.body;
    if (raw->data)
        return true;
    c->failure = c->cause == WF_IMAP_BUSY
                     ? WF_IMAP_BUSY_TEXT
                     : "the mail server lists an email, but does not return it";
    return c->cause != WF_IMAP_BUSY;
}

// Like download(), but also false if a missing email may still come. A server that gives no cause may
// be refusing all downloads, so it must return another email and then withhold this email again.
static bool download_or_give_up(struct wf_imap_poll *p, struct wf_imap *c, uint32_t uid,
                                uint32_t newest, struct wf_bytes *raw)
{
    if (!download(p, c, uid, raw))
        return false;
    if (raw->data)
        return true;
    if (p->withheld != uid) {
        p->withheld = uid;
        return false;
    }
    if (c->cause == WF_IMAP_DAMAGED)
        return true;
    uint32_t other = newest != uid ? newest : p->cursor->uid;
    return other != 0 && download(p, c, other, raw) && raw->data && download(p, c, uid, raw);
}

static bool fetch(struct wf_imap_poll *p, struct wf_imap *c, struct listed email, uint32_t newest)
{
    struct wf_imap_email e = {.subject = "An email could not be downloaded: read it in the mailbox",
                              .from = "",
                              .text = "",
                              .address = ""};
    struct wf_bytes raw;

    if (!download_or_give_up(p, c, email.uid, newest, &raw))
        return false;
    Wf__MailboxCommand *step = add_step(p, email.uid);
    step->to->newest = MAX(step->to->newest, MIN(email.arrived, p->now));
    if (raw.data && !remember(&p->arena, step->to, raw))
        return true;
    if (raw.data)
        e = wf_mime_parse(&p->arena, p->mailbox, raw, &p->login.aborted);
    wf_imap_apply_rules(&p->arena, p->mailbox, &e, step);
    return true;
}

static int by_uid(const void *a, const void *b)
{
    const struct listed *x = a, *y = b;

    return (x->uid > y->uid) - (x->uid < y->uid);
}

static bool is_old(const Wf__MailboxCursor *at, const struct wf_imap_response *r)
{
    return r->number <= at->old_until && r->arrived != 0 && r->arrived < at->old_before;
}

// The range "N:*" includes the last email even if its UID is below N.
static bool fetch_new(struct wf_imap_poll *p, struct wf_imap *c)
{
    g_autoptr(GArray) emails = g_array_new(false, false, sizeof(struct listed));
    uint32_t next = MIN(p->cursor->uid, UINT32_MAX - 1) + 1;
    struct wf_imap_response r;
    struct wf_bytes responses;

    if (!wf_imap_run(c, wf_arena_printf(&p->arena, "UID FETCH %u:* (INTERNALDATE)", next),
                     &responses))
        return false;
    while (wf_imap_next(&responses, &r))
        if (r.kind == WF_IMAP_FETCH && r.number > p->cursor->uid && !is_old(p->cursor, &r))
            g_array_append_vals(emails, &(struct listed){r.number, r.arrived}, 1);
    g_array_sort(emails, by_uid);
    wf_mono_ns deadline = wf_clock_mono_ns() + (wf_mono_ns)BATCH_MS * 1000000;
    for (size_t i = 0; i < emails->len; i++) {
        struct listed email = g_array_index(emails, struct listed, i);
        p->more = i == WF_MAILBOX_BATCH || wf_clock_mono_ns() > deadline;
        if (p->more)
            return true;
        if (email.uid > p->cursor->uid &&
            !fetch(p, c, email, g_array_index(emails, struct listed, emails->len - 1).uid))
            return false;
    }
    if (p->cursor->uid < p->cursor->old_until)
        add_step(p, p->cursor->old_until);
    return true;
}

static bool read_folder(struct wf_imap_poll *p, struct wf_imap *c)
{
    const char *folder = wf_imap_folder(&p->arena, wf_text_or(p->mailbox->folder, "INBOX"));
    struct wf_bytes responses;

    if (!wf_imap_run(c, wf_arena_printf(&p->arena, "EXAMINE %s", folder), &responses)) {
        if (c->refused && c->cause != WF_IMAP_BUSY)
            c->failure =
                "the folder cannot be opened: check its name and the account's permissions";
        return false;
    }
    uint32_t validity = highest(responses, WF_IMAP_VALIDITY);
    bool empty = highest(responses, WF_IMAP_EXISTS) == 0;
    if (validity == 0) {
        c->failure = "the folder has no UIDVALIDITY, so new emails cannot be told from old emails";
        return false;
    }
    return (validity == p->cursor->validity || restart(p, c, validity, empty)) &&
           (empty || fetch_new(p, c));
}

void wf_imap_poll_run(struct wf_imap_poll *p)
{
    struct wf_imap c;

    if (!wf_imap_open(&c, &p->login) || !read_folder(p, &c))
        p->failure = c.failure;
    p->rejected = c.rejected;
    p->backoff_ms = c.backoff_ms;
    for (size_t i = 0; i < p->n_steps; i++)
        p->steps[i].more = p->more || i + 1 < p->n_steps;
    wf_imap_close(&c);
}
