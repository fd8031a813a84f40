"""Errors of the gateway's clients."""

from collections.abc import Mapping, Sequence
from typing import Any

from ._generated.gateway.error_codes import ERROR_CODES
from ._generated.gateway.types import ErrorDetail


class DiminuendoError(Exception):
    """Base class of the errors raised by the gateway's clients."""

    session_id: str | None = None
    """Session of the request, if it is known. `turns.run` knows a new one once the gateway has accepted the turn."""
    idempotency_key: str | None = None
    """Set by `turns.run`. Call it with this key and the same arguments to wait for the same turn."""

    def __str__(self) -> str:
        if self.idempotency_key is None:
            return super().__str__()
        session = "" if self.session_id is None else f"session {self.session_id}, "
        return f"{super().__str__()} ({session}idempotency key {self.idempotency_key})"

    def __reduce__(self) -> tuple[Any, ...]:
        """Lets `multiprocessing` pass an error to the parent. By default, it would call the constructor with the message only."""
        return type(self).__new__, (type(self),), {**vars(self), "args": self.args}


class GatewayError(DiminuendoError):
    """The gateway rejected a message, which had no effect, or reported the error for which it closed the connection."""

    def __init__(self, error: Mapping[str, Any]) -> None:
        super().__init__(error.get("message", ""))
        self.code: str = error.get("code", "INTERNAL")
        self.message: str = error.get("message", "")
        self.message_type: str | None = error.get("messageType")
        """`type` of the rejected message."""
        self.session_id = error.get("sessionId")
        retry_after_ms = error.get("retryAfterMs")
        self.retry_after: float | None = None if retry_after_ms is None else retry_after_ms / 1000
        """Delay before the message may be sent again, in seconds."""
        self.details: Sequence[ErrorDetail] = error.get("details") or ()
        """The invalid fields."""

    @property
    def retryable(self) -> bool:
        """Whether the same message may succeed later. False for codes that are newer than this client."""
        facts = ERROR_CODES.get(self.code)
        return facts is not None and facts.retryable

    def __str__(self) -> str:
        fields = "".join(f" ({field['path']} {field['message']})" for field in self.details)
        return f"{self.code}: {super().__str__()}{fields}"


class ConnectionLostError(DiminuendoError):
    """The connection was lost after a message was sent and before it was answered. Whether the message took effect is unknown."""


class RequestTimeoutError(DiminuendoError, TimeoutError):
    """The call was not answered in time. If it was sent, whether it took effect is unknown."""

    @classmethod
    def after(cls, message: str, cause: BaseException | None) -> RequestTimeoutError:
        """`cause` is what prevented the call, if that is known. Its message is appended."""
        error = cls(message if cause is None else f"{message} {str(cause) or type(cause).__name__}")
        error.__cause__ = cause
        return error


class QueueFullError(DiminuendoError):
    """The call was not sent because there is no connection and the queue of waiting calls is full. See `max_queued_calls`."""


class ClosedError(DiminuendoError):
    """The client is closed: by `close()`, or because the gateway rejected it permanently. `__cause__` is the error, or None after
    `close()`.
    """

    def __init__(self, message: str, cause: BaseException | None = None) -> None:
        super().__init__(message)
        self.__cause__ = cause

    def again(self) -> ClosedError:
        """Returns a copy, as an exception should be raised only once."""
        return ClosedError(str(self), self.__cause__)


class VersionMismatchError(DiminuendoError):
    """The gateway does not support this client's protocol version."""

    def __init__(self, message: str, supported_versions: Sequence[int]) -> None:
        super().__init__(message)
        self.supported_versions = supported_versions


class SessionEndedError(DiminuendoError):
    """The session was left or deleted during an operation on it."""


class SessionResetError(DiminuendoError):
    """The session's log was replaced, for example from a backup. Discard everything received from the previous log."""


class RoomEndedError(DiminuendoError):
    """The room was left or deleted before an operation on it."""
