#include "storage.h"

// Swift cannot call a function with a variable number of arguments.
void drec_storage_stop_counting_memory(void) { sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0); }
