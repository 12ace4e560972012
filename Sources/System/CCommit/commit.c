#include "commit.h"

const char *drec_commit(void) { return DREC_COMMIT; }
