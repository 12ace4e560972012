// A VFS shim (sqlite.org/vfs.html) for write-ahead logs. Other files pass it by.
//
// SQLite writes each frame of the log by two system calls: its header, then its page. During a
// COMMIT this holds frames back and writes them together, until the frame that commits them comes.
// Whatever reads, syncs or sizes the file writes them first too. So all is in the file before that
// frame, which is the order that readers and recovery rely on (sqlite.org/fileformat2.html).

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "storage.h"

enum {
    frame_header_bytes = 24,
    // SQLite's largest page: the layer below need not take more in one write.
    capacity = 65536,
};

typedef struct {
    sqlite3_file base;
    // Null unless a COMMIT is on its way to the frame that commits.
    unsigned char *held;
    int held_count;
    sqlite3_int64 held_offset;
    // The system's file follows in memory.
} Log;

static sqlite3_vfs *system_vfs;

static sqlite3_file *below(sqlite3_file *file) { return (sqlite3_file *)((Log *)file + 1); }

#define PASS(method, ...) below(file)->pMethods->method(below(file), ##__VA_ARGS__)

static int write_held(sqlite3_file *file) {
    Log *log = (Log *)file;
    int count = log->held_count;
    if (count == 0) return SQLITE_OK;
    log->held_count = 0;
    return PASS(xWrite, log->held, count, log->held_offset);
}

static void stop_holding(Log *log) {
    free(log->held);
    log->held = NULL;
    log->held_count = 0;
}

static int log_write(sqlite3_file *file, const void *bytes, int count, sqlite3_int64 offset) {
    Log *log = (Log *)file;
    bool continues = log->held_count > 0 && offset == log->held_offset + log->held_count;
    bool is_header = count == frame_header_bytes;
    // A header's second number is zero unless its frame commits.
    bool commits = is_header && memcmp((const char *)bytes + 4, "\0\0\0\0", 4) != 0;
    // A page is held with its header.
    bool waits = log->held && !commits && (is_header || continues) && count <= capacity;
    if (!waits || !continues || count > capacity - log->held_count) {
        int result = write_held(file);
        if (result != SQLITE_OK) return result;
    }
    // What follows may be cut at a sector's end, and a piece of a page look like a header.
    if (commits) stop_holding(log);
    if (!waits) return PASS(xWrite, bytes, count, offset);
    if (log->held_count == 0) log->held_offset = offset;
    memcpy(log->held + log->held_count, bytes, count);
    log->held_count += count;
    return SQLITE_OK;
}

#define AFTER_HELD(call) \
    int result = write_held(file); \
    return result == SQLITE_OK ? (call) : result

static int log_read(sqlite3_file *file, void *bytes, int count, sqlite3_int64 offset) {
    AFTER_HELD(PASS(xRead, bytes, count, offset));
}
static int log_truncate(sqlite3_file *file, sqlite3_int64 size) {
    AFTER_HELD(PASS(xTruncate, size));
}
static int log_sync(sqlite3_file *file, int flags) { AFTER_HELD(PASS(xSync, flags)); }
static int log_size(sqlite3_file *file, sqlite3_int64 *size) { AFTER_HELD(PASS(xFileSize, size)); }
static int log_close(sqlite3_file *file) { return PASS(xClose); }
static int log_lock(sqlite3_file *file, int level) { return PASS(xLock, level); }
static int log_unlock(sqlite3_file *file, int level) { return PASS(xUnlock, level); }
static int log_is_reserved(sqlite3_file *file, int *is) { return PASS(xCheckReservedLock, is); }
static int log_control(sqlite3_file *file, int what, void *argument) {
    return PASS(xFileControl, what, argument);
}
static int log_sector_size(sqlite3_file *file) { return PASS(xSectorSize); }
static int log_device(sqlite3_file *file) { return PASS(xDeviceCharacteristics); }

static const sqlite3_io_methods log_methods = {
    .iVersion = 1,
    .xClose = log_close,
    .xRead = log_read,
    .xWrite = log_write,
    .xTruncate = log_truncate,
    .xSync = log_sync,
    .xFileSize = log_size,
    .xLock = log_lock,
    .xUnlock = log_unlock,
    .xCheckReservedLock = log_is_reserved,
    .xFileControl = log_control,
    .xSectorSize = log_sector_size,
    .xDeviceCharacteristics = log_device,
};

static int open_file(sqlite3_vfs *vfs, const char *name, sqlite3_file *file, int flags, int *got) {
    if (!(flags & SQLITE_OPEN_WAL)) return system_vfs->xOpen(system_vfs, name, file, flags, got);
    below(file)->pMethods = NULL;
    int result = system_vfs->xOpen(system_vfs, name, below(file), flags, got);
    // SQLite closes whatever has methods, also after a failure.
    *(Log *)file = (Log){.base.pMethods = below(file)->pMethods ? &log_methods : NULL};
    return result;
}

void drec_storage_install(void) {
    static sqlite3_vfs vfs;
    system_vfs = sqlite3_vfs_find(NULL);
    if (!system_vfs) return;
    vfs = *system_vfs;
    vfs.zName = "drec";
    vfs.szOsFile += sizeof(Log);
    vfs.xOpen = open_file;
    sqlite3_vfs_register(&vfs, true);
}

static Log *log_of(sqlite3 *connection) {
    sqlite3_file *file = NULL;
    sqlite3_file_control(connection, NULL, SQLITE_FCNTL_JOURNAL_POINTER, &file);
    return file && file->pMethods == &log_methods ? (Log *)file : NULL;
}

void drec_storage_begin_gathering(sqlite3 *connection) {
    Log *log = log_of(connection);
    if (log) log->held = malloc(capacity);
}

void drec_storage_end_gathering(sqlite3 *connection) {
    Log *log = log_of(connection);
    // What is still held belongs to a COMMIT that failed, and the log may have another writer now.
    if (log) stop_holding(log);
}
