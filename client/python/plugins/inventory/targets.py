# SPDX-License-Identifier: Apache-2.0
from __future__ import annotations

DOCUMENTATION = """
name: targets
short_description: The targets of a Trimtab server
description:
  - Each target but C(system) is a host in the group C(trimtab). The file's name must end in C(trimtab.yml).
  - The label C(site=new-york) gives the group C(site_new_york), and the model C(switch) gives C(trimtab_model_switch).
    Labels that differ only in punctuation share a group, with a warning.
  - A host has the variables C(trimtab_model), C(trimtab_version), C(trimtab_labels) and C(trimtab_sync).
  - The server, the token, the files and the selector may be templates.
author: Trimtab contributors (!UNKNOWN)
extends_documentation_fragment: [trimtab.control.connection, constructed, inventory_cache]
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
token: "{{ lookup('file', '/run/secrets/trimtab') }}"
compose:
  site: trimtab_labels.site
keyed_groups:
  - key: trimtab_sync
    prefix: sync
cache: true
cache_plugin: ansible.builtin.jsonfile
cache_connection: ~/.cache/trimtab
"""

import hashlib
import os
import re
from collections.abc import Iterator
from typing import Any

from ansible import constants
from ansible.errors import AnsibleParserError
from ansible.plugins.inventory import BaseInventoryPlugin, Cacheable, Constructable
from ansible.utils.unsafe_proxy import wrap_var

from ..module_utils._api import VARIABLES, Api, UsageError
from ..module_utils._nodes import NoAnswerError, RefusedError

PAGE = 500


class InventoryModule(BaseInventoryPlugin, Constructable, Cacheable):  # type: ignore[misc]
    NAME = "trimtab.control.targets"

    def verify_file(self, path: str) -> bool:
        return bool(super().verify_file(path)) and path.endswith(("trimtab.yml", "trimtab.yaml"))

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        super().parse(inventory, loader, path, cache)
        options = self._read_config_data(path)
        known = constants.config.get_configuration_definitions("inventory", self._load_name)
        if unknown := options.keys() - known.keys():
            raise AnsibleParserError(f"unknown options: {', '.join(sorted(unknown))}")
        settings = {name: self._rendered(name) for name in ("selector", *VARIABLES) if name in options}
        if empty := [name for name, value in settings.items() if not value]:
            raise AnsibleParserError(f"{empty[0]} is empty; give it a value, or omit it")
        settings = {name: os.environ.get(variable) for name, variable in VARIABLES.items()} | settings
        hosts = self._hosts(path, settings, may_read_cache=cache)
        for group, members in self._groups(hosts).items():
            inventory.add_group(group)
            for host in members:
                inventory.add_host(host, group)
        strict = self.get_option("strict")
        for host, facts in hosts.items():
            variables = {f"trimtab_{name}": wrap_var(value) for name, value in facts.items()}
            for name, value in variables.items():
                inventory.set_variable(host, name, value)
            self._set_composite_vars(self.get_option("compose"), variables, host, strict)
            self._add_host_to_composed_groups(self.get_option("groups"), variables, host, strict)
            self._add_host_to_keyed_groups(self.get_option("keyed_groups"), variables, host, strict)

    def _rendered(self, name: str) -> str | None:
        value = self.get_option(name)
        return None if value is None else str(self.templar.template(value) or "")

    def _hosts(self, path: str, settings: dict[str, Any], may_read_cache: bool) -> dict[str, dict[str, Any]]:
        """Another server, token or selector has other targets, so each has its own entry in the cache."""
        key = f"{self.get_cache_key(path)}_{hashlib.sha256(repr(settings).encode()).hexdigest()[:16]}"
        if self.get_option("cache") and may_read_cache and (cached := self._cache.get(key)) is not None:
            return dict(cached)
        try:
            hosts = {one["name"]: _facts(one) for one in self._targets(**settings) if one["name"] != "system"}
        except (UsageError, NoAnswerError, RefusedError) as error:
            raise AnsibleParserError(str(error)) from None
        if self.get_option("cache"):
            self._cache[key] = hosts
        return hosts

    def _groups(self, hosts: dict[str, dict[str, Any]]) -> dict[str, list[str]]:
        groups = {"trimtab": list(hosts)}
        origins: dict[str, str] = {}
        for host, facts in hosts.items():
            for label in map("=".join, [*facts["labels"].items(), ("trimtab/model", facts["model"])]):
                group = re.sub(r"\W|^(?=\d)", "_", label)
                if origins.setdefault(group, label) != label:
                    self.display.warning(f"the labels {origins[group]} and {label} share the group {group}")
                groups.setdefault(group, []).append(host)
        return groups

    def _targets(self, selector: str | None = None, **connection: Any) -> Iterator[dict[str, Any]]:
        api = Api(**connection)
        page: dict[str, Any] = {"next": None}
        while "next" in page:
            page = api.get("targets", details=True, selector=selector, limit=PAGE, cursor=page["next"]).body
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
