// Made by Sources/Wire/make-fields.py from the .proto files.

/** Message to its fields: number to name and kind. A kind in a list is repeated. */
export const MESSAGES = {
  TransactionBody: {
    1: ["version", "u32"], 2: ["network", "bytes"], 3: ["account", "u64"],
    4: ["signers", ["Signer"]], 5: ["notAfter", "u64"], 6: ["channel", "enum"],
    7: ["readsRoot", "bytes"], 8: ["readsCount", "u32"], 9: ["group", "GroupPlace"],
    10: ["round", "Round"], 11: ["conditions", ["Condition"]], 12: ["refersBack", "u32"],
    16: ["set_parameters", "SetParameters"], 17: ["set_yield", "SetYield"],
    18: ["approve_account", "ApproveAccount"], 19: ["suspend_account", "SuspendAccount"],
    20: ["cancel_pending", "CancelPending"],
    21: ["propose_authority_change", "ProposeAuthorityChange"],
    22: ["approve_authority_change", "ApproveAuthorityChange"],
    23: ["withdraw_authority_change", "WithdrawAuthorityChange"],
    24: ["join_authorities", "JoinAuthorities"], 25: ["report_double_vote", "ReportDoubleVote"],
    26: ["set_route_policy", "SetRoutePolicy"], 27: ["set_programme", "SetProgramme"],
    28: ["set_attestor", "SetAttestor"], 29: ["suspend_device", "SuspendDevice"],
    30: ["set_rate", "SetRate"], 31: ["comment_on_proposal", "CommentOnProposal"],
    40: ["register_account", "RegisterAccount"], 41: ["change_keys", "ChangeKeys"],
    42: ["change_delegation", "ChangeDelegation"], 43: ["take_over", "TakeOver"],
    44: ["commit_profile", "CommitProfile"], 45: ["register_devices", "RegisterDevices"],
    46: ["update_device", "UpdateDevice"], 47: ["close_device", "CloseDevice"],
    48: ["hand_over_meter", "HandOverMeter"], 49: ["answer_reservation", "AnswerReservation"],
    50: ["review_evidence", "ReviewEvidence"], 52: ["open_project", "OpenProject"],
    53: ["assign_devices", "AssignDevices"], 54: ["replace_meter", "ReplaceMeter"],
    55: ["commit_document", "CommitDocument"], 56: ["review_document", "ReviewDocument"],
    57: ["replace_takeover_key", "ReplaceTakeoverKey"], 58: ["inspect", "Inspect"],
    59: ["declare", "Declare"], 60: ["waive_allowance", "WaiveAllowance"],
    61: ["change_sponsor", "ChangeSponsor"], 62: ["end_round", "EndRound"],
    70: ["submit_reads", "SubmitReads"], 71: ["submit_evidence", "SubmitEvidence"],
    72: ["attest", "Attest"], 73: ["revoke_attestation", "RevokeAttestation"],
    74: ["issue", "Issue"], 75: ["withdraw_reads", "WithdrawReads"], 90: ["mint", "Mint"],
    91: ["trade", "Trade"], 92: ["redeem", "Redeem"], 93: ["retire", "Retire"],
    94: ["reserve", "Reserve"], 95: ["change_reservation", "ChangeReservation"],
    96: ["request_certificates", "RequestCertificates"],
    97: ["anchor_certificates", "AnchorCertificates"],
    98: ["anchor_retirement", "AnchorRetirement"], 99: ["recall", "Recall"],
    100: ["record_claim", "RecordClaim"], 110: ["offer", "Offer"],
    111: ["withdraw_offer", "WithdrawOffer"], 112: ["buy", "Buy"],
    113: ["transfer_units", "TransferUnits"], 114: ["extend_offer", "ExtendOffer"],
    115: ["reduce_offer", "ReduceOffer"], 116: ["open_sale", "OpenSale"],
    117: ["settle_sale", "SettleSale"],
  },
  Receipt: {
    1: ["logIndex", "u64"], 2: ["height", "u64"], 3: ["time", "u64"], 4: ["events", ["Event"]],
    5: ["previousRound", "u64"],
  },
  Header: {
    1: ["version", "u32"], 2: ["network", "bytes"], 3: ["epoch", "u64"], 4: ["height", "u64"],
    5: ["view", "u64"], 6: ["parentHash", "bytes"], 7: ["timeMilliseconds", "u64"],
    8: ["proposer", "u32"], 9: ["logSize", "u64"], 10: ["logRoot", "bytes"],
    11: ["stateRoot", "bytes"], 12: ["authoritiesHash", "bytes"],
    13: ["nextAuthoritiesHash", "bytes"], 14: ["parametersHash", "bytes"],
  },
  Finalization: {
    1: ["epoch", "u64"], 2: ["view", "u64"], 3: ["parentView", "u64"], 4: ["blockHash", "bytes"],
    5: ["signers", "bytes"], 6: ["signatures", ["bytes"]],
  },
  AuthoritySetValue: {
    1: ["authorities", ["AuthorityValue"]],
  },
  KeyValue: {
    1: ["account", "u64"], 2: ["roles", "u32"], 3: ["addedAt", "u64"], 4: ["removedAt", "u64"],
    5: ["highestNonce", "u64"], 6: ["window", "bytes"],
  },
  DelegationValue: {
    1: ["roles", "u32"], 2: ["addedAt", "u64"], 3: ["removedAt", "u64"],
  },
  AccountValue: {
    1: ["kind", "enum"], 2: ["legalName", "text"], 3: ["country", "text"], 4: ["status", "enum"],
    5: ["sponsor", "u64"], 6: ["registeredAt", "u64"], 7: ["keys", ["bytes"]],
    8: ["delegates", "packed"], 9: ["takeoverKey", "bytes"], 10: ["profileRoot", "bytes"],
    11: ["channel", "enum"],
  },
  DeviceValue: {
    1: ["owner", "u64"], 2: ["details", "DeviceDetails"], 3: ["status", "enum"],
    4: ["externalIDHash", "bytes"], 5: ["registered", "u64"], 6: ["entry", "u64"],
    7: ["channel", "enum"], 8: ["countsFrom", "u64"], 9: ["predecessor", "u64"],
    10: ["buyer", "u64"], 11: ["successor", "u64"],
  },
  LotValue: {
    1: ["last", "u64"], 2: ["owner", "u64"], 3: ["status", "enum"], 4: ["entry", "u64"],
    5: ["recall", "u64"], 6: ["replacedBy", "u64"],
  },
  ProjectValue: {
    1: ["owner", "u64"], 2: ["country", "text"], 3: ["entry", "u64"], 4: ["kind", "enum"],
    5: ["programme", "u64"], 6: ["region", "text"], 7: ["facility", "text"],
    8: ["reservation", "u64"], 9: ["grade", "enum"],
  },
  FrozenValue: {
    1: ["length", "u64"], 2: ["entry", "u64"], 3: ["awaited", "bool"],
  },
  AttestorValue: {
    1: ["until", "u64"], 2: ["bannedAt", "u64"],
  },
  VerificationValue: {
    1: ["account", "u64"], 2: ["project", "u64"], 3: ["readsRoot", "bytes"], 4: ["count", "u32"],
    5: ["attestations", ["Attestation"]], 6: ["standing", ["AxisInterval"]], 7: ["issuedAt", "u64"],
    8: ["corrects", "u64"], 9: ["correctedBy", "u64"], 10: ["wattHours", "u64"],
    11: ["time", "u64"], 12: ["awaited", ["AxisInterval"]], 13: ["correctedRows", "bytes"],
    14: ["vintages", ["VintageRun"]],
  },
  CertificateValue: {
    1: ["last", "u64"], 2: ["programme", "u64"], 3: ["block", "text"], 4: ["number", "u64"],
    5: ["issued", "u64"], 6: ["document", "bytes"], 7: ["entry", "u64"],
  },
  RegistryRetirementValue: {
    1: ["last", "u64"], 2: ["id", "text"], 3: ["retired", "u64"], 4: ["document", "bytes"],
    5: ["entry", "u64"],
  },
  SeriesValue: {
    1: ["issuedWattHours", "u64"], 2: ["active", "u64"], 3: ["listed", "u64"],
    4: ["registryLocked", "u64"], 5: ["redeemed", "u64"], 6: ["retired", "u64"],
    7: ["owner", "u64"], 8: ["frozenWattHours", "u64"], 9: ["voidWattHours", "u64"],
    10: ["awaitedWattHours", "u64"],
  },
  ClaimValue: {
    1: ["account", "u64"], 2: ["claim", "bytes"], 3: ["redemptions", "packed"],
    4: ["restatements", "u32"], 5: ["successor", "bytes"], 6: ["replacedBy", "u64"],
    7: ["replacedAt", "u64"],
  },
  RecallValue: {
    1: ["terms", "RecallTerms"], 2: ["opener", "u64"], 3: ["opened", "u64"],
    4: ["confirmer", "u64"], 5: ["marked", "u64"], 6: ["nextRange", "u32"],
    7: ["nextSerial", "u64"], 8: ["appellant", "u64"], 9: ["appealed", "u64"],
    10: ["upheld", "u64"], 11: ["dismissed", "u64"], 12: ["count", "u64"], 13: ["owed", "u64"],
    14: ["replaced", "u64"],
  },
  Signer: {
    1: ["publicKey", "bytes"], 2: ["nonce", "u64"],
  },
  GroupPlace: {
    1: ["hash", "bytes"], 2: ["position", "u32"], 3: ["steps", "u32"],
  },
  Round: {
    1: ["operation", "bytes"], 2: ["role", "u32"], 3: ["number", "u32"], 4: ["isLast", "bool"],
    5: ["userData", "bytes"],
  },
  Condition: {
    1: ["subject", "enum"], 2: ["number", "u64"], 3: ["readBefore", "u64"],
  },
  SetParameters: {
    1: ["effective", "u64"], 2: ["parameters", "Parameters"],
  },
  SetYield: {
    1: ["country", "text"], 2: ["effective", "u64"], 3: ["yield", "Yield"],
  },
  ApproveAccount: {
    1: ["account", "u64"],
  },
  SuspendAccount: {
    1: ["account", "u64"], 2: ["reason", "enum"],
  },
  CancelPending: {
    1: ["country", "text"], 2: ["effective", "u64"],
  },
  ProposeAuthorityChange: {
    1: ["effective", "u64"], 2: ["changes", ["SeatChange"]],
  },
  ApproveAuthorityChange: {
    1: ["change", "u64"],
  },
  WithdrawAuthorityChange: {
    1: ["change", "u64"],
  },
  JoinAuthorities: {
    1: ["name", "text"], 2: ["voteKey", "bytes"], 3: ["tlsKey", "bytes"], 4: ["logKey", "bytes"],
    5: ["height", "u64"], 6: ["blockHash", "bytes"],
  },
  ReportDoubleVote: {
    1: ["first", "Vote"], 2: ["second", "Vote"],
  },
  SetRoutePolicy: {
    1: ["effective", "u64"], 2: ["policy", "RoutePolicy"], 3: ["units", ["UnitShare"]],
  },
  SetProgramme: {
    1: ["number", "u64"], 2: ["effective", "u64"], 3: ["programme", "Programme"],
  },
  SetAttestor: {
    1: ["account", "u64"], 2: ["until", "u64"], 3: ["banned", "bool"],
  },
  SuspendDevice: {
    1: ["device", "u64"], 2: ["reason", "enum"],
  },
  SetRate: {
    1: ["currency", "text"], 2: ["micro", "u64"],
  },
  CommentOnProposal: {
    1: ["proposal", "u64"], 2: ["against", "bool"], 3: ["reason", "text"],
  },
  RegisterAccount: {
    1: ["kind", "enum"], 2: ["legalName", "text"], 3: ["country", "text"],
    4: ["keys", ["KeyGrant"]], 5: ["delegate", "u64"], 6: ["delegateRoles", "u32"],
    7: ["takeoverKey", "bytes"], 8: ["profileRoot", "bytes"], 9: ["allowsRecovery", "bool"],
    10: ["consent", "Consent"],
  },
  ChangeKeys: {
    1: ["add", ["KeyGrant"]], 2: ["remove", ["bytes"]], 3: ["consent", "Consent"],
  },
  ChangeDelegation: {
    1: ["delegate", "u64"], 2: ["roles", "u32"],
  },
  TakeOver: {
    1: ["keys", ["KeyGrant"]], 2: ["takeoverKey", "bytes"],
  },
  CommitProfile: {
    1: ["device", "u64"], 2: ["root", "bytes"],
  },
  RegisterDevices: {
    1: ["devices", ["DeviceRegistration"]],
  },
  UpdateDevice: {
    1: ["device", "u64"], 2: ["effective", "u64"], 3: ["details", "DeviceDetails"],
  },
  CloseDevice: {
    1: ["device", "u64"], 2: ["effective", "u64"], 3: ["buyer", "u64"],
  },
  HandOverMeter: {
    1: ["device", "u64"], 2: ["meterHash", "bytes"], 3: ["meterKey", "bytes"],
  },
  AnswerReservation: {
    1: ["reservation", "u64"], 2: ["devices", ["DeviceRange"]], 3: ["declined", "bool"],
  },
  ReviewEvidence: {
    1: ["evidence", "u64"], 2: ["verdict", "enum"],
  },
  OpenProject: {
    1: ["programme", "u64"], 2: ["region", "text"], 3: ["facility", "text"],
    4: ["successor", "u64"], 5: ["country", "text"], 6: ["attested", "bool"],
  },
  AssignDevices: {
    1: ["project", "u64"], 2: ["from", "u64"], 3: ["devices", "packed"],
  },
  ReplaceMeter: {
    1: ["device", "u64"], 2: ["at", "u64"], 3: ["meterHash", "bytes"], 4: ["meterKey", "bytes"],
    5: ["firstCounter", "u64"],
  },
  CommitDocument: {
    1: ["document", "u64"], 2: ["kind", "enum"], 3: ["commitment", "bytes"],
    4: ["readers", "packed"], 5: ["thread", "u64"], 6: ["certificates", ["Range"]],
    7: ["step", "enum"], 8: ["checkedBefore", "u64"],
  },
  ReviewDocument: {
    1: ["document", "u64"], 2: ["commitment", "bytes"], 3: ["account", "u64"],
    4: ["devices", ["DeviceRange"]], 5: ["revoke", "bool"], 6: ["firstDay", "u64"],
    7: ["checkedMeters", "bool"], 8: ["seenBefore", "u64"],
  },
  ReplaceTakeoverKey: {
    1: ["account", "u64"], 2: ["key", "bytes"], 3: ["allowsRecovery", "bool"],
    4: ["legalName", "text"],
  },
  Inspect: {
    1: ["step", "enum"], 2: ["inspection", "u64"], 3: ["commitment", "bytes"],
    4: ["document", "u64"], 5: ["deadline", "u64"], 6: ["findings", ["InspectionFinding"]],
    7: ["plan", "InspectionPlan"], 8: ["secret", "bytes"], 9: ["sample", "InspectionSample"],
  },
  Declare: {
    1: ["ownAttributes", "enum"], 2: ["notTraded", "enum"], 3: ["tradeAccount", "text"],
    4: ["creditAddsUp", "enum"],
  },
  WaiveAllowance: {

  },
  ChangeSponsor: {
    1: ["client", "u64"], 2: ["former", "u64"], 3: ["sponsor", "u64"],
  },
  EndRound: {

  },
  SubmitReads: {
    1: ["deferMint", "bool"], 2: ["replaces", ["ReplacedReads"]],
    3: ["counters", ["CorrectedCounter"]], 4: ["usesAllowance", "bool"],
  },
  SubmitEvidence: {
    1: ["corrects", "u64"], 2: ["corrected", "ReadColumns"], 3: ["rows", ["RowRun"]],
    4: ["counters", ["CorrectedCounter"]],
  },
  Attest: {
    1: ["items", ["AttestedReads"]],
  },
  RevokeAttestation: {
    1: ["attestor", "u64"], 2: ["verifications", "packed"], 3: ["reason", "enum"],
  },
  Issue: {
    1: ["verification", "u64"],
  },
  WithdrawReads: {
    1: ["entry", "u64"], 2: ["rows", "packed32"], 3: ["later", ["PlacedRows"]],
  },
  Mint: {
    1: ["evidence", "u64"], 2: ["owner", "u64"], 3: ["usesAllowance", "bool"],
  },
  Trade: {
    1: ["ranges", ["Range"]], 2: ["to", "u64"],
  },
  Redeem: {
    1: ["ranges", ["Range"]], 2: ["beneficiary", "text"], 3: ["location", "text"],
    4: ["purpose", "text"], 5: ["periodStart", "u64"], 6: ["periodEnd", "u64"],
  },
  Retire: {
    1: ["ranges", ["Range"]], 2: ["reason", "enum"],
  },
  Reserve: {
    1: ["devices", ["DeviceRange"]], 2: ["target", "u64"], 3: ["start", "u64"], 4: ["end", "u64"],
    5: ["lateSeconds", "u64"], 6: ["answerBy", "u64"], 7: ["frequency", "enum"],
    8: ["allOrNone", "bool"], 9: ["localDays", "bool"],
  },
  ChangeReservation: {
    1: ["reservation", "u64"], 2: ["add", ["DeviceRange"]], 3: ["release", ["DeviceRange"]],
    4: ["end", "u64"],
  },
  RequestCertificates: {
    1: ["project", "u64"], 2: ["vintage", "u32"], 3: ["first", "u64"], 4: ["last", "u64"],
    5: ["programme", "u64"],
  },
  AnchorCertificates: {
    1: ["project", "u64"], 2: ["vintage", "u32"], 3: ["first", "u64"], 4: ["last", "u64"],
    5: ["refused", "bool"], 6: ["block", "text"], 7: ["number", "u64"], 8: ["issued", "u64"],
    9: ["document", "bytes"],
  },
  AnchorRetirement: {
    1: ["project", "u64"], 2: ["vintage", "u32"], 3: ["first", "u64"], 4: ["last", "u64"],
    5: ["id", "text"], 6: ["retired", "u64"], 7: ["document", "bytes"],
  },
  Recall: {
    1: ["step", "enum"], 2: ["recall", "u64"], 3: ["terms", "RecallTerms"],
    4: ["ranges", ["Range"]], 5: ["holder", "u64"], 6: ["replacements", ["Range"]],
  },
  RecordClaim: {
    1: ["claim", "bytes"], 2: ["replaces", ["bytes"]], 3: ["redemptions", "packed"],
  },
  Offer: {
    1: ["range", "Range"], 2: ["price", "u64"], 3: ["least", "u64"], 4: ["until", "u64"],
    5: ["quote", "Quote"],
  },
  WithdrawOffer: {
    1: ["offer", "u64"],
  },
  Buy: {
    1: ["offer", "u64"], 2: ["units", "u64"], 3: ["atMost", "u64"],
  },
  TransferUnits: {
    1: ["to", "u64"], 2: ["micro", "u64"],
  },
  ExtendOffer: {
    1: ["offer", "u64"], 2: ["until", "u64"],
  },
  ReduceOffer: {
    1: ["offer", "u64"], 2: ["units", "u64"],
  },
  OpenSale: {
    1: ["request", "u64"], 2: ["buyer", "u64"], 3: ["ranges", ["Range"]], 4: ["payBy", "u64"],
  },
  SettleSale: {
    1: ["sale", "u64"], 2: ["step", "enum"],
  },
  Event: {
    1: ["accountRegistered", "AccountRegistered"],
    2: ["accountStatusChanged", "AccountStatusChanged"], 3: ["keyChanged", "KeyChanged"],
    4: ["delegationChanged", "DelegationChanged"], 5: ["profileCommitted", "ProfileCommitted"],
    6: ["devicesRegistered", "DevicesRegistered"], 7: ["projectCreated", "ProjectCreated"],
    8: ["deviceChanged", "DeviceChanged"], 9: ["governanceChanged", "GovernanceChanged"],
    10: ["readsAccepted", "ReadsAccepted"], 11: ["energyPlaced", "EnergyPlaced"],
    12: ["lotsMoved", "LotsMoved"], 13: ["authorityChangeMoved", "AuthorityChangeMoved"],
    14: ["authorityJoined", "AuthorityJoined"], 15: ["doubleVoteReported", "DoubleVoteReported"],
    16: ["reservationChanged", "ReservationChanged"], 17: ["evidenceReviewed", "EvidenceReviewed"],
    24: ["evidenceMoved", "EvidenceMoved"], 25: ["energyIssued", "EnergyIssued"],
    26: ["energyFrozen", "EnergyFrozen"], 27: ["certificatesMoved", "CertificatesMoved"],
    28: ["sold", "Sold"], 29: ["unitsMoved", "UnitsMoved"],
    30: ["devicesAssigned", "DevicesAssigned"], 31: ["routeChanged", "RouteChanged"],
    32: ["readsWithdrawn", "ReadsWithdrawn"], 33: ["documentCommitted", "DocumentCommitted"],
    34: ["saleChanged", "SaleChanged"], 35: ["documentReviewed", "DocumentReviewed"],
    36: ["suspensionChanged", "SuspensionChanged"], 37: ["recoveryChanged", "RecoveryChanged"],
    38: ["recallChanged", "RecallChanged"], 39: ["inspectionChanged", "InspectionChanged"],
    40: ["proposalChanged", "ProposalChanged"],
  },
  AuthorityValue: {
    1: ["account", "u64"], 2: ["name", "text"], 3: ["voteKey", "bytes"], 4: ["tlsKey", "bytes"],
    5: ["logKey", "bytes"], 6: ["secondKey", "bytes"],
  },
  DeviceDetails: {
    1: ["kind", "enum"], 2: ["country", "text"], 3: ["fuelCode", "u32"], 4: ["typeCode", "u32"],
    5: ["capacityWatts", "u64"], 6: ["commissioned", "u64"], 7: ["grid", "enum"],
    8: ["offTaker", "enum"], 9: ["source", "enum"], 10: ["latitudeE2", "u32"],
    11: ["longitudeE2", "u32"], 12: ["meterHash", "bytes"], 13: ["meterKey", "bytes"],
    14: ["profileRoot", "bytes"], 15: ["panelWatts", "u64"],
  },
  Attestation: {
    1: ["account", "u64"], 2: ["entry", "u64"], 3: ["revokedAt", "u64"],
  },
  AxisInterval: {
    1: ["vintage", "u32"], 2: ["offset", "u64"], 3: ["length", "u64"],
  },
  VintageRun: {
    1: ["first", "u32"], 2: ["count", "u32"], 3: ["vintage", "u32"],
  },
  RecallTerms: {
    1: ["producer", "u64"], 2: ["document", "u64"], 3: ["ranges", ["Range"]],
    4: ["devices", ["DeviceRange"]], 5: ["start", "u64"], 6: ["end", "u64"],
  },
  Parameters: {
    1: ["minimumDelaySeconds", "u64"], 2: ["historyLimitSeconds", "u64"],
    3: ["windowFactorPpm", "u64"], 4: ["dayFactorPpm", "u64"], 5: ["monthFactorPpm", "u64"],
    6: ["degradationPpb", "u64"], 7: ["scalerPpm", "u64"], 8: ["defaultYieldKwhPerKwp", "u64"],
    9: ["blockSignatures", "u64"], 10: ["blockLeaves", "u64"], 11: ["blockLots", "u64"],
    12: ["blockReads", "u64"], 13: ["minimumBlockIntervalMilliseconds", "u64"],
    14: ["heartbeatMilliseconds", "u64"], 15: ["rules", "u64"], 16: ["expectationSigmasPpm", "u64"],
    17: ["approvalsFrom", "u64"], 18: ["accountAllowanceWh", "u64"],
    19: ["sponsorAllowanceWh", "u64"], 20: ["reviewerWatts", "u64"], 21: ["sharedControl", "u64"],
  },
  Yield: {
    1: ["kwhPerKwp", "u64"], 2: ["monthFactorsPpm", "packed"], 3: ["source", "text"],
  },
  SeatChange: {
    1: ["seat", "text"], 2: ["to", "AuthorityValue"],
  },
  Vote: {
    1: ["kind", "enum"], 2: ["epoch", "u64"], 3: ["view", "u64"], 4: ["parentView", "u64"],
    5: ["blockHash", "bytes"], 6: ["signer", "u32"], 7: ["signature", "bytes"],
  },
  RoutePolicy: {
    1: ["auditors", "u32"], 2: ["operators", "u32"], 3: ["buyerFeePpm", "u64"],
    4: ["sellerFeePpm", "u64"], 5: ["burnPpm", "u64"], 6: ["floor", "u64"], 7: ["treasury", "u64"],
    8: ["attestorBond", "u64"],
  },
  UnitShare: {
    1: ["account", "u64"], 2: ["micro", "u64"],
  },
  Programme: {
    1: ["code", "text"], 2: ["title", "text"], 3: ["registry", "text"], 4: ["country", "text"],
    5: ["region", "text"], 6: ["maxWatts", "u64"], 7: ["attested", "bool"],
    8: ["priceMode", "enum"], 9: ["cadence", "enum"], 10: ["currency", "text"],
    11: ["lowMicroPerMwh", "u64"], 12: ["highMicroPerMwh", "u64"], 13: ["source", "text"],
    14: ["registrars", "packed"],
  },
  KeyGrant: {
    1: ["publicKey", "bytes"], 2: ["roles", "u32"],
  },
  Consent: {
    1: ["notAfter", "u64"], 2: ["signatures", ["bytes"]],
  },
  DeviceRegistration: {
    1: ["externalIDHash", "bytes"], 2: ["details", "DeviceDetails"], 3: ["countsFrom", "u64"],
    4: ["succeeds", "u64"],
  },
  DeviceRange: {
    1: ["first", "u64"], 2: ["last", "u64"],
  },
  Range: {
    1: ["project", "u64"], 2: ["vintage", "u32"], 3: ["first", "u64"], 4: ["last", "u64"],
  },
  InspectionFinding: {
    1: ["device", "u64"], 2: ["outcome", "enum"], 3: ["supportedWattHours", "u64"],
    4: ["document", "u64"],
  },
  InspectionPlan: {
    1: ["start", "u64"], 2: ["end", "u64"], 3: ["producer", "u64"], 4: ["ranges", ["Range"]],
    5: ["draws", "u32"],
  },
  InspectionSample: {
    1: ["frameWattHours", "u64"], 2: ["devices", ["SampledDevice"]],
  },
  ReplacedReads: {
    1: ["entry", "u64"], 2: ["recorded", "ReadColumns"], 3: ["rows", "packed32"],
  },
  CorrectedCounter: {
    1: ["device", "u64"], 2: ["at", "u64"], 3: ["wattHours", "u64"],
  },
  ReadColumns: {
    1: ["device", "packed"], 2: ["start", "packed"], 3: ["end", "packed"],
    4: ["wattHours", "packed"], 5: ["kind", "packedEnum"], 6: ["meterSignatures", ["bytes"]],
  },
  RowRun: {
    1: ["first", "u32"], 2: ["count", "u32"],
  },
  AttestedReads: {
    1: ["verification", "u64"], 2: ["readsRoot", "bytes"],
  },
  PlacedRows: {
    1: ["entry", "u64"], 2: ["rows", "packed32"],
  },
  Quote: {
    1: ["currency", "text"], 2: ["micro", "u64"],
  },
  AccountRegistered: {
    1: ["account", "u64"], 2: ["status", "enum"],
  },
  AccountStatusChanged: {
    1: ["account", "u64"], 2: ["status", "enum"],
  },
  KeyChanged: {
    1: ["account", "u64"], 2: ["publicKey", "bytes"], 3: ["roles", "u32"],
  },
  DelegationChanged: {
    1: ["account", "u64"], 2: ["delegate", "u64"], 3: ["roles", "u32"],
  },
  ProfileCommitted: {
    1: ["account", "u64"], 2: ["device", "u64"], 3: ["root", "bytes"],
  },
  DevicesRegistered: {
    1: ["first", "u64"], 2: ["count", "u32"],
  },
  ProjectCreated: {
    1: ["project", "u64"], 2: ["owner", "u64"], 3: ["country", "text"], 4: ["grade", "enum"],
  },
  DeviceChanged: {
    1: ["device", "u64"], 2: ["effective", "u64"], 3: ["status", "enum"],
  },
  GovernanceChanged: {
    1: ["country", "text"], 2: ["effective", "u64"], 3: ["cancelled", "bool"],
  },
  ReadsAccepted: {
    1: ["readsRoot", "bytes"], 2: ["count", "u32"], 3: ["wattHours", "u64"],
    4: ["deferred", "bool"], 5: ["windowsRoot", "bytes"],
  },
  EnergyPlaced: {
    1: ["placementsRoot", "bytes"], 2: ["placementsCount", "u32"], 3: ["issues", ["SeriesIssue"]],
    4: ["evidence", "u64"], 5: ["vintages", ["VintageRun"]], 6: ["waiting", ["RowRun"]],
    7: ["waitingWattHours", "u64"],
  },
  LotsMoved: {
    1: ["action", "enum"], 2: ["consumed", ["LotRecord"]], 3: ["created", ["LotRecord"]],
  },
  AuthorityChangeMoved: {
    1: ["change", "u64"], 2: ["status", "enum"], 3: ["effective", "u64"], 4: ["approvals", "u32"],
    5: ["quorum", "u32"],
  },
  AuthorityJoined: {
    1: ["account", "u64"], 2: ["name", "text"],
  },
  DoubleVoteReported: {
    1: ["epoch", "u64"], 2: ["seat", "u32"], 3: ["name", "text"], 4: ["view", "u64"],
  },
  ReservationChanged: {
    1: ["reservation", "u64"], 2: ["buyer", "u64"], 3: ["given", "u64"], 4: ["declined", "u64"],
  },
  EvidenceReviewed: {
    1: ["evidence", "u64"], 2: ["owner", "u64"], 3: ["status", "enum"],
  },
  EvidenceMoved: {
    1: ["verification", "u64"], 2: ["owner", "u64"], 3: ["step", "enum"], 4: ["attestor", "u64"],
    5: ["reason", "enum"], 6: ["wattHours", "u64"],
  },
  EnergyIssued: {
    1: ["verification", "u64"], 2: ["placementsRoot", "bytes"], 3: ["placementsCount", "u32"],
    4: ["filled", ["SeriesInterval"]], 5: ["issues", ["SeriesIssue"]],
    6: ["places", ["SeriesInterval"]], 7: ["skipped", ["RowRun"]], 8: ["vintages", ["VintageRun"]],
    9: ["shortfall", ["SeriesInterval"]],
  },
  EnergyFrozen: {
    1: ["verification", "u64"], 2: ["intervals", ["SeriesInterval"]],
  },
  CertificatesMoved: {
    1: ["project", "u64"], 2: ["vintage", "u32"], 3: ["first", "u64"], 4: ["last", "u64"],
    5: ["programme", "u64"], 6: ["status", "enum"],
  },
  Sold: {
    1: ["offer", "u64"], 2: ["seller", "u64"], 3: ["buyer", "u64"], 4: ["range", "Range"],
    5: ["gross", "u64"], 6: ["buyerFee", "u64"], 7: ["sellerFee", "u64"], 8: ["burnt", "u64"],
    9: ["treasury", "u64"],
  },
  UnitsMoved: {
    1: ["from", "u64"], 2: ["to", "u64"], 3: ["micro", "u64"],
  },
  DevicesAssigned: {
    1: ["project", "u64"], 2: ["from", "u64"], 3: ["count", "u32"],
  },
  RouteChanged: {
    1: ["programme", "u64"], 2: ["attestor", "u64"], 3: ["effective", "u64"],
  },
  ReadsWithdrawn: {
    1: ["entry", "u64"], 2: ["count", "u32"], 3: ["wattHours", "u64"], 4: ["lostWattHours", "u64"],
    5: ["filled", ["SeriesIssue"]], 6: ["skipped", "u64"],
  },
  DocumentCommitted: {
    1: ["document", "u64"], 2: ["author", "u64"], 3: ["kind", "enum"], 4: ["readers", "packed"],
    5: ["thread", "u64"], 6: ["withdrawn", "bool"],
  },
  SaleChanged: {
    1: ["sale", "u64"], 2: ["seller", "u64"], 3: ["buyer", "u64"], 4: ["request", "u64"],
    5: ["status", "enum"], 6: ["count", "u64"],
  },
  DocumentReviewed: {
    1: ["document", "u64"], 2: ["account", "u64"], 3: ["devices", "u64"], 4: ["revoked", "bool"],
  },
  SuspensionChanged: {
    1: ["account", "u64"], 2: ["device", "u64"], 3: ["reason", "enum"],
  },
  RecoveryChanged: {
    1: ["account", "u64"], 2: ["key", "bytes"], 3: ["due", "u64"], 4: ["allowed", "bool"],
    5: ["cancelled", "bool"],
  },
  RecallChanged: {
    1: ["recall", "u64"], 2: ["producer", "u64"], 3: ["step", "enum"], 4: ["ranges", ["Range"]],
    5: ["owed", "u64"],
  },
  InspectionChanged: {
    1: ["inspection", "u64"], 2: ["step", "enum"], 3: ["nextBlock", "bytes"],
    4: ["otherDraws", "u64"],
  },
  ProposalChanged: {
    1: ["proposal", "u64"], 2: ["status", "enum"], 3: ["approvals", "u32"], 4: ["quorum", "u32"],
    5: ["opens", "u64"], 6: ["expires", "u64"], 7: ["emergency", "bool"],
  },
  SampledDevice: {
    1: ["device", "u64"], 2: ["draws", "u32"], 3: ["wattHours", "u64"],
    4: ["frameWattHours", "u64"],
  },
  SeriesIssue: {
    1: ["project", "u64"], 2: ["vintage", "u32"], 3: ["offset", "u64"], 4: ["length", "u64"],
    5: ["first", "u64"], 6: ["last", "u64"], 7: ["owner", "u64"], 8: ["reservation", "u64"],
  },
  LotRecord: {
    1: ["range", "Range"], 2: ["owner", "u64"], 3: ["status", "enum"], 4: ["entry", "u64"],
  },
  SeriesInterval: {
    1: ["project", "u64"], 2: ["vintage", "u32"], 3: ["offset", "u64"], 4: ["length", "u64"],
  },
};
