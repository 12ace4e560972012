// Counts a node's calls of malloc, SHA-256, SQLite and pwrite for count_work.py, which preloads it.
// All nodes add to the counters in the file that WORK_COUNTERS names.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <sqlite3.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { LOOKUPS, LEAVES, BUCKETS, HASHES, STATEMENTS, BYTES, ALLOCATIONS, COUNTERS };

static atomic_ullong *counters;

void *__libc_malloc(size_t size);

__attribute__((constructor)) static void start(int count, char **arguments) {
    const char *path = getenv("WORK_COUNTERS");
    if (!path || count < 2 || strcmp(arguments[1], "node") != 0) return;
    int file = open(path, O_RDWR);
    counters = mmap(NULL, COUNTERS * sizeof *counters, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (counters == MAP_FAILED) abort();
    close(file);
}

static void add(int counter, size_t amount) {
    if (counters) counters[counter] += amount;
}

void *malloc(size_t size) {
    add(ALLOCATIONS, 1);
    return __libc_malloc(size);
}

int SHA256_Final(unsigned char *digest, void *context) {
    static typeof(SHA256_Final) *original;
    if (!original) original = dlsym(RTLD_NEXT, __func__);
    add(HASHES, 1);
    return original(digest, context);
}

ssize_t pwrite64(int file, const void *bytes, size_t count, off64_t offset) {
    static typeof(pwrite64) *original;
    if (!original) original = dlsym(RTLD_NEXT, __func__);
    add(BYTES, count);
    return original(file, bytes, count, offset);
}

int sqlite3_step(sqlite3_stmt *statement) {
    static typeof(sqlite3_step) *original;
    if (!original) original = dlsym(RTLD_NEXT, __func__);
    const char *sql = sqlite3_sql(statement);
    // A busy statement only moves on to its next row.
    if (sql && !sqlite3_stmt_busy(statement)) {
        add(STATEMENTS, 1);
        if (strstr(sql, "value FROM state")) add(LOOKUPS, 1);
        if (strstr(sql, "INTO state")) add(LEAVES, 1);
        if (strstr(sql, "INTO bucket")) add(BUCKETS, 1);
    }
    return original(statement);
}
