// Preloaded into a node, this kills it just before or after a commit to portal.sqlite.
//
// The file that KILL_COUNTER names holds one 64-bit number, which the node and its children share.
// Every step lowers it if it is positive, and the step that reaches zero is the last one.
#define _GNU_SOURCE
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static long *remaining;
static int is_worker;

__attribute__((constructor)) static void start(int count, char **arguments) {
    int file = open(getenv("KILL_COUNTER"), O_RDWR);
    remaining = mmap(NULL, sizeof *remaining, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
    is_worker = count > 1 && strcmp(arguments[1], "--portal-worker") == 0;
}

static int is_step(int file) {
    char link[64], path[4096] = "";
    struct stat status;
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    if (readlink(link, path, sizeof path - 1) < 0 || fstat(file, &status) != 0) return 0;
    const char *name = strrchr(path, '/');
    // A commit is not final when the database is synced, and is final once its journal is empty.
    return name && (strcmp(name, "/portal.sqlite") == 0 ||
                    (strcmp(name, "/portal.sqlite-journal") == 0 && status.st_size == 0));
}

int fdatasync(int file) {
    if (*remaining > 0 && is_step(file) && __atomic_sub_fetch(remaining, 1, __ATOMIC_SEQ_CST) == 0) {
        if (is_worker) kill(getppid(), SIGKILL);
        raise(SIGKILL);
    }
    return syscall(SYS_fdatasync, file);
}

int fsync(int file) { return fdatasync(file); }
