#include "photos.h"

#include <libexif/exif-data.h>
#include <stdlib.h>
#include <string.h>
#include <turbojpeg.h>

// Cameras that are sold as 64 megapixels have slightly more.
static const long pixel_limit = 65000000;

typedef struct {
    unsigned char *pixels;
    int width, height;
} Image;

static int larger(int a, int b) { return a > b ? a : b; }

// The Exif orientation, 1 to 8.
static int orientation_of(const unsigned char *jpeg, size_t length) {
    ExifData *data = exif_data_new_from_data(jpeg, (unsigned int)length);
    if (!data) return 1;
    ExifEntry *entry = exif_content_get_entry(data->ifd[EXIF_IFD_0], EXIF_TAG_ORIENTATION);
    int value = 1;
    if (entry && entry->format == EXIF_FORMAT_SHORT && entry->size >= 2) {
        value = exif_get_short(entry->data, exif_data_get_byte_order(data));
    }
    exif_data_unref(data);
    return value >= 1 && value <= 8 ? value : 1;
}

// Some Samsung cameras write a wrong range of coefficients into the header of a sequential scan,
// where only one range is possible. The library reports only its first warning, so tolerating this
// one would hide a truncation.
static void repair_scan_header(unsigned char *jpeg, size_t length) {
    enum { baseline_frame = 0xC0, extended_frame = 0xC1, scan = 0xDA, fill = 0xFF };
    static const unsigned char all_coefficients[] = {0, 63, 0};
    int is_sequential = 0;
    size_t offset = 2;
    while (offset + 4 <= length && jpeg[offset] == fill) {
        int marker = jpeg[offset + 1];
        if (marker == fill) {
            offset++;
            continue;
        }
        size_t size = (size_t)jpeg[offset + 2] << 8 | jpeg[offset + 3];
        offset += 2 + size;
        if (marker == baseline_frame || marker == extended_frame) is_sequential = 1;
        if (marker != scan) continue;
        if (is_sequential && size >= 8 && offset <= length) {
            memcpy(jpeg + offset - sizeof all_coefficients, all_coefficients, sizeof all_coefficients);
        }
        return;
    }
}

// Whether the library's first complaint is about unused bytes just before the end of the image.
static int is_only_padded(tjhandle codec) {
    return strstr(tjGetErrorStr2(codec), "extraneous bytes before marker 0xd9") != NULL;
}

static int decompress(tjhandle codec, const unsigned char *jpeg, size_t length, Image *image, int flags) {
    return tjDecompress2(
        codec, jpeg, length, image->pixels, image->width, 0, image->height, TJPF_RGB,
        flags | TJFLAG_LIMITSCANS);
}

// Decodes at the smallest of the library's scales that still has `side` pixels.
static int decode(tjhandle codec, const unsigned char *jpeg, size_t length, int side, Image *image) {
    int width = 0, height = 0, sampling, colours, count;
    if (tjDecompressHeader3(codec, jpeg, length, &width, &height, &sampling, &colours) != 0
        || width < 1 || height < 1) {
        return DREC_PHOTO_DAMAGED;
    }
    if ((long)width * height > pixel_limit) return DREC_PHOTO_TOO_MANY_PIXELS;
    *image = (Image){NULL, width, height};
    const tjscalingfactor *factors = tjGetScalingFactors(&count);
    for (int index = 0; index < count; index++) {
        int w = TJSCALED(width, factors[index]), h = TJSCALED(height, factors[index]);
        if (larger(w, h) >= side && larger(w, h) < larger(image->width, image->height)) {
            *image = (Image){NULL, w, h};
        }
    }
    image->pixels = calloc((size_t)image->width * image->height, 3);
    if (!image->pixels) return DREC_PHOTO_DAMAGED;
    int failed = decompress(codec, jpeg, length, image, TJFLAG_STOPONWARNING);
    if (failed && is_only_padded(codec)) {
        // A progressive image has no pixels yet when the warning stops the library.
        failed = decompress(codec, jpeg, length, image, 0) && !is_only_padded(codec);
    }
    return failed ? DREC_PHOTO_DAMAGED : DREC_PHOTO_OK;
}

// Interpolates between the four pixels around a point.
static void sample(const Image *image, float x, float y, unsigned char *pixel) {
    int left = (int)x, top = (int)y;
    float dx = x - left, dy = y - top;
    const unsigned char *first = image->pixels + ((size_t)top * image->width + left) * 3;
    size_t right = left + 1 < image->width ? 3 : 0;
    size_t below = top + 1 < image->height ? (size_t)image->width * 3 : 0;
    for (int channel = 0; channel < 3; channel++, first++) {
        float upper = first[0] * (1 - dx) + first[right] * dx;
        float lower = first[below] * (1 - dx) + first[below + right] * dx;
        pixel[channel] = (unsigned char)(upper * (1 - dy) + lower * dy + 0.5f);
    }
}

static Image scaled_upright(const Image *source, int side, int orientation) {
    int longest = larger(side, larger(source->width, source->height));
    int width = larger(1, source->width * side / longest);
    int height = larger(1, source->height * side / longest);
    int transposes = orientation >= 5;
    int mirrors_x = orientation == 2 || orientation == 3 || orientation >= 7;
    int mirrors_y = orientation == 3 || orientation == 4 || orientation == 6 || orientation == 7;
    Image result = {
        malloc((size_t)width * height * 3), transposes ? height : width, transposes ? width : height};
    for (int y = 0; result.pixels && y < height; y++) {
        for (int x = 0; x < width; x++) {
            size_t column = mirrors_x ? width - 1 - x : x, row = mirrors_y ? height - 1 - y : y;
            size_t target = transposes ? column * height + row : row * width + column;
            sample(
                source, (float)x * source->width / width, (float)y * source->height / height,
                result.pixels + target * 3);
        }
    }
    return result;
}

// Lowers the quality until the photo fits, and returns whether it does.
static int encode(const Image *image, unsigned char *output, size_t *size) {
    tjhandle codec = tjInitCompress();
    int fits = 0;
    for (int quality = 85; codec && image->pixels && !fits && quality >= 55; quality -= 15) {
        unsigned char *jpeg = NULL;
        unsigned long length = 0;
        fits = tjCompress2(
                   codec, image->pixels, image->width, 0, image->height, TJPF_RGB, &jpeg, &length,
                   TJSAMP_420, quality, TJFLAG_PROGRESSIVE) == 0
            && length <= *size;
        if (fits) memcpy(output, jpeg, *size = length);
        tjFree(jpeg);
    }
    if (codec) tjDestroy(codec);
    return fits;
}

int drec_photo_reencode(
    const unsigned char *jpeg, size_t length, int side, unsigned char *output, size_t *size) {
    tjhandle codec = tjInitDecompress();
    if (!codec) return DREC_PHOTO_DAMAGED;
    Image source = {NULL, 0, 0};
    int status = DREC_PHOTO_DAMAGED;
    unsigned char *repaired = length ? malloc(length) : NULL;
    if (repaired) {
        memcpy(repaired, jpeg, length);
        repair_scan_header(repaired, length);
        status = decode(codec, repaired, length, side, &source);
        free(repaired);
    }
    tjDestroy(codec);
    int fits = 0;
    for (; status == DREC_PHOTO_OK && !fits && side >= 200; side = side * 3 / 4) {
        Image image = scaled_upright(&source, side, orientation_of(jpeg, length));
        fits = encode(&image, output, size);
        free(image.pixels);
    }
    free(source.pixels);
    return status == DREC_PHOTO_OK && !fits ? DREC_PHOTO_DAMAGED : status;
}
