/// The text of Genesis/yields.csv, with which production networks are founded.
const char *_Nonnull drec_packaged_yields(void);
