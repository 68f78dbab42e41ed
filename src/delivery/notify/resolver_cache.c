// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/resolver_cache.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netdb.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/telemetry/log.h"
#include "base/work/task.h"

enum {
    HOSTS_MAX = 512,
    THREADS_MAX = 64,
    PER_FAMILY = 6,      // addresses kept of IPv4, and of IPv6
    FRESH_MS = 5000,     // a burst of pages shares one lookup
    WAIT_MS = 1500,      // enough for the second name server to answer
    DENIED_MS = 3600000, // a broken zone also answers "no such name", but not for long
};

struct cached_host {
    char name[WF_HOST_SIZE], addresses[WF_HOST_ADDRESSES_SIZE];
    int64_t started, ended; // the last lookup
    int64_t denied;         // since when DNS says that the name does not exist, or 0
    bool running, failing;  // name does not change while running
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;      // guards hosts and threads
static pthread_mutex_t file_lock = PTHREAD_MUTEX_INITIALIZER; // taken before lock
static struct cached_host hosts[HOSTS_MAX];
static unsigned threads;
static char path[PATH_MAX];

static int64_t now_ms(void)
{
    return (int64_t)(wf_clock_mono_ns() / 1000000);
}

static struct cached_host *find(const char *name)
{
    for (struct cached_host *h = hosts; h < hosts + HOSTS_MAX && *h->name; h++)
        if (strcasecmp(h->name, name) == 0)
            return h;
    return NULL;
}

// A full cache drops a host without addresses, or else the least recently used host.
static struct cached_host *add(const char *name)
{
    struct cached_host *slot = NULL;

