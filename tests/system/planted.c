// SPDX-License-Identifier: Apache-2.0
// For LD_PRELOAD: gives a node the bugs that the shipped program must not have.
//
// - It aborts when it writes a record of the pager that has the word in WF_POISON.
//   If "-deep", "-hang" or "-nomem" follows the word, it overflows its stack, hangs, or has no memory left.
// - Its consensus thread stands still in an entry for as long as the file WF_STUCK is there, which then has a byte.
//   Meanwhile it reaches nobody at 127.0.0.1, but everybody by the public address 127.0.0.2.
// - Its disk has no room for as long as the file WF_FULL is there: the state's files are
//   not made, and do not grow. With the file WF_SHORT it only says that it has none.
//   With WF_INODES it has no inodes, and no database gets a new file. With WF_QUOTA it says that it
//   has room, but nothing is allocated, and no database grows.
//   With WF_TIGHT it says that it has 200 MiB.
// - Its syncs, and its looks into a folder "backups", hang for as long as the file WF_HUNG is there.
// - One sync fails: the next of a file whose path ends with what the file WF_FAILING holds.
// - It stores a viewer as an admin for as long as the file WF_WRONG is there.
// - Its wait for the hourly backup ends when the file WF_HOUR appears, which it then deletes.
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <netinet/in.h>
#include <pthread.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define REAL(f) ((__typeof__(&f))dlsym(RTLD_NEXT, #f))

static int is_there(const char *name)
{
    const char *path = getenv(name);
    return path && access(path, F_OK) == 0;
}

static _Thread_local bool no_memory;

static int overflow(volatile int depth)
{
    volatile char frame[1024] = {1};
    return depth < 0 ? 0 : overflow(depth + 1) + frame[0];
}

static void misbehave(const void *data, size_t len)
{
    while (memmem(data, len, "-hang", 5))
        pause();
    if (memmem(data, len, "-deep", 5))
        overflow(0);
    no_memory = memmem(data, len, "-nomem", 6) != NULL;
    if (!no_memory)
        abort();
}

int sqlite3_step(sqlite3_stmt *q)
{
    static _Thread_local __typeof__(&sqlite3_step) real;
    if (!real)
        real = REAL(sqlite3_step);
    bool fails = no_memory;
    no_memory = false;
    return fails ? SQLITE_NOMEM : real(q);
}

static void look(sqlite3_stmt *q, const void *data, size_t len)
{
    const char *word = getenv("WF_POISON");
    char thread[16] = "";
    if (!strstr(REAL(sqlite3_sql)(q), "INTO events"))
        return;
    if (word && memmem(data, len, word, strlen(word)))
        misbehave(data, len);
    prctl(PR_GET_NAME, thread);
    while (strcmp(thread, "wf-consensus") == 0 && is_there("WF_STUCK") &&
           truncate(getenv("WF_STUCK"), 1) == 0)
        usleep(10000);
}

int sqlite3_bind_blob64(sqlite3_stmt *q, int i, const void *data, sqlite3_uint64 len,
                        void (*drop)(void *))
{
    look(q, data, len);
    return REAL(sqlite3_bind_blob64)(q, i, data, len, drop);
}

int sqlite3_bind_int64(sqlite3_stmt *q, int i, sqlite3_int64 value)
{
    enum { ROLE = 3, VIEWER = 1, ADMIN = 4 };
    static _Thread_local __typeof__(&sqlite3_bind_int64) real;
    if (!real)
        real = REAL(sqlite3_bind_int64);
    if (i == ROLE && value == VIEWER && strstr(REAL(sqlite3_sql)(q), "INTO users") &&
        is_there("WF_WRONG"))
        value = ADMIN;
    return real(q, i, value);
}

int connect(int fd, __CONST_SOCKADDR_ARG address, socklen_t len)
{
    if (address.__sockaddr__->sa_family != AF_INET || !is_there("WF_STUCK"))
        return REAL(connect)(fd, address, len);
    struct sockaddr_in to = *address.__sockaddr_in__;
    if (to.sin_addr.s_addr == htonl(INADDR_LOOPBACK)) {
        errno = ENETUNREACH;
        return -1;
    }
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return REAL(connect)(fd, (struct sockaddr *)&to, len);
}

