"""JSON Web Tokens: signing the site's, and verifying a platform's."""

import hashlib
import secrets
import time
from functools import lru_cache
from typing import Any

from academy.lti.models import Platform, SigningKey
from academy.lti.protocol import remote
from academy.site.refusals import Refused
from academy.web.credential_cache import credentials

ALGORITHM = "RS256"
LIFETIME_S = 300
CLOCK_SKEW_S = 60
KEYSET_KEPT_S = 3600
REFETCH_S = 30  # at most this often, since anybody can send a token with an unknown key


def own_keys() -> list[SigningKey]:
    """Newest first. They are in the database, so every process and every backup has them."""
    return list(SigningKey.objects.order_by("-pk")) or [new_key()]


def new_key() -> SigningKey:
    from cryptography.hazmat.primitives import serialization
    from cryptography.hazmat.primitives.asymmetric import rsa

    pem = rsa.generate_private_key(public_exponent=65537, key_size=2048).private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    return SigningKey.objects.create(private_pem=pem.decode())


def replace_key() -> None:
    """The old key goes at once. A platform fetches the keyset again when it meets a new key."""
    SigningKey.objects.exclude(pk=new_key().pk).delete()


@lru_cache(maxsize=4)
def loaded(private_pem: str) -> tuple[Any, dict[str, Any]]:
    """The private key, and its public half as a JWK."""
    from jwt.algorithms import RSAAlgorithm

    private: Any = RSAAlgorithm(RSAAlgorithm.SHA256).prepare_key(private_pem)
    numbers = RSAAlgorithm.to_jwk(private.public_key(), as_dict=True)
    kid = hashlib.sha256(numbers["n"].encode()).hexdigest()[:32]
    public = {"kty": "RSA", "n": numbers["n"], "e": numbers["e"]}
    return private, public | {"kid": kid, "alg": ALGORITHM, "use": "sig"}


def keyset() -> dict[str, Any]:
    return {"keys": [loaded(key.private_pem)[1] for key in own_keys()]}


def sign(claims: dict[str, Any]) -> str:
    import jwt

    private, public = loaded(own_keys()[0].private_pem)
    now = int(time.time())
    times = {"iat": now - 5, "exp": now + LIFETIME_S, "jti": secrets.token_hex(16)}
    key = jwt.Key.load(private, ALGORITHM)
    return jwt.encode(claims | times, key, ALGORITHM, headers={"kid": public["kid"]})


def verify(platform: Platform, token: str) -> dict[str, Any]:
    """The claims of a token that this platform signed for this site. Raises Refused."""
    import jwt

    try:
        jwk = platform_key(platform, jwt.get_unverified_header(token).get("kid"))
        claims = jwt.decode(
            token,
            jwt.PyJWK(jwk, ALGORITHM),
            algorithms=[ALGORITHM],
            audience=platform.client_id,
            issuer=platform.issuer,
            leeway=CLOCK_SKEW_S,
            options={"require": ["exp", "iat", "nonce"]},
        )
    except jwt.ExpiredSignatureError, jwt.ImmatureSignatureError:
        raise Refused(
            "The launch has expired, or the clocks of the LMS and this site differ by more than "
            "a minute."
        ) from None
    except (jwt.PyJWTError, ValueError, TypeError) as error:
        raise Refused(f"The token of the launch is not valid: {error}.") from None
    only_audience = claims["aud"] in (platform.client_id, [platform.client_id])
    if claims.get("azp", platform.client_id if only_audience else None) != platform.client_id:
        raise Refused("The token of the launch was issued to another tool (azp).")
    return claims


def platform_key(platform: Platform, kid: object) -> dict[str, Any]:
    name = f"lti:keyset:{hashlib.sha256(platform.jwks_url.encode()).hexdigest()}"
    found = key_in(credentials.get(name), kid)
    if found is None:
        if credentials.get(f"{name}:missed"):
            raise Refused("The LMS's signing key could not be fetched. Try again in a minute.")
        try:
            published = remote.request("GET", platform.jwks_url).json(dict).get("keys")
            credentials.set(name, published, KEYSET_KEPT_S)
            found = key_in(published, kid)
        finally:
            if found is None:
                credentials.set(f"{name}:missed", True, REFETCH_S)
    if found is None:
        raise Refused("The launch is signed with a key that the LMS does not publish.")
    return found


def key_in(published: object, kid: object) -> dict[str, Any] | None:
    keys = published if isinstance(published, list) else []
    return next((key for key in keys if isinstance(key, dict) and key.get("kid") == kid), None)
