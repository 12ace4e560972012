#include <stddef.h>

// Also the exit status of the process that re-encodes a photo.
enum { DREC_PHOTO_OK = 0, DREC_PHOTO_DAMAGED = 10, DREC_PHOTO_TOO_MANY_PIXELS = 11 };

// Decodes a JPEG, turns it upright, and encodes its pixels without any metadata. The result fits
// into `side` pixels and into the `*size` bytes of `output`; `*size` becomes its length.
int drec_photo_reencode(
    const unsigned char *jpeg, size_t length, int side, unsigned char *output, size_t *size);
