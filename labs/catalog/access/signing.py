"""JSON Web Tokens (RFC 7519, with HS256), PKCE (RFC 7636) and HMACs, from real primitives.

The keys protect nothing outside the simulation. A real system would sign tokens with a private
key, so that the services which verify them cannot also issue them.
"""

import hmac
from base64 import urlsafe_b64decode, urlsafe_b64encode
from hashlib import sha256
from typing import Any

import msgspec

SHOP_KEY, WEBHOOK_KEY = b"the simulated shop", b"the simulated payment provider"
WEBHOOK_AGE_S_MAX = 300


def encoded(data: bytes) -> str:
    return urlsafe_b64encode(data).rstrip(b"=").decode()


def decoded(part: str) -> dict[str, Any]:
    return msgspec.json.decode(urlsafe_b64decode(part + "=="), type=dict[str, Any])


def mac(key: bytes, text: str) -> str:
    return encoded(hmac.digest(key, text.encode(), "sha256"))


def issue(
    user: str, expires_s: int, audience: str = "shop", scope: str = "", key: bytes = SHOP_KEY
) -> str:
    claims = {"sub": user, "aud": audience, "exp": expires_s} | ({"scope": scope} if scope else {})
    parts = {"alg": "HS256", "typ": "JWT"}, claims
    signed = ".".join(encoded(msgspec.json.encode(part)) for part in parts)
    return f"{signed}.{mac(key, signed)}"


def verify(token: str, now_s: int, key: bytes = SHOP_KEY) -> dict[str, Any]:
    """The claims, or nothing if the token is forged or has expired. The header's `alg` is
    ignored, because an attacker can write it.
    """
    signed, _, signature = token.rpartition(".")
    if not hmac.compare_digest(signature, mac(key, signed)):
        return {}
    claims = decoded(signed.partition(".")[2])
    return claims if now_s < claims["exp"] else {}


def subject(token: str, now_s: int, audience: str = "shop") -> str:
    claims = verify(token, now_s)
    return str(claims["sub"]) if claims.get("aud") == audience else ""


def scopes(token: str, now_s: int) -> list[str]:
    return str(verify(token, now_s).get("scope", "")).split()


def claimed(token: str) -> str:
    """Whom a token names, for a server that does not verify it."""
    return str(decoded(token.split(".")[1])["sub"]) if token else ""


def expiry_s(token: str) -> int:
    """Anybody who holds a token can read it."""
    return int(decoded(token.split(".")[1])["exp"])


def first_session(user: str) -> str:
    """The session that a customer has when the run starts."""
    return sha256(user.encode()).hexdigest()[:32]


def csrf_token(session: str) -> str:
    return mac(SHOP_KEY, f"csrf {session}")


def webhook_signature(fields: dict[str, str], key: bytes = WEBHOOK_KEY) -> str:
    return mac(key, msgspec.json.encode(fields, order="sorted").decode())


def code_challenge(verifier: str, method: str) -> str:
    """RFC 7636, section 4.2. Empty without PKCE."""
    if method == "S256":
        return encoded(sha256(verifier.encode("ascii")).digest())
    return verifier if method == "plain" else ""
