# SPDX-License-Identifier: Apache-2.0
from __future__ import annotations

DOCUMENTATION = """
name: targets
short_description: The targets of a Trimtab server
description:
  - Each target but C(system) is a host in the group C(trimtab). The file's name must end in C(trimtab.yml).
  - The label C(site=new-york) gives the group C(site_new_york), and the model C(switch) gives C(trimtab_model_switch).
  - A host has the variables C(trimtab_model), C(trimtab_version), C(trimtab_labels) and C(trimtab_sync).
author: Trimtab contributors (!UNKNOWN)
extends_documentation_fragment: [trimtab.control.connection]
options:
  plugin:
    description: The name of this plugin.
    type: str
    required: true
    choices: [trimtab.control.targets]
  selector:
    description: Lists only the targets that this label selector matches.
    type: str
"""

EXAMPLES = """
plugin: trimtab.control.targets
selector: site=berlin
"""

import os
import re
from collections.abc import Iterator
from typing import Any

from ansible.errors import AnsibleParserError
from ansible.plugins.inventory import BaseInventoryPlugin
from ansible.utils.unsafe_proxy import wrap_var

from ..module_utils._api import VARIABLES, Api, UsageError
from ..module_utils._nodes import NoAnswerError, RefusedError

PAGE = 500


class InventoryModule(BaseInventoryPlugin):  # type: ignore[misc]
    NAME = "trimtab.control.targets"

    def verify_file(self, path: str) -> bool:
        return bool(super().verify_file(path)) and path.endswith(("trimtab.yml", "trimtab.yaml"))

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        super().parse(inventory, loader, path, cache)
        options = self._read_config_data(path)
        if empty := [name for name, value in options.items() if not value]:
            raise AnsibleParserError(f"{empty[0]} is empty; give it a value, or omit it")
        if unknown := options.keys() - {"plugin", "selector", *VARIABLES}:
            raise AnsibleParserError(f"unknown options: {', '.join(sorted(unknown))}")
        try:
            hosts = {target["name"]: _facts(target) for target in self._targets() if target["name"] != "system"}
            groups = _groups(hosts)
        except (UsageError, NoAnswerError, RefusedError) as error:
            raise AnsibleParserError(str(error)) from None
        for group, members in groups.items():
            inventory.add_group(group)
            for host in members:
                inventory.add_host(host, group)
        for host, facts in hosts.items():
            for name, value in facts.items():
                inventory.set_variable(host, f"trimtab_{name}", wrap_var(value))

    def _targets(self) -> Iterator[dict[str, Any]]:
        api = Api(**{name: self.get_option(name) or os.environ.get(variable) for name, variable in VARIABLES.items()})
        page: dict[str, Any] = {"next": None}
        while "next" in page:
            page = api.get(
                "targets", details=True, selector=self.get_option("selector"), limit=PAGE, cursor=page["next"]
            ).body
            if page.get("loading"):
                raise UsageError(f"the server is still loading the model of {page['loading'][0]}, so try again")
            yield from page["targets"]


def _facts(target: dict[str, Any]) -> dict[str, Any]:
    return {
        "model": target["model"],
        "version": target["version"],
        "labels": {label["name"]: label.get("value", "") for label in target.get("label", [])},
        "sync": target.get("state", {}).get("sync"),
    }


def _groups(hosts: dict[str, dict[str, Any]]) -> dict[str, list[str]]:
    groups = {"trimtab": list(hosts)}
    origins: dict[str, str] = {}
    for host, facts in hosts.items():
        for label in map("=".join, [*facts["labels"].items(), ("trimtab/model", facts["model"])]):
            group = re.sub(r"\W|^(?=\d)", "_", label)
            if origins.setdefault(group, label) != label:
                raise UsageError(f"{origins[group]} and {label} give the same group; rename one, or set a selector")
            groups.setdefault(group, []).append(host)
    return groups
