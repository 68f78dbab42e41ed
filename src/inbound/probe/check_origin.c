// SPDX-License-Identifier: Apache-2.0
// Keeps a check's credentials from following a redirect to another origin.
//
// libcurl sends custom headers and the client certificate to every host in a chain of redirects.
// The check therefore aborts its transfer before a request to another origin, and starts a new
// transfer there without credentials.
#include <string.h>

#include "inbound/probe/check_internal.h"

struct origin {
    char *scheme, *host, *port;
};

static bool origin_parse(const char *url, struct origin *o)
{
    CURLU *u = curl_url();
    bool ok = u && curl_url_set(u, CURLUPART_URL, url, 0) == CURLUE_OK &&
              curl_url_get(u, CURLUPART_SCHEME, &o->scheme, 0) == CURLUE_OK &&
              curl_url_get(u, CURLUPART_HOST, &o->host, 0) == CURLUE_OK &&
              curl_url_get(u, CURLUPART_PORT, &o->port, CURLU_DEFAULT_PORT) == CURLUE_OK;
    curl_url_cleanup(u);
    return ok;
}

static void origin_free(struct origin *o)
{
    curl_free(o->scheme);
    curl_free(o->host);
    curl_free(o->port);
}

static bool uses(const struct origin *o, const char *scheme, const char *port)
{
    return strcasecmp(o->scheme, scheme) == 0 && strcmp(o->port, port) == 0;
}

bool wf_check_at_origin(const struct wf_check *k)
{
    struct origin target = {0}, now = {0};
    const char *url = NULL;

    if (k->spec.redirects == 0)
        return true;
    curl_easy_getinfo(k->curl, CURLINFO_EFFECTIVE_URL, &url);
    bool same = url && origin_parse(k->spec.target, &target) && origin_parse(url, &now) &&
                strcasecmp(target.host, now.host) == 0 &&
                (uses(&now, target.scheme, target.port) ||
                 (uses(&target, "http", "80") && uses(&now, "https", "443")));
    origin_free(&target);
    origin_free(&now);
    return same;
}

// libcurl drops the same headers when it follows a redirect to another host.
static bool drop_origin_headers(struct wf_check *k)
{
    const char **kept = wf_arena_calloc(&k->arena, k->spec.n_headers + 1, sizeof *kept);
    size_t n = 0;

    for (size_t i = 0; kept && i < k->spec.n_headers; i++) {
        const char *line = k->spec.headers[i];
        if (strncasecmp(line, "Authorization:", 14) != 0 && strncasecmp(line, "Cookie:", 7) != 0 &&
            strncasecmp(line, "Host:", 5) != 0)
            kept[n++] = line;
    }
    k->spec.headers = kept;
    k->spec.n_headers = n;
    return kept != NULL;
}

void wf_check_leave_origin(struct wf_check *k)
{
    const char *url = "", *method = "";
    long followed = 0;

    curl_easy_getinfo(k->curl, CURLINFO_EFFECTIVE_URL, &url);
    curl_easy_getinfo(k->curl, CURLINFO_EFFECTIVE_METHOD, &method);
    curl_easy_getinfo(k->curl, CURLINFO_REDIRECT_COUNT, &followed);
    k->spec.target = wf_arena_text(&k->arena, url);
    k->spec.redirects -= (unsigned)followed;
    if (strcmp(method, "GET") == 0)
        k->spec.method = k->spec.send = "";
    wf_check_hang_up(k);
    curl_slist_free_all(k->headers);
    k->headers = NULL;
    k->cookies = NULL;
    k->spec.credentials = "";
    k->proxy_step = WF_PROXY_UNUSED;
    k->no_jar = k->leaves_origin = false;
    if (k->spec.target && drop_origin_headers(k) && wf_check_request(k))
        return;
    wf_check_hang_up(k);
    wf_check_stop(k, WF_CHECK_LOCAL, "the Watchfire server is out of memory");
}
