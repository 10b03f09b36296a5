#!/usr/bin/python
# SPDX-License-Identifier: Apache-2.0
from __future__ import annotations

DOCUMENTATION = """
module: config
short_description: Change targets in one transaction
description:
  - Commits operations as one transaction, and waits for the backends. The server decides whether anything changes.
  - It also compares the backends at the places that it sets. See O(drift).
  - With C(--check), a task that is refused by itself is tried again after the earlier tasks of the run.
  - Supports check mode and diff mode. Secrets are masked in the diff, and the arguments are not logged.
author: Trimtab contributors (!UNKNOWN)
extends_documentation_fragment: [trimtab.control.connection]
options:
  target:
    description: The target of the operations that name none.
    type: str
  selector:
    description: A label selector in place of O(target). The operations apply to each target that it matches.
    type: str
  operations:
    description: They run in order.
    type: list
    elements: dict
    required: true
    suboptions:
      operation:
        description:
          - V(update) merges the value. V(replace) also deletes what the value leaves out.
          - V(create) fails if the node exists. V(allocate) gives a leaf the next free value of its pool.
          - V(add) and V(remove) edit a leaf-list by the values in a list. Its other values stay, also at the device.
          - V(move) gives an entry the position of O(operations[].insert).
        type: str
        choices: [update, replace, delete, create, allocate, add, remove, move]
        default: update
      path:
        description: The node, such as C(/site[site-id=berlin]). The key C(*) matches each entry.
        type: str
        required: true
      value:
        description: The node's value. Quote a string that looks like a number.
        type: raw
      insert:
        description: The position of the entry in its ordered list, or of the added values in their leaf-list.
        type: str
        choices: [first, last, before, after]
      point:
        description: For V(before) and V(after), the other value, or the other entry by its key or its path.
        type: str
      import:
        description: First imports the entries that the operation refers to, if only the device has them.
        type: bool
      target:
        description: Another target than that of the task.
        type: str
      selector:
        description: Other targets than those of the task.
        type: str
  state:
    description:
      - With V(absent), each operation deletes the node at its path, and its value is ignored.
      - An operation V(add) then removes its values.
      - A path must then name a list entry or a leaf, or have no value.
    type: str
    choices: [present, absent]
    default: present
  drift:
    description:
      - What to do if a backend differs from the configuration at the places of the operations.
      - V(report) fails, since the backend would keep its own values.
      - V(correct) writes the task's values again, and leaves other drift as it is. It fails if the target is held,
        or if it has drifted elsewhere too and the task's drift is more than the values of leaves.
        The module M(trimtab.control.drift) corrects or adopts a whole target.
      - V(ignore) compares nothing. The task then fails if the target is known to have drifted at these places.
    type: str
    choices: [report, correct, ignore]
    default: report
  comment:
    description: The reason, for the history.
    type: str
  wait:
    description: How many seconds the backends have to apply the change, at most 300. With 0, the task does not wait.
    type: int
    default: 60
  no_overwrite:
    description:
      - Fails, and stores nothing, if the change would overwrite a value that somebody else has set at a backend.
      - It also fails if that is not known, as when a device cannot be read or is held.
    type: bool
    default: false
  undo_if_refused:
    description: Undoes the transaction if a backend refuses it during the wait.
    type: bool
    default: false
  allow_effects:
    description:
      - The kinds of destructive effects that the change may have. Any other kind fails the task before it commits.
      - The kinds are V(uninstall), V(delete), V(replace), V(interrupt), V(overwrite), V(replace-keys), V(resume),
        V(take-over) and V(no-undo).
    type: list
    elements: str
    default: []
  propose:
    description: Commits nothing, and files a proposal for a person to review. The task does not fail for that.
    type: bool
    default: false
  verify:
    description:
      - Undoes the change, and fails, unless all that worked before still works. V({}) takes the defaults.
      - It cannot be used with O(propose) or O(undo_if_refused). See also O(wait_for_verdict).
    type: dict
    suboptions:
      settle:
        description: The seconds between the arrival of the change and the comparison. The server's default is 30.
        type: int
      watch:
        description: A selector of further targets to compare.
        type: str
      expect_loss:
        description: What may stop working. Each is a path, an alarm's type, a compliance rule, V(login), or V(write).
        type: list
        elements: str
      max_loss:
        description: The percentage of a site's phones that may leave. The server's default is 10.
        type: int
  start_at:
    description:
      - Validates the change now, and makes it at this time, such as V(2027-01-10T02:00:00+01:00).
      - While the change waits, the server refuses a second run of the task. After the change, a run changes nothing.
      - It cannot be used with O(propose), O(undo_if_refused) or O(drift=correct).
    type: str
  start_within:
    description: How many seconds after O(start_at) the change may still start. The server's default is 3600.
    type: int
  wait_for_verdict:
    description:
      - Whether a task with O(verify) or O(start_at) waits for its rollout to end, and fails unless the change stays.
      - By default, the task waits unless it has O(start_at).
      - The task also fails if the rollout waits for an approval, is paused, or cannot start. The rollout remains then.
    type: bool
  earlier_tasks:
    description: Not for playbooks. With C(--check), the collection passes the arguments of earlier tasks here.
    type: list
    elements: dict
    default: []
"""

