#!/usr/bin/python
# SPDX-License-Identifier: Apache-2.0
from __future__ import annotations

DOCUMENTATION = """
module: drift
short_description: Report, correct or adopt the drift of whole targets
description:
  - Compares backends with their configuration. Drift counts as a change.
  - It plans for all targets first, and changes nothing if one plan fails. Check mode and diff mode show the plan.
  - It corrects no backend that is held, and neither deletes nor adopts the loss of most values. A person has to.
author: Trimtab contributors (!UNKNOWN)
extends_documentation_fragment: [trimtab.control.connection]
options:
  target:
    description: The target.
    type: str
  selector:
    description: A label selector in place of O(target).
    type: str
  state:
    description:
      - V(reported) changes nothing. V(corrected) gives the backends the configuration again.
      - V(adopted) stores their values, in one transaction for each target.
    type: str
    choices: [reported, corrected, adopted]
    default: reported
  comment:
    description: The reason for an adoption, for the history.
    type: str
  wait:
    description: How many seconds the backends have for a correction, at most 300. With 0, the task does not wait.
    type: int
    default: 60
  allow_effects:
    description: The kinds of destructive effects that a correction may have, as in M(trimtab.control.config).
    type: list
    elements: str
    default: []
"""

EXAMPLES = """
- name: Keep what colleagues have changed at the consoles
  trimtab.control.drift:
    selector: role=leaf
    state: adopted
"""

RETURN = """
drift:
  description:
    - Each target that differs. Its C(edits) have the backend's value in C(before), and the configured one in C(after).
    - C(unknown) says why a target could not be compared.
  returned: success
  type: list
transactions:
  description: The number of each target's transaction, for C(trimtab undo).
  returned: when it adopts
  type: dict
"""

from ..module_utils import _drift
from ..module_utils._module import Module, TaskError


def settle(module: Module) -> None:
    module.wait_seconds()
    selector = module.params["selector"]
    if selector is None:
        selector = _drift.by_name([module.api.get("targets", module.params["target"]).body["name"]])[0]
    if not selector.strip():
        raise TaskError("the selector is empty; is a variable empty?")
    if module.params["state"] == "corrected":
        _drift.correct(module, [selector])
    elif module.params["state"] == "adopted":
        _drift.adopt(module, selector)
    else:
        _drift.report(module, _drift.compare(module, selector))


def main() -> None:
    where = {"target": {"type": "str"}, "selector": {"type": "str"}}
    options = {
        "state": {"choices": ["reported", "corrected", "adopted"], "default": "reported"},
        "comment": {"type": "str"},
        "wait": {"type": "int", "default": 60},
        "allow_effects": {"type": "list", "elements": "str", "default": []},
        **where,
    }
    either = [list(where)]
    Module(options, mutually_exclusive=either, required_one_of=either, supports_check_mode=True).run(settle)


if __name__ == "__main__":
    main()
