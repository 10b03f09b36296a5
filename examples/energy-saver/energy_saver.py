"""Switches off a capacity cell while it is idle and the coverage cell has room, and on again when that fills up.

Usage: energy_saver.py TARGET SITE COVERAGE_CELL CAPACITY_CELL [SECONDS]
"""

import sys
import time

from trimtab import Trimtab, entry

# Devices in the coverage cell. The gap keeps the capacity cell from flapping.
QUIET, BUSY = 5, 20

target, site, coverage, capacity = sys.argv[1:5]
interval = float(sys.argv[5]) if len(sys.argv) > 5 else 60
trimtab = Trimtab.from_environment()
cell = entry("site", "site-id", site) + entry("small-cell", "small-cell-id", capacity)

while True:
    read = trimtab.read(target, entry("site", "site-id", site) + "/small-cell")
    load = {one["small-cell-id"]: one.get("measured", {}).get("connected-devices") for one in read.value}
    change = read.change()
    if load[coverage] is None or load[coverage] >= BUSY:
        change.set(cell + "/enable", True).because(f"{coverage} is busy, or its load is not known")
    elif load[coverage] <= QUIET and load[capacity] == 0:
        change.set(cell + "/enable", False).because(f"{capacity} is idle, and {coverage} has room")
    print(trimtab.commit(change, wait=10), flush=True)
    time.sleep(interval)
