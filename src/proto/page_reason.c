// SPDX-License-Identifier: Apache-2.0
#include "proto/page_reason.h"

#include <stdlib.h>
#include <string.h>

#define KIND(name) WF__PAGE_REASON_KIND__##name

static const char STEP[] = "step ", REQUESTED[] = " calls", REASSIGNED[] = " reassigned it",
                  ROUND_ROBIN[] = ", by turns", RETURNED[] = ", still has it",
                  MOVED[] = ", moved by ";

// A text that ends in a space is followed by the name or the role.
static const char *const texts[] = {
    [KIND(UNSPECIFIED)] = "",
    [KIND(NAMED)] = "by name",
    [KIND(ON_CALL)] = "on call in ",
    [KIND(TEAM_MEMBER)] = "in team ",
    [KIND(TEAM_OWNER)] = "manager of team ",
    [KIND(SERVICE_OWNER)] = "nobody came, manager of ",
    [KIND(SERVICE_RESPONDER)] = "for ",
    [KIND(SCHEDULE_OWNER)] = "manager of the schedule",
    [KIND(COMMANDER_ON_CALL)] = "on call as incident commander",
    [KIND(NEXT_COMMANDER)] = "a commander, and no other comes",
    [KIND(REQUESTED_COMMANDER)] = "called the commander",
    [KIND(COMMANDER)] = "in command",
    [KIND(STILL_COMMANDER)] = "still in command",
    [KIND(FIRST_RESPONDER)] = "first responder",
    [KIND(ROLE_OFFERED)] = "offered ",
    [KIND(ROLE_HOLDER)] = "holds ",
    [KIND(DRILL)] = "takes part in the drill",
    [KIND(ADMIN)] = "admin of the cluster",
    [KIND(POLICY_DELETED)] = "admin; the alert's escalation policy was deleted",
    [KIND(NOT_ROUTED)] = "admin; the alert's labels are incomplete and no route matches",
    [KIND(VOLUNTEER)] = "volunteered for it",
    [KIND(MAINTENANCE_OWNER)] = "owner of the maintenance",
};
enum { KINDS = sizeof texts / sizeof *texts };

Wf__PageReason *wf_page_reason_copy(struct wf_arena *a, const Wf__PageReason *given)
{
    static const Wf__PageReason empty = WF__PAGE_REASON__INIT;
    Wf__PageReason *r = wf_arena_alloc(a, sizeof *r);
    const char **strings[] = {&r->name,     &r->role, &r->requested_by, &r->reassigned_by,
                              &r->moved_by, &r->team, &r->succeeds};

    *r = *given;
    r->base = empty.base;
    for (size_t i = 0; i < sizeof strings / sizeof *strings; i++)
        *strings[i] = *strings[i] ? *strings[i] : "";
    return r;
}

static const char *how_chosen(struct wf_arena *a, const Wf__PageReason *r)
{
    const char *basis = (size_t)r->kind < KINDS ? texts[r->kind] : "";
    const char *turns = r->round_robin ? ROUND_ROBIN : "";
    const char *by = *r->requested_by ? r->requested_by : r->reassigned_by;

    if (r->step > 0)
        return wf_arena_printf(a, "%s%d, %s%s%s%s%s", STEP, r->step, basis, r->name, turns,
                               *r->moved_by ? MOVED : "", r->moved_by);
    if (*by)
        return wf_arena_printf(a, "%s%s%s%s%s", by, *r->requested_by ? REQUESTED : REASSIGNED,
                               *basis ? ", " : "", basis, r->name);
    return wf_arena_printf(a, "%s%s%s%s", basis, r->name, r->role, turns);
}

const char *wf_page_reason_sentence(struct wf_arena *a, const Wf__PageReason *r)
{
    if (!r)
        return "";
    return r->returned ? wf_arena_printf(a, "%s%s", how_chosen(a, r), RETURNED) : how_chosen(a, r);
}

// --- sentences without a typed value ---

// Removes the suffix. False if the text does not end with it.
static bool cut_suffix(char *text, const char *suffix)
{
    size_t n = strlen(text), length = strlen(suffix);

    if (n <= length || strcmp(text + n - length, suffix) != 0)
        return false;
    text[n - length] = '\0';
    return true;
}

static bool convert_basis(const char *text, Wf__PageReason *r)
{
    for (int kind = 0; kind < KINDS; kind++) {
        size_t n = strlen(texts[kind]);
        bool open_ended = n > 0 && texts[kind][n - 1] == ' ';
        if (strncmp(text, texts[kind], n) != 0 || open_ended != (text[n] != '\0'))
            continue;
        r->kind = (Wf__PageReasonKind)kind;
        *(kind == KIND(ROLE_OFFERED) || kind == KIND(ROLE_HOLDER) ? &r->role : &r->name) = text + n;
        return true;
    }
    return false;
}

const Wf__PageReason *wf_page_reason_convert(const char *sentence,
                                             struct wf_page_reason_buffer *buffer)
{
    Wf__PageReason *r = &buffer->reason;
    size_t length = strlen(sentence);

    if (length == 0 || length >= sizeof buffer->text)
        return NULL;
    char *head = memcpy(buffer->text, sentence, length + 1);
    wf__page_reason__init(r);
    r->returned = cut_suffix(head, RETURNED);
    char *moved = strstr(head, MOVED);
    if (moved) {
        *moved = '\0';
        r->moved_by = moved + strlen(MOVED);
    }
    r->round_robin = cut_suffix(head, ROUND_ROBIN);
    char *comma = strstr(head, ", "), *space = strchr(head, ' ');
    const char *rest = comma ? comma + strlen(", ") : "";
    if (!space || (comma && comma < space))
        return NULL;
    if (comma)
        *comma = '\0';
    if (strcmp(space, REQUESTED) == 0 || strcmp(space, REASSIGNED) == 0) {
        *(strcmp(space, REQUESTED) == 0 ? &r->requested_by : &r->reassigned_by) = head;
        *space = '\0';
    } else if (strncmp(head, STEP, strlen(STEP)) == 0) {
        r->step = (int32_t)strtol(space, NULL, 10);
    } else {
        if (comma)
            *comma = ',';
        rest = head;
    }
    return convert_basis(rest, r) ? r : NULL;
}
