// SPDX-License-Identifier: Apache-2.0
// Lists what a redaction or an erasure would change. Each page runs one batch of the job's own sweep on a
// reader. The page token is the sweep without its texts, which every page selects again.
#include <string.h>

#include "base/assert.h"
#include "base/text/base64.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/redaction/batch.h"
#include "state/redaction/redaction.h"

enum {
    CONTEXT = 40,      // bytes shown on each side of a match
    EXCERPT_MAX = 400, // bytes of before and of after
    TOKEN_MAX = 32768, // all fingerprints, and the key of a row
};

#define HIDDEN "(not shown)"

struct wf_preview {
    struct found {
        Wf__RedactionMatch match;
        struct found *previous;
    } * newest, *listed; // those after listed belong to the current row
    size_t n;            // listed
};

static void add(struct wf_sweep_batch *b, const char *field, const char *before, const char *after,
                bool kept)
{
    struct found *f = wf_arena_alloc(b->arena, sizeof *f);

    wf__redaction_match__init(&f->match);
    f->match.field = field;
    f->match.before = before;
    f->match.after = after;
    f->match.kept = kept;
    f->previous = b->preview->newest;
    b->preview->newest = f;
}

static bool continues_character(char c)
{
    return ((uint8_t)c & 0xc0) == 0x80;
}

// Returns s without its first head and last tail bytes, except for some context.
static const char *excerpt(struct wf_arena *a, const char *s, size_t head, size_t tail)
{
    size_t len = strlen(s), start = head > CONTEXT ? head - CONTEXT : 0;
    size_t end = tail > CONTEXT ? len - tail + CONTEXT : len;

    while (start > 0 && continues_character(s[start]))
        start--;
    const char *part =
        wf_arena_cut(a, s + start, end - start < EXCERPT_MAX ? end - start : EXCERPT_MAX);
    return wf_arena_printf(a, "%s%s%s", start > 0 ? "…" : "", part,
                           start + strlen(part) < len ? "…" : "");
}

void wf_preview_match(struct wf_sweep_batch *b, const char *field, const char *before,
                      const char *after)
{
    if (!b->preview)
        return;
    size_t len = strlen(before), head = 0, tail = 0;
    if (!after) {
        const char *unused;
        size_t n = wf_redactor_next(&b->redactor, before, &head, &unused);
        const char *shown = excerpt(b->arena, before, head, len - head - n);
        add(b, field, shown, shown, true);
        return;
    }
    size_t after_len = strlen(after), shorter = len < after_len ? len : after_len;
    while (head < shorter && before[head] == after[head])
        head++;
    while (head + tail < shorter && before[len - tail - 1] == after[after_len - tail - 1])
        tail++;
    add(b, field, excerpt(b->arena, before, head, tail), excerpt(b->arena, after, head, tail),
        false);
}

void wf_preview_hidden(struct wf_sweep_batch *b, const char *field, bool kept)
{
    if (b->preview)
        add(b, field, HIDDEN, HIDDEN, kept);
}

void wf_preview_end_row(struct wf_sweep_batch *b, const char *place)
{
    struct wf_preview *p = b->preview;

    if (!p || p->newest == p->listed)
        return;
    if (!place) {
        p->newest = p->listed;
        return;
    }
    place = wf_arena_text(b->arena, place);
    for (struct found *f = p->newest; f != p->listed; f = f->previous, p->n++) {
        f->match.place = place;
        b->redactor.steps += WF_SWEEP_WRITE / 4;
    }
    p->listed = p->newest;
}

