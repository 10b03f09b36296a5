"""Run by ClientChoicesTest, with the name of one function here and that of a router."""

import sys
from datetime import UTC, datetime, timedelta
from unittest import TestCase

from trimtab import Change, RefusedError, Status, Trimtab, Verdict, VerdictStatus

UPLINK = "/port[name=up]"
client = Trimtab.from_environment()


def verdict_of(change: Change, timeout: float = 600) -> Verdict:
    outcome = client.commit(change)
    assert outcome.status is Status.STARTED, outcome
    return client.wait_for_verdict(outcome.rollout, timeout)


def verify(router: str) -> None:
    change = Change(router).set(UPLINK + "/enabled", False)
    assert client.dry_run(change.verify()).document["watched"]

    undone = verdict_of(change.verify(settle=1))
    assert undone.status is VerdictStatus.UNDONE, undone
    assert undone.transaction == undone.document["verification"]["transaction"]
    for harm in ({"outcome": "not-recovered"}, {"outcome": "recovered", "unconfirmedUndo": [router]}):
        assert Verdict.of(undone.document | {"verification": harm}).status is VerdictStatus.FAILED

    kept = verdict_of(change.verify(settle=1, max_loss=0, expect_loss=["/neighbour[address=peer]"]))
    assert kept.status is VerdictStatus.KEPT, kept
    assert client.read(router, UPLINK + "/enabled").value is False
    with TestCase().assertRaisesRegex(ValueError, "no rollout"):
        client.wait_for_verdict(client.commit(change).rollout)


def start_at(router: str) -> None:
    change = Change(router).set(UPLINK + "/description", "new")
    with TestCase().assertRaisesRegex(ValueError, "no time zone"):
        change.start_at(datetime.now(UTC).replace(tzinfo=None))
    assert verdict_of(change.start_at(datetime.now(UTC))).status is VerdictStatus.KEPT

    tomorrow = datetime.now(UTC).replace(microsecond=0) + timedelta(days=1)
    early = verdict_of(Change(router).set(UPLINK + "/description", "later").start_at(tomorrow).start_within(1200), 0)
    assert early.status is VerdictStatus.PENDING, early
    assert datetime.fromisoformat(early.document["schedule"]["latestStart"]) == tomorrow + timedelta(seconds=1200)
    assert client.read(router, UPLINK + "/description").value == "new"


def import_first(router: str) -> None:
    change = Change(router).delete("/port[name=foreign]")
    with TestCase().assertRaisesRegex(RefusedError, "is on the device, and not in the configuration"):
        client.commit(change)
    assert client.commit(change.import_first(), wait=300).status is Status.APPLIED


def undo_if_refused(router: str) -> None:
    outcome = client.commit(Change(router).set(UPLINK + "/description", "new").undo_if_refused(), wait=300)
    assert outcome.status is Status.REFUSED, outcome
    assert outcome.undone_by, outcome
    assert client.read(router, UPLINK + "/description").value == "old"


globals()[sys.argv[1]](sys.argv[2])
print("all is well")
