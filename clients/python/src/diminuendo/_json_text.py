"""JSON as it is sent."""

import json


def json_text(value: object) -> str:
    """Returns JSON that UTF-8 can encode. Half a surrogate pair, as in a file name from `os.listdir` that is not UTF-8, is escaped. The
    server then rejects that one message.
    """
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":"), allow_nan=False)
    return text if text.isascii() else text.encode(errors="backslashreplace").decode()
