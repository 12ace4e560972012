// SwiftPM requires this folder. CManual has the declarations.
