// SPDX-License-Identifier: Apache-2.0
#include "api/trust.h"

#include <assert.h>
#include <string.h>

#include "replication/source_list.h"

static_assert(WF_TRUST_SHOWN_SIZE + 1024 < WF_HEADERS_MAX, "a full list fits beside other headers");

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

const char *wf_trust_doubt(struct wf_board *board, struct wf_state_reader *reader,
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
        return "it was misled";
    if (len < WF_UUID_SIZE ||
        !wf_source_list_unpack(&theirs, bytes + WF_UUID_SIZE, (size_t)len - WF_UUID_SIZE))
        return "it does not show whom it has believed";
    wf_board_acquaintance(board, &known, &own);
    if (!has_met(&known, bytes) || !wf_source_list_unpack(&ours, own.list, own.len))
        return "this node has not met its disk";
    struct wf_source_judge j = {&ours, known.election_timeout_ms, reader, shut_out_at, was_member};
    return wf_source_list_is_clean(&j, &theirs)
               ? NULL
               : "it has believed a machine that was shut out, or that this node does not know";
}
