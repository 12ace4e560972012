import Client
import Primitives
import Wire

/// One of the network's parameters, as verbs show and set it.
struct Parameter {
    let option: DescribedOption
    /// In the public endpoint's JSON.
    let name: String
    let value: WritableKeyPath<ProtoParameters, UInt64>

    private init(
        _ option: String, inJSON name: String? = nil,
        _ value: WritableKeyPath<ProtoParameters, UInt64>, help: String
    ) {
        self.option = DescribedOption(name: option, help: help, form: .number)
        self.name = name ?? option
        self.value = value
    }

    static var all: [Parameter] {
        [
            Parameter(
                "minimumDelaySeconds", \.minimumDelaySeconds,
                help: "Between a governance transaction and its effect."),
            Parameter(
                "historyLimitSeconds", \.historyLimitSeconds,
                help: "How long before registration a history read may start."),
            Parameter(
                "windowFactorPpm", inJSON: "windowFactorPPM", \.windowFactorPpm,
                help: "Of the nameplate, for any window; parts per million."),
            Parameter(
                "dayFactorPpm", inJSON: "dayFactorPPM", \.dayFactorPpm,
                help: "Of the ceiling, for a UTC day; parts per million."),
            Parameter(
                "monthFactorPpm", inJSON: "monthFactorPPM", \.monthFactorPpm,
                help: "Of the ceiling, for a UTC month; parts per million."),
            Parameter(
                "degradationPpb", inJSON: "degradationPPB", \.degradationPpb,
                help: "Loss of the panels in a year; parts per 10⁹."),
            Parameter(
                "scalerPpm", inJSON: "scalerPPM", \.scalerPpm,
                help: "β of the ceiling; parts per million."),
            Parameter(
                "defaultYieldKwhPerKwp", inJSON: "defaultYieldKilowattHoursPerKilowattPeak",
                \.defaultYieldKwhPerKwp,
                help: "A year's kWh per kWp where a country has no yield of its own."),
            Parameter(
                "blockSignatures", \.blockSignatures, help: "Signatures that a block may hold."),
            Parameter("blockLeaves", \.blockLeaves, help: "State leaves that a block may write."),
            Parameter("blockLots", \.blockLots, help: "Lots that a block may touch."),
            Parameter("blockReads", \.blockReads, help: "Reads that a block may hold."),
            Parameter(
                "minimumBlockIntervalMilliseconds", \.minimumBlockIntervalMilliseconds,
                help: "Least time between two blocks."),
            Parameter(
                "heartbeatMilliseconds", \.heartbeatMilliseconds,
                help: "Most time between two blocks without work; 0: no block without work."),
            Parameter(
                "rules", \.rules, help: "Enable ledger rules up to this number; cannot be undone."),
            Parameter(
                "expectationSigmasPpm", inJSON: "expectationSigmasPPM", \.expectationSigmasPpm,
                help: """
                    Standard deviations above the expected energy from which readings wait for \
                    a review, parts per million, such as 2000000; 0: none do.
                    """),
        ]
    }
}

extension ProtoParameters {
    /// Parameters as the public endpoint tells them; nil where one is missing.
    init?(_ json: CanonicalJSON) {
        self.init()
        for field in Parameter.all {
            // Left out where it is 0, and unknown to older nodes.
            let isOptional = ["rules", "expectationSigmasPPM"].contains(field.name)
            guard let value = json.number(field.name) ?? (isOptional ? 0 : nil) else { return nil }
            self[keyPath: field.value] = value
        }
    }
}
