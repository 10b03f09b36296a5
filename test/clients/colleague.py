"""Sets a value at one of the demo's switches, past Trimtab: colleague.py TARGET PATH JSON."""

import json
import subprocess
import sys

from pygnmi.client import gNMIclient

target, path, value = sys.argv[1:]
setting = f"/system/targets/target[name={target}]/connection/port"
port = json.loads(subprocess.check_output(["trimtab", "get", "-t", "system", setting, "-o", "json"]))
with gNMIclient(("127.0.0.1", port), insecure=True) as device:
    device.set(update=[(path, json.loads(value))], encoding="json_ietf", target=target)
