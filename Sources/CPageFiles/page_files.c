// SwiftPM would embed these files as Swift array literals, which are slow to compile at this size.
#include "page_files.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char world_map[] = {
#embed "../Pages/Map/world.txt" suffix(, 0)
};

static const unsigned char share_picture[] = {
#embed "../Pages/Site/share.png"
};

static const unsigned char verifier_style[] = {
#embed "../Pages/BrowserVerifier/verify.css" suffix(, 0)
};

static const unsigned char *const verifier_modules[] = {
    (const unsigned char[]){
#embed "../Pages/BrowserVerifier/words.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/sha256.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/bytes.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/strict-json.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/fields.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/kinds.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/messages.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/trees.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/proof-file.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/disclosure.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/authorities.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/entries.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/ranges.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/recalls.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/mints.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/movements.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/shared-reads.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/origins.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/certificates.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/lineage.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/evidence.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/energy.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/verified.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/statement.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/proof-check.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/page-parts.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/verified-parts.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/zip.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/claim.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/claim-markets.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/report-proofs.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/report-tally.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/report-figures.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/report-tables.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/report-template.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/report-check.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/report-parts.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../Pages/BrowserVerifier/page.js" suffix(, 0)
    },
};

const char *drec_world_map(void) { return (const char *)world_map; }

const unsigned char *drec_share_picture(void) { return share_picture; }

size_t drec_share_picture_size(void) { return sizeof share_picture; }

const char *drec_verifier_style(void) { return (const char *)verifier_style; }

const char *drec_verifier_module(size_t index) { return (const char *)verifier_modules[index]; }

size_t drec_verifier_module_count(void) {
    return sizeof verifier_modules / sizeof verifier_modules[0];
}
