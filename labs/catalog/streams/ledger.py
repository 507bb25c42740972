"""Balances as a function of payments, and the payments of last week."""

import msgspec

from labs.catalog.streams.messages import ACCOUNTS, DEPOSIT, PURCHASE, REFUND, Payment

CORRECT, FAULTY = CODES = ("correct", "faulty")
FEE_TODAY = 1  # euros for a purchase; last week there was no fee


class Ledger(msgspec.Struct, frozen=True, array_like=True):
    """The balances, in the order of ACCOUNTS, after the event with the number `position`."""

    position: int = 0
    balances: tuple[int, ...] = (0,) * len(ACCOUNTS)

    def after(self, payment: Payment, code: str, fee: int) -> Ledger:
        """The next state. The faulty code takes a refund for a purchase."""
        spent = payment.kind == PURCHASE or (payment.kind == REFUND and code == FAULTY)
        balances = list(self.balances)
        balances[ACCOUNTS.index(payment.account)] += (-1 if spent else 1) * payment.amount - fee
        return Ledger(self.position + 1, tuple(balances))

    def words(self) -> str:
        pairs = zip(ACCOUNTS, self.balances, strict=True)
        return " and ".join(f"{account} {balance} €" for account, balance in pairs)


def fee_today(kind: str) -> int:
    return FEE_TODAY if kind == PURCHASE else 0


# Ben's balance falls below zero once, and stays there until the end of the week.
_WEEK = (
    ("Ana", DEPOSIT, 100),
    ("Ana", PURCHASE, 40),
    ("Ben", DEPOSIT, 80),
    ("Ben", PURCHASE, 25),
    ("Ana", REFUND, 15),
    ("Ben", PURCHASE, 20),
    ("Ana", PURCHASE, 30),
    ("Ben", REFUND, 10),
    ("Ana", DEPOSIT, 50),
    ("Ben", PURCHASE, 15),
    ("Ana", PURCHASE, 20),
    ("Ben", DEPOSIT, 20),
    ("Ben", PURCHASE, 35),
    ("Ana", REFUND, 20),
    ("Ben", PURCHASE, 10),
    ("Ana", PURCHASE, 5),
    ("Ben", PURCHASE, 25),
    ("Ana", DEPOSIT, 30),
    ("Ben", REFUND, 5),
    ("Ana", PURCHASE, 45),
    ("Ben", PURCHASE, 10),
    ("Ana", DEPOSIT, 35),
    ("Ben", DEPOSIT, 20),
    ("Ana", PURCHASE, 10),
)
LAST_WEEK = tuple(
    Payment(account, serial, -1, kind, amount, 0)
    for serial, (account, kind, amount) in enumerate(_WEEK, -len(_WEEK))
)
TODAY = len(LAST_WEEK)  # today's events follow this position
