"""What the modules share: the connection, the form of failures, and keeping secrets out of logs."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible.module_utils.basic import AnsibleModule, env_fallback

from ._api import VARIABLES, Answer, Api, UsageError
from ._nodes import NoAnswerError, RefusedError
from ._secrets import MASK, Secrets

NAMED_MAX = 10
CONNECTION = {
    name: {
        "type": "path" if name.endswith("_file") else "str",
        "no_log": name == "token",
        "fallback": (env_fallback, [variable]),
    }
    for name, variable in VARIABLES.items()
}


class TaskError(Exception):
    """The task has failed, for the reason in the message."""


class Module(AnsibleModule):  # type: ignore[misc]
    """Any value may be a secret, so the arguments go neither to the system log nor into the result.

    A task fills `result` as it goes. A failure then still says what has been changed.
    """

    def __init__(self, options: dict[str, Any], **rules: Any) -> None:
        self.result: dict[str, Any] = {"changed": False, "invocation": {"module_args": {}}}
        super().__init__(argument_spec=CONNECTION | options, **rules)

    def _load_params(self) -> None:
        """Ansible would take a null argument for an absent one, and print a malformed operation with its secrets."""
        super()._load_params()
        operations = self.params.get("operations", [])
        if not isinstance(operations, list) or not all(isinstance(operation, dict) for operation in operations):
            self.fail_json("operations must be a flat list of mappings")
        for arguments in (self.params, *operations):
            for name, value in arguments.items():
                if value is None and name.isidentifier() and not name.startswith("_ansible"):
                    self.fail_json(f"{name} is null; is a variable empty?")
        if _lacks_space(self.params):
            self.fail_json("a name with a colon has no value; is the space after the colon missing?")

    def log(self, msg: str, log_args: Any = None) -> None:
        """Ansible calls this with the arguments."""

    def fail_json(self, msg: str, **kwargs: Any) -> None:
        super().fail_json(msg=msg, **(self.result | kwargs))

    def run(self, task: Callable[[Module], None]) -> None:
        try:
            if self.params.get("reveal") and not self.no_log:
                raise UsageError("reveal needs no_log: true on the task")
            self.api = Api(**{name: self.params[name] for name in VARIABLES})
            self.secrets = Secrets(self.api, [self.params] if "path" in self.params else [])
            try:
                task(self)
            except RefusedError as refusal:
                self._fail_for(self.secrets.mask(refusal.problem))
        except (TaskError, UsageError, NoAnswerError, RefusedError) as error:
            self.fail_json(str(error))
        self.exit_json(**self.result)

    def _fail_for(self, problem: dict[str, Any]) -> None:
        message = problem.get("detail", problem["type"])
        details = {name: problem[name] for name in ("violations", "targets") if name in problem}
        if violations := details.get("violations"):
            message = summary([_describe(violation) for violation in violations])
            for violation in violations:
                violation.pop("value", None)  # a malformed object may contain secrets
        if review := self.api.review(problem):
            message = f"nothing is changed yet: run this again when {review['review']} has its approvals"
            details["detail"] = problem["detail"]
        self.fail_json(message, **details, **review)

    def write(self, send: Callable[[], Answer]) -> Answer:
        """Sends what may change something. If the answer is lost, the task counts as changed."""
        try:
            return send()
        except NoAnswerError as error:
            if not error.was_sent:
                raise
            self.result["changed"] = True
            raise TaskError(f"the outcome is not known, because {error}") from error


def summary(texts: list[str]) -> str:
    return "; ".join(texts[:NAMED_MAX]) + (f"; and {len(texts) - NAMED_MAX} more" if len(texts) > NAMED_MAX else "")


def _describe(violation: dict[str, Any]) -> str:
    place = violation.get("path") or f"operation {violation.get('operation')}"
    text = f"{violation.get('target', '')} {place}: {violation['message']}".strip()
    if violation.get("value") == MASK and violation["rule"] == "type":
        return f"{text} (to keep a masked node, leave it out of an update; a replace would delete it)"
    return text


def _lacks_space(value: Any) -> bool:
    """YAML reads {password:secret} as a name without a value, which a refusal would print."""
    if isinstance(value, dict):
        return any(_lacks_space(one) or (one is None and ":" in name) for name, one in value.items())
    return isinstance(value, list) and any(map(_lacks_space, value))
