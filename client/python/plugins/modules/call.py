#!/usr/bin/python
# SPDX-License-Identifier: Apache-2.0
from __future__ import annotations

DOCUMENTATION = """
module: call
short_description: Call a YANG action or RPC
description: Calls it once, and never retries. It always counts as changed, and check mode skips it.
author: Trimtab contributors (!UNKNOWN)
extends_documentation_fragment: [trimtab.control.connection]
options:
  target:
    description: The target.
    type: str
    required: true
  path:
    description: The path of the node, followed by the name of the action.
    type: str
    required: true
  input:
    description: The members of the action's input.
    type: dict
    default: {}
  reveal:
    description: Returns the secrets that the token may read, unmasked. The task needs C(no_log).
    type: bool
    default: false
"""

EXAMPLES = """
- name: Start a pump
  trimtab.control.call:
    target: works
    path: /pump[name=a]/start
    input: {speed: 7}
"""

RETURN = """
output:
  description: The members of the action's output.
  returned: success
  type: dict
request:
  description: The id of the change request.
  returned: when it waits for approval
  type: str
review:
  description: The request's page in the portal.
  returned: when it waits for approval
  type: str
"""

from ..module_utils._module import Module
from ..module_utils._nodes import RefusedError

MAY_HAVE_RUN = (502, 504)


def call(module: Module) -> None:
    target, path = module.params["target"], module.params["path"]
    try:
        output = module.write(lambda: module.api.call(target, path, module.params["input"])).body
    except RefusedError as refusal:
        module.result["changed"] = refusal.status in MAY_HAVE_RUN
        raise
    module.result["changed"] = True
    module.result["output"] = output if module.params["reveal"] else module.secrets.mask_output(target, path, output)


def main() -> None:
    options = {
        "target": {"required": True},
        "path": {"required": True},
        "input": {"type": "dict", "default": {}},
        "reveal": {"type": "bool", "default": False},
    }
    Module(options).run(call)


if __name__ == "__main__":
    main()
