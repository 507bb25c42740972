"""A certificate for localhost, from a root that lacks `keyUsage`, as many schools' roots do."""

import ssl
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import NamedTuple

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec


class Issued(NamedTuple):
    root: Path
    chain: Path
    key: Path

    def make_server_context(self) -> ssl.SSLContext:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.chain, self.key)
        return context


def issue_certificate(folder: Path, host: str = "localhost") -> Issued:
    root_key, key = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
    now, pem = datetime.now(UTC), serialization.Encoding.PEM

    def sign(name: str, owner: ec.EllipticCurvePrivateKey, extension: x509.ExtensionType) -> bytes:
        builder = x509.CertificateBuilder(
            issuer_name=x509.Name.from_rfc4514_string("CN=School"),
            subject_name=x509.Name.from_rfc4514_string(f"CN={name}"),
            public_key=owner.public_key(),
            serial_number=x509.random_serial_number(),
            not_valid_before=now - timedelta(days=3650),
            not_valid_after=now + timedelta(days=3650),
        )
        signed = builder.add_extension(extension, critical=True).sign(root_key, hashes.SHA256())
        return signed.public_bytes(pem)

    issued = Issued(*(folder / f"{host}-{name}.pem" for name in Issued._fields))
    issued.root.write_bytes(sign("School", root_key, x509.BasicConstraints(True, None)))
    issued.chain.write_bytes(sign(host, key, x509.SubjectAlternativeName([x509.DNSName(host)])))
    plain = (serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    issued.key.write_bytes(key.private_bytes(pem, *plain))
    return issued
