"""JSON-RPC messages."""

import json
from collections.abc import Mapping
from typing import Any

from ._json_text import json_text


def call_text(id: int | str, method: str, params: Mapping[str, Any]) -> str:
    """Returns the JSON of a call."""
    return json_text({"jsonrpc": "2.0", "id": id, "method": method, "params": params})


def read_rpc_message(data: str | bytes) -> dict[str, Any] | None:
    """Parses a frame. Returns None if it is not a JSON object."""
    try:
        message = json.loads(data)
    except ValueError:
        return None
    return message if isinstance(message, dict) else None
