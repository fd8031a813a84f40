"""Pending calls."""

import asyncio
import time
import uuid
from collections import deque
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from .._generated.gateway.calls import KEYED_MESSAGES, READS, MessageType
from .._generated.gateway.limits import FRAME_BYTES, ROOM_DATA_BYTES, ROOM_META_BYTES, TRIGGERS_PER_WINDOW
from .._json_text import json_text
from ..errors import ClosedError, ConnectionLostError, DiminuendoError, GatewayError, QueueFullError, RequestTimeoutError
from .drop_gate import DropGate
from .pacer import Pacer


@dataclass(eq=False)
class _PendingCall:
    ref: str
    type: MessageType
    text: str
    keyed_text: str | None
    """The message with its `idempotencyKey`, if it takes one."""
    is_repeatable: bool
    is_of_connection: bool
    """Whether the caller sends it again itself on the next connection."""
    is_held: Callable[[], bool] | None
    on_reply: Callable[[Any], None] | None
    answer: asyncio.Future[Any]
    timer: asyncio.TimerHandle
    is_sent: bool = False
    may_have_arrived: bool = False
    """Whether it was sent on a connection that was lost."""


class PendingCalls:
    """Calls without a response yet. They wait for a connection, are sent within the gateway's rate limit, and are matched to their
    responses by `ref`.
    """

    def __init__(self, timeout: float, max_queued: int) -> None:
        self.obstacle: Exception | None = None
        """The error that ended the last attempt to connect; None while there is a connection."""
        self._timeout = timeout
        self._max_queued = max_queued
        self._calls: dict[str, _PendingCall] = {}
        """In the order of the calls."""
        self._waiting: deque[_PendingCall] = deque()
        self._send: Callable[[str], None] | None = None
        self._pacer = Pacer()
        self._trigger_pacer = Pacer()
        """Events for rooms have their own rate limit."""
        self._pacing: asyncio.TimerHandle | None = None
        self._drop_gate = DropGate()
        self._last_ref = 0
        self._is_ending = False
        """Whether the gateway has announced that it closes the connection."""
        self._takes_keys = False
        """Whether the gateway of the last connection supports `idempotencyKey`."""

    @property
    def is_awaited(self) -> bool:
        """Whether a sent message is waiting for its answer."""
        return len(self._calls) > len(self._waiting)

    def add(
        self,
        type: MessageType,
        fields: Mapping[str, Any],
        *,
        is_repeatable: bool | None = None,
        is_urgent: bool = False,
        is_droppable: bool = False,
        is_held: Callable[[], bool] | None = None,
        on_reply: Callable[[Any], None] | None = None,
    ) -> asyncio.Future[Any]:
        """Sends a message as soon as possible. Cancel the returned future to abandon the call.

        - is_repeatable: Whether to resend the message if the connection is lost before the answer. By default, messages without
          side effects are resent, and those with an `idempotencyKey`.
        - is_urgent: Whether to send the message before all waiting ones. It is exempt from the limit of waiting calls.
        - is_droppable: Whether to send the message at once or never. The result is None if it is dropped.
        - is_held: Returns whether the message must wait although there is a connection. Call `send_waiting` when that ends.
        - on_reply: Called with the reply before any later event is processed.
        """
        loop = asyncio.get_running_loop()
        answer: asyncio.Future[Any] = loop.create_future()
        self._last_ref += 1
        ref = str(self._last_ref)
        text = json_text({**fields, "type": type, "ref": ref})
        keyed_text = None
        if type in KEYED_MESSAGES and not _is_read(type, fields):
            key = fields.get("idempotencyKey")
            keyed_text = json_text({**fields, "type": type, "ref": ref, "idempotencyKey": str(uuid.uuid4()) if key is None else key})
            if len(keyed_text.encode()) > FRAME_BYTES:
                keyed_text = None
        problem = self._rejection(type, fields, text, is_urgent or is_droppable)
        if problem is not None:
            answer.set_exception(problem)
            return answer
        call = _PendingCall(
            ref,
            type,
            text,
            keyed_text,
            _is_read(type, fields) if is_repeatable is None else is_repeatable,
            is_repeatable is False,
            is_held,
            on_reply,
            answer,
            loop.call_later(self._timeout, self._expire, ref),
        )
        answer.add_done_callback(lambda _: self._remove(call))
        self._calls[ref] = call
        if is_droppable:
            self._send_or_drop(call)
        elif is_urgent:
            self._waiting.appendleft(call)
        else:
            self._waiting.append(call)
        self.send_waiting()
        return answer

    def connected(self, send: Callable[[str], None], pacer: Pacer) -> None:
        """A connection is open: sends the waiting calls. `pacer` is the rate limit of the connection."""
        self.obstacle = None
        self._send = send
        self._pacer = pacer
        self._trigger_pacer = Pacer(TRIGGERS_PER_WINDOW)
        self.send_waiting()

    def disconnected(self) -> None:
        """The connection was lost: repeatable calls wait for the next one in their original order, and sent ones that are not
        repeatable fail.
        """
        self._send = None
        self._is_ending = False
        self._cancel_pacing()
        for call in self._calls.values():
            call.may_have_arrived |= call.is_sent
            call.is_sent = False
        self._fail_unrepeatable()

    def _fail_unrepeatable(self) -> None:
        for call in list(self._calls.values()):
            if call.may_have_arrived and not call.is_repeatable and not (self._takes_keys and call.keyed_text):
                message = f"The connection was lost before {call.type} was answered. Whether it took effect is unknown."
                self._fail(call, ConnectionLostError(message))
        self._waiting = deque(self._calls.values())

    def fail(self, error: ClosedError) -> None:
        """Fails all calls."""
        for call in list(self._calls.values()):
            self._fail(call, error.again())
        self.disconnected()

    def receive(self, event: Mapping[str, Any]) -> None:
        """Settles the call that an event answers, if any."""
        if event.get("type") == "welcome" and self._send is None:
            self._takes_keys = event.get("idempotencyKeys") is True
            self._fail_unrepeatable()
        if event.get("type") == "server_shutdown":
            self._is_ending = True
        ref = event.get("ref")
        call = self._calls.get(ref) if isinstance(ref, str) else None
        if call is None:
            return
        if self._is_ending and event.get("type") == "error" and event.get("code") == "SHUTTING_DOWN" and not call.is_of_connection:
            # It had no effect, so it counts as never sent. `disconnected` queues it for the next gateway.
            call.is_sent = False
            return
        self._remove(call)
        if call.answer.done():
            return
        if event.get("type") == "error":
            call.answer.set_exception(GatewayError(event))
            return
        try:
            if call.on_reply is not None:
                call.on_reply(event)
        except Exception as error:
            # An invalid reply must not leave the call pending.
            call.answer.set_exception(error)
            return
        call.answer.set_result(event)

    def _rejection(self, type: MessageType, fields: Mapping[str, Any], text: str, is_urgent: bool) -> DiminuendoError | None:
        if type == "trigger":
            for name, limit in (("data", ROOM_DATA_BYTES), ("meta", ROOM_META_BYTES)):
                if len(text) * 4 > limit and len(json_text(fields.get(name)).encode()) > limit:
                    message = f"{name} exceeds the maximum size of {limit} bytes."
                    return GatewayError({"code": "INVALID_MESSAGE", "message": message, "messageType": type})
        # Check the size here, as the gateway closes the connection after a message that is too large. A code point takes at most
        # four bytes.
        if len(text) * 4 > FRAME_BYTES and len(text.encode()) > FRAME_BYTES:
            message = f"Message exceeds the maximum size of {FRAME_BYTES} bytes."
            return GatewayError({"code": "MESSAGE_TOO_LARGE", "message": message, "messageType": type})
        if self._send is None and not is_urgent and len(self._waiting) >= self._max_queued:
            return QueueFullError(f"There is no connection, and the limit of {self._max_queued} waiting calls is reached.")
        return None

    def send_waiting(self) -> None:
        """Sends the waiting calls that are not held."""
        self._cancel_pacing()
        while self._send is not None:
            call = next((call for call in self._waiting if call.is_held is None or not call.is_held()), None)
            if call is None:
                return
            pacer = self._trigger_pacer if call.type == "trigger" else self._pacer
            wait = pacer.admit(time.monotonic())
            if wait > 0:
                self._pacing = asyncio.get_running_loop().call_later(wait, self.send_waiting)
                return
            self._waiting.remove(call)
            call.is_sent = True
            self._send(call.keyed_text if self._takes_keys and call.keyed_text else call.text)

    def _send_or_drop(self, call: _PendingCall) -> None:
        is_held = call.is_held is not None and call.is_held()
        if self._send is None or is_held or not self._drop_gate.admit(len(call.text), time.monotonic()):
            self._remove(call)
            call.answer.set_result(None)
            return
        call.answer.add_done_callback(lambda _: self._drop_gate.release(len(call.text)))
        call.is_sent = True
        self._send(call.text)

    def _expire(self, ref: str) -> None:
        call = self._calls.get(ref)
        if call is None:
            return
        if call.is_sent or call.may_have_arrived:
            message = f"{call.type} was not answered within {self._timeout:g} s. Whether it took effect is unknown."
        else:
            message = f"{call.type} could not be sent within {self._timeout:g} s."
        self._fail(call, RequestTimeoutError.after(message, self.obstacle))

    def _fail(self, call: _PendingCall, error: Exception) -> None:
        self._remove(call)
        if not call.answer.done():
            call.answer.set_exception(error)

    def _remove(self, call: _PendingCall) -> None:
        call.timer.cancel()
        if self._calls.pop(call.ref, None) is not None and not call.is_sent and call in self._waiting:
            self._waiting.remove(call)

    def _cancel_pacing(self) -> None:
        if self._pacing is not None:
            self._pacing.cancel()
            self._pacing = None


def _is_read(type: MessageType, fields: Mapping[str, Any]) -> bool:
    if type not in READS:
        return False
    condition = READS[type]
    return condition is None or fields.get(condition[0]) in condition[1]
