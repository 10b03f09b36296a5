"""Serves an adapter from functions that read, write and delete. Needs the extra `trimtab[adapter]`."""

from trimtab.adapter._entries import Entries, Entry
from trimtab.adapter._failures import BusyError, RefusedError
from trimtab.adapter._main import serve

__all__ = ["BusyError", "Entries", "Entry", "RefusedError", "serve"]
