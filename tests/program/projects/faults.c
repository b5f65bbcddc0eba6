// A preloaded library that counts the calls that change the disk. At call number FAULT_AT, it kills
// the process if FAULT is "kill". Otherwise, that call and all later ones fail as on a full disk.

#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/types.h>

static int fails(int needs_space) {
    static int calls;
    int kills = strcmp(getenv("FAULT"), "kill") == 0;
    if (!(kills || needs_space) || calls++ < atoi(getenv("FAULT_AT"))) return 0;
    if (kills) raise(SIGKILL);
    errno = ENOSPC;
    return 1;
}

#define WRAP(type, name, parameters, arguments, failing) \
    type name parameters { \
        return (failing) ? -1 : ((type(*) parameters)dlsym(RTLD_NEXT, #name)) arguments; \
    }

WRAP(ssize_t, write, (int fd, const void *data, size_t size), (fd, data, size), fd > 2 && fails(1))
WRAP(int, mkdir, (const char *path, mode_t mode), (path, mode), fails(1))
WRAP(int, rename, (const char *from, const char *to), (from, to), fails(1))
WRAP(int, symlink, (const char *target, const char *path), (target, path), fails(1))
WRAP(int, rmdir, (const char *path), (path), fails(0))
WRAP(int, unlink, (const char *path), (path), fails(0))
WRAP(int, unlinkat, (int dir, const char *path, int flags), (dir, path, flags), fails(0))

// Syncing only matters in a power failure, and would make the tests slow.
int fsync(int fd) { return 0; }
