"""A joined room."""

import asyncio
import secrets
import time
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from types import TracebackType
from typing import Any, Self

from .._generated.gateway.types import RoomJoined, RoomParticipant, Triggered
from .._listeners import Listener
from ..errors import ConnectionLostError, GatewayError, RequestTimeoutError, RoomEndedError
from .client import GatewayClient
from .room_membership import RoomMembership, RoomReader
from .room_stream import RoomItem
from .session_cursor import Cursor

_JOIN_RETRIES = 5
"""Number of times that a join is repeated after a temporary failure. Once joined, a room is rejoined without a limit."""


class JoinedRoom:
    """A room that a client has joined. It stays joined across reconnects, and delivers each event once and in order.

    Create it with `JoinedRoom.join`. As a context manager, it leaves the room at the end.
    """

    @classmethod
    async def join(cls, client: GatewayClient, room_id: str, cursor: Cursor | None = None, *, events: Sequence[str] | None = None) -> Self:
        """Joins a room, or the caller's inbox. With a cursor, the events after it are delivered first. `events` names the events to
        receive; those of the room's `defaultSubscriptions` by default. Joins may overlap: each has its own listeners, cursor and events.

        Raises GatewayError: ROOM_NOT_FOUND, ROOM_FULL, JOIN_DENIED, FORBIDDEN.
        """
        fields: dict[str, Any] = {"roomId": room_id}
        if cursor is not None:
            fields["afterSeq"] = cursor.after_seq
            if cursor.epoch:
                fields["epoch"] = cursor.epoch
        if events is not None:
            fields["events"] = _names(events)
        rooms: list[Self] = []

        def on_reply(joined: RoomJoined) -> RoomReader:
            rooms.append(cls(client, joined, cursor))
            return rooms[0]._reader

        retries = 0
        while True:
            try:
                await RoomMembership.of(client, room_id).request(fields, on_reply)
                return rooms[0]
            except GatewayError as error:
                if not error.retryable or error.code == "ROOM_FULL" or retries == _JOIN_RETRIES:
                    raise
                await asyncio.sleep(max(error.retry_after or 0.0, client.retry_delay(retries)))
                retries += 1

    def __init__(self, client: GatewayClient, joined: RoomJoined, cursor: Cursor | None) -> None:
        self.id = joined["roomId"]
        self._client = client
        self._membership = RoomMembership.of(client, self.id)
        self._reader: RoomReader = self._membership.add(joined, cursor)

    @property
    def joined(self) -> RoomJoined:
        """The reply to the latest join. Until a reset, it has the `history` of the first one, if the room sends it."""
        return self._reader.joined

    @property
    def cursor(self) -> Cursor:
        """Position after the last event that was read. Pass it to `join` to continue in another process."""
        return self._reader.stream.cursor

    @property
    def size(self) -> int:
        """Number of people in the room."""
        return self._membership.size

    @property
    def participants(self) -> list[RoomParticipant]:
        """People and agents in the room. The list is not updated while the room holds more than `roomNamedPeople`."""
        return list(self._membership.participants.values())

    def on(self, type: str, listener: Listener) -> Callable[[], None]:
        """Adds a listener for `room_event`, `room_synced`, `reset`, `room_presence`, `room_deleted` or `ended`. Listeners for the first
        three read the events in place of a loop, beginning with the unread ones. Returns a function that removes the listener.
        """
        return self._reader.stream.on(type, listener)

    def events(self) -> AsyncIterator[RoomItem]:
        """Returns a loop over the events that are not read yet. It ends with the room, and raises the error that ended it."""
        return self._reader.stream

    async def trigger(
        self, event: str, data: Any = None, *, meta: Mapping[str, Any] | None = None, client_event_id: str | None = None
    ) -> Triggered:
        """Sends an event. Returns when it is committed. It is sent again after a lost connection, and the room takes it once.
        A droppable event is sent at once or never; `seq` is 0 if it is dropped.

        Raises GatewayError: EVENT_NOT_ALLOWED, VALIDATION_FAILED, FORBIDDEN. Raises RoomEndedError.
        """
        self._assert_open()
        event_id = secrets.token_hex(16) if client_event_id is None else client_event_id
        fields = {"roomId": self.id, "event": event, "data": data, "clientEventId": event_id}
        if meta is not None:
            fields["meta"] = dict(meta)
        droppable = self.joined.get("droppable", {})
        if droppable.get(event, droppable.get("*")):
            return await self._trigger_droppable(fields)
        triggered: Triggered = await self._client.send("trigger", fields, is_repeatable=True, is_held=lambda: self._membership.holds_calls)
        return triggered

    async def subscribe(self, events: Sequence[str]) -> None:
        """Replaces the names of the events to receive; `*` for all. Raises RoomEndedError."""
        self._assert_open()
        await self._membership.subscribe(self._reader, _names(events))

    async def leave(self) -> None:
        """Ends this join, and leaves the room unless the client has others. Unread events are dropped."""
        left = self._membership.remove(self._reader)
        if left is not None:
            await left

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        await self.leave()

    async def _trigger_droppable(self, fields: Mapping[str, Any]) -> Triggered:
        now, epoch = int(time.time() * 1000), self.joined["epoch"]
        dropped: Triggered = {"type": "triggered", "roomId": self.id, "seq": 0, "epoch": epoch, "ts": now, "duplicate": False}
        sent = self._client.send("trigger", fields, is_repeatable=False, is_droppable=True, is_held=lambda: self._membership.holds_calls)
        # A dropped event is done at once, so a loop of them would starve the connection.
        await asyncio.sleep(0)
        try:
            return await sent or dropped
        except (ConnectionLostError, RequestTimeoutError, GatewayError) as error:
            if isinstance(error, GatewayError) and not error.retryable:
                raise
            return dropped

    def _assert_open(self) -> None:
        if self._reader not in self._membership.readers:
            raise RoomEndedError(f"Room '{self.id}' was left or deleted.")


def _names(events: Sequence[str]) -> list[str]:
    """Returns names of events as a list. A single string is one name, not a sequence of letters."""
    return [events] if isinstance(events, str) else list(events)