    for (struct cached_host *h = hosts; h < hosts + HOSTS_MAX && (!slot || *slot->name); h++)
        if (!h->running && (!slot || !*h->name ||
                            (*slot->addresses && (!*h->addresses || h->started < slot->started))))
            slot = h;
    if (slot) {
        *slot = (struct cached_host){.ended = -FRESH_MS};
        snprintf(slot->name, sizeof slot->name, "%s", name);
    }
    return slot;
}

// Ignores text that is no plain IP address, for which libcurl would fail the transfer.
static void append_address(char list[WF_HOST_ADDRESSES_SIZE], const char *ip)
{
    struct in6_addr parsed;
    bool v6 = strchr(ip, ':') != NULL;
    size_t len = strlen(list), room = WF_HOST_ADDRESSES_SIZE - len;

    if (inet_pton(v6 ? AF_INET6 : AF_INET, ip, &parsed) == 1 &&
        (size_t)snprintf(list + len, room, v6 ? "%s[%s]" : "%s%s", len ? "," : "", ip) >= room)
        list[len] = 0;
}

// --- the file: one line "HOST ADDRESSES" for each host ---

void wf_resolver_cache_load(const char *dir)
{
    char line[WF_HOST_SIZE + WF_HOST_ADDRESSES_SIZE + 2], *rest;

    snprintf(path, sizeof path, "%s/dns-cache", dir);
    FILE *f = fopen(path, "re");
    if (!f)
        return;
    pthread_mutex_lock(&lock);
    while (fgets(line, sizeof line, f)) {
        const char *name = strchr(line, '\n') ? strtok_r(line, " \n", &rest) : NULL;
        struct cached_host *h = name && !find(name) ? add(name) : NULL;
        for (const char *ip; h && (ip = strtok_r(NULL, ",[]\n", &rest));)
            append_address(h->addresses, ip);
    }
    pthread_mutex_unlock(&lock);
    fclose(f);
}

// Does not hold the lock while it writes: a hanging disk must not delay a page.
static bool write_hosts(int fd)
{
    for (size_t i = 0; i < HOSTS_MAX; i++) {
        pthread_mutex_lock(&lock);
        struct cached_host h = hosts[i];
        pthread_mutex_unlock(&lock);
        if (*h.addresses && dprintf(fd, "%s %s\n", h.name, h.addresses) < 0)
            return false;
    }
    return fsync(fd) == 0;
}

static void save(void)
{
    char temporary[sizeof path + sizeof ".new"];

    snprintf(temporary, sizeof temporary, "%s.new", path);
    pthread_mutex_lock(&file_lock);
    int fd = open(temporary, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (fd < 0 || !write_hosts(fd) || rename(temporary, path) != 0)
        wf_log(WF_LOG_WARN, "cannot save the DNS cache: check the disk", "file", path, "why",
               strerror(errno), NULL);
    if (fd >= 0)
        close(fd);
    pthread_mutex_unlock(&file_lock);
}

// --- lookups ---

// Returns the result of getaddrinfo().
static int resolve(const char *name, char out[WF_HOST_ADDRESSES_SIZE])
{
    struct addrinfo *found;
    unsigned count[2] = {0};
    char ip[INET6_ADDRSTRLEN];
    int rc = getaddrinfo(name, NULL, &(struct addrinfo){.ai_socktype = SOCK_STREAM}, &found);

    if (rc != 0)
        return rc;
    for (const struct addrinfo *a = found; a; a = a->ai_next)
        if (count[a->ai_family == AF_INET6]++ < PER_FAMILY &&
            getnameinfo(a->ai_addr, a->ai_addrlen, ip, sizeof ip, NULL, 0, NI_NUMERICHOST) == 0)
            append_address(out, ip);
    freeaddrinfo(found);
    return 0;
}

static void *run_lookup(void *host)
{
    struct cached_host *h = host;
    char found[WF_HOST_ADDRESSES_SIZE] = "";
    int rc = resolve(h->name, found);

    pthread_mutex_lock(&lock);
    struct cached_host before = *h;
    h->running = false;
    h->failing = rc != 0;
    h->ended = now_ms();
    if (rc != EAI_NONAME && rc != EAI_NODATA)
        h->denied = 0;
    else if (!h->denied)
        h->denied = h->ended;
    bool replaces = rc == 0 || (h->denied && h->ended - h->denied > DENIED_MS);
    if (replaces)
        memcpy(h->addresses, found, sizeof found);
    pthread_mutex_unlock(&lock);

    if (*before.addresses && rc != 0 && !before.failing)
        wf_log(WF_LOG_WARN, "DNS lookup failed: using the host's last good addresses", "host",
               before.name, "addresses", before.addresses, "why", gai_strerror(rc), NULL);
    else if (*before.addresses && rc == 0 && before.failing)
        wf_log(WF_LOG_INFO, "DNS lookup works again", "host", before.name, NULL);
    if (*path && replaces && strcmp(before.addresses, found) != 0)
        save();
    pthread_mutex_lock(&lock);
    threads--;
    pthread_mutex_unlock(&lock);
    return NULL;
}

// getaddrinfo() cannot be cancelled, and must not delay an exit.
void wf_resolver_cache_refresh(const char *host)
{
    pthread_mutex_lock(&lock);
    struct cached_host *h = find(host);
    if (threads < THREADS_MAX && (h || (h = add(host))) && !h->running &&
        now_ms() - h->ended >= FRESH_MS && wf_task_detach(run_lookup, h) == 0) {
        threads++;
        h->running = true;
        h->started = now_ms();
    }
    pthread_mutex_unlock(&lock);
}

bool wf_resolver_cache_pending(const char *host)
{
    pthread_mutex_lock(&lock);
    const struct cached_host *h = find(host);
    bool pending = h && *h->addresses && h->running && now_ms() - h->started < WAIT_MS;
    pthread_mutex_unlock(&lock);
    return pending;
}

bool wf_resolver_cache_get(const char *host, char out[WF_HOST_ADDRESSES_SIZE])
{
    pthread_mutex_lock(&lock);
    const struct cached_host *h = find(host);
    snprintf(out, WF_HOST_ADDRESSES_SIZE, "%s", h ? h->addresses : "");
    pthread_mutex_unlock(&lock);
    return *out != 0;
}
