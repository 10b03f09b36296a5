"""The installed collection, used by ansible-playbook. check.sh runs this with an administrator's token."""

import json
import os
import re
import socket
import subprocess
import unittest
from pathlib import Path

HERE = Path(__file__).parent
HOME = HERE.parents[1]


class AnsibleTest(unittest.TestCase):
    def shell(self, script):
        done = subprocess.run(["bash", "-ec", script], input="", text=True, capture_output=True)
        self.assertEqual(done.returncode, 0, done.stdout[-6000:] + done.stderr[-2000:])
        return done.stdout + done.stderr

    def test_the_how_to(self):
        page = (
            (HOME / "docs/how-to/use-ansible.md")
            .read_text()
            .replace("http://127.0.0.1:8080", os.environ["TRIMTAB_SERVER"])
        )
        for name, text in zip(("trimtab.yml", "ports.yml"), re.findall(r"(?s)```yaml\n(.*?)```", page), strict=True):
            Path(name).write_text(text)

        printed = self.shell("".join(re.findall(r"(?s)```sh\n(.*?)```", page)))

        self.assertEqual(re.findall(r"localhost +: ok=1 +changed=(\d)", printed), ["1", "1", "0"])
        self.assertEqual(printed.count('-"spare"\n+"storage"'), 8)
        self.assertEqual(len(re.findall(r"berlin-leaf-\d +: ok=1", printed)), 3 * 4)
        self.assertEqual(self.shell("trimtab history").count("new storage servers"), 1)
        oldest = HOME / ".tools/bin/ansible-playbook"  # Debian's
        self.assertRegex(self.shell(f"'{oldest}' -i trimtab.yml ports.yml"), r"localhost +: ok=1 +changed=0")

    def test_outcomes(self):
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            self.shell(f"ansible-playbook '{HERE}/outcomes.yml' -e '{json.dumps({'closed': closed.getsockname()[1]})}'")

    def test_small_edits(self):
        self.shell(f"ansible-playbook '{HERE}/small-edits.yml' --diff")

    def test_verify(self):
        self.shell(f"ansible-playbook '{HERE}/verify.yml'")

    def test_start_time(self):
        self.shell(f"ansible-playbook '{HERE}/schedule.yml'")

    def test_drift(self):
        self.shell(f"ansible-playbook '{HERE}/drift.yml' --diff")

    def test_check_mode_knows_what_earlier_tasks_would_create(self):
        printed = self.shell(f"ansible-playbook '{HERE}/check-mode.yml' --check --diff -v")

        self.assertIn("@@ planned /user[name=a]", printed)
        self.assertNotIn("hush", printed)

    def test_inventory_options(self):
        Path("more.trimtab.yml").write_text("""
            plugin: trimtab.control.targets
            selector: town
            token: "{{ lookup('env', 'TRIMTAB_TOKEN') }}"
            compose: {town: trimtab_labels.town}
            keyed_groups: [{key: trimtab_model, prefix: kind}]
            strict: false
            cache: true
            cache_plugin: ansible.builtin.jsonfile
            cache_connection: cache
        """)
        label = "trimtab set -t system '/system/targets/target[name={}]/label[name=town]/value' {}".format
        listing = "ansible-inventory -i more.trimtab.yml --list --output hosts.json"
        self.shell(f"{label('lyon-leaf-1', 'new-york')}; {label('lyon-leaf-2', 'new_york')}")

        self.assertIn("share the group", self.shell(listing))
        self.shell(f"{label('lyon-leaf-3', 'new-york')}; {listing}")

        cached = json.loads(Path("hosts.json").read_text())
        self.assertEqual(cached["town_new_york"]["hosts"], ["lyon-leaf-1", "lyon-leaf-2"])
        self.assertEqual(cached["kind_switch"], cached["town_new_york"])
        self.assertIn("town", cached["_meta"]["hostvars"]["lyon-leaf-1"])

    def test_no_secret_is_logged(self):
        printed = self.shell(f"OLD=hush-hush NEW=hush-more ansible-playbook '{HERE}/secrets.yml' -vvvv --diff")

        self.assertIn('/password\n-"(secret)"\n+"(secret)"', printed)
        self.assertEqual(re.findall(f".*(?:hush|{re.escape(os.environ['TRIMTAB_TOKEN'])}).*", printed), [])
