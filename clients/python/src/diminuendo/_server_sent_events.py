"""Parser for server-sent events."""

from collections.abc import Iterator


class EventParser:
    """Parses a stream that arrives in arbitrary pieces. Yields the type, data and last ID of each event."""

    def __init__(self) -> None:
        self._rest = b""
        self._type = ""
        self._data: list[str] = []
        self._id: str | None = None
        self.last_id: str | None = None
        """ID from which the stream can resume. Events without data may change it, too."""

    def feed(self, piece: bytes) -> Iterator[tuple[str, str, str | None]]:
        # Only these end a line. Python's `splitlines` also splits at characters that may occur within a line.
        *lines, self._rest = (self._rest + piece).split(b"\n")
        for raw in lines:
            line = raw.removesuffix(b"\r").decode(errors="replace")
            if line == "":
                self.last_id = self._id
                if self._data:
                    yield self._type or "message", "\n".join(self._data), self._id
                self._type = ""
                self._data = []
                continue
            name, _, value = line.partition(":")
            self._field(name, value.removeprefix(" "))

    def _field(self, name: str, value: str) -> None:
        if name == "event":
            self._type = value
        elif name == "data":
            self._data.append(value)
        elif name == "id":
            self._id = value