int statvfs(const char *path, struct statvfs *out)
{
    int rc = REAL(statvfs)(path, out);
    if (rc == 0 && is_there("WF_TIGHT"))
        out->f_bavail = out->f_bfree = (200 << 20) / out->f_frsize;
    if (is_there("WF_FULL") || is_there("WF_SHORT"))
        out->f_bavail = out->f_bfree = 0;
    if (is_there("WF_INODES"))
        out->f_files = out->f_favail = 1;
    return rc;
}

int pthread_cond_clockwait(pthread_cond_t *cond, pthread_mutex_t *lock, clockid_t clock,
                           const struct timespec *until)
{
    const char *flag = getenv("WF_HOUR");
    struct timespec soon;
    clock_gettime(clock, &soon);
    soon.tv_sec++;
    if (!flag || until->tv_sec < soon.tv_sec + 1800)
        return REAL(pthread_cond_clockwait)(cond, lock, clock, until);
    if (unlink(flag) == 0)
        return ETIMEDOUT;
    REAL(pthread_cond_clockwait)(cond, lock, clock, &soon);
    return 0;
}

int fsync(int fd)
{
    while (is_there("WF_HUNG"))
        usleep(10000);
    return REAL(fsync)(fd);
}

// Empty if it is not known.
static const char *path_of(int fd, char path[4096])
{
    char link[32];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t n = readlink(link, path, 4095);
    path[n > 0 ? n : 0] = '\0';
    return path;
}

// The kernel, too, tells of a lost write only once.
static bool fails(int fd)
{
    char path[4096], end[64];
    FILE *flag = is_there("WF_FAILING") ? fopen(getenv("WF_FAILING"), "r") : NULL;
    if (!flag)
        return false;
    size_t n = fread(end, 1, sizeof end, flag), len = strlen(path_of(fd, path));
    fclose(flag);
    return n > 0 && n <= len && memcmp(path + len - n, end, n) == 0 &&
           unlink(getenv("WF_FAILING")) == 0;
}

int fdatasync(int fd)
{
    if (fails(fd)) {
        errno = EIO;
        return -1;
    }
    while (is_there("WF_HUNG"))
        usleep(10000);
    return REAL(fdatasync)(fd);
}

DIR *opendir(const char *path)
{
    while (strstr(path, "/backups") && is_there("WF_HUNG"))
        usleep(10000);
    return REAL(opendir)(path);
}

static int is_refused(const char *path, off64_t size)
{
    struct stat now;
    bool state = strstr(path, "/state.db"), database = state || strstr(path, "/log.db");
    bool full = (state && is_there("WF_FULL")) || (database && size == 0 && is_there("WF_INODES"));
    if (!(full || (database && is_there("WF_QUOTA"))) ||
        (stat(path, &now) == 0 && now.st_size >= size))
        return 0;
    errno = full ? ENOSPC : EDQUOT;
    return 1;
}

// As on btrfs, where each change needs room.
int ftruncate(int fd, off_t size)
{
    if (!is_there("WF_QUOTA"))
        return REAL(ftruncate)(fd, size);
    errno = EDQUOT;
    return -1;
}

int posix_fallocate(int fd, off_t at, off_t size)
{
    return is_there("WF_QUOTA") ? EDQUOT : REAL(posix_fallocate)(fd, at, size);
}

int open64(const char *path, int flags, ...)
{
    va_list more;
    va_start(more, flags);
    mode_t mode = flags & O_CREAT ? va_arg(more, mode_t) : 0;
    va_end(more);
    return flags & O_CREAT && is_refused(path, 0) ? -1 : REAL(open64)(path, flags, mode);
}

ssize_t pwrite64(int fd, const void *data, size_t n, off64_t at)
{
    char path[4096];
    if (is_refused(path_of(fd, path), at + (off64_t)n))
        return -1;
    return REAL(pwrite64)(fd, data, n, at);
}
