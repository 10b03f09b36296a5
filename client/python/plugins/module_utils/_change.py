"""The module `config`: a dry run, and then a commit of exactly what it showed."""

from __future__ import annotations

import json
import random
import time
from typing import Any

from ._module import Module, TaskError, summary
from ._nodes import RefusedError
from ._secrets import Secrets

WAIT_SECONDS_MAX = 300
ATTEMPTS_MAX = 20
FAILED = ("refused", "pending", "unreachable", "differs")
Json = dict[str, Any]


def change(module: Module) -> None:
    body = _body(module.params)
    if not body["operations"]:
        return
    module.secrets = Secrets(module.api, body["operations"])
    for attempt in range(1, ATTEMPTS_MAX + 1):
        preview = _preview(module, body)
        try:
            if module.check_mode:
                _predict(module, preview)
            else:
                _commit(module, body, preview)
            return
        except RefusedError as refusal:
            if module.params["propose"] and (review := module.api.review(refusal.problem)):
                module.result |= review
                module.warn(f"nothing is changed yet: the proposal waits at {review['review']}")
                return
            if not refusal.problem["type"].endswith("/conflict") or attempt == ATTEMPTS_MAX:
                raise
        time.sleep(random.uniform(0, attempt / 4))  # somebody has changed a target since the dry run


def _body(params: Json) -> Json:
    if not 0 <= params["wait"] <= WAIT_SECONDS_MAX:
        raise TaskError(f"wait must be 0 to {WAIT_SECONDS_MAX} seconds")
    if params["undo_if_refused"] and (params["propose"] or not params["wait"]):
        raise TaskError("undo_if_refused needs a wait, and cannot be used with propose")
    operations = [_operation(number, one, params) for number, one in enumerate(params["operations"], 1)]
    return {"operations": operations} | _given(params, "comment")


def _operation(number: int, operation: Json, params: Json) -> Json:
    where = _given(operation, "target", "selector") or _given(params, "target", "selector")
    if not any(name.strip() for name in where.values()):
        raise TaskError(f"operation {number} has neither a target nor a selector")
    return where | _given(operation, "operation", "path", "value")


def _preview(module: Module, body: Json) -> Json:
    answer = module.api.transact(body, dry_run=True, **_flags(module, "propose", "no_overwrite")).body
    if not module._diff:
        answer["targets"] = [target | {"edits": []} for target in answer["targets"]]  # masking them costs requests
    preview: Json = module.secrets.mask(answer | {"groups": []})
    for warning in preview.get("warnings", []):
        module.warn(warning)
    if remarks := [one for one in preview.get("not-in-effect", []) if one["status"] != "not-needed"]:
        module.warn("not in effect: " + summary([f"{one['target']} {one['path']}: {one['reason']}" for one in remarks]))
    if module._diff:
        module.result["diff"] = [
            _diff(one["target"], edit) for one in preview["targets"] for edit in one.get("edits", [])
        ]
    module.result["targets"] = [_given(target, "target") for target in preview["targets"]]
    _check_effects(module, preview, "nothing is changed, because the change has")
    return preview


def _diff(target: str, edit: Json) -> Json:
    """Prepared text, because Ansible would show nothing for a secret that is masked on both sides."""
    lines = [f"@@ {target} {edit['path']}"]
    for sign, side in (("-", "before"), ("+", "after")):
        if side in edit:
            lines += [sign + line for line in json.dumps(edit[side], indent=2, ensure_ascii=False).splitlines()]
    return {"prepared": "\n".join(lines) + "\n"}


def _check_effects(module: Module, answer: Json, outcome: str) -> None:
    effects = module.result["effects"] = answer.get("effects", [])
    if others := [effect for effect in effects if effect["kind"] not in module.params["allow_effects"]]:
        texts = summary([f"{one['target']} {one['system']}: {one['text']} ({one['kind']})" for one in others])
        raise TaskError(f"{outcome} destructive effects that allow_effects does not list: {texts}")


def _predict(module: Module, preview: Json) -> None:
    """Fails where the commit would."""
    objections = preview.get("objections", [])
    module.result["changed"] = preview["changed"]
    reasons = [one["detail"] for one in objections if one["outcome"] == "deny" or not module.params["propose"]]
    reasons += [f"{one['target']}: {one['text']}" for one in preview.get("previews", []) if one["outcome"] == "refused"]
    if reasons:
        raise TaskError(f"the change would not be applied: {summary(reasons)}")


def _preconditions(preview: Json) -> Json:
    revisions = {one["target"]: one.get("previous-revision", one["revision"] - 1) for one in preview["targets"]}
    return {"revisions": revisions} | _given(preview, "matched")


def _commit(module: Module, body: Json, preview: Json) -> None:
    wait = 0 if module.params["propose"] else module.params["wait"]
    flags = _flags(module, "propose", "undo_if_refused", "no_overwrite")
    try:
        answer = module.write(lambda: module.api.transact(body | _preconditions(preview), wait, **flags)).body
    except RefusedError as refusal:
        is_refused = refusal.problem["type"].endswith("/refused")
        if is_refused and preview["changed"]:
            module.result |= {"changed": True} | _given(refusal.problem, "transaction")
        elif is_refused:
            module.warn("an earlier transaction was refused, which this task does not undo; use trimtab undo")
        raise
    module.result |= _given(answer, "changed", "transaction")
    if not answer["changed"]:
        module.result.pop("diff", None)  # a dry run shows a secret that the token may not read as changed
    answer = module.secrets.mask(answer)
    module.result["targets"] = answer["targets"]
    for warning in answer.get("warnings", []):
        module.warn(warning)
    _check_effects(module, answer, "the change is committed, and unlike its dry run it has")
    failures = []
    for target in answer["targets"] if wait else []:
        outcome = ": ".join(_given(target, "target", "status", "reason").values())
        if target.get("status") in FAILED:
            failures.append(outcome)
        elif target.get("status", "applied") != "applied" or "reason" in target:
            module.warn(outcome)
    if failures:
        raise TaskError(f"the configuration is stored, but was not applied within {wait} s: {summary(failures)}")


def _flags(module: Module, *names: str) -> Json:
    return {name: True for name in names if module.params[name]}


def _given(members: Json, *names: str) -> Json:
    return {name: members[name] for name in names if members.get(name) is not None}
