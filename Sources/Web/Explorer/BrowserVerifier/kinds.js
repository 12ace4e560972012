// The kinds of transactions and events that proof files know, and who must sign each.

// What the versions of proof files know, by number, each one besides those before it: a file that
// has more is refused.
export const FORMATS = [
  {
    TransactionBody: [
      1, 2, 3, 4, 5, 6, 7, 8, 16, 17, 18, 19, 20, 21, 22, 23, 24, 25, 40, 41, 42, 43, 44, 45, 46,
      47, 48, 70, 90, 91, 92, 93,
    ],
    Parameters: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14],
    Event: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15],
  },
  { TransactionBody: [75], Parameters: [15], Event: [32] },
  { TransactionBody: [49, 50, 94, 95], Parameters: [16], Event: [16, 17] },
  {
    TransactionBody: [
      26, 27, 28, 52, 53, 54, 71, 72, 73, 74, 96, 97, 98, 110, 111, 112, 113,
    ],
    Parameters: [], Event: [24, 25, 26, 27, 28, 29, 30, 31],
  },
  { TransactionBody: [115], Parameters: [], Event: [] },
  { TransactionBody: [], Parameters: [], Event: [] },
  { TransactionBody: [116, 117], Parameters: [], Event: [33, 34, 35, 36, 37] },
  { TransactionBody: [], Parameters: [], Event: [] },
  { TransactionBody: [99], Parameters: [], Event: [38, 40] },
  { TransactionBody: [], Parameters: [], Event: [] },
  { TransactionBody: [9, 10, 11, 12], Parameters: [], Event: [] },
];

/** The fields that the sixth version added to other messages, by number. */
export const SIXTH_FIELDS = {
  DeviceRegistration: [3, 4], CloseDevice: [3], SubmitReads: [2, 3], SubmitEvidence: [3, 4],
  Reserve: [9], RoutePolicy: [8], OpenProject: [4], ReadsWithdrawn: [6], EnergyPlaced: [5],
  EnergyIssued: [6, 7, 8, 9], DeviceValue: [8, 9, 10, 11], FrozenValue: [3],
  VerificationValue: [12, 13, 14],
};

/** The same for the ninth version. */
export const NINTH_FIELDS = {
  Mint: [2], ProjectCreated: [4], ReadsAccepted: [5], EnergyPlaced: [6, 7], ProjectValue: [9],
  LotValue: [5, 6], DeviceDetails: [15], WithdrawReads: [3],
};

/** The same for the eleventh version. */
export const ELEVENTH_FIELDS = {
  TransactionBody: [9, 10, 11, 12], Receipt: [5], SubmitReads: [4], Mint: [3],
};

export const INITIATIVE = 1n;
/** The steps of a recall that proofs have. */
export const [OPEN, REPLACE] = [1, 6];
const [ADMIN, DEVICES, METERING, TRADING] = [1, 2, 4, 8];
export const [NO_ROLE, ATTESTING] = [0, 16];
/** What an action needs a signer for. */
export const ROLES = {
  submit_reads: METERING, withdraw_reads: METERING, mint: METERING, submit_evidence: METERING,
  trade: TRADING, redeem: TRADING, retire: TRADING, reserve: TRADING, offer: TRADING,
  withdraw_offer: TRADING, reduce_offer: TRADING, buy: TRADING, request_certificates: TRADING,
  open_sale: TRADING, settle_sale: TRADING,
  register_account: ADMIN, change_delegation: ADMIN, revoke_attestation: ADMIN,
  register_devices: DEVICES, update_device: DEVICES, close_device: DEVICES,
  hand_over_meter: DEVICES, replace_meter: DEVICES, commit_profile: DEVICES,
  attest: ATTESTING, anchor_certificates: ATTESTING, anchor_retirement: ATTESTING,
  issue: NO_ROLE, recall: TRADING, approve_authority_change: ADMIN,
};

/** Whether an entry proposes to settle a sale, or approves a proposal. */
export function isOfProposal({ index, action, body, receipt }) {
  const number = action === "settle_sale" ? index : body.approve_authority_change?.change;
  return receipt.events.some(({ proposalChanged }) =>
    proposalChanged !== null && proposalChanged.proposal === number);
}

export function roleOf(entry) {
  const { action, body } = entry;
  if (isOfProposal(entry)) return ADMIN;
  if (action === "approve_authority_change") return undefined;
  if (action === "commit_profile" && body.commit_profile.device === 0n) return ADMIN;
  if (action === "mint" && body.mint.owner > 0n) return NO_ROLE;
  if (action === "recall" && body.recall.step !== REPLACE) {
    return body.recall.step === OPEN ? ATTESTING : undefined;
  }
  if (action === "settle_sale" && body.account === INITIATIVE) return ADMIN;
  if (action === "revoke_attestation" && body.revoke_attestation.attestor === body.account) {
    return ATTESTING;
  }
  return ROLES[action];
}
