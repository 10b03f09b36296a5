"""With --check, skips the read of what an earlier task would have created."""

from __future__ import annotations

from .config import ActionModule

__all__ = ["ActionModule"]
