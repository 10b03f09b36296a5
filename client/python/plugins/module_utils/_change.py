"""The module `config`: a dry run, and then a commit of exactly what it showed."""

from __future__ import annotations

import random
import time

from . import _drift, _rollout
from ._earlier import Earlier
from ._module import Json, Module, TaskError, given, summary
from ._nodes import RefusedError
from ._operations import operations_of
from ._secrets import Secrets

ATTEMPTS_MAX = 20
FAILED = ("refused", "pending", "unreachable", "differs")


def change(module: Module) -> None:
    body = _body(module)
    if not body["operations"]:
        return
    module.secrets = Secrets(module.api, body["operations"])
    if module.check_mode and module.params["earlier_tasks"]:
        _predict(module, _present(module, Earlier(module, body["operations"]).preview()))
        return
    answer = _dry_run(module, body, compare=module.params["drift"] != "ignore")
    findings = module.secrets.mask(answer.pop("drift", []))
    corrected = _settle(module, findings)
    if corrected and module.check_mode:
        answer["previews"] = [one for one in answer.get("previews", []) if one["target"] not in corrected]
    elif corrected:
        answer = _dry_run(module, body, compare=True)
        findings = module.secrets.mask(answer.pop("drift", []))
        if places := _drift.places_of(findings):
            raise TaskError(f"the backend still differs: {summary(places)}")
    drift_edits = len(module.diff)
    for attempt in range(1, ATTEMPTS_MAX + 1):
        del module.diff[drift_edits:]
        preview = _present(module, answer)
        try:
            if module.check_mode:
                _predict(module, preview)
            elif not _commit(module, body, preview, findings):
                del module.diff[drift_edits:]  # a dry run shows a secret that the token may not read as changed
            return
        except RefusedError as refusal:
            if module.params["propose"] and (review := module.api.review(refusal.problem)):
                module.result |= review
                module.warn(f"nothing is changed yet: the proposal waits at {review['review']}")
                return
            if not refusal.problem["type"].endswith("/conflict") or attempt == ATTEMPTS_MAX:
                raise
        time.sleep(random.uniform(0, attempt / 4))  # somebody has changed a target since the dry run
        answer = _dry_run(module, body)


def _body(module: Module) -> Json:
    params, wait = module.params, module.wait_seconds()
    if params["undo_if_refused"] and (params["propose"] or not wait):
        raise TaskError("undo_if_refused needs a wait, and cannot be used with propose")
    if params["drift"] == "correct" and (params["propose"] or params["no_overwrite"]):
        raise TaskError("drift: correct overwrites the backend, so it cannot be used with propose or no_overwrite")
    return {"operations": operations_of(params)} | given(params, "comment") | _rollout.member(params)


def _dry_run(module: Module, body: Json, compare: bool = False) -> Json:
    flags = _flags(module, "propose", "no_overwrite")
    schedule = _rollout.schedule(module.params)
    try:
        if schedule:  # the server refuses to schedule a change that makes no difference
            plain = module.api.transact(given(body, "operations"), dry_run=True, compare=compare or None).body
            if not plain["changed"]:
                return dict(plain)
        return dict(module.api.transact(body, dry_run=True, compare=compare or None, **flags, **schedule).body)
    except RefusedError as refusal:
        module.result["may_need_earlier_tasks"] = refusal.status in (400, 404, 422) or "violations" in refusal.problem
        raise


def _settle(module: Module, findings: list[Json]) -> list[str]:
    """Fails on the drift at the task's places, or corrects it. Returns the targets that it corrects."""
    if module.params["drift"] == "ignore":
        return []
    module.result["drift"] = findings
    if module.params["drift"] == "report" and (places := _drift.places_of(findings)):
        raise TaskError(
            "nothing is changed, because the backend has other values than the configuration, and would keep them. "
            f"To overwrite them, add drift: correct. The places are: {summary(places)}"
        )
    if entries := _drift.places_of(findings, "unmanaged"):
        raise TaskError(f"Trimtab deletes only what it manages, so add import: true for: {summary(entries)}")
    _drift.report(module, [one for one in findings if not one["edits"]])
    if drifted := [one["target"] for one in findings if one["edits"]]:
        _drift.correct(module, _drift.by_name(drifted), within=findings)
    module.result["drift"] = findings
    return drifted


