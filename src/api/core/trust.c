// SPDX-License-Identifier: Apache-2.0
#include "api/core/trust.h"

#include <assert.h>
#include <string.h>

#include "base/limits/api.h"
#include "delivery/degraded/backlog.h"
#include "cluster/replication/log/source_list.h"
#include "state/core/db/rows.h"
#include "state/degraded/alone.h"

enum { TOLD_CHARS = WF_OUSTINGS_TOLD * 56 }; // an ousting has at most 42 bytes
static_assert(WF_TRUST_SHOWN_SIZE + TOLD_CHARS + 1024 < WF_HEADERS_MAX,
              "both fit beside other headers");

const char *wf_trust_show(struct wf_board *board, char out[WF_TRUST_SHOWN_SIZE])
{
    struct wf_acquaintance known;
    struct wf_believed own;
    uint8_t shown[WF_UUID_SIZE + sizeof own.list];
    wf_board_acquaintance(board, &known, &own);
    memcpy(shown, known.disks[0], WF_UUID_SIZE);
    memcpy(shown + WF_UUID_SIZE, own.list, own.len);
    return wf_base64_url(shown, known.n_disks > 0 ? WF_UUID_SIZE + own.len : 0, out);
}

bool wf_trust_is_misled(struct wf_board *board, const char *member)
{
    struct wf_acquaintance known;
    wf_board_acquaintance(board, &known, NULL);
    for (unsigned i = 0; i < known.n_misled; i++)
        if (strcmp(known.misled[i], member) == 0)
            return true;
    return false;
}

static bool has_met(const struct wf_acquaintance *known, const uint8_t disk_id[WF_UUID_SIZE])
{
    for (unsigned i = 0; i < known->n_disks; i++)
        if (memcmp(known->disks[i], disk_id, WF_UUID_SIZE) == 0)
            return true;
    return false;
}

static wf_unix_ms shut_out_at(void *reader, const struct wf_node_key *key)
{
    return key ? wf_state_read_shut_out_at(reader, key->name, key->serial, key->issued)
               : wf_state_read_shut_out_at(reader, NULL, NULL, 0);
}

static bool was_member(void *reader, const char *name)
{
    return wf_state_knows_member(reader, name);
}

// What speaks against a member, the worst first.
enum doubt { MISLED, SILENT, BELIEVED_OUSTED, NEW_DISK, BELIEVED_STRANGER, NO_DOUBT };

static enum doubt doubt_of(struct wf_board *board, struct wf_state_reader *reader,
                           const char *member, const char *shown)
{
    uint8_t bytes[WF_BASE64_DECODED_MAX(WF_TRUST_SHOWN_SIZE)];
    size_t chars = shown ? strlen(shown) : 0;
    long len =
        chars > 0 && chars < WF_TRUST_SHOWN_SIZE ? wf_base64_decode(shown, chars, bytes) : -1;
    struct wf_source_list theirs, ours;
    struct wf_believed own;
    struct wf_acquaintance known;

    if (wf_trust_is_misled(board, member))
        return MISLED;
    if (len < WF_UUID_SIZE ||
        !wf_source_list_unpack(&theirs, bytes + WF_UUID_SIZE, (size_t)len - WF_UUID_SIZE))
        return SILENT;
    wf_board_acquaintance(board, &known, &own);
    if (!wf_source_list_unpack(&ours, own.list, own.len))
        return NEW_DISK;
    struct wf_source_judge j = {&ours, known.election_timeout_ms, reader, shut_out_at, was_member};
    if (wf_source_list_has_excess(&j, &theirs))
        return BELIEVED_OUSTED;
    if (!has_met(&known, bytes))
        return NEW_DISK;
    return wf_source_stranger(&j, &theirs) ? BELIEVED_STRANGER : NO_DOUBT;
}

const char *wf_trust_doubt(struct wf_board *board, struct wf_state_reader *reader,
                           const char *member, const char *shown)
{
    static const char *const WORDS[NO_DOUBT + 1] = {
        [MISLED] = "it is quarantined",
        [SILENT] = "it does not list the peers whose data it accepted",
        [BELIEVED_OUSTED] = "it accepted data from a removed or revoked peer",
        [NEW_DISK] = "this node does not know its disk id",
        [BELIEVED_STRANGER] = "it accepted data from a peer that this node does not know"};
    return WORDS[doubt_of(board, reader, member, shown)];
}

const char *wf_trust_tell(struct wf_state_reader *reader, struct wf_arena *a)
{
    struct wf_bytes packed = wf_row_pack(a, &wf_state_oustings(reader, a)->base);
    return wf_base64_url(packed.data, packed.len, wf_arena_alloc(a, (4 * packed.len + 2) / 3 + 1));
}

// The last two doubts are what a node that is behind has of an honest member.
const Wf__SpoolCommand *wf_trust_hear(struct wf_board *board, struct wf_state_reader *reader,
                                      struct wf_arena *a, struct wf_giver teller, const char *shown,
                                      const char *told)
{
    uint8_t bytes[WF_BASE64_DECODED_MAX(TOLD_CHARS)];
    size_t chars = told ? strlen(told) : 0;
    long len = chars > 0 && chars <= TOLD_CHARS ? wf_base64_decode(told, chars, bytes) : -1;
    const Wf__SpoolCommand *all =
        len > 0 ? wf_backlog_unpack(a, &wf__spool_command__descriptor, bytes, (size_t)len) : NULL;
    struct wf_pulse own;

    if (!all || wf_state_pulse(reader, teller.name, &own, NULL) != WF_OK || own.rank == 0 ||
        wf_state_read_shut_out_at(reader, teller.name, teller.serial, teller.issued) != 0)
        return NULL;
    Wf__SpoolCommand *news = wf_arena_message(a, &wf__spool_command__descriptor);
    news->oustings = all->oustings;
    for (size_t i = 0; i < all->n_oustings; i++) {
        all->oustings[i]->teller = wf_giver_bits(teller);
        all->oustings[i]->teller_issued_ms = teller.issued;
        all->oustings[i]->teller_good_at = own.applied;
        all->oustings[i]->incarnation = own.incarnation;
        if (all->oustings[i]->index > own.applied)
            news->oustings[news->n_oustings++] = all->oustings[i];
    }
    return news->n_oustings > 0 && doubt_of(board, reader, teller.name, shown) >= NEW_DISK ? news
                                                                                           : NULL;
}
