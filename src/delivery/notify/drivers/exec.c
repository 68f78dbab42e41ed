// SPDX-License-Identifier: Apache-2.0
// Runs a program from the folder pager.programs.
#include <string.h>
#include <sysexits.h>

#include "delivery/notify/provider_internal.h"

// Every user of the machine sees arguments, so the link and the secret are in the environment.
static void exec_send(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    struct wf_arena *a = l->arena;
    struct wf_program_words words = wf_letter_for_program(l);
    const char *name = l->provider->program, *title = words.title;
    if (!*name || *name == '.' || strchr(name, '/'))
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the provider's program is no name of a file");
    else if (*l->delivery->address == '-')
        wf_fate_set(f, WF__OUTCOME__REFUSED, "the contact's address looks like an option");
    else if (!l->programs)
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "the node runs no programs: see pager.programs");
    else
        *e = (struct wf_dispatch){
            .kind = WF_DISPATCH_PROGRAM,
            .argv = {wf_arena_printf(a, "%s/%s", l->programs, name), l->delivery->address,
                     title + strspn(title, "-")},
            .env = {"PATH=/usr/local/bin:/usr/bin:/bin", "RES_OPTIONS=timeout:1 attempts:5",
                    wf_arena_printf(a, "WATCHFIRE_PAGE_KEY=%s", l->delivery->page->key),
                    wf_arena_printf(a, "WATCHFIRE_PAGE_KIND=%s", wf_letter_kind(l)),
                    wf_arena_printf(a, "WATCHFIRE_PAGE_TEXT=%s", words.text),
                    wf_arena_printf(a, "WATCHFIRE_PAGE_LINK=%s", l->words.link),
                    wf_arena_printf(a, "WATCHFIRE_PAGE_URGENT=%d", l->words.urgent),
                    wf_arena_printf(a, "WATCHFIRE_SECRET=%s", l->secret),
                    wf_arena_printf(a, "WATCHFIRE_PAGE_CODE=%s", words.code),
                    wf_arena_printf(a, "WATCHFIRE_PAGE_CONTACT_ID=%s", words.contact_id)}};
}

static void exec_sent(const struct wf_dispatch_end *end, struct wf_fate *f)
{
    Wf__Outcome outcome = end->status == 0             ? WF__OUTCOME__SENT
                          : end->status == EX_TEMPFAIL ? WF__OUTCOME__BUSY
                                                       : WF__OUTCOME__REFUSED;
    wf_fate_set(f, outcome, "exit code %d", end->status);
}

static void check(const struct wf_letter *l, struct wf_dispatch *e, struct wf_fate *f)
{
    if (l->programs)
        *e = (struct wf_dispatch){
            .kind = WF_DISPATCH_PROGRAM,
            .knock = true,
            .argv = {wf_arena_printf(l->arena, "%s/%s", l->programs, l->provider->program)}};
    else
        wf_fate_set(f, WF__OUTCOME__UNREACHABLE, "the node runs no programs: see pager.programs");
}

const struct wf_carrier wf_carrier_exec = {
    .send = exec_send,
    .sent = exec_sent,
    .check = check,
};