def _present(module: Module, answer: Json) -> Json:
    """Puts a dry run into the result, and returns it masked."""
    if not module._diff:
        answer["targets"] = [target | {"edits": []} for target in answer["targets"]]  # masking them costs requests
    preview: Json = module.secrets.mask(answer | {"groups": []})
    for warning in preview.get("warnings", []):
        module.warn(warning)
    if remarks := [one for one in preview.get("not-in-effect", []) if one["status"] != "not-needed"]:
        module.warn("not in effect: " + summary([f"{one['target']} {one['path']}: {one['reason']}" for one in remarks]))
    for one in preview["targets"]:
        module.show(one["target"], one.get("edits", []))
    module.result["targets"] = [given(target, "target") for target in preview["targets"]]
    module.result["allocated"] = preview.get("allocated", [])
    module.require_allowed(preview.get("effects", []), "nothing is changed, because the change has")
    return preview


def _predict(module: Module, preview: Json) -> None:
    """Fails where the commit would."""
    objections = preview.get("objections", [])
    module.result["changed"] |= preview["changed"]
    reasons = [one["detail"] for one in objections if one["outcome"] == "deny" or not module.params["propose"]]
    reasons += [f"{one['target']}: {one['text']}" for one in preview.get("previews", []) if one["outcome"] == "refused"]
    if reasons:
        raise TaskError(f"the change would not be applied: {summary(reasons)}")


def _preconditions(preview: Json) -> Json:
    revisions = {one["target"]: one.get("previous-revision", one["revision"] - 1) for one in preview["targets"]}
    return {"revisions": revisions} | given(preview, "matched")


def _commit(module: Module, body: Json, preview: Json, findings: list[Json]) -> bool:
    """Returns whether the configuration has changed."""
    schedule = _rollout.schedule(module.params)
    if schedule and not preview["changed"]:
        return False
    wait = 0 if module.params["propose"] else module.params["wait"]
    flags = _flags(module, "propose", "undo_if_refused", "no_overwrite") | {"allow_effects": module.consent()}
    flags |= schedule
    try:
        answer = module.write(lambda: module.api.transact(body | _preconditions(preview), wait, **flags)).body
    except RefusedError as refusal:
        is_refused = refusal.problem["type"].endswith("/refused")
        if is_refused and preview["changed"]:
            module.result |= {"changed": True} | given(refusal.problem, "transaction")
        elif is_refused:
            module.warn("an earlier transaction was refused, which this task does not undo; use trimtab undo")
        raise
    if "rollout" in answer:
        _rollout.follow(module, answer["rollout"])
        return True
    module.result["changed"] |= answer["changed"]
    answer = module.secrets.mask(answer)
    module.result |= given(answer, "transaction", "targets") | {"allocated": answer.get("allocated", [])}
    for warning in answer.get("warnings", []):
        module.warn(warning)
    module.result["effects"] = answer.get("effects", [])
    failures = []
    changed = {one["target"] for one in preview["targets"]} if answer["changed"] else set()
    for target in answer["targets"] if wait else []:
        if target["target"] not in changed and _has_only_drifted(module, target, findings):
            continue
        outcome = ": ".join(given(target, "target", "status", "reason").values())
        if target.get("status") in FAILED:
            failures.append(outcome)
        elif target.get("status", "applied") != "applied" or "reason" in target:
            module.warn(outcome)
    if failures:
        raise TaskError(f"the configuration is stored, but was not applied within {wait} s: {summary(failures)}")
    return bool(answer["changed"])


def _has_only_drifted(module: Module, target: Json, findings: list[Json]) -> bool:
    """The status `differs` is about the whole target. It counts if the backend never took the task's values."""
    if target.get("status") != "differs" or module.params["drift"] == "ignore":
        return False
    finding = next((one for one in findings if one["target"] == target["target"]), None)
    if finding is None:
        return True
    last = module.api.get("transactions", target=target["target"], limit=1).body["transactions"]
    return not any(
        one["target"] == target["target"] and one.get("status") == "differs" for t in last for one in t["targets"]
    )


def _flags(module: Module, *names: str) -> Json:
    return {name: True for name in names if module.params[name]}
