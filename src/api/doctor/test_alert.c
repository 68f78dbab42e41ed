// SPDX-License-Identifier: Apache-2.0
#include "api/doctor/test_alert.h"

#include <glib.h>
#include <string.h>

#include "api/services/reports.h"
#include "inbound/intake/intake.h"

#define KEY "watchfire-path-test"

enum { BODY_MAX = 512 };

const char *wf_test_alert_body(struct wf_arena *a, const char *nonce)
{
    return wf_arena_printf(a,
                           "{\"routing_key\":\"" KEY "\",\"event_action\":\"trigger\","
                           "\"dedup_key\":\"%s\",\"payload\":{\"summary\":\"Path test\","
                           "\"source\":\"Watchfire\",\"severity\":\"info\"}}",
                           nonce);
}

const char *wf_test_alert_proof(struct wf_arena *a, const uint8_t secret[WF_HASH_SIZE],
                                const char *nonce)
{
    g_autofree char *mac =
        g_compute_hmac_for_string(G_CHECKSUM_SHA256, secret, WF_HASH_SIZE, nonce, -1);
    return wf_arena_printf(a, WF_TEST_ALERT_PROOF "%s", mac);
}

bool wf_is_test_alert(const struct wf_visit *v, const char *routing_key)
{
    return strcmp(routing_key, KEY) == 0 && v->api->o.reports &&
           wf_request_route(v->http)->with == &wf_events_alert && v->http->body.len <= BODY_MAX &&
           !v->head.content_encoding;
}

int wf_test_alert_accept(struct wf_visit *v, const char *nonce, struct wf_err *err)
{
    struct wf_view view;
    wf_board_view(v->api->o.port->board, &view);
    if (!view.begun) // it knows no integration key
        return wf_fail(err, WF_UNAVAILABLE, "the server has no state");
    v->note = wf_test_alert_proof(&v->http->arena, wf_peer_reports_secret(v->api->o.reports),
                                  nonce ? nonce : "");
    return v->note ? WF_OK : wf_fail(err, WF_INTERNAL, "out of memory");
}
