/// The text of a language's PO file; NULL if there is none.
const char *_Nullable drec_translations(const char *_Nonnull language);
