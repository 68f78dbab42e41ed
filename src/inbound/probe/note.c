// SPDX-License-Identifier: Apache-2.0
#include "inbound/probe/note.h"

#include "base/limits/probes.h"
#include "proto/arena.h"
#include "proto/validate.h"

enum { HEAD_MAX = 11, BALLOT_MAX = 32 }; // bytes, packed
enum { BALLOTS = (WF_RUMOR_MAX - HEAD_MAX) / BALLOT_MAX, TALLIES = 32 };

size_t wf_note_of_votes(struct wf_poll *p, uint64_t number, int64_t now, uint8_t out[WF_RUMOR_MAX],
                        bool *changes)
{
    Wf__ProbeNote note = WF__PROBE_NOTE__INIT;
    Wf__ProbeBallot ballots[BALLOTS], *list[BALLOTS];
    *changes = false;
    for (size_t k = 0; k < p->n && note.n_ballots < BALLOTS; k++) {
        p->next_to_tell = p->next_to_tell < p->n ? p->next_to_tell : 0;
        struct wf_poll_target *t = p->targets[p->next_to_tell++];
        if (!wf_poll_tell(t, now))
            continue;
        const struct wf_ballot *own = &t->heard[p->self].ballot;
        Wf__ProbeBallot *b = list[note.n_ballots] = &ballots[note.n_ballots];
        note.n_ballots++;
        wf__probe_ballot__init(b);
        b->revision = t->revision;
        b->vote = own->vote;
        b->error = own->error;
        b->status = own->status;
        b->family = own->family;
        b->latency_micros = own->latency_us;
        *changes |= t->tellings > 0;
    }
    note.number = number;
    note.ballots = list;
    return note.n_ballots > 0 ? protobuf_c_message_pack(&note.base, out) : 0;
}

size_t wf_note_of_tallies(struct wf_history *h, struct wf_arena *a, uint8_t out[WF_RUMOR_MAX])
{
    Wf__ProbeNote note = WF__PROBE_NOTE__INIT;
    Wf__ProbeTally *list[TALLIES];
    size_t room = WF_RUMOR_MAX;
    note.tallies = list;
    while (note.n_tallies < TALLIES && room > WF_TALLY_HEAD &&
           (list[note.n_tallies] = wf_history_next(h, a, room - WF_TALLY_HEAD)))
        room -= WF_TALLY_HEAD + protobuf_c_message_get_packed_size(&list[note.n_tallies++]->base);
    return protobuf_c_message_pack(&note.base, out);
}

// Nobody fills the disk with probes or days that there are not.
static bool is_wanted(const struct wf_poll *p, const Wf__ProbeTally *t, int64_t today)
{
    for (size_t k = wf_poll_seek(p, t->made); k < p->n; k++) // a hit at once, unless it was edited
        if (p->targets[k]->made == t->made)
            return t->day > today - WF_PROBE_DAYS && t->day <= today + 1;
    return false;
}

bool wf_note_hear(struct wf_poll *p, struct wf_history *h, struct wf_arena *a,
                  const struct wf_rumor *r, int64_t now)
{
    struct wf_err err;
    if (wf_proto_check(&wf__probe_note__descriptor, r->data, r->len, WF_RUMOR_MAX, &err) != WF_OK)
        return false;
    const Wf__ProbeNote *note = wf_arena_unpack(a, &wf__probe_note__descriptor, r->len, r->data);
    if (!note || note->n_tallies > TALLIES)
        return false;
    for (size_t i = 0; i < note->n_ballots; i++) {
        const Wf__ProbeBallot *b = note->ballots[i];
        if (b->vote > WF__VOTE__SILENT)
            return false;
        struct wf_heard_ballot heard = {{(uint8_t)b->vote, (uint8_t)b->error, (uint8_t)b->family,
                                         (uint16_t)b->status, b->latency_micros},
                                        now,
                                        r->boot,
                                        note->number};
        wf_poll_hear(p, r->member, b->revision, &heard);
    }
    for (size_t i = 0; i < note->n_tallies && !h->behind; i++)
        if (is_wanted(p, note->tallies[i], h->time / WF_DAY_MS) &&
            !wf_history_merge(h, r->name, r->region, note->tallies[i]))
            return false;
    return true;
}
