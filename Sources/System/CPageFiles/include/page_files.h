#include <stddef.h>

/// The outlines of countries, as `make-world.py` writes them.
const char *_Nonnull drec_world_map(void);

/// The PNG file that messengers show with a link.
const unsigned char *_Nonnull drec_share_picture(void);
size_t drec_share_picture_size(void);

/// The verification page's own stylesheet.
const char *_Nonnull drec_verifier_style(void);

/// The markup and the sentences that a saved statement may have, as JSON.
const char *_Nonnull drec_statement_rules(void);

/// A JavaScript module of the verification page. Each comes after the modules that it imports.
const char *_Nonnull drec_verifier_module(size_t index);
size_t drec_verifier_module_count(void);
