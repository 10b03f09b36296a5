"""ncclient at the netconfd of netconfd.sh, whose port is the argument.

Each line of input is a JSON array of operations. Each line of output has their replies and the time that they took.
"""

import json
import socket
import sys
import time

from ncclient import manager
from ncclient.operations import RaiseMode
from ncclient.transport import session
from ncclient.xml_ import to_ele

connection = socket.create_connection(("127.0.0.1", int(sys.argv[1])))
connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
device = manager.connect(
    host="127.0.0.1",
    sock=connection,
    username="netconf",
    password="secret",
    hostkey_verify=False,
    allow_agent=False,
    look_for_keys=False,
)
device.raise_mode = RaiseMode.NONE
device.timeout = 300
# By default a request waits for up to 100 ms before it is sent, which would flatter the bench.
session.TICK = 0.0005
for line in sys.stdin:
    operations = [
        to_ele(f'<rpc xmlns="urn:ietf:params:xml:ns:netconf:base:1.0">{one}</rpc>')[0] for one in json.loads(line)
    ]
    begun = time.perf_counter_ns()
    replies = [device.dispatch(one).xml for one in operations]
    print(json.dumps({"nanos": time.perf_counter_ns() - begun, "replies": replies}), flush=True)
