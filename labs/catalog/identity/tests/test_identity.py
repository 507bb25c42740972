"""Held to RFC 6238, to PyJWT and to the examples of the AWS IAM User Guide, and whole runs."""

import re
import time
from itertools import product

import jwt
import pytest

from labs.catalog.crypto import toys
from labs.catalog.identity import LAB, iam, logins, names, sso
from labs.catalog.identity import messages as m
from labs.catalog.identity.iam import ALLOWED, EXPLICIT, IMPLICIT, Statement
from labs.catalog.identity.names import S
from labs.engine.testing import agree, look, play, play_challenge

pytestmark = pytest.mark.quick


def test_one_time_passwords_are_those_of_rfc_6238_appendix_b():
    vectors = {
        59: "94287082",
        1111111109: "07081804",
        1111111111: "14050471",
        1234567890: "89005924",
        2000000000: "69279037",
        20000000000: "65353130",
    }
    secret = b"12345678901234567890"
    assert {at: logins.one_time_password(secret, at // 30, 8) for at in vectors} == vectors


def test_a_code_fits_three_time_steps_and_only_once():
    code = logins.one_time_password(logins.SECRET, 10)
    assert [now for now in range(20) if not logins.Shop().spend(code, now)] == [9, 10, 11]
    shop = logins.Shop()
    assert [shop.spend(code, 10), shop.spend(code, 10)] == ["", "the code was used before"]


def test_the_right_key_does_not_help_if_it_signed_another_origin():
    shop = logins.Shop()
    shop.disk.challenges = ((1, "4f2a"),)
    for origin, refusal in (("tickets", ""), ("tlckets", "the signature does not fit")):
        signature = toys.sign("Alice's passkey", f"4f2a {origin}.example")
        assert shop.refusal(m.Credentials(1, signature=signature), "passkey", 0) == refusal


@pytest.mark.parametrize(
    ("topic", "setting", "working"),
    [
        ("logins", {"method": "password"}, {"leak", "copy_login", "phish"}),
        ("logins", {"method": "totp"}, {"phish"}),
        ("logins", {"method": "passkey"}, set()),
        ("staff", {"audience": "off"}, {"replay_token"}),
        ("staff", {"audience": "on"}, set()),
        ("files", {"model": "dac"}, {"share", "run_game"}),
        ("files", {"model": "mac"}, set()),
    ],
)
def test_which_attacks_work_against_which_defence(topic, setting, working):
    attacks = {
        "logins": ("leak", "copy_login", "phish"),
        "staff": ("replay_token", "edit_token"),
        "files": ("share", "run_game"),
    }
    for attack in attacks[topic]:
        played = play(LAB, 7 * S, [(S, attack, {})], {"topic": topic, **setting})
        outcome = "breached" if attack in working else "foiled"
        assert played.notes(outcome)[-1].t_us > S, attack
        assert bool(played.violations()) == (attack in working), attack


def test_an_id_token_is_accepted_exactly_when_pyjwt_accepts_its_claims():
    """OpenID Connect Core 1.0, section 3.1.3.7, steps 2, 3, 6 and 9."""
    now, accepted = int(time.time()), 0
    parties = ("provider", "somebody")
    keys = {party: jwt.Key.load(party * 4, "HS256") for party in parties}
    for signer, iss, aud, left in product(parties, parties, ("mail", "payroll"), (3600, 0)):
        real = jwt.encode({"iss": iss, "aud": aud, "exp": now + left}, keys[signer], "HS256")
        try:
            valid = bool(
                jwt.decode(real, keys["provider"], ["HS256"], audience="mail", issuer="provider")
            )
        except jwt.InvalidTokenError:
            valid = False
        token = sso.signed(m.IdToken(iss, "Dan", aud, now, now + left), signer)
        assert all(sso.validate(token, "mail", now).values()) == valid, token
        accepted += valid
    assert accepted == 1


@pytest.mark.parametrize(("single", "typed", "reachable"), [("on", 1, 0), ("off", 6, 3)])
def test_single_sign_on_saves_passwords_and_needs_its_provider(single, typed, reachable):
    script = [(3 * S, "crash", {"node": "provider"})]
    played = play(LAB, 18 * S, script, {"topic": "staff", "sso": single})
    dan = played.simulation.processes["Dan"].node.snapshot()
    assert (dan["typed"], dan["open"], dan["stuck"]) == (typed, reachable, 3 - reachable)


def test_an_explicit_deny_wins_as_in_the_example_of_policy_evaluation():
    """IAM User Guide, "Policy evaluation for requests within a single account"."""
    policy = [Statement("Allow", "s3:*", "carlossalazar*"), Statement("Deny", "s3:*", "*log*")]
    for order in (policy, policy[::-1]):
        buckets = ("carlossalazar", "carlossalazar-logs", "production")
        decided = [iam.evaluate(order, "s3:PutObject", f"{one}/file")[0] for one in buckets]
        assert decided == [ALLOWED, EXPLICIT, IMPLICIT]


def test_wildcards_match_as_in_the_reference_of_the_resource_element():
    policy = [Statement("Allow", "S3:get*", "bucket/*/test/*")]
    matching = ["1/test/object.jpg", "1/2/test/3/object.jpg", "/test/object.jpg", "1/test/"]
    keys = [*matching, "1-test/object.jpg", "test/object.jpg", "1/2/test.jpg", "1/TEST/a"]
    assert [
        key for key in keys if iam.evaluate(policy, "s3:GetObject", f"bucket/{key}")[0] == ALLOWED
    ] == matching


def test_the_number_of_allowed_calls_follows_from_the_tables():
    def effects(policy, call):
        patterns = ((effect, " ".join(rest).replace("*", ".*")) for effect, *rest in policy)
        return {effect for effect, pattern in patterns if re.fullmatch(pattern, " ".join(call))}

    settings = iam.POLICY_SETTINGS
    for values in product(*(one.options for one in settings)):
        chosen = {one.name: value for one, value in zip(settings, values, strict=True)}
        shows = [("policy", S), ("calls", S)]
        measured, tables, _ = look(LAB, ("allowed", S), shows, 1, "role", **chosen)
        found = [effects(tables["policy"].rows, call) for call in tables["calls"].rows]
        assert measured.value == str(found.count({"Allow"})), chosen


def test_the_time_until_the_lockout_follows_from_the_table():
    def solve(tables):
        rows = tables["sessions"].rows
        return f"{max(float(row[1][:-2]) + float(row[2][:-2]) for row in rows) - 5:g}"

    script = [names.SSO.at(0, "on"), (5 * S, "disable", {})]
    agree(LAB, solve, ("lockout", 16 * S), [("sessions", 5 * S)], "staff", script)


@pytest.mark.parametrize(
    ("name", "deeds", "reason"),
    [
        ("beat-the-code", [(3 * S, "leak", {})], "did not ask for a code"),
        (
            "beat-the-code",
            [names.METHOD.at(1, "totp"), (4 * S, "leak", {})],
            "code is missing",
        ),
        ("lock-out", [(5 * S, "disable", {})], "never ask it"),
        ("lock-out", [names.SSO.at(0, "on"), (5 * S, "disable", {})], "session had 5"),
        ("narrow-role", [names.ACTION.at(1, "put")], "denies s3:GetObject on shop-invoices"),
        ("narrow-role", [names.RESOURCE.at(1, "invoices")], "may call s3:DeleteObject"),
    ],
)
def test_a_challenge_says_why_an_attempt_is_not_enough(name, deeds, reason):
    challenge = next(one for one in LAB.challenges if one.name == name)
    goal = play_challenge(LAB, challenge, deeds, 10 * S).simulation.goals[name]
    assert reason in goal.text and not goal.met
