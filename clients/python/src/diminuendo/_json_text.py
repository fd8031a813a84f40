"""JSON as it is sent."""

import json
from datetime import UTC, datetime


def json_text(value: object) -> str:
    """Returns JSON that UTF-8 can encode. Half a surrogate pair, as in a file name from `os.listdir` that is not UTF-8, is escaped. The
    server then rejects that one message.
    """
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":"), allow_nan=False, default=_encode)
    return text if text.isascii() else text.encode(errors="backslashreplace").decode()


def time_text(time: datetime) -> str:
    """Returns a time in UTC with milliseconds. Raises ValueError if it has no time zone."""
    if time.utcoffset() is None:
        raise ValueError(f"The datetime {time} has no time zone. Give it one, for example with tzinfo=datetime.UTC or astimezone().")
    return time.astimezone(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def _encode(value: object) -> str:
    if isinstance(value, datetime):
        return time_text(value)
    raise TypeError(f"Object of type {type(value).__name__} is not JSON serializable")
