"""Password hashing with PBKDF2.

Argon2id and scrypt resist attacks with graphics cards better, but PBKDF2 is the
only password hash that every build of Python includes.
"""

import hashlib
import hmac
import secrets

ALGORITHM = "pbkdf2-sha256"
ITERATIONS = 600_000  # OWASP's recommendation for PBKDF2 with SHA-256.


def create_hash(password: str, fast: bool) -> str:
    iterations = 1 if fast else ITERATIONS
    salt = secrets.token_bytes(16)
    digest = hashlib.pbkdf2_hmac("sha256", password.encode(), salt, iterations)
    # Storing the parameters keeps this hash usable after the settings change.
    return f"{ALGORITHM}${iterations}${salt.hex()}${digest.hex()}"


def verify(password: str, stored: str) -> bool:
    if not stored.startswith(ALGORITHM):
        return False
    _, iterations, salt, expected = stored.split("$")
    digest = hashlib.pbkdf2_hmac(
        "sha256", password.encode(), bytes.fromhex(salt), int(iterations)
    )
    return hmac.compare_digest(digest.hex(), expected)
