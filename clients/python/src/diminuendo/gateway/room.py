"""A joined room."""

import asyncio
import contextlib
import secrets
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from types import TracebackType
from typing import Any, Literal, Self
from weakref import WeakKeyDictionary

from .._generated.gateway.types import RoomDeleted, RoomEvent, RoomJoined, RoomParticipant, RoomPresence, RoomSynced, Triggered
from .._link import StateChange
from .._listeners import Listener
from ..errors import ClosedError, ConnectionLostError, DiminuendoError, GatewayError, RoomEndedError
from .client import GatewayClient
from .room_stream import RoomItem, RoomStream
from .session_cursor import Cursor

_TAKEN: WeakKeyDictionary[GatewayClient, set[str]] = WeakKeyDictionary()
"""IDs of the rooms that each client has joined or is joining. A connection has one position in a room."""


class JoinedRoom:
    """A room that a client has joined. It stays joined across reconnects, and delivers each event once and in order.

    Create it with `JoinedRoom.join`. As a context manager, it leaves the room at the end.
    """

    @classmethod
    async def join(cls, client: GatewayClient, room_id: str, cursor: Cursor | None = None, *, events: Sequence[str] | None = None) -> Self:
        """Joins a room, or the caller's inbox. With a cursor, the events after it are delivered first. `events` names the events to
        receive; those of the room's `defaultSubscriptions` by default.

        Raises GatewayError: ROOM_NOT_FOUND, ROOM_FULL, JOIN_DENIED, FORBIDDEN. Raises RuntimeError if the client has joined the room
        already.
        """
        taken = _TAKEN.setdefault(client, set())
        if room_id in taken:
            raise RuntimeError(f"The client has joined room '{room_id}' already. Use that object, or leave it first.")
        fields: dict[str, Any] = {"roomId": room_id}
        if cursor is not None:
            fields["afterSeq"] = cursor.after_seq
            if cursor.epoch:
                fields["epoch"] = cursor.epoch
        if events is not None:
            fields["events"] = _names(events)
        rooms: list[Self] = []
        taken.add(room_id)
        try:
            await client.send("join_room", fields, on_reply=lambda joined: rooms.append(cls(client, joined, cursor)))
        except BaseException:
            # The caller may have been cancelled after the reply.
            for room in rooms:
                room._end(None)
            taken.discard(room_id)
            raise
        return rooms[0]

    def __init__(self, client: GatewayClient, joined: RoomJoined, cursor: Cursor | None) -> None:
        self.id = joined["roomId"]
        self._client = client
        self._joined = joined
        self._size = joined["room"]["size"]
        self._participants = _by_id(joined["participants"])
        self._names = list(joined["events"])
        self._received = joined["lastSeq"] if cursor is None else cursor.after_seq
        """`seq` up to which all events were received; the cursor may be behind it."""
        self._stage: Literal["live", "joining", "behind", "ended"] = "live"
        """`joining` and `behind` ignore events, which the next join repeats. `behind` waits until the unread events are read."""
        self._holds_calls = False
        """Whether calls wait for the next join, before which the gateway would reject them."""
        self._attempt = 0
        """Number of the current join request. Responses to older ones are ignored."""
        self._failures = 0
        self._retry: asyncio.TimerHandle | None = None
        self._stream = RoomStream(Cursor(self._received, joined["epoch"]), self._on_empty)
        if joined["resume"] == "reset":
            self._reset()

        def on(type: str, listener: Callable[[Any], None]) -> Callable[[], None]:
            return client.on(type, lambda event: listener(event) if event.get("roomId") == self.id else None)

        self._listeners = [
            client.on("state", self._on_state),
            on("room_event", self._receive),
            on("room_synced", self._receive),
            on("room_presence", self._on_presence),
            on("room_deleted", self._on_deleted),
            on("error", self._on_error),
        ]

    @property
    def joined(self) -> RoomJoined:
        """The reply to the latest join. That of the first one has the `history` of a room that sends it."""
        return self._joined

    @property
    def cursor(self) -> Cursor:
        """Position after the last event that was read. Pass it to `join` to continue in another process."""
        return self._stream.cursor

    @property
    def size(self) -> int:
        """Number of people in the room."""
        return self._size

    @property
    def participants(self) -> list[RoomParticipant]:
        """People and agents in the room. The list is not updated while the room holds more than `roomNamedPeople`."""
        return list(self._participants.values())

    def on(self, type: str, listener: Listener) -> Callable[[], None]:
        """Adds a listener for `room_event`, `room_synced`, `reset`, `room_presence`, `room_deleted` or `ended`. Listeners for the first
        three read the events in place of a loop, beginning with the unread ones. Returns a function that removes the listener.
        """
        return self._stream.on(type, listener)

    def events(self) -> AsyncIterator[RoomItem]:
        """Returns a loop over the events that are not read yet. It ends with the room, and raises the error that ended it."""
        return self._stream

    async def trigger(
        self, event: str, data: Any = None, *, meta: Mapping[str, Any] | None = None, client_event_id: str | None = None
    ) -> Triggered:
        """Sends an event. Returns when it is committed. It is sent again after a lost connection, and the room takes it once.

        Raises GatewayError: EVENT_NOT_ALLOWED, VALIDATION_FAILED, FORBIDDEN. Raises RoomEndedError.
        """
        self._assert_open()
        event_id = secrets.token_hex(16) if client_event_id is None else client_event_id
        fields = {"roomId": self.id, "event": event, "data": data, "clientEventId": event_id}
        if meta is not None:
            fields["meta"] = dict(meta)
        triggered: Triggered = await self._client.send("trigger", fields, is_repeatable=True, is_held=lambda: self._holds_calls)
        return triggered

    async def subscribe(self, events: Sequence[str]) -> None:
        """Replaces the names of the events to receive; `*` for all. Raises RoomEndedError."""
        self._assert_open()
        names = _names(events)

        def keep(_: object) -> None:
            self._names = names

        await self._client.send("subscribe_room", {"roomId": self.id, "events": names}, is_held=lambda: self._holds_calls, on_reply=keep)

    async def leave(self) -> None:
        """Leaves the room. Unread events are dropped."""
        if self._stage == "ended":
            return
        self._release_calls()
        left = self._client.send("leave_room", {"roomId": self.id}, is_repeatable=False)
        self._end(None, discards=True)
        # A lost connection has left all rooms.
        with contextlib.suppress(DiminuendoError):
            await left

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        await self.leave()

    def _receive(self, event: RoomEvent | RoomSynced) -> None:
        if self._stage != "live":
            return
        if self._stream.is_full:
            self._stage = "behind"
            return
        if event["type"] == "room_synced":
            self._failures = 0
        self._received = event["seq"]
        self._stream.push(event)

    def _on_empty(self) -> None:
        if self._stage == "behind":
            self._join()

    def _on_presence(self, change: RoomPresence) -> None:
        self._size = change["size"]
        for participant in change.get("left", ()):
            self._participants.pop(participant["userId"], None)
        self._participants.update(_by_id(change.get("joined", ())))
        self._stream.notify(change)

    def _on_deleted(self, event: RoomDeleted) -> None:
        self._stream.notify(event)
        self._end(None)

    def _on_error(self, event: Mapping[str, Any]) -> None:
        # The gateway could not read the missed events, and has left the room.
        if "messageType" not in event:
            self._retry_later(0.0)

    def _on_state(self, change: StateChange) -> None:
        if change.state == "open":
            self._join()
        elif change.state != "closed":
            self._pause()
        elif change.error is None:
            self._end(None)
        else:
            closed = ClosedError(str(change.error))
            closed.__cause__ = change.error
            self._end(closed)

    def _pause(self) -> None:
        """Ignores events and earlier join requests, and holds calls."""
        self._holds_calls = True
        self._attempt += 1
        self._stage = "joining"
        if self._retry is not None:
            self._retry.cancel()

    def _release_calls(self) -> None:
        self._holds_calls = False
        self._client.send_waiting()

    def _join(self) -> None:
        self._pause()
        attempt = self._attempt

        def follow(joined: RoomJoined) -> None:
            if attempt == self._attempt:
                self._on_joined(joined)

        def settled(answer: asyncio.Future[Any]) -> None:
            error = None if answer.cancelled() else answer.exception()
            if error is None or attempt != self._attempt or isinstance(error, ConnectionLostError):
                return
            if not isinstance(error, GatewayError):
                self._retry_later(0.0)
            elif error.retryable:
                self._retry_later(error.retry_after or 0.0)
            else:
                self._end(error)

        fields = {"roomId": self.id, "afterSeq": self._received, "epoch": self._joined["epoch"], "events": self._names}
        # Urgent, so that it precedes the calls that wait to be sent.
        self._client.send("join_room", fields, is_repeatable=False, is_urgent=True, on_reply=follow).add_done_callback(settled)

    def _on_joined(self, joined: RoomJoined) -> None:
        self._stage = "live"
        self._joined = joined
        self._release_calls()
        if joined["resume"] == "reset":
            self._reset()
        size, present = joined["room"]["size"], _by_id(joined["participants"])
        entered = [participant for user_id, participant in present.items() if user_id not in self._participants]
        left = [participant for user_id, participant in self._participants.items() if user_id not in present]
        if entered or left or size != self._size:
            self._on_presence({"type": "room_presence", "roomId": self.id, "size": size, "joined": entered, "left": left})

    def _reset(self) -> None:
        self._received = 0
        self._stream.push({"type": "reset", "joined": self._joined})

    def _retry_later(self, least: float) -> None:
        self._pause()
        self._retry = asyncio.get_running_loop().call_later(max(least, self._client.retry_delay(self._failures)), self._join)
        self._failures += 1

    def _end(self, error: Exception | None, *, discards: bool = False) -> None:
        if self._stage == "ended":
            return
        self._pause()
        self._stage = "ended"
        self._release_calls()
        for remove in self._listeners:
            remove()
        _TAKEN[self._client].discard(self.id)
        self._stream.end(error, discards=discards)

    def _assert_open(self) -> None:
        if self._stage == "ended":
            raise RoomEndedError(f"Room '{self.id}' was left or deleted.")


def _by_id(participants: Sequence[RoomParticipant]) -> dict[str, RoomParticipant]:
    return {participant["userId"]: participant for participant in participants}


def _names(events: Sequence[str]) -> list[str]:
    """Returns names of events as a list. A single string is one name, not a sequence of letters."""
    return [events] if isinstance(events, str) else list(events)
