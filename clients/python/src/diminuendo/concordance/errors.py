"""Errors of Concordance."""

from collections.abc import Mapping
from typing import Any

from .._generated.concordance.error_codes import BY_RPC_CODE, ERROR_CODES


class ConcordanceError(Exception):
    """The cluster rejected a call. A rejected write has no effect, now or later."""

    def __init__(self, code: str, message: str, data: Mapping[str, Any] | None = None) -> None:
        super().__init__(message)
        self.code = code
        self.message = message
        self.data: Mapping[str, Any] = data or {}
        """Additional data, depending on the code."""

    @property
    def retryable(self) -> bool:
        """Whether the same call may succeed later. Where a retry makes sense, the client has already retried until the time limit."""
        return ERROR_CODES[self.code].retryable

    @property
    def current_version(self) -> int | None:
        """For `CAS_CONFLICT`: the current version of the entry; 0 if it does not exist."""
        return self.data.get("currentVersion")

    def __str__(self) -> str:
        return f"{self.code}: {self.message}"


class CompactedError(ConcordanceError):
    """The requested changes are no longer available. Read the entries again, and watch from the revision returned with them."""

    def __init__(self, message: str, compacted_to: int, cluster_id: str | None = None) -> None:
        cluster = {} if cluster_id is None else {"clusterId": cluster_id}
        super().__init__("COMPACTED", message, {"compactedTo": compacted_to, **cluster})
        self.compacted_to = compacted_to
        """The lowest revision from which changes are available."""


class OutcomeUnknownError(Exception):
    """The response to a write was lost. Whether the write took effect, or still will, is unknown. Read the entry to find out.
    `__cause__` is the error.
    """

    def __init__(self, call: str, cause: Exception) -> None:
        super().__init__(f"Whether {call} took effect is unknown: {cause}")
        self.__cause__ = cause
        self.call = call
        """The name of the call."""
        data = cause.data if isinstance(cause, ConcordanceError) else {}
        self.current_version: int | None = data.get("currentVersion")
        """Set if the call was repeated and failed because the entry no longer has the version given by `cas`: its current version,
        0 if it does not exist. The first attempt or another client has changed it.
        """
        self.operation: int | None = data.get("operation")
        """In a batch: the index of the operation that failed, from 0."""


class ConcordanceConnectionError(Exception):
    """No node was reachable or answered in time, or the client is closed. The call had no effect."""


class AnswerLostError(ConcordanceConnectionError):
    """The connection was lost before a sent call was answered. Callers see it only as the cause of other errors."""


def error_of_rpc(error: Mapping[str, Any]) -> ConcordanceError:
    """Converts a JSON-RPC error. If its data has no known code, the code follows from the JSON-RPC code."""
    data = error.get("data")
    return _error(data if isinstance(data, dict) else {}, BY_RPC_CODE.get(error.get("code", 0), "INTERNAL"), error.get("message"))


def error_of_body(body: Any) -> ConcordanceError | None:
    """Reads the error from an HTTP response; None if the body is not from Concordance."""
    error = body.get("error") if isinstance(body, dict) else None
    if not isinstance(error, dict) or error.get("code") not in ERROR_CODES:
        return None
    return _error({name: value for name, value in error.items() if name != "message"}, "INTERNAL", error.get("message"))


def _error(data: Mapping[str, Any], otherwise: str, message: Any) -> ConcordanceError:
    code = data.get("code")
    known = code if isinstance(code, str) and code in ERROR_CODES else otherwise
    rest = {name: value for name, value in data.items() if name != "code"}
    return ConcordanceError(known, message if isinstance(message, str) else known, rest)


def unreachable(address: str, problem: str) -> ConcordanceConnectionError:
    """Returns the error for a connection that could not be opened."""
    is_plain = any(reason in problem for reason in ("wrong version number", "record layer failure", "packet length too long"))
    return ConcordanceConnectionError(f"{address} cannot be reached: {'it does not use TLS' if is_plain else problem}.")
