/// The commit that the program was built from, as Package.swift was told; "" where nobody said.
const char *drec_commit(void);
