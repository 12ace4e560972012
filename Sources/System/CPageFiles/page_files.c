// SwiftPM would embed these files as Swift array literals, which are slow to compile at this size.
#include "page_files.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char world_map[] = {
#embed "../../Web/Explorer/Map/world.txt" suffix(, 0)
};

static const unsigned char share_picture[] = {
#embed "../../Web/Explorer/Site/share.png"
};

static const unsigned char verifier_style[] = {
#embed "../../Web/Explorer/BrowserVerifier/verify.css" suffix(, 0)
};

static const unsigned char statement_rules[] = {
#embed "../../Web/Explorer/BrowserVerifier/statement-rules.json" suffix(, 0)
};

static const unsigned char *const verifier_modules[] = {
    (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/words.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/sha256.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/bytes.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/strict-json.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/fields.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/kinds.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/messages.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/trees.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/proof-file.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/disclosure.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/authorities.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/entries.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/ranges.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/recalls.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/mints.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/movements.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/shared-reads.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/origins.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/certificates.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/lineage.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/evidence.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/energy.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/verified.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/verdict.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/statement.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/page-text.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/statement-values.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/saved-statement.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/proof-check.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/page-parts.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/verified-parts.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/zip.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/claim.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/claim-markets.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/report-proofs.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/report-tally.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/report-figures.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/report-tables.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/report-template.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/report-check.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/report-parts.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/today-proof.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/today.js" suffix(, 0)
    }, (const unsigned char[]){
#embed "../../Web/Explorer/BrowserVerifier/page.js" suffix(, 0)
    },
};

const char *drec_world_map(void) { return (const char *)world_map; }

const unsigned char *drec_share_picture(void) { return share_picture; }

size_t drec_share_picture_size(void) { return sizeof share_picture; }

const char *drec_verifier_style(void) { return (const char *)verifier_style; }

const char *drec_statement_rules(void) { return (const char *)statement_rules; }

const char *drec_verifier_module(size_t index) { return (const char *)verifier_modules[index]; }

size_t drec_verifier_module_count(void) {
    return sizeof verifier_modules / sizeof verifier_modules[0];
}
