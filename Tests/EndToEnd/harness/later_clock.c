// Preloaded, this moves the time of day forward by CLOCK_OFFSET seconds. If CLOCK_FILE is set instead, the offset
// is the 64-bit number in that file, which can change while the process runs.
//
// libfaketime changes the environment while it loads, after which Swift finds no command line.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static long fixed;
static volatile long *offset = &fixed;

__attribute__((constructor)) static void start(void) {
    if (!getenv("CLOCK_FILE")) {
        fixed = atol(getenv("CLOCK_OFFSET"));
        return;
    }
    int file = open(getenv("CLOCK_FILE"), O_RDONLY);
    offset = mmap(NULL, sizeof fixed, PROT_READ, MAP_SHARED, file, 0);
    close(file);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    int result = syscall(SYS_clock_gettime, clock, time);
    if (result == 0 && clock == CLOCK_REALTIME) time->tv_sec += *offset;
    return result;
}