// Checks the request as its command would.
static int plan(struct wf_sweep_batch *b, const Wf__PreviewRedactionRequest *q, struct wf_err *err)
{
    // A refusal needs only the schema version. The real state belongs to another thread.
    struct wf_op op = {
        .s = wf_arena_calloc(b->arena, 1, sizeof *op.s), .arena = b->arena, .within = ""};
    Wf__EraseUserCommand erase = WF__ERASE_USER_COMMAND__INIT;

    op.s->schema = b->schema;
    if (!q->redact == !q->erase)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                              "give either redact or erase");
    if (b->schema < WF_SCHEMA_3)
        return wf_fail_reason(err, WF_FAILED_PRECONDITION, WF_WHY_UPGRADE_PENDING,
                              "redaction needs a newer schema: finish the upgrade first");
    if (q->erase) {
        erase.name = q->erase->name;
        erase.n_fingerprints = q->erase->n_also;
        erase.fingerprints = wf_arena_calloc(b->arena, WF_REDACT_TEXTS, sizeof(uint64_t));
        int rc = wf_also_fingerprints(q->erase->also, q->erase->n_also, erase.fingerprints, err);
        if (rc != WF_OK)
            return rc;
    }
    if (q->erase ? wf_erasure_plan(&op, b, &erase) : wf_redaction_plan(&op, b, q->redact))
        return WF_OK;
    return wf_fail_reason(err, (enum wf_code)op.result.code, wf_reason_of(op.detail.reason), "%s",
                          op.result.messages[0]);
}

static int resume(struct wf_sweep_batch *b, const char *token, struct wf_err *err)
{
    const Wf__Sweep *planned = b->sweep;
    size_t len = strlen(token);
    uint8_t *packed = len <= TOKEN_MAX ? wf_arena_alloc(b->arena, len + 3) : NULL;
    long n = packed ? wf_base64_decode(token, len, packed) : -1;
    Wf__Sweep *w =
        n > 0 ? wf_arena_unpack(b->arena, &wf__sweep__descriptor, (size_t)n, packed) : NULL;

    if (!w || strcmp(w->user, planned->user) != 0 || w->seq != planned->seq ||
        w->alert != planned->alert || w->phase < planned->phase || w->phase > WF_SWEEP_EVENTS)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_BAD_PAGE_TOKEN,
                              "page_token does not belong to this preview: start again without it");
    w->texts = planned->texts;
    w->n_texts = planned->n_texts;
    b->sweep = w;
    return WF_OK;
}

static const char *token_of(struct wf_sweep_batch *b)
{
    Wf__Sweep cursor = *b->sweep;

    cursor.n_texts = 0;
    struct wf_bytes packed = wf_row_pack(b->arena, &cursor.base);
    char *token = wf_arena_alloc(b->arena, 2 * packed.len + 4);
    wf_base64_url(packed.data, packed.len, token);
    return token;
}

int wf_query_redaction_preview(struct wf_state_reader *r, const Wf__PreviewRedactionRequest *q,
                               ProtobufCMessage **out, struct wf_err *err)
{
    Wf__PreviewRedactionResponse *answer =
        WF_NEW(&r->arena, Wf__PreviewRedactionResponse, wf__preview_redaction_response__init);
    struct wf_preview preview = {0};
    struct wf_sweep_batch b = {.preview = &preview,
                               .db = r->db,
                               .who = r->caller,
                               .arena = &r->arena,
                               .schema = wf_schema_version(r->db),
                               .last_seq =
                                   (uint64_t)wf_db_int(r->db, 0, "SELECT last_seq FROM meta", "")};
    int rc = plan(&b, q, err);

    if (rc != WF_OK)
        return rc;
    WF_ASSERT(b.job && b.sweep);
    if (*q->page_token && (rc = resume(&b, q->page_token, err)) != WF_OK)
        return rc;
    b.job->id = b.last_seq + 1; // as if the job started now
    wf_sweep_until(&b, WF_SWEEP_TABLES_AGAIN);
    answer->matches = wf_reader_rows(r, preview.n);
    answer->n_matches = preview.n;
    for (struct found *f = preview.listed; f; f = f->previous)
        answer->matches[--preview.n] = &f->match;
    if (b.sweep->phase < WF_SWEEP_TABLES_AGAIN)
        answer->next_page_token = token_of(&b);
    *out = &answer->base;
    return WF_OK;
}
