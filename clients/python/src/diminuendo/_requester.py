"""Requests and responses of the generated HTTP operations."""

import json
import re
from collections.abc import AsyncIterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from http import HTTPStatus
from io import SEEK_END
from typing import IO, Any, Protocol, cast
from urllib.parse import quote

from ._json_text import json_text, time_text

_SURROGATE = re.compile(r"[\ud800-\udfff]")


@dataclass(frozen=True)
class Answer:
    """A successful response."""

    status: int
    body: Any
    headers: Mapping[str, str]

    @property
    def etag(self) -> str:
        return self.headers.get("etag", "")

    @property
    def is_replayed(self) -> bool:
        return self.headers.get("idempotency-replayed") == "true"


@dataclass(frozen=True)
class Versioned[T]:
    """A resource with its version."""

    value: T
    etag: str
    """The version. Pass it as `if_match` to make a write fail if the resource has changed."""
    is_replayed: bool = False
    """Whether this is the stored response to an earlier request with the same `Idempotency-Key`."""


@dataclass(frozen=True)
class ServerSentEvent[Event = Any]:
    """A server-sent event."""

    event: str
    """The `type` of the event."""
    data: Any
    id: str | None = None
    """ID of the last event that has one, including this event."""

    @property
    def value(self) -> Event:
        """`data` with the type that the stream declares. Comparing `value["type"]` narrows it."""
        return cast(Event, self.data)


@dataclass(frozen=True)
class FileUpload:
    """A file to upload."""

    name: str
    content: bytes | IO[bytes]
    """The content, or an open binary file, which is read from its start."""
    mime_type: str = "application/octet-stream"

    @property
    def size(self) -> int:
        """Size in bytes."""
        return len(self.content) if isinstance(self.content, bytes) else self.content.seek(0, SEEK_END)


@dataclass(frozen=True)
class Request:
    """A request, with the names used on the wire."""

    method: str
    path: str
    path_parameters: Mapping[str, Any] = field(default_factory=dict)
    query: Mapping[str, Any] = field(default_factory=dict)
    headers: Mapping[str, Any] = field(default_factory=dict)
    body: Mapping[str, Any] | None = None
    files: Sequence[FileUpload] | None = None
    data: bytes | None = None
    """A body that is not JSON."""
    media_type: str = "application/json"
    statuses: Sequence[int] = (200,)
    """Statuses of the operation's successful responses. Any other success is from another server or operation."""
    takes_key: bool = False
    """Whether the operation supports an `Idempotency-Key`, so that repeated requests take effect only once."""
    waits: bool = False
    """Whether the operation takes `Prefer: wait`, and responds with status 202 until its work has ended."""
    is_slow: bool = False
    """Whether the operation takes `Prefer: wait`, and responds with its progress until its work has ended."""

    def __post_init__(self) -> None:
        query = {name: time_text(value) if isinstance(value, datetime) else value for name, value in self.query.items()}
        object.__setattr__(self, "query", query)

    @property
    def target(self) -> str:
        """The path with its parameters inserted. Raises ValueError if one cannot be a segment of a path, or if a URL cannot contain a
        parameter of the path or the query.
        """
        for name, value in (*self.path_parameters.items(), *self.query.items()):
            if _SURROGATE.search(str(value)):
                raise ValueError(f"{name} is not valid Unicode.")
        return self.path.format_map({name: _segment(name, value) for name, value in self.path_parameters.items()})

    @property
    def content(self) -> bytes | None:
        """The body, unless it is a form."""
        return self.data if self.body is None else json_text(self.body).encode()

    @property
    def size(self) -> int:
        """Size of the body in bytes, without the frame of a form."""
        return len(self.content or b"") if self.files is None else sum(file.size for file in self.files)

    @property
    def name(self) -> str:
        """Name of the request in messages."""
        return f"{self.method} {self.path}"


@dataclass(frozen=True)
class Wait:
    """The conditions that end a wait for long-running work."""

    field: str
    """Field that has the state."""
    final: Sequence[str]
    needs_person: Sequence[str]
    until_final: bool
    timeout: float | None

    def ends_with(self, work: Mapping[str, Any]) -> bool:
        """A state that is newer than the SDK does not end the wait, because the spec's final states are fixed."""
        state = work.get(self.field)
        return state in self.final or (not self.until_final and (state in self.needs_person or work.get("needsPerson") is True))


def _segment(name: str, value: object) -> str:
    """Encodes a path segment. Rejects those with which the URL would name another resource, such as the parent for `..`."""
    if value is None or str(value) in ("", ".", ".."):
        raise ValueError(f"{name} cannot be {value!r}.")
    return quote(str(value), safe="")


def json_of(status: int, content: bytes) -> Any:
    """Parses the body of a successful response; None for status 204. Raises ValueError unless it is a JSON object."""
    if status == HTTPStatus.NO_CONTENT:
        return None
    body = json.loads(content)
    if not isinstance(body, dict):
        raise ValueError("The body is not an object.")
    return body


class Requester(Protocol):
    """Sends HTTP requests."""

    async def request(self, request: Request) -> Answer:
        """Sends a request and returns its response."""
        ...

    def read(self, request: Request) -> AsyncIterator[bytes]:
        """Sends a request and reads its response in pieces."""
        ...


class StreamingRequester(Requester, Protocol):
    """A requester that also supports event streams and waits."""

    async def wait(self, request: Request, wait: Wait) -> Answer:
        """Repeats a read until its work has ended."""
        ...

    def events(self, request: Request) -> AsyncIterator[ServerSentEvent]:
        """Follows an event stream."""
        ...


async def pages(requester: Requester, request: Request) -> AsyncIterator[Any]:
    """Reads all pages of a list and yields their items."""
    while True:
        page = (await requester.request(request)).body
        for item in page["items"]:
            yield item
        if page["nextCursor"] is None:
            return
        request = replace(request, query={**request.query, "cursor": page["nextCursor"]})
