"""The toys, held to published vectors and to a real X.509 verifier, and whole runs."""

from datetime import UTC, datetime, timedelta

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.x509 import verification

from labs.catalog.crypto import LAB, shop, toys
from labs.catalog.crypto import certificates as pki
from labs.catalog.crypto.passwords import password_hash
from labs.catalog.crypto.shop import S
from labs.engine.testing import agree, play, play_challenge

pytestmark = pytest.mark.quick

DAY_0 = datetime(2026, 1, 1, tzinfo=UTC)


def test_the_password_hash_is_pbkdf2_as_in_rfc_7914_section_11():
    assert password_hash("passwd", "salt", 1).startswith("55ac046e56e3089fec1691c22544b605")


def test_both_sides_compute_the_same_key_and_the_base_generates_the_group():
    secrets = range(1, toys.PRIME)
    assert len({toys.share(one) for one in secrets}) == len(secrets)
    for a, b in zip(secrets, reversed(secrets), strict=True):
        assert toys.session_key(toys.share(a), b) == toys.session_key(toys.share(b), a)


def test_a_key_pair_is_one_of_rsa():
    modulus, private = toys.key_pair("Alice")
    p, q = rsa.rsa_recover_prime_factors(modulus, toys.EXPONENT, private)
    assert p * q == modulus
    signature = toys.sign("Alice", "40")
    assert toys.verify(modulus, "40", signature) and not toys.verify(modulus, "41", signature)


def test_the_cipher_notices_every_changed_bit_and_a_wrong_key():
    sealed = toys.encrypt(7, 1, "40")
    assert toys.decrypt(7, 1, sealed) == "40"
    assert toys.decrypt(8, 1, sealed) is None
    for bit in range(4 * len(sealed)):
        assert toys.decrypt(7, 1, f"{int(sealed, 16) ^ 1 << bit:0{len(sealed)}x}") is None


def real_certificate(keys, subject, key, last_day, by, authority):
    def name(text):
        return x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, text)])

    own, signer = (
        keys.setdefault(one, ec.generate_private_key(ec.SECP256R1())) for one in (key, by)
    )
    usage = x509.KeyUsage(True, False, False, False, False, authority, False, False, False)
    builder = (
        x509.CertificateBuilder(name(by), name(subject), own.public_key(), 1)
        .not_valid_before(DAY_0)
        .not_valid_after(DAY_0 + timedelta(days=last_day))
        .add_extension(x509.BasicConstraints(authority, None), True)
        .add_extension(usage, True)
        .add_extension(
            x509.AuthorityKeyIdentifier.from_issuer_public_key(signer.public_key()), False
        )
    )
    if not authority:
        builder = builder.add_extension(x509.SubjectAlternativeName([x509.DNSName(subject)]), False)
    return builder.sign(signer, hashes.SHA256())


LEAF, INTERMEDIATE = (pki.HOST, "shop", 90, pki.ISSUER), (pki.ISSUER, pki.ISSUER, 200, pki.ROOT)
HERS = ("mallory.example", "mallory.example", 90, pki.ISSUER)


@pytest.mark.parametrize(
    ("chain", "day", "failed"),
    [
        ([LEAF, INTERMEDIATE], 90, ""),
        ([LEAF, INTERMEDIATE], 91, "expiry"),
        ([(pki.HOST, "shop", 300, pki.ISSUER), INTERMEDIATE], 201, "expiry"),
        ([LEAF], 1, "chain"),
        ([(pki.HOST, "Mallory", 90, "Mallory")], 1, "chain"),
        ([HERS, INTERMEDIATE], 1, "name"),
        ([(pki.HOST, "Mallory", 90, "mallory.example"), HERS, INTERMEDIATE], 1, "chain"),
    ],
)
def test_a_chain_is_accepted_exactly_if_an_x509_verifier_accepts_it(chain, day, failed):
    toy = [
        pki.issue(s, key, 1, last, by=by, authority=s == pki.ISSUER) for s, key, last, by in chain
    ]
    assert pki.failed_check(toy, pki.HOST, day) == failed
    keys = {}
    root = real_certificate(keys, pki.ROOT, pki.ROOT, 999, pki.ROOT, True)
    leaf, *others = (real_certificate(keys, *one, one[0] == pki.ISSUER) for one in chain)
    policy = verification.PolicyBuilder().store(verification.Store([root]))
    verifier = policy.time(DAY_0 + timedelta(days=day)).build_server_verifier(
        x509.DNSName(pki.HOST)
    )
    if failed:
        with pytest.raises(verification.VerificationError):
            verifier.verify(leaf, others)
    else:
        assert verifier.verify(leaf, others)


@pytest.mark.parametrize(
    ("parameters", "notes", "broken"),
    [
        ({}, "accepted", ""),
        ({"tls": "off"}, "overheard accepted", "confidentiality"),
        ({"tls": "off", "attack": "tamper"}, "overheard accepted", "confidentiality authenticity"),
        ({"attack": "tamper"}, "rejected", ""),
        ({"attack": "intercept"}, "aborted", ""),
        ({"attack": "intercept", "validation": "off"}, "overheard rejected", "confidentiality"),
    ],
)
def test_what_becomes_of_an_order(parameters, notes, broken):
    played = play(LAB, 4 * S, [], parameters)
    seen = {name for name in ("overheard", "accepted", "rejected", "aborted") if played.notes(name)}
    assert (seen, set(played.violations())) == (set(notes.split()), set(broken.split()))


def test_the_table_gives_the_session_key():
    def solve(tables):
        prime, _, secret, _, received = (int(value) for _, value in tables["exchange"].rows)
        return received**secret % prime

    agree(LAB, solve, ("key", 3 * S), [("exchange", 3 * S)], "cafe", runs=5)


def test_the_table_gives_the_work_of_a_salted_attack():
    def solve(tables):
        return sum(int(place) if place.isdigit() else 2000 for _, place in tables["ranks"].rows)

    question = ("hashes", 6 * S), [("ranks", 6 * S)], "table", [(S, "steal", {})]
    agree(LAB, solve, *question, runs=3, salt="on")


@pytest.mark.parametrize(
    ("name", "deeds", "reason"),
    [
        ("in-the-middle", [shop.TLS.at(1, "off")], "not encrypted"),
        ("leaked-key", [(S, "renew", {})], "the old one still works"),
        ("leaked-key", [(S, "revoke", {})], "accepted it anyway"),
    ],
)
def test_a_challenge_says_why_an_attempt_is_not_enough(name, deeds, reason):
    challenge = next(one for one in LAB.challenges if one.name == name)
    goal = play_challenge(LAB, challenge, deeds, 10 * S).simulation.goals[name]
    assert reason in goal.text and not goal.met


@pytest.mark.parametrize(("salt", "looked_up"), [("off", 3), ("on", 0)])
def test_a_salt_makes_the_precomputed_table_useless(salt, looked_up):
    played = play(LAB, 3 * S, [(S, "steal", {})], {"salt": salt, "cost": "1"})
    thief = played.simulation.processes[shop.CRACKER].node.snapshot()
    assert (thief["looked_up"], thief["cracked"]) == (looked_up, 4)
