#!/usr/bin/python
# SPDX-License-Identifier: Apache-2.0
from __future__ import annotations

DOCUMENTATION = """
module: info
short_description: Read a node of a target
description: Reads configuration and state, with defaults. Integers of 64 bits and decimals are strings.
author: Trimtab contributors (!UNKNOWN)
extends_documentation_fragment: [trimtab.control.connection]
options:
  target:
    description: The target.
    type: str
    required: true
  path:
    description: The node, such as C(/site[site-id=berlin]).
    type: str
    default: /
  content:
    description: What to read.
    type: str
    choices: [all, config, state]
    default: all
  filter:
    description: For a list, a condition for its entries, such as C(config/mtu != 9000).
    type: str
  reveal:
    description: Returns the secrets that the token may read, unmasked. The task needs C(no_log).
    type: bool
    default: false
  earlier_tasks:
    description: Not for playbooks. With C(--check), the collection passes the arguments of earlier tasks here.
    type: list
    elements: dict
    default: []
"""

EXAMPLES = """
- name: Find the devices that cannot attach
  trimtab.control.info:
    target: acme
    path: /site[site-id=berlin]/device
    filter: readiness/ready = false
  register: devices
"""

RETURN = """
found:
  description: False if the node does not exist, or the token may not read it. A misspelt target or node fails.
  returned: success
  type: bool
value:
  description: The node's value.
  returned: when it is found
  type: raw
"""

from ..module_utils._api import check_path
from ..module_utils._earlier import Earlier
from ..module_utils._module import Module, SkipError
from ..module_utils._nodes import RefusedError


def read(module: Module) -> None:
    target, path = module.params["target"], module.params["path"]
    check_path(path)
    if module.params["earlier_tasks"] and Earlier(module, []).creates(target):
        raise SkipError(f"an earlier task would create {target}")
    try:
        answer = module.api.get(
            "targets", target, "data", path=path, content=module.params["content"], filter=module.params["filter"]
        )
    except RefusedError as refusal:
        if refusal.status != 404 or "path" in refusal.problem:  # the model lacks that path
            raise
        _require_target(module, target)
        module.result["found"] = False
        return
    if "Trimtab-Warning" in answer.headers:
        module.warn(answer.headers["Trimtab-Warning"])
    value = answer.body if module.params["reveal"] else module.secrets.mask_value(target, path, answer.body)
    module.result |= {"found": True, "value": value}


def _require_target(module: Module, target: str) -> None:
    try:
        module.api.get("targets", target)
    except RefusedError:
        module.result["may_need_earlier_tasks"] = True
        raise


def main() -> None:
    options = {
        "target": {"required": True},
        "path": {"default": "/"},
        "content": {"choices": ["all", "config", "state"], "default": "all"},
        "filter": {"type": "str"},
        "reveal": {"type": "bool", "default": False},
        "earlier_tasks": {"type": "list", "elements": "dict", "default": []},
    }
    Module(options, supports_check_mode=True).run(read)


if __name__ == "__main__":
    main()
