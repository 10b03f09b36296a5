"""Masks the secrets that the server shows to a token with the right `reveal`. The collection links to this file."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import cache
from typing import Any

from ._api import KEYS, Api
from ._nodes import RefusedError

MASK = "(secret)"
SECRET = "x-yang-secret"
PATH = re.compile(rf"(?:/[\w:.-]+(?:{KEYS.pattern})*)+", re.DOTALL)
TARGET = re.compile(r"/system/targets/target\[name=([\w.-]+)\]")
SUMMARIES = ("detail", "warnings", "objections")
"""These may be about any target, so they are masked last, when all targets are known."""
VALUES = ("before", "after", "now", "value", "enforced")
"""The members of the API's objects that hold the value at their `path`."""


def without_keys(path: str) -> str:
    return KEYS.sub("", path)


class Secrets:
    """Goes by the model's schema, and masks what that lacks. Use one for each answer: rights and models change."""

    def __init__(self, api: Api, operations: Sequence[dict[str, Any]] = ()) -> None:
        """The request's operations name the targets that a message may be about, and the models of new targets."""
        self._api = api
        self._get = cache(self._read)
        self._targets = {operation["target"] for operation in operations if operation.get("target")}
        self._models: dict[str, dict[str, Any]] = {}
        for operation in operations:
            if (added := TARGET.fullmatch(operation["path"])) and not self._get("targets", added[1]):
                self._note_model(added[1], operation.get("value"))

    def mask(self, answer: Any, target: str | None = None) -> Any:
        """Masks an answer whose objects name their `target` and `path`, and the secret keys of all paths in it."""
        if isinstance(answer, str):
            return PATH.sub(lambda path: self._mask_keys(target, path[0]), answer)
        if isinstance(answer, list):
            return [self.mask(item, target) for item in answer]
        if not isinstance(answer, dict):
            return answer
        if target := answer.get("target", target):
            self._targets.add(target)
            self._note_model(target, answer)  # the history has the model of its time
        masked = dict(answer)
        for name in sorted(answer, key=lambda name: name in SUMMARIES):
            if name not in VALUES:
                masked[name] = self.mask(answer[name], None if name in SUMMARIES else target)
            else:
                masked[name] = self.mask_value(target, answer.get("path", "/"), answer[name]) if target else MASK
        return masked

    def mask_value(self, target: str, path: str, value: Any) -> Any:
        if not self.are_revealed(target):
            return value
        return self._masked(target, {} if self.has_secret_key(target, path) else self._schema(target, path), value)

    def mask_output(self, target: str, action: str, output: Any) -> Any:
        if not self.are_revealed(target):
            return output
        node, name = action.rsplit("/", 1)
        actions = self._get("targets", target, "actions", path=node or "/").get("actions", [])
        return self._masked(target, _member({one["name"]: one for one in actions}, name).get("output", {}), output)

    def are_revealed(self, target: str) -> bool:
        if target == "system":
            return False  # nobody can read its secrets
        rights = self._get("rights", target=target).get("rights", [])
        return not any(right["action"] == "reveal" and right["access"] == "none" for right in rights)

    def is_secret(self, target: str, path: str) -> bool:
        return self.are_revealed(target) and (not self._model(target) or SECRET in self._schema(target, path))

    def has_secret_key(self, target: str, path: str) -> bool:
        return any(self.is_secret(target, path[: key.start()]) for key in KEYS.finditer(path))

    def _mask_keys(self, target: str | None, path: str) -> str:
        is_secret = any(self.has_secret_key(one, path) for one in ([target] if target else self._targets))
        return KEYS.sub(rf"[\1={MASK}]", path) if is_secret else path

    def _masked(self, target: str, schema: dict[str, Any], value: Any) -> Any:
        if schema.get("x-yang-kind") == "list" and "items" not in schema:
            schema = self._schema(target, schema["x-yang-path"])
        if not schema or SECRET in schema:
            return MASK
        if isinstance(value, list):
            return [self._masked(target, schema, item) for item in value]
        members = schema.get("items", schema).get("properties")
        if members is None or not isinstance(value, dict):
            return value
        return {
            name: one if name.startswith("@") else self._masked(target, _member(members, name), one)
            for name, one in value.items()
        }

    def _note_model(self, target: str, about: Any) -> None:
        if isinstance(about, dict) and {"model", "version"} <= about.keys():
            self._models.setdefault(target, about)

    def _model(self, target: str) -> dict[str, Any]:
        return self._models.get(target) or self._get("targets", target)

    def _schema(self, target: str, path: str) -> dict[str, Any]:
        model = self._model(target)
        return model and self._get("models", model["model"], model["version"], "schema", path=without_keys(path))

    def _read(self, *steps: str, **query: str) -> dict[str, Any]:
        try:
            return dict(self._api.get(*steps, **query).body)
        except RefusedError as refusal:
            if refusal.status in (400, 404):
                return {}
            raise


def _member(members: dict[str, dict[str, Any]], name: str) -> dict[str, Any]:
    """The name may have its module as a prefix."""
    return members.get(name) or members.get(name.rpartition(":")[2], {})
