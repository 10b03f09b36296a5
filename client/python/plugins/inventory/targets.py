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
        if unknown := self._read_config_data(path).keys() - {"plugin", "selector", *VARIABLES}:
            raise AnsibleParserError(f"unknown options: {', '.join(sorted(unknown))}")
        try:
            targets = [target for target in self._targets() if target["name"] != "system"]
        except (UsageError, NoAnswerError, RefusedError) as error:
            raise AnsibleParserError(str(error)) from None
        inventory.add_group("trimtab")
        for target in targets:
            self._add(target)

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

    def _add(self, target: dict[str, Any]) -> None:
        host = self.inventory.add_host(target["name"], "trimtab")
        labels = {label["name"]: label.get("value", "") for label in target.get("label", [])}
        facts = {
            "model": target["model"],
            "version": target["version"],
            "labels": labels,
            "sync": target.get("state", {}).get("sync"),
        }
        for name, value in facts.items():
            self.inventory.set_variable(host, f"trimtab_{name}", wrap_var(value))
        for name, value in [*labels.items(), ("trimtab_model", target["model"])]:
            self.inventory.add_host(host, self.inventory.add_group(re.sub(r"\W|^(?=\d)", "_", f"{name}_{value}")))
