#include <stddef.h>

/// A page, a picture or the stylesheet of the manual.
typedef struct {
    const char *_Nonnull name;
    const unsigned char *_Nonnull bytes;
    size_t size;
} drec_manual_file;

/// CManualFiles defines these two, so a program that uses them must depend on that target.
size_t drec_manual_file_count(void);
drec_manual_file drec_manual_file_at(size_t index);
