"""The client of the test's ScriptedSystem."""

import json
import os
import urllib.error
import urllib.request
from typing import Any

from trimtab.adapter import RefusedError

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def call(method: str, path: str, target: str = "", body: object = None) -> Any:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"{os.environ['SYSTEM']}/{path}?{target}", data, method=method)
    try:
        with OPENER.open(request, timeout=120) as response:
            return json.load(response)
    except urllib.error.HTTPError as error:
        if error.code == 422:
            raise RefusedError(json.load(error)["message"]) from error
        raise
