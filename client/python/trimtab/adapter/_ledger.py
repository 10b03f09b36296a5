"""Hands over the ledgers that release 0.9.0 has kept in the folder of --data, one file for each target."""

import json
import re
from pathlib import Path
from typing import Any


def has_ledgers(folder: Path) -> bool:
    """Raises OSError for a folder that cannot be listed, because it may have ledgers."""
    try:
        return any(file.suffix == ".ledger" for file in folder.iterdir())
    except FileNotFoundError, NotADirectoryError:
        return False


def hand_over(folder: Path, target: str, is_stored: bool) -> list[dict[str, Any]]:
    """Returns the fields of each LedgerRecord, or deletes the file if the server has stored them."""
    if not re.fullmatch(r"\w[\w.-]{0,127}", target, re.ASCII):
        raise ValueError("the request has no valid target")
    file = folder / f"{target}.ledger"
    if is_stored:
        file.with_suffix(".new").unlink(missing_ok=True)  # a draft that a crash has left, with secrets
        file.unlink(missing_ok=True)
        return []
    try:
        return [
            {"path": path, "is_sure": bool(record["is_sure"])}
            | {name: json.dumps(record[name]) for name in ("sent", "original") if record[name] is not None}
            for path, record in json.loads(file.read_bytes())["records"].items()
        ]
    except FileNotFoundError:
        return []
    except (OSError, ValueError, TypeError, KeyError, AttributeError) as error:
        raise OSError(f"the ledger {file} cannot be read: {type(error).__name__}: {error}") from error
