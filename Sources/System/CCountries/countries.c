// SwiftPM would embed these files as Swift array literals, which are slow to compile at this size.
#include "countries.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char countries[] = {
#embed "../../Core/Primitives/Countries/countries.txt" suffix(, 0)
};

static const unsigned char foreign_names[] = {
#embed "../../Core/Primitives/Countries/foreign-names.txt" suffix(, 0)
};

const char *drec_countries(void) { return (const char *)countries; }

const char *drec_foreign_country_names(void) { return (const char *)foreign_names; }
