"""Check mode: tries a task after the earlier tasks of its run, which have changed nothing."""

from __future__ import annotations

from ._module import Json, Module, SkipError
from ._nodes import RefusedError
from ._operations import operations_of
from ._secrets import Secrets


class Earlier:
    """The action plugin gives their arguments in `earlier_tasks`, after the server has refused the task by itself."""

    def __init__(self, module: Module, own: list[Json]) -> None:
        self._module = module
        self._own = own
        self._operations = [one for task in module.params["earlier_tasks"] for one in operations_of(task)]
        module.secrets = Secrets(module.api, self._operations + own)
        try:
            self._preview = self._dry_run(self._operations)
        except RefusedError:
            raise SkipError("it may depend on earlier tasks, and those cannot be tried as one transaction") from None

    def creates(self, target: str) -> bool:
        entry = f"/system/targets/target[name={target}]"
        return any(edit["path"] == entry for one in self._preview["targets"] for edit in one.get("edits", []))

    def preview(self) -> Json:
        """The dry run of all, without what the earlier tasks do by themselves."""
        try:
            answer = self._dry_run(self._operations + self._own)
        except RefusedError as refusal:
            # The server resolves these in the stored configuration, and says nothing more if they match nothing.
            is_expanded = any("selector" in one or "=*]" in one["path"] for one in self._own)
            if is_expanded and refusal.status == 404 and "violations" not in refusal.problem:
                raise SkipError(f"it may match what earlier tasks would create, but for now {refusal}") from None
            for violation in refusal.problem.get("violations", []):
                if violation.get("operation", 0) > len(self._operations):
                    violation["operation"] -= len(self._operations)
            raise
        before = {one["target"]: one for one in self._preview["targets"]}
        targets = [_without(one, before.get(one["target"], {})) for one in answer["targets"]]
        targets = [one for one in targets if one.get("edits")]
        return _without(answer, self._preview) | {"targets": targets, "changed": bool(targets)}

    def _dry_run(self, operations: list[Json]) -> Json:
        propose = self._module.params.get("propose") or None
        return dict(self._module.api.transact({"operations": operations}, dry_run=True, propose=propose).body)


def _without(members: Json, others: Json) -> Json:
    return {
        name: [one for one in value if one not in others.get(name, [])] if isinstance(value, list) else value
        for name, value in members.items()
    }
