"""Compares, corrects and adopts whole targets. It uses the routes for selectors, which never end a doubtful hold."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from functools import partial
from typing import Any

from ._module import Json, Module, TaskError, given, summary
from ._operations import operations_of

PAGE = 50
NAMES_PER_SELECTOR = 25
POLL_SECONDS_MAX = 5


def compare(module: Module, selector: str) -> list[Json]:
    """The targets that differ, or of which that is not known."""
    return [_finding(one) for one in _compared(module, selector) if one["outcome"] != "same"]


def report(module: Module, findings: list[Json]) -> None:
    """Drift counts as a change, although nothing is changed."""
    module.result["drift"] = findings
    for one in findings:
        module.show(one["target"], one["edits"], "(at the backend)")
    if places := places_of(findings):
        module.result["changed"] = True
        module.warn(f"the backend differs, and is not corrected: {summary(places)}")
    if reasons := _unknown(findings):
        module.warn(f"not compared with the backend: {summary(reasons)}")


def correct(module: Module, selectors: list[str], within: list[Json] | None = None) -> None:
    """Plans for all targets first. `within` has the only differences that may be overwritten.

    Of a target that has drifted elsewhere too, those are imported, so that the caller's change writes them again.
    """
    plans = [one for selector in selectors for one in _settle(module, "correct", selector=selector, dry_run=True)]
    findings = [_finding(one | one.get("correction", {})) for one in plans if one["outcome"] != "unchanged"]
    module.result["drift"] = findings
    held = [one["target"] for one in plans if one.get("correction", {}).get("holds")]
    if reasons := [f"{target}: it is held, so a person has to correct it" for target in held] + _unknown(findings):
        raise TaskError(f"nothing is corrected: {summary(reasons)}")
    partly = [] if within is None else _partly(module, findings, within)
    skipped = {one["target"] for one in partly}
    findings = [one for one in findings if one["target"] not in skipped]
    effects = [effect for one in plans for effect in one.get("correction", {}).get("effects", [])]
    module.require_allowed(effects, "nothing is corrected, because the correction has")
    for one in findings + partly:
        module.show(one["target"], one["edits"], "(at the backend)")
    module.result["changed"] = bool(findings + partly)
    if not module.check_mode:
        for one in partly:
            module.write(partial(module.api.import_paths, one["target"], [edit["path"] for edit in one["edits"]]))
        drifted = [one["target"] for one in findings]
        _require_success([one for some in by_name(drifted) for one in _settle(module, "correct", selector=some)])
        _await_same(module, drifted)


def _partly(module: Module, findings: list[Json], within: list[Json]) -> list[Json]:
    """The task's drift at the targets that have more drift. Only a leaf's value can be imported and set again."""
    own = set(places_of(within))
    others = {one["target"]: more for one in findings if (more := sorted(set(places_of([one])) - own))}
    partly = [one for one in within if one["target"] in others]
    sets_values = all(one["operation"] in ("update", "replace") for one in operations_of(module.params))
    for one in partly:
        if not sets_values or any(isinstance(edit.get("after", {}), (dict, list)) for edit in one["edits"]):
            raise TaskError(
                "nothing is corrected, because that would also overwrite what this task does not set. "
                f"Correct or adopt the whole target with the module drift: {summary(others[one['target']])}"
            )
    return partly


def adopt(module: Module, selector: str) -> None:
    """Tries all targets first. Each one is a transaction of its own."""
    plans = _settle(module, "adopt", selector=selector, dry_run=True)
    _require_success(plans)
    changes = [one for one in plans if one["outcome"] == "would-change"]
    for one in changes:
        module.show(one["target"], one["edits"])
    module.result["drift"] = [
        {"target": one["target"], "edits": [_reversed(edit) for edit in one["edits"]]} for one in changes
    ]
    if not module.check_mode:
        comment = given(module.params, "comment")
        names = by_name([one["target"] for one in changes])
        changes = [one for some in names for one in _settle(module, "adopt", selector=some, **comment)]
        module.result["transactions"] = {one["target"]: one["transaction"] for one in changes if "transaction" in one}
    module.result["changed"] = any(one["outcome"] in ("would-change", "committed") for one in changes)
    _require_success(changes)
    if remarks := [f"{one['target']}: {one['message']}" for one in plans if "message" in one]:
        module.warn(summary(remarks))


def by_name(targets: list[str]) -> list[str]:
    """Selectors for some targets, each short enough for a URL."""
    starts = range(0, len(targets), NAMES_PER_SELECTOR)
    return [f"trimtab/name in ({','.join(targets[start : start + NAMES_PER_SELECTOR])})" for start in starts]


def places_of(findings: list[Json], member: str = "edits") -> list[str]:
    return [
        f"{one['target']} {place['path'] if member == 'edits' else place}"
        for one in findings
        for place in one.get(member, [])
    ]


def _unknown(findings: list[Json]) -> list[str]:
    return [f"{one['target']}: {one['unknown']}" for one in findings if "unknown" in one]


def _finding(outcome: Json) -> Json:
    """In the form that a dry run gives for the places of its operations."""
    drift = outcome.get("drift", {})
    reasons = [outcome["message"]] if "message" in outcome else []
    if not drift.get("known"):
        reasons += [one["reason"] for one in drift.get("backends", []) if "reason" in one]
        reasons = reasons or ["a backend could not be compared"]
    if drift.get("more"):
        reasons.append("it has more differences than one comparison lists")
    if outcome["outcome"] == "unknown" and not reasons:
        reasons.append(f"the device does not show {summary(drift.get('unknown', []))}")
    finding = {"target": outcome["target"], "edits": drift.get("edits", [])}
    return finding | ({"unknown": "; ".join(reasons)} if reasons else {})


def _reversed(edit: Json) -> Json:
    sides = {"before": "after", "after": "before"}
    return {sides.get(name, name): value for name, value in given(edit, "path", *sides).items()}


def _await_same(module: Module, targets: list[str]) -> None:
    wait, pause = module.wait_seconds(), 0.25
    deadline = time.monotonic() + wait
    while wait and targets:
        time.sleep(pause)
        outcomes = [one for some in by_name(targets) for one in _compared(module, some)]
        left = [
            _finding(one) for one in outcomes if one["outcome"] == "differs" or not one.get("drift", {}).get("known")
        ]
        if left and time.monotonic() >= deadline:
            raise TaskError(
                f"the correction was not applied within {wait} s: {summary(places_of(left) + _unknown(left))}"
            )
        targets, pause = [one["target"] for one in left], min(2 * pause, POLL_SECONDS_MAX)


def _require_success(outcomes: list[Json]) -> None:
    if failures := [one for one in outcomes if one["outcome"] in ("failed", "awaits-approval")]:
        raise TaskError(summary([f"{one['target']}: {one['message']}" for one in failures]))


def _compared(module: Module, selector: str) -> Iterator[Json]:
    return _pages(module, lambda **page: module.api.get("drift", selector=selector, **page).body)


def _settle(module: Module, how: str, **query: Any) -> list[Json]:
    def send(**page: Any) -> Any:
        if query.get("dry_run"):
            return module.api.settle_drift(how, **query, **page).body
        return module.write(lambda: module.api.settle_drift(how, allow_effects=module.consent(), **query, **page)).body

    return list(_pages(module, send))


def _pages(module: Module, read: Callable[..., Json]) -> Iterator[Json]:
    page: Json = {"next": None}
    while "next" in page:
        page = read(limit=PAGE, after=page["next"])
        yield from module.secrets.mask(page["targets"])
