package import LedgerSchema
package import Primitives
package import Wire

extension Resource<V1.Account> {
    package static func account(_ id: AccountID) -> Self { Self(AccountRecord.list.path(id)) }
}

extension Resource<V1.Device> {
    package static func device(_ id: DeviceID) -> Self { Self(DeviceRecord.list.path(id)) }
}

extension Resource<V1.Project> {
    package static func project(_ id: PoolID) -> Self { Self(PoolRecord.list.path(id)) }
}

extension Resource<V1.Redemption> {
    package static func redemption(_ entry: LogIndex) -> Self {
        Self(RedemptionRecord.list.path(entry))
    }
}

extension Resource<V1.Reservation> {
    package static func reservation(_ entry: LogIndex) -> Self {
        Self(ReservationRecord.list.path(entry))
    }
}

extension Resource<V1.Review> {
    package static func review(_ entry: LogIndex) -> Self { Self(ReviewRecord.list.path(entry)) }
}

extension Resource<V1.Verification> {
    package static func verification(_ entry: LogIndex) -> Self {
        Self(AttestedSubmission.list.path(entry))
    }
}

extension Resource<V1.Offer> {
    package static func offer(_ entry: LogIndex) -> Self { Self(OfferRecord.list.path(entry)) }
}

extension Resource<V1.Key> {
    package static func key(_ key: PublicKey) -> Self { Self("/v1/keys/\(key)") }
}

extension Resource<V1.OperationState> {
    static func operation(_ id: [UInt8], of key: PublicKey) -> Self {
        Self("/v1/keys/\(key)/operations/\(id.hex)")
    }
}

extension Resource<V1.Balance> {
    package static func balance(of id: AccountID) -> Self {
        Self(AccountRecord.list.path(id, "balance"))
    }
}

extension Resource<V1.Names> {
    /// Up to 20 accounts with words that start like the words of the text.
    package static func names(matching text: String) -> Self { Self("/v1/names", ["q": text]) }
}

extension Resource<V1.Found> {
    package static func search(_ identifier: String) -> Self {
        Self("/v1/search", ["q": identifier])
    }
}

extension Resource<V1.Matching> {
    package static func matching(
        of id: AccountID, kilowattHours: UInt64? = nil, country: CountryCode? = nil,
        vintage: UInt32? = nil, kind: ProtoDeviceKind? = nil, offTaker: ProtoOffTaker? = nil,
        minGrade: ProtoGrade? = nil, cursor: String? = nil
    ) -> Self {
        Self(
            AccountRecord.list.path(id, "matching"),
            [
                "kilowattHours": kilowattHours, "country": country, "vintage": vintage,
                "kind": kind, "offTaker": offTaker, "minGrade": minGrade, "cursor": cursor,
            ])
    }
}

extension Resource<V1.Selection> {
    package static func selection(_ criteria: DeviceCriteria) -> Self {
        Self(
            "/v1/selection",
            [
                "country": criteria.country, "kind": criteria.kind, "offTaker": criteria.offTaker,
                "owner": criteria.owner, "leastWatts": criteria.leastWatts,
                "mostWatts": criteria.mostWatts, "commissionedFrom": criteria.commissionedFrom,
                "freeFrom": criteria.freeFrom, "freeUntil": criteria.freeUntil,
                "buyer": criteria.buyer, "after": criteria.after, "page": criteria.page,
                "reviewed": criteria.isReviewed ? true : nil,
            ]
        ).adding(criteria.origins.parameters.filter { $0.key != "vintage" })
    }
}

extension Resource<V1.Holding> {
    package static func holding(_ range: DRECRange) -> Self { Self("/v1/drecs/\(range)") }
}

extension Resource<V1.Provenance> {
    package static func provenance(of range: DRECRange) -> Self {
        Self(Resource<V1.Holding>.holding(range).path + "/provenance")
    }
}

extension Resource<V1.GenerationPeriods> {
    package static func periods(of range: DRECRange) -> Self {
        Self(Resource<V1.Holding>.holding(range).path + "/periods")
    }
}

extension Resource<V1.EAC> {
    package static func eac(_ range: DRECRange) -> Self { Self(CertificateRecord.list.path(range)) }
}

extension Resource<V1.Quotation> {
    package static func quote(offer: LogIndex, units: UInt64) -> Self {
        Self(OfferRecord.list.path(offer, "quote"), ["units": units])
    }
}

extension Resource<V1.DeferredEvidence> {
    package static func deferredEvidence(_ entry: LogIndex) -> Self {
        Self(ListResource.deferredEvidence.path + "/\(entry.rawValue)")
    }
}

extension Resource<V1.Transaction> {
    package static func entry(_ entry: LogIndex) -> Self { Self("/v1/entries/\(entry.rawValue)") }
}

extension Resource<V1.TransactionState> {
    package static func transaction(_ id: Digest) -> Self { Self(TransactionRecord.list.path(id)) }
}

extension Resource<V1.Block> {
    package static func block(_ height: Height) -> Self {
        Self(ListResource.blocks().path + "/\(height)")
    }

    package static func block(hash: Digest) -> Self {
        Self(ListResource.blocks().path + "/\(hash)")
    }
}

extension Resource<V1.AuthorityChange> {
    package static func authorityChange(_ number: UInt64) -> Self {
        Self(ListResource.authorityChanges.path + "/\(number)")
    }
}

extension Resource<V1.Status> {
    package static var status: Self { Self("/v1/status") }
}

extension Resource<V1.Totals> {
    package static var totals: Self { Self("/v1/totals") }
}

extension Resource<V1.Statistics> {
    package static var statistics: Self { Self("/v1/statistics") }
}

extension Resource<V1.Document> {
    package static var genesis: Self { Self("/v1/genesis") }

    package static func transactionBytes(_ id: Digest) -> Self {
        Self(TransactionRecord.list.path(id, "bytes"))
    }

    /// - Parameter subject: an account, a device, a holding or a redemption.
    package static func proof(
        of subject: Resource<some Any>, after logSize: UInt64? = nil, depth: String? = nil,
        withCountry: Bool? = nil
    ) -> Self {
        Self(
            subject.path + "/proof", ["after": logSize, "depth": depth, "withCountry": withCountry])
    }

    /// Ranges of D-RECs or of devices, for a claim.
    package static func proof(ofPart id: String) -> Self { Self("/v1/proofs/" + id) }

    /// A checkpoint, tile or entry of the transparency log.
    package static func log(_ file: String) -> Self { Self("/log/" + file) }
}
