// SPDX-License-Identifier: Apache-2.0
#include "query/search/search_words.h"

#include "domain/pager/secret_header.h"
#include "proto/fields.h"
#include "proto/placeholder.h"
#include "query/search/tokenizer.h"

static void put_strings(struct wf_buf *out, const ProtobufCMessage *m);

// NOLINTNEXTLINE(misc-no-recursion): as deep as the event
static void put_value(struct wf_buf *out, const ProtobufCFieldDescriptor *f, const void *value)
{
    const void *p = *(void *const *)value;

    if (!p)
        return;
    if (f->type == PROTOBUF_C_TYPE_STRING && *(const char *)p != '\0') {
        wf_buf_puts(out, p);
        wf_buf_putc(out, '\n');
    } else if (f->type == PROTOBUF_C_TYPE_MESSAGE && f->descriptor != &wf__actor__descriptor) {
        put_strings(out, p);
    }
}

// Appends every text of a message except its author, and a probe's secret headers.
// Messages in events nest only a few levels.
// NOLINTNEXTLINE(misc-no-recursion)
static void put_strings(struct wf_buf *out, const ProtobufCMessage *m)
{
    for (unsigned i = 0; i < m->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &m->descriptor->fields[i];
        const char *at = (const char *)m + f->offset;
        if (f->type != PROTOBUF_C_TYPE_STRING && f->type != PROTOBUF_C_TYPE_MESSAGE)
            continue;
        if (!wf_field_is_set(f, m)) // the members of a oneof share one place
            continue;
        if (f->label != PROTOBUF_C_LABEL_REPEATED) {
            put_value(out, f, at);
            continue;
        }
        size_t n = *(const size_t *)((const char *)m + f->quantifier_offset);
        const Wf__Probe *probe = m->descriptor == &wf__probe__descriptor ? (const void *)m : NULL;
        for (size_t k = 0; k < n; k++)
            if (!probe || at != (const char *)&probe->headers ||
                wf_header_form(probe->headers[k]) == WF_HEADER_IS_PUBLIC)
                put_value(out, f, *(char *const *)at + k * sizeof(void *));
    }
}

const char *wf_search_text(const Wf__Event *e, struct wf_buf *out)
{
    wf_buf_reset(out);
    if (e->announcement[0] != '\0') {
        wf_buf_puts(out, e->announcement);
        wf_buf_putc(out, '\n');
    }
    if (e->what_case == WF__EVENT__WHAT_PAGER) { // only its sentence has an alert's summary
        wf_buf_puts(out, e->text);
        wf_buf_putc(out, '\n');
    }
    if (e->what_case != 0) // all members are messages
        put_strings(out, (const ProtobufCMessage *)e->note);
    return wf_buf_text(out);
}

void wf_search_words_create(struct wf_db *index)
{
    // The incident's number is indexed as a word, too, so that its events are found without reading
    // all others.
    wf_db_exec(index, "CREATE VIRTUAL TABLE words USING fts5(text, incident, content = '',"
                      " tokenize = '" WF_TOKENIZER "')");
    wf_db_exec(index,
               "CREATE TABLE replaceable(seq INTEGER PRIMARY KEY, text TEXT NOT NULL) STRICT");
}

static bool has(struct wf_db *index, const Wf__Event *e)
{
    return wf_db_int(index, 0, "SELECT 1 FROM words_docsize WHERE id = ?", "i", (int64_t)e->seq);
}

void wf_search_words_add(struct wf_db *index, const Wf__Event *e, int64_t incident,
                         struct wf_buf *scratch)
{
    if (has(index, e))
        return;
    const char *text = wf_search_text(e, scratch);
    wf_db_run(index, "INSERT INTO words(rowid, text, incident) VALUES(?, ?, ?)", "isi",
              (int64_t)e->seq, text, incident);
    if (wf_may_have_placeholder(text, strlen(text)))
        wf_db_run(index, "REPLACE INTO replaceable VALUES(?, ?)", "is", (int64_t)e->seq, text);
}

void wf_search_words_remove(struct wf_db *index, const Wf__Event *e, int64_t incident,
                            struct wf_buf *scratch)
{
    if (!has(index, e))
        return;
    wf_db_run(index,
              "INSERT INTO words(words, rowid, text, incident) VALUES('delete', ?1,"
              " coalesce((SELECT text FROM replaceable WHERE seq = ?1), ?2), ?3)",
              "isi", (int64_t)e->seq, wf_search_text(e, scratch), incident);
    wf_db_run(index, "DELETE FROM replaceable WHERE seq = ?", "i", (int64_t)e->seq);
}

void wf_search_words_replace(struct wf_db *index, const Wf__Event *e, int64_t incident,
                             struct wf_buf *scratch)
{
    wf_search_words_remove(index, e, incident, scratch);
    wf_search_words_add(index, e, incident, scratch);
}
