// SPDX-License-Identifier: Apache-2.0
// HTTP checks through a proxy.
//
// The proxy hides the target's address from on_socket(). Each origin is therefore vetted first, by a
// transfer that resolves its name and opens no socket. A name that only the proxy knows passes.
#include <string.h>

#include "base/text/host.h"
#include "inbound/probe/check_internal.h"

// "127.0.0.1." resolves nowhere, but a proxy may ignore the dot. Returns NULL if out of memory.
static const char *without_final_dots(struct wf_arena *a, const char *url)
{
    CURLU *u = curl_url();
    char *host = NULL;

    if (u && curl_url_set(u, CURLUPART_URL, url, 0) == CURLUE_OK &&
        curl_url_get(u, CURLUPART_HOST, &host, 0) == CURLUE_OK) {
        int len = (int)strlen(host);
        while (len > 0 && host[len - 1] == '.')
            len--;
        url = wf_arena_printf(a, "http://%.*s/", len, host);
    }
    curl_free(host);
    curl_url_cleanup(u);
    return url;
}

bool wf_check_vet_target(struct wf_check *k)
{
    k->proxy_step = WF_PROXY_VETTING;
    return wf_check_dial(k, without_final_dots(&k->arena, WF_HOST_ASCII(k->spec.target)));
}

void wf_check_target_vetted(struct wf_check *k, CURLcode code)
{
    if (k->unmet.error) {
        wf_check_stop(k, k->unmet.error, k->unmet.detail);
        return;
    }
    if (code != CURLE_COULDNT_CONNECT && code != CURLE_COULDNT_RESOLVE_HOST) {
        wf_check_broken(k, code);
        return;
    }
    k->proxy_step = WF_PROXY_IN_USE;
    if (wf_check_request(k))
        return;
    wf_check_hang_up(k);
    wf_check_stop(k, WF_CHECK_LOCAL, "the Watchfire server is out of memory");
}

// The environment's proxy and its exceptions never apply.
bool wf_check_set_proxy(struct wf_check *k)
{
    if (k->proxy_step != WF_PROXY_IN_USE)
        return SET(PROXY, "");
    return SET(PROXY, k->spec.proxy) && SET(NOPROXY, "") && SET(PROXYHEADER, k->proxy_headers) &&
           SET(HEADEROPT, (long)CURLHEADER_SEPARATE);
}

bool wf_check_blame_proxy(struct wf_check *k)
{
    long status = 0;

    if (k->proxy_step != WF_PROXY_IN_USE || k->waiting > WF_CHECK_CONNECT_TIMEOUT ||
        (!k->tried && k->unmet.error))
        return false;
    curl_easy_getinfo(k->curl, CURLINFO_HTTP_CONNECTCODE, &status);
    k->result.status = status >= 300 ? (unsigned)status : 0;
    wf_check_stop(k, WF_CHECK_PROXY, "no connection through the proxy");
    return true;
}
