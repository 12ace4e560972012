import CSodium
import Primitives

/// A signature over a text without a tag, as a signed note has it.
func signature(_ signer: SigningKey, _ text: String) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: Signature.byteCount)
    let secret = signer.seed + signer.publicKey.bytes
    crypto_sign_detached(&bytes, nil, text, UInt64(text.utf8.count), secret)
    return bytes
}
