// SwiftPM would embed these files as Swift array literals, which are slow to compile at this size.
#include "translations.h"

#include <string.h>

#pragma clang diagnostic ignored "-Wc23-extensions"

static const struct {
    const char *language;
    const unsigned char *text;
} files[] = {
    {"es", (const unsigned char[]){
#embed "es.po" suffix(, 0)
    }},
    {"fr", (const unsigned char[]){
#embed "fr.po" suffix(, 0)
    }},
};

const char *drec_translations(const char *language) {
    for (size_t index = 0; index < sizeof files / sizeof files[0]; index++) {
        if (strcmp(files[index].language, language) == 0) return (const char *)files[index].text;
    }
    return NULL;
}
