#pragma once

#include <sqlite3.h>

/// Stops SQLite from counting its memory, which takes a lock for each allocation.
///
/// For the start of a program: it must come before any other use of SQLite.
void drec_storage_stop_counting_memory(void);

/// Makes connections that are opened from now on able to gather. To be called once.
void drec_storage_install(void);

/// Lets the COMMIT that follows write its pages to the write-ahead log in large pieces.
///
/// Does nothing where the connection has no such log or cannot gather.
void drec_storage_begin_gathering(sqlite3 *connection);

/// To be called right after that COMMIT, whether it failed or not.
void drec_storage_end_gathering(sqlite3 *connection);
