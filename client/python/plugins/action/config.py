"""With --check, remembers what tasks would have changed, and gives that to a later task which fails without it."""

from __future__ import annotations

import fcntl
import json
import os
from typing import IO, Any

from ansible import constants
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action.normal import ActionModule as NormalAction

REMEMBERED = ("server", "target", "selector", "state", "operations")


class ActionModule(NormalAction):  # type: ignore[misc]
    def run(self, tmp: Any = None, task_vars: Any = None) -> dict[str, Any]:
        arguments = self._task.args
        result: dict[str, Any] = super().run(tmp, task_vars)
        may_need_earlier = result.pop("may_need_earlier_tasks", False)
        if not (task_vars.get("ansible_check_mode") and self._task.check_mode):
            return result
        if may_need_earlier and (earlier := _recall(arguments.get("server"))):
            module_args = {**arguments, "earlier_tasks": earlier}
            result = self._execute_module(module_args=module_args, task_vars=task_vars)
            result.pop("may_need_earlier_tasks", None)
            self._remove_tmp_path(self._connection._shell.tmpdir)
        is_postponed = boolean(arguments.get("propose", False)) or "start_at" in arguments
        if result.get("targets") and not (result.get("failed") or is_postponed):
            _remember({name: arguments[name] for name in REMEMBERED if name in arguments})
        return result


def _journal() -> IO[str]:
    """The forks of one run share Ansible's private folder, which it deletes at the end."""
    path = os.path.join(constants.DEFAULT_LOCAL_TMP, "trimtab-check-mode")
    journal = os.fdopen(os.open(path, os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o600), "r+", encoding="utf-8")
    fcntl.flock(journal, fcntl.LOCK_EX)
    return journal


def _remember(task: dict[str, Any]) -> None:
    with _journal() as journal:
        journal.write(json.dumps(task, default=str) + "\n")


def _recall(server: str | None) -> list[dict[str, Any]]:
    """Many hosts may have run the same task."""
    with _journal() as journal:
        tasks = [json.loads(line) for line in dict.fromkeys(journal)]
    return [task for task in tasks if task.pop("server", None) == server]
