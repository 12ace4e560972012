/// The table that `make-countries.py` writes.
const char *_Nonnull drec_countries(void);

/// The table that `make-foreign-names.py` writes.
const char *_Nonnull drec_foreign_country_names(void);
