"""Moves the slices of a user plane that is down to a standby. People move them back.

Usage: failover.py TARGET SITE STANDBY [SECONDS]
"""

import sys
import time

from trimtab import Trimtab, entry

# One scrape that fails is no outage.
ROUNDS_DOWN = 3

target, site, standby = sys.argv[1:4]
interval = float(sys.argv[4]) if len(sys.argv) > 4 else 10
trimtab = Trimtab.from_environment()
down: dict[str, int] = {}

while True:
    read = trimtab.read(target, entry("site", "site-id", site))
    for upf in read.value.get("upf", []):
        # Without a measurement, as when Prometheus is down, nobody knows.
        is_down = upf.get("measured", {}).get("up") is False
        down[upf["upf-id"]] = down.get(upf["upf-id"], 0) + 1 if is_down else 0
    change = read.change("its user plane is down")
    for one in read.value.get("slice", []):
        if down.get(one.get("upf"), 0) >= ROUNDS_DOWN:
            change.set(read.path + entry("slice", "slice-id", one["slice-id"]) + "/upf", standby)
    print(trimtab.commit(change, wait=10), flush=True)
    time.sleep(interval)
