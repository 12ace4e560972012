#include "yields.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char text[] = {
#embed "../../../Genesis/yields.csv" suffix(, 0)
};

const char *drec_packaged_yields(void) { return (const char *)text; }
