"""Pending configuration calls."""

import asyncio
import time
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Protocol

from .._generated.gateway.config_methods import METHOD_SAFETY, Method
from .._generated.gateway.limits import ACP_FRAME_BYTES
from .._retry_policy import RetryPolicy, retry_policy_of
from .._rpc_message import call_text
from ..errors import ClosedError, ConnectionLostError, QueueFullError, RequestTimeoutError
from .errors import ConfigError, ConfigOutcomeUnknownError, error_of


class CallSender(Protocol):
    """The connection as used by calls."""

    def send(self, text: str) -> None: ...

    def unanswered(self, sent_at: float) -> None:
        """Reports that a call sent at `sent_at`, by `time.monotonic`, was not answered in time."""
        ...


@dataclass(eq=False)
class _PendingCall:
    id: int
    method: Method
    text: str
    retry_policy: RetryPolicy
    is_bound: bool
    """Whether the call is valid only on its first connection."""
    answer: asyncio.Future[Any]
    timer: asyncio.TimerHandle
    sent_at: float | None = None
    """Time at which the call was sent on the current connection; None while it waits."""
    is_uncertain: bool = False
    """Whether an earlier attempt may have taken effect."""

    @property
    def may_have_effect(self) -> bool:
        return self.retry_policy != "idempotent" and (self.is_uncertain or self.sent_at is not None)


class ConfigCalls:
    """Calls without a response yet. They wait for a connection, and are matched to their responses by `id`."""

    def __init__(self, timeout: float, max_queued: int) -> None:
        self.obstacle: Exception | None = None
        """The error that ended the last attempt to connect; None while there is a connection."""
        self._timeout = timeout
        self._max_queued = max_queued
        self._calls: dict[int, _PendingCall] = {}
        """In the order of the calls."""
        self._sender: CallSender | None = None
        self._last_id = 0

    @property
    def is_awaited(self) -> bool:
        """Whether a sent call is waiting for its answer."""
        return any(call.sent_at is not None for call in self._calls.values())

    def add(self, method: Method, params: Mapping[str, Any], *, is_bound: bool = False) -> asyncio.Future[Any]:
        """Sends a call as soon as possible. If `is_bound`, it fails when the connection is lost, instead of being sent on the next
        one. Cancel the returned future to abandon the call.
        """
        loop = asyncio.get_running_loop()
        answer: asyncio.Future[Any] = loop.create_future()
        self._last_id += 1
        id = self._last_id
        text = call_text(id, method, params)
        # Check the size here, as the gateway closes the connection after a call that is too large. A code point takes at most four
        # bytes.
        if len(text) * 4 > ACP_FRAME_BYTES and len(text.encode()) > ACP_FRAME_BYTES:
            message = f"Message exceeds the maximum size of {ACP_FRAME_BYTES} bytes."
            answer.set_exception(ConfigError(message, {"code": "MESSAGE_TOO_LARGE"}, method))
            return answer
        if self._sender is None and len(self._calls) >= self._max_queued:
            answer.set_exception(QueueFullError(f"There is no connection, and the limit of {self._max_queued} waiting calls is reached."))
            return answer
        timer = loop.call_later(self._timeout, self._expire, id)
        call = _PendingCall(id, method, text, retry_policy_of(METHOD_SAFETY[method], params), is_bound, answer, timer)
        answer.add_done_callback(lambda _: self._remove(call))
        self._calls[id] = call
        if self._sender is not None:
            self._send(self._sender, call)
        return answer

    def connected(self, sender: CallSender) -> None:
        """A connection is open: sends the waiting calls."""
        self.obstacle = None
        self._sender = sender
        for call in list(self._calls.values()):
            self._send(sender, call)

    def disconnected(self) -> None:
        """The connection was lost: repeatable calls wait for the next one in their original order, the others fail."""
        self._sender = None
        for call in list(self._calls.values()):
            was_sent = call.sent_at is not None
            call.sent_at = None
            if call.is_bound:
                self._fail(call, ConnectionLostError("The connection was lost."))
            elif was_sent and call.retry_policy == "never":
                self._fail(call, ConfigOutcomeUnknownError(call.method, ConnectionLostError("The connection was lost.")))
            elif was_sent:
                call.is_uncertain = call.retry_policy == "conditional"

    def fail(self, error: ClosedError) -> None:
        """Fails all calls."""
        self._sender = None
        for call in list(self._calls.values()):
            own = error.again()
            self._fail(call, ConfigOutcomeUnknownError(call.method, own) if call.may_have_effect else own)

    def receive(self, message: Mapping[str, Any]) -> None:
        """Settles the call that a response answers. Ignores responses to unknown calls."""
        id = message.get("id")
        call = self._calls.get(id) if isinstance(id, int) else None
        if call is None:
            return
        error = message.get("error")
        if error is None:
            self._remove(call)
            if not call.answer.done():
                call.answer.set_result(message.get("result"))
            return
        rejection = error_of(error, call.method)
        in_doubt = (error.get("data") or {}).get("outcomeUnknown") is True and call.retry_policy != "idempotent"
        unknown = call.is_uncertain or in_doubt
        self._fail(call, ConfigOutcomeUnknownError(call.method, rejection) if unknown else rejection)

    def _send(self, sender: CallSender, call: _PendingCall) -> None:
        call.sent_at = time.monotonic()
        sender.send(call.text)

    def _expire(self, id: int) -> None:
        call = self._calls.get(id)
        if call is None:
            return
        sent_at = call.sent_at
        how = "could not be sent" if sent_at is None else "was not answered"
        error = RequestTimeoutError.after(f"{call.method} {how} within {self._timeout:g} s.", self.obstacle)
        self._fail(call, ConfigOutcomeUnknownError(call.method, error) if call.may_have_effect else error)
        if sent_at is not None and self._sender is not None:
            self._sender.unanswered(sent_at)

    def _fail(self, call: _PendingCall, error: Exception) -> None:
        self._remove(call)
        if not call.answer.done():
            call.answer.set_exception(error)

    def _remove(self, call: _PendingCall) -> None:
        call.timer.cancel()
        self._calls.pop(call.id, None)
