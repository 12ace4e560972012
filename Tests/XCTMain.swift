import Testing

// SwiftPM generates this entry point from the index store, which Network/build.sh turns off to
// save build time. All tests use Swift Testing, which finds them without an index.
await Testing.__swiftPMEntryPoint() as Never
