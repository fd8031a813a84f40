"""The stay of a client in a room, which its joins share."""

import asyncio
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any
from weakref import WeakKeyDictionary

from .._generated.gateway.types import RoomDeleted, RoomEvent, RoomJoined, RoomParticipant, RoomPresence, RoomSynced
from .._link import StateChange
from ..errors import ClosedError, ConnectionLostError, GatewayError
from .client import GatewayClient
from .room_stream import RoomStream
from .session_cursor import Cursor

_MEMBERSHIPS: WeakKeyDictionary[GatewayClient, dict[str, RoomMembership]] = WeakKeyDictionary()


@dataclass(eq=False)
class RoomReader:
    """One join of a room, with its own position and subscriptions."""

    stream: RoomStream
    joined: RoomJoined
    names: list[str]
    received: int
    """`seq` up to which all events were received; the cursor may be behind it."""
    is_behind: bool = False
    """Whether it ignores events until the unread ones are read. The next join repeats them."""

    def reset(self) -> None:
        self.received = 0
        self.stream.push({"type": "reset", "joined": self.joined})


class RoomMembership:
    """Keeps a client in a room while that has readers. A connection has one position in a room, so it resumes at that of the slowest."""

    @staticmethod
    def of(client: GatewayClient, room_id: str) -> RoomMembership:
        rooms = _MEMBERSHIPS.setdefault(client, {})
        if room_id not in rooms:
            rooms[room_id] = RoomMembership(client, room_id)
        return rooms[room_id]

    def __init__(self, client: GatewayClient, room_id: str) -> None:
        self.readers: list[RoomReader] = []
        self.size = 0
        self.participants: dict[str, RoomParticipant] = {}
        self.holds_calls = False
        """Whether calls wait for the next join, before which the gateway would reject them. Events are ignored, as it repeats them."""
        self._room_id = room_id
        self._client = client
        self._is_entered = False
        """Whether the gateway may regard the client as in the room."""
        self._is_shared = False
        """Whether joins have overlapped, so that the gateway may send events that a reader has not asked for."""
        self._adding = 0
        """Number of new readers that wait for their reply."""
        self._attempt = 0
        """Number of the current join request. Responses to older ones are ignored."""
        self._failures = 0
        self._retry: asyncio.TimerHandle | None = None

        def on(type: str, listener: Callable[[Any], None]) -> Callable[[], None]:
            return client.on(type, lambda event: listener(event) if event.get("roomId") == self._room_id else None)

        self._listeners = [
            client.on("state", self._on_state),
            on("room_event", self._receive),
            on("room_synced", self._receive),
            on("room_presence", self._on_presence),
            on("room_deleted", self._on_deleted),
            on("error", self._on_error),
        ]

    def add(self, joined: RoomJoined, cursor: Cursor | None) -> RoomReader:
        """Adds the reader of a reply to `join_room`."""
        received = joined["lastSeq"] if cursor is None else cursor.after_seq
        stream = RoomStream(Cursor(received, joined["epoch"]), lambda: self._join() if reader.is_behind else None)
        reader: RoomReader = RoomReader(stream, joined, list(joined["events"]), received)
        if not self.readers:
            self.size, self.participants = joined["room"]["size"], _by_id(joined["participants"])
        self.readers.append(reader)
        self._is_entered = True
        if joined["resume"] == "reset":
            reader.reset()
        if self._is_shared:
            self._join()
        else:
            self._resume()
        return reader

    async def request(self, fields: Mapping[str, Any], add: Callable[[RoomJoined], RoomReader]) -> None:
        """Joins the room for a further reader, which `add` adds before any later event. Raises GatewayError."""
        added: list[RoomReader] = []
        self._is_shared |= self._is_entered or self._adding > 0
        self._adding += 1
        self._pause()

        def on_reply(joined: RoomJoined) -> None:
            self._adding -= 1
            added.append(add(joined))

        try:
            await self._client.send("join_room", fields, is_repeatable=True, on_reply=on_reply)
        except BaseException:
            # The caller may have been cancelled after the reply.
            if added:
                self.remove(added[0])
            else:
                self._adding -= 1
                self._join()
                self._leave_if_unused()
            raise

    async def subscribe(self, reader: RoomReader, names: list[str]) -> None:
        def keep(_: object) -> None:
            reader.names = names
            # Another reader may have changed its names in the meantime.
            if self._is_shared:
                self._join()

        events = _union([names, *(other.names for other in self.readers if other is not reader)])
        await self._client.send(
            "subscribe_room", {"roomId": self._room_id, "events": events}, is_held=lambda: self.holds_calls, on_reply=keep
        )

    def remove(self, reader: RoomReader) -> asyncio.Future[Any] | None:
        """Ends a reader. After the last one, returns the request that leaves the room."""
        if reader not in self.readers:
            return None
        self.readers.remove(reader)
        left = self._leave_if_unused()
        reader.stream.end(None, discards=True)
        return left

    def _leave_if_unused(self) -> asyncio.Future[Any] | None:
        if self.readers or self._adding or _MEMBERSHIPS[self._client].get(self._room_id) is not self:
            return None
        self._pause()
        self._resume()
        for remove in self._listeners:
            remove()
        del _MEMBERSHIPS[self._client][self._room_id]
        if not self._is_entered:
            return None
        # A failure is ignored: a lost connection has left all rooms.
        return asyncio.gather(self._client.send("leave_room", {"roomId": self._room_id}, is_repeatable=False), return_exceptions=True)

    def _receive(self, event: RoomEvent | RoomSynced) -> None:
        if self.holds_calls:
            return
        if event["type"] == "room_synced":
            self._failures = 0
        for reader in self.readers:
            reader.is_behind |= reader.stream.is_full
            if reader.is_behind or (event["type"] == "room_event" and event["seq"] <= reader.received):
                continue
            reader.received = event["seq"]
            if not self._is_shared or event["type"] == "room_synced" or "*" in reader.names or event["event"] in reader.names:
                reader.stream.push(event)

    def _on_presence(self, change: RoomPresence) -> None:
        self.size = change["size"]
        for participant in change.get("left", ()):
            self.participants.pop(participant["userId"], None)
        self.participants.update(_by_id(change.get("joined", ())))
        for reader in self.readers:
            reader.stream.notify(change)

    def _on_deleted(self, event: RoomDeleted) -> None:
        for reader in self.readers:
            reader.stream.notify(event)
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
        self.holds_calls = True
        self._attempt += 1
        if self._retry is not None:
            self._retry.cancel()

    def _resume(self) -> None:
        self.holds_calls = False
        self._client.send_waiting()

    def _join(self) -> None:
        """Joins again for all readers. While some are being added, the reply to the last one does so."""
        if not self.readers or self._adding:
            return
        for reader in self.readers:
            reader.is_behind = False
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

        fields = {
            "roomId": self._room_id,
            "afterSeq": min(reader.received for reader in self.readers),
            "epoch": self.readers[0].joined["epoch"],
            "events": _union([reader.names for reader in self.readers]),
        }
        # Urgent, so that it precedes the calls that wait to be sent.
        self._client.send("join_room", fields, is_repeatable=False, is_urgent=True, on_reply=follow).add_done_callback(settled)

    def _on_joined(self, joined: RoomJoined) -> None:
        self._resume()
        for reader in self.readers:
            earlier, reader.joined = reader.joined, joined.copy()
            if joined["resume"] == "reset":
                reader.reset()
            elif "history" in earlier:
                reader.joined["history"] = earlier["history"]
        size, present = joined["room"]["size"], _by_id(joined["participants"])
        entered = [participant for user_id, participant in present.items() if user_id not in self.participants]
        left = [participant for user_id, participant in self.participants.items() if user_id not in present]
        if entered or left or size != self.size:
            self._on_presence({"type": "room_presence", "roomId": self._room_id, "size": size, "joined": entered, "left": left})

    def _retry_later(self, least: float) -> None:
        self._pause()
        self._retry = asyncio.get_running_loop().call_later(max(least, self._client.retry_delay(self._failures)), self._join)
        self._failures += 1

    def _end(self, error: Exception | None) -> None:
        readers, self.readers = self.readers, []
        self._is_entered = False
        self._leave_if_unused()
        for reader in readers:
            reader.stream.end(error, discards=False)


def _by_id(participants: Sequence[RoomParticipant]) -> dict[str, RoomParticipant]:
    return {participant["userId"]: participant for participant in participants}


def _union(lists: Sequence[list[str]]) -> list[str]:
    return list(dict.fromkeys(name for names in lists for name in names))
