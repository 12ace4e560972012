package import Subprocess

extension PlatformOptions {
    /// On cancellation the program ends together with the processes that it has started.
    package static var endingWithChildren: PlatformOptions {
        var platform: PlatformOptions = PlatformOptions()
        platform.createSession = true
        platform.teardownSequence = [
            .gracefulShutDown(toProcessGroup: true, allowedDurationToNextStep: .seconds(2))
        ]
        return platform
    }
}

/// The standard input of a program that may end before it has read all of it.
///
/// When the write of one of its own inputs fails, swift-subprocess 1.0 leaves the pipe open and
/// then traps. This input never fails: the program's exit status says what went wrong.
package struct ChildInput: InputProtocol {
    package let bytes: [UInt8]

    package init(bytes: [UInt8]) { self.bytes = bytes }

    package func write(with writer: StandardInputWriter) async {
        _ = try? await writer.write(bytes)
    }
}
