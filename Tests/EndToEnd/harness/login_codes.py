"""The second factor of a login."""

import hmac


def code(secret, step):
    """What an authenticator app shows in a half minute."""
    mac = hmac.digest(bytes.fromhex(secret), step.to_bytes(8, "big"), "sha1")
    offset = mac[-1] & 15
    return f"{(int.from_bytes(mac[offset:offset + 4], 'big') & 0x7FFFFFFF) % 1_000_000:06}"
