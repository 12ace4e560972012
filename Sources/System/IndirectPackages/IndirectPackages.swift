// This target has no code and no product contains it. It depends on the packages that drec uses
// only through other packages, because SwiftPM warns of a pinned package that no target names.