EXAMPLES = """
- name: Set the MTU of all ports of the leaf switches
  trimtab.control.config:
    selector: role=leaf
    operations:
      - path: /interfaces/interface[name=*]/config/mtu
        value: 9000

- name: Add a VLAN to the uplinks, and put a rule before the last one
  trimtab.control.config:
    selector: role=access
    operations:
      - {operation: add, path: "/interfaces/interface[name=eth1]/vlans", value: [30]}
      - {path: "/acl/rule[name=dns]", value: {action: permit, port: 53}, insert: before, point: deny-all}

- name: Add or remove a VLAN with the next free ID
  trimtab.control.config:
    target: sites
    state: "{{ lab_state }}"
    operations:
      - path: /site[name=berlin]/vlan[name=LAB]
        value: {}
      - operation: allocate
        path: /site[name=berlin]/vlan[name=LAB]/id
        value: {pool: 900..999}
  register: lab  # lab.allocated[0].value
"""

RETURN = """
transaction:
  description: Its number, for C(trimtab undo).
  returned: when a change is committed
  type: int
targets:
  description: Each changed target. After a commit that stays, it has its revision and the status of its backends.
  returned: when the operations are valid
  type: list
allocated:
  description: The target, path and value of each allocation, also if the leaf had it already. Check mode reserves none.
  returned: when the operations are valid
  type: list
drift:
  description:
    - Each target that differs at the task's places. Its C(edits) have the backend's value in C(before).
    - C(unmanaged) lists the entries to delete that only the device has. C(unknown) says why it was not compared.
  returned: when the backends are compared
  type: list
effects:
  description: What the change does that an undo cannot repair.
  returned: when the operations are valid
  type: list
rollout:
  description: The id of the rollout that makes the change, for C(trimtab rollouts show).
  returned: when a change with O(verify) or O(start_at) is accepted
  type: str
verification:
  description: Its C(outcome), and the C(totals) and C(differences) before the change, after it, and after the undo.
  returned: when the task has waited for a change with O(verify)
  type: dict
violations:
  description: Each rule that the change would break, with its path.
  returned: when the operations are invalid
  type: list
request:
  description: The id of the change request.
  returned: when it waits for approval
  type: str
review:
  description: The request's page in the portal.
  returned: when it waits for approval
  type: str
"""

from ..module_utils._change import change
from ..module_utils._module import Module


def main() -> None:
    where = {"target": {"type": "str"}, "selector": {"type": "str"}}
    either = [list(where)]
    kinds = ["update", "replace", "delete", "create", "allocate", "add", "remove", "move"]
    operation = {
        "operation": {"choices": kinds, "default": "update"},
        "path": {"required": True},
        "value": {"type": "raw"},
        "insert": {"choices": ["first", "last", "before", "after"]},
        "point": {"type": "str"},
        "import": {"type": "bool"},
        **where,
    }
    verify = {
        "settle": {"type": "int"},
        "watch": {"type": "str"},
        "expect_loss": {"type": "list", "elements": "str"},
        "max_loss": {"type": "int"},
    }
    options = {
        "operations": {
            "type": "list",
            "elements": "dict",
            "required": True,
            "options": operation,
            "mutually_exclusive": either,
        },
        "state": {"choices": ["present", "absent"], "default": "present"},
        "drift": {"choices": ["report", "correct", "ignore"], "default": "report"},
        "earlier_tasks": {"type": "list", "elements": "dict", "default": []},
        "verify": {"type": "dict", "options": verify},
        "start_at": {"type": "str"},
        "start_within": {"type": "int"},
        "wait_for_verdict": {"type": "bool"},
        "comment": {"type": "str"},
        "wait": {"type": "int", "default": 60},
        "undo_if_refused": {"type": "bool", "default": False},
        "no_overwrite": {"type": "bool", "default": False},
        "allow_effects": {"type": "list", "elements": "str", "default": []},
        "propose": {"type": "bool", "default": False},
        **where,
    }
    Module(options, mutually_exclusive=either, required_by={"start_within": "start_at"}, supports_check_mode=True).run(
        change
    )


if __name__ == "__main__":
    main()
