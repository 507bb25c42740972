"""The scripted scenarios. Those of the figures follow the guides in lesson 8.3."""

from labs.real.scripts import Operator, Script
from labs.real.systems.postgresql.transactions.system import PEOPLE, SERVER

ANA, BEN = PEOPLE
BEGIN = "BEGIN ISOLATION LEVEL {}; "
READ_STOCK, WRITE_STOCK = "SELECT stock FROM product", "UPDATE product SET stock = 6"
SELL = "UPDATE product SET stock = stock - 1"
COUNT_VETS = "SELECT count(*) FROM vet WHERE on_call"
SIGN_OFF = "UPDATE vet SET on_call = false WHERE name = '{}'"
TAKE = "UPDATE account SET balance = balance - 20 WHERE name = '{}'"
GIVE = "UPDATE account SET balance = balance + 20 WHERE name = '{}'"


async def run(user: Operator, who: str, line: str) -> None:
    await user.type(SERVER, line, console=who)


async def block(user: Operator, who: str, line: str) -> None:
    """Run a statement that has to wait for a lock."""
    await user.type(SERVER, line, console=who, wait=False)
    await user.see("blocked")


async def answered(user: Operator) -> None:
    for terminal in user.cluster.terminals.values():
        await terminal.lines.join()


async def reset(user: Operator) -> None:
    await user.do("reset")
    await user.see("tables_reset")


async def sell_twice(user: Operator, level: str) -> None:
    for who in PEOPLE:
        await run(user, who, BEGIN.format(level) + READ_STOCK)
    await run(user, ANA, WRITE_STOCK)
    await block(user, BEN, WRITE_STOCK)
    await run(user, ANA, "COMMIT")
    await answered(user)
    await run(user, BEN, "COMMIT")


async def lost_update(user: Operator) -> None:
    await sell_twice(user, "REPEATABLE READ")
    await reset(user)
    await sell_twice(user, "READ COMMITTED")


async def sign_off_twice(user: Operator, level: str) -> None:
    for who in PEOPLE:
        await run(user, who, BEGIN.format(level) + COUNT_VETS)
    for who in PEOPLE:
        await run(user, who, SIGN_OFF.format(who))
    for who in PEOPLE:
        await run(user, who, "COMMIT")


async def write_skew(user: Operator) -> None:
    await sign_off_twice(user, "SERIALIZABLE")
    await reset(user)
    await sign_off_twice(user, "REPEATABLE READ")


async def deadlock(user: Operator) -> None:
    for who in PEOPLE:
        await run(user, who, f"BEGIN; {TAKE.format(who)}")
    await block(user, ANA, GIVE.format(BEN))
    await user.type(SERVER, GIVE.format(ANA), console=BEN, wait=False)
    await user.see("deadlock")
    await answered(user)
    for who in PEOPLE:
        await run(user, who, "COMMIT")


SCRIPTS: dict[str, Script] = {
    "lost-update": lost_update,
    "write-skew": write_skew,
    "deadlock": deadlock,
}
